package search_test

import (
	"slices"
	"testing"

	"github.com/fengqiao/fengqiao/node/api"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/testkit/apptest"
	"github.com/fengqiao/fengqiao/node/internal/testkit/fixture"
)

func TestDuplicateQuotesOnlyWhatBothSaid(t *testing.T) {
	t.Parallel()
	b := apptest.New(t)
	call := map[string]any{"title": "菜场门口有人打架", "type": "03", "village": fixture.Village, "urgency": "emergency"}
	b.MustCreate("duty", "event", "register", call)
	call["title"] = "菜场有人拿刀"
	found, err := b.Similar(t.Context(), b.People["duty"], "event", call, "")
	if err != nil || len(found.Duplicates) != 1 || found.Duplicates[0].Reasons[0] != "都说到“菜场”" {
		t.Errorf("%+v, %v", found.Duplicates, err)
	}
}

func TestDuplicatesAreTheBestOfThoseWhoseWordsAgree(t *testing.T) {
	t.Parallel()
	b := apptest.New(t)
	const text = "单元楼道的路灯不亮，晚上老人上下楼看不见台阶，请尽快安排人来修理"
	register := func(title string) *domain.Record {
		return b.MustCreate("duty", "event", "register", map[string]any{"title": title, "type": "01", "village": fixture.Village})
	}
	var want []string
	for n := range 7 {
		register("5" + text) // Its text is the most alike, but it names another staircase.
		want = append(want, register("3"+text+"abcdefghijklmnopqrstuvwxyz"[:4+2*n]).ID.String())
	}
	found, err := b.System.Search.Duplicates(t.Context(), b.People["duty"], register("3"+text).ID)
	if err != nil || !slices.EqualFunc(found.Items, want[:5], func(d api.Duplicate, id string) bool { return d.Row.ID == id }) {
		t.Errorf("%+v, %v", found.Items, err)
	}
}
