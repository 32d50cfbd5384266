// Package protection decides who learns who reported a matter, who reads the reporter's words, and what leaves in their place.
// No rule here depends on recognising an accusation. See DESIGN.md.
package protection

import (
	"strconv"
	"sync/atomic"
	"time"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/ledger"
	"github.com/fengqiao/fengqiao/node/internal/core/localdb"
	"github.com/fengqiao/fengqiao/node/internal/core/lookup"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
)

// Rules answers for one box.
type Rules struct {
	ledger *ledger.Ledger
	lookup *lookup.Lookup

	// upgradedAt is when this box stopped running a release that showed callers to units. It is 0 if it never ran one.
	upgradedAt int64
	staff      atomic.Pointer[staffList]
}

// New connects the rules to the ledger, whose policy and complaints ask them.
func New(l *ledger.Ledger, find *lookup.Lookup) *Rules {
	b := &Rules{ledger: l, lookup: find}
	l.Added.Loads = append(l.Added.Loads, b.loadUpgradeTime)
	l.Added.Reporters = b
	return b
}

var bucket = localdb.Kept("protection")

func (b *Rules) loadUpgradeTime() error {
	key := []byte("upgraded_at")
	stored, found, err := b.ledger.KV.Get(bucket, key)
	if err != nil {
		return err
	}
	if found {
		b.upgradedAt, err = strconv.ParseInt(string(stored), 10, 64)
		return err
	}
	older, err := b.ledger.Store.Records()
	if err != nil {
		return err
	}
	if older > 0 {
		b.upgradedAt, _ = b.ledger.Clock.Now()
	}
	return b.ledger.KV.Put(bucket, key, []byte(records.Itoa(b.upgradedAt)), time.Time{})
}

// open decrypts a value. It is empty if the value is erased or sealed to another tenant.
func (b *Rules) open(r *domain.Record, f envelope.SealedField) (string, error) {
	text, err := b.ledger.Open(r, f)
	if ledger.Unreadable(err) {
		return "", nil
	}
	return text, err
}
