package store

import (
	"bytes"
	"encoding/binary"
	"iter"
	"math"
	"slices"
	"sync"
	"sync/atomic"
	"time"

	"go.etcd.io/bbolt"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/domain"
)

// layer is a staged batch: what it changes in the file and the layers below
// it. It is never changed once reads see it.
type layer struct {
	batch   Batch
	rows    map[envelope.RecordID]Row
	index   []indexChange // by key, each key once
	counts  []Count       // by key, each key once, none of 0
	records int64         // that are new
	// verdicts finds those of the batch; few ask before the file has them.
	verdicts func() map[envelope.OpID]int
	// tx is the transaction that has it, notYet before one tries.
	tx atomic.Int64
}

const notYet = math.MaxInt64

// indexChange puts a key, or takes it away.
type indexChange struct {
	key  []byte
	id   envelope.RecordID
	gone bool
}

// Stage puts a batch before every read of records, lists and counters, on
// top of the file and of what was staged before, and of single verdicts.
// Changes, keys and requests follow with Commit. One goroutine stages at a time.
func (s *Store) Stage(b Batch) error {
	l := &layer{batch: b, rows: make(map[envelope.RecordID]Row, len(b.Rows)), verdicts: sync.OnceValue(func() map[envelope.OpID]int {
		places := make(map[envelope.OpID]int, len(b.Verdicts))
		for i, v := range b.Verdicts { // the last one counts
			places[v.ID] = i
		}
		return places
	})}
	l.tx.Store(notYet)
	if !b.Rederive {
		keys := 0
		for _, r := range b.Rows {
			keys += len(r.Derived.Index)
		}
		l.index = make([]indexChange, 0, keys)
	}
	err := s.merged(func(tx *bbolt.Tx, below []*layer) error {
		sums, file := map[string]int64{}, getterOf(tx.Bucket(bucketDerived))
		for _, r := range b.Rows {
			if err := l.row(file, below, r, sums); err != nil {
				return err
			}
		}
		l.counts = sortedCounts(sums)
		return nil
	})
	if err != nil {
		return err
	}
	slices.SortFunc(l.index, byKey)
	s.mu.Lock()
	defer s.mu.Unlock()
	layers := append(slices.Clone(*s.layers.Load()), l)
	s.layers.Store(&layers)
	return nil
}

// row notes what one record changes. One that is only derived again, to the
// same, is left out.
func (l *layer) row(file getter, below []*layer, r Row, sums map[string]int64) error {
	id := r.Record.ID
	old, found, err := derivedOf(file, below, id)
	if err != nil {
		return err
	}
	if !found {
		l.records++
	}
	if l.batch.Rederive && !l.batch.Relist && found && old.equal(r.Derived) {
		return nil
	}
	l.rows[id] = r
	for _, k := range old.Index {
		if _, keep := slices.BinarySearchFunc(r.Derived.Index, k, bytes.Compare); !keep {
			l.index = append(l.index, indexChange{key: k, gone: true})
		}
	}
	for _, k := range r.Derived.Index {
		if _, had := slices.BinarySearchFunc(old.Index, k, bytes.Compare); !had {
			l.index = append(l.index, indexChange{key: k, id: id})
		}
	}
	for _, c := range old.Counters {
		sums[string(c.Key)] -= c.N
	}
	for _, c := range r.Derived.Counters {
		sums[string(c.Key)] += c.N
	}
	return nil
}

func (d Derived) equal(other Derived) bool {
	return slices.EqualFunc(d.Index, other.Index, bytes.Equal) &&
		slices.EqualFunc(d.Counters, other.Counters, func(a, b Count) bool { return a.N == b.N && bytes.Equal(a.Key, b.Key) })
}

// derivedOf is what a record feeds so far.
func derivedOf(file getter, below []*layer, id envelope.RecordID) (d Derived, found bool, err error) {
	if r, ok := newest(below, id); ok {
		return r.Derived, true, nil
	}
	v := file.get(id[:])
	if v == nil {
		return d, false, nil
	}
	raw, err := unwrap(bucketDerived, id[:], v)
	if err == nil {
		err = decode(bucketDerived, id[:], &d)(raw)
	}
	return d, true, err
}

// newest finds the row of a record in the uppermost layer that has one.
func newest(layers []*layer, id envelope.RecordID) (Row, bool) {
	for _, l := range slices.Backward(layers) {
		if r, ok := l.rows[id]; ok {
			return r, true
		}
	}
	return Row{}, false
}

func byKey(a, b indexChange) int { return bytes.Compare(a.key, b.key) }

func sortedCounts(sums map[string]int64) []Count {
	out := make([]Count, 0, len(sums))
	for k, n := range sums {
		if n != 0 {
			out = append(out, Count{Key: []byte(k), N: n})
		}
	}
	slices.SortFunc(out, func(a, b Count) int { return bytes.Compare(a.Key, b.Key) })
	return out
}

