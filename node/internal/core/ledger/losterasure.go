package ledger

import (
	"slices"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/domain"
)

// LostErasure returns an erasure of a record that came late or lost a conflict. The box that took the step did not wait for the
// county's order, so it may have destroyed the only keys to some of the record's text.
func (b *Ledger) LostErasure(r *domain.Record) (step domain.LateStep, found bool, err error) {
	def, known := b.Policy.Load().Definition(r.Definition)
	if !known || r.Erased {
		return step, false, nil
	}
	lost, err := b.Conflicts(r)
	for _, l := range slices.Concat(r.Late, lost) {
		if taken, ok := def.Step(l.Step); ok && taken.Effect == domain.Erase {
			return l, true, err
		}
	}
	return step, false, err
}

// predatesLostErasure reports whether a record has a lost erasure, and a value was written before it.
// The order of operations decides that wherever it can, because the clocks of two boxes may differ.
func (b *Ledger) predatesLostErasure(record envelope.RecordID, f envelope.SealedField) (bool, error) {
	r, err := b.bareRecord(record)
	if err != nil {
		return false, err
	}
	erasure, found, err := b.LostErasure(r)
	if !found || err != nil {
		return false, err
	}
	lost, err := b.Conflicts(r)
	if err != nil {
		return false, err
	}
	p, unseen := b.Policy.Load(), unseenSteps(r, erasure, slices.Concat(r.Late, lost))
	isLater := func(op envelope.OpID, by envelope.Actor, at int64) bool {
		if op.Origin == erasure.Op.Origin {
			return op.Compare(erasure.Op) > 0
		}
		return at > erasure.At || slices.ContainsFunc(unseen, func(e domain.Entry) bool {
			gotCustody := (e.Effect == domain.Recall || e.Effect == domain.TakeOver) && e.Target == p.TenantOf(by.Organisation)
			return gotCustody || e.Op.Origin == op.Origin && op.Compare(e.Op) >= 0 // A later custodian passes its own keys on.
		})
	}
	hasKey := func(s envelope.SealedField) bool { return s.Key == f.Key }
	for _, l := range r.Late {
		if slices.ContainsFunc(l.Sealed, hasKey) && isLater(l.Op, l.Actor, l.At) {
			return false, nil
		}
	}
	return !slices.ContainsFunc(slices.Concat(r.Steps, r.Appended), func(e domain.Entry) bool {
		return (slices.ContainsFunc(e.Sealed, hasKey) || slices.Contains(e.Changed, f.Path)) && isLater(e.Op, e.Actor, e.At)
	}), nil
}

// unseenSteps returns the steps of a record that the author of an unapplied step had not seen. That step may rest on other unapplied ones.
func unseenSteps(r *domain.Record, step domain.LateStep, unapplied []domain.LateStep) []domain.Entry {
	for range unapplied {
		if step.Seen == nil {
			break
		}
		if i := slices.IndexFunc(r.Steps, func(e domain.Entry) bool { return e.Op == *step.Seen }); i >= 0 {
			return r.Steps[i+1:]
		}
		i := slices.IndexFunc(unapplied, func(l domain.LateStep) bool { return l.Op == *step.Seen })
		if i < 0 {
			break
		}
		step = unapplied[i]
	}
	return nil
}
