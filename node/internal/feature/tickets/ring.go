package tickets

import (
	"context"
	"slices"

	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/door"
	"github.com/fengqiao/fengqiao/node/internal/ledger"
	"github.com/fengqiao/fengqiao/node/internal/matter"
)

// lastSignal is what the source added last, nil for nothing.
func lastSignal(r *domain.Record) (last *domain.Entry) {
	for i, e := range r.Appended {
		if e.Step == door.StepSignal && (last == nil || e.At >= last.At) {
			last = &r.Appended[i]
		}
	}
	return last
}

// ring tells whoever has a matter that its source added something, where this is their box.
func (b *Tickets) ring(ctx context.Context, r *domain.Record) error {
	return b.Raise(ctx, matter.Alarm{Reason: "outer_added", Level: 3, Record: r.ID, Round: ledger.OpRound(lastSignal(r).Op), Target: r.Holder,
		For: r.Custodian})
}

// carried notes what was added at the box that has the source, after this one took the matter over.
func (b *Tickets) carried(l *ledger.Load) {
	for _, row := range l.Batch.Rows {
		r := row.Record
		if e := lastSignal(r); e != nil && e.Op.Origin != b.ID.Origin() && b.Sits(r.Custodian) && r.Text("source") != "iot" &&
			slices.ContainsFunc(r.Steps, func(s domain.Entry) bool { return s.Effect == domain.TakeOver && s.At <= e.At }) {
			b.added.Store(r.ID, r)
			ledger.Signal(b.came)
		}
	}
}

func (b *Tickets) ringAdded(ctx context.Context) (err error) {
	b.added.Range(func(id, r any) bool {
		if err = b.ring(ctx, r.(*domain.Record)); err == nil {
			b.added.CompareAndDelete(id, r)
		}
		return err == nil
	})
	return err
}
