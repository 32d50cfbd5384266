package lookup

import (
	"context"
	"errors"
	"time"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/lib/errs"
)

// KeyDeadlines names, in local.db, the rules by which due times were derived. Without it they are derived again at the start.
const KeyDeadlines = "deadlines"

// Rederive has every record's lists and due times computed again in the
// background. It gives deriving free when it is through.
func (b *Lookup) Rederive() {
	// The key is absent meanwhile, so that a stop or a crash does not leave the work half done.
	key := []byte(KeyDeadlines)
	rules, _, err := b.Ledger.KV.Get(records.BucketBox, key)
	if err := errors.Join(err, b.Ledger.KV.Delete(records.BucketBox, key)); err != nil {
		b.Ledger.Log.Warn("deriving again will not be resumed after a restart", "err", err)
	}
	b.Ledger.Added.Jobs.Go("deadlines.derive", func() {
		defer b.Ledger.Flow.Deriving.Unlock()
		err := b.deriveClocks()
		if err == nil {
			err = b.Ledger.Sync(context.Background())
		}
		if err == nil {
			err = b.Ledger.KV.Put(records.BucketBox, key, rules, time.Time{})
		}
		if err != nil && !errors.Is(err, errs.ErrStopping) {
			b.Ledger.Log.Error("deriving again failed", "err", err)
		}
	})
}

// deriveClocks computes lists and due times of every record with a clock again,
// a chunk at a time so that people's work goes first.
func (b *Lookup) deriveClocks() error {
	if err := b.Ledger.Sync(context.Background()); err != nil { // what is staged was derived before
		return err
	}
	return b.deriveEach(func(r *domain.Record) bool { return len(r.Clocks) > 0 }, b.refresh)
}

// deriveEach hands all records that are concerned to derive, in chunks. Open matters come first, because people wait for
// their lists, and then once more among the rest.
func (b *Lookup) deriveEach(concerned func(*domain.Record) bool, derive func([]envelope.RecordID) error) error {
	for _, kind := range b.Ledger.Policy.Load().Kinds() {
		if err := b.deriveListed(records.KeyOf("ko", kind.ID), concerned, derive); err != nil {
			return err
		}
	}
	var from envelope.RecordID
	for more := true; more; {
		var ids []envelope.RecordID
		var err error
		from, more, err = b.Ledger.Store.EachRecord(from, deriveChunk, func(r *domain.Record) error {
			if concerned(r) {
				ids = append(ids, r.ID)
			}
			return nil
		})
		if err == nil {
			err = derive(ids)
		}
		if err != nil {
			return err
		}
		if b.Ledger.Stopping() {
			return errs.ErrStopping
		}
	}
	return nil
}

const deriveChunk = 200

// deriveListed is deriveEach for the records below one prefix of the index.
func (b *Lookup) deriveListed(prefix []byte, concerned func(*domain.Record) bool, derive func([]envelope.RecordID) error) error {
	for after := []byte(nil); !b.Ledger.Stopping(); {
		hits, err := b.Ledger.Store.Scan(prefix, after, false, deriveChunk)
		if err != nil || len(hits) == 0 {
			return err
		}
		var ids []envelope.RecordID
		for _, hit := range hits {
			r, found, err := b.Ledger.Store.Record(hit.ID)
			if err != nil {
				return err
			}
			if after = hit.Key; found && concerned(r) {
				ids = append(ids, hit.ID)
			}
		}
		if err := derive(ids); err != nil {
			return err
		}
	}
	return errs.ErrStopping
}

// refresh derives records again, for all reads from now on. What people do
// after it reaches the store's file after it.
func (b *Lookup) refresh(ids []envelope.RecordID) error { return b.Reindex(ids, false) }

// Reindex with relist also lists as changed what feeds the same as before.
func (b *Lookup) Reindex(ids []envelope.RecordID, relist bool) error {
	if len(ids) == 0 {
		return nil
	}
	if err := b.Ledger.DeriveAgain(ids, relist); err != nil {
		return err
	}
	for b.Ledger.Flow.Carrier.Many() {
		_, moved := b.Ledger.Flow.Overlay.Lag()
		if !b.Ledger.Flow.Carrier.Many() { // it moved meanwhile
			break
		}
		select {
		case <-moved:
		case <-b.Ledger.Lifecycle.Carried:
			return errs.ErrStopping
		}
	}
	return nil
}
