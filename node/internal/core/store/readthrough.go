package store

import (
	"bytes"

	"go.etcd.io/bbolt"

	"github.com/fengqiao/fengqiao/cluster/envelope"
)

// rowsPerRead is how many rows one transaction of ReadThrough reads. A long one would keep the file from growing.
const rowsPerRead = 1000

// ReadThrough reads every row against its checksum, and looks up every index key that a record should have. It returns the
// first damage. Unlike Check it recounts nothing and holds nothing in memory, and between two short transactions it
// calls rest, whose error ends it.
func (s *Store) ReadThrough(rest func() error) error {
	for _, name := range allBuckets {
		if bytes.Equal(name, bucketIndex) || bytes.Equal(name, bucketChange) { // They have no checksums.
			continue
		}
		for from, more := []byte(nil), true; more; {
			err := s.view(func(tx *bbolt.Tx) error {
				cursor := tx.Bucket(name).Cursor()
				k, v := cursor.Seek(from)
				for n := 0; k != nil && n < rowsPerRead; n++ {
					if err := proveRow(tx, name, k, v); err != nil {
						return err
					}
					k, v = cursor.Next()
				}
				from, more = bytes.Clone(k), k != nil
				return nil
			})
			if err == nil {
				err = rest()
			}
			if err != nil {
				return err
			}
		}
	}
	return nil
}

func proveRow(tx *bbolt.Tx, bucket, k, v []byte) error {
	raw, err := unwrap(bucket, k, v)
	if err != nil || !bytes.Equal(bucket, bucketDerived) {
		return err
	}
	var derived Derived
	if err := envelope.Unmarshal(raw, &derived); err != nil {
		return err
	}
	for _, key := range derived.Index {
		if !bytes.Equal(tx.Bucket(bucketIndex).Get(key), k) {
			return &DamageError{Bucket: string(bucketIndex), Key: key, Reason: "the key is missing"}
		}
	}
	return nil
}
