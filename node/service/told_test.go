package service

import (
	"context"
	"errors"
	"strings"
	"testing"
	"time"

	"github.com/fengqiao/fengqiao/node/internal/errs"
	"github.com/fengqiao/fengqiao/node/internal/matter"
	"github.com/fengqiao/fengqiao/node/internal/records"
)

// TestUnitToldByTelephone: what the desk told a unit by telephone ends its alarm
// and stands as what it is, and the unit may still sign for its task.
func TestUnitToldByTelephone(t *testing.T) {
	t.Parallel()
	b, ctx := newTestBox(t), context.Background()
	r := b.respond()
	b.clock.advance(6 * time.Minute)
	ringing := func() bool {
		t.Helper()
		if err := errors.Join(b.Supervise(ctx), b.Settled(ctx)); err != nil {
			t.Fatal(err)
		}
		list, err := b.Alarms(b.people["duty"])
		if err != nil {
			t.Fatal(err)
		}
		for _, a := range list.Items {
			if a.Reason == records.ReasonUnsigned && a.Unit == b.Policy.Load().Name(stationCode) {
				return true
			}
		}
		return false
	}
	if !ringing() {
		t.Fatal("nobody signed, and nothing rings")
	}
	call := func(unit string) matter.Input {
		return matter.Input{Inputs: map[string]any{"unit": unit}, Note: "王队长"}
	}
	var wrong *errs.InputError
	if _, err := b.Step(ctx, b.people["duty"], r.ID, "told", "", call(township+"-S09")); !errors.As(err, &wrong) {
		t.Errorf("a unit without the task: %v", err)
	}
	b.step("duty", r, "told", call(stationCode))
	if ringing() {
		t.Error("it knows, and the alarm rings on")
	}
	unit := func() (name string, signed int64) {
		t.Helper()
		seen, err := b.View(b.people["duty"], r.ID)
		if err != nil {
			t.Fatal(err)
		}
		return seen.Response.Tasks[0].Units[0].Name, seen.Response.Tasks[0].Units[0].SignedAt
	}
	if name, signed := unit(); !strings.Contains(name, "已电话通知") || signed != 0 {
		t.Errorf("%s, signed %d", name, signed)
	}
	b.step("station", r, "sign", matter.Input{Inputs: map[string]any{"item": int64(0)}})
	if name, signed := unit(); strings.Contains(name, "电话") || signed == 0 {
		t.Errorf("%s, signed %d", name, signed)
	}
	b.check()
}

// TestCrewToldByTelephone: the alarm over a silent crew ends when the desk has
// reached it, and the crew signs for the matter afterwards.
func TestCrewToldByTelephone(t *testing.T) {
	t.Parallel()
	b := newTestBox(t)
	r := b.emergency()
	b.clock.advance(time.Minute)
	r = b.step("duty", r, "accept", matter.Input{})
	r = b.step("duty", r, "dispatch", matter.Input{Inputs: map[string]any{"to": township + "-S01"}})
	if b.later(6 * time.Minute); b.ringing("red_card") != 1 {
		t.Fatal("nobody signed, and nothing rings")
	}
	b.clock.advance(time.Second)
	r = b.step("duty", r, "told", matter.Input{Note: "王队长"})
	if b.later(time.Minute); b.ringing("red_card") != 0 {
		t.Error("it knows, and the alarm rings on")
	}
	seen, err := b.View(b.people["duty"], r.ID)
	if err != nil || seen.Dispatch == nil || !strings.Contains(seen.Dispatch.To, "已电话通知") || seen.Dispatch.SignedAt != 0 {
		t.Errorf("%+v %v", seen.Dispatch, err)
	}
	if r = b.step("station", r, "sign", matter.Input{}); r.State != "in_progress" {
		t.Errorf("signed, and %s", r.State)
	}
	b.check()
}
