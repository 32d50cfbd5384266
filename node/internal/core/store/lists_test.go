package store

import (
	"maps"
	"path/filepath"
	"testing"

	"go.etcd.io/bbolt"
)

// TestListsKnowWhoWroteLast: versions go on with what this release writes, and
// end with what one writes that knows none.
func TestListsKnowWhoWroteLast(t *testing.T) {
	path := filepath.Join(t.TempDir(), "store.db")
	s := open(t, path)
	held := func(want map[string]int) {
		t.Helper()
		if got, err := s.Lists(); err != nil || !maps.Equal(got, want) {
			t.Fatalf("%v %v, want %v", got, err, want)
		}
	}
	held(nil)
	versions := map[string]int{"reports": 1, "responses": 2}
	if err := s.HoldLists(versions); err != nil {
		t.Fatal(err)
	}
	if err := commit(s, Batch{Rows: []Row{row(1, "x", 1)}}); err != nil {
		t.Fatal(err)
	}
	held(versions)
	if err := s.Close(); err != nil {
		t.Fatal(err)
	}
	s = open(t, path)
	held(versions)
	err := s.db.Update(func(tx *bbolt.Tx) error { // as 1f844c2 writes a record
		meta := tx.Bucket(bucketMeta)
		d, err := digestAt(meta, metaDigest)
		if err != nil {
			return err
		}
		d.add([]byte("another record"))
		return meta.Put(metaDigest, wrap(metaDigest, d.bytes()))
	})
	if err != nil {
		t.Fatal(err)
	}
	held(nil)
	if err := commit(s, Batch{Rows: []Row{row(2, "y", 1)}}); err != nil {
		t.Fatal(err)
	}
	held(nil) // until somebody derived them again
	if err := s.Close(); err != nil {
		t.Fatal(err)
	}
}
