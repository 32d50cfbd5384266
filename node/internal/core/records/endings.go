package records

import (
	"slices"

	"github.com/fengqiao/fengqiao/node/domain"
)

// The states of a mediation case that ended without an outcome and has no dossier. They exist from rules level 4.
const (
	StateCancelled = "cancelled"
	StateSentBack  = "sent_back"
)

// ReasonMistake is the reason to withdraw a matter that should not have been registered.
const ReasonMistake = "mistake"

// Referrers returns the account and the office that registered a case for others to mediate. A converted case has its source instead.
func Referrers(r *domain.Record) []string {
	by := r.Author()
	if r.Import != "" || by.User.IsZero() || by.Role == domain.RoleMediator {
		return nil
	}
	return []string{by.User.String(), by.Organisation}
}

// NeedsNoPeriod reports whether a clock does not count. It may time the performance of an agreement that was to be performed at once,
// or have started with the acceptance of a petition that has the period of a remand.
func NeedsNoPeriod(r *domain.Record, clock string) bool {
	if r.Definition.ID == KindPetition {
		return clock == ClockHandle && r.ClockRunning(ClockHandle) && r.ClockRunning(ClockRehandle)
	}
	return clock == "perform" && r.Definition.ID == KindMediation && r.Text("performance_kind") == "immediate" && !r.Has("perform_by")
}

// RunThrough returns the running clocks that a step with the effect suspend does not pause.
func RunThrough(def *domain.Definition, r *domain.Record, step string) []domain.Clock {
	return slices.DeleteFunc(slices.Clone(def.Clocks), func(c domain.Clock) bool {
		return !c.HasRules() || slices.Contains(c.PausedBy, step) || !r.ClockRunning(c.ID) || NeedsNoPeriod(r, c.ID)
	})
}
