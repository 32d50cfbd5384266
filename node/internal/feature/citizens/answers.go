package citizens

import (
	"context"
	"errors"
	"maps"
	"math"
	"slices"
	"time"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/lib/errs"
	"github.com/fengqiao/fengqiao/node/internal/lib/wire"
)

const (
	// keptFor is how long a receipt can be read after the end.
	keptFor = 90 * 24 * time.Hour
	batch   = 100
)

// tell has the windows show how matters stand. After a start, and at a new window,
// that is all of them.
func (b *Citizens) tell(ctx context.Context) error {
	b.mu.Lock()
	lines := maps.Clone(b.lines)
	b.mu.Unlock()
	for tenant, l := range lines {
		if err := b.tellOne(ctx, tenant, l); err != nil && ctx.Err() == nil {
			l.note(err, 0) // and everybody sees it there; it is told again
		}
	}
	return nil
}

func (b *Citizens) tellOne(ctx context.Context, tenant string, l *line) error {
	client, err := b.dial(tenant, l.at)
	if err != nil {
		return err
	}
	defer client.Close()
	if l.mustRetell() {
		b.mu.Lock()
		l.shown, l.opened = "", false
		b.mu.Unlock()
	}
	if err := b.show(ctx, client, tenant, l); err != nil {
		return err
	}
	newDay, back := b.newDay(l)
	if back { // While the clock was ahead, recent changes looked too old to tell.
		l.opened = false
	}
	if !l.opened {
		if err := errors.Join(b.all(tenant), b.allTasks(tenant)); err != nil {
			return err
		}
		l.opened = true
	} else if b.noticed.Swap(false) || newDay {
		if err := b.everySite(tenant); err != nil {
			return err
		}
	}
	return errors.Join(b.tellTasks(ctx, client, tenant, l), b.answer(ctx, client, tenant, l))
}

// all notes every matter of an organisation that somebody follows. A change may be dated in the future, by a clock that was ahead.
func (b *Citizens) all(tenant string) error {
	if err := b.app.Records.Refresh(); err != nil {
		return err
	}
	if err := b.everySite(tenant); err != nil {
		return err
	}
	since := b.now().Add(-keptFor).UnixMilli()
	note := func(r *domain.Record) error {
		b.again([]envelope.RecordID{r.ID})
		return nil
	}
	return errors.Join(b.eachAsking(tenant, note), b.app.Records.Each(records.KeyOf("fw", tenant), since, math.MaxInt64, note))
}

// everySite notes all enterprises that have a receipt.
func (b *Citizens) everySite(tenant string) error {
	return b.app.Records.Each(records.KeyOf("fs", tenant), 0, math.MaxInt64, func(r *domain.Record) error {
		b.mu.Lock()
		defer b.mu.Unlock()
		b.stale[r.ID] = struct{}{}
		return nil
	})
}

// answer puts what changed. What a window did not take is put again.
func (b *Citizens) answer(ctx context.Context, client *wire.Client, tenant string, l *line) error {
	for {
		ids, answers, err := b.untold(tenant)
		if err == nil && len(answers) > 0 {
			err = client.Answer(ctx, answers)
		}
		if err == nil {
			err = l.forget(ctx, client, b.now())
		}
		if err != nil {
			b.again(ids)
			return err
		}
		if len(answers) == 0 {
			return nil
		}
	}
}

func (b *Citizens) again(ids []envelope.RecordID) {
	b.mu.Lock()
	defer b.mu.Unlock()
	for _, id := range ids {
		b.stale[id] = struct{}{}
	}
}

// untold takes some matters of a tenant whose answers are to be put. It passes erased ones to their lines.
func (b *Citizens) untold(tenant string) (ids []envelope.RecordID, answers []wire.Sealed, failed error) {
	b.mu.Lock()
	waiting := make([]envelope.RecordID, 0, len(b.stale))
	for id := range b.stale {
		waiting = append(waiting, id)
	}
	b.mu.Unlock()
	for _, id := range waiting {
		r, err := b.app.Records.Record(id)
		if err != nil && !errors.Is(err, errs.ErrNotFound) {
			return ids, answers, err
		}
		if err == nil && !r.Erased && r.Custodian != tenant {
			speaks, err := b.speaksFor(tenant, r)
			if err != nil {
				return ids, answers, err
			}
			if !speaks {
				continue // another of this box's organisations, or another box, tells it
			}
		}
		b.mu.Lock()
		delete(b.stale, id) // what changes from now on comes again
		b.mu.Unlock()
		if err != nil {
			continue
		}
		if r.Erased {
			b.noteErased(r)
			continue
		}
		if call, isPart := records.PartOf(r); isPart { // It may be here for a change of the matter that it went into.
			b.again([]envelope.RecordID{call})
		}
		sealed, err := b.sealedPages(r)
		if err != nil {
			return ids, answers, err
		}
		if len(sealed) > 0 {
			ids, answers = append(ids, id), append(answers, sealed...)
		}
		if len(answers) >= batch {
			break
		}
	}
	return ids, answers, nil
}

// speaksFor reports whether a tenant tells how another's matter goes: it had the matter
// before, and whoever has it now has no window.
func (b *Citizens) speaksFor(tenant string, r *domain.Record) (bool, error) {
	if _, paired, err := b.pairingOf(r.Custodian); paired || err != nil {
		return false, err
	}
	return slices.ContainsFunc(r.Steps, func(e domain.Entry) bool { return e.Actor.Organisation == tenant }), nil
}
