package assembly

import (
	"context"
	"errors"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/lookup"
	"github.com/fengqiao/fengqiao/node/internal/core/matter"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/lib/errs"
	"github.com/fengqiao/fengqiao/node/internal/testkit/fixture"
)

// TestClosedMatterIsCorrected by those who worked on it, with a reason; the value
// before stays in the timeline, state and clocks as they were. Neighbours of the
// first level read it.
func TestClosedMatterIsCorrected(t *testing.T) {
	t.Parallel()
	b := newTestBox(t)
	b.withPetitionOfficer()
	ctx := context.Background()
	r := b.closed("路灯")
	before := r
	view := func(who string) []string {
		t.Helper()
		v, err := b.Views.Page(b.people[who], r.ID)
		if err != nil {
			t.Fatal(err)
		}
		var steps []string
		for _, a := range v.Actions {
			steps = append(steps, a.Step)
		}
		return steps
	}
	if !slices.Contains(view("duty"), matter.StepCorrect) || slices.Contains(view("leader"), matter.StepCorrect) {
		t.Errorf("offered to duty: %v, to the leader: %v", view("duty"), view("leader"))
	}
	in := matter.Input{
		Fields: map[string]any{"people/0/phone": "13900005678", "type": "02"},
		Inputs: map[string]any{"reason": "request"},
		Note:   "本人来电",
	}
	duty := b.people["duty"]
	duty.Key = "again"
	for range 2 { // the second is the first again
		var err error
		if r, err = b.Matters.Step(ctx, duty, r.ID, matter.StepCorrect, lookup.Version(before), in); err != nil {
			t.Fatalf("%v %+v", err, err)
		}
	}
	if r.State != before.State || r.Holder != before.Holder || len(r.Clocks) != len(before.Clocks) || len(r.Steps) != len(before.Steps)+1 ||
		r.Text("type") != "02" {
		t.Errorf("%s, %d steps, %d clocks", r.State, len(r.Steps), len(r.Clocks))
	}
	if last := r.Steps[len(r.Steps)-1]; last.Effect != domain.Restate || last.Actor.Role != domain.RoleBox ||
		r.Definition != before.Definition {
		t.Errorf("%+v", last)
	}
	v, err := b.Views.Page(b.people["duty"], r.ID)
	if err != nil {
		t.Fatal(err)
	}
	last := v.Timeline[len(v.Timeline)-1]
	if last.Title != "办结后更正" || last.Actor.Name != "测试duty" || last.Inputs["reason"].Text != "当事人要求更正" || last.Note == nil ||
		last.Note.V != "本人来电" ||
		len(last.Changed) != 2 || last.Changed[0].Before == nil ||
		last.Changed[1].Before == nil {
		t.Errorf("%+v", last)
	}
	now, _ := b.clock.Now()
	for _, paper := range []string{"sheet"} {
		page, err := b.Features.Papers.Paper(b.people["duty"], r.ID, paper)
		if err != nil || !strings.Contains(string(page), "内容已于"+records.ChineseDate(now)+"更正") {
			t.Errorf("%s: %v\n%s", paper, err, page)
		}
	}
	for refusal, wrong := range map[string]matter.Input{
		"reason: required": {Fields: map[string]any{"type": "01"}},
		"fields: nothing":  {Inputs: in.Inputs},
		"x: unknown_field": {Fields: map[string]any{"x": 1}, Inputs: in.Inputs},
	} {
		if _, err := b.Matters.Step(ctx, b.people["duty"], r.ID, matter.StepCorrect, "", wrong); !fixture.RefusedAs(err, refusal) {
			t.Errorf("%v, want %s", err, refusal)
		}
	}
	if _, err := b.Matters.Step(ctx, b.people["grid"], r.ID, matter.StepCorrect, "", in); !errors.Is(err, errs.ErrNotFound) {
		t.Errorf("a grid member corrects it: %v", err)
	}
	b.check()
}

// TestArchivedMatterIsCorrected by those who may open the archive, and a matter
// that is still worked on by its own step alone.
func TestArchivedMatterIsCorrected(t *testing.T) {
	t.Parallel()
	b := newTestBox(t)
	ctx := context.Background()
	in := matter.Input{Fields: map[string]any{"title": "村口路灯"}, Inputs: map[string]any{"reason": "typo"}}
	if _, err := b.Matters.Step(ctx, b.people["duty"], b.report("duty", "路灯").ID, matter.StepCorrect, "", in); !errors.Is(err,
		errs.ErrForbidden) {
		t.Errorf("an open matter: %v", err)
	}
	r := b.closed("路灯")
	r = b.step("duty", r, "archive", matter.Input{Fields: map[string]any{"retention": "y10"}})
	b.clock.advance(time.Hour)
	for who, refusal := range map[string]error{"station": errs.ErrNotFound, "cadre": errs.ErrNotFound, "leader": nil, "duty": nil} {
		if _, err := b.Matters.Step(ctx, b.people[who], r.ID, matter.StepCorrect, "", in); !errors.Is(err, refusal) {
			t.Errorf("%s: %v", who, err)
		}
	}
	b.check()
}

func TestCorrectedUrgencyRaisesNoAlarm(t *testing.T) {
	t.Parallel()
	b := newTestBox(t)
	in := matter.Input{Fields: map[string]any{"urgency": records.UrgencyEmergency}, Inputs: map[string]any{"reason": "request"}, Note: "录错了"}
	if r := b.step("duty", b.closed("路灯"), matter.StepCorrect, in); !records.IsEmergency(r) {
		t.Fatalf("the urgency is %s", r.Text("urgency"))
	}
	if alarms, err := b.Views.Alarms(b.people["duty"]); err != nil || len(alarms.Items) > 0 {
		t.Errorf("%+v, %v", alarms.Items, err)
	}
}
