package baseline_test

import (
	"net/http"
	"path/filepath"
	"strings"
	"testing"

	"github.com/fengqiao/fengqiao/node/api"
	"github.com/fengqiao/fengqiao/packaging/released/internal/boxtest"
)

// The baseline doubles the last note on a matter from before joining when it restores a box, and the next step carries the
// double to the county. Each box repairs that when it is upgraded, and goes on agreeing with those that are not.
func TestUpgradeRepairsDoubledSteps(t *testing.T) {
	t.Parallel()
	now, before := boxtest.Today(t), boxtest.Baseline(t)
	county, _ := foundCounty(t, baselineLevel, before, boxtest.FreeAddress(t))
	town, sheet := boxtest.Found(t, before, boxtest.TownCode, false)
	duty := town.SignIn("duty01")
	spread := duty.Create("event", "register", map[string]any{"title": "重复到县里的示例", "type": "01"})
	town.Tool("join", boxtest.TokenOf(county.Tool("county", "token", "--for", boxtest.TownCode)))
	boxtest.Agree(t, county, town)
	duty.Step(spread, "note", nil, nil, "已联系水厂")
	boxtest.Agree(t, county, town)
	town = restored(t, town, before, sheet)
	boxtest.Agree(t, county, town)
	expectNotes(t, town, spread, 2)
	town.SignIn("duty01").Step(spread, "note", nil, nil, "水厂已到")
	boxtest.Agree(t, county, town)
	expectNotes(t, town, spread, 3)
	expectNotes(t, county, spread, 3)

	town.Stop()
	town.Change(now)
	if _, err := town.Try("", "check"); err == nil || strings.Count(err.Error(), "stands twice") != 1 {
		t.Errorf("check does not name the matter: %v", err)
	}
	town.Start()
	expectNotes(t, town, spread, 2)
	town.SignIn("duty01").Step(spread, "note", nil, nil, "已修好")
	boxtest.Agree(t, county, town)
	county.Restart(now)
	town = restored(t, town, now, sheet) // The double is still in the journal.
	boxtest.Agree(t, county, town)
	for _, b := range []*boxtest.Box{town, county} {
		expectNotes(t, b, spread, 3)
		b.Tool("check", "--deep")
	}

	town.Restart(before)
	town.SignIn("duty01").Step(spread, "note", nil, nil, "退回上一版之后")
	boxtest.Agree(t, county, town)
	expectNotes(t, county, spread, 4)
}

// restored makes a backup of a box, stops it for good, and starts a new one from the backup.
func restored(t *testing.T, b *boxtest.Box, program string, sheet api.Sheet) *boxtest.Box {
	t.Helper()
	drive := t.TempDir()
	b.Tool("backup", "create", "--to", drive)
	b.Stop()
	archives, err := filepath.Glob(filepath.Join(drive, "*.fqb"))
	if err != nil || len(archives) != 1 {
		t.Fatal(archives, err)
	}
	next := boxtest.New(t, program, filepath.Join(t.TempDir(), "restored"))
	if _, err := next.Try(strings.Join(sheet.Secret, "")+"\n", "backup", "restore", archives[0]); err != nil {
		t.Fatal(err)
	}
	next.Start()
	return next
}

// expectNotes waits until a box shows so many notes on a matter.
func expectNotes(t *testing.T, b *boxtest.Box, r api.Record, want int) {
	t.Helper()
	duty := b.SignIn("duty01")
	boxtest.Wait(t, r.Title+" has another number of notes at "+b.Dir, func() bool {
		var shown api.Record
		duty.Do(http.MethodGet, "/records/"+r.ID, nil, &shown)
		n := 0
		for _, e := range shown.Timeline {
			if e.Step == "note" {
				n++
			}
		}
		return n == want
	})
}
