package wall_test

import (
	"encoding/json"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/api"
	"github.com/fengqiao/fengqiao/node/internal/core/matter"
	"github.com/fengqiao/fengqiao/node/internal/feature/wall"
	"github.com/fengqiao/fengqiao/node/internal/testkit/apptest"
	"github.com/fengqiao/fengqiao/node/internal/testkit/fixture"
)

const cryTitle = "可能有人遇险"

func acknowledgeAll(b *apptest.Box) {
	for _, a := range snapshot(b).Alarms {
		id, err := envelope.ParseRecordID(a.ID)
		fixture.Must(b.T, err)
		b.Take("duty", b.MustRecord(id), "acknowledge", matter.Input{})
	}
	b.Advance(time.Minute)
}

func TestACryIsNamedWithItsOwnAge(t *testing.T) {
	t.Parallel()
	b := apptest.New(t)
	lamp := b.NewEvent("grid", "路灯不亮")
	b.Advance(26 * time.Minute)
	cried := b.Time.Millis()
	b.Take("grid", lamp, "note", matter.Input{Note: "电工老楼触电昏迷了"})
	b.Advance(time.Minute)
	expect := func(when string) api.WallSnapshot {
		t.Helper()
		w, err := b.Features.Wall.InRoom()
		fixture.Must(t, err)
		isCry := func(cry bool, title string, at int64) bool {
			return cry && title == cryTitle && at >= cried && at < cried+1000
		}
		if band, row := w.Running[0], w.Live[0]; !isCry(band.Cry, band.Title, band.At) || !isCry(row.Cry, row.TypeText, row.At) {
			t.Errorf("%s: the band has %+v, and the list %+v", when, band, row)
		}
		if e := w.Incident; e != nil && !isCry(e.Cry, e.TypeText, e.At) {
			t.Errorf("%s: the page has %+v", when, e)
		}
		if all, err := json.Marshal(w); err != nil || strings.Contains(string(all), "老楼") || strings.Contains(string(all), "触电") {
			t.Errorf("%s: the wall has the words of the cry: %v", when, err)
		}
		return w
	}
	if w := expect("while it rings"); w.Incident == nil || w.Alarms[0].TypeText != "" {
		t.Errorf("the page is %+v, and the alarm %+v", w.Incident, w.Alarms[0])
	}
	if visitors := apptest.Call[api.WallSnapshot](b, "duty", "getWall", "layout=visitor", nil); len(visitors.Live) > 0 {
		t.Errorf("visitors read %+v", visitors.Live)
	}
	acknowledgeAll(b)
	expect("acknowledged")
	b.Take("duty", b.MustRecord(lamp.ID), "accept", matter.Input{})
	acknowledgeAll(b)
	b.Advance(10 * time.Minute)
	expect("taken up")
	b.UpgradeWithout("cries")
	fixture.Must(t, b.Lookup.RebuildStaleLists(t.Context()))
	expect("after an upgrade")
}

func TestAFalseAlarmIsNoCry(t *testing.T) {
	t.Parallel()
	b := apptest.New(t)
	lamp := b.Take("grid", b.NewEvent("grid", "路灯不亮"), "note", matter.Input{Note: "有人落水"})
	b.Advance(time.Minute)
	b.Take("duty", lamp, "false_alarm", matter.Input{})
	b.Take("duty", b.MustRecord(lamp.ID), "accept", matter.Input{Fields: map[string]any{"urgency": "emergency"}})
	b.Advance(time.Minute)
	if w := snapshot(b); len(w.Running) != 1 || w.Running[0].Cry || w.Live[0].Cry {
		t.Errorf("the wall has %+v", w.Running)
	}
}

func TestCriesHideNoHouseholds(t *testing.T) {
	f := newFlood(t)
	f.tick("grid", f.evacuate())
	for range wall.WallRows {
		f.Take("grid", f.NewEvent("grid", "路灯不亮"), "note", matter.Input{Note: "有人落水"})
	}
	f.did("people cry for help")
	w := f.wall()
	if !w.Incident.Cry || w.Situation.Households != "危险区还有 1 户未上门" || w.Situation.Turnout.There != 1 ||
		!slices.ContainsFunc(w.Running, func(r api.WallRunning) bool { return r.Response }) {
		t.Errorf("the wall has %+v and %+v", w.Situation, w.Running)
	}
}
