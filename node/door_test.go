package node_test

import (
	"encoding/json"
	"net/http/httptest"
	"strings"
	"testing"
	"time"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/service"
)

// TestTicketGoesOnByOffer: what the hotline brings to the county for a township is offered
// there, what it adds later follows, and the township's answer goes back under its number.
//
//test:long
func TestTicketGoesOnByOffer(t *testing.T) {
	t.Parallel()
	county, a := newCountyBox(t, countyCode), newCountyBox(t, townA)
	system := county.person(t, "xitong", domain.Grant{Role: domain.RoleSystemAdmin, Organisation: countyCode})
	leader := county.person(t, "lingdao", domain.Grant{Role: domain.RoleLeader, Organisation: countyCode})
	must := func(err error) {
		t.Helper()
		if err != nil {
			t.Fatal(err)
		}
	}
	federate(t, county, a)
	until(t, "the county does not go by the new rules", func() bool { return atNewestLevel(a) })
	converge(t, time.Minute, county, a)
	var made struct{ ID, Key string }
	var list struct{ Items []struct{ Version string } }
	must(county.Box.Call(t.Context(), system, "createSystem", nil, map[string]any{"name": "12345", "may": []string{"tickets"},
		"pace":  12000,
		"until": time.Now().AddDate(0, 1, 0).Format(time.DateOnly), "source": "hotline", "sends": "answers"}, &made))
	must(county.Box.Call(t.Context(), leader, "listSystems", nil, nil, &list))
	must(county.Box.Call(t.Context(), leader, "approveSystem", map[string]string{"id": made.ID},
		map[string]any{"agreed": true, "seen": list.Items[0].Version}, nil))
	hotline := func(at *countyBox, method, path, body string) *httptest.ResponseRecorder {
		r, w := httptest.NewRequest(method, "/api/v1/door/"+path, strings.NewReader(body)), httptest.NewRecorder()
		r.SetBasicAuth("", made.Key)
		at.Handler().ServeHTTP(w, r)
		return w
	}
	ticket := `{"tickets":[{"工单编号":"SX-1","诉求内容":"路灯不亮","所属镇街":"枫桥镇"}]}`
	var got struct{ Rows []struct{ ID string } }
	must(json.Unmarshal(hotline(county, "POST", "tickets", ticket).Body.Bytes(), &got))
	id, err := envelope.ParseRecordID(got.Rows[0].ID)
	must(err)
	if converge(t, time.Minute, county, a); problemOf(hotline(a, "POST", "tickets", ticket)) != "401 bad_key" {
		t.Error("the county's key opens a township's box")
	}
	offered, err := a.Box.Ledger.Record(id)
	must(err)
	_, err = a.Box.Step(t.Context(), a.duty, id, "take_over", "",
		service.Input{Inputs: map[string]any{"offer": domain.OpText(offered.Offer.Op)}})
	must(err)
	converge(t, time.Minute, county, a)
	if w := hotline(county, "POST", "tickets", strings.Replace(ticket, "路灯不亮", "又来电催了", 1)); !strings.Contains(w.Body.String(),
		`"added":1`) {
		t.Errorf("%s", w.Body)
	}
	until(t, "the township does not read what was added, or is not told", func() bool {
		r, err := a.Box.View(a.duty, id)
		must(err)
		alarms, err := a.Box.Alarms(a.duty)
		must(err)
		text, _ := json.Marshal([]any{r, alarms})
		return strings.Contains(string(text), "又来电催了") && strings.Contains(string(text), "SX-1") &&
			strings.Contains(string(text), "outer_added")
	})
	_, err = a.Box.Step(t.Context(), a.duty, id, "resolve", "", service.Input{Fields: map[string]any{"result": "已换灯"}})
	must(err)
	converge(t, time.Minute, county, a)
	if answer := hotline(county, "GET", "outbox", "").Body.String(); !strings.Contains(answer, `"办理结果":"已换灯"`) ||
		!strings.Contains(answer, "SX-1") {
		t.Errorf("the hotline gets %s", answer)
	}
}

// TestRedWaterAfterHandover expects a red event at both desks: the one that has the river's event, and the gauge's own.
//
//test:long
func TestRedWaterAfterHandover(t *testing.T) {
	t.Parallel()
	county, town := newCountyBox(t, countyCode), newCountyBox(t, townA)
	system := town.person(t, "xitong", domain.Grant{Role: domain.RoleSystemAdmin, Organisation: townA})
	must := func(err error) {
		t.Helper()
		if err != nil {
			t.Fatal(err)
		}
	}
	federate(t, county, town)
	until(t, "the county does not go by the new rules", func() bool { return atNewestLevel(town) })
	var made struct{ Key string }
	must(town.Box.Call(t.Context(), system, "createSystem", nil, map[string]any{"name": "水位站", "may": []string{"alarms"}, "pace": 600,
		"until": time.Now().AddDate(0, 1, 0).Format(time.DateOnly)}, &made))
	_, err := town.Box.Create(t.Context(), town.duty, "sensor", "add", service.Input{Fields: map[string]any{"title": "桥头", "device": "SW-1",
		"type": "water", "village": townA + "001", "blue": "10", "orange": "12", "red": "13"}})
	must(err)
	gauge := func(metres string) {
		r := httptest.NewRequest("POST", "/api/v1/door/alarms", strings.NewReader(`{"device":"SW-1","value":`+metres+`}`))
		r.SetBasicAuth("", made.Key)
		w := httptest.NewRecorder()
		if town.Handler().ServeHTTP(w, r); w.Code != 200 {
			t.Fatalf("%d %s", w.Code, w.Body)
		}
	}
	gauge("10.2")
	until(t, "the reading makes no event", func() bool { return len(town.events(t)) == 1 })
	blue, err := town.Box.Ledger.Record(town.eventIDs(t)[0])
	must(err)
	offer := service.Input{Inputs: map[string]any{"to": countyCode, "reason": "beyond"}}
	offered := take(t, town, take(t, town, blue, "accept", service.Input{}), "offer", offer)
	converge(t, time.Minute, county, town)
	take(t, county, offered, "take_over", service.Input{Inputs: map[string]any{"offer": domain.OpText(offered.Offer.Op)}})
	converge(t, time.Minute, county, town)
	for _, metres := range []string{"12.1", "13.8", "13.9"} {
		gauge(metres)
	}
	for _, b := range []*countyBox{town, county} {
		until(t, "a desk does not see red once", func() bool { return strings.Count(strings.Join(b.events(t), " "), "桥头红色预警") == 1 })
	}
	if got := town.events(t); len(got) != 1 {
		t.Errorf("the gauge's own desk has %q", got)
	}
}
