package window

import (
	"errors"
	"fmt"
	"net/http"
	"slices"

	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/lib/wire"
)

// A task's link opens one matter for the unit that has it. Anybody in a chat group may hold the link, and only a button acts.

// openTask is the page that a link names. It is the same for every task, so a preview shows nothing. Its script posts the token.
// A page that was reloaded shows its task again.
func (w *Window) openTask(p *page, r *http.Request) error {
	p.Name, p.Title = "task_opens", p.T("交办事项", "A task")
	h, opens, err := w.reopen(p.returning)
	if err != nil || !opens || !h.isTask() {
		return err
	}
	return w.showTask(p, r, &sent{}, &h, nil)
}

// task shows a task, and takes an answer to it.
func (w *Window) task(p *page, r *http.Request) error {
	p.Name, p.Title = "task_opens", p.T("交办事项", "A task")
	s, refused := w.open(p, r)
	if refused != nil && (s == nil || s.fields["reply"] == "" || !errors.As(refused, new(*fault))) {
		return refused
	}
	h, err := w.openLink(p, s.fields["link"])
	if errors.As(err, new(*fault)) || err == nil && !h.isTask() {
		return &fault{"这个链接打不开：可能没有复制完整、还没有生效，或已经过期。请稍后再点一次，或打电话问值班室",
			"This link does not open. It may be incomplete, not active yet, or expired. Try again shortly, or call the duty desk."}
	}
	if err != nil {
		return err
	}
	return w.showTask(p, r, s, &h, refused)
}

var endings = map[string]domain.Text{
	"":              {ZH: "这个链接已失效", EN: "This link has ended"},
	wire.TaskDone:   {ZH: "这件事已办结，辛苦了", EN: "This matter is closed. Thank you."},
	wire.TaskCannot: {ZH: "有人回复“办不了”，已退回值班室", EN: "Somebody answered that it cannot be done"},
}

func (h *held) isTask() bool { return h.State == wire.StateTask || h.State == wire.StateTaskEnded }

func (w *Window) showTask(p *page, r *http.Request, s *sent, h *held, refused error) error {
	r.SetPathValue("town", h.of.Tenant)
	if err := w.enter(p, r); err != nil && !errors.Is(err, errNoPage) { // it may have left
		return err
	}
	if p.Name, p.Title, p.Data = h.State, p.T("交办事项", "A task"), h; h.Task == nil {
		p.Title = p.In(endings[h.Ending])
	}
	if s.fields["reply"] == "" || refused != nil {
		return refused
	}
	return w.answerTask(p, s, h)
}

// answerTask also takes an answer to a task that has ended since its page was opened. The box passes that to the desk.
func (w *Window) answerTask(p *page, s *sent, h *held) error {
	m, err := taskMessage(s, h)
	if err != nil {
		return err
	}
	// The same answer counts once in a round, even from a page that was opened anew. The same progress may be news on another day.
	form := ticket(h.key[:])
	if m.Reply == wire.TaskProgress {
		form = form.derive(w.now().In(beijing).Format("2006-01-02"))
	}
	form = form.derive(fmt.Sprintf("task %d %q %q %q", m.Round, m.Reply, m.Name, m.Text))
	current := h.Task != nil && h.Task.Round == m.Round
	again, err := w.dropSentPictures(form, s)
	if err == nil && (!again || len(s.pictures) > 0) {
		if current {
			h.Task.Replies = append(h.Task.Replies, wire.TaskReply{At: p.Now, Reply: m.Reply})
		}
		again, err = w.send(h.of.Tenant, form, m, s.pictures, h)
	}
	if p.Values, p.Done = map[string]string{"name": m.Name}, p.T("已提交：", "Sent: "); again {
		p.Done = p.T("此前已提交：", "Sent before: ")
	}
	p.Done += p.In(wire.TaskActs[m.Reply])
	if !current {
		p.Done += p.T("。这件事已有变化，回复会转给值班室", ". The task has changed meanwhile, so this goes to the duty desk.")
	}
	return err
}

func taskMessage(s *sent, h *held) (m *wire.Message, err error) {
	m = &wire.Message{Act: wire.ActTask, Number: h.Number, Matter: h.Matter, Reply: s.fields["reply"]}
	if _, known := wire.TaskActs[m.Reply]; !known {
		return nil, errNoPage
	}
	if _, err := fmt.Sscan(s.fields["round"], &m.Round); err != nil {
		return nil, errNoPage
	}
	if m.Name, err = s.text("name", 40, wordsOfName); err != nil {
		return nil, err
	}
	if m.Text, err = s.text("text", maxText, wordsOfText); err != nil {
		return nil, err
	}
	var wrong mistakes
	if m.Name == "" {
		wrong.add("name", "请写上您的姓名", "Give your name.")
	}
	switch {
	case m.Text != "", m.Reply == wire.TaskReceived:
	case m.Reply == wire.TaskCannot:
		wrong.add("text", "请写明办不了的原因", "Say why it cannot be done.")
	default:
		wrong.add("text", "请写一句话说明办理情况", "Say in a sentence what was done.")
	}
	if len(wrong) > 0 && !s.cries() {
		return nil, wrong
	}
	return m, nil
}

// Replied reports whether the task has had one of some answers in this round, or any if none is named.
func (h *held) Replied(replies ...string) bool {
	return slices.ContainsFunc(h.Task.Replies, func(r wire.TaskReply) bool { return len(replies) == 0 || slices.Contains(replies, r.Reply) })
}

// Reply returns the name of an answer.
func (p *page) Reply(reply string) string { return p.In(wire.TaskActs[reply]) }

// ForUnit reports whether the page is for a unit and not for citizens.
func (p *page) ForUnit() bool { return p.Here == "/task" }