// merged runs a read transaction with the layers that it lacks, lowest
// first. The layers are taken before it begins, so that none is missing;
// those that it has already are found by the number of their transaction.
func (s *Store) merged(f func(tx *bbolt.Tx, staged []*layer) error) error {
	layers := *s.layers.Load()
	return s.view(func(tx *bbolt.Tx) error {
		i := 0
		for i < len(layers) && layers[i].tx.Load() <= int64(tx.ID()) {
			i++
		}
		return f(tx, layers[i:])
	})
}

// Record reads a record.
func (s *Store) Record(id envelope.RecordID) (r *domain.Record, found bool, err error) {
	r, _, err = s.FlaggedRecord(id)
	return r, r != nil || err != nil, err
}

// FlaggedRecord reads a record, or nil if there is none. A cached record comes with a flag that the caller may set,
// and that lasts as long as this state of the record stays in the cache.
func (s *Store) FlaggedRecord(id envelope.RecordID) (r *domain.Record, flag *atomic.Bool, err error) {
	// A commit fills the file, then the recent records, and then removes its layers. Looking the other way round misses nothing.
	if row, ok := newest(*s.layers.Load(), id); ok {
		return row.Record, nil, nil
	}
	if r, ok := s.recent.get(id); ok {
		return r, nil, nil
	}
	if e, ok := s.decoded.get(id); ok {
		return e.record, &e.flag, nil
	}
	commits, size := s.decoded.commits.Load(), 0
	err = s.view(func(tx *bbolt.Tx) error {
		r, size, err = s.fileRecord(tx, id)
		return err
	})
	if r != nil && err == nil {
		s.decoded.add(r, size, commits)
	}
	return r, nil, err
}

// Records counts the records.
func (s *Store) Records() (n int64, err error) {
	err = s.merged(func(tx *bbolt.Tx, staged []*layer) error {
		n, err = readInt(tx.Bucket(bucketMeta), metaRecords)
		for _, l := range staged {
			n += l.records
		}
		return err
	})
	return n, err
}

// Scan lists index entries below prefix in order, after the given key (nil
// from the start; from the end when reverse), at most limit.
func (s *Store) Scan(prefix, after []byte, reverse bool, limit int) (hits []Hit, err error) {
	err = s.merged(func(tx *bbolt.Tx, staged []*layer) error {
		w := newWalk(tx, staged, prefix, after, reverse)
		for len(hits) < limit {
			hit, ok, err := w.next()
			if err != nil || !ok {
				return err
			}
			hits = append(hits, hit)
		}
		return nil
	})
	return hits, err
}

// Index lists all index entries below prefix, as they stand at one moment.
func (s *Store) Index(prefix []byte) ([]Hit, error) { return s.Scan(prefix, nil, false, math.MaxInt) }

// walkChunk is how many entries Walk reads in one transaction.
const walkChunk = 200

// Walk is Scan without a limit: the caller stops when it has enough. An error is the last thing that it yields.
// It holds no transaction while the caller works, so an entry that moves meanwhile may be missed or met twice.
func (s *Store) Walk(prefix, after []byte, reverse bool) iter.Seq2[Hit, error] {
	return func(yield func(Hit, error) bool) {
		for last := after; ; {
			hits, err := s.Scan(prefix, last, reverse, walkChunk)
			if err != nil {
				yield(Hit{}, err)
				return
			}
			for _, hit := range hits {
				if last = hit.Key; !yield(hit, nil) {
					return
				}
			}
			if len(hits) < walkChunk {
				return
			}
		}
	}
}

// walk goes through index keys below a prefix: those of the file, and over
// them what each layer changed.
type walk struct {
	prefix  []byte
	reverse bool
	cursor  *bbolt.Cursor
	k, v    []byte          // the file's next entry
	ahead   [][]indexChange // per layer, lowest first: what is still to come
}

func newWalk(tx *bbolt.Tx, staged []*layer, prefix, after []byte, reverse bool) *walk {
	w := &walk{prefix: prefix, reverse: reverse, cursor: tx.Bucket(bucketIndex).Cursor()}
	w.k, w.v = first(w.cursor, prefix, after, reverse)
	for _, l := range staged {
		if rest := l.below(prefix, after, reverse); len(rest) > 0 {
			w.ahead = append(w.ahead, rest)
		}
	}
	return w
}

// below is the part of a layer's changes that a scan visits.
func (l *layer) below(prefix, after []byte, reverse bool) []indexChange {
	place := func(key []byte) int {
		i, _ := slices.BinarySearchFunc(l.index, key, func(c indexChange, key []byte) int { return bytes.Compare(c.key, key) })
		return i
	}
	from, to := place(prefix), len(l.index)
	if end := beyond(prefix); end != nil {
		to = place(end)
	}
	switch {
	case after == nil:
	case reverse:
		to = min(to, place(after))
	default:
		i := place(after)
		if i < len(l.index) && bytes.Equal(l.index[i].key, after) {
			i++
		}
		from = max(from, i)
	}
	return l.index[from:max(from, to)]
}

