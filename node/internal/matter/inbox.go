package matter

import (
	"context"
	"errors"
	"sync"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/ledger"
	"github.com/fengqiao/fengqiao/node/internal/policy"
	"github.com/fengqiao/fengqiao/node/internal/records"
)

// attendEvery is how soon what failed, or came while the box was down, is
// attended to; what arrives is at once.
const attendEvery = superviseEvery

// Arrivals are what a batch brought from other boxes.
type Arrivals struct {
	mu       sync.Mutex
	jobs     map[envelope.RecordID]bool // imports of others, whose rows count now or no longer do
	Numbered map[envelope.RecordID]bool // see mayShare

	attending sync.Mutex // one round at a time: of two that renew the keys at once, the second would fail
}

func (a *Arrivals) Add(to *map[envelope.RecordID]bool, id envelope.RecordID) {
	a.mu.Lock()
	defer a.mu.Unlock()
	if *to == nil {
		*to = map[envelope.RecordID]bool{}
	}
	(*to)[id] = true
}

func (a *Arrivals) take(from *map[envelope.RecordID]bool) map[envelope.RecordID]bool {
	a.mu.Lock()
	defer a.mu.Unlock()
	ids := *from
	*from = nil
	return ids
}

// arrive wakes those who attend to what the loads brought.
func (b *Matters) arrive(l *ledger.Load) {
	if len(l.County) == 0 {
		return
	}
	for _, row := range l.Batch.Rows {
		if r := row.Record; r.Definition.ID == records.KindImport && r.Custodian != b.Organisation() {
			b.Arrivals.Add(&b.Arrivals.jobs, r.ID)
		}
	}
	for _, base := range l.Batch.County.Bases {
		if b.mayShare(base.After) {
			b.Arrivals.Add(&b.Arrivals.Numbered, base.After.ID)
		}
	}
	ledger.Signal(b.arrived)
}

// Attend rings for what came in, and grants what was recalled.
func (b *Matters) Attend(ctx context.Context) error {
	if !b.InCounty() {
		return nil
	}
	b.Arrivals.attending.Lock()
	defer b.Arrivals.attending.Unlock()
	failed := errors.Join(b.RenewKeys(), b.saySealKeys(ctx), b.SayEscrow(ctx), b.LeaveGuests(ctx), b.NotifyIncarnation(ctx))
	for id := range b.Arrivals.take(&b.Arrivals.jobs) {
		failed = errors.Join(failed, b.RefreshRows(id))
	}
	failed = errors.Join(failed, b.joinTwice(ctx), b.RenumberTwice(ctx))
	return errors.Join(
		failed,
		b.GrantOwed(ctx),
		b.EachAsked(ledger.AskedGrant, func(r *domain.Record) error { return b.grantContent(ctx, r.ID) }),
		b.EachAsked(ledger.AskedOffer, func(r *domain.Record) error {
			return b.Raise(
				ctx,
				Alarm{Reason: "offered", Level: 2, Record: r.ID, Round: ledger.OpRound(r.Offer.Op), Target: b.Organisation()},
			)
		}),
		b.EachAsked(ledger.AskedRead, func(r *domain.Record) error { return b.ringFor(ctx, r) }),
		b.eachAbility(func(a Ability) error {
			if a.Inbox == nil {
				return nil
			}
			return a.Inbox(ctx)
		}),
	)
}

// ringFor raises an alarm for each entry from above.
func (b *Matters) ringFor(ctx context.Context, r *domain.Record) (err error) {
	for _, e := range policy.FromAbove(b.Policy.Load(), b.Organisation(), r) {
		reason := "instructed"
		if e.Effect == domain.Recall {
			reason = "recalled"
		}
		err = errors.Join(
			err,
			b.Raise(ctx, Alarm{Reason: reason, Level: 2, Record: r.ID, Round: ledger.OpRound(e.Op), Target: b.Organisation()}),
		)
	}
	return err
}

func (b *Matters) EachAsked(what string, do func(*domain.Record) error) error {
	hits, err := b.Store.Scan(records.KeyOf("q", what), nil, true, 1000)
	if err != nil {
		return err
	}
	var failed error // one that fails keeps no other
	for _, h := range hits {
		r, err := b.Record(h.ID)
		if err == nil && !(what == ledger.AskedOffer && r.Offer == nil) {
			err = do(r)
		}
		failed = errors.Join(failed, err)
	}
	return failed
}

// grantContent seals the content of a record for its custodian.
func (b *Matters) grantContent(ctx context.Context, id envelope.RecordID) error {
	return b.Do(ctx, func(t *Turn) error {
		r, err := t.Record(id)
		if err != nil || !r.OwesContent(t.Policy(), b.Organisation()) {
			return err
		}
		return t.GrantContent(r, r.Custodian)
	})
}

// NotifyIncarnation has people look at what the box may have said under other
// circumstances than they know: once for each life behind the first.
func (b *Matters) NotifyIncarnation(ctx context.Context) error {
	present := b.ID.Incarnation()
	if present <= b.ID.Federated() || b.Notified.Load() == present {
		return nil
	}
	err := b.Raise(ctx, Alarm{Reason: "reborn", Level: 2, Round: int64(present), Target: b.Organisation()})
	if err == nil {
		b.Notified.Store(present)
	}
	return err
}
