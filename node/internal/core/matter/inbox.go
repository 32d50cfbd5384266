package matter

import (
	"context"
	"errors"
	"slices"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/ledger"
	"github.com/fengqiao/fengqiao/node/internal/core/policy"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
)

// attendEvery is how soon what failed, or came while the box was down, is
// attended to; what arrives is at once.
const attendEvery = superviseEvery

// arrive wakes the inbox job when the county's order brought something.
func (b *Matters) arrive(l *ledger.Load) {
	if len(l.County) > 0 {
		ledger.Signal(b.arrived)
	}
}

func (b *Matters) countyScope() (string, bool, error) { return "", b.Ledger.InCounty(), nil }

func (b *Matters) eachImport(_ context.Context, visit func(envelope.RecordID) error) error {
	hits, err := b.Ledger.Store.Index(records.KeyOf("k", records.KindImport))
	for i := 0; err == nil && i < len(hits); i++ {
		err = visit(hits[i].ID)
	}
	return err
}

// reindexImport derives the rows of an import again, because its state decides whether they count. In a county the job may
// be another box's, or come back to a box that was restored or replaced.
func (b *Matters) reindexImport(ctx context.Context, r *domain.Record) error {
	if r.State == "running" {
		return nil
	}
	if err := b.Lookup.RefreshRows(r.ID); err != nil {
		return err
	}
	return b.Ledger.Sync(ctx) // A crash must not keep the consumer's place and lose the rows.
}

// ProcessArrivals raises the alarms for matters that have come from other boxes, and grants the keys of recalled ones.
func (b *Matters) ProcessArrivals(ctx context.Context) error {
	if !b.Ledger.InCounty() {
		return nil
	}
	return errors.Join(b.Ledger.Added.Jobs.RunNow(ctx, importsJob), b.Ledger.Added.Jobs.RunNow(ctx, inboxJob), b.RenumberDuplicates(ctx))
}

func (b *Matters) processInbox(ctx context.Context) error {
	if !b.Ledger.InCounty() {
		return nil
	}
	failed := errors.Join(b.Custody.RenewKeys(), b.saySealKeys(ctx), b.Custody.EscrowKeys(ctx), b.Custody.ReleaseGuests(ctx),
		b.NotifyIncarnation(ctx), b.joinTwice(ctx))
	return errors.Join(
		failed,
		b.Custody.GrantPendingKeys(ctx),
		b.EachQueued(ledger.AskedGrant, func(r *domain.Record) error { return b.grantContent(ctx, r.ID) }),
		b.EachQueued(ledger.AskedOffer, func(r *domain.Record) error {
			return b.RaiseAlarm(
				ctx,
				Alarm{Reason: "offered", Level: 2, Record: r.ID, Round: ledger.OpRound(r.Offer.Op), Target: b.Ledger.Organisation()},
			)
		}),
		b.EachQueued(ledger.AskedRead, func(r *domain.Record) error { return b.ringFor(ctx, r) }),
		b.runArrived(ctx),
	)
}

// ringFor raises an alarm for each entry from above.
func (b *Matters) ringFor(ctx context.Context, r *domain.Record) (err error) {
	for _, e := range policy.FromAbove(b.Ledger.Policy.Load(), b.Ledger.Organisation(), r) {
		reason := "instructed"
		if e.Effect == domain.Recall {
			reason = "recalled"
		}
		err = errors.Join(
			err,
			b.RaiseAlarm(ctx, Alarm{Reason: reason, Level: 2, Record: r.ID, Round: ledger.OpRound(e.Op), Target: b.Ledger.Organisation()}),
		)
	}
	return err
}

// EachQueued visits the records of a list. It waits until the order has reached this box's joining, since what was asked
// before that may have been answered since.
func (b *Matters) EachQueued(what string, do func(*domain.Record) error) error {
	if b.Ledger.InCounty() && b.Ledger.Policy.Load().Members == nil {
		return nil
	}
	hits, err := b.Ledger.Store.Index(records.KeyOf("q", what))
	if err != nil {
		return err
	}
	var failed error // one that fails keeps no other
	for _, h := range slices.Backward(hits) {
		r, err := b.Ledger.Record(h.ID)
		if err == nil && !(what == ledger.AskedOffer && r.Offer == nil) {
			err = do(r)
		}
		failed = errors.Join(failed, err)
	}
	return failed
}

// grantContent seals the content of a record for its custodian.
func (b *Matters) grantContent(ctx context.Context, id envelope.RecordID) error {
	return b.Transact(ctx, func(t *Turn) error {
		r, err := t.Record(id)
		if err != nil || !r.OwesContent(t.Policy(), b.Ledger.Organisation()) {
			return err
		}
		return t.GrantContent(r, r.Custodian)
	})
}

// NotifyIncarnation has people look at what the box may have said under other
// circumstances than they know: once for each life behind the first.
func (b *Matters) NotifyIncarnation(ctx context.Context) error {
	present := b.Ledger.ID.Incarnation()
	if present <= b.Ledger.ID.Federated() || b.Notified.Load() == present {
		return nil
	}
	err := b.RaiseAlarm(ctx, Alarm{Reason: "reborn", Level: 2, Round: int64(present), Target: b.Ledger.Organisation()})
	if err == nil {
		b.Notified.Store(present)
	}
	return err
}
