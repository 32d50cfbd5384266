package window

import (
	"maps"
	"net/http"
	"net/url"

	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/lib/wire"
)

// The page's script reads a link's token from the fragment and posts it, so the token is only ever in the body of a request.

// openLink opens a receipt by its key. A key cannot be guessed, so wrong words that others tried do not close it.
func (w *Window) openLink(p *page, token string) (h held, err error) {
	lost := &fault{"这个链接打不开：可能没有复制完整、还没有生效，或已经过期。也可以凭编号和四个词查询",
		"This link does not open. It may be incomplete, not active yet, or expired. You can also use the number and the four words."}
	link, ok := wire.ParseLink(token)
	if !ok {
		return h, lost
	}
	h.Number, h.key = link.Number, link.Key
	switch opens, err := w.unseal(&h); {
	case err != nil:
		return h, err
	case !opens:
		return h, lost
	case h.NeedsWords:
		p.Values["number"] = h.Number
		return held{}, wrongField("words", "请输入四个词再查看", "Type the four words to see it.")
	}
	return h, nil
}

// unseal reads the answer under a number, and reports whether the key fits.
func (w *Window) unseal(h *held) (opens bool, err error) {
	if h.of, opens, err = w.store.receiptOf(h.Number); err != nil || !opens {
		return false, err
	}
	answer, wrongKey := wire.OpenAnswer(h.of.Answer, h.key, h.Number)
	if h.Answer = answer; h.of.Gone && h.State == wire.StateSent {
		h.State = wire.StateOffice
	}
	return wrongKey == nil, nil
}

// Token returns the secret of the receipt's link, or "" if no link opens it.
func (h held) Token() string {
	if h.NeedsWords {
		return ""
	}
	return wire.Link{Number: h.Number, Key: h.key}.Token()
}

// Switch returns the address of the same page with another language or size of type.
func (p *page) Switch(name, value string) string {
	query := url.Values{name: {value}}
	if h, is := p.Data.(*held); is && h.isTask() {
		return "/task?" + query.Encode() + "#" + h.Token()
	} else if is {
		return "/receipt?" + query.Encode() + "#" + h.Token()
	}
	maps.Copy(query, p.choices())
	return "?" + query.Encode()
}

// choices are what the address of a form says beside its path.
func (p *page) choices() url.Values {
	query := url.Values{}
	for _, name := range []string{"wish", "village", "service"} {
		if value := p.Values[name]; value != "" && len(value) <= maxShort {
			query.Set(name, value)
		}
	}
	return query
}

// otherPages are what a number opens in place of a matter's progress. The state names the template.
var otherPages = map[string]domain.Text{
	wire.StateReplaced:         {ZH: "这张凭证已更换", EN: "This receipt was replaced"},
	wire.StateQuestion:         {ZH: "想听听您的意见", EN: "We would like your opinion"},
	wire.StateQuestionAnswered: {ZH: "意见已提交，谢谢", EN: "Your opinion was sent. Thank you."},
	wire.StateQuestionEnded:    {ZH: "这次征询已结束", EN: "This question is closed"},
}

// otherPage shows a replaced receipt or a notable's question. Only an open question takes anything.
func (w *Window) otherPage(p *page, r *http.Request, s *sent, h *held, refused error) error {
	p.Name, p.Title = h.State, p.In(otherPages[h.State])
	if s.fields["act"] == "" {
		return nil
	}
	// A bad line may send an answer twice, which is stored once. A corrected answer is stored as well.
	if !s.has("act", wire.ActAdvise) || h.State == wire.StateReplaced || h.State == wire.StateQuestionEnded {
		return &fault{"刚才写的内容没有送出，请打电话告诉我们", "What you wrote was not sent. Please telephone us."}
	}
	if refused != nil {
		return refused
	}
	text, err := s.text("text", maxText, wordsOfText)
	if err != nil {
		return err
	}
	if text == "" {
		return wrongField("text", "请写下您的意见", "Write what you think.")
	}
	form, err := w.ticketOf(p, r, s)
	if err != nil {
		return err
	}
	m := &wire.Message{Act: wire.ActAdvise, Number: h.Number, Matter: h.Matter, Text: text, Lang: p.Lang}
	h.Answer = wire.Answer{Matter: h.Matter, State: wire.StateQuestionAnswered}
	p.Name, p.Title = h.State, p.In(otherPages[h.State])
	_, err = w.send(h.of.Tenant, form, m, nil, h)
	return err
}
