package matter_test

import (
	"encoding/json"
	"errors"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/api"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/matter"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/lib/errs"
	"github.com/fengqiao/fengqiao/node/internal/testkit/apptest"
	"github.com/fengqiao/fengqiao/node/internal/testkit/fixture"
)

type values = map[string]any

func township(t *testing.T, level uint16, without ...string) *apptest.Box {
	spec := fixture.Township()
	spec.Level = level
	for _, name := range without {
		delete(spec.Accounts, name)
	}
	return apptest.NewFrom(t, time.Date(2026, 3, 2, 9, 0, 0, 0, records.Local), spec)
}

func to(unit string) matter.Input { return matter.Input{Inputs: values{"to": unit}} }

func dispatched(b *apptest.Box, unit string, fields values) *domain.Record {
	fields["title"], fields["type"], fields["village"] = "水渠漏水", "01", fixture.Village
	return b.Take("duty", b.MustCreate("duty", "event", "register", fields), "dispatch", to(unit))
}

func pageOf(b *apptest.Box, who string, r *domain.Record) api.Record {
	page, err := b.View(b.People[who], r.ID)
	if err != nil {
		b.T.Fatal(err)
	}
	return page
}

func actionOf(b *apptest.Box, who string, r *domain.Record, step string) api.Action {
	for _, a := range pageOf(b, who, r).Actions {
		if a.Step == step {
			return a
		}
	}
	return api.Action{}
}

var repaired = matter.Input{Fields: values{"result": "已修好"}}

func TestAUnitsEarlierTimeDoesNotMakeTheDeskLate(t *testing.T) {
	t.Parallel()
	b := township(t, envelope.Level)
	r, began := dispatched(b, fixture.Station, values{}), b.Time.Millis()
	b.Advance(20 * 24 * time.Hour)
	r = b.Take("station", b.MustRecord(r.ID), "resolve", matter.Input{Fields: repaired.Fields, Inputs: values{"start": began + 1000}})
	page := pageOf(b, "duty", r)
	verify := page.Clocks[slices.IndexFunc(page.Clocks, func(c api.Clock) bool { return c.ID == "verify" })]
	if told := page.Timeline[len(page.Timeline)-1].HappenedAt; verify.DueAt <= b.Time.Millis() || told != began+1000 {
		t.Errorf("the desk's clock is %+v, and the result is dated %d", verify, told)
	}
}

func TestDeskRecordsForAUnitWithoutAccounts(t *testing.T) {
	t.Parallel()
	b := township(t, envelope.Level, "station", "grid", "cadre", "mediator", "leader")
	for _, fields := range []values{{"urgency": "emergency"}, {"restricted": "domestic_violence"}} {
		r := dispatched(b, fixture.Station, fields)
		for _, step := range []string{"sign", "arrive", "resolve"} {
			if a := actionOf(b, "duty", r, step); !a.Allowed || a.For != "司法所" {
				t.Fatalf("%v: %s is offered as %+v", fields, step, a)
			}
			r = b.Take("duty", r, step, map[string]matter.Input{"resolve": repaired}[step])
		}
		r = b.Take("duty", b.Take("duty", r, "verify", matter.Input{}), "close", matter.Input{})
		var recorded []string
		for _, e := range pageOf(b, "duty", r).Timeline {
			if e.For == "司法所" && e.Actor.Name == "测试duty" {
				recorded = append(recorded, e.Step)
			}
		}
		if !slices.Equal(recorded, []string{"sign", "arrive", "resolve"}) {
			t.Errorf("%v: the history has %v as recorded for the unit", fields, recorded)
		}
	}
	r := b.Take("duty", dispatched(b, fixture.Station, values{}), "take_back", matter.Input{Note: "派错了"})
	if r.Holder != r.Custodian || r.ClockRunning("sign") || pageOf(b, "duty", r).Dispatch != nil ||
		actionOf(b, "duty", r, "resolve").For != "" {
		t.Errorf("the matter is not back at the desk: %s with %s", r.State, r.Holder)
	}
}

func TestDeskLeavesARestrictedMatterToAUnitWithAccounts(t *testing.T) {
	t.Parallel()
	b := township(t, envelope.Level, "station")
	r := b.Take("duty", dispatched(b, fixture.Station, values{"restricted": "minor"}), "dispatch", to(fixture.Village))
	if sight := pageOf(b, "duty", r).Sight; sight != "summary" {
		t.Errorf("the desk has the sight %q", sight)
	}
}

func TestOpenMattersFollowToLevelFour(t *testing.T) {
	t.Parallel()
	b := township(t, 3)
	byTelephone, offline := dispatched(b, fixture.Station, values{}), dispatched(b, fixture.Station, values{})
	if b.Advance(11 * time.Minute); b.MustRecord(offline.ID).LastA != offline.LastA {
		t.Fatal("a matter moved before the level was raised")
	}
	if err := b.Matters.RaiseLevel(t.Context(), 4); err != nil {
		t.Fatal(err)
	}
	b.Advance(11 * time.Minute)
	if r := b.Take("duty", b.MustRecord(byTelephone.ID), "resolve", repaired); r.ClockRunning("sign") || r.ClockRunning("handle") {
		t.Error("a clock of the unit runs after its result")
	}
	b.Take("station", offline, "sign", matter.Input{}) // A phone still has the version from before.
}

