package ledger

import (
	"errors"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/store"
	"github.com/fengqiao/fengqiao/node/internal/lib/errs"
)

// What a box wrote before it joined reaches the county's order last, and a rebuilt store gets it from there once more.
// Until then the view of such a record has operations that its base lacks, and its shadow is marked Old.

// wroteAlone reports whether the box wrote an operation before it joined.
func (b *Ledger) wroteAlone(id envelope.OpID) bool {
	return id.Origin == b.ID.Origin() && id.Incarnation < b.ID.Federated()
}

// lastAlone returns the newest operation on a record from before the box joined, or zero.
func (b *Ledger) lastAlone(r *domain.Record) (last envelope.OpID) {
	if r == nil {
		return last
	}
	origin, federated := b.ID.Origin(), b.ID.Federated()
	for id := range r.Operations() {
		if id.Origin == origin && id.Incarnation < federated && id.Compare(last) > 0 {
			last = id
		}
	}
	return last
}

// unordered reports whether a record was made alone, and none of its operations has a place in the order yet.
func (b *Ledger) unordered(r *domain.Record) (bool, error) {
	if r.Restated != nil || len(r.Steps) == 0 || !b.wroteAlone(r.Steps[0].Op) {
		return false, nil
	}
	row, _, err := b.Store.Verdict(r.Steps[0].Op)
	return row.Hash.IsZero(), err
}

// endsOld reports whether, with an entry, the base has everything that the box wrote on the record before it joined.
// A later operation of the box shows that too, because it takes effect only after those or after a restatement.
func (t *orderTurn) endsOld(e *envelope.Entry, view, base *domain.Record) bool {
	if base != nil && base.Restated != nil {
		return true
	}
	if t.Box.wroteAlone(e.Op.ID()) {
		return e.Op.ID().Compare(t.Box.lastAlone(view)) >= 0
	}
	return base != nil && e.Op.Origin == t.Box.ID.Origin()
}

// baseLags reports whether the view has operations that neither the base nor a pending restatement holds.
func baseLags(s *store.Shadow) (bool, error) {
	if s == nil || !s.Old || len(s.Pending) == 0 {
		return s != nil && s.Old, nil
	}
	first, err := envelope.Decode(s.Pending[0])
	return err == nil && !domain.IsRestatement(first), err
}

// viewAfter returns a record's view once an entry has its place. While the base lags, the view cannot be folded from it.
// It then keeps what it has, and takes what other boxes append. Any other step of theirs replaces it.
func (t *orderTurn) viewAfter(e *envelope.Entry, view *domain.Record, s store.Shadow) (*domain.Record, error) {
	lags, err := baseLags(&s)
	switch {
	case err != nil:
		return nil, err
	case s.Old && t.Box.wroteAlone(e.Op.ID()):
		return view, nil
	case !lags || view == nil || e.Op.Class != envelope.ClassB:
		return t.foldPending(s)
	case view.Holds(e.Op.ID()):
		return view, nil
	}
	after, _ := domain.Fold(view, e.Op, t.Policy())
	return after, nil
}

// bridgeOld lets the county judge a step on a record whose base lags, and returns the record that the step is taken on.
//
// The box restates the record, so that the step counts at once. But a restatement replaces all that the box wrote earlier,
// including what a restore has made it forget. On a restored box the step therefore waits for the record's older operations.
// So does one on a record that is too large to be restated.
func (t *Turn) bridgeOld(op *envelope.Operation, before *domain.Record) (*domain.Record, error) {
	if before == nil || !t.Box.InCounty() || domain.IsRestatement(op) || before.IsFact() {
		return before, nil
	}
	_, s, err := t.BaseOf(op.Record, before)
	if err != nil {
		return nil, err
	}
	if lags, err := baseLags(s); !lags || err != nil {
		return before, err
	}
	if t.Box.ID.Incarnation() == t.Box.ID.Federated() && len(s.Pending) == 0 {
		after, err := t.restate(before)
		if err == nil && op.LastA != nil && *op.LastA == before.LastA {
			op.LastA = &after.LastA // It is what the person saw.
		}
		if !errors.Is(err, errs.ErrHistoryFirst) {
			return after, err
		}
	}
	if last := t.Box.lastAlone(before); !last.IsZero() {
		op.Deps = append(op.Deps, last)
	}
	return before, nil
}

// restate stages the operation that carries the folded record.
func (t *Turn) restate(r *domain.Record) (*domain.Record, error) {
	open, err := domain.Restatement(r)
	if errors.Is(err, domain.ErrTooLarge) {
		return nil, errs.ErrHistoryFirst
	}
	if err != nil {
		return nil, err
	}
	op := &envelope.Operation{Record: r.ID, Class: envelope.ClassA, Step: domain.StepRestate, Definition: r.Definition,
		Actor: envelope.Actor{Organisation: t.Box.ID.Organisation(), Role: domain.RoleBox}, Open: open}
	return t.Stage(op, nil)
}
