package store

import (
	"bytes"
	"encoding/binary"
	"errors"
	"maps"
	"slices"

	"go.etcd.io/bbolt"

	"github.com/fengqiao/fengqiao/cluster/envelope"
)

// put writes layers into the file. Of a record that several have only the
// last state is written.
func put(tx *bbolt.Tx, layers []*layer) ([]written, error) {
	rows, order := lastRows(layers)
	seen := seenBases(layers, rows)
	w := viewWriter{seen: seen, view: getterOf(tx.Bucket(bucketView)), written: make([]written, 0, len(rows))}
	if err := errors.Join(w.putRows(tx, rows), putChanges(tx, order)); err != nil {
		return nil, err
	}
	if err := errors.Join(putIndex(tx, layers), putCounts(tx, layers)); err != nil {
		return nil, err
	}
	for _, l := range layers {
		if l.batch.Rederive {
			continue
		}
		if err := errors.Join(putRest(tx, l.batch), putErasing(tx, l.batch), putCounty(tx, l.batch, seen), putMeta(tx,
			l.batch)); err != nil {
			return nil, err
		}
	}
	return w.written, nil
}

// putMeta moves on what the batch has of the box's own journal.
func putMeta(tx *bbolt.Tx, b Batch) error {
	if b.Position.Incarnation == 0 {
		return nil
	}
	meta := tx.Bucket(bucketMeta)
	position, err := envelope.Marshal(b.Position)
	if err != nil {
		return err
	}
	applied, err := envelope.Marshal(b.Applied)
	if err != nil {
		return err
	}
	return errors.Join(meta.Put(metaPosition, wrap(metaPosition, position)), meta.Put(metaApplied, wrap(metaApplied, applied)))
}

// lastRow is the last state of a record in a transaction.
type lastRow struct {
	Row
	written bool // the record too, not only what it feeds
}

// lastRows gives the last state of each record, and the records as they were
// first changed.
func lastRows(layers []*layer) (rows map[envelope.RecordID]lastRow, order []envelope.RecordID) {
	most := 0
	for _, l := range layers {
		most += len(l.rows)
	}
	rows, order = make(map[envelope.RecordID]lastRow, most), make([]envelope.RecordID, 0, most)
	for _, l := range layers {
		for _, r := range l.batch.Rows {
			id := r.Record.ID
			if _, changed := l.rows[id]; !changed {
				continue
			}
			before, seen := rows[id]
			if !seen {
				order = append(order, id)
			}
			rows[id] = lastRow{r, before.written || !l.batch.Rederive}
		}
	}
	return rows, order
}

// putRows writes records in the order of their ids, so that pages are
// visited once.
func (w *viewWriter) putRows(tx *bbolt.Tx, rows map[envelope.RecordID]lastRow) error {
	for _, id := range slices.SortedFunc(maps.Keys(rows), func(a, b envelope.RecordID) int { return bytes.Compare(a[:], b[:]) }) {
		if err := w.put(tx, rows[id]); err != nil {
			return err
		}
	}
	return w.flush(tx)
}

// viewWriter puts records and what they feed, and sums up what that does to
// their number and digest.
type viewWriter struct {
	view    getter
	records int64
	digest  digest
	seen    map[envelope.RecordID]bool // whose base changes in the same way
	base    digest
	written []written
}

func (w *viewWriter) put(tx *bbolt.Tx, r lastRow) error {
	id := r.Record.ID[:]
	if r.written {
		if err := w.record(tx, r); err != nil {
			return err
		}
	}
	raw, err := envelope.Marshal(r.Derived)
	if err != nil {
		return err
	}
	return growing(tx, bucketDerived).Put(id, wrap(id, raw))
}

func (w *viewWriter) record(tx *bbolt.Tx, r lastRow) error {
	id := r.Record.ID[:]
	raw, err := envelope.Marshal(r.Record)
	if err != nil {
		return err
	}
	w.written = append(w.written, written{r.Record, len(raw)})
	var change digest
	if v := w.view.get(id); v == nil {
		w.records++
	} else {
		old, err := unwrap(bucketView, id, v)
		if err != nil {
			return err
		}
		change.remove(old)
	}
	change.add(raw)
	w.digest.merge(&change)
	if w.seen[r.Record.ID] {
		w.base.merge(&change)
	}
	return growing(tx, bucketView).Put(id, wrap(id, raw))
}

func (w *viewWriter) flush(tx *bbolt.Tx) error {
	meta := tx.Bucket(bucketMeta)
	lists, err := readLists(meta) // before the digest moves on
	if err != nil {
		return err
	}
	old, err := digestAt(meta, metaDigest)
	if err != nil {
		return err
	}
	old.merge(&w.digest)
	if lists.Versions != nil {
		lists.Digest = old.bytes()
		if err := putLists(meta, lists); err != nil {
			return err
		}
	}
	if len(w.seen) > 0 {
		base, err := digestAt(meta, metaBase)
		if err != nil {
			return err
		}
		base.merge(&w.base)
		if err := meta.Put(metaBase, wrap(metaBase, base.bytes())); err != nil {
			return err
		}
	}
	n, err := readInt(meta, metaRecords)
	if err != nil {
		return err
	}
	return errors.Join(meta.Put(metaDigest, wrap(metaDigest, old.bytes())), meta.Put(metaRecords, wrap(metaRecords, intBytes(n+w.records))))
}

func putIndex(tx *bbolt.Tx, layers []*layer) error {
	index, changes := tx.Bucket(bucketIndex), indexChanges(layers)
	for i := range changes {
		var err error
		if c := &changes[i]; c.gone {
			err = index.Delete(c.key)
		} else {
			err = index.Put(c.key, c.id[:])
		}
		if err != nil {
			return err
		}
	}
	return nil
}

