package status

import (
	"slices"

	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
)

// Kinds below level 6 declare no phases, and a stored kind never changes. This file gives their phases, and is FROZEN.

type phases = map[string]domain.Phase

// storedPhases has the open states of the shipped kinds of casework, in all their versions.
var storedPhases = map[string]phases{
	"event": {
		"reported": domain.PhaseNew, "accepted": domain.PhaseWorking, "dispatched": domain.PhaseWorking, "in_progress": domain.PhaseWorking,
		"resolved": domain.PhaseChecking, "self_resolved": domain.PhaseChecking, "verified": domain.PhaseDone,
	},
	"mediation": {
		"registered": domain.PhaseNew, "accepted": domain.PhaseWorking, "assigned": domain.PhaseWorking, "mediating": domain.PhaseWorking,
		"suspended": domain.PhasePaused, "confirmation_pending": domain.PhaseFollowUp, "performing": domain.PhaseFollowUp,
		"agreed_written": domain.PhaseDone, "agreed_oral": domain.PhaseDone, "confirmed": domain.PhaseDone,
		"confirmation_refused": domain.PhaseDone, "performed": domain.PhaseDone, "breached": domain.PhaseDone, "failed": domain.PhaseDone,
		"terminated": domain.PhaseDone, "withdrawn": domain.PhaseDone, "rejected": domain.PhaseDone, "closed": domain.PhaseDone,
	},
	"petition": {
		"received": domain.PhaseNew, "registered": domain.PhaseScreening, "transferred": domain.PhaseScreening,
		"accepted": domain.PhaseWorking, "handling": domain.PhaseWorking, "hearing": domain.PhasePaused,
		"review_requested": domain.PhaseReview, "rereview_requested": domain.PhaseReview,
		"replied": domain.PhaseDone, "reviewed": domain.PhaseDone, "rereviewed": domain.PhaseDone,
	},
	"hazard":    {"found": domain.PhaseNew, "rectifying": domain.PhaseWorking, "rectified": domain.PhaseReview},
	"legal_aid": {"applied": domain.PhaseNew, "lacking": domain.PhaseScreening, "passed": domain.PhaseWorking, "granted": domain.PhaseDone},
	"errand":    {"received": domain.PhaseNew, "lacking": domain.PhaseScreening, "carried": domain.PhaseWorking, "done": domain.PhaseDone},
	"reply":     {"checking": domain.PhaseWorking, "checked": domain.PhaseReview, "approved": domain.PhaseReview},
	"incident":  {"active": domain.PhaseWorking},
}

// engineStates have the same meaning in every kind, because the common steps lead to them.
var engineStates = phases{"suspended": domain.PhasePaused, domain.StateConverted: domain.PhaseReferred}

var storedOutcomes = map[string]domain.StateOutcome{"good": domain.Positive, "bad": domain.Negative}

// storedPhase reads the table. The states of other kinds, such as a township's own, mean what their author could say with
// the closed flag and the tone, and one in which matters begin is new.
func storedPhase(def *domain.Definition, state *domain.State) domain.Phase {
	switch {
	case state.Closed && state.ID == "merged":
		return domain.PhaseMerged
	case state.Closed:
		return domain.PhaseClosed
	}
	if phase := storedPhases[def.ID][state.ID]; phase != "" {
		return phase
	}
	begins := func(s domain.Step) bool { return s.Effect == domain.Create && s.To == state.ID }
	switch {
	case engineStates[state.ID] != "":
		return engineStates[state.ID]
	case storedPhases[records.KindEvent][state.ID] == domain.PhaseChecking: // An own kind may be a copy of the event.
		return domain.PhaseChecking
	case state.Tone == "good":
		return domain.PhaseDone
	case slices.ContainsFunc(def.Steps, begins):
		return domain.PhaseNew
	case def.Family == domain.FamilyMediation && state.Tone != "active":
		return domain.PhaseDone
	}
	return domain.PhaseWorking
}

// AwaitsOutcome reports whether a mediation case in a state has yet to be settled or given up.
func AwaitsOutcome(state string) bool {
	phase := storedPhases[records.KindMediation][state]
	return phase != "" && !phase.Over()
}

// WithPhases returns a copy of a kind in which every state declares its phase and outcome, for pages that read kinds.
func WithPhases(def *domain.Definition) *domain.Definition {
	declared := *def
	declared.States = slices.Clone(def.States)
	for i, s := range def.States {
		declared.States[i].Phase, declared.States[i].Outcome = PhaseOf(def, s.ID), OutcomeOf(def, s.ID)
	}
	return &declared
}
