package baseline_test

import (
	"bytes"
	"net/http"
	"os"
	"path/filepath"
	"slices"
	"testing"
	"time"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/api"
	"github.com/fengqiao/fengqiao/packaging/released/internal/boxtest"
)

// A county of the baseline at level 3 upgrades its townships first, one of them while it is cut off. Nobody raises the level.
func TestUpgradedCountyRaisesItself(t *testing.T) {
	t.Parallel()
	now, before, listen := boxtest.Today(t), boxtest.Baseline(t), boxtest.FreeAddress(t)
	network := boxtest.NewNetwork(t, listen)
	county, _ := foundCounty(t, 3, before, listen)
	county.Tool("county", "address", "--listen", listen, "--address", network.Address)
	town, remote := joined(t, county, before, boxtest.TownCode), joined(t, county, before, boxtest.OtherTownCode)
	all := []*boxtest.Box{county, town, remote}
	boxtest.Agree(t, all...)

	network.CutOff(remote)
	town.Restart(now)
	remote.Restart(now)
	duty := remote.SignIn("duty01")
	written := duty.Create("event", "register", map[string]any{"title": "断线时的示例", "type": "01"})
	duty.Step(written, "note", nil, nil, "断线时的备注")
	handOver(t, county, town, "乡镇先升级")
	expectWait(t, town, boxtest.CountyCode)
	county.Restart(now)

	for day := 1; day <= 8; day++ {
		restartAt(t, time.Now().AddDate(0, 0, day), all...)
	}
	for _, later := range []time.Duration{90 * time.Minute, 3 * time.Hour} { // The last two hours must follow without a long pause.
		restartAt(t, time.Now().AddDate(0, 0, 8).Add(later), all...)
	}
	expectWait(t, county, boxtest.OtherTownCode)
	for _, b := range all {
		if level := standsAt(t, b).Level; level != 3 {
			t.Fatalf("%s is at level %d while a box is cut off", b.Dir, level)
		}
	}

	network.CutOff(nil)
	for _, b := range all {
		boxtest.Wait(t, "the level does not rise by itself", func() bool { return standsAt(t, b).Level == envelope.Level })
	}
	handOver(t, county, town, "自动启用之后")
	boxtest.Agree(t, all...)
	if notes := notesOf(remote, written.ID); len(notes) != 1 || notes[0].V != "断线时的备注" {
		t.Errorf("the township has the notes %+v", notes)
	}
	if notes := notesOf(county, written.ID); len(notes) != 1 { // Its text stays with the township.
		t.Errorf("the county has the notes %+v", notes)
	}
	for _, b := range all {
		b.Tool("check", "--deep")
	}
}

// expectWait waits until a box says that the level waits for one organisation's box, and for no other.
func expectWait(t *testing.T, b *boxtest.Box, organisation string) {
	t.Helper()
	boxtest.Wait(t, "the plan does not name "+organisation, func() bool {
		plan := standsAt(t, b).LevelPlan
		return plan != nil && len(plan.Waits) == 1 && slices.Contains(plan.Waits[0].Organisations, organisation)
	})
}

// restartAt stops the boxes, starts them at a later time, and waits until each has counted the pause.
func restartAt(t *testing.T, later time.Time, boxes ...*boxtest.Box) {
	t.Helper()
	count := func(b *boxtest.Box) []byte {
		saved, _ := os.ReadFile(filepath.Join(b.Dir, "level.json")) // It is missing until the box has begun to count.
		return saved
	}
	for _, b := range boxes {
		boxtest.Wait(t, "the box does not count its days", func() bool { return count(b) != nil })
		b.Stop()
	}
	counted := map[*boxtest.Box][]byte{}
	for _, b := range boxes {
		counted[b] = count(b)
		b.SetClock(later)
		b.Start()
	}
	for _, b := range boxes {
		boxtest.Wait(t, "the box does not count the pause", func() bool { return !bytes.Equal(count(b), counted[b]) })
	}
}

// notesOf returns the notes on a matter, as the desk of a box sees them.
func notesOf(b *boxtest.Box, id string) (notes []api.Value) {
	var r api.Record
	b.SignIn("duty01").Do(http.MethodGet, "/records/"+id, nil, &r)
	for _, e := range r.Timeline {
		if e.Step == "note" && e.Note != nil {
			notes = append(notes, *e.Note)
		}
	}
	return notes
}
