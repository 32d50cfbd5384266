package status

import (
	"slices"

	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
)

// Withdrawal is a step by which another office took a matter from the unit to which it had been sent.
type Withdrawal struct {
	Unit       string
	Sent, Step domain.Entry
}

// Withdrawals lists the units that lost a matter and have not got it again. A dispatch that was undone counts,
// because its unit may have set out.
func Withdrawals(rules domain.Rules, def *domain.Definition, r *domain.Record) (out []Withdrawal) {
	var sent *domain.Entry
	standingMerge := -1 // Earlier merges were undone, and gave the matter back.
	for i := range r.Steps {
		if r.Merged() && r.Steps[i].Effect == domain.MergeInto {
			standingMerge = i
		}
	}
	for i, e := range r.Steps {
		if e.Step == records.StepSucceed && sent != nil { // A merger takes nothing away. The dispatch holds for the successor.
			passed := *sent
			passed.Target, sent = e.Target, &passed
			continue
		}
		moves := e.Target != "" && e.Effect != domain.AskAssist && e.Effect != domain.OfferTo
		if sent != nil && (moves && e.Target != sent.Target || i == standingMerge) {
			hasAgain := r.Holder == sent.Target && IsOpen(def, r)
			if !PhaseOf(def, e.From).Final() && !hasAgain && !domain.IsOffice(rules, e.Actor, sent.Target) {
				out = append(out, Withdrawal{Unit: sent.Target, Sent: *sent, Step: e})
			}
			sent = nil
		}
		if moves && e.Effect != domain.Create && !returnedAstray(r.Steps[:i+1], r.Custodian) && domain.CustodianOf(rules, e.Target) != e.Target {
			sent = &r.Steps[i]
		}
	}
	return out
}

// ReturnedAstray reports whether a matter lies with a unit only because another unit has returned it. The fold gives returned work
// to its previous holder, which is not who dispatched it if the desk had moved it from one unit to the next.
func ReturnedAstray(r *domain.Record) bool {
	return r.Holder != r.Custodian && returnedAstray(records.StandingSteps(r), r.Custodian)
}

func returnedAstray(steps []domain.Entry, custodian string) bool {
	var back *domain.Entry
	for _, e := range slices.Backward(steps) {
		switch {
		case records.HandedTo(e) == "":
		case back != nil:
			return e.Actor.Organisation != back.Target
		case e.Step != records.StepReturn || e.Target == custodian:
			return false
		default:
			back = &e
		}
	}
	return false
}
