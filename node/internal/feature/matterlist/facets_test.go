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
