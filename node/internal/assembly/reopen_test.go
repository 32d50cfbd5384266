package assembly

import (
	"context"
	"slices"
	"testing"
	"time"

	"github.com/fengqiao/fengqiao/node/api"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/matter"
	"github.com/fengqiao/fengqiao/node/internal/core/policy"
)

// closedUnder makes an event under a version of its kind and takes it to its end.
func (b *testBox) closedUnder(version uint32) *domain.Record {
	b.t.Helper()
	ctx := context.Background()
	for _, k := range b.Ledger.Kinds.Embedded.Versions() {
		if k.Ref.ID != "event" || k.Ref.Version != version {
			continue
		}
		if err := b.Matters.Adopt(ctx, b.Ledger.OwnCaller(), k.Definition, string(k.Source)); err != nil {
			b.t.Fatal(err)
		}
		step, _ := matter.CreateStep(k.Definition, "register")
		d := &matter.Draft{Caller: b.people["duty"], Def: k.Definition, Ref: k.Ref, Step: step, Record: matter.NewRecordID()}
		if err := b.Matters.Parse(b.Ledger.Policy.Load(), d, nil,
			matter.Input{Fields: map[string]any{"title": "围墙挡住采光", "type": "01", "village": village}}); err != nil {
			b.t.Fatal(err)
		}
		r, err := b.Matters.SubmitOne(ctx, d)
		if err != nil {
			b.t.Fatal(err)
		}
		r = b.step("duty", r, "dispatch", matter.Input{Inputs: map[string]any{"to": township + "-S01"}})
		r = b.step("station", r, "sign", matter.Input{})
		r = b.step("station", r, "resolve", matter.Input{Fields: map[string]any{"result": "双方答应拆低"}})
		return b.step("duty", b.step("duty", r, "verify", matter.Input{}), "close", matter.Input{})
	}
	b.t.Fatalf("no event %d", version)
	return nil
}

// TestCalledBackAndNotSettled: a closed event goes back to who handled it, with
// a clock that begins now, also one that ended under an earlier version.
func TestCalledBackAndNotSettled(t *testing.T) {
	t.Parallel()
	b := newTestBox(t)
	newest, _, _ := b.Ledger.Policy.Load().Kind("event")
	for version := uint32(1); version <= newest.Version; version++ {
		r := b.closedUnder(version)
		if r.State != "closed" || r.Definition.Version != version {
			t.Fatalf("%s under %d", r.State, r.Definition.Version)
		}
		b.clock.advance(20 * 24 * time.Hour)
		offered := func() bool {
			v, err := b.Views.Page(b.people["duty"], r.ID)
			if err != nil {
				t.Fatal(err)
			}
			return slices.ContainsFunc(
				v.Actions,
				func(a api.Action) bool { return a.Step == "call_back" && a.Allowed && len(a.Inputs) == 1 },
			)
		}
		if !offered() {
			t.Errorf("%d: nobody can open it again", version)
		}
		if v, _ := b.Views.Page(b.people["station"], r.ID); slices.ContainsFunc(
			v.Actions,
			func(a api.Action) bool { return a.Step == "call_back" },
		) {
			t.Errorf("%d: the station opens it", version)
		}
		now := b.clock.now.Load()
		r = b.step("duty", r, "call_back", matter.Input{Inputs: map[string]any{"reason": "relapse"}, Note: "当事人说又砌高了"})
		under := map[bool]uint32{true: newest.Version, false: version}[version < 4] // which has the step itself
		if r.State != "in_progress" || r.Holder != township+"-S01" || r.Definition.Version != under || offered() {
			t.Errorf("%d: %s with %s under %d", version, r.State, r.Holder, r.Definition.Version)
		}
		clocks, err := b.Ledger.Deadlines(b.Ledger.Policy.Load(), newest, r)
		if err != nil {
			t.Fatal(err)
		}
		if !slices.ContainsFunc(clocks, func(d policy.Deadline) bool { return d.Clock == "handle" && d.IsRunning() && d.Due > now }) {
			t.Errorf("%d: no fresh clock: %+v", version, clocks)
		}
		b.step("station", r, "resolve", matter.Input{Fields: map[string]any{"result": "已拆到约定高度"}})
	}
	b.check()
}
