package lookup

import (
	"context"
	"errors"
	"maps"
	"math"
	"slices"
	"time"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/ledger"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/core/store"
)

// mixedVersion stands for the version of lists that are being derived again. No release has it, so whichever
// opens the store next derives them again, also if an upgrade is taken back before the work is done.
const mixedVersion = math.MaxInt32

// parts are all that have lists, in a slice of the caller's own.
func (b *Lookup) parts() []ledger.Lists {
	return append([]ledger.Lists{ledger.OwnLists}, b.Ledger.Added.Lists...)
}

// versions are those of the lists as this release derives them.
func (b *Lookup) versions() map[string]int {
	out := map[string]int{}
	for _, l := range b.parts() {
		out[l.Part] = l.Version
	}
	return out
}

// staleParts returns the parts whose lists the store holds in another version than today's.
func (b *Lookup) staleParts(held map[string]int) []ledger.Lists {
	return slices.DeleteFunc(b.parts(), func(l ledger.Lists) bool { return max(held[l.Part], 1) == l.Version })
}

// ListsAreCurrent reports whether every record stands in the indexes of this release. Until then a new index is incomplete.
func (b *Lookup) ListsAreCurrent() bool { return b.current.Load() }

// beginLists notes the versions of the lists before the first record is derived: today's in a new store, and
// mixedVersion for those that are stale.
func (b *Lookup) beginLists() error {
	digest, err := b.Ledger.Store.Digest()
	if err != nil {
		return err
	}
	if digest == nil {
		b.current.Store(true)
		return b.Ledger.Store.HoldLists(b.versions())
	}
	held, err := b.Ledger.Store.Lists()
	if err != nil || held == nil {
		return err
	}
	b.current.Store(len(b.staleParts(held)) == 0)
	mixed := maps.Clone(held)
	for _, l := range b.staleParts(held) {
		mixed[l.Part] = mixedVersion
	}
	if maps.Equal(mixed, held) {
		return nil
	}
	if err = b.Ledger.Store.HoldLists(mixed); errors.Is(err, store.ErrFull) { // People must still be able to read.
		b.Ledger.Log.Warn("the disk is full, so stale lists are not marked", "err", err)
		return nil
	}
	return err
}

// RebuildStaleLists derives the stale lists again. People see the old ones until then.
func (b *Lookup) RebuildStaleLists(ctx context.Context) error {
	b.renewing.Lock()
	defer b.renewing.Unlock()
	held, err := b.Ledger.Store.Lists()
	if err != nil {
		return err
	}
	stale := b.staleParts(held)
	b.current.Store(len(stale) == 0)
	if held != nil && len(stale) == 0 {
		return nil
	}
	if len(stale) > 0 {
		if err := b.renew(ctx, stale); err != nil {
			return err
		}
		b.current.Store(true)
	}
	return b.Ledger.Store.HoldLists(b.versions())
}

// renew derives every record again that feeds one of the lists. That takes minutes in a large store, so it takes
// Flow.Deriving for one chunk at a time, and imports, erasures and calendars get their turn.
func (b *Lookup) renew(ctx context.Context, stale []ledger.Lists) error {
	if err := b.Ledger.Sync(context.WithoutCancel(ctx)); err != nil { // what is staged was derived by this release
		return err
	}
	before, err := b.deadlineRules(true)
	if err != nil {
		return err
	}
	err = b.deriveEach(func(r *domain.Record) bool {
		return slices.ContainsFunc(stale, func(l ledger.Lists) bool { return l.Feeds == nil || l.Feeds(r) })
	}, func(ids []envelope.RecordID) error {
		b.Ledger.Flow.Deriving.Lock()
		defer b.Ledger.Flow.Deriving.Unlock()
		return b.refresh(ids)
	})
	if err == nil {
		err = b.Ledger.Sync(context.WithoutCancel(ctx))
	}
	if err != nil || !slices.ContainsFunc(stale, func(l ledger.Lists) bool { return l.Feeds == nil }) {
		return err
	}
	// All due times are new as well, so they need no pass of their own, unless a calendar has changed meanwhile.
	b.Ledger.Flow.Deriving.Lock()
	defer b.Ledger.Flow.Deriving.Unlock()
	rules, err := b.deadlineRules(b.Ledger.InCounty())
	after, afterErr := b.deadlineRules(true)
	if err := errors.Join(err, afterErr); err != nil || before != after {
		return err
	}
	return b.Ledger.KV.Put(records.BucketBox, []byte(KeyDeadlines), rules[:], time.Time{})
}
