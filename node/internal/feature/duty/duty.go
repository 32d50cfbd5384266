// Package duty is the desk: who is on duty, handing over, calls and alarms, who is
// near, and what a leader has to know in the middle of a night.
package duty

import (
	"github.com/fengqiao/fengqiao/node/internal/matter"
	"github.com/fengqiao/fengqiao/node/internal/view"
)

// Duty is the work of the desk.
type Duty struct {
	*view.Views

	positions Positions
}

// New stands on the layer below, and adds its work there.
func New(below *view.Views) *Duty {
	b := &Duty{Views: below}
	b.prepare()
	return b
}

func (b *Duty) prepare() {
	b.Abilities = append(b.Abilities, matter.Ability{Beside: b.tellLeader, Guard: guardShift, Measure: b.measured, Due: b.renewShifts},
		matter.Ability{Beside: b.comeOn, Copies: []matter.Copy{{Name: "duty timeline"}}})
	b.Annotate = append(b.Annotate, annotateCalls)
	b.Routes = append(b.Routes, b.routes()...)
}
