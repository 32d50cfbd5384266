package wire

import (
	"encoding/hex"
	"testing"
)

// Stored matters have these IDs.
func TestRecordIDNeverChanges(t *testing.T) {
	id := RecordID("town", "12345")
	if got := hex.EncodeToString(id[:]); got != "cfe1bc4a14d38c8a81ecfcef160b52fa" {
		t.Error(got)
	}
}
