package store

import (
	"bytes"
	"errors"
	"slices"

	"go.etcd.io/bbolt"
)

// copyBatch is how many bytes of rows CopyTo holds in memory before it writes them.
const copyBatch = 1 << 20

// CopyTo writes the live rows of some buckets, as they are at one moment, to a new file that OpenLocal opens.
// choose returns the value that the copy gets, or false to leave the row out. Rows expire when they would have.
// The file holds no trace of any other row. It is not synced, and after an error it is incomplete.
func (l *Local) CopyTo(path string, buckets []string, choose func(bucket string, row LocalRow) ([]byte, bool)) error {
	l.copying.RLock()
	defer l.copying.RUnlock()
	to, err := bbolt.Open(path, 0o600, &bbolt.Options{NoSync: true, NoGrowSync: true})
	if err != nil {
		return full(err)
	}
	err = l.view(func(tx *bbolt.Tx) error {
		for _, name := range buckets {
			if from := tx.Bucket([]byte(name)); from != nil {
				if err := copyLocalBucket(to, from, name, choose); err != nil {
					return err
				}
			}
		}
		return nil
	})
	return errors.Join(full(err), to.Close())
}

func copyLocalBucket(to *bbolt.DB, from *bbolt.Bucket, name string, choose func(string, LocalRow) ([]byte, bool)) (err error) {
	c := from.Cursor()
	for key, stored := c.First(); key != nil && err == nil; {
		err = to.Update(func(tx *bbolt.Tx) error {
			b, err := tx.CreateBucketIfNotExists([]byte(name))
			for size := 0; key != nil && size < copyBatch && err == nil; key, stored = c.Next() {
				value, ok := live(key, stored)
				if !ok {
					continue
				}
				until := stored[len(stored)-len(value)-8:][:8]
				if value, ok = choose(name, LocalRow{Key: bytes.Clone(key), Value: value}); ok {
					size += len(key) + len(value)
					err = b.Put(key, wrap(key, slices.Concat(until, value)))
				}
			}
			return err
		})
	}
	return err
}
