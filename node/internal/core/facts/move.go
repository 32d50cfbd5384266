package facts

import (
	"context"
	"math"
	"slices"
	"strings"

	"github.com/fengqiao/fengqiao/node/internal/core/ledger"
	"github.com/fengqiao/fengqiao/node/internal/core/localdb"
)

// Below rules level 3, earlier releases kept facts in local.db. A box moves them into the journal when it starts.

// bucket has the rows of sets without a Legacy, under the set's name, the tenant and the key.
var bucket = localdb.Kept("facts")

// Legacy describes rows that have a bucket of their own. Their keys do not name a tenant.
type Legacy struct {
	Bucket localdb.Bucket
	Prefix string // precedes every key in the bucket
	// Tenant returns the tenant that a row belongs to, or "" if the row is to stay in local.db.
	Tenant func(key string) (string, error)
	// Public, if set, returns the part of a value that may enter the journal.
	Public func(key string, value []byte) ([]byte, error)
}

// move moves the set's rows. Those of a tenant that the box no longer writes for stay where they are.
func (s *Set) move(ctx context.Context) error {
	if err := s.moveRows(ctx); err != nil {
		s.unmoved.Store(&err)
		return err
	}
	s.unmoved.Store(nil)
	return nil
}

func (s *Set) moveRows(ctx context.Context) error {
	name, prefix := bucket, s.name+"\x00"
	if s.legacy != nil {
		name, prefix = s.legacy.Bucket, s.legacy.Prefix
	}
	rows, err := s.box.KV.Scan(name, []byte(prefix), math.MaxInt)
	if err == nil && len(rows) > 0 {
		err = s.box.Sync(ctx) // Legacy.Tenant may read the store.
	}
	if err != nil {
		return err
	}
	for batch := range slices.Chunk(rows, ledger.MaxGroupOps) {
		var writes []write
		var keys [][]byte
		for _, row := range batch {
			w, moves, err := s.rowToMove(string(row.Key[len(prefix):]), row.Value)
			if err != nil {
				return err
			}
			if moves {
				writes, keys = append(writes, w), append(keys, row.Key)
			}
		}
		if len(writes) == 0 {
			continue
		}
		if err := s.write(ctx, writes, true); err != nil {
			return err
		}
		if err := s.box.KV.DeleteAll(name, keys); err != nil {
			return err
		}
	}
	return nil
}

func (s *Set) rowToMove(key string, value []byte) (w write, moves bool, err error) {
	w = write{key: key, value: value}
	if s.legacy == nil {
		w.tenant, w.key, _ = strings.Cut(key, "\x00")
		return w, s.Writable(w.tenant), nil
	}
	if w.tenant, err = s.legacy.Tenant(key); err != nil || !s.Writable(w.tenant) {
		return w, false, err
	}
	if s.legacy.Public != nil {
		w.value, err = s.legacy.Public(key, value)
	}
	return w, true, err
}
