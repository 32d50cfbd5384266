package store

import (
	"path/filepath"
	"strings"
	"testing"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/domain"
)

func TestCheckFindsOperationsFoldedTwiceOrNotAtAll(t *testing.T) {
	t.Parallel()
	op := func(seq int) envelope.OpID { return envelope.OpID{Incarnation: 1, Seq: uint64(seq)} }
	var long []int
	for seq := range 2 * longTimeline {
		long = append(long, seq+1)
	}
	for name, c := range map[string]struct {
		applied, folded []int
		problem         string
	}{
		"once":               {[]int{1, 2}, []int{1, 2}, ""},
		"twice":              {[]int{1, 2}, []int{1, 2, 2}, "stands twice"},
		"not at all":         {[]int{1, 2}, []int{1}, "is not in its timeline"},
		"long":               {long, long, ""},
		"long, but the last": {long, long[:len(long)-1], "is not in its timeline"},
	} {
		s := open(t, filepath.Join(t.TempDir(), "store.db"))
		batch := Batch{Rows: []Row{row(1, "a", 1)}}
		r := batch.Rows[0].Record
		for _, seq := range c.folded {
			r.Appended = append(r.Appended, domain.Entry{Op: op(seq)})
		}
		for _, seq := range c.applied {
			batch.Verdicts = append(batch.Verdicts,
				VerdictRow{ID: op(seq), Index: envelope.Index{N: uint64(seq)}, Record: r.ID, Verdict: envelope.Verdict{Code: envelope.Applied}})
		}
		if err := commit(s, batch); err != nil {
			t.Fatal(err)
		}
		report, err := s.Check(t.Context(), derive, nil)
		if err != nil {
			t.Fatal(err)
		}
		unfolded, err := s.CheckFolds(t.Context(), func(*domain.Record) bool { return false })
		if err != nil {
			t.Fatal(err)
		}
		found := append(report.Problems, unfolded...)
		if len(found) != min(len(c.problem), 1) || !strings.Contains(strings.Join(found, ""), c.problem) {
			t.Errorf("%s: %q", name, found)
		}
		if err := s.Close(); err != nil {
			t.Fatal(err)
		}
	}
}
