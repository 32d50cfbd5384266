package store

import (
	"bytes"
	"maps"
	"slices"

	"go.etcd.io/bbolt"
)

// Annex is a file of checked rows beside the store, for what can be derived from the
// store again. Whoever finds it damaged removes it.
type Annex struct{ db *bbolt.DB }

var bucketAnnex = []byte("annex")

// OpenAnnex opens the file, or begins it.
func OpenAnnex(path string) (*Annex, error) {
	db, err := openLocal(path)
	if err != nil {
		return nil, err
	}
	return &Annex{db.DB}, nil // It goes on after a failed commit, since damage costs only a rebuild.
}

// Close waits for readers, and closes the file.
func (a *Annex) Close() error { return a.db.Close() }

// Put writes all of the rows or none; a nil value removes one.
func (a *Annex) Put(rows map[string][]byte) error {
	return full(guarded(func() error {
		return a.db.Update(func(tx *bbolt.Tx) error {
			b, err := tx.CreateBucketIfNotExists(bucketAnnex)
			if err != nil {
				return err
			}
			b.FillPercent = 0.9 // rows come by time, so few are put between others
			for _, key := range slices.Sorted(maps.Keys(rows)) {
				if k, v := []byte(key), rows[key]; v == nil {
					err = b.Delete(k)
				} else {
					err = b.Put(k, wrap(k, v))
				}
				if err != nil {
					return err
				}
			}
			return nil
		})
	}))
}

// AnnexView is an annex at one moment. What it gives is valid until View returns.
type AnnexView struct{ rows *bbolt.Bucket }

// View reads.
func (a *Annex) View(read func(AnnexView) error) error {
	return guarded(func() error {
		return a.db.View(func(tx *bbolt.Tx) error { return read(AnnexView{tx.Bucket(bucketAnnex)}) })
	})
}

// Get gives a value, nil where there is none.
func (v AnnexView) Get(key []byte) ([]byte, error) {
	if v.rows == nil {
		return nil, nil
	}
	if raw := v.rows.Get(key); raw != nil {
		return unwrap(bucketAnnex, key, raw)
	}
	return nil, nil
}

// Each visits the rows from a key up to, but without, another.
func (v AnnexView) Each(from, to []byte, visit func(key, value []byte)) error {
	if v.rows == nil {
		return nil
	}
	c := v.rows.Cursor()
	for k, raw := c.Seek(from); k != nil && bytes.Compare(k, to) < 0; k, raw = c.Next() {
		value, err := unwrap(bucketAnnex, k, raw)
		if err != nil {
			return err
		}
		visit(k, value)
	}
	return nil
}
