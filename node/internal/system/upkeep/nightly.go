package upkeep

import (
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"io/fs"
	"os"
	"path/filepath"
	"sync"
	"sync/atomic"
	"time"

	"github.com/fengqiao/fengqiao/cluster/envelope/disk"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/diskspace"
	"github.com/fengqiao/fengqiao/node/internal/core/ledger"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/lib/errs"
)

const (
	// NightlyFile has the settings of the nightly backup, and how the last one went. No archive includes it, so a restored
	// box begins with the defaults.
	NightlyFile = "backup.json"
	// LocalBackups is the folder of the data directory that takes the archives which no drive took.
	LocalBackups = "local-backups"
	// KeptWhileDamaged is how many archives stay while the data is damaged. It is below the life of an archive in days.
	KeptWhileDamaged = 150
)

const (
	nightlyLook  = time.Minute      // how often the box asks itself whether one is due
	NightlyAgain = 10 * time.Minute // until a failed one is tried again
	usualHour    = 2
	usualKept    = 14
)

// Archivist makes the archives; node has it.
type Archivist interface {
	// Ready says why the box cannot make an archive, or is nil.
	Ready() error
	// Take marks a directory that a person named, and tries to write there.
	Take(dir string) error
	// Make writes an archive to a drive, proves it, and removes
	// what the box has there beyond the newest ones. An archive that is named
	// stands, also where an error says that older ones could not go.
	Make(ctx context.Context, to Drive) (name string, bytes int64, err error)
	// MakeLocal writes an archive to LocalBackups, if the disk has room. It does not count as a backup.
	MakeLocal(ctx context.Context) (name string, bytes int64, err error)
	// TidyLocal removes from LocalBackups what is too many, too old or in the way. newest names the box's newest archive.
	TidyLocal(newest string) error
}

// TargetError says in words what is wrong with a target.
type TargetError struct {
	Text  domain.Text
	Cause error
}

func (e *TargetError) Error() string { return "service: backup: " + e.Text.EN }

func (e *TargetError) Unwrap() error { return e.Cause }

// targetText says an error of a target for people, and is nil for none.
func targetText(err error) *domain.Text {
	var known *TargetError
	switch {
	case err == nil:
		return nil
	case errors.As(err, &known):
		return &known.Text
	}
	return &domain.Text{ZH: err.Error(), EN: err.Error()}
}

// Nightly is the backup that the box makes by itself. It cannot be turned off.
type Nightly struct {
	mu        sync.Mutex
	plan      nightlyPlan
	archivist atomic.Pointer[Archivist]
	labelled  atomic.Pointer[func() string]
	wake      chan struct{}
	hurry     atomic.Bool // a person wants one now
	running   atomic.Bool
	target    atomic.Uint32 // as it was seen last
	Watching  sync.Mutex
}

// nightlyPlan is the file. Times are Unix ms.
type nightlyPlan struct {
	Dir     string `json:"dir"` // "": the labelled drive, if there is one
	Hour    int    `json:"hour"`
	Keep    int    `json:"keep"`
	OwnDisk bool   `json:"own_disk,omitempty"` // a person was warned and wants it
	Chosen  int64  `json:"chosen"`

	Since int64  `json:"since,omitempty"` // the first try
	Found string `json:"found,omitempty"` // the labelled drive once it took an archive, so that it is missed

	Made         int64        `json:"made,omitempty"` // the newest that was proved
	Name         string       `json:"name,omitempty"`
	Where        string       `json:"where,omitempty"` // its drive, or LocalBackups
	Bytes        int64        `json:"bytes,omitempty"`
	Tried        int64        `json:"tried,omitempty"`
	Problem      *domain.Text `json:"problem,omitempty"`       // of the last try at the drive
	LocalProblem *domain.Text `json:"local_problem,omitempty"` // of the last try at the box's own disk
	Alarm        int64        `json:"alarm,omitempty"`         // round of the one that stands

	Copy countyCopy `json:"county,omitzero"`
}

// drive is where the archives are expected to go, or "".
func (p nightlyPlan) drive() string { return cmp.Or(p.Dir, p.Found) }

// night is when the backup was due last.
func (p nightlyPlan) night(now int64) int64 {
	t := time.UnixMilli(now).In(records.Local)
	at := time.Date(t.Year(), t.Month(), t.Day(), p.Hour, 0, 0, 0, records.Local)
	if at.After(t) {
		at = at.AddDate(0, 0, -1)
	}
	return at.UnixMilli()
}

// rests reports whether a try has failed too recently for another.
func (p nightlyPlan) rests(now int64) bool {
	return (p.Problem != nil || p.LocalProblem != nil) && p.Tried <= now && now-p.Tried < NightlyAgain.Milliseconds()
}

// ConnectArchivist gives the box the way to make archives.
func (b *Upkeep) ConnectArchivist(a Archivist) { b.Night.archivist.Store(&a) }

func (b *Upkeep) loadNightly() error {
	b.Night.wake = make(chan struct{}, 1)
	p := &b.Night.plan
	raw, err := os.ReadFile(filepath.Join(b.Ledger.Opts.Dir, NightlyFile))
	if err == nil {
		err = json.Unmarshal(raw, p)
	}
	if err != nil && !errors.Is(err, fs.ErrNotExist) {
		b.Ledger.Log.Error("the settings of the nightly backup cannot be read, so the defaults apply", "err", err)
		*p = nightlyPlan{}
	}
	if p.Keep == 0 { // Nobody chose anything, or an earlier release had it turned off.
		p.Hour, p.Keep = usualHour, usualKept
	}
	return nil
}

