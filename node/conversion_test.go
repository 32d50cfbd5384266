package node_test

import (
	"errors"
	"fmt"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/service"
)

//test:long
func TestAnOutcomeReturnsFromAnotherBoxOverACutLine(t *testing.T) {
	t.Parallel()
	county, town := newCountyBox(t, countyCode), newCountyBox(t, townA)
	desk := town.person(t, "desk", domain.Grant{Role: domain.RoleDutyOfficer, Organisation: townA})
	leader := town.person(t, "leader", domain.Grant{Role: domain.RoleLeader, Organisation: townA})
	officer := county.person(t, "officer", domain.Grant{Role: domain.RolePetitionOfficer, Organisation: countyCode})
	federate(t, county, town)
	converge(t, time.Minute, county, town)
	until(t, "the level is not in force", func() bool { return atNewestLevel(town) })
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

//test:long
func TestAnAnswerGivenBehindACutReachesTheCountyThatTookOver(t *testing.T) {
	t.Parallel()
	county, town := newCountyBox(t, countyCode), newCountyBox(t, townA)
	desk := town.person(t, "desk", domain.Grant{Role: domain.RoleDutyOfficer, Organisation: townA})
	clerk := town.person(t, "clerk", domain.Grant{Role: domain.RolePetitionOfficer, Organisation: townA})
	officer := county.person(t, "officer", domain.Grant{Role: domain.RoleCountyOfficer, Organisation: countyCode})
	leader := county.person(t, "leader", domain.Grant{Role: domain.RoleLeader, Organisation: countyCode})
	federate(t, county, town)
	converge(t, time.Minute, county, town)
	until(t, "the level is not in force", func() bool { return atNewestLevel(town) })
	type values = map[string]any
	must := func(r *domain.Record, err error) *domain.Record {
		t.Helper()
		if err != nil {
			t.Fatalf("%+v", err)
		}
		return r
	}
	step := func(b *countyBox, c service.Caller, id envelope.RecordID, step string, fields, inputs values) *domain.Record {
		t.Helper()
		return must(b.Box.Step(t.Context(), c, id, step, "", service.Input{Fields: fields, Inputs: inputs}))
	}
	adopt := func(id envelope.RecordID, l domain.LateStep) (*domain.Record, error) {
		return county.Box.Step(t.Context(), leader, id, "adopt", "", service.Input{Inputs: values{"quote": domain.OpText(l.Op), "step": l.Step}})
	}
	const answer = "经查补偿款已足额发放"
	today := time.Now().In(beijing).Format(time.DateOnly)
	for _, bothConvert := range []bool{true, false} {
		event := must(town.Box.Create(t.Context(), desk, "event", "register",
			service.Input{Fields: values{"title": "补偿款少发", "type": "01", "reporter_name": "楼金花"}})).ID
		offered := step(town, desk, event, "offer", nil, values{"to": countyCode, "reason": "beyond"})
		converge(t, time.Minute, county, town)
		town.line.set(true)
		step(county, officer, event, "take_over", nil, values{"offer": domain.OpText(offered.LastA)})
		if bothConvert {
			step(county, officer, event, "to_petition", nil, nil)
		}
		petition, _ := records.Successor(step(town, desk, event, "to_petition", nil, nil))
		step(town, clerk, petition, "register", values{"class": "suggestion"}, nil)
		step(town, clerk, petition, "accept", values{"accepted_on": today}, nil)
		step(town, clerk, petition, "reply", values{"decision": "refuse", "reply": answer, "basis": "民法典", "replied_on": today}, nil)
		converge(t, time.Minute, county)

		town.Box.Ledger.County.Debts.Paying.Lock() // The key stays behind, as if the line failed again.
		sendKey := sync.OnceFunc(town.Box.Ledger.County.Debts.Paying.Unlock)
		defer sendKey()
		town.line.set(false)
		converge(t, time.Minute, county, town)
		late := must(county.Box.Ledger.Record(event))
		if bothConvert {
			late = must(county.Box.Ledger.Record(petition))
			var refusal *service.InputError
			if _, err := adopt(petition, late.Late[len(late.Late)-1]); !errors.As(err, &refusal) || refusal.Fields[0].Code != "key_awaited" {
				t.Fatalf("adopting the answer without its key: %+v", err)
			}
		}
		sendKey()
		for _, l := range late.OpenLate() {
			until(t, "the key does not come", func() bool { return county.Box.Ledger.RequireKeys(late.ID, l.Sealed) == nil })
			must(adopt(late.ID, l))
		}
		until(t, "the event is not closed", func() bool { return must(county.Box.Ledger.Record(event)).State == "closed" })
		if page, err := county.Box.View(leader, event); err != nil || !strings.Contains(fmt.Sprint(page.Fields["result"].V), answer) {
			t.Errorf("both convert: %v; the result is %v, %v", bothConvert, page.Fields["result"].V, err)
		}
	}
}
