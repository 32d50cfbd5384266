package matterlist_test

import (
	"fmt"
	"slices"
	"testing"
	"time"

	"github.com/fengqiao/fengqiao/node/internal/core/route"
	"github.com/fengqiao/fengqiao/node/internal/feature/matterlist"
	"github.com/fengqiao/fengqiao/node/internal/lib/seal"
	"github.com/fengqiao/fengqiao/node/internal/testkit/apptest"
)

func savedViews(b *apptest.Box, who string) []matterlist.SavedView {
	b.T.Helper()
	return apptest.Call[matterlist.SavedViews](b, who, "listSavedViews", "", nil).Items
}

func TestSavedViewsBelongToOnePerson(t *testing.T) {
	t.Parallel()
	b := apptest.New(t)
	view := matterlist.SavedViewInput{Name: "热线", Query: matterlist.ListQuery{Filter: matterlist.ListFilter{Source: "hotline"}, Sort: "due"}}
	for i := range 12 {
		apptest.Call[route.None](b, "duty", "saveView", fmt.Sprint("id=v", i), view)
	}
	b.ExpectRefusal("too_many", "duty", "saveView", "id=another", view)
	apptest.Call[route.None](b, "duty", "saveView", "id=v3", view) // replaces one
	apptest.Call[route.None](b, "duty", "deleteView", "id=v0", nil)
	apptest.Call[route.None](b, "leader", "deleteView", "id=v1", nil)
	b.Stop()
	b.Start()
	if own, others := savedViews(b, "duty"), savedViews(b, "leader"); len(own) != 11 || own[0].Query != view.Query || len(others) > 0 {
		t.Errorf("the owner has %+v, a colleague %+v", own, others)
	}
	view.Query.Filter.Q = "张建国"
	b.ExpectRefusal("no_words", "leader", "saveView", "id=v", view)
}

func TestStoredSample(t *testing.T) {
	t.Parallel()
	b := apptest.New(t)
	user := b.People["duty"].User
	key := append(user[:], "v1"...)
	sample := `{"id":"v1","name":"热线","query":{"filter":{"source":"hotline","open":"true"},"sort":"due","descending":true},` +
		`"columns":["title","due"],"saved_at":1}`
	stored := seal.Seal(seal.Derive(b.Ledger.ID.BoxKey(), "saved views"), []byte(sample), key)
	if err := b.Ledger.Local.Put("saved_views", key, stored, time.Time{}); err != nil {
		t.Fatal(err)
	}
	want := matterlist.ListQuery{Filter: matterlist.ListFilter{Source: "hotline", Open: "true"}, Sort: "due", Descending: true}
	got := savedViews(b, "duty")
	if len(got) != 1 || got[0].Name != "热线" || got[0].Query != want || !slices.Equal(got[0].Columns, []string{"title", "due"}) {
		t.Errorf("%+v", got)
	}
}
