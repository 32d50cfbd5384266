package registers_test

import (
	"slices"
	"testing"

	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/matter"
	"github.com/fengqiao/fengqiao/node/internal/feature/registers"
	"github.com/fengqiao/fengqiao/node/internal/system/lists"
	"github.com/fengqiao/fengqiao/node/internal/testkit/apptest"
	"github.com/fengqiao/fengqiao/node/internal/testkit/fixture"
)

func TestProposedUnitsAreTargetsOfTheStep(t *testing.T) {
	t.Parallel()
	const first, second = fixture.Village + "001", fixture.Village + "002"
	b := apptest.New(t)
	if _, err := b.ImportDivisions(t.Context(), []lists.Division{
		{Code: first, Name: "第一网格", Level: domain.LevelGrid, Parent: fixture.Village},
		{Code: second, Name: "第二网格", Level: domain.LevelGrid, Parent: fixture.Village},
	}); err != nil {
		t.Fatal(err)
	}
	duty := map[string]any{"title": "路灯", "types": []any{"01"}, "words": "路灯", "lead": fixture.Station}
	if err := enter(b, "duty", "duty_item", duty); err != nil {
		t.Fatal(err)
	}
	r := b.MustCreate("duty", "event", "register", map[string]any{"title": "路灯不亮", "type": "01", "village": fixture.Village, "grid": second})
	proposes := func(who, step string, want ...any) {
		t.Helper()
		var got []any
		query := "asks=to&step=" + step + "&record=" + r.ID.String()
		for _, item := range apptest.Call[registers.ProposalList](b, who, "listProposals", query, nil).Items {
			got = append(got, item.Values["to"])
		}
		if !slices.Equal(got, want) {
			t.Errorf("%s proposes %v, want %v", step, got, want)
		}
	}
	proposes("duty", "dispatch", fixture.Station, fixture.Village)
	r = b.Take("duty", r, "dispatch", matter.Input{Inputs: map[string]any{"to": fixture.Village}})
	r = b.Take("cadre", r, "sign", matter.Input{})
	proposes("cadre", "dispatch_down", second, first)
}
