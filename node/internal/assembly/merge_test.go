package assembly

import (
	"context"
	"testing"
	"time"

	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/matter"
	"github.com/fengqiao/fengqiao/node/internal/testkit/fixture"
)

// TestMergeHasBothHalves: the parent takes the child's earlier deadline,
// undoing gives both back, and neither half stands alone.
func TestMergeHasBothHalves(t *testing.T) {
	t.Parallel()
	b := newTestBox(t)
	child := b.step("duty", b.report("duty", "先报的"), "accept", matter.Input{})
	b.clock.advance(26 * time.Hour)
	parent := b.step("duty", b.report("duty", "后报的"), "accept", matter.Input{})
	if err := b.Ledger.Sync(context.Background()); err != nil {
		t.Fatal(err)
	}
	v := b.Views.For(b.people["duty"])
	due := func(title string) int64 {
		t.Helper()
		r, err := b.Ledger.Record(parent.ID)
		if err != nil {
			t.Fatal(err)
		}
		def, _ := v.Policy.Definition(r.Definition)
		list, err := b.Ledger.Deadlines(v.Policy, def, r)
		if err != nil {
			t.Fatal(err)
		}
		for _, d := range list {
			if d.Clock == "handle" {
				return d.Due
			}
		}
		t.Fatal(title, "no clock")
		return 0
	}
	own := due("before")
	reason := firstCode(t, b, "merge_reason")
	if _, err := b.Matters.Step(context.Background(), b.people["duty"], child.ID, "merge_into", "",
		matter.Input{Inputs: map[string]any{"record": "没有这件", "reason": reason}}); !fixture.RefusedAs(err, "record: unknown_record") {
		t.Fatalf("merged into nothing: %v", err)
	}
	b.step("duty", child, "merge_into", matter.Input{Inputs: map[string]any{"record": parent.Number, "reason": reason}})
	merged, err := b.Ledger.Record(child.ID)
	if err != nil || !merged.Merged() {
		t.Fatal("the child has no parent", err)
	}
	if due("merged") >= own {
		t.Fatal("the earlier deadline does not count")
	}
	if p, _ := b.Ledger.Record(parent.ID); len(p.Children) != 1 {
		t.Fatal("the parent does not know its child")
	}
	if _, err := b.Matters.Step(context.Background(), b.people["duty"], child.ID, "resolve", "",
		matter.Input{Fields: map[string]any{"result": "x"}}); !fixture.RefusedAs(err, "record_merged") {
		t.Fatalf("worked on a merged record: %v", err)
	}
	b.check()
	b.step("duty", merged, "unmerge_from", matter.Input{Note: "不是同一件"})
	if due("undone") != own {
		t.Fatal("the parent keeps the child's deadline")
	}
	b.check()
}

// TestMergeByShortNumber: people say 222 and mean this year's.
func TestMergeByShortNumber(t *testing.T) {
	t.Parallel()
	for short, want := range map[string]string{"222": "枫事〔2026〕00222号", "00222": "枫事〔2026〕00222号", " ２２２号": "枫事〔2026〕00222号",
		"123456": "枫事〔2026〕123456号", "大桥": "", "": ""} {
		if got := matter.Beside("枫事〔2026〕00225号", short); got != want {
			t.Errorf("%q: %q, want %q", short, got, want)
		}
	}
	b := newTestBox(t)
	parent := b.step("duty", b.report("duty", "大桥开裂"), "accept", matter.Input{})
	child := b.step("duty", b.report("duty", "桥上有裂缝"), "accept", matter.Input{})
	if err := b.Ledger.Sync(context.Background()); err != nil {
		t.Fatal(err)
	}
	reason := firstCode(t, b, "merge_reason")
	for _, none := range []string{"", "9", "2"} { // 2 is the matter itself
		if _, err := b.Matters.Step(context.Background(), b.people["duty"], child.ID, "merge_into", "",
			matter.Input{Inputs: map[string]any{"record": none, "reason": reason}}); !fixture.RefusedAs(err, "record: unknown_record") {
			t.Errorf("merged into %q: %v", none, err)
		}
	}
	if child = b.step("duty", child, "merge_into",
		matter.Input{Inputs: map[string]any{"record": "1", "reason": reason}}); child.Parent != parent.ID {
		t.Errorf("merged into %v", child.Parent)
	}
}

// TestMergedIsAsUrgent: what was an emergency does not end under a lesser one.
func TestMergedIsAsUrgent(t *testing.T) {
	t.Parallel()
	b := newTestBox(t)
	urgent := func(title, urgency string) *domain.Record {
		r, err := b.Matters.Create(
			context.Background(),
			b.people["duty"],
			"event",
			"register",
			matter.Input{Fields: map[string]any{"title": title, "type": "01", "village": village, "urgency": urgency}},
		)
		if err != nil {
			t.Fatal(err)
		}
		return r
	}
	for _, c := range [][3]string{{"emergency", "urgent", "emergency"}, {"normal", "urgent", "urgent"},
		{"urgent", "emergency", "emergency"}} {
		child, parent := urgent("还有人在看水", c[0]), urgent("大桥进水", c[1])
		b.step(
			"duty",
			child,
			"merge_into",
			matter.Input{Inputs: map[string]any{"record": parent.ID.String(), "reason": firstCode(t, b, "merge_reason")}},
		)
		if r, err := b.Ledger.Record(parent.ID); err != nil || r.Text("urgency") != c[2] {
			t.Errorf("%v: %s %v", c, r.Text("urgency"), err)
		}
	}
	b.check()
}
