package lookup

import (
	"bytes"
	"context"
	"encoding/json"
	"fmt"
	"maps"
	"slices"
	"time"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
)

// deadlineRules is a hash of what due times are derived from.
func (b *Lookup) deadlineRules(withCalendars bool) (envelope.Hash, error) {
	rules, err := json.Marshal(b.Ledger.Kinds.Profiles)
	if years := b.Ledger.Policy.Load().Years; withCalendars {
		for _, year := range slices.Sorted(maps.Keys(years)) {
			rules = fmt.Append(rules, years[year].Lines())
		}
	}
	return envelope.Sum(rules), err
}

// FollowDeadlines derives all due times again after a release that counts otherwise, and after a work calendar has come from
// another box.
func (b *Lookup) FollowDeadlines(ctx context.Context) error {
	if err := b.RebuildStaleLists(ctx); err != nil { // After an upgrade this derives them anyway.
		return err
	}
	hash, err := b.deadlineRules(b.Ledger.InCounty())
	if err != nil {
		return err
	}
	if old, _, err := b.Ledger.KV.Get(records.BucketBox, []byte(KeyDeadlines)); err != nil || bytes.Equal(old, hash[:]) {
		return err
	}
	b.Ledger.Flow.Deriving.Lock()
	defer b.Ledger.Flow.Deriving.Unlock()
	if err := b.deriveClocks(); err != nil {
		return err
	}
	if err := b.Ledger.Sync(context.WithoutCancel(ctx)); err != nil { // A crash must not keep the hash and lose the due times.
		return err
	}
	return b.Ledger.KV.Put(records.BucketBox, []byte(KeyDeadlines), hash[:], time.Time{})
}
