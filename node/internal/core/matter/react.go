package matter

import (
	"context"
	"errors"

	"github.com/fengqiao/fengqiao/node/internal/core/ledger"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
)

// react does what follows from committed steps. A failure here leaves them committed.
func (b *Matters) react(ctx context.Context, w *write) (err error) {
	if w.audit != nil {
		if err := b.Ledger.AuditCaller(w.Caller, *w.audit); err != nil {
			return err
		}
	}
	ctx = ledger.Unchecked(ctx) // A job that ran again would not repeat the steps, so their alarms must not be refused as stale.
	for i, d := range w.drafts {
		if w.records[i] == nil {
			continue // The request is a repetition.
		}
		if w.records[i], err = b.Ledger.Protect(w.records[i]); err != nil {
			return err
		}
		r := w.records[i]
		if w.followUp != nil && d.Def.ID == records.KindAlarm {
			b.Ledger.FlushSoon() // The desk hears of an alarm through the store.
		}
		if err := b.callForHandler(d.Def, r); err != nil {
			return err
		}
		if err := errors.Join(b.watch(ctx, d.Def, r), b.takeAlarms(ctx, d.Caller, d.Def, r)); err != nil {
			return err
		}
	}
	return nil
}
