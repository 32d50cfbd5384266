package assembly

import (
	"bytes"
	"testing"
	"time"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/internal/core/ledger"
	"github.com/fengqiao/fengqiao/node/internal/core/matter"
)

// TestRecordIDsFollowTime: records made later lie behind earlier ones, and
// those of one millisecond differ.
func TestRecordIDsFollowTime(t *testing.T) {
	t.Parallel()
	earlier, seen := matter.NewRecordID(), map[envelope.RecordID]bool{}
	time.Sleep(2 * time.Millisecond)
	for range 10_000 {
		id := matter.NewRecordID()
		if seen[id] || bytes.Compare(earlier[:], id[:]) >= 0 || id[6]>>4 != 7 || id[8]>>6 != 2 {
			t.Fatalf("%x behind %x, seen %v", id, earlier, seen[id])
		}
		seen[id] = true
	}
}

// TestNumbersFollowTheirPattern, and are read back from it.
func TestNumbersFollowTheirPattern(t *testing.T) {
	t.Parallel()
	for pattern, want := range map[string]string{
		"〔{year}〕{abbr}人调{seq:4}号": "〔2026〕枫人调0012号",
		"{abbr}{seq}":              "枫12",
		"{seq:3}/{year}":           "012/2026",
	} {
		s := ledger.Series{Pattern: pattern, Abbr: "枫", Year: 2026}
		got := s.Number(12)
		if n, ok := s.Sequence(got); got != want || n != 12 || !ok {
			t.Errorf("%s: %s, read as %d", pattern, got, n)
		}
	}
}
