package assembly

import (
	"context"
	"testing"
	"time"

	"github.com/fengqiao/fengqiao/node/internal/core/matter"
)

// TestDispatchReceipts: delivered when the addressee's workbench lists it,
// read when somebody there opens it, then signed for and on site; another
// dispatch begins anew.
func TestDispatchReceipts(t *testing.T) {
	t.Parallel()
	b := newTestBox(t)
	ctx := context.Background()
	r := b.step("duty", b.report("duty", "水渠盖板缺失"), "accept", matter.Input{})
	r = b.step("duty", r, "dispatch", matter.Input{Inputs: map[string]any{"to": township + "-S01"}})
	seen := func() (delivered, read, signed, arrived bool) {
		t.Helper()
		b.clock.advance(time.Minute)
		view, err := b.Views.Page(b.people["duty"], r.ID)
		if err != nil || view.Dispatch == nil {
			t.Fatalf("%+v %v", view.Dispatch, err)
		}
		d := view.Dispatch
		return d.DeliveredAt > 0, d.ReadAt > 0, d.SignedAt > 0, d.ArrivedAt > 0
	}
	if d, read, signed, arrived := seen(); d || read || signed || arrived {
		t.Error("nobody there has a screen on")
	}
	if _, err := b.Features.Duty.Workbench(ctx, b.people["station"]); err != nil {
		t.Fatal(err)
	}
	if d, read, _, _ := seen(); !d || read {
		t.Errorf("listed there: delivered %t, read %t", d, read)
	}
	if _, err := b.Views.Page(b.people["station"], r.ID); err != nil {
		t.Fatal(err)
	}
	if _, read, signed, _ := seen(); !read || signed {
		t.Errorf("opened there: read %t, signed %t", read, signed)
	}
	r = b.step("station", r, "sign", matter.Input{})
	r = b.step("station", r, "arrive", matter.Input{})
	if _, _, signed, arrived := seen(); !signed || !arrived {
		t.Errorf("signed %t, on site %t", signed, arrived)
	}
	b.clock.advance(time.Minute)
	r = b.step("duty", r, "dispatch", matter.Input{Inputs: map[string]any{"to": township + "-S01"}})
	if d, read, signed, arrived := seen(); d || read || signed || arrived {
		t.Error("another dispatch has the receipts of the first")
	}
}
