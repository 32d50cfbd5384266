package assembly

import (
	"context"
	"errors"
	"testing"

	"github.com/fengqiao/fengqiao/node/internal/core/ledger"
	"github.com/fengqiao/fengqiao/node/internal/core/matter"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/lib/errs"
	"github.com/fengqiao/fengqiao/node/internal/testkit/fixture"
)

// TestEscalationOpensAnEvent: the risk of violence reaches the police as an
// event, in the same breath and linked both ways; repeated with the same
// key there is still one.
func TestEscalationOpensAnEvent(t *testing.T) {
	t.Parallel()
	b := newTestBox(t)
	ctx := context.Background()
	r := b.newCase(nil)
	caller := b.people["mediator"]
	caller.Key = "escalate-1"
	in := matter.Input{Note: "双方扬言动手", Fields: map[string]any{"warning": "1"}}
	for range 2 {
		after, err := b.Matters.Step(ctx, caller, r.ID, "escalate", "", in)
		if err != nil {
			t.Fatalf("%v %+v", err, err)
		}
		r = after
	}
	if r.Open["escalated"] != true || len(r.Links) != 1 || r.Links[0].Relation != "causes" {
		t.Fatalf("escalated %v, links %v", r.Open["escalated"], r.Links)
	}
	event, err := b.Ledger.Record(r.Links[0].Record)
	if err != nil {
		t.Fatal(err)
	}
	if event.Definition.ID != "event" || event.State != "reported" || event.Holder != township || event.Number == "" ||
		event.Text("urgency") != "urgent" ||
		event.Text("village") != village || event.Text("warning") != "1" ||
		event.Text("dispute_type") != "0201" {
		t.Errorf("the event is %s %s at %s: %v", event.Definition.ID, event.State, event.Holder, event.Open)
	}
	if len(event.Links) != 1 || event.Links[0].Record != r.ID || event.Links[0].Relation != "follows" {
		t.Errorf("links of the event %v", event.Links)
	}
	view, err := b.Views.Page(b.people["duty"], event.ID)
	if err != nil || view.Fields["content"].V != "双方扬言动手" {
		t.Errorf("content %v, %v", view.Fields["content"], err)
	}
	b.check()
}

// TestOpeningsSuitTheirKinds: what a kind of the release opens can be
// written, which no validator of one kind alone can see.
func TestOpeningsSuitTheirKinds(t *testing.T) {
	t.Parallel()
	b := newTestBox(t)
	n := 0
	for _, def := range b.Ledger.Policy.Load().Kinds() {
		for i := range def.Steps {
			step := &def.Steps[i]
			if step.Opens == nil {
				continue
			}
			n++
			other, _, ok := b.Ledger.Policy.Load().Kind(step.Opens.Kind)
			if !ok {
				t.Errorf("%s.%s opens the unknown kind %s", def.ID, step.ID, step.Opens.Kind)
				continue
			}
			for field, source := range step.Opens.Copy {
				to, okTo := other.FieldAt(field)
				from, okFrom := def.FieldAt(source)
				translated := step.Opens.Codes[field]
				if !okTo || !okFrom || to.Type != from.Type || to.Table != from.Table && translated == nil {
					t.Errorf("%s.%s copies %s to %s.%s", def.ID, step.ID, source, other.ID, field)
					continue
				}
				for was, code := range translated {
					if !b.Ledger.Kinds.Embedded.HasCode(def, from.Table, was) || !b.Ledger.Kinds.Embedded.HasCode(other, to.Table, code) {
						t.Errorf("%s.%s translates %s %s to %s, and one of them is no code", def.ID, step.ID, source, was, code)
					}
				}
			}
		}
	}
	if n == 0 {
		t.Fatal("no step opens another matter")
	}
}

func TestDifferentKindsAreNotMerged(t *testing.T) {
	t.Parallel()
	b := newTestBox(t)
	event := b.step("duty", b.report("duty", "同一件事"), "accept", matter.Input{})
	hazard, err := b.Matters.Create(
		context.Background(),
		b.people["duty"],
		"hazard",
		"",
		matter.Input{Fields: map[string]any{"title": "同一件事", "type": "fire", "grade": "general", "village": village}},
	)
	if err != nil {
		t.Fatal(err)
	}
	var wrong *errs.InputError
	_, err = b.Matters.Step(
		context.Background(),
		b.people["duty"],
		event.ID,
		"merge_into",
		"",
		matter.Input{Inputs: map[string]any{"record": hazard.ID.String(), "reason": "same_matter"}},
	)
	if !errors.As(err, &wrong) || wrong.Fields[0].Code != "other_kind" {
		t.Fatalf("merged into another kind: %v", err)
	}
}

