package window

import (
	"cmp"
	"net/http"
	"slices"
	"time"

	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/lib/passwords"
	"github.com/fengqiao/fengqiao/node/internal/lib/wire"
)

// What the office published can be answered: with an opinion where it asks for some,
// and by whoever has the same trouble.

const (
	actSame = "same"
	// opinionLife is how long the window knows the number of an opinion, under which
	// nobody asks for anything.
	opinionLife = 7 * 24 * time.Hour
)

func (w *Window) news(p *page, r *http.Request) error {
	for _, n := range slices.Concat(p.Town.News, p.Town.Rules) {
		if n.ID == r.PathValue("id") && !n.Lapsed() {
			p.Name, p.Title, p.Data = "news", n.Title, n
			return nil
		}
	}
	return errNoPage
}

// Known are published matters that somebody who is about to report may mean: those of
// the village that was chosen, else of all.
func (p *page) Known() (known []wire.News) {
	for _, n := range p.Town.News {
		if n.About != "" && (p.Values["village"] == "" || n.Village == "" || n.Village == p.Values["village"]) && len(known) < mostKnown {
			known = append(known, n)
		}
	}
	return known
}

const mostKnown = 5

// Warnings are those in force, the gravest first.
func (p *page) Warnings() []wire.News {
	grave := func(n wire.News) int {
		return slices.Index([]string{"red", "orange", "yellow", "blue", "plain"}, n.Warning)
	}
	warnings := slices.DeleteFunc(slices.Clone(p.Town.News), func(n wire.News) bool { return !n.Warns() })
	slices.SortStableFunc(warnings, func(a, b wire.News) int { return grave(a) - grave(b) })
	return warnings
}

// answered is what somebody sent from the page of a piece of news.
func (w *Window) answered(p *page, r *http.Request) error {
	if w.news(p, r) != nil { // It was taken down meanwhile.
		return cmp.Or[error](w.home(p, r), errOutdated)
	}
	n, _ := p.Data.(wire.News)
	s, err := w.open(p, r)
	if err != nil {
		return err
	}
	text, err := s.text("text", maxText, wordsOfText)
	if err != nil {
		return err
	}
	switch act := s.fields["act"]; {
	case act == wire.ActOpinion && n.Asks():
		return w.opinion(p, r, s, &n, text)
	case act == actSame && n.About != "":
		return w.join(p, r, s, &n, text)
	}
	return errOutdated
}

func (w *Window) opinion(p *page, r *http.Request, s *sent, n *wire.News, text string) error {
	if text == "" {
		return wrongField("text", "请写下您的意见", "Write what you think.")
	}
	form, err := w.ticketOf(p, r, s)
	if err != nil {
		return err
	}
	receipt := wire.ReceiptOf(form)
	m := &wire.Message{Act: wire.ActOpinion, Number: receipt.Number, Matter: n.ID, Text: text, Lang: p.Lang}
	if _, err := w.send(p.Code, form, m, nil, &held{Receipt: receipt, key: receipt.Key(passwords.Key)}); err != nil {
		return err
	}
	p.Name, p.Title = "thanks", p.T("意见已收到，谢谢", "Thank you for your opinion")
	return nil
}

// join is a report of what somebody else has reported and the office has published.
func (w *Window) join(p *page, r *http.Request, s *sent, n *wire.News, text string) error {
	if text == "" {
		text = p.T("我也遇到了同样的情况", "The same happened to me")
	}
	return w.begin(p, r, s, &wire.Message{Act: wire.ActReport, Same: n.About, Village: n.Village, Text: s.withAnswer(text), Lang: p.Lang})
}

// begin sends what begins a matter, and gives its receipt.
func (w *Window) begin(p *page, r *http.Request, s *sent, m *wire.Message) error {
	form, err := w.ticketOf(p, r, s)
	if err != nil {
		return err
	}
	h := &held{Receipt: wire.ReceiptOf(form)}
	h.key = h.Receipt.Key(passwords.Key)
	again, err := w.dropSentPictures(form, s)
	if err != nil {
		return err
	}
	if again {
		err = w.addPictures(p, s, form, h, m.Confidential)
	} else {
		m.Number, m.Answer = h.Number, h.key[:]
		h.Answer = wire.Answer{Title: wire.TitleOf(m.Text), State: wire.StateSent, Phone: p.Town.Phone, Files: len(s.pictures),
			Lines: []wire.Line{{At: p.Now, What: domain.Text{ZH: "已提交", EN: "Sent"}, Said: m.Text}}}
		_, err = w.send(p.Code, form, m, s.pictures, h)
	}
	if err != nil {
		return err
	}
	p.Name, p.Title, p.Data = "sent", p.T("已经提交", "It was sent"), h
	if !m.Notify { // The page promises no message that will not come.
		delete(p.Values, "notify")
	}
	return nil
}

// addPictures opens the receipt of a report that came again, and adds the pictures for which its sender went back.
func (w *Window) addPictures(p *page, s *sent, form ticket, h *held, confidential bool) error {
	if opens, err := w.unseal(h); err != nil || !opens || h.State == wire.StateReplaced {
		return cmp.Or[error](err, errOutdated)
	}
	if len(s.pictures) == 0 {
		return nil
	}
	h.Files += len(s.pictures)
	more := &wire.Message{Act: wire.ActMore, Number: h.Number, Lang: p.Lang, Confidential: confidential}
	_, err := w.send(p.Code, form, more, s.pictures, h)
	return err
}
