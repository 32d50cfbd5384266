package health

import (
	"fmt"

	"github.com/fengqiao/fengqiao/node/domain"
)

// Check is one thing that can be well or not.
type Check struct {
	Name string
	OK   bool
	Text domain.Text
	// Title is for a check that the table health_check does not have.
	Title domain.Text
	// Grave marks a failure that stops work, of a check whose other failures only warn.
	Grave bool
	// Notice marks a check that passes, of something that the office chose and an inspection would fault.
	Notice bool
}

func Say(zh, en string, figures ...any) domain.Text {
	return domain.Text{ZH: fmt.Sprintf(zh, figures...), EN: fmt.Sprintf(en, figures...)}
}

func (l *Check) Add(more domain.Text) {
	l.Text = domain.Text{ZH: l.Text.ZH + more.ZH, EN: l.Text.EN + more.EN}
}
