package policy

import (
	"slices"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
)

// Attends reports whether somebody can be expected to see what is sent to them: they have signed in within thirty days.
// A unit in which nobody attends is handled by telephone. Of people who sign in at another box, this one knows only that they can.
func (p *Policy) Attends(user envelope.RecordID) bool {
	acc := p.Accounts[user]
	return acc != nil && acc.Active() && acc.Username != records.BreakGlassUser && (!p.SignsInHere(acc) || p.Box.Attended(user))
}

// Attendance is Staff without those who do not attend.
type Attendance map[string][]domain.Subject

// Attendance returns who attends now. Unlike the policy, that changes with time and with sign-ins.
func (p *Policy) Attendance() Attendance {
	staff := p.Staff()
	for target, people := range staff {
		if staff[target] = slices.DeleteFunc(people, func(s domain.Subject) bool { return !p.Attends(s.User) }); len(staff[target]) == 0 {
			delete(staff, target)
		}
	}
	return staff
}

// ByTelephone reports whether nobody attends at a unit, or at the successor of a closed one.
func (a Attendance) ByTelephone(p *Policy, unit string) bool {
	return len(a[WorkingUnit(p, unit)]) == 0
}

// Telephone says what the desk's calls have told the unit that holds a matter.
type Telephone struct {
	Used     bool  // The desk has called the unit or acted for it, and the unit has taken no step of its own since.
	Told     bool  // That was after the latest step that gave the unit work.
	CalledAt int64 // when a call about that work was last recorded, or 0
	Answered bool  // The unit has taken a step of its own since it got that work.
}

// Telephoned reads from a matter's history whether its holder was told of its latest work.
// Work comes with a dispatch, a redo, the end of a suspension, or a rise to an emergency.
func Telephoned(p *Policy, def *domain.Definition, r *domain.Record) (t Telephone) {
	if r.Holder == r.Custodian {
		return t
	}
	unit := ""
	for _, e := range records.StandingSteps(r) {
		moves := e.Target != "" && e.Effect != domain.AskAssist && e.Effect != domain.OfferTo
		if moves && e.Target != r.Custodian && e.Target != unit {
			unit, t = e.Target, Telephone{}
		}
		raised := slices.Contains(e.Changed, records.FieldUrgency) && e.Was[records.FieldUrgency] != records.UrgencyEmergency &&
			records.IsEmergency(r)
		switch {
		case domain.Within(p, e.Actor.Organisation, r.Holder):
			t = Telephone{Answered: true}
		case e.Step == domain.StepTold:
			t = Telephone{Used: true, Told: true, CalledAt: records.Happened(e)}
		case records.ActedFor(def, r, e) != "":
			t.Used, t.Told = true, true
		case moves, raised, e.Effect == domain.Resume:
			t = Telephone{Used: t.Used}
		}
	}
	return t
}
