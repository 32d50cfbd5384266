package store

import (
	"bytes"
	"errors"
	"fmt"
	"slices"

	"go.etcd.io/bbolt"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/domain"
)

// Shadow is what a record keeps beside its view while operations on it
// wait for their place in the county's order: the view without them, and
// the operations. It also stands where the view has a record that the order
// does not know.
type Shadow struct {
	Base    *domain.Record // nil: not in the order yet
	Pending [][]byte       // the box's own as they were signed, in their order
	Foreign [][]byte       // of other boxes, as the relay brought them
	// Moved means that the base is not what the oldest pending operation
	// was made on, so that the view is not the base of tomorrow.
	Moved bool
	// Old means that history from before the box joined is still to come:
	// the view has it already.
	Old bool
	// Refused are the box's own operations that the county did not apply,
	// until a person has decided on them.
	Refused []Refused
}

// Refused is an operation that was not applied, and why.
type Refused struct {
	_       struct{} `cbor:",toarray"`
	Bytes   []byte
	Verdict envelope.Verdict
}

type shadowValue struct {
	_       struct{} `cbor:",toarray"`
	Base    []byte
	Pending [][]byte
	Foreign [][]byte
	Moved   bool
	Old     bool
	Refused []Refused
}

// Base is how a record's agreed state changed in a batch.
type Base struct {
	Before, After *domain.Record
	Seen          bool // Before was also the record as the box saw it
}

// County is what a batch takes from the county's order.
type County struct {
	Place      envelope.Place
	Rows       []envelope.Row
	Bases      []Base
	Membership []byte // what the box makes of members and seats; nil: unchanged
	// Erased are records whose keys came once more after they were erased.
	Erased []envelope.RecordID
}

var (
	metaPlace      = []byte("place")
	metaBase       = []byte("base")
	metaMembership = []byte("membership")
)

// seenBases finds the records whose base changes in a transaction exactly as
// the record itself does: most of what others did. One sum serves both
// digests.
func seenBases(layers []*layer, rows map[envelope.RecordID]lastRow) map[envelope.RecordID]bool {
	seen, last := map[envelope.RecordID]bool{}, map[envelope.RecordID]*domain.Record{}
	for _, l := range layers {
		if l.batch.County == nil {
			continue
		}
		for _, b := range l.batch.County.Bases {
			id := b.After.ID
			if before, again := last[id]; again {
				seen[id] = seen[id] && before == b.Before
			} else {
				seen[id] = b.Seen
			}
			last[id] = b.After
		}
	}
	for id := range seen {
		seen[id] = seen[id] && rows[id].written && rows[id].Record == last[id]
	}
	return seen
}

func putCounty(tx *bbolt.Tx, b Batch, seen map[envelope.RecordID]bool) error {
	if err := putShadows(tx, b.Shadows); err != nil || b.County == nil {
		return err
	}
	for _, id := range b.County.Erased {
		if err := eraseAgain(tx, id); err != nil {
			return err
		}
	}
	var d digest
	for _, base := range b.County.Bases {
		if seen[base.After.ID] {
			continue
		}
		if err := d.replace(base); err != nil {
			return err
		}
	}
	if err := putOrder(tx, b.County.Rows, &d); err != nil {
		return err
	}
	meta := tx.Bucket(bucketMeta)
	old, err := digestAt(meta, metaBase)
	if err != nil {
		return err
	}
	old.merge(&d)
	place, err := envelope.Marshal(b.County.Place)
	if err != nil {
		return err
	}
	if m := b.County.Membership; m != nil {
		err = meta.Put(metaMembership, wrap(metaMembership, m))
	}
	return errors.Join(err, meta.Put(metaPlace, wrap(metaPlace, place)), meta.Put(metaBase, wrap(metaBase, old.bytes())))
}

// replace takes one state of a record out of the digest and the other in.
func (d *digest) replace(b Base) error {
	for _, side := range []struct {
		r   *domain.Record
		use func([]byte)
	}{{b.Before, d.remove}, {b.After, d.add}} {
		if side.r == nil {
			continue
		}
		raw, err := envelope.Marshal(side.r)
		if err != nil {
			return err
		}
		side.use(raw)
	}
	return nil
}

func digestAt(meta *bbolt.Bucket, key []byte) (d digest, err error) {
	v := meta.Get(key)
	if v == nil {
		return d, nil
	}
	raw, err := unwrap(bucketMeta, key, v)
	if err != nil {
		return d, err
	}
	return readDigest(raw), nil
}

