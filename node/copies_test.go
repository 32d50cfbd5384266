package node_test

import (
	"bytes"
	"encoding/hex"
	"errors"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/fengqiao/fengqiao/backup"
	"github.com/fengqiao/fengqiao/node/api"
	"github.com/fengqiao/fengqiao/node/internal/core/custody"
	"github.com/fengqiao/fengqiao/node/internal/system/upkeep"
)

//test:long
func TestTownshipArchiveGoesToTheCounty(t *testing.T) {
	t.Parallel()
	county, town := newCountyBox(t, countyCode), newCountyBox(t, townA)
	if free, _, err := county.Box.Ledger.Disk(); err != nil || free < 5<<30 {
		t.Skip("a county keeps copies only with 4 GiB to spare:", err)
	}
	federate(t, county, town)
	converge(t, time.Minute, county, town)
	sheet, err := town.Box.NewSheet(t.Context())
	if err != nil {
		t.Fatal(err)
	}
	stick, shelf := filepath.Join(town.dir, upkeep.LocalBackups), filepath.Join(county.dir, "township-backups")
	settings := api.NightlyInput{Keep: 5}
	night := func() (name string, whole []byte) {
		t.Helper()
		before := town.Box.System.Upkeep.Nightly("en")
		until(t, "archives are named by the second", func() bool { return time.Now().Unix() > before.MadeAt/1000 })
		if _, err := town.Box.System.Upkeep.SetNightly(town.Box.Technician(), settings); err != nil {
			t.Fatal(err)
		}
		until(t, "no archive is made", func() bool { name = town.Box.System.Upkeep.Nightly("en").Name; return name != before.Name })
		if whole, err = os.ReadFile(filepath.Join(stick, name)); err != nil {
			t.Fatal(err)
		}
		return name, whole
	}
	arrives := func(name string, whole []byte) {
		t.Helper()
		until(t, "the county does not have "+name+" alone", func() bool {
			err := town.Box.Ledger.Added.Jobs.RunNow(t.Context(), "backup.copy")
			got, _ := os.ReadFile(filepath.Join(shelf, name))
			files, _ := os.ReadDir(shelf)
			return err == nil && bytes.Equal(got, whole) && len(files) == 1
		})
	}
	town.line.set(true)
	name, whole := night()
	if line := healthLine(town, "backup"); line.OK {
		t.Errorf("an archive that has not left the box's own disk counts: %+v", line)
	}
	town.line.set(false)
	arrives(name, whole)
	until(t, "the county's copy does not count as a backup", func() bool { return healthLine(town, "backup").OK })
	if line := healthLine(town, "backup_copy"); !line.OK || !strings.Contains(line.Text, "has reached the county") {
		t.Errorf("%+v", line)
	}

	// The county has the first half of it, once as it was sent and once with other bytes.
	origin := town.Box.Ledger.OriginHash()
	partial := filepath.Join(shelf, hex.EncodeToString(origin[1:])+"-"+name+".partial")
	for _, half := range [][]byte{whole[:len(whole)/2], bytes.Repeat([]byte("x"), 100)} {
		if err := errors.Join(os.Remove(filepath.Join(shelf, name)), os.WriteFile(partial, half, 0o600)); err != nil {
			t.Fatal(err)
		}
		arrives(name, whole)
	}

	stick = t.TempDir()
	settings.Dir, settings.OwnDisk = stick, true
	name, whole = night()
	arrives(name, whole)
	if _, err := backup.Verify(t.Context(), filepath.Join(shelf, name), strings.Join(sheet.Secret, ""), nil); err != nil {
		t.Error(err)
	}

	kept := func() int {
		t.Helper()
		err := county.Box.Ledger.Added.Jobs.RunNow(t.Context(), "backup.expire")
		list, failed := takeRoute(t, county, "listBackupCopies", "")
		if err := errors.Join(err, failed); err != nil {
			t.Fatal(err)
		}
		return len(list.(upkeep.StoredBackups).Items)
	}
	town.stop(t)
	county.clock.ahead.Add((custody.ArchiveLife - time.Hour).Milliseconds())
	if kept() != 1 {
		t.Error("the copy is not kept for its life")
	}
	county.clock.ahead.Add(2 * time.Hour.Milliseconds())
	if kept() != 0 {
		t.Error("the copy outlives the time after which erased data must be gone")
	}
}
