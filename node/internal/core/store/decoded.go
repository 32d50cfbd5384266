package store

import (
	"math"
	"sync"
	"sync/atomic"
	"time"

	"github.com/hashicorp/golang-lru/v2/simplelru"
	"go.etcd.io/bbolt"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/domain"
)

const (
	// The limits count encoded bytes. A decoded record takes about three times as much.
	firstReadBytes = 4 << 20
	rereadBytes    = 28 << 20 // enough for the longest list, which has 10,000 matters
	// mostDropped is how many evicted records are recognised when they are read again.
	mostDropped = 12_000
	// decodedLife is how long a record stays without being read.
	decodedLife = 5 * time.Minute
)

// decodedRecords caches decoded records, because a desk asks for the same ones all day and decoding is most of that work.
// It follows the 2Q policy: only a record that is read again after its eviction from the small queue enters the large one.
// A job that reads the whole store once therefore neither fills the memory nor evicts the open matters.
//
// A commit removes what it wrote, so a hit needs no transaction. Nobody changes a record that was read.
type decodedRecords struct {
	mu                sync.Mutex
	firstRead, reread *recordQueue
	dropped           *simplelru.LRU[envelope.RecordID, struct{}]
	lastCommit        time.Time // It serves as a coarse clock.
	commits           atomic.Uint64
}

type decoded struct {
	record *domain.Record
	size   int
	read   time.Time
	flag   atomic.Bool // see FlaggedRecord
}

// recordQueue holds records in the order of their last use, and knows their total size.
type recordQueue struct {
	*simplelru.LRU[envelope.RecordID, *decoded]
	size int
}

func newLRU[V any](length int, evicted func(envelope.RecordID, V)) *simplelru.LRU[envelope.RecordID, V] {
	lru, err := simplelru.NewLRU(length, evicted)
	if err != nil {
		panic(err) // Only a length below one is refused.
	}
	return lru
}

func newRecordQueue() *recordQueue {
	q := &recordQueue{}
	q.LRU = newLRU(math.MaxInt, func(_ envelope.RecordID, e *decoded) { q.size -= e.size })
	return q
}

func newDecodedRecords() *decodedRecords {
	return &decodedRecords{firstRead: newRecordQueue(), reread: newRecordQueue(), dropped: newLRU[struct{}](mostDropped, nil),
		lastCommit: time.Now()}
}

func (d *decodedRecords) get(id envelope.RecordID) (*decoded, bool) {
	d.mu.Lock()
	defer d.mu.Unlock()
	e, ok := d.reread.Get(id)
	if !ok {
		if e, ok = d.firstRead.Get(id); !ok {
			return nil, false
		}
	}
	e.read = d.lastCommit
	return e, true
}

// add keeps a record unless there was a commit since the count that was taken before reading it.
func (d *decodedRecords) add(r *domain.Record, size int, commits uint64) {
	d.mu.Lock()
	defer d.mu.Unlock()
	if d.commits.Load() != commits || d.firstRead.Contains(r.ID) || d.reread.Contains(r.ID) {
		return
	}
	q, limit := d.firstRead, firstReadBytes
	if d.dropped.Remove(r.ID) {
		q, limit = d.reread, rereadBytes
	}
	q.Add(r.ID, &decoded{record: r, size: size, read: d.lastCommit})
	for q.size += size; q.size > limit; {
		id, _, _ := q.RemoveOldest()
		d.dropped.Add(id, struct{}{})
	}
}

// committed removes what a commit wrote, and what nobody has read for decodedLife.
func (d *decodedRecords) committed(all []written, now time.Time) {
	d.mu.Lock()
	defer d.mu.Unlock()
	d.commits.Add(1)
	for _, q := range []*recordQueue{d.firstRead, d.reread} {
		for _, w := range all {
			q.Remove(w.record.ID)
		}
		for _, e, ok := q.GetOldest(); ok && d.lastCommit.Sub(e.read) > decodedLife; _, e, ok = q.GetOldest() {
			q.RemoveOldest()
		}
	}
	d.lastCommit = now
}

// fileRecord reads a record from the file and returns its encoded size. The record is nil if there is none.
func (s *Store) fileRecord(tx *bbolt.Tx, id envelope.RecordID) (*domain.Record, int, error) {
	v := tx.Bucket(bucketView).Get(id[:])
	if v == nil {
		return nil, 0, nil
	}
	raw, err := unwrap(bucketView, id[:], v)
	if err != nil {
		return nil, 0, err
	}
	r, err := decodeRecord(id[:], raw)
	return r, len(raw), err
}
