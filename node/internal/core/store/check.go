package store

import (
	"bytes"
	"context"
	"crypto/sha256"
	"encoding/binary"
	"encoding/hex"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"slices"
	"time"

	"go.etcd.io/bbolt"
	bolterrors "go.etcd.io/bbolt/errors"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/domain"
)

// Report is what Check found.
type Report struct {
	Records  int64
	Keys     int64
	Counters int64
	Digest   string // of all records: equal boxes have equal ones
	Problems []string
}

const maxProblems = 100

func (r *Report) problem(format string, args ...any) {
	if len(r.Problems) < maxProblems {
		r.Problems = append(r.Problems, fmt.Sprintf(format, args...))
	}
}

// checker recomputes everything that can be recomputed.
type checker struct {
	tx     *bbolt.Tx
	report Report
	derive func(*domain.Record) (Derived, error)
	index  *balance
	counts *balance
	digest digest
}

// Check verifies pages, checksums, and that index, counters, changes and
// digest are what the records give. It reads one state of the store.
func (s *Store) Check(ctx context.Context, derive func(*domain.Record) (Derived, error), progress func(done, total int64)) (Report, error) {
	c := &checker{derive: derive, index: newBalance(), counts: newBalance()}
	err := s.view(func(tx *bbolt.Tx) error {
		c.tx = tx
		if err := c.pages(); err != nil {
			return err
		}
		total, err := readInt(tx.Bucket(bucketMeta), metaRecords)
		if err != nil {
			c.report.problem("%v", err)
		}
		if err := c.records(ctx, total, progress); err != nil {
			return err
		}
		sum := sha256.Sum256(c.digest.bytes())
		c.report.Digest = hex.EncodeToString(sum[:])
		if err := errors.Join(c.compareIndex(ctx), c.compareCounts(ctx)); err != nil {
			return err
		}
		c.compareChanges()
		c.compareKeys()
		c.compareErasing()
		c.compareMeta(total)
		c.checksums()
		return nil
	})
	return c.report, err
}

// pages checks the page structure of the transaction's state. No writer reuses those pages while it is open.
func (c *checker) pages() error {
	var meta metaOfCopy
	if _, err := c.tx.WriteTo(&meta); meta == nil {
		return fmt.Errorf("store: meta page: %w", err)
	}
	f, err := os.Open(c.tx.DB().Path())
	if err != nil {
		return err
	}
	if err := newPageFile(f, meta).whole(meta); err != nil {
		c.report.problem("%v", err)
	}
	return f.Close()
}

// metaOfCopy takes the first page of a copy of the store, and refuses the rest. That is the meta page of the copying
// transaction, which the file itself may have lost to later commits.
type metaOfCopy []byte

func (m *metaOfCopy) Write(page []byte) (int, error) {
	if len(page) >= pageHeader+metaSize {
		*m = bytes.Clone(page[pageHeader : pageHeader+metaSize])
	}
	return 0, io.ErrShortWrite
}

// CheckFile verifies meta pages and page structure of a store that is not
// open; opening it would write over one of the meta pages. No file is no
// problem: it can be made again.
func CheckFile(path string) (problems []string, err error) {
	if err := walkNewest(path, (*pageFile).whole); err != nil {
		return []string{err.Error()}, nil
	}
	err = guarded(func() error {
		db, err := bbolt.Open(path, 0o600, &bbolt.Options{ReadOnly: true, Timeout: time.Second})
		if err != nil {
			return err
		}
		return db.Close()
	})
	switch {
	case errors.Is(err, fs.ErrNotExist):
		return nil, nil
	case errors.Is(err, bolterrors.ErrTimeout):
		return nil, ErrInUse
	case err != nil:
		problems = append(problems, err.Error())
	}
	return problems, nil
}

func (c *checker) records(ctx context.Context, total int64, progress func(done, total int64)) error {
	cur := c.tx.Bucket(bucketView).Cursor()
	for k, v := cur.First(); k != nil; k, v = cur.Next() {
		if err := ctx.Err(); err != nil {
			return err
		}
		c.report.Records++
		if progress != nil && c.report.Records%1000 == 0 {
			progress(c.report.Records, total)
		}
		have, unreadable := c.derived(k)
		if unreadable != nil {
			c.report.problem("%v", unreadable)
		}
		for _, key := range have.Index {
			c.index.add(key, c.index.weigh(k))
		}
		for _, n := range have.Counters {
			c.counts.add(n.Key, n.N)
		}
		raw, err := unwrap(bucketView, k, v)
		if err != nil {
			c.report.problem("%v", err)
			continue
		}
		c.digest.add(raw)
		// An empty list is stored as null or as an empty array, so values are compared, as they are when a record is derived again.
		if want, err := c.record(k, raw); err != nil {
			c.report.problem("%v", err)
		} else if unreadable == nil && !have.equal(want.Derived) {
			c.report.problem("record %s: lists and figures do not fit the record", want.Record.ID)
		}
	}
	return nil
}

