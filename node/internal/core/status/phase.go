// Package status says how a matter stands: its phase, whether it was accepted, its result, the matter that leads it, and whether
// it is void. Pages, figures, papers, messages and feeds all ask here, and nothing else reads a state's tone or its closed flag.
// Everything is derived from the record and its kind, so it holds for the matters of every release.
package status

import (
	"slices"

	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
)

// State returns the state under which a record is shown and listed. No step leads a mediation case back from "performed",
// so one whose debt has opened again stays in that state and loses its day of performance.
func State(r *domain.Record) string {
	if r.State == "performed" && r.Definition.ID == records.KindMediation && !r.Has("performed_on") {
		return "performing"
	}
	return r.State
}

// PhaseOf returns the phase of a state, or "" if the kind has no such state.
func PhaseOf(def *domain.Definition, id string) domain.Phase {
	state, known := def.State(id)
	switch {
	case !known:
		return ""
	case state.Phase != "":
		return state.Phase
	}
	return storedPhase(def, state)
}

// OutcomeOf returns how the work came out in a state, or "" if the state does not say.
func OutcomeOf(def *domain.Definition, id string) domain.StateOutcome {
	state, known := def.State(id)
	switch {
	case !known:
		return ""
	case state.Phase != "":
		return state.Outcome
	}
	return storedOutcomes[state.Tone]
}

// IsRefusal reports whether a state closes a matter without doing what was asked. The note of the step to it is the reason.
func IsRefusal(def *domain.Definition, state string) bool {
	return PhaseOf(def, state) == domain.PhaseClosed && OutcomeOf(def, state) == domain.Negative
}

// Colour returns the colour of a state's badge. It is for drawing, and decides nothing.
func Colour(def *domain.Definition, id string) string {
	if state, known := def.State(id); known {
		return state.Tone
	}
	return ""
}

// IsOpen reports whether a record has not ended. A matter whose result waits for its check or its closing is still open.
func IsOpen(def *domain.Definition, r *domain.Record) bool {
	state, known := def.State(r.State)
	return known && !state.Closed && !r.Merged() && !r.Erased
}

// IsOver reports whether no work is left on a record itself, because it has a result or another matter leads it.
func IsOver(def *domain.Definition, r *domain.Record) bool {
	return r.Merged() || PhaseOf(def, r.State).Over()
}

// Accepted reports whether the office has ever taken a matter on.
func Accepted(def *domain.Definition, r *domain.Record) bool {
	return slices.ContainsFunc(records.StandingSteps(r), func(e domain.Entry) bool {
		phase := PhaseOf(def, e.To)
		return phase == domain.PhaseWorking || phase == domain.PhaseReview || phase == domain.PhaseChecking ||
			OutcomeOf(def, e.To) == domain.Positive
	})
}
