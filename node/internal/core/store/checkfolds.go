package store

import (
	"context"
	"slices"

	"go.etcd.io/bbolt"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/domain"
)

// longTimeline is the number of operations from which CheckFolds remembers those of a record, instead of reading it for each.
const longTimeline = 32

// CheckFolds verifies that every operation which was applied stands in its record's timeline, and returns the problems.
// In a county these are the operations in the order, whichever box wrote them. Records for which untraced holds are left out,
// since an operation may leave no entry there. Check finds the operations that stand twice.
func (s *Store) CheckFolds(ctx context.Context, untraced func(*domain.Record) bool) ([]string, error) {
	var report Report
	err := s.view(func(tx *bbolt.Tx) error {
		standalone := tx.Bucket(bucketMeta).Get(metaPlace) == nil
		long := map[envelope.RecordID][]envelope.OpID{}
		return tx.Bucket(bucketVerdict).ForEach(func(key, raw []byte) error {
			row, err := decodeVerdict(key, raw)
			final := !row.Hash.IsZero() || standalone && row.Index.N != 0
			if err != nil || !final || row.Verdict.Code != envelope.Applied || row.Verdict.Reason == domain.ReasonAgain {
				return ctx.Err() // Check reports rows that cannot be read.
			}
			if _, held := slices.BinarySearchFunc(long[row.Record], row.ID, envelope.OpID.Compare); held {
				return ctx.Err()
			}
			r, err := foldedRecord(tx, row)
			switch {
			case err != nil:
				report.problem("operation %s: %v", row.ID, err)
			case r == nil:
				report.problem("operation %s was applied, but its record %s is missing", row.ID, row.Record)
			case !r.Holds(row.ID) && !untraced(r):
				report.problem("record %s %s: operation %s was applied, but is not in its timeline", r.ID, r.Number, row.ID)
			case len(r.Steps)+len(r.Appended) >= longTimeline:
				long[r.ID] = slices.SortedFunc(r.Operations(), envelope.OpID.Compare)
			}
			return ctx.Err()
		})
	})
	return report.Problems, err
}

// foldedRecord returns the record that a verdict was given on, or nil: the base for an operation in the order, else the view.
func foldedRecord(tx *bbolt.Tx, row VerdictRow) (*domain.Record, error) {
	key := row.Record[:]
	if v := tx.Bucket(bucketShadow).Get(key); v != nil && !row.Hash.IsZero() {
		raw, err := unwrap(bucketShadow, key, v)
		if err != nil {
			return nil, err
		}
		shadow, err := decodeShadow(key, raw)
		if err != nil {
			return nil, err
		}
		return shadow.Base, nil
	}
	v := tx.Bucket(bucketView).Get(key)
	if v == nil {
		return nil, nil
	}
	raw, err := unwrap(bucketView, key, v)
	if err != nil {
		return nil, err
	}
	return decodeRecord(key, raw)
}