// derived reads what the store says that a record feeds.
func (c *checker) derived(k []byte) (Derived, error) {
	var have Derived
	stored, err := unwrap(bucketDerived, k, c.tx.Bucket(bucketDerived).Get(k))
	if err == nil {
		err = envelope.Unmarshal(stored, &have)
	}
	if err != nil {
		return Derived{}, err
	}
	return have, nil
}

// record checks a record, and returns it with what it should feed.
func (c *checker) record(k, raw []byte) (Row, error) {
	r, err := decodeRecord(k, raw)
	if err != nil {
		return Row{}, err
	}
	if r.Erased && c.tx.Bucket(bucketErasing).Get(k) == nil && c.tx.Bucket(bucketErased).Get(k) == nil {
		c.report.problem("record %s is erased, but neither destroyed nor about to be", r.ID)
	}
	if ops := slices.SortedFunc(r.Operations(), envelope.OpID.Compare); len(slices.Compact(ops)) < len(ops) {
		c.report.problem("record %s %s: an operation stands twice in its timeline", r.ID, r.Number)
	}
	want, err := c.derive(r)
	if err != nil {
		return Row{}, fmt.Errorf("record %s: %w", r.ID, err)
	}
	return Row{Record: r, Derived: want}, nil
}

// eachDerived goes through the records again. Those that cannot be read were reported the first time.
func (c *checker) eachDerived(ctx context.Context, visit func(id []byte, d Derived)) error {
	cur := c.tx.Bucket(bucketView).Cursor()
	for k, _ := cur.First(); k != nil && ctx.Err() == nil; k, _ = cur.Next() {
		if d, err := c.derived(k); err == nil {
			visit(k, d)
		}
	}
	return ctx.Err()
}

func (c *checker) compareIndex(ctx context.Context) error {
	cur := c.tx.Bucket(bucketIndex).Cursor()
	for k, v := cur.First(); k != nil; k, v = cur.Next() {
		c.report.Keys++
		c.index.add(k, -c.index.weigh(v))
	}
	return c.explain(ctx, c.index, c.explainIndex)
}

func (c *checker) compareCounts(ctx context.Context) error {
	cur := c.tx.Bucket(bucketCount).Cursor()
	for k, v := cur.First(); k != nil; k, v = cur.Next() {
		c.report.Counters++
		if n, err := readCount(k, v); err != nil {
			c.report.problem("%v", err)
		} else {
			c.counts.add(k, -n)
		}
	}
	return c.explain(ctx, c.counts, c.explainCounts)
}

func readCount(k, v []byte) (int64, error) {
	raw, err := unwrap(bucketCount, k, v)
	if err == nil {
		err = errLength(len(raw), 8)
	}
	if err != nil {
		return 0, err
	}
	return int64(binary.BigEndian.Uint64(raw)), nil
}

// explain compares key by key where a balance is uneven, until the report is full.
func (c *checker) explain(ctx context.Context, b *balance, compare func(context.Context, func(key []byte) bool) error) error {
	for suspect := range b.uneven(maxProblems) {
		if len(c.report.Problems) >= maxProblems {
			break
		}
		if err := compare(ctx, suspect); err != nil {
			return err
		}
	}
	return nil
}

func (c *checker) explainIndex(ctx context.Context, suspect func(key []byte) bool) error {
	want := map[string][]byte{}
	err := c.eachDerived(ctx, func(id []byte, d Derived) {
		for _, key := range d.Index {
			if suspect(key) {
				want[string(key)] = id
			}
		}
	})
	if err != nil {
		return err
	}
	cur := c.tx.Bucket(bucketIndex).Cursor()
	for k, v := cur.First(); k != nil; k, v = cur.Next() {
		if !suspect(k) {
			continue
		}
		if id, ok := want[string(k)]; !ok || !bytes.Equal(id, v) {
			c.report.problem("index key %x belongs to no record", k)
		}
		delete(want, string(k))
	}
	for k := range want {
		c.report.problem("index key %x is missing", k)
	}
	return nil
}

