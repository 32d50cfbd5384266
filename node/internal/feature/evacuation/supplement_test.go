package evacuation_test

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/fengqiao/fengqiao/node/api"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/matter"
	"github.com/fengqiao/fengqiao/node/internal/feature/evacuation"
	"github.com/fengqiao/fengqiao/node/internal/testkit/apptest"
	"github.com/fengqiao/fengqiao/node/internal/testkit/fixture"
)

func (n night) begin(zone *domain.Record) error {
	return n.Try("duty", "beginEvacuation", "",
		evacuation.EvacuationInput{Record: n.response.ID.String(), Zones: []string{zone.ID.String()}}, nil)
}

func (n night) evacuate(households string) *domain.Record {
	n.T.Helper()
	zone := n.MustCreate("duty", "danger_zone", "add",
		map[string]any{"title": strings.Repeat("溪", 40), "village": fixture.Village, "households": households})
	if err := n.begin(zone); err != nil {
		n.T.Fatal(err)
	}
	return zone
}

func TestAdditionsReachARunningEvacuation(t *testing.T) {
	n := newNight(t)
	zone := n.evacuate("1号 楼某某，3，13800000001")
	n.tick("grid", tick{State: "moved"})
	known := map[string]bool{n.seenBy("duty").Items[0].ID: true}
	for _, c := range []struct{ register, added, call string }{
		{"1号楼某某，3，13800000002 耳背", "", "answered"},
		{"14号，2\n1号 楼某某，3", "14号=2", "calling"},
		{"14号，2\n1号 楼某某，4", "1号 楼某某(增加的人)=1", "calling"},
		{"14号，2\n1号 楼某某，5", "1号 楼某某(增加的人)=1", "calling"},
		{"14号，1，租客\n14号，2\n1号 楼某某，5", "14号=1", "calling"},
		{"1号 楼某某，2", "", "calling"},
	} {
		n.Take("cadre", n.MustRecord(zone.ID), "amend", matter.Input{Fields: map[string]any{"households": c.register}})
		n.Advance(10 * time.Second)
		n.Advance(10 * time.Second) // A second pass must add nothing.
		added := ""
		for _, list := range apptest.Call[evacuation.Evacuations](n.Box, "grid", "listOwnEvacuations", "", nil).Items {
			for _, h := range list.Households {
				if !known[list.ID] && h.Name != "" {
					added += fmt.Sprintf("%s=%d", h.Name, h.Listed)
				}
			}
			known[list.ID] = true
		}
		if desk := n.seenBy("duty"); added != c.added || desk.Calls[0].State != c.call || len(desk.Items) != len(known) {
			t.Errorf("%q adds %q, and the desk sees %+v", c.register, added, desk)
		}
	}
	n.Verify()
}

func TestWhoIsNotAtHomeIsShownAndHoldsUpNoEnding(t *testing.T) {
	n := newNight(t)
	n.evacuate("1号，3")
	n.tick("grid", tick{State: "away"})
	const away = "1 户不在家，去向待核实"
	if row := apptest.Call[api.Situation](n.Box, "leader", "getSituation", "", nil).Running[0]; !strings.Contains(row.Underway, away) {
		t.Errorf("the situation says %q", row.Underway)
	}
	if sheet, err := n.Features.Papers.OutageSheet(t.Context(), n.People["duty"]); !strings.Contains(string(sheet), away) {
		t.Errorf("the sheet for a power cut omits them: %v", err)
	}
	if wall, err := n.Features.Wall.Wall("zh", ""); err != nil || !strings.Contains(wall.Incident.Households, away) {
		t.Errorf("the wall shows %+v: %v", wall.Incident, err)
	}
	n.Take("leader", n.MustRecord(n.response.ID), "end", matter.Input{Fields: map[string]any{"result": "水退。", "tasks/0/left_to": "村主任"}})
}

func TestOneResponseAtATimeEvacuatesAZone(t *testing.T) {
	n := newNight(t)
	zone := n.evacuate("1号，3")
	second := night{n.Box, n.MustCreate("duty", "incident", "", map[string]any{"title": "山洪", "plan": "flood", "level": "3"})}
	err := second.begin(zone)
	if seen := second.seenBy("duty"); !fixture.RefusedAs(err, "zones: evacuating") || len(seen.Items)+len(seen.Zones) > 0 ||
		seen.Elsewhere[0].Record != n.response.ID.String() {
		t.Fatalf("the second response has %+v: %v", seen, err)
	}
	n.Take("leader", n.MustRecord(n.response.ID), "end",
		matter.Input{Fields: map[string]any{"result": "水退。", "tasks/0/left_to": "村主任", "people_to": "村主任"}})
	if err := second.begin(zone); err != nil {
		t.Errorf("after the first has ended: %v", err)
	}
}
