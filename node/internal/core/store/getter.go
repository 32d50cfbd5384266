package store

import (
	"bytes"

	"go.etcd.io/bbolt"
)

// getter reads many keys of a bucket with one cursor. Bucket.Get allocates a cursor's stack for each key.
// The bucket may change between two reads.
type getter struct{ cursor *bbolt.Cursor }

func getterOf(b *bbolt.Bucket) getter { return getter{b.Cursor()} }

// get returns nil for a key that is missing.
func (g getter) get(key []byte) []byte {
	if k, v := g.cursor.Seek(key); bytes.Equal(k, key) {
		return v
	}
	return nil
}
