package tasks_test

import (
	"slices"
	"testing"

	"github.com/fengqiao/fengqiao/node/api"
	"github.com/fengqiao/fengqiao/node/internal/core/matter"
	"github.com/fengqiao/fengqiao/node/internal/core/status"
	"github.com/fengqiao/fengqiao/node/internal/testkit/apptest"
	"github.com/fengqiao/fengqiao/node/internal/testkit/fixture"
)

func TestReturnedWorkGoesToWhoeverDispatchedIt(t *testing.T) {
	t.Parallel()
	back := matter.Input{Inputs: map[string]any{"reason": ""}, Note: "不归我们管"}
	for _, byLastRelease := range []bool{false, true} {
		b := apptest.New(t)
		back.Inputs["reason"] = b.FirstCode("return_reason")
		r := b.Take("duty", dispatch(b, "路灯不亮", fixture.Village), "dispatch", matter.Input{Inputs: map[string]any{"to": fixture.Station}})
		if byLastRelease { // A submitted draft has no companions.
			d, err := b.Matters.DraftStep(b.People["station"], r.ID, "return", "", back)
			if err != nil {
				t.Fatal(err)
			}
			if written, err := b.Matters.Submit(t.Context(), d); err != nil || written[0].Holder != fixture.Village {
				t.Fatalf("the fold no longer gives it to the earlier unit: %v", err)
			}
			b.RunUntilIdle()
		} else {
			b.Take("station", r, "return", back)
		}
		r = b.MustRecord(r.ID)
		if !slices.ContainsFunc(b.OwnQueue("duty"), func(row api.RecordRow) bool { return row.ID == r.ID.String() }) || r.Holder != r.Custodian {
			t.Errorf("it lies with %s", r.Holder)
		}
		p := b.Ledger.Policy.Load()
		def, _ := p.Definition(r.Definition)
		if lost := status.Withdrawals(p, def, r); len(lost) != 1 {
			t.Errorf("the village is told %d times that it has lost the task", len(lost))
		}
	}
}
