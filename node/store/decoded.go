package store

import (
	"sync"
	"sync/atomic"

	"go.etcd.io/bbolt"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/domain"
)

// decodedRecords keeps records as they were decoded: a desk asks for the same ones all
// day, and decoding is most of what that costs. When the younger half is full it
// becomes the older one, and what nobody asked for meanwhile is forgotten. A commit removes
// what it wrote, so a hit needs no transaction. Nobody changes a record that was read.
type decodedRecords struct {
	mu         sync.Mutex
	young, old map[envelope.RecordID]*domain.Record
	commits    atomic.Uint64
}

// halfDecoded lets the cache hold what the largest inbox reads, which is 4,000 records.
const halfDecoded = 2500

func (d *decodedRecords) get(id envelope.RecordID) (*domain.Record, bool) {
	d.mu.Lock()
	defer d.mu.Unlock()
	if r, ok := d.young[id]; ok {
		return r, true
	}
	r, ok := d.old[id]
	if ok {
		d.put(id, r)
	}
	return r, ok
}

// add keeps a record unless there was a commit since the count that was taken before reading it.
func (d *decodedRecords) add(id envelope.RecordID, r *domain.Record, commits uint64) {
	d.mu.Lock()
	defer d.mu.Unlock()
	if d.commits.Load() == commits {
		d.put(id, r)
	}
}

func (d *decodedRecords) remove(all []written) {
	d.mu.Lock()
	defer d.mu.Unlock()
	d.commits.Add(1)
	for _, w := range all {
		delete(d.young, w.record.ID)
		delete(d.old, w.record.ID)
	}
}

func (d *decodedRecords) put(id envelope.RecordID, r *domain.Record) {
	if d.young == nil || len(d.young) >= halfDecoded {
		d.young, d.old = map[envelope.RecordID]*domain.Record{}, d.young
	}
	d.young[id] = r
}

// fileRecord reads a record from the file; nil where there is none.
func (s *Store) fileRecord(tx *bbolt.Tx, id envelope.RecordID) (*domain.Record, error) {
	v := tx.Bucket(bucketView).Get(id[:])
	if v == nil {
		return nil, nil
	}
	raw, err := unwrap(bucketView, id[:], v)
	if err != nil {
		return nil, err
	}
	return decodeRecord(id[:], raw)
}
