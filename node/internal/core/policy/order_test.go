package policy

import (
	"slices"
	"testing"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
)

func created(code, parent, level string, at int64, seq uint64) *domain.Record {
	return &domain.Record{ID: records.DivisionID(code), CreatedAt: at, Steps: []domain.Entry{{Op: envelope.OpID{Seq: seq}}},
		Open: map[string]any{"code": code, "parent": parent, "level": level, "name": "调委会"}}
}

func TestSiblingsStandAsTheyWereCreated(t *testing.T) {
	t.Parallel()
	all := []*domain.Record{
		created("town", "", domain.LevelTownship, 9, 9),
		created("z", "town", domain.LevelVillage, 1, 7), // The time counts before the sequence,
		created("z-grid", "z", domain.LevelGrid, 8, 8),
		created("y", "town", domain.LevelCommittee, 2, 1), // and the sequence before the code.
		created("a", "town", domain.LevelCommittee, 2, 2),
		created("b", "town", domain.LevelVillage, 2, 2),
	}
	for range 2 { // The order of arrival does not count.
		p := NewPolicy(&PolicyBase{})
		for _, r := range all {
			p.absorbOrganisation(r)
		}
		check := func(what string, got []string, want ...string) {
			t.Helper()
			if !slices.Equal(got, want) {
				t.Errorf("%s: %v, want %v", what, got, want)
			}
		}
		check("all", p.Ordered(), "town", "z", "z-grid", "y", "a", "b")
		check("within", p.Within("town"), "town", "z", "y", "a", "b", "z-grid")
		check("unknown codes", slices.SortedFunc(slices.Values([]string{"a", "x", "", "z"}), p.Compare), "", "x", "z", "a")
		check("choices, which go by code", append(p.UnitsNamed("town", "调委会"), p.CommitteeFor("town", "")), "a", "a")

		p.absorbOrganisation(created("b", "town", domain.LevelVillage, 0, 0))
		check("after an older record came to count", p.UnitsAt("town", domain.LevelVillage), "b", "z")
		slices.Reverse(all)
	}
}
