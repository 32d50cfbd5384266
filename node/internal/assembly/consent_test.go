package assembly

import (
	"context"
	"errors"
	"testing"
	"time"

	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/marks"
	"github.com/fengqiao/fengqiao/node/internal/core/matter"
	"github.com/fengqiao/fengqiao/node/internal/core/policy"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/lib/errs"
	"github.com/fengqiao/fengqiao/node/internal/testkit/fixture"
)

var byRequest = fixture.ByRequest

func (b *testBox) closed(title string) *domain.Record {
	b.t.Helper()
	return b.step("duty", b.report("duty", title), "file_only", matter.Input{})
}

func TestErasingTakesTwoAndAWeek(t *testing.T) {
	t.Parallel()
	b := newTestBox(t)
	ctx := context.Background()
	r := b.closed("误收的信息")
	b.deputy()
	b.step("leader", r, "erase", byRequest)
	if _, err := b.Matters.Step(ctx, b.people["leader"], r.ID, "erase", "", byRequest); !fixture.RefusedAs(err, "second_person") {
		t.Errorf("one person twice: %v", err)
	}
	b.clock.advance(2 * matter.ErasingWait)
	if b.afterWait(r).Erased {
		t.Fatal("one person alone erased it")
	}
	view, err := b.Views.Page(b.people["deputy"], r.ID)
	if err != nil || view.Erasing == nil || !view.Erasing.MayAgree || view.Erasing.AskedBy != "测试leader" || view.Erasing.Note != "本人申请" {
		t.Fatalf("%+v %v", view.Erasing, err)
	}
	b.step("deputy", r, "erase", byRequest)
	b.clock.advance(matter.ErasingWait - time.Minute)
	if b.afterWait(r).Erased {
		t.Fatal("erased before the week was over")
	}
	b.clock.advance(time.Minute)
	r = b.afterWait(r)
	if !r.Erased || len(r.Sealed) > 0 {
		t.Fatal("not erased when the week was over")
	}
}

func TestErasingIsStopped(t *testing.T) {
	t.Parallel()
	b := newTestBox(t)
	r := b.closed("不应清除")
	b.eraseBoth(r)
	if _, err := b.Matters.Step(context.Background(), b.people["duty"], r.ID, records.StepStopErasing, "", matter.Input{}); !errors.Is(
		err,
		errs.ErrForbidden,
	) {
		t.Errorf("who could not agree stops it: %v", err)
	}
	leader := b.people["leader"]
	leader.Key = "stop"
	for range 2 { // The second request repeats the first.
		if _, err := b.Matters.Step(t.Context(), leader, r.ID, records.StepStopErasing, "", matter.Input{Note: "还要用"}); err != nil {
			t.Fatal(err)
		}
	}
	b.clock.advance(2 * matter.ErasingWait)
	if b.afterWait(r).Erased {
		t.Fatal("erased although it was stopped")
	}
	b.step("deputy", r, "erase", byRequest) // anew, and again alone
	b.clock.advance(2 * matter.ErasingWait)
	if b.afterWait(r).Erased {
		t.Fatal("what was agreed to before counts again")
	}
	b.check()
}

// TestErasingIsRefused to whom the matter names, while it is open, and for a
// retention that runs.
func TestErasingIsRefused(t *testing.T) {
	t.Parallel()
	b := newTestBox(t)
	b.deputy()
	retention := matter.Input{Inputs: map[string]any{"reason": "retention"}, Note: "期满"}
	filed := b.closed("占道经营")
	atHisDoor := b.step("duty", b.report("duty", "路灯"), "amend",
		matter.Input{Fields: map[string]any{"place": "副镇长家门口"}, Inputs: map[string]any{"reason": "supplement"}})
	for name, c := range map[string]struct {
		r    *domain.Record
		in   matter.Input
		code string
	}{
		"open":          {b.report("duty", "路灯"), byRequest, "still_open"},
		"about oneself": {b.step("duty", atHisDoor, "file_only", matter.Input{}), byRequest, "concerned"},
		"kept":          {filed, retention, "kept"},
		"a mere note":   {filed, matter.Input{}, "unknown_field"},
	} {
		step := "erase"
		if c.in.Note == "" {
			step, c.in = "note", matter.Input{Note: "同意", Inputs: map[string]any{"step": "erase", "relation": string(marks.ErasingAgreed)}}
		}
		if _, err := b.Matters.Step(context.Background(), b.people["deputy"], c.r.ID, step, "", c.in); !fixture.RefusedAs(err, c.code) {
			t.Errorf("%s: %v", name, err)
		}
	}
	b.clock.advance(11 * 366 * 24 * time.Hour)
	b.step("deputy", filed, "erase", retention)
}

