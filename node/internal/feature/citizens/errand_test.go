package citizens_test

import (
	"testing"
	"time"

	"github.com/fengqiao/fengqiao/node/internal/core/matter"
	"github.com/fengqiao/fengqiao/node/internal/testkit/apptest"
	"github.com/fengqiao/fengqiao/node/internal/testkit/fixture"
)

// TestErrand: papers go to the window and come back; no original stays behind.
func TestErrand(t *testing.T) {
	t.Parallel()
	b := apptest.New(t)
	now, _ := b.Time.Now()
	promised := time.UnixMilli(now).AddDate(0, 0, 20).Format(time.DateOnly)
	r, err := b.Create(t.Context(), b.People["cadre"], "errand", "receive", matter.Input{Fields: map[string]any{
		"title": "老年优待证", "type": "papers", "reporter_name": "陈阿公", "reporter_phone": "13800001234", "village": fixture.Village,
		"papers/0/name": "户口簿"}})
	if err != nil {
		t.Fatal(err)
	}
	r = b.Take("cadre", r, "lack", matter.Input{Note: "缺身份证复印件"})
	r = b.Take("cadre", r, "carry", matter.Input{Fields: map[string]any{"window": "民政窗口", "promised": promised}})
	r = b.Take("cadre", r, "finish", matter.Input{Fields: map[string]any{"result": "证已领到"}})
	_, err = b.Step(t.Context(), b.People["cadre"], r.ID, "hand_back", "", matter.Input{})
	if !fixture.RefusedAs(err, "papers/0/back: condition_not_met") {
		t.Errorf("closed with somebody's original: %v", err)
	}
	r = b.Take("cadre", r, "hand_back", matter.Input{Fields: map[string]any{"papers/0/back": true, "rating": "satisfied"}})
	if r.State != "closed" {
		t.Errorf("it is %s", r.State)
	}
	b.Verify()
}
