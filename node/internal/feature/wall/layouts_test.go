package wall_test

import (
	"encoding/json"
	"errors"
	"os"
	"path/filepath"
	"reflect"
	"slices"
	"strings"
	"testing"

	"github.com/fengqiao/fengqiao/node/api"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/lib/errs"
	"github.com/fengqiao/fengqiao/node/internal/testkit/apptest"
	"github.com/fengqiao/fengqiao/node/internal/testkit/fixture"
)

// TestLayouts: the release's until others are brought, one mistake refuses
// all, and who worked on an older version does not overwrite a newer one.
func TestLayouts(t *testing.T) {
	t.Parallel()
	b := apptest.New(t)
	admin := b.People["duty"]
	own := b.Features.Wall.Layouts()
	if own.Version != 0 || len(own.Layouts) != 4 {
		t.Fatalf("%+v", own)
	}
	refused := func(code string, change func(l *api.WallLayouts)) {
		t.Helper()
		in := b.Features.Wall.Layouts()
		in.Layouts = slices.Clone(in.Layouts) // what is in force stands
		change(&in)
		var wrong *errs.InputError
		if _, err := b.Features.Wall.SetLayouts(admin, in); !errors.As(err, &wrong) || wrong.Fields[0].Code != code ||
			wrong.Fields[0].Message.ZH == "" {
			t.Errorf("%s: %v", code, err)
		}
	}
	refused("format", func(l *api.WallLayouts) { l.Format = 2 })
	refused("seconds", func(l *api.WallLayouts) { l.Layouts[0].Seconds = 1 })
	refused("page", func(l *api.WallLayouts) { l.Layouts[0].Pages[0].ID = "account" })
	own.Layouts = slices.Clone(own.Layouts)
	own.Layouts[0].Seconds = 45
	own, err := b.Features.Wall.SetLayouts(admin, own)
	if err != nil || own.Version != 1 {
		t.Fatalf("%+v %v", own, err)
	}
	own.Version = 0
	if _, err := b.Features.Wall.SetLayouts(admin, own); !errors.As(err, new(*errs.Changed)) {
		t.Errorf("layouts that were based on an older version: %v", err)
	}
	b.Stop()
	b.Start()
	if s := b.Features.Wall.Screen("", ""); s.Layout != "normal" || s.Seconds != 45 || len(s.Pages) == 0 {
		t.Errorf("after a restart: %+v", s)
	}
}

// TestStoredLayoutsOfEarlierReleases: those that nobody changed get today's pages, and the others stay.
func TestStoredLayoutsOfEarlierReleases(t *testing.T) {
	t.Parallel()
	page := func(id, panels string) api.WallPage { return api.WallPage{ID: id, Panels: strings.Fields(panels)} }
	mediation, week, duty := page("mediation", "flow types states"), page("week", "week rates types"), page("duty", "duty roster forces")
	for release, late := range map[string]api.WallPage{
		"22b4406": page("villages", "skyline overdue cards"), "c2a23a44": page("cards", "overdue cards"),
	} {
		b := apptest.New(t)
		shipped := b.Features.Wall.Layouts().Layouts
		stored := api.WallLayouts{Format: 1, Version: 3, Layouts: []api.WallLayout{
			{ID: "normal", Seconds: 45, Pages: []api.WallPage{page("overview", "map figures hours live duty"), mediation, late, week, duty,
				page("county", "lines")}},
			{ID: "emergency", Seconds: 60, Pages: []api.WallPage{late, duty}},
			{ID: "meeting", Seconds: 60, Pages: []api.WallPage{week, late, mediation, page("petition", "trend figures types outcomes")}},
			{ID: "visitor", Seconds: 30, Pages: []api.WallPage{page("overview", "map figures hours live"), mediation, week}},
		}}
		file, err := json.Marshal(map[string]any{"arranged": stored})
		fixture.Must(t, err)
		b.Stop()
		dir := filepath.Join(b.Dir, records.WallDir)
		fixture.Must(t, errors.Join(os.MkdirAll(dir, 0o700), os.WriteFile(filepath.Join(dir, "screens.json"), file, 0o600)))
		b.Start()
		shipped[1].Pages = stored.Layouts[1].Pages
		for i, got := range b.Features.Wall.Layouts().Layouts {
			if !reflect.DeepEqual(got.Pages, shipped[i].Pages) || got.Seconds != stored.Layouts[i].Seconds {
				t.Errorf("%s: %+v, not %+v", release, got, shipped[i])
			}
		}
	}
}

