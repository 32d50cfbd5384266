package view_test

import (
	"encoding/json"
	"maps"
	"strings"
	"testing"

	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/matter"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/testkit/apptest"
	"github.com/fengqiao/fengqiao/node/internal/testkit/fixture"
)

const laterCode = "z9"

// withLaterCodes registers an event whose type and source only a later release knows.
func withLaterCodes(b *apptest.Box) *domain.Record {
	b.T.Helper()
	in := matter.Input{Fields: map[string]any{"title": "路灯坏了", "content": "村口的路灯坏了", "village": fixture.Village}}
	later := map[string]any{"type": laterCode, "source": "later_source"}
	r, err := b.Matters.CreateWith(b.T.Context(), b.People["duty"], matter.NewRecordID(), "event", "register", in, later)
	fixture.Must(b.T, err)
	b.RunUntilIdle()
	return r
}

func TestAnUnknownCodeIsShownAsItIs(t *testing.T) {
	t.Parallel()
	b := apptest.New(t)
	r := withLaterCodes(b)
	page, err := b.View(b.People["duty"], r.ID)
	fixture.Must(t, err)
	paper, err := b.Paper(b.People["duty"], r.ID, "sheet")
	fixture.Must(t, err)
	figures, err := json.Marshal(apptest.Call[any](b, "leader", "getAnalysis", "kind=event", nil))
	fixture.Must(t, err)
	for where, text := range map[string]string{
		"page": page.Fields["type"].Text, "list": b.OwnQueue("duty")[0].TypeText, "paper": string(paper), "export": string(b.ExportCSV("event")),
		"figures": string(figures),
	} {
		if !strings.Contains(text, laterCode) {
			t.Errorf("the %s has %q", where, text)
		}
	}
}

func TestAnUnknownCodePassesOnlyWhereItStands(t *testing.T) {
	t.Parallel()
	b := apptest.New(t)
	r, other := withLaterCodes(b), b.NewEvent("duty", "井盖破损")
	amend := func(r *domain.Record, field, code string) error {
		in := matter.Input{Fields: map[string]any{"place": "村口", field: code}, Inputs: map[string]any{"reason": "supplement"}}
		_, err := b.Matters.Step(t.Context(), b.People["duty"], r.ID, "amend", "", in)
		return err
	}
	if err := amend(r, "type", laterCode); err != nil || b.MustRecord(r.ID).Text("type") != laterCode {
		t.Errorf("saving the form unchanged: %v", err)
	}
	for what, err := range map[string]error{
		"another code":   amend(r, "type", "z8"),
		"another table":  amend(r, "urgency", laterCode),
		"another record": amend(other, "type", laterCode),
	} {
		if !fixture.RefusedAs(err, "unknown_code") {
			t.Errorf("%s: %v", what, err)
		}
	}
	part := b.Take("duty", b.MustRecord(r.ID), records.ActionSplit, matter.Input{Inputs: map[string]any{"content": "垃圾没有人清运"}})
	if parts := records.Parts(b.MustRecord(r.ID)); len(parts) != 1 || b.MustRecord(parts[0]).Text("source") != "later_source" {
		t.Errorf("a part of it: %v of %+v", parts, part.Open)
	}
}

func TestReasonsOfAlarmsAreStoredAsTheBaselineReadsThem(t *testing.T) {
	t.Parallel()
	b := apptest.New(t)
	for reason, want := range map[string]struct {
		field, title string
		inputs       map[string]any
	}{
		records.ReasonDanger: {"manual", "可能有人遇险，请立即核实", map[string]any{"reason": "danger"}},
		"disk":               {"disk", "磁盘空间不足", nil},
	} {
		alarm := matter.Alarm{Reason: reason, Level: 2}
		fixture.Must(t, b.Matters.RaiseAlarm(t.Context(), alarm))
		r := b.MustRecord(alarm.ID())
		title, err := b.Views.For(b.People["duty"]).AlarmTitle(r)
		if err != nil || title != want.title || r.Text("reason") != want.field || !maps.Equal(r.Steps[0].Inputs, want.inputs) {
			t.Errorf("%s reads %q, and is stored as %v with %v: %v", reason, title, r.Open, r.Steps[0].Inputs, err)
		}
	}
	byHand := matter.Input{Fields: map[string]any{"reason": records.ReasonDanger, "level": 1}}
	if _, err := b.Matters.Create(t.Context(), b.People["duty"], records.KindAlarm, "", byHand); !fixture.RefusedAs(err, "unknown_code") {
		t.Errorf("a person gives a reason of the box: %v", err)
	}
}