// TestNewCalendarMovesDueTimes: the lists follow in the background.
func TestNewCalendarMovesDueTimes(t *testing.T) {
	t.Parallel()
	b := newTestBox(t)
	ctx := context.Background()
	r := b.step("duty", b.report("duty", "路灯"), "accept", matter.Input{})
	due := func() int64 {
		t.Helper()
		def, _ := b.Ledger.Policy.Load().Definition(r.Definition)
		list, err := b.Ledger.Deadlines(b.Ledger.Policy.Load(), def, r)
		if err != nil {
			t.Fatal(err)
		}
		for _, d := range list {
			if d.Clock == "handle" {
				return d.Due
			}
		}
		t.Fatal("no clock")
		return 0
	}
	listed := func() int64 {
		t.Helper()
		if err := b.Ledger.Sync(ctx); err != nil {
			t.Fatal(err)
		}
		hits, err := b.Ledger.Store.Scan(records.KeyOf("o", township, "event"), nil, false, 10)
		if err != nil || len(hits) != 1 {
			t.Fatal(hits, err)
		}
		return ledger.DueOfKey(hits[0].Key)
	}
	before := due()
	if listed() != before {
		t.Fatal("the list has another due time")
	}
	for _, days := range []string{`{"date":"2026-03-04","name":"演练","isOffDay":true}`,
		`{"date":"2026-03-07","name":"调休","isOffDay":false}`} {
		if err := b.Features.Calendar.ImportCalendar(ctx, b.Matters.Technician(),
			[]byte(`{"year":2026,"papers":[],"days":[`+days+`]}`)); err != nil {
			t.Fatal(err)
		}
		now := due()
		if now == before {
			t.Fatal("the calendar moved nothing")
		}
		b.Ledger.Flow.Deriving.Lock() // The import holds it until it has derived the due times again.
		got := listed()
		b.Ledger.Flow.Deriving.Unlock()
		if got != now {
			t.Fatalf("listed %d, due %d", got, now)
		}
		b.check()
	}
}

// TestManualCardAfterRedIsRefused, as in the provincial system.
func TestManualCardAfterRedIsRefused(t *testing.T) {
	t.Parallel()
	b := newTestBox(t)
	r := b.step("duty", b.report("duty", "超期"), "accept", matter.Input{})
	card := func(colour string) error {
		_, err := b.Matters.Step(
			context.Background(),
			b.people["duty"],
			r.ID,
			"card",
			"",
			matter.Input{Inputs: map[string]any{"clock": "handle", "round": 1, "colour": colour, "reason": "important"}},
		)
		return err
	}
	if err := card("red"); err != nil {
		t.Fatal(err)
	}
	if err := card("yellow"); !fixture.RefusedAs(err, "colour: red_card") {
		t.Fatalf("a yellow card after the red one: %v", err)
	}
}

// TestAmendedTypeMovesTheStatisticsType unless a person chose it.
func TestAmendedTypeMovesTheStatisticsType(t *testing.T) {
	t.Parallel()
	b := newTestBox(t)
	r := b.newCase(nil)
	r = b.step("mediator", r, "amend", matter.Input{Fields: map[string]any{"type": "0101"}, Inputs: map[string]any{"reason": "typo"}})
	if r.Text(matter.FieldMOJ) != "01" {
		t.Errorf("statistics type %q", r.Text(matter.FieldMOJ))
	}
	r = b.step(
		"mediator",
		r,
		"amend",
		matter.Input{Fields: map[string]any{"type": "0201", "moj_type": "03"}, Inputs: map[string]any{"reason": "typo"}},
	)
	if r.Text(matter.FieldMOJ) != "03" {
		t.Errorf("statistics type %q", r.Text(matter.FieldMOJ))
	}
}

// TestBadExtensionIsRefusedInWords: what is no limit never reaches a clock.
func TestBadExtensionIsRefusedInWords(t *testing.T) {
	t.Parallel()
	b := newTestBox(t)
	r := b.step("duty", b.report("duty", "延期"), "accept", matter.Input{})
	var wrong *errs.InputError
	_, err := b.Matters.Step(
		context.Background(),
		b.people["duty"],
		r.ID,
		"ask_extension",
		"",
		matter.Input{Inputs: map[string]any{"clock": "handle", "limit": "三天", "reason": "complex"}},
	)
	if !errors.As(err, &wrong) || wrong.Fields[0].Path != "limit" {
		t.Fatalf("%v", err)
	}
}

// TestReturnedTwiceIsDifficult: the desk hears of what nobody will take.
func TestReturnedTwiceIsDifficult(t *testing.T) {
	t.Parallel()
	b := newTestBox(t)
	r := b.step("duty", b.report("duty", "没人管的事"), "accept", matter.Input{})
	for i := range 2 {
		if alarms, err := b.Views.Alarms(b.people["duty"]); err != nil || len(alarms.Items) != 0 {
			t.Fatal(i, alarms, err)
		}
		r = b.step("duty", r, "dispatch", matter.Input{Inputs: map[string]any{"to": township + "-S01"}})
		r = b.step("station", r, "return", matter.Input{Inputs: map[string]any{"reason": "not_ours"}, Note: "不归我管"})
	}
	if err := b.Ledger.Sync(context.Background()); err != nil {
		t.Fatal(err)
	}
	alarms, err := b.Views.Alarms(b.people["duty"])
	if err != nil || len(alarms.Items) != 1 || alarms.Items[0].Reason != "difficult" {
		t.Fatal(alarms, err)
	}
}
