package matterlist_test

import (
	"fmt"
	"maps"
	"testing"

	"github.com/fengqiao/fengqiao/node/api"
	"github.com/fengqiao/fengqiao/node/internal/core/matter"
	"github.com/fengqiao/fengqiao/node/internal/feature/matterlist"
	"github.com/fengqiao/fengqiao/node/internal/testkit/apptest"
	"github.com/fengqiao/fengqiao/node/internal/testkit/fixture"
)

// TestFacetsFollowEachChange guards what the list remembers of a record from one request to the next.
func TestFacetsFollowEachChange(t *testing.T) {
	t.Parallel()
	b := apptest.New(t)
	someMatters(t, b, 20)
	cells := map[string]func(api.RecordRow) string{
		"state":   func(r api.RecordRow) string { return r.State },
		"village": func(r api.RecordRow) string { return r.Village },
		"source":  func(r api.RecordRow) string { return r.Source },
		"holder":  func(r api.RecordRow) string { return r.Unit },
	}
	compare := func(when string) {
		t.Helper()
		got := list(b, "duty", matterlist.ListQuery{})
		for facet, cell := range cells {
			want, counted := map[string]int64{}, map[string]int64{}
			for _, r := range rowsOf(b, "duty", got.IDs) {
				want[cell(r)]++
			}
			for _, value := range got.Facets[facet] {
				counted[value.Code] += value.Count
			}
			if delete(want, ""); len(want) == 0 || !maps.Equal(counted, want) {
				t.Errorf("%s, the facet %s counts %v, and the rows say %v", when, facet, counted, want)
			}
		}
	}
	for i := range 3 {
		r := b.NewEvent("duty", fmt.Sprint("路灯", i))
		compare("after a new matter")
		b.Take("duty", b.Take("duty", r, "accept", matter.Input{}), "dispatch", matter.Input{Inputs: map[string]any{"to": fixture.Station}})
		compare("after its dispatch")
	}
}

func TestStatesAreNamedAsTheirRowsNameThem(t *testing.T) {
	t.Parallel()
	b := apptest.New(t)
	expect := func(want map[string]string) {
		t.Helper()
		got := map[string]string{}
		for _, value := range list(b, "leader", matterlist.ListQuery{}).Facets["state"] {
			got[value.Code] = value.Text
		}
		if !maps.Equal(got, want) {
			t.Errorf("got %v, want %v", got, want)
		}
	}
	b.MustCreate("duty", "event", "report", map[string]any{"title": "路灯不亮", "type": "01", "source": "phone"})
	expect(map[string]string{"reported": "待受理"})
	b.NewCase(nil)
	expect(map[string]string{"reported": "待受理（事件）", "registered": "待受理（调解案件）"})
	petition := map[string]any{"title": "欠薪", "channel": "visit", "class": "claim", "legal_route": "petition", "content": "欠薪",
		"petitioners/0/name": "楼金花"}
	b.Take("duty", b.MustCreate("duty", "petition", "", petition), "register", matter.Input{})
	expect(map[string]string{"reported": "待受理（事件）", "registered": "已登记 / 待受理（信访事项、调解案件）"})
}
