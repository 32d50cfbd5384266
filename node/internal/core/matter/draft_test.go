package matter_test

import (
	"bytes"
	"testing"

	"github.com/fengqiao/fengqiao/node/internal/core/matter"
)

// A thousand IDs are made in about a millisecond, so most share theirs with the one before.
func TestRecordIDsKeepTheirOrder(t *testing.T) {
	t.Parallel()
	last := matter.NewRecordID()
	for range 1000 {
		id := matter.NewRecordID()
		if bytes.Compare(last[:], id[:]) >= 0 {
			t.Fatalf("%x follows %x", id[:], last[:])
		}
		last = id
	}
}
