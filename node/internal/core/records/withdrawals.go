package records

import "github.com/fengqiao/fengqiao/node/domain"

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
		if e.Step == StepSucceed && sent != nil { // A merger takes nothing away. The dispatch holds for the successor.
			passed := *sent
			passed.Target, sent = e.Target, &passed
			continue
		}
		moves := e.Target != "" && e.Effect != domain.AskAssist && e.Effect != domain.OfferTo
		if sent != nil && (moves && e.Target != sent.Target || i == standingMerge) {
			from, known := def.State(e.From)
			hasAgain := r.Holder == sent.Target && IsOpen(def, r)
			if (!known || !from.Closed) && !hasAgain && !domain.IsOffice(rules, e.Actor, sent.Target) {
				out = append(out, Withdrawal{Unit: sent.Target, Sent: *sent, Step: e})
			}
			sent = nil
		}
		if moves && e.Effect != domain.Create && domain.CustodianOf(rules, e.Target) != e.Target {
			sent = &r.Steps[i]
		}
	}
	return out
}
