package baseline_test

import (
	"path/filepath"
	"strings"
	"testing"

	"github.com/fengqiao/fengqiao/node/api"
	"github.com/fengqiao/fengqiao/packaging/released/internal/boxtest"
)

// Release c2a23a44 doubles the last note on a matter from before joining when it restores a box, and the next step carries the
// double to the county. Each box repairs that when it is upgraded.
func TestUpgradeRepairsDoubledSteps(t *testing.T) {
	t.Parallel()
	now, before := boxtest.Today(t), boxtest.Program(t, "c2a23a44")
	county, _ := foundCounty(t, 4, before, boxtest.FreeAddress(t))
	town, sheet := boxtest.Found(t, before, boxtest.TownCode)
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
	county.Restart(now)
	town.Start()
	expectNotes(t, town, spread, 2)
	town.SignIn("duty01").Step(spread, "note", nil, nil, "已修好")
	boxtest.Agree(t, county, town)
	town = restored(t, town, now, sheet) // The double is still in the journal.
	boxtest.Agree(t, county, town)
	for _, b := range []*boxtest.Box{town, county} {
		expectNotes(t, b, spread, 3)
		b.Tool("check", "--deep")
	}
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
	boxtest.Wait(t, r.Title+" has another number of notes at "+b.Dir, func() bool { return len(notesOf(b, r.ID)) == want })
}
