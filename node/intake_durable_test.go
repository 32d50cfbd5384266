package node_test

import (
	"encoding/json"
	"net/http/httptest"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node"
	"github.com/fengqiao/fengqiao/node/api"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/service"
)

// connectSystem connects another system to a box and returns a function that posts as that system.
func (b *countyBox) connectSystem(t *testing.T, may, source string) func(path, body string, into any) {
	t.Helper()
	admin := b.person(t, "xitong", domain.Grant{Role: domain.RoleSystemAdmin, Organisation: b.Box.Organisation()})
	settings := map[string]any{"name": may, "may": []string{may}, "pace": 600, "until": time.Now().AddDate(0, 1, 0).Format(time.DateOnly)}
	if source != "" {
		settings["source"] = source
	}
	var made struct{ Key string }
	succeed(t, b.Box.Call(t.Context(), admin, "createSystem", nil, settings, &made))
	return func(path, body string, into any) {
		t.Helper()
		r, w := httptest.NewRequest("POST", "/api/v1/door/"+path, strings.NewReader(body)), httptest.NewRecorder()
		r.SetBasicAuth("", made.Key)
		if b.Handler().ServeHTTP(w, r); w.Code != 200 {
			t.Fatalf("%d %s", w.Code, w.Body)
		}
		succeed(t, json.Unmarshal(w.Body.Bytes(), into))
	}
}

func TestSensorLevelSurvivesRestart(t *testing.T) {
	t.Parallel()
	for _, level := range []uint16{2, domain.LevelFacts} {
		box := newCountyBoxAt(t, townA, level)
		post := box.connectSystem(t, "alarms", "")
		succeed(t, second(box.Box.Create(t.Context(), box.duty, "sensor", "add", service.Input{Fields: map[string]any{
			"title": "桥头", "device": "SW-1", "type": "water", "village": townA + "001", "blue": "10", "orange": "12", "red": "13"}})))
		reads := func(metres, want string) {
			t.Helper()
			var got struct{ Outcome, ID string }
			if post("alarms", `{"device":"SW-1","value":`+metres+`}`, &got); got.Outcome != want {
				t.Fatalf("level %d: %s m is %s, want %s", level, metres, got.Outcome, want)
			}
			if want == "new" {
				id, err := envelope.ParseRecordID(got.ID)
				succeed(t, err)
				r := take(t, box, box.current(t, id), "accept", service.Input{})
				take(t, box, r, "resolve", service.Input{Fields: map[string]any{"result": "已转移"}})
			}
		}
		restart := func() {
			if box.stop(t); level == domain.LevelFacts { // A replaced box has no local.db.
				succeed(t, os.Remove(filepath.Join(box.dir, "local.db")))
			}
			box.start(t)
		}
		reads("12.5", "new")
		restart()
		reads("12.5", "grouped")
		reads("13.5", "new")
		reads("5", "heard")
		restart()
		reads("12.5", "new")
		box.clock.ahead.Add((4 * time.Hour).Milliseconds())
		restart()
		reads("12.5", "new") // Nobody knows what the water did meanwhile.
	}
}

//test:long
func TestTicketAtTwoBoxesGivesAHint(t *testing.T) {
	t.Parallel()
	county, town := newCountyBox(t, countyCode), newCountyBox(t, townA)
	atCounty, atTown := county.connectSystem(t, "tickets", "hotline"), town.connectSystem(t, "tickets", "hotline")
	federate(t, county, town)
	converge(t, time.Minute, county, town)
	var first, second struct{ Rows []struct{ ID string } }
	atCounty("tickets", `{"tickets":[{"number":"SX-7","content":"路灯不亮"}]}`, &first)
	atTown("tickets", `{"tickets":[{"number":"sx-7","content":"路灯不亮"},{"number":"SX-8","content":"井盖丢了"}]}`, &second)
	converge(t, time.Minute, county, town)
	hinted := func(b *countyBox, text string) bool {
		id, err := envelope.ParseRecordID(text)
		succeed(t, err)
		v, err := b.Box.View(b.duty, id)
		succeed(t, err)
		return slices.ContainsFunc(v.Notes, func(n api.RecordNote) bool { return n.ID == "same_ticket" })
	}
	if !hinted(county, first.Rows[0].ID) || !hinted(town, second.Rows[0].ID) || hinted(town, second.Rows[1].ID) {
		t.Error("the hint is not shown on exactly the two tickets with one number")
	}
}

//test:long
func TestDisplaysComeBackWithAReplacedBox(t *testing.T) {
	t.Parallel()
	ctx := t.Context()
	county, town := newCountyBox(t, countyCode), newCountyBox(t, townA)
	federate(t, county, town)
	code := printed(t, county)
	until(t, "the township is not ready", func() bool { return town.Box.Level() >= domain.LevelFacts && town.Box.Custody.Escrowed() })
	hall, err := town.Box.Features.Wall.CreateDisplay(town.duty, api.DisplayInput{Name: "大厅"})
	succeed(t, err)
	stolen, err := town.Box.Features.Wall.CreateDisplay(town.duty, api.DisplayInput{Name: "丢了的"})
	succeed(t, err)
	succeed(t, town.Box.Features.Wall.SwitchDisplay(town.duty, hall.ID, "visitor"))
	succeed(t, town.Box.Features.Wall.DeleteDisplay(town.duty, stolen.ID))
	layouts := town.Box.Features.Wall.Layouts()
	layouts.Layouts[0].Seconds = 77
	succeed(t, second(town.Box.Features.Wall.SetLayouts(town.duty, layouts)))
	converge(t, time.Minute, county, town)
	town.stop(t)

	until(t, "the dead box stays a member", func() bool { return county.County().Retire(ctx, townA) == nil })
	token, err := county.County().Token(townA, time.Hour)
	succeed(t, err)
	fresh := &countyBox{dir: t.TempDir()}
	succeed(t, node.Init(fresh.dir))
	fresh.start(t)
	t.Cleanup(func() { fresh.stop(t) })
	succeed(t, fresh.County().Replace(ctx, token.Token, code, "", nil))
	until(t, "the layouts do not come back", func() bool { return fresh.Box.Features.Wall.Layouts().Layouts[0].Seconds == 77 })
	tokenOf := func(d api.Display) string { return strings.TrimPrefix(d.URL, "/wall?token=") }
	if !fresh.Box.Features.Wall.AdmitsDisplay(tokenOf(hall), "10.0.0.9") ||
		fresh.Box.Features.Wall.Screen(tokenOf(hall), "").Layout != "visitor" {
		t.Errorf("the display is not as it was: %+v", fresh.Box.Features.Wall.Displays())
	}
	if fresh.Box.Features.Wall.AdmitsDisplay(tokenOf(stolen), "10.0.0.9") {
		t.Error("a display that was deleted came back")
	}
}
