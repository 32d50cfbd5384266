package domain

// Phase says how far the work on a matter is in a state.
type Phase string

// The phases. A state that the kind does not have has none.
const (
	PhaseNew       Phase = "new"       // Nobody has looked at it.
	PhaseScreening Phase = "screening" // Somebody has, and it is not accepted yet.
	PhaseWorking   Phase = "working"
	PhasePaused    Phase = "paused"    // The work rests, and a result that stood still stands.
	PhaseReferred  Phase = "referred"  // A matter of another kind carries on.
	PhaseReview    Phase = "review"    // There is a result, and rechecking or reviewing it is work of its own.
	PhaseChecking  Phase = "checking"  // The work is over, and the desk has yet to confirm the result.
	PhaseFollowUp  Phase = "follow_up" // The work is over, and its result is being carried out.
	PhaseDone      Phase = "done"      // The work is over, and the matter has yet to be closed.
	PhaseClosed    Phase = "closed"
	PhaseMerged    Phase = "merged" // Another matter leads it.
)

// Phases lists them all.
var Phases = []Phase{PhaseNew, PhaseScreening, PhaseWorking, PhasePaused, PhaseReferred, PhaseReview, PhaseChecking, PhaseFollowUp,
	PhaseDone, PhaseClosed, PhaseMerged}

// Final reports whether nothing is due any more.
func (p Phase) Final() bool { return p == PhaseClosed || p == PhaseMerged }

// Over reports whether the work is over, whatever is left to check, carry out or file. For a merged matter, ask its lead.
func (p Phase) Over() bool {
	return p == PhaseChecking || p == PhaseFollowUp || p == PhaseDone || p == PhaseClosed
}

// InHand reports whether somebody has to move the matter on.
func (p Phase) InHand() bool {
	return p != "" && p != PhasePaused && p != PhaseReferred && p != PhaseDone && !p.Final()
}

// StateOutcome says how the work came out in a state. Most states do not say, such as those that only file a matter.
type StateOutcome string

// The outcomes.
const (
	Positive StateOutcome = "positive" // It was done, agreed or granted.
	Negative StateOutcome = "negative" // It was refused, or failed.
)
