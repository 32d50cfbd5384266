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
	var here, there api.Record
	remote.SignIn("duty01").Do(http.MethodGet, "/records/"+written.ID, nil, &here)
	county.SignIn("duty01").Do(http.MethodGet, "/records/"+written.ID, nil, &there)
	for _, r := range []api.Record{here, there} {
		notes := slices.DeleteFunc(r.Timeline, func(e api.TimelineEntry) bool { return e.Note == nil || e.Note.V != "断线时的备注" })
		if len(notes) != 1 {
			t.Errorf("the note that was written behind the cut stands %d times", len(notes))
		}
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
	for _, b := range boxes {
		counted := count(b)
		b.SetClock(later)
		b.Start()
		boxtest.Wait(t, "the box does not count the day", func() bool {
			return !bytes.Equal(count(b), counted) || bytes.Contains(counted, []byte(`"ran_ms":604800000`))
		})
	}
}