func (c *checker) explainCounts(ctx context.Context, suspect func(key []byte) bool) error {
	want := map[string]int64{}
	err := c.eachDerived(ctx, func(_ []byte, d Derived) {
		for _, n := range d.Counters {
			if suspect(n.Key) {
				want[string(n.Key)] += n.N
			}
		}
	})
	if err != nil {
		return err
	}
	cur := c.tx.Bucket(bucketCount).Cursor()
	for k, v := cur.First(); k != nil; k, v = cur.Next() {
		if !suspect(k) {
			continue
		}
		if n, err := readCount(k, v); err == nil && n != want[string(k)] { // An unreadable one is reported already.
			c.report.problem("counter %x is %d, a recount gives %d", k, n, want[string(k)])
		}
		delete(want, string(k))
	}
	for k, n := range want {
		if n != 0 {
			c.report.problem("counter %x is missing, a recount gives %d", k, n)
		}
	}
	return nil
}

func (c *checker) compareChanges() {
	changes, view := c.tx.Bucket(bucketChanges), c.tx.Bucket(bucketView)
	cur := c.tx.Bucket(bucketChange).Cursor()
	var n int64
	for id, key := cur.First(); id != nil; id, key = cur.Next() {
		n++
		raw, err := unwrap(bucketChanges, key, changes.Get(key))
		if err != nil || !bytes.Equal(raw, id) || view.Get(id) == nil {
			c.report.problem("change %x does not fit record %x", key, id)
		}
	}
	if n != c.report.Records || int64(changes.Stats().KeyN) != n {
		c.report.problem("%d records, %d changes", c.report.Records, n)
	}
	if last, _ := changes.Cursor().Last(); last != nil && changes.Sequence() != binary.BigEndian.Uint64(last) {
		c.report.problem("the order of changes ends at %x, its count is %d", last, changes.Sequence())
	}
}

// compareKeys: each key lies under the record that its row names.
func (c *checker) compareKeys() {
	cur := c.tx.Bucket(bucketKeys).Cursor()
	for k, v := cur.First(); k != nil; k, v = cur.Next() {
		var row KeyRow
		raw, err := unwrap(bucketKeys, k, v)
		if err == nil {
			err = envelope.Unmarshal(raw, &row)
		}
		if err != nil || !bytes.Equal(k, keyOfRow(row.Record, row.Key)) {
			c.report.problem("key %x does not fit its record", k)
		}
	}
}

// compareErasing: only erased records are being destroyed or were, and what
// was has no key.
func (c *checker) compareErasing() {
	keys := c.tx.Bucket(bucketKeys).Cursor()
	for _, name := range [][]byte{bucketErasing, bucketErased} {
		cur := c.tx.Bucket(name).Cursor()
		for k, v := cur.First(); k != nil; k, v = cur.Next() {
			twice := bytes.Equal(name, bucketErased) && c.tx.Bucket(bucketErasing).Get(k) != nil
			if twice || !c.isErased(k) {
				c.report.problem("%s: %x is no erased record", name, k)
				continue
			}
			raw, err := unwrap(name, k, v)
			if err == nil && bytes.Equal(name, bucketErasing) {
				_, err = readErasing(k, v)
			} else if err == nil {
				err = errLength(len(raw), 8)
			}
			if err != nil {
				c.report.problem("%v", err)
			}
			if key, _ := keys.Seek(k); bytes.Equal(name, bucketErased) && bytes.HasPrefix(key, k) {
				c.report.problem("record %x was erased and has keys", k)
			}
		}
	}
}

func (c *checker) isErased(k []byte) bool {
	raw, err := unwrap(bucketView, k, c.tx.Bucket(bucketView).Get(k))
	if err != nil {
		return false
	}
	r, err := decodeRecord(k, raw)
	return err == nil && r.Erased
}

func (c *checker) compareMeta(total int64) {
	meta := c.tx.Bucket(bucketMeta)
	if total != c.report.Records {
		c.report.problem("%d records counted, %d stand", total, c.report.Records)
	}
	if v := meta.Get(metaDigest); v != nil || c.report.Records > 0 {
		raw, err := unwrap(bucketMeta, metaDigest, v)
		if err != nil || !bytes.Equal(raw, c.digest.bytes()) {
			c.report.problem("the digest of all records does not fit them")
		}
	}
}

// checksums reads what the comparisons did not, and counts it.
func (c *checker) checksums() {
	meta := c.tx.Bucket(bucketMeta)
	for _, name := range append([][]byte{bucketMeta}, countedBuckets...) {
		n := int64(0)
		cur := c.tx.Bucket(name).Cursor()
		for k, v := cur.First(); k != nil; k, v = cur.Next() {
			n++
			if _, err := unwrap(name, k, v); err != nil {
				c.report.problem("%v", err)
			}
		}
		want, err := readInt(meta, metaRows(name))
		counted := slices.ContainsFunc(countedBuckets, func(b []byte) bool { return bytes.Equal(b, name) })
		if err != nil || counted && n != want {
			c.report.problem("%d rows of %s, %d were put (%v)", n, name, want, err)
		}
	}
}