// indexChanges merges the sorted changes of layers. Where several change a key, the latest decides.
func indexChanges(layers []*layer) []indexChange {
	switch len(layers) {
	case 0:
		return nil
	case 1:
		return layers[0].index
	}
	earlier, later := indexChanges(layers[:len(layers)/2]), indexChanges(layers[len(layers)/2:])
	all := make([]indexChange, 0, len(earlier)+len(later))
	for len(earlier) > 0 && len(later) > 0 {
		switch order := byKey(earlier[0], later[0]); {
		case order < 0:
			all, earlier = append(all, earlier[0]), earlier[1:]
		case order > 0:
			all, later = append(all, later[0]), later[1:]
		default:
			earlier = earlier[1:]
		}
	}
	return append(append(all, earlier...), later...)
}

func putCounts(tx *bbolt.Tx, layers []*layer) error {
	for _, c := range countsBetween(layers, nil, nil) {
		if err := addCount(tx, c.Key, c.N); err != nil {
			return err
		}
	}
	return nil
}

func addCount(tx *bbolt.Tx, key []byte, n int64) error {
	counts := tx.Bucket(bucketCount)
	if v := counts.Get(key); v != nil {
		raw, err := unwrap(bucketCount, key, v)
		if err != nil {
			return err
		}
		n += int64(binary.BigEndian.Uint64(raw))
	}
	if n == 0 {
		return counts.Delete(key)
	}
	return counts.Put(key, wrap(key, intBytes(n)))
}

// putChanges moves each record to the end of the order of changes.
func putChanges(tx *bbolt.Tx, ids []envelope.RecordID) error {
	changes, last := growing(tx, bucketChanges), growing(tx, bucketChange)
	before := getterOf(last)
	for _, id := range ids {
		if old := before.get(id[:]); old != nil {
			if err := changes.Delete(bytes.Clone(old)); err != nil {
				return err
			}
		}
		n, err := changes.NextSequence()
		if err != nil {
			return err
		}
		key := binary.BigEndian.AppendUint64(nil, n)
		if err := errors.Join(changes.Put(key, wrap(key, id[:])), last.Put(id[:], key)); err != nil {
			return err
		}
	}
	return nil
}

// countedBuckets hold what a check cannot make again from the records; how
// many rows each has stands in meta.
var countedBuckets = [][]byte{bucketKeys, bucketVerdict, bucketRequest, bucketSeries}

func metaRows(bucket []byte) []byte { return append([]byte("rows "), bucket...) }

// tally puts rows and counts those that are new.
type tally struct {
	tx      *bbolt.Tx
	new     map[string]int64
	getters map[string]getter
}

func (t *tally) get(bucket, key []byte) []byte {
	g, ok := t.getters[string(bucket)]
	if !ok {
		g = getterOf(t.tx.Bucket(bucket))
		t.getters[string(bucket)] = g
	}
	return g.get(key)
}

func (t *tally) put(bucket, key, v []byte) error {
	if t.get(bucket, key) == nil {
		t.new[string(bucket)]++
	}
	return t.tx.Bucket(bucket).Put(key, wrap(key, v))
}

func (t *tally) marshal(bucket, key []byte, v any) error {
	raw, err := envelope.Marshal(v)
	if err != nil {
		return err
	}
	return t.put(bucket, key, raw)
}

func (t *tally) flush() error {
	meta := t.tx.Bucket(bucketMeta)
	for _, bucket := range countedBuckets {
		n := t.new[string(bucket)]
		if n == 0 {
			continue
		}
		key := metaRows(bucket)
		old, err := readInt(meta, key)
		if err != nil {
			return err
		}
		if err := meta.Put(key, wrap(key, intBytes(old+n))); err != nil {
			return err
		}
	}
	return nil
}

// hasPlace reports whether the county's order has another operation under the
// number of one that the box has just said: a restored box does not know it
// yet, and the order's stands.
func (t *tally) hasPlace(v VerdictRow) (bool, error) {
	if !v.Hash.IsZero() {
		return false, nil
	}
	key := opKey(v.ID)
	known := t.get(bucketVerdict, key)
	if known == nil {
		return false, nil
	}
	raw, err := unwrap(bucketVerdict, key, known)
	if err != nil {
		return false, err
	}
	var had verdictValue
	err = decode(bucketVerdict, key, &had)(raw)
	return !had.Hash.IsZero(), err
}

func putRest(tx *bbolt.Tx, b Batch) error {
	t := &tally{tx: tx, new: map[string]int64{}, getters: map[string]getter{}}
	growing(tx, bucketVerdict)
	growing(tx, bucketKeys)
	for _, v := range b.Verdicts {
		if placed, err := t.hasPlace(v); placed || err != nil {
			if err != nil {
				return err
			}
			continue
		}
		if err := t.marshal(bucketVerdict, opKey(v.ID), verdictValue{Index: v.Index, Verdict: v.Verdict, Record: v.Record,
			Hash: v.Hash}); err != nil {
			return err
		}
	}
	for _, k := range b.Keys {
		if err := t.marshal(bucketKeys, keyOfRow(k.Record, k.Key), k); err != nil {
			return err
		}
	}
	for _, r := range b.Requests {
		if err := t.marshal(bucketRequest, []byte(r.Key), r); err != nil {
			return err
		}
	}
	for name, n := range b.Series {
		if err := t.put(bucketSeries, []byte(name), intBytes(n)); err != nil {
			return err
		}
	}
	return t.flush()
}