func TestUnitCannotChangeWhatItIsMeasuredBy(t *testing.T) {
	t.Parallel()
	b := township(t, 3)
	refused := func(who string, r *domain.Record, step string, in matter.Input) {
		t.Helper()
		var wrong *errs.InputError
		if _, err := b.Step(t.Context(), b.People[who], r.ID, step, "", in); !errors.As(err, &wrong) || wrong.Fields[0].Code != "measured_by" {
			t.Errorf("%s %v by %s: %v", step, in.Fields, who, err)
		}
	}
	typo := func(fields values) matter.Input {
		return matter.Input{Fields: fields, Inputs: values{"reason": "typo"}}
	}
	r := b.Take("cadre", dispatched(b, fixture.Village, values{"urgency": "urgent", "source": "phone"}), "sign", matter.Input{})
	locked := actionOf(b, "cadre", r, "amend").Locked
	for key, value := range (values{"urgency": "low", "rating": "satisfied", "rating_text": "很好", "source": nil, "village": nil,
		"external_due": float64(b.Time.Millis() + 9e8)}) {
		if refused("cadre", r, "amend", typo(values{key: value})); slices.Contains(locked, key) == (key == "urgency") {
			t.Errorf("the page locks %v, which is wrong about %s", locked, key)
		}
	}
	refused("cadre", r, "amend", typo(values{"urgency": nil}))
	r = b.Take("cadre", r, "amend", typo(values{"urgency": "emergency", "source": "phone", "place": "村东头"}))
	b.Take("duty", r, "amend", typo(values{"urgency": "low"}))

	own := b.Take("cadre", b.MustCreate("cadre", "event", "register", values{"title": "垃圾", "type": "01"}), "resolve", repaired)
	refused("cadre", own, "rate", matter.Input{Fields: values{"rating": "satisfied"}})
	fixed := b.Take("grid", b.NewEvent("grid", "路灯"), "self_resolve", repaired)
	refused("grid", fixed, "verify", matter.Input{})
	refused("grid", fixed, "reopen", matter.Input{Inputs: values{"reason": "relapse"}, Note: "再修一次"})
	others := b.Take("duty", b.Take("duty", b.NewEvent("grid", "井盖"), "accept", matter.Input{}), "resolve", repaired)
	b.Take("grid", b.Take("grid", others, "rate", matter.Input{Fields: values{"rating": "satisfied"}}), "verify", matter.Input{})
}

func TestMergeStartsNoClockOfAPassedStage(t *testing.T) {
	t.Parallel()
	b := apptest.New(t)
	parent := b.Take("duty", b.NewEvent("grid", "井盖没了"), "accept", matter.Input{})
	b.Take("duty", b.NewEvent("grid", "少个井盖"), "merge_into",
		matter.Input{Inputs: values{"record": parent.ID.String(), "reason": "same_matter"}})
	if parent = b.MustRecord(parent.ID); parent.ClockRunning("accept") || !parent.ClockRunning("handle") {
		t.Errorf("the clocks after the merge: %+v", parent.Clocks)
	}
}

func TestInspectorOrdersTheirOwnFinding(t *testing.T) {
	t.Parallel()
	b := apptest.New(t)
	finding := values{"title": "灭火器过期", "type": b.FirstCode("hazard_type"), "grade": "general"}
	order := matter.Input{Fields: values{"measures": "更换", "rectify_by": "2026-03-20"}}
	if r := b.Take("station", b.MustCreate("station", "hazard", "found", finding), "order_own", order); r.Holder != fixture.Station {
		t.Errorf("the recheck lies with %s", r.Holder)
	}
	r := b.Take("duty", b.MustCreate("station", "hazard", "found", finding), "dispatch", to(fixture.Village))
	if _, err := b.Step(t.Context(), b.People["station"], r.ID, "order_own", "", order); !errors.Is(err, errs.ErrForbidden) {
		t.Errorf("the inspector took the hazard from the village: %v", err)
	}
}

func TestAUnitDoesNotRecheckWhatItReportedAsPutRight(t *testing.T) {
	t.Parallel()
	b := apptest.New(t)
	r := b.MustCreate("station", "hazard", "found", values{"title": "安全出口上锁", "type": b.FirstCode("hazard_type"), "grade": "major"})
	r = b.Take("station", r, "order_own", matter.Input{Fields: values{"measures": "打开出口", "rectify_by": "2026-03-20"}})
	r = b.Take("station", r, "rectify", matter.Input{Fields: values{"result": "已整改"}})
	if _, err := b.Step(t.Context(), b.People["station"], r.ID, "pass", "", matter.Input{}); !fixture.RefusedAs(err, "measured_by") {
		t.Errorf("the station rechecks its own result: %v", err)
	}
	if page, err := b.View(b.People["duty"], r.ID); err != nil || page.Next == nil || page.Next.Step != "pass" {
		t.Errorf("the desk is asked for %+v: %v", page.Next, err)
	}
	if rows := apptest.Call[json.RawMessage](b, "duty", "getInbox", "", nil); !strings.Contains(string(rows), r.ID.String()) {
		t.Errorf("the desk's inbox lacks it: %s", rows)
	}
	b.Take("duty", r, "pass", matter.Input{})
}