// next gives the next entry; ok is false at the end.
func (w *walk) next() (hit Hit, ok bool, err error) {
	for {
		key := w.nearest()
		if key == nil {
			return Hit{}, false, nil
		}
		hit, standing := Hit{Key: bytes.Clone(key)}, false
		if w.inFile() && bytes.Equal(key, w.k) {
			if hit.ID, err = hitID(w.k, w.v); err != nil {
				return hit, false, err
			}
			standing = true
			w.step()
		}
		for i, rest := range w.ahead { // the uppermost layer decides
			if c := w.head(rest); c != nil && bytes.Equal(c.key, hit.Key) {
				hit.ID, standing = c.id, !c.gone
				w.ahead[i] = w.tail(rest)
			}
		}
		if standing {
			return hit, true, nil
		}
	}
}

func (w *walk) inFile() bool { return bytes.HasPrefix(w.k, w.prefix) && w.k != nil }

// nearest is the key that comes next, nil at the end.
func (w *walk) nearest() (key []byte) {
	if w.inFile() {
		key = w.k
	}
	for _, rest := range w.ahead {
		c := w.head(rest)
		if c != nil && (key == nil || bytes.Compare(c.key, key) < 0 != w.reverse) {
			key = c.key
		}
	}
	return key
}

func (w *walk) step() {
	if w.reverse {
		w.k, w.v = w.cursor.Prev()
		return
	}
	w.k, w.v = w.cursor.Next()
}

func (w *walk) head(rest []indexChange) *indexChange {
	switch {
	case len(rest) == 0:
		return nil
	case w.reverse:
		return &rest[len(rest)-1]
	}
	return &rest[0]
}

func (w *walk) tail(rest []indexChange) []indexChange {
	if w.reverse {
		return rest[:len(rest)-1]
	}
	return rest[1:]
}

// EachCount visits counters in order, those of 0 not; keys must not be kept.
func (s *Store) EachCount(from, to []byte, visit func(key []byte, n int64) error) error {
	return s.merged(func(tx *bbolt.Tx, staged []*layer) error {
		changed := countsBetween(staged, from, to)
		c := tx.Bucket(bucketCount).Cursor()
		for k, v := c.Seek(from); k != nil && (to == nil || bytes.Compare(k, to) < 0); k, v = c.Next() {
			raw, err := unwrap(bucketCount, k, v)
			if err != nil {
				return err
			}
			n := int64(binary.BigEndian.Uint64(raw))
			for ; len(changed) > 0 && bytes.Compare(changed[0].Key, k) <= 0; changed = changed[1:] {
				if bytes.Equal(changed[0].Key, k) {
					n += changed[0].N
				} else if err := visit(changed[0].Key, changed[0].N); err != nil {
					return err
				}
			}
			if n == 0 {
				continue
			}
			if err := visit(k, n); err != nil {
				return err
			}
		}
		for _, c := range changed {
			if err := visit(c.Key, c.N); err != nil {
				return err
			}
		}
		return nil
	})
}

// countsBetween adds up what layers change in a range of counters.
func countsBetween(staged []*layer, from, to []byte) []Count {
	sums := map[string]int64{}
	for _, l := range staged {
		i, _ := slices.BinarySearchFunc(l.counts, from, func(c Count, key []byte) int { return bytes.Compare(c.Key, key) })
		for _, c := range l.counts[i:] {
			if to != nil && bytes.Compare(c.Key, to) >= 0 {
				break
			}
			sums[string(c.Key)] += c.N
		}
	}
	return sortedCounts(sums)
}

// Commit carries the n oldest staged batches in, in one transaction. After
// ErrFull they stay staged and Commit may be called again; any other failure
// leaves it unknown what is on disk.
func (s *Store) Commit(n int) error {
	s.writing.Lock()
	defer s.writing.Unlock()
	layers := (*s.layers.Load())[:n]
	var records []written
	err := full(guarded(func() error {
		return s.db.Update(func(tx *bbolt.Tx) (err error) {
			for _, l := range layers {
				l.tx.Store(int64(tx.ID()))
			}
			records, err = put(tx, layers)
			return err
		})
	}))
	if err != nil { // another transaction will have the number
		for _, l := range layers {
			l.tx.Store(notYet)
		}
		return err
	}
	s.decoded.committed(records, time.Now())
	s.recent.add(records)
	s.mu.Lock()
	defer s.mu.Unlock()
	rest := slices.Clone((*s.layers.Load())[n:])
	s.layers.Store(&rest)
	return nil
}