// TestDisplays: each shows its own layout, on its own wall.
func TestDisplays(t *testing.T) {
	t.Parallel()
	b := apptest.New(t)
	admin := b.People["duty"]
	wide := api.Geometry{Columns: 3, Rows: 1, Bezel: 3500, Pitch: 900, Seat: 800}
	d, err := b.Features.Wall.CreateDisplay(admin, api.DisplayInput{Name: " 大厅 ", Geometry: wide})
	if err != nil || d.Name != "大厅" || d.Layout != "normal" {
		t.Fatalf("%+v %v", d, err)
	}
	token := d.URL[len("/wall?token="):]
	if err := b.Features.Wall.SwitchDisplay(admin, d.ID, "visitor"); err != nil {
		t.Fatal(err)
	}
	if s := b.Features.Wall.Screen(token, "normal"); s.Layout != "visitor" || s.Geometry != wide {
		t.Errorf("%+v", s)
	}
	if d, err = b.Features.Wall.ChangeDisplay(admin, d.ID, api.DisplayInput{Name: "大厅"}); err != nil || d.Layout != "visitor" ||
		d.Geometry != (api.Geometry{}) {
		t.Errorf("%+v %v", d, err)
	}
	if err := b.Features.Wall.MuteDisplay(admin, d.ID, 30); err != nil {
		t.Fatal(err)
	}
	now, _ := b.Time.Now()
	if m := b.Features.Wall.Screen(token, "").Mute; m == nil || m.Until-now > 30*60_000 || !strings.HasSuffix(m.By, "*") {
		t.Errorf("muted: %+v", m)
	}
	if err := b.Features.Wall.MuteDisplay(admin, d.ID, 0); err != nil || b.Features.Wall.Screen(token, "").Mute != nil {
		t.Errorf("it keeps quiet though it may be heard: %v", err)
	}
	if d, err = b.Features.Wall.TryDisplay(admin, d.ID); err != nil || b.Features.Wall.Screen(token, "").Tried != d.Tried {
		t.Errorf("%+v %v", d, err)
	}
	b.Features.Wall.WallBeat(token, "10.0.0.9", api.WallBeat{Audio: "blocked", Tried: d.Tried})
	if w := b.Features.Wall.Displays().Items[0].Wall; w == nil || w.Tried != d.Tried || w.Audio != "blocked" {
		t.Errorf("it answered %+v", w)
	}
	if check := b.Features.Wall.WallCheck(); len(check) != 1 || check[0].OK || !strings.Contains(check[0].Text.ZH, "大厅 10.0.0.9") {
		t.Errorf("nobody hears of a wall without sound: %+v", check)
	}
	_, err = b.Features.Wall.ChangeDisplay(admin, d.ID, api.DisplayInput{Name: "大厅", Address: "大厅"})
	if !fixture.RefusedAs(err, "address: address") {
		t.Errorf("bound to no address: %v", err)
	}
	if d, err = b.Features.Wall.ChangeDisplay(admin, d.ID, api.DisplayInput{Name: "大厅", Address: "10.0.0.9"}); err != nil ||
		!b.Features.Wall.AdmitsDisplay(token, "10.0.0.9") ||
		b.Features.Wall.Displays().Items[0].Refused != nil {
		t.Errorf("refused where it hangs: %+v %v", d, err)
	}
	if b.Features.Wall.AdmitsDisplay(token, "10.0.0.8") || b.Features.Wall.Displays().Items[0].Refused == nil ||
		b.Features.Wall.Displays().Items[0].Refused.Address != "10.0.0.8" {
		t.Errorf("called from elsewhere: %+v", b.Features.Wall.Displays().Items[0])
	}
	if err := b.Features.Wall.SwitchDisplay(admin, "nobody", "normal"); !errors.Is(err, errs.ErrNotFound) {
		t.Errorf("a display that is not there: %v", err)
	}
	if err := b.Features.Wall.DeleteDisplay(admin, d.ID); err != nil {
		t.Fatal(err)
	}
	if b.Features.Wall.AdmitsDisplay(token, "10.0.0.9") {
		t.Error("it still has its right")
	}
}

// TestVisitors: what their pages do not show does not leave the box for them.
func TestVisitors(t *testing.T) {
	t.Parallel()
	b := apptest.New(t)
	const inside = "只给内部"
	snapshot := func(layout string) string {
		w := api.WallSnapshot{
			Duty:   api.WallDuty{Leader: inside},
			Roster: []api.WallDuty{{Leader: inside}},
			Cards:  []api.WallCards{{Name: inside}},
			Incident: &api.WallIncident{
				HolderName: inside,
			},
			Alarms: []api.WallAlarm{{Title: inside}},
			Live:   []api.WallEvent{{VillageName: inside}, {VillageName: inside, Urgency: records.UrgencyEmergency}},
			Sections: []api.WallSection{
				{
					Overdue:  []api.WallOverdue{{HolderName: inside}},
					Outcomes: []api.FacetCount{{Text: inside}},
					Types:    []api.FacetCount{{Text: "公开"}, {Code: records.KindIncident, Text: inside}},
				},
				{Kind: records.KindIncident, Title: inside},
			},
		}
		b.Features.Wall.Fit(&w, "", layout)
		body, err := json.Marshal(w)
		if err != nil {
			t.Fatal(err)
		}
		return string(body)
	}
	if n := strings.Count(snapshot("normal"), inside); n != 11 {
		t.Errorf("the house sees %d of 11", n)
	}
	if got := snapshot("visitor"); strings.Contains(got, inside) || strings.Count(got, "公开") != 1 {
		t.Errorf("visitors get %s", got)
	}
	own := b.Features.Wall.Layouts()
	own.Layouts[3].Pages[0].Panels[1] = "live"
	_, err := b.Features.Wall.SetLayouts(b.People["duty"], own)
	fixture.Must(t, err)
	if got := snapshot("visitor"); strings.Count(got, inside) != 1 {
		t.Errorf("with the newest events on their page, visitors get not just the ordinary one: %s", got)
	}
}
