package duty_test

import (
	"context"
	"slices"
	"testing"

	"github.com/fengqiao/fengqiao/node/api"
	"github.com/fengqiao/fengqiao/node/internal/core/matter"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/testkit/apptest"
	"github.com/fengqiao/fengqiao/node/internal/testkit/fixture"
)

func TestHandoverIsMeasuredAndSignedByAnother(t *testing.T) {
	t.Parallel()
	b := apptest.New(t)
	ctx := context.Background()
	now := b.Time.Millis()
	shift, err := b.Create(
		ctx,
		b.People["duty"],
		"shift",
		"",
		matter.Input{Fields: map[string]any{"date": "2026-03-02", "slot": "day", "start": now - 1000, "end": now + 8*records.HourMilli,
			"leader": b.People["leader"].User.String(), "assigned": []string{b.People["duty"].User.String()}}},
	)
	if err != nil {
		t.Fatal(err)
	}
	if shift.State == "planned" {
		shift = b.Take("duty", shift, "go_on", matter.Input{})
	}
	if err := b.Matters.RaiseAlarm(ctx, matter.Alarm{Reason: "drill", Level: 2, Round: 1}); err != nil {
		t.Fatal(err)
	}
	if err := b.Ledger.Sync(ctx); err != nil {
		t.Fatal(err)
	}
	over := matter.Input{Fields: map[string]any{"open_items": int64(0), "open_alarms": int64(0), "equipment_ok": true, "summary": "无"}}
	if _, err := b.Step(ctx, b.People["duty"], shift.ID, "hand_over", "", over); !fixture.RefusedAs(err, "open_alarms: condition_not_met") {
		t.Fatalf("signed over while an alarm rings, by writing zero: %v", err)
	}
	list, err := b.Alarms(b.People["duty"])
	if err != nil || len(list.Items) != 1 {
		t.Fatal(list, err)
	}
	alarmRecord, err := b.Ledger.Record(matter.Alarm{Reason: "drill", Round: 1}.ID())
	if err != nil {
		t.Fatal(err)
	}
	b.Take("duty", alarmRecord, "acknowledge", matter.Input{})
	if err := b.Ledger.Sync(ctx); err != nil {
		t.Fatal(err)
	}
	urgent, err := b.Create(
		ctx,
		b.People["duty"],
		"event",
		"",
		matter.Input{Fields: map[string]any{"title": "山火", "type": b.FirstCode("event_type"), "urgency": "urgent"}},
	)
	if err != nil {
		t.Fatal(err)
	}
	shift = b.Take("duty", shift, "hand_over", over)
	if _, err := b.Step(ctx, b.People["leader"], shift.ID, "take_over", "",
		matter.Input{Inputs: map[string]any{"equipment_ok": true}}); !fixture.RefusedAs(err, "items: not_taken") {
		t.Fatalf("signed over a matter that was not taken over by name: %v", err)
	}
	if _, err := b.Step(ctx, b.People["duty"], shift.ID, "take_over", "",
		matter.Input{Inputs: map[string]any{"equipment_ok": true}}); !fixture.RefusedAs(err, "note: same_person") {
		t.Fatalf("the same person took over: %v", err)
	}
	next, err := b.Create(
		ctx,
		b.People["duty"],
		"shift",
		"",
		matter.Input{
			Fields: map[string]any{
				"date":     "2026-03-02",
				"slot":     "night",
				"start":    now + 8*records.HourMilli,
				"end":      now + 16*records.HourMilli,
				"leader":   b.People["leader"].User.String(),
				"assigned": []string{b.People["leader"].User.String()},
			},
		},
	)
	if err != nil {
		t.Fatal(err)
	}
	if err := b.Ledger.Sync(ctx); err != nil { // the roster was planned before
		t.Fatal(err)
	}
	b.Take("leader", shift, "take_over", matter.Input{Inputs: map[string]any{"equipment_ok": true, "items": []string{urgent.ID.String()}}})
	if err := b.Ledger.Sync(ctx); err != nil {
		t.Fatal(err)
	}
	on, err := b.Duty(b.People["duty"])
	if err != nil || on.Shift == nil || on.Shift.ID != next.ID.String() || on.Shift.State != "on" || on.Next != nil {
		t.Errorf("who took over early is not on duty: %+v %v", on, err)
	}
	near, err := b.Features.Duty.Near(b.People["duty"], urgent.ID)
	if err != nil || !slices.ContainsFunc(near.Items, func(p api.NearPerson) bool { return p.OnDuty }) {
		t.Errorf("who took over early cannot be sent: %+v %v", near, err)
	}
	if roster, err := b.Features.Duty.Roster(b.People["duty"], 0, 0); err != nil || len(roster.Items) != 2 {
		t.Errorf("the roster forgot who was on duty: %+v %v", roster, err)
	}
}
