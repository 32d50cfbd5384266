package records

import (
	"cmp"
	"slices"
	"testing"

	"pgregory.net/rapid"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/domain"
)

func TestAppendedEntriesGoByTimeAndKeepTheOrderOfEachBox(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		var stored []domain.Entry
		steadyClocks := rapid.Bool().Draw(t, "steady clocks")
		for box := range byte(3) {
			times := rapid.SliceOfN(rapid.Int64Range(1, 20), 0, 5).Draw(t, "times")
			if steadyClocks {
				slices.Sort(times)
			}
			for seq, at := range times {
				stored = append(stored, domain.Entry{Op: envelope.OpID{Origin: envelope.Hash{box}, Seq: uint64(seq)}, At: at})
			}
		}
		r := &domain.Record{Appended: slices.Clone(stored)}
		got := AppendedInOrder(r)
		same := func(a, b domain.Entry) bool { return a.Op == b.Op && a.At == b.At }
		if !slices.EqualFunc(r.Appended, stored, same) {
			t.Error("the record was changed")
		}
		byBox := func(a, b domain.Entry) int { return cmp.Compare(a.Op.Origin[0], b.Op.Origin[0]) }
		if !slices.EqualFunc(slices.SortedStableFunc(slices.Values(got), byBox), stored, same) {
			t.Error("the entries of a box were lost, changed or reordered")
		}
		if steadyClocks && !slices.IsSortedFunc(got, func(a, b domain.Entry) int { return cmp.Compare(a.At, b.At) }) {
			t.Error("the entries are not in the order of their times")
		}
	})
}
