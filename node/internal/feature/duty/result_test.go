package duty_test

import (
	"slices"
	"testing"

	"github.com/fengqiao/fengqiao/node/api"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/lookup"
	"github.com/fengqiao/fengqiao/node/internal/core/matter"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/testkit/apptest"
	"github.com/fengqiao/fengqiao/node/internal/testkit/fixture"
)

func withStation(b *apptest.Box) *domain.Record {
	b.T.Helper()
	r := b.Take("duty", b.NewEvent("grid", "路灯不亮"), "accept", matter.Input{})
	return b.Take("duty", r, "dispatch", matter.Input{Inputs: map[string]any{"to": fixture.Station}})
}

func resultThen(then string) matter.Input {
	return matter.Input{Fields: map[string]any{"result": "已修好"}, Inputs: map[string]any{"then": then}}
}

func offersClosing(b *apptest.Box, who string, r *domain.Record) bool {
	b.T.Helper()
	page, err := b.View(b.People[who], r.ID)
	fixture.Must(b.T, err)
	return slices.ContainsFunc(page.Actions, func(a api.Action) bool {
		return slices.ContainsFunc(a.Asks, func(ask api.Ask) bool { return ask.Key == "then" })
	})
}

func TestATelephonedResultIsCheckedAndClosedInOneForm(t *testing.T) {
	t.Parallel()
	b := apptest.New(t)
	r := withStation(b)
	if !offersClosing(b, "duty", r) || offersClosing(b, "station", r) {
		t.Fatal("the desk, and only the desk, should be offered to close")
	}
	duty := b.People["duty"]
	duty.Key = "the-same-request"
	for range 2 {
		_, err := b.Step(t.Context(), duty, r.ID, "resolve", lookup.Version(r), resultThen("close"))
		fixture.Must(t, err)
	}
	after := b.MustRecord(r.ID)
	var steps []string
	for _, e := range after.Steps[len(r.Steps):] {
		steps = append(steps, e.Step)
	}
	def, _ := b.Ledger.Policy.Load().Definition(after.Definition)
	if unit := records.ActedFor(def, after, records.LastStep(after, "resolve")); after.State != "closed" || unit != fixture.Station ||
		!slices.Equal(steps, []string{"resolve", "verify", "close"}) {
		t.Fatalf("it is %s after %v, and the result is that of %q", after.State, steps, unit)
	}
	if waits := b.Take("duty", withStation(b), "resolve", resultThen("wait")); waits.State != "resolved" {
		t.Fatalf("a result that is checked later left it %s", waits.State)
	}
	b.Verify()
}

func TestAUnitsResultIsCheckedAndClosedInOneForm(t *testing.T) {
	t.Parallel()
	b := apptest.New(t)
	resolved := func() *domain.Record {
		return b.Take("station", withStation(b), "resolve", matter.Input{Fields: map[string]any{"result": "已修好"}})
	}
	then := func(choice string) matter.Input { return matter.Input{Inputs: map[string]any{"then": choice}} }
	r := resolved()
	if !offersClosing(b, "duty", r) || offersClosing(b, "grid", r) {
		t.Fatal("the desk, and not the reporter who may also verify, should be offered to close")
	}
	_, err := b.Step(t.Context(), b.People["grid"], r.ID, "verify", "", then("close"))
	if err == nil || b.MustRecord(r.ID).State != "resolved" {
		t.Fatalf("the reporter's closing: %v, and it is %s", err, b.MustRecord(r.ID).State)
	}
	if after := b.Take("duty", r, "verify", then("close")); after.State != "closed" || len(after.Steps) != len(r.Steps)+2 {
		t.Fatalf("it is %s after %d steps", after.State, len(after.Steps)-len(r.Steps))
	}
	if waits := b.Take("duty", resolved(), "verify", then("wait")); waits.State != "verified" {
		t.Fatalf("a result that is closed later left it %s", waits.State)
	}
	b.Verify()
}

func TestWhatCannotBeClosedTakesNoneOfTheThreeSteps(t *testing.T) {
	t.Parallel()
	b := apptest.New(t)
	helped := b.Take("duty", withStation(b), "assist", matter.Input{Inputs: map[string]any{"targets": []any{fixture.Village}}, Note: "请协助"})
	if offersClosing(b, "duty", helped) {
		t.Error("closing is offered while a helper has not answered")
	}
	for who, r := range map[string]*domain.Record{"duty": helped, "station": withStation(b)} {
		if _, err := b.Step(t.Context(), b.People[who], r.ID, "resolve", "", resultThen("close")); err == nil ||
			b.MustRecord(r.ID).State != "dispatched" {
			t.Errorf("%s: %v, and it is %s", who, err, b.MustRecord(r.ID).State)
		}
	}
}
