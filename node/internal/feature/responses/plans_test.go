package responses_test

import (
	"context"
	"errors"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/fengqiao/fengqiao/node/api"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/app"
	"github.com/fengqiao/fengqiao/node/internal/core/catalog"
	"github.com/fengqiao/fengqiao/node/internal/core/matter"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/lib/errs"
	"github.com/fengqiao/fengqiao/node/internal/model/incident"
	"github.com/fengqiao/fengqiao/node/internal/testkit/apptest"
	"github.com/fengqiao/fengqiao/node/internal/testkit/fixture"
)

// TestOwnPlans: the newest plan of the tenant goes before the proposal of the
// release, and withdrawn the one before it counts again.
func TestOwnPlans(t *testing.T) {
	t.Parallel()
	b := apptest.New(t)
	flood := func() catalog.Plan {
		t.Helper()
		plans, err := incident.Of(app.New(b.Views)).Plans()
		if err != nil || len(plans) < 2 {
			t.Fatalf("%+v %v", plans, err)
		}
		return plans[slices.IndexFunc(plans, func(p catalog.Plan) bool { return p.ID == "flood" })]
	}
	proposed := flood()
	adopt := func(task string) matter.Input {
		b.Advance(time.Minute)
		return matter.Input{
			Fields: map[string]any{
				"plan":             "flood",
				"actions/0/task":   task,
				"actions/0/who":    "值班员",
				"actions/0/within": int64(20),
				"actions/0/from":   "3",
			},
		}
	}
	if _, err := b.Create(context.Background(), b.People["duty"], records.KindPlan, "", adopt("打开水闸")); !errors.Is(err, errs.ErrForbidden) {
		t.Errorf("a duty officer changed the plan: %v", err)
	}
	for _, task := range []string{"打开水闸", "转移低洼处住户"} {
		r, err := b.Create(context.Background(), b.People["leader"], records.KindPlan, "", adopt(task))
		if err != nil {
			t.Fatalf("%v %+v", err, err)
		}
		if p := flood(); !p.Own || len(p.Actions) != 1 ||
			p.Actions[0] != (catalog.PlanAction{Task: task, Who: "值班员", Within: 20, From: 3}) {
			t.Errorf("%+v", p)
		}
		if task != "打开水闸" {
			b.Take("leader", r, "withdraw", matter.Input{})
		}
	}
	if p := flood(); p.Actions[0].Task != "打开水闸" || len(proposed.Actions) < 2 || proposed.Own {
		t.Errorf("after withdrawing the newest: %+v", p)
	}
	if _, err := b.Create(context.Background(), b.People["leader"], records.KindPlan, "",
		matter.Input{Fields: map[string]any{"plan": "flood"}}); !fixture.RefusedAs(err, "actions: condition_not_met") {
		t.Errorf("a plan without actions: %v", err)
	}
}

// TestOwnPlanTypes: a leader adds a type that no release knows; responses take it
// by its name while it is in force, and no other name.
func TestOwnPlanTypes(t *testing.T) {
	t.Parallel()
	b := apptest.New(t)
	ctx := context.Background()
	const dam = "水库溃坝预案"
	start := func() (*domain.Record, error) {
		return b.Create(ctx, b.People["duty"], records.KindIncident, "", matter.Input{Fields: map[string]any{
			"title": "枫源水库漫坝", "plan": dam, "level": "2"}})
	}
	if _, err := start(); !fixture.RefusedAs(err, "plan: unknown_code") {
		t.Errorf("a response under a plan that nobody has: %v", err)
	}
	adopt := func(name string) (*domain.Record, error) {
		return b.Create(ctx, b.People["leader"], records.KindPlan, "", matter.Input{Fields: map[string]any{
			"plan": name, "actions/0/task": "下游各村撤到高处", "actions/0/who": "村", "actions/0/within": int64(10), "actions/0/from": "4"}})
	}
	if _, err := adopt(strings.Repeat("长", 31)); !fixture.RefusedAs(err, "plan: unknown_code") {
		t.Errorf("a name that fits nowhere: %v", err)
	}
	plan, err := adopt(dam)
	if err != nil {
		t.Fatal(err)
	}
	r, err := start()
	if err != nil {
		t.Fatal(err)
	}
	c, err := b.Catalogue()
	if err != nil || !slices.ContainsFunc(c.Tables[incident.TablePlans],
		func(o api.Option) bool { return o.Code == dam && o.Initials != "" }) ||
		!slices.ContainsFunc(c.Plans, func(p any) bool { return p.(catalog.Plan).ID == dam }) {
		t.Errorf("it cannot be chosen: %+v %v", c.Tables[incident.TablePlans], err)
	}
	if seen, err := b.View(b.People["leader"], r.ID); err != nil || !strings.Contains(seen.Heading, dam) {
		t.Errorf("%q %v", seen.Heading, err)
	}
	b.Take("leader", plan, "withdraw", matter.Input{})
	if _, err := start(); !fixture.RefusedAs(err, "plan: unknown_code") {
		t.Errorf("a response under a plan that was withdrawn: %v", err)
	}
}
