package intake

import (
	"context"
	"errors"
	"math"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/ledger"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/lib/errs"
)

// ringLateRises rings for a matter that a cut-off box made an emergency, or raised at a source's word, after the matter had left it.
// It also rings where such a step lost a conflict. Neither has an effect until somebody here adopts it, so nothing else would ring.
func (in Intake) ringLateRises(ctx context.Context, r *domain.Record) error {
	if r.Erased || r.Refused || !in.matters.Ledger.HoldsSeat(r.Custodian) {
		return nil
	}
	lost, failed := in.matters.Ledger.Conflicts(r)
	for _, late := range append(lost, r.Undecided()...) {
		urgency := records.Text(late.Open[records.FieldUrgency])
		graver, bySource := records.Graver(urgency, r.Text(records.FieldUrgency)), late.Step == stepChanged
		if graver && (bySource || urgency == records.UrgencyEmergency) || bySource && late.Open[fieldWarning] != nil {
			alarm := graverAlarm(r, urgency, domain.Entry{Op: late.Op}, r.Custodian)
			alarm.Clock = "late/" + r.Custodian // This tells it from the alarm at the other box.
			failed = errors.Join(failed, in.RaiseOnce(ctx, alarm))
		}
	}
	return failed
}

// eachOpenWithLateSteps leaves out the matters that have ended, so that an upgrade does not ring for old ones.
func (in Intake) eachOpenWithLateSteps(_ context.Context, visit func(envelope.RecordID) error) error {
	ifOpen := func(r *domain.Record) error {
		if in.ended(r) {
			return nil
		}
		return visit(r.ID)
	}
	for _, id := range in.matters.Ledger.County.Undecided.List() {
		r, err := in.matters.Ledger.Record(id)
		if err == nil {
			err = ifOpen(r)
		}
		if err != nil && !errors.Is(err, errs.ErrNotFound) { // The step that lost may be the one that was to create the record.
			return err
		}
	}
	return in.matters.Ledger.EachBetween(records.KeyOf("q", ledger.AskedLate), 0, math.MaxInt64, ifOpen)
}
