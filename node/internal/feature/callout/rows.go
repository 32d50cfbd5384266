package callout

import (
	"encoding/json"
	"errors"
	"math"
	"time"

	"github.com/fengqiao/fengqiao/node/internal/core/localdb"
	"github.com/fengqiao/fengqiao/node/internal/lib/seal"
)

// putLocal keeps a row without personal data in local.db.
func (b *Callouts) putLocal(bucket localdb.Bucket, key []byte, value any, life time.Duration) error {
	encoded, err := json.Marshal(value)
	if err != nil {
		return err
	}
	return b.app.KV.Put(bucket, key, encoded, time.Now().Add(life))
}

func (b *Callouts) getLocal(bucket localdb.Bucket, key []byte, into any) (found bool, err error) {
	encoded, found, err := b.app.KV.Get(bucket, key)
	if found {
		err = json.Unmarshal(encoded, into)
	}
	return found, err
}

// putSealed keeps a row that holds a telephone number in local.db.
func (b *Callouts) putSealed(bucket localdb.Bucket, key string, value any, life time.Duration) error {
	plain, err := json.Marshal(value)
	if err != nil {
		return err
	}
	return b.app.KV.Put(bucket, []byte(key), seal.Seal(b.app.Node.DeriveKey(bucket.Name()), plain, []byte(key)), time.Now().Add(life))
}

// sealedRows returns the rows that putSealed keeps below a prefix, in the order of their keys.
func sealedRows[T any](b *Callouts, bucket localdb.Bucket, prefix string) (all []T, failed error) {
	rows, failed := b.app.KV.Scan(bucket, []byte(prefix), math.MaxInt)
	for _, row := range rows {
		var value T
		plain, err := seal.Open(b.app.Node.DeriveKey(bucket.Name()), row.Value, row.Key)
		if err == nil {
			err = json.Unmarshal(plain, &value)
		}
		if failed = errors.Join(failed, err); err == nil {
			all = append(all, value)
		}
	}
	return all, failed
}
