package window

import (
	"slices"

	"github.com/fengqiao/fengqiao/node/internal/lib/danger"
)

// cries reports whether a form says that somebody is in danger, by its answer or by its words.
func (s *sent) cries() bool {
	return s.has("danger", "yes") || danger.In(s.fields["text"], s.fields["place"])
}

// withAnswer puts the answer that somebody is in danger before a text.
func (s *sent) withAnswer(text string) string {
	if s.has("danger", "yes") {
		return danger.Declared + text
	}
	return text
}

// Cries reports whether the page answers a form that says that somebody is in danger.
func (p *page) Cries() bool { return p.sent != nil && p.sent.cries() }

// Unread reports whether a form was refused before it was read, so that it may have been a cry for help.
func (p *page) Unread() bool { return p.sent == nil && p.Fault != "" }

// Unreached reports whether the page has to say that messages do not get to the office now.
func (p *page) Unreached() bool {
	sending := []string{"home", "form", "sent", "progress", "notices", "news", "thanks", "question", "question_answered", "task", "task_ended"}
	return p.outOfContact && p.Town != nil && slices.Contains(sending, p.Name)
}
