package assembly

import (
	"github.com/fengqiao/fengqiao/node/domain"
)

// FailingCheck is a line of the box's health that is not well, in both languages.
type FailingCheck struct {
	Name        string
	Title, Text domain.Text
	Grave       bool `json:",omitempty"` // It stops work, though other failures of this check only warn.
}

// FailingChecks lists them in the order of Readiness.
func (b *Box) FailingChecks() (failing []FailingCheck) {
	for _, l := range b.healthLines() {
		if !l.OK {
			failing = append(failing, FailingCheck{l.Name, l.Title, l.Text, l.Grave})
		}
	}
	return failing
}
