package assembly

import (
	"strings"
	"testing"
	"time"

	"github.com/fengqiao/fengqiao/node/internal/core/matter"
)

// TestCrewToldByTelephone: the alarm over a silent crew ends when the desk has
// reached it, and the crew signs for the matter afterwards.
func TestCrewToldByTelephone(t *testing.T) {
	t.Parallel()
	b := newTestBox(t)
	r := b.emergency()
	b.clock.advance(time.Minute)
	r = b.step("duty", r, "accept", matter.Input{})
	r = b.step("duty", r, "dispatch", matter.Input{Inputs: map[string]any{"to": township + "-S01"}})
	if b.later(6 * time.Minute); b.ringing("red_card") != 1 {
		t.Fatal("nobody signed, and nothing rings")
	}
	b.clock.advance(time.Second)
	r = b.step("duty", r, "told", matter.Input{Note: "王队长"})
	if b.later(time.Minute); b.ringing("red_card") != 0 {
		t.Error("it knows, and the alarm rings on")
	}
	seen, err := b.Views.Page(b.people["duty"], r.ID)
	if err != nil || seen.Dispatch == nil || !strings.Contains(seen.Dispatch.To, "已电话通知") || seen.Dispatch.SignedAt != 0 {
		t.Errorf("%+v %v", seen.Dispatch, err)
	}
	if r = b.step("station", r, "sign", matter.Input{}); r.State != "in_progress" {
		t.Errorf("signed, and %s", r.State)
	}
	b.check()
}
