package assembly

import (
	"context"
	"errors"
	"testing"
	"time"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/lookup"
	"github.com/fengqiao/fengqiao/node/internal/core/matter"
	"github.com/fengqiao/fengqiao/node/internal/lib/errs"
	"github.com/fengqiao/fengqiao/node/internal/testkit/fixture"
)

func nextOf(t *testing.T, b *testBox, who string, id envelope.RecordID) string {
	t.Helper()
	view, err := b.Views.Page(b.people[who], id)
	if err != nil {
		t.Fatal(err)
	}
	if view.Next == nil {
		return ""
	}
	return view.Next.Step
}

// TestUndo: a step sent to a station comes back while nobody there has
// touched it, for two minutes, and only to who took it.
func TestUndo(t *testing.T) {
	t.Parallel()
	b, ctx := newTestBox(t), context.Background()
	r := b.report("grid", "路灯不亮")
	if got := nextOf(t, b, "duty", r.ID); got != "accept" {
		t.Errorf("next is %q", got)
	}
	accepted := b.step("duty", r, "accept", matter.Input{})
	if view, err := b.Views.Page(b.people["duty"], r.ID); err != nil || view.Undo == nil || view.Undo.Until <= b.clock.now.Load() {
		t.Fatalf("%v: undo %+v", err, view.Undo)
	}
	if view, _ := b.Views.Page(b.people["leader"], r.ID); view.Undo != nil {
		t.Error("somebody else is offered to take it back")
	}
	if err := b.Matters.Undo(ctx, b.people["leader"], r.ID, lookup.Version(accepted)); !fixture.RefusedAs(err, "nothing_to_do") {
		t.Errorf("somebody else took it back: %v", err)
	}
	for range 2 { // the answer was lost: asking again is harmless
		if err := b.Matters.Undo(ctx, b.people["duty"], r.ID, lookup.Version(accepted)); err != nil {
			t.Fatal(err)
		}
	}
	back, _ := b.Ledger.Record(r.ID)
	if back.State != "reported" || len(back.Steps) != 3 {
		t.Fatalf("%s after %d steps", back.State, len(back.Steps))
	}
	accepted = b.step("duty", back, "accept", matter.Input{})
	b.clock.advance(matter.UndoWithin + time.Second)
	var refusal *errs.Refusal
	if err := b.Matters.Undo(ctx, b.people["duty"], r.ID, lookup.Version(accepted)); !errors.As(err, &refusal) ||
		refusal.Verdict.Reason != domain.ReasonNothing {
		t.Errorf("after two minutes: %v", err)
	}
	b.check()
}
