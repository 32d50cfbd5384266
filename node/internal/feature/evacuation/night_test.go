package evacuation_test

import (
	"strings"
	"testing"
	"time"

	"github.com/fengqiao/fengqiao/node/api"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/matter"
	"github.com/fengqiao/fengqiao/node/internal/feature/callout"
	"github.com/fengqiao/fengqiao/node/internal/feature/evacuation"
	"github.com/fengqiao/fengqiao/node/internal/testkit/apptest"
	"github.com/fengqiao/fengqiao/node/internal/testkit/fixture"
)

type tick = evacuation.HouseholdTick

// night is a township with a running response, in which its village has a task.
type night struct {
	*apptest.Box
	response *domain.Record
}

func newNight(t *testing.T) night {
	t.Parallel()
	b := apptest.New(t)
	return night{b, b.MustCreate("duty", "incident", "", map[string]any{"title": "暴雨", "plan": "flood", "level": "3",
		"tasks/0/task": "巡查", "tasks/0/units": []string{fixture.Village}})}
}

func (n night) order(village string, zones ...string) {
	in := evacuation.EvacuationInput{Record: n.response.ID.String()}
	for _, title := range zones {
		fields := map[string]any{"title": title, "village": village, "households": "户主\t年龄\t人数\n楼某某\t82\t3\n骆某某\t60\t2\n王某某\t45\t1"}
		in.Zones = append(in.Zones, n.MustCreate("duty", "danger_zone", "add", fields).ID.String())
	}
	apptest.Call[evacuation.Evacuations](n.Box, "leader", "beginEvacuation", "", in)
	n.Advance(10 * time.Second)
}

func (n night) seenBy(who string) evacuation.Evacuations {
	return apptest.Call[evacuation.Evacuations](n.Box, who, "listEvacuations", "record="+n.response.ID.String(), nil)
}

func (n night) tick(who string, in tick) {
	n.T.Helper()
	if err := n.Try(who, "tickHousehold", "id="+n.seenBy("duty").Items[0].ID, in, nil); err != nil {
		n.T.Fatal(err)
	}
	n.Advance(30 * time.Second)
}

func (n night) expectRinging(reason string, want int) {
	n.T.Helper()
	n.Advance(30 * time.Second)
	alarms, err := n.Alarms(n.People["duty"])
	for _, a := range alarms.Items {
		if a.Reason == reason && a.State == "raised" && a.Level == 1 {
			want--
		}
	}
	if err != nil || want != 0 {
		n.T.Errorf("%s is off by %d in %+v: %v", reason, -want, alarms.Items, err)
	}
}

func (n night) addUnit(code, name, level string) string {
	n.T.Helper()
	fields := map[string]any{"code": fixture.Fengqiao + code, "name": name, "level": level, "parent": fixture.Fengqiao}
	if _, err := n.Create(n.T.Context(), n.Technician(), "organisation", "", matter.Input{Fields: fields}); err != nil {
		n.T.Fatal(err)
	}
	return fixture.Fengqiao + code
}

func TestAnOrderCallsEachVillageOnce(t *testing.T) {
	n := newNight(t)
	n.Take("cadre", n.response, "sign", matter.Input{Inputs: map[string]any{"item": 0}}) // This answers no later order.
	n.Advance(time.Minute)
	n.order(fixture.Village, "溪东", "溪西")
	n.order(n.addUnit("291", "山后村", domain.LevelVillage), "坡脚")
	waiting := 0
	for _, call := range apptest.Call[callout.OwnCallouts](n.Box, "cadre", "listOwnCallouts", "", nil).Items {
		if call.Answer == "" && strings.Contains(call.Title, "转移") {
			waiting++
		}
	}
	if calls := n.seenBy("duty").Calls; waiting != 1 || calls[0].State != "calling" || calls[1].State != "no_accounts" {
		t.Fatalf("the cadre has %d calls, and the desk sees %+v", waiting, calls)
	}
	n.Advance(3 * time.Minute)
	n.expectRinging("village_silent", 1)
	n.tick("grid", tick{State: "moved"})
	n.expectRinging("village_silent", 0)
	if call := n.seenBy("duty").Calls[0]; call.State != "answered" || len(call.Answers) != 1 {
		t.Errorf("a tick is no answer: %+v", call)
	}
}

func TestWhoStaysRingsAndIsHandedOn(t *testing.T) {
	n := newNight(t)
	n.order(fixture.Village, "溪东")
	n.tick("grid", tick{State: "refused"})
	n.tick("cadre", tick{State: "away"})
	n.expectRinging("household_stays", 1)
	n.tick("cadre", tick{State: "moved", ID: "slip"})
	n.expectRinging("household_stays", 0)
	n.tick("cadre", tick{State: "open", Replaces: []string{"slip"}})
	n.expectRinging("household_stays", 1)
	n.tick("cadre", tick{Line: 1, State: "moved", People: 1})

	const there = "危险区还有 1 户不肯走、1 户只走了一部分、1 户未上门"
	if row := apptest.Call[api.Situation](n.Box, "leader", "getSituation", "", nil).Running[0]; row.Underway != there {
		t.Errorf("the situation says %q", row.Underway)
	}
	end := matter.Input{Fields: map[string]any{"result": "水已退去。", "tasks/0/left_to": "村主任"}}
	if _, err := n.Step(t.Context(), n.People["leader"], n.response.ID, "end", "", end); !fixture.RefusedAs(err, "unsettled") {
		t.Fatalf("the response ends although nobody looks after those who stay: %v", err)
	}
	end.Fields["people_to"] = "村主任"
	n.Take("leader", n.MustRecord(n.response.ID), "end", end)
	n.expectRinging("late_tick", 0)
	n.tick("grid", tick{Line: 1, State: "returned"})
	n.expectRinging("late_tick", 1)
	if h := n.seenBy("duty").Items[0].Households[1]; h.Standing != "returned" || !h.Observations[1].Late {
		t.Errorf("after the end: %+v", h)
	}
	n.Verify()
}

func TestOnlyTheEmergencyStationSeesHouseholds(t *testing.T) {
	n := newNight(t)
	station := n.addUnit("-S09", "应急管理站", domain.LevelStation)
	n.People["safety"] = fixture.Hire(t, n.Box.Box, fixture.Account("safety", "安全员", domain.RoleStationOfficer, station))
	n.order(fixture.Village, "溪东")
	if seen := n.seenBy("safety"); len(seen.Items) != 1 || len(seen.Calls) != 1 {
		t.Errorf("the emergency station sees %+v", seen)
	}
	n.Take("duty", n.MustRecord(n.response.ID), "tasks",
		matter.Input{Fields: map[string]any{"tasks/1/task": "值守", "tasks/1/units": []string{fixture.Station}}})
	if seen := n.seenBy("station"); len(seen.Items)+len(seen.Zones) > 0 {
		t.Errorf("another station sees %+v", seen)
	}
}
