package assembly

import (
	"context"
	"errors"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/fengqiao/fengqiao/node/api"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/health"
	"github.com/fengqiao/fengqiao/node/internal/core/policy"
	"github.com/fengqiao/fengqiao/node/internal/lib/errs"
	"github.com/fengqiao/fengqiao/node/internal/system/upkeep"
)

// sticks is an archivist that only says so.
type sticks struct {
	made    int
	problem error
}

func (*sticks) Ready() error           { return nil }
func (*sticks) Take(string) error      { return nil }
func (*sticks) TidyLocal(string) error { return nil }

func (*sticks) MakeLocal(context.Context) (string, int64, error) { return "local.fqb", 1 << 20, nil }

func (s *sticks) Make(context.Context, upkeep.Drive) (string, int64, error) {
	if s.problem != nil {
		return "", 0, s.problem
	}
	s.made++
	return "a.fqb", 1 << 20, nil
}

// turn does what KeepNightly does each minute.
func (b *testBox) turn() {
	b.t.Helper()
	b.System.Upkeep.NightlyTurn(context.Background())
	if err := b.System.Upkeep.WatchNightly(context.Background()); err != nil {
		b.t.Fatal(err)
	}
}

// backupAlarms are those that stand before the system administrator.
func (b *testBox) backupAlarms() (open []api.Alarm) {
	b.t.Helper()
	all, err := b.Views.Alarms(
		policy.Caller{Subject: domain.Subject{Grants: []domain.Grant{{Role: domain.RoleSystemAdmin, Organisation: township}}}, Lang: "zh"},
	)
	if err != nil {
		b.t.Fatal(err)
	}
	return slices.DeleteFunc(all.Items, func(a api.Alarm) bool { return a.Reason != "backup" })
}

// TestBackupOfTheNight: once a night, the first at once; a failure is tried
// again and stands before people until it is mended; each night has its own.
func TestBackupOfTheNight(t *testing.T) {
	t.Parallel()
	b := newTestBox(t)
	s := &sticks{}
	b.System.Upkeep.ConnectArchivist(s)
	if b.System.Upkeep.NightlyWell() {
		t.Error("a box without any backup is well")
	}
	stick := t.TempDir()
	in := api.NightlyInput{Dir: stick, Hour: 2, Keep: 3}
	var wrong *errs.InputError
	if _, err := b.System.Upkeep.SetNightly(b.Matters.Technician(), in); !errors.As(err, &wrong) || wrong.Fields[0].Path != "own_disk" {
		t.Fatalf("the box's own disk is taken without a word: %v", err)
	}
	in.OwnDisk = true
	if _, err := b.System.Upkeep.SetNightly(b.Matters.Technician(),
		api.NightlyInput{Dir: filepath.Join(b.dir, "journal"), Keep: 3, OwnDisk: true}); !errors.As(
		err,
		&wrong,
	) ||
		wrong.Fields[0].Code != "data_directory" {
		t.Errorf("archives lie among the data: %v", err)
	}
	if _, err := b.System.Upkeep.SetNightly(b.Matters.Technician(), in); err != nil {
		t.Fatal(err)
	}
	for range 3 { // at nine in the morning
		b.turn()
	}
	if n := b.System.Upkeep.Nightly("zh"); s.made != 1 || n.MadeAt == 0 || n.OK || !strings.Contains(n.Text, "同一块盘") {
		t.Errorf("%d made; %+v", s.made, n)
	}

	s.problem = &upkeep.TargetError{Text: health.Say("U 盘满了", "full")}
	b.clock.advance(18 * time.Hour) // three in the morning
	b.turn()
	first := b.backupAlarms()
	if n := b.System.Upkeep.Nightly("zh"); n.OK || !strings.HasPrefix(n.Text, "U 盘满了") || len(first) != 1 {
		t.Fatalf("%+v; %+v", n, first)
	}
	b.clock.advance(24 * time.Hour)
	b.turn()
	if next := b.backupAlarms(); len(next) != 1 || next[0].ID == first[0].ID {
		t.Errorf("the next night: %+v", next)
	}
	b.close() // the choice outlives a start, and an upgrade
	b.open()
	b.System.Upkeep.ConnectArchivist(s)
	s.problem = nil
	b.turn()
	if s.made != 1 {
		t.Error("a failed one is tried again without a pause")
	}
	b.clock.advance(upkeep.NightlyAgain)
	b.turn()
	if left := b.backupAlarms(); s.made != 2 || len(left) > 0 {
		t.Errorf("%d made, and %+v", s.made, left)
	}
}

// TestHangingStickIsNoticed: it gives neither an archive nor an error.
func TestHangingStickIsNoticed(t *testing.T) {
	t.Parallel()
	b := newTestBox(t)
	b.System.Upkeep.ConnectArchivist(&sticks{})
	if _, err := b.System.Upkeep.SetNightly(b.Matters.Technician(), api.NightlyInput{Dir: t.TempDir(), Keep: 1, OwnDisk: true}); err != nil {
		t.Fatal(err)
	}
	watch := func() int {
		if err := b.System.Upkeep.WatchNightly(context.Background()); err != nil {
			t.Fatal(err)
		}
		return len(b.backupAlarms())
	}
	b.clock.advance(30 * time.Hour)
	if n := watch(); n != 0 {
		t.Error("a box that was off is late")
	}
	b.System.Upkeep.Night.Watching.Lock() // the box watches too
	b.Ledger.Lifecycle.Started = b.Ledger.Lifecycle.Started.Add(-30 * time.Hour)
	b.System.Upkeep.Night.Watching.Unlock()
	if n := watch(); n != 1 || !strings.Contains(b.System.Upkeep.Nightly("zh").Text, "逾期") {
		t.Errorf("%d alarms; %s", n, b.System.Upkeep.Nightly("zh").Text)
	}
}

// TestRestoredBoxAsksWhereTo: no archive holds the choice, so that a restored
// box does not write to the old one's stick.
func TestRestoredBoxAsksWhereTo(t *testing.T) {
	t.Parallel()
	b := newTestBox(t)
	b.System.Upkeep.ConnectArchivist(&sticks{})
	if _, err := b.System.Upkeep.SetNightly(b.Matters.Technician(), api.NightlyInput{Dir: t.TempDir(), Keep: 1, OwnDisk: true}); err != nil {
		t.Fatal(err)
	}
	parts, release, err := b.System.Upkeep.Snapshot()
	if err != nil {
		t.Fatal(err)
	}
	defer release()
	if slices.ContainsFunc(parts, func(p upkeep.Part) bool { return filepath.Base(p.Name) == upkeep.NightlyFile }) {
		t.Error("an archive holds it")
	}
	if _, err := os.Stat(filepath.Join(b.dir, upkeep.NightlyFile)); err != nil {
		t.Error(err)
	}
}

func TestPlacesForBackups(t *testing.T) {
	t.Parallel()
	got := upkeep.PlacesOf(
		"/dev/sda1 / ext4 rw 0 0\n/dev/sdb1 /media/U\\040盘 vfat rw 0 0\n/dev/sdc1 /mnt/disk2 ext4 rw 0 0\n" +
			"/dev/sdd1 /mnt/disk2 ext4 rw 0 0\n/dev/sr0 /media/cd iso9660 ro,nosuid 0 0\nproc /proc proc rw 0 0\n",
	)
	if !slices.Equal(got, []string{"/media/U 盘", "/mnt/disk2"}) {
		t.Errorf("%q", got)
	}
}