func (b *Upkeep) nightlyPlan() nightlyPlan {
	b.Night.mu.Lock()
	defer b.Night.mu.Unlock()
	return b.Night.plan
}

// changeNightly keeps the plan with a change.
func (b *Upkeep) changeNightly(change func(*nightlyPlan)) error {
	n := &b.Night
	n.mu.Lock()
	defer n.mu.Unlock()
	next := n.plan
	change(&next)
	raw, err := json.MarshalIndent(next, "", " ")
	if err == nil {
		err = diskspace.AsFull(disk.WriteFile(filepath.Join(b.Ledger.Opts.Dir, NightlyFile), raw))
	}
	if err == nil {
		n.plan = next
	}
	return err
}

// HurryNightly has the next one made now. It fails on a box that can make none, and Nightly then says why.
func (b *Upkeep) HurryNightly() error {
	if a := b.Night.archivist.Load(); a == nil || (*a).Ready() != nil {
		return errs.ErrState
	}
	b.Night.hurry.Store(true)
	ledger.Signal(b.Night.wake)
	return nil
}

// KeepNightly makes the archives until ctx ends.
func (b *Upkeep) KeepNightly(ctx context.Context) {
	tick := time.NewTicker(nightlyLook)
	defer tick.Stop()
	for {
		b.NightlyTurn(ctx)
		select {
		case <-ctx.Done():
			return
		case <-tick.C:
		case <-b.Night.wake:
		}
	}
}

// NightlyTurn makes an archive if one is due. That is also by day, if the box was off at night or its drive comes back.
func (b *Upkeep) NightlyTurn(ctx context.Context) {
	connected := b.Night.archivist.Load()
	if connected == nil {
		return
	}
	a, p := *connected, b.nightlyPlan()
	if err := a.TidyLocal(p.Name); err != nil {
		b.Ledger.Log.Warn("old archives stay on the box's own disk", "err", err)
	}
	now, _ := b.Ledger.Clock.Now()
	hurried := b.Night.hurry.Swap(false)
	if hurried { // A person may have changed the settings just now.
		p = b.nightlyPlan()
	}
	drive := b.lookAtDrive(p)
	if a.Ready() != nil || !hurried && p.rests(now) {
		return
	}
	due := hurried || b.nightIsOwed(p, now)
	driveLacksNewest := drive.Dir != "" && drive.Dir != p.Where
	faultyDriveIsGone := drive.Dir == "" && p.Problem != nil
	if due || driveLacksNewest || faultyDriveIsGone {
		b.backUp(ctx, a, drive, due)
	}
}

// nightIsOwed reports whether a night has passed without an archive. The first is due in the night after the set-up, the
// restore, or a backup by hand.
func (b *Upkeep) nightIsOwed(p nightlyPlan, now int64) bool {
	if p.Made != 0 {
		return p.Made < p.night(now) || p.Made > now // A time ahead is that of a clock which was set back since.
	}
	since, err := b.unprotectedSince()
	if err != nil {
		b.Ledger.Log.Warn("the time of the last backup cannot be read, so one is made", "err", err)
		return true
	}
	return since != 0 && since < p.night(now) || p.LocalProblem != nil
}

// backUp makes an archive on the drive. If that fails and one is due, it makes it on the box's own disk.
func (b *Upkeep) backUp(ctx context.Context, a Archivist, drive Drive, due bool) {
	b.Night.running.Store(true)
	defer b.Night.running.Store(false)
	began, _ := b.Ledger.Clock.Now()
	var name string
	var bytes int64
	var failed, failedLocally error
	where := drive.Dir
	if drive.Dir != "" {
		name, bytes, failed = b.makeOnDrive(ctx, a, drive)
	}
	if name == "" && due {
		where = LocalBackups
		name, bytes, failedLocally = a.MakeLocal(ctx)
	}
	if ctx.Err() != nil { // the box stops: it is made after the next start
		return
	}
	now, _ := b.Ledger.Clock.Now()
	err := b.changeNightly(func(p *nightlyPlan) {
		p.Since, p.Tried = cmp.Or(p.Since, began), now
		p.Problem, p.LocalProblem = targetText(failed), targetText(failedLocally)
		if name != "" {
			p.Made, p.Name, p.Where, p.Bytes = now, name, where, bytes
		}
		if name != "" && drive.Labelled && where == drive.Dir {
			p.Found = where
		}
	})
	if err := errors.Join(failed, failedLocally, err); err != nil {
		b.Ledger.Log.Warn("the backup of the night failed", "err", err)
	}
	ledger.Signal(b.copying.wake)
	if err := b.WatchNightly(ctx); err != nil {
		b.Ledger.Log.Warn("nobody could be told how the backup of the night went", "err", err)
	}
}

// folderOf turns a plan's Where into a directory.
func (b *Upkeep) folderOf(where string) string {
	if where == LocalBackups {
		return filepath.Join(b.Ledger.Opts.Dir, LocalBackups)
	}
	return where
}
