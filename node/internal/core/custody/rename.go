package custody

import (
	"context"
	"errors"
	"strings"
	"time"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/internal/core/ledger"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
)

const (
	renameEvery = time.Minute // where it failed
	MaxAliases  = 20
)

// listRenamed lists the matters of renamed places as changed, a part at a
// time so that people's work goes first.
func (b *Custody) listRenamed(ctx context.Context) error {
	rows, err := b.Ledger.KV.Scan(records.BucketBox, []byte(ledger.RenamePrefix), 100_000)
	if err != nil {
		return err
	}
	for _, row := range rows {
		err := b.listPlace(ctx, strings.TrimPrefix(string(row.Key), ledger.RenamePrefix))
		if err == nil {
			err = b.Ledger.KV.Delete(records.BucketBox, row.Key)
		}
		if err != nil {
			return err
		}
	}
	return nil
}

func (b *Custody) listPlace(ctx context.Context, code string) error {
	b.Ledger.Flow.Deriving.Lock()
	defer b.Ledger.Flow.Deriving.Unlock()
	if err := b.Ledger.Sync(ctx); err != nil {
		return err
	}
	var after []byte
	for {
		hits, err := b.Ledger.Store.Scan(records.KeyOf("v", code), after, false, records.ImportGroup)
		if err != nil {
			return err
		}
		ids := make([]envelope.RecordID, len(hits))
		for i, h := range hits {
			ids[i], after = h.ID, h.Key
		}
		if err := errors.Join(b.Lookup.Reindex(ids, true), ctx.Err()); err != nil {
			return err
		}
		if len(hits) < records.ImportGroup {
			return nil
		}
	}
}
