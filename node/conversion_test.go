package node_test

import (
	"testing"
	"time"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/records"
	"github.com/fengqiao/fengqiao/node/service"
)

func TestAnOutcomeReturnsFromAnotherBoxOverACutLine(t *testing.T) {
	t.Parallel()
	county, town := newCountyBoxAt(t, countyCode, envelope.Level), newCountyBoxAt(t, townA, envelope.Level)
	desk := town.person(t, "desk", domain.Grant{Role: domain.RoleDutyOfficer, Organisation: townA})
	leader := town.person(t, "leader", domain.Grant{Role: domain.RoleLeader, Organisation: townA})
	officer := county.person(t, "officer", domain.Grant{Role: domain.RolePetitionOfficer, Organisation: countyCode})
	federate(t, county, town)
	converge(t, time.Minute, county, town)
	until(t, "the level is not in force", func() bool { return town.Box.Level() == envelope.Level })
	step := func(b *countyBox, c service.Caller, id envelope.RecordID, step string, in service.Input) *domain.Record {
		t.Helper()
		r, err := b.Box.Step(t.Context(), c, id, step, "", in)
		if err != nil {
			t.Fatalf("%s: %+v", step, err)
		}
		return r
	}

	town.line.set(true)
	event, err := town.Box.Create(t.Context(), desk, "event", "register",
		service.Input{Fields: map[string]any{"title": "补偿款少发", "type": "01", "reporter_name": "楼金花"}})
	if err != nil {
		t.Fatal(err)
	}
	petition, _ := records.Successor(step(town, desk, event.ID, "to_petition", service.Input{}))
	step(town, desk, petition, "register", service.Input{Fields: map[string]any{"class": "suggestion"}})
	offered := step(town, leader, petition, "offer", service.Input{Inputs: map[string]any{"to": countyCode, "reason": "beyond"}})
	town.line.set(false)
	converge(t, time.Minute, county, town)
	step(county, officer, petition, "take_over", service.Input{Inputs: map[string]any{"offer": domain.OpText(offered.LastA)}})
	converge(t, time.Minute, county, town)

	town.line.set(true)
	today := time.Now().In(beijing).Format(time.DateOnly)
	step(county, officer, petition, "accept", service.Input{Fields: map[string]any{"accepted_on": today}})
	step(county, officer, petition, "reply",
		service.Input{Fields: map[string]any{"decision": "support", "reply": "已补发。", "basis": "土地管理法", "replied_on": today}})
	town.line.set(false)
	until(t, "the township's event is not closed", func() bool {
		page, err := town.Box.View(desk, event.ID)
		return err == nil && page.State == "closed"
	})
	if page, err := town.Box.View(desk, event.ID); err != nil || page.Fields["result"].V != "已作为信访事项办理并答复。已补发。" {
		t.Errorf("the result is %v, %v", page.Fields["result"].V, err)
	}
	converge(t, time.Minute, county, town)
}
