package outward

import (
	"slices"

	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/core/status"
)

// KindHazard is the kind whose outsider is a firm.
const KindHazard = "hazard"

const (
	stateLacking    = "lacking"
	stateRectifying = "rectifying"
)

// Occasion is why outsiders are told something.
type Occasion int

// The occasions. Accepting, dispatching and the like are None.
const (
	None Occasion = iota
	End
	Pause
	Papers
	Move
	Order       // A firm has to put something right.
	FailedCheck // It has not done so.
	Reply       // Somebody writes to the citizen between two steps.
)

// OccasionOf classifies a step that is taken from a state.
func OccasionOf(def *domain.Definition, step *domain.Step, from string) Occasion {
	reply, replies := records.AnswerStep(def)
	switch {
	case replies && step.ID == reply.ID:
		return Reply
	case step.Effect == domain.Suspend:
		return Pause
	case step.Effect == domain.TakeOver, step.Effect == domain.MergeInto:
		return Move
	case step.Effect != domain.Move || step.To == "" || step.To == from:
		return None
	case def.ID == KindHazard && step.ID == "fail":
		return FailedCheck
	case def.ID == KindHazard && step.To == stateRectifying:
		return Order
	case step.To == stateLacking:
		return Papers
	case status.PhaseOf(def, step.To).Over() && (!status.PhaseOf(def, from).Over() || step.Takes(ResultField(def))):
		return End
	case step.To == domain.StateConverted && !status.PhaseOf(def, from).Over():
		return Move
	}
	return None
}

// ResultField returns the key of the field in which a kind records its result.
func ResultField(def *domain.Definition) string {
	if def.ID == records.KindPetition {
		return "reply"
	}
	return "result"
}

// AddressedInput returns the field of a step, or "note", that earlier releases gave to outsiders. It is "" if there is none.
func AddressedInput(def *domain.Definition, step *domain.Step, occasion Occasion) string {
	switch {
	case occasion == Reply, occasion == FailedCheck:
		return "note"
	case occasion == Order:
		return "measures"
	case occasion != End || def.ID == KindHazard:
		return ""
	case step.Takes(ResultField(def)):
		return ResultField(def)
	case status.IsRefusal(def, step.To):
		return "note"
	}
	return ""
}

// WasAnnounced reports whether the forms of earlier releases said that the addressed input leaves the office.
func WasAnnounced(def *domain.Definition, r *domain.Record, occasion Occasion) bool {
	return def.Level > domain.LevelWords || occasion == Reply || occasion == Order || records.IsTicket(r)
}

// IsOrdered reports whether a firm was ordered to put a hazard right.
func IsOrdered(r *domain.Record) bool {
	return slices.ContainsFunc(records.StandingSteps(r), func(e domain.Entry) bool { return e.To == stateRectifying })
}