// TestErasingOutlastsWhatHappens to the box and to who agreed.
func TestErasingOutlastsWhatHappens(t *testing.T) {
	t.Parallel()
	b := newTestBox(t)
	r := b.closed("待清除")
	b.eraseBoth(r)
	if _, err := b.System.People.Disable(context.Background(), b.Matters.Technician(), b.people["deputy"].User, false); err != nil {
		t.Fatal(err)
	}
	b.clock.advance(matter.ErasingWait)
	if b.afterWait(r).Erased {
		t.Fatal("erased although the second person is disabled")
	}
	if view, err := b.Views.Page(b.people["leader"], r.ID); err != nil || view.Erasing == nil || view.Erasing.AgreedBy != "" {
		t.Fatalf("%+v %v", view.Erasing, err)
	}
	delete(b.people, "deputy")
	g := domain.Grant{Role: domain.RoleLeader, Organisation: township}
	third, _, err := b.System.People.CreateAccount(
		context.Background(),
		b.Matters.Technician(),
		policy.NewAccount{Username: "third01", Name: "镇长", Grants: []domain.Grant{g}},
	)
	if err != nil {
		t.Fatal(err)
	}
	b.people["third"] = policy.Caller{Subject: domain.Subject{User: third.ID, Grants: []domain.Grant{g}}, Lang: "zh"}
	b.step("third", r, "erase", byRequest)
	b.close()
	b.clock.advance(matter.ErasingWait + time.Hour) // the box is off when the week ends
	b.open()
	if b.afterWait(r).Erased {
		t.Fatal("erased at the start, when nobody could stop it")
	}
	b.clock.advance(matter.AfterAbsence)
	if !b.afterWait(r).Erased {
		t.Fatal("forgotten over a restart")
	}
}

// TestWhoHearsOfErasing: who may agree, who registered it, the auditor.
func TestWhoHearsOfErasing(t *testing.T) {
	t.Parallel()
	b := newTestBox(t)
	b.deputy()
	b.step("leader", b.closed("误收"), "erase", byRequest)
	auditor := policy.Caller{
		Subject: domain.Subject{User: b.people["grid"].User, Grants: []domain.Grant{{Role: domain.RoleAuditAdmin, Organisation: township}}},
		Lang:    "zh",
	}
	for name, c := range map[string]struct {
		who         policy.Caller
		hear, agree bool
	}{
		"who asked": {b.people["leader"], true, false}, "a second leader": {b.people["deputy"], true, true},
		"who registered it": {b.people["duty"], true, false}, "the auditor": {auditor, true, false},
		"anybody else": {b.people["cadre"], false, false},
	} {
		list, err := b.Views.Erasures(c.who)
		if err != nil || len(list.Items) == 1 != c.hear {
			t.Errorf("%s: %+v %v", name, list.Items, err)
			continue
		}
		if c.hear && (list.Items[0].Erasing.MayAgree != c.agree || list.Items[0].Erasing.Reason != "个人依法要求删除") {
			t.Errorf("%s: %+v", name, list.Items[0].Erasing)
		}
	}
	page, err := b.AuditPage(auditor, "erase_asked", "", 0, 0, "")
	if err != nil || len(page.Items) != 1 || page.Items[0].Reason != "个人依法要求删除" {
		t.Errorf("the audit: %+v %v", page.Items, err)
	}
}