func putShadows(tx *bbolt.Tx, shadows map[envelope.RecordID]*Shadow) error {
	ids := make([]envelope.RecordID, 0, len(shadows))
	for id := range shadows {
		ids = append(ids, id)
	}
	slices.SortFunc(ids, func(a, b envelope.RecordID) int { return bytes.Compare(a[:], b[:]) })
	bucket := tx.Bucket(bucketShadow)
	for _, id := range ids {
		s := shadows[id]
		if s == nil {
			if err := bucket.Delete(id[:]); err != nil {
				return err
			}
			continue
		}
		raw, err := encodeShadow(s)
		if err != nil {
			return err
		}
		if err := bucket.Put(id[:], wrap(id[:], raw)); err != nil {
			return err
		}
	}
	return nil
}

func encodeShadow(s *Shadow) ([]byte, error) {
	v := shadowValue{Pending: s.Pending, Foreign: s.Foreign, Moved: s.Moved, Old: s.Old, Refused: s.Refused}
	if s.Base != nil {
		raw, err := envelope.Marshal(s.Base)
		if err != nil {
			return nil, err
		}
		v.Base = raw
	}
	return envelope.Marshal(v)
}

func decodeShadow(key, raw []byte) (*Shadow, error) {
	var v shadowValue
	if err := envelope.Unmarshal(raw, &v); err != nil {
		return nil, &DamageError{Bucket: string(bucketShadow), Key: bytes.Clone(key), Reason: err.Error()}
	}
	s := &Shadow{Pending: v.Pending, Foreign: v.Foreign, Moved: v.Moved, Old: v.Old, Refused: v.Refused}
	if len(v.Base) == 0 {
		return s, nil
	}
	base, err := decodeRecord(key, v.Base)
	s.Base = base
	return s, err
}

// putOrder keeps the rows of the order; the digest of the base covers them.
func putOrder(tx *bbolt.Tx, rows []envelope.Row, d *digest) error {
	bucket := tx.Bucket(bucketOrder)
	for _, row := range rows {
		if old := bucket.Get(row.Key); old != nil {
			raw, err := unwrap(bucketOrder, row.Key, old)
			if err != nil {
				return err
			}
			d.remove(orderBytes(row.Key, raw))
		}
		if row.Value == nil {
			if err := bucket.Delete(row.Key); err != nil {
				return err
			}
			continue
		}
		d.add(orderBytes(row.Key, row.Value))
		if err := bucket.Put(row.Key, wrap(row.Key, row.Value)); err != nil {
			return err
		}
	}
	return nil
}

func orderBytes(key, value []byte) []byte {
	return fmt.Appendf(nil, "order\x00%d\x00%s%s", len(key), key, value)
}

// Shadow finds the shadow of a record.
func (s *Store) Shadow(id envelope.RecordID) (shadow *Shadow, err error) {
	_, err = s.get(bucketShadow, id[:], func(raw []byte) (err error) {
		shadow, err = decodeShadow(id[:], raw)
		return err
	})
	return shadow, err
}

// Shadows visits every record with pending operations, in order of its id.
func (s *Store) Shadows(visit func(envelope.RecordID, *Shadow) error) error {
	return s.view(func(tx *bbolt.Tx) error {
		return tx.Bucket(bucketShadow).ForEach(func(key, v []byte) error {
			raw, err := unwrap(bucketShadow, key, v)
			if err != nil {
				return err
			}
			shadow, err := decodeShadow(key, raw)
			if err != nil {
				return err
			}
			return visit(envelope.RecordID(key), shadow)
		})
	})
}

// Order visits the rows of the county's order. They are valid during the
// visit only.
func (s *Store) Order(visit func(envelope.Row) error) error {
	return s.view(func(tx *bbolt.Tx) error {
		return tx.Bucket(bucketOrder).ForEach(func(key, v []byte) error {
			raw, err := unwrap(bucketOrder, key, v)
			if err != nil {
				return err
			}
			return visit(envelope.Row{Key: key, Value: raw})
		})
	})
}

// OrderRow finds a row of the county's order, nil when there is none.
func (s *Store) OrderRow(key []byte) (value []byte, err error) {
	_, err = s.get(bucketOrder, key, func(raw []byte) error { value = bytes.Clone(raw); return nil })
	return value, err
}

// Place is how far the county's order was carried in, and the digest of
// what it agreed at that place: of records, and of its own rows.
func (s *Store) Place() (p envelope.Place, base []byte, err error) {
	err = s.view(func(tx *bbolt.Tx) error {
		meta := tx.Bucket(bucketMeta)
		if v := meta.Get(metaPlace); v != nil {
			raw, err := unwrap(bucketMeta, metaPlace, v)
			if err != nil {
				return err
			}
			if err := decode(bucketMeta, metaPlace, &p)(raw); err != nil {
				return err
			}
		}
		d, err := digestAt(meta, metaBase)
		base = d.bytes()
		return err
	})
	return p, base, err
}

// Membership gives what the last batch with members left.
func (s *Store) Membership() (raw []byte, err error) {
	_, err = s.get(bucketMeta, metaMembership, func(v []byte) error { raw = bytes.Clone(v); return nil })
	return raw, err
}
