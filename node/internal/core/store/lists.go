package store

import (
	"bytes"
	"maps"

	"go.etcd.io/bbolt"

	"github.com/fengqiao/fengqiao/cluster/envelope"
)

// What records feed changes when an ability learns to list something else. It
// then raises its version, and these lists are derived again while the box
// works. The store knows which versions its lists have.

// metaLists keeps them with the digest of all records for which they hold: a
// release that knows no versions moves the digest on and leaves them behind.
var metaLists = []byte("lists")

type listsHeld struct {
	_        struct{} `cbor:",toarray"`
	Digest   []byte
	Versions map[string]int
}

// Lists gives the versions of the lists that hold for every record, none where
// an earlier release wrote last.
func (s *Store) Lists() (versions map[string]int, err error) {
	err = s.view(func(tx *bbolt.Tx) error {
		held, err := readLists(tx.Bucket(bucketMeta))
		versions = held.Versions
		return err
	})
	return versions, err
}

// HoldLists notes versions once every record feeds its lists by them.
func (s *Store) HoldLists(versions map[string]int) error {
	s.writing.Lock()
	defer s.writing.Unlock()
	return full(guarded(func() error {
		return s.db.Update(func(tx *bbolt.Tx) error {
			meta := tx.Bucket(bucketMeta)
			digest, err := digestAt(meta, metaDigest)
			if err != nil {
				return err
			}
			return putLists(meta, listsHeld{Digest: digest.bytes(), Versions: maps.Clone(versions)})
		})
	}))
}

func readLists(meta *bbolt.Bucket) (held listsHeld, err error) {
	v := meta.Get(metaLists)
	if v == nil {
		return held, nil
	}
	raw, err := unwrap(bucketMeta, metaLists, v)
	if err == nil {
		err = decode(bucketMeta, metaLists, &held)(raw)
	}
	if err != nil {
		return listsHeld{}, err
	}
	digest, err := digestAt(meta, metaDigest)
	if err != nil || !bytes.Equal(held.Digest, digest.bytes()) {
		return listsHeld{}, err
	}
	return held, nil
}

func putLists(meta *bbolt.Bucket, held listsHeld) error {
	raw, err := envelope.Marshal(held)
	if err != nil {
		return err
	}
	return meta.Put(metaLists, wrap(metaLists, raw))
}
