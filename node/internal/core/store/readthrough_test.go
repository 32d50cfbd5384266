package store

import (
	"errors"
	"path/filepath"
	"testing"

	"go.etcd.io/bbolt"

	"github.com/fengqiao/fengqiao/cluster/envelope"
)

func TestReadThroughFindsDamage(t *testing.T) {
	id, key := make([]byte, 16), []byte("key")
	derived, err := envelope.Marshal(Derived{Index: [][]byte{key}})
	if err != nil {
		t.Fatal(err)
	}
	for name, harm := range map[string]func(*bbolt.Tx) error{
		"nothing":            nil,
		"a lost index key":   func(tx *bbolt.Tx) error { return tx.Bucket(bucketIndex).Delete(key) },
		"the last of a page": func(tx *bbolt.Tx) error { return tx.Bucket(bucketCount).Put(intBytes(rowsPerRead), []byte("other")) },
	} {
		s, err := Open(filepath.Join(t.TempDir(), "store.db"), Options{})
		if err != nil {
			t.Fatal(err)
		}
		err = s.db.Update(func(tx *bbolt.Tx) error {
			err := errors.Join(tx.Bucket(bucketDerived).Put(id, wrap(id, derived)), tx.Bucket(bucketIndex).Put(key, id))
			for n := range int64(2 * rowsPerRead) {
				err = errors.Join(err, tx.Bucket(bucketCount).Put(intBytes(n), wrap(intBytes(n), intBytes(1))))
			}
			if harm != nil {
				err = errors.Join(err, harm(tx))
			}
			return err
		})
		if err != nil {
			t.Fatal(err)
		}
		if err := s.ReadThrough(func() error { return nil }); errors.As(err, new(*DamageError)) != (harm != nil) {
			t.Errorf("%s: %v", name, err)
		}
		if err := s.Close(); err != nil {
			t.Fatal(err)
		}
	}
}
