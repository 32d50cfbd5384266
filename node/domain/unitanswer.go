package domain

import (
	"slices"

	"github.com/fengqiao/fengqiao/cluster/envelope"
)

// From LevelUnitAnswers on, somebody without an account may answer for a unit, in every version of the kind event.
// The actor has no user, the unit as its organisation, and one of two roles that say how the answer came.
const (
	LevelUnitAnswers = 5
	RoleByLink       = "by_link"
	RoleByText       = "by_text"
	InSigner         = "_signer" // sealed: the name that they gave
)

// IsUnitAnswer reports whether an actor is such a person.
func IsUnitAnswer(a envelope.Actor) bool {
	return (a.Role == RoleByLink || a.Role == RoleByText) && a.User.IsZero()
}

// mayAnswer lets the unit that has an event report on it. Words and pictures are taken at any time, since they may arrive late.
func mayAnswer(a envelope.Actor, def *Definition, step *Step, r *Record) bool {
	if def.Family != FamilyEvent {
		return false
	}
	if step.ID == "note" || step.Effect == Attach {
		return true
	}
	return slices.Contains([]string{"sign", "feedback", "resolve", "return"}, step.ID) && a.Organisation == r.Holder && r.Holder != r.Custodian
}

// stopTime is when a step stops a clock. A unit's answer counts from when it was sent, but not from before the clock's last event.
func (f *folding) stopTime(clock string) int64 {
	at, told := f.op.Open[InStart].(int64)
	if !told || !IsUnitAnswer(f.op.Actor) {
		return f.op.At
	}
	for _, e := range f.r.Clocks {
		if e.Clock == clock {
			at = max(at, e.At)
		}
	}
	return min(at, f.op.At)
}
