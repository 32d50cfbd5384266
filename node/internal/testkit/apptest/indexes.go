package apptest

import (
	"bytes"
	"errors"
	"math"
	"slices"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/core/store"
	"github.com/fengqiao/fengqiao/node/internal/testkit/fixture"
)

// UpgradeWithout restarts the box on a store that lacks some indexes, as an earlier release left it.
func (b *Box) UpgradeWithout(indexes ...string) {
	b.T.Helper()
	fixture.Must(b.T, b.Ledger.Sync(b.T.Context()))
	emptied := store.Batch{Rederive: true}
	_, _, err := b.Ledger.Store.EachRecord(envelope.RecordID{}, math.MaxInt, func(r *domain.Record) error {
		derived, err := b.Ledger.Derive(r)
		for _, index := range indexes {
			derived.Index = slices.DeleteFunc(derived.Index, func(key []byte) bool { return bytes.HasPrefix(key, records.KeyOf(index)) })
		}
		emptied.Rows = append(emptied.Rows, store.Row{Record: r, Derived: derived})
		return err
	})
	fixture.Must(b.T, errors.Join(err, b.Ledger.Store.Stage(emptied), b.Ledger.Store.Commit(1), b.Ledger.Store.HoldLists(nil)))
	b.Stop()
	b.Reopen()
}
