package tickets

import (
	"context"
	"slices"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/ledger"
	"github.com/fengqiao/fengqiao/node/internal/core/marks"
	"github.com/fengqiao/fengqiao/node/internal/core/matter"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/model/integration"
)

// lastSignal is what the source added last, nil for nothing.
func lastSignal(r *domain.Record) (last *domain.Entry) {
	for i, e := range r.Appended {
		if e.Step == integration.StepSignal && marks.Of(e) != marks.Twin && (last == nil || e.At >= last.At) {
			last = &r.Appended[i]
		}
	}
	return last
}

// ringAdded raises an alarm for what the source added at another box after this one took the matter over.
func (b *Tickets) ringAdded(ctx context.Context, r *domain.Record) error {
	e := lastSignal(r)
	if e == nil || e.Op.Origin == b.app.Node.Origin() || !b.app.Node.HoldsSeat(r.Custodian) || r.Erased ||
		r.Text("source") == records.SourceSensor ||
		!slices.ContainsFunc(r.Steps, func(s domain.Entry) bool { return s.Effect == domain.TakeOver && s.At <= e.At }) {
		return nil
	}
	return b.app.Intake.RaiseOnce(ctx,
		matter.Alarm{Reason: "outer_added", Level: 3, Record: r.ID, Round: ledger.OpRound(e.Op), Target: r.Holder, For: r.Custodian})
}

// ticketKinds are the kinds of matters that tickets become.
var ticketKinds = []string{records.KindEvent, records.KindPetition}

// rescanOpen visits the open matters of the tenants whose seats the box holds.
func (b *Tickets) rescanOpen(_ context.Context, visit func(envelope.RecordID) error) error {
	if err := b.app.Records.Refresh(); err != nil {
		return err
	}
	for _, tenant := range b.app.Intake.Seats() {
		for _, kind := range ticketKinds {
			hits, err := b.app.Records.Index(records.KeyOf("o", tenant, kind))
			if err != nil {
				return err
			}
			for _, hit := range hits {
				if err := visit(hit.ID); err != nil {
					return err
				}
			}
		}
	}
	return nil
}
