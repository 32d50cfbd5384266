package boxtest

import (
	"errors"
	"fmt"
	"maps"
	"path/filepath"
	"testing"
	"time"

	"go.etcd.io/bbolt"

	"github.com/fengqiao/fengqiao/cluster/envelope"
)

// Verdicts says what became of each operation.
type Verdicts map[string]verdict

type verdict struct {
	text    string
	pending bool // The county has not ordered the operation, so only this box has judged it.
}

// VerdictsOf reads the store of a stopped box. It does so without the product's code, which might convert what it reads.
func VerdictsOf(t *testing.T, dir string) Verdicts {
	t.Helper()
	db, err := bbolt.Open(filepath.Join(dir, "store.db"), 0, &bbolt.Options{ReadOnly: true, Timeout: time.Second})
	if err != nil {
		t.Fatal(err)
	}
	all := Verdicts{}
	err = db.View(func(tx *bbolt.Tx) error {
		return tx.Bucket([]byte("verdict")).ForEach(func(operation, value []byte) error {
			var row struct {
				_       struct{} `cbor:",toarray"`
				Index   envelope.Index
				Verdict envelope.Verdict
				Record  envelope.RecordID
				Hash    envelope.Hash
			}
			const checksum = 4
			err := envelope.Unmarshal(value[checksum:], &row)
			v := row.Verdict
			text := fmt.Sprintf("%s %q on %s, with %v, waiting for %v", v.Code, v.Reason, row.Record, v.With, v.Deps)
			all[fmt.Sprintf("%x", operation)] = verdict{text, row.Index == envelope.Index{}}
			return err
		})
	})
	if err = errors.Join(err, db.Close()); err != nil || len(all) == 0 {
		t.Fatalf("%s has %d verdicts: %v", dir, len(all), err)
	}
	return all
}

// StayIn checks that a stopped box has each of the verdicts. It may have more.
func (before Verdicts) StayIn(t *testing.T, dir string) {
	t.Helper()
	now := VerdictsOf(t, dir)
	for operation, was := range before {
		if is := now[operation]; is.text != was.text {
			t.Errorf("in %s the operation %s was\n%s and is\n%s", dir, operation, was.text, is.text)
		}
	}
}

// Final returns the verdicts that are not pending.
func (before Verdicts) Final() Verdicts {
	final := maps.Clone(before)
	maps.DeleteFunc(final, func(_ string, v verdict) bool { return v.pending })
	return final
}
