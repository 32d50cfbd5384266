// Package restore makes a box from an archive, at the terminal or on the first-run page.
package restore

import (
	"context"
	"errors"
	"io/fs"
	"os"
	"path/filepath"

	"github.com/fengqiao/fengqiao/backup"
	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/cluster/envelope/disk"
	"github.com/fengqiao/fengqiao/cluster/journal"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/assembly"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/host/membership"
	"github.com/fengqiao/fengqiao/node/unstable/control"
	"github.com/fengqiao/fengqiao/node/unstable/identity"
)

var errBlankRuns = &control.Problem{Text: domain.Text{
	ZH: "这个目录里的新机正在运行：请在它的首次设置页选“从备份恢复”，或先停止它（systemctl stop fengqiao）",
	EN: "the new box in this directory is running: restore on its first-run page, or stop it first (systemctl stop fengqiao)",
}}

// Into restores the archive at path into dir as a new incarnation, or as a trial copy. See node.Restore.
func Into(ctx context.Context, path, secret, dir string, progress func(done, total int64), trial bool) (backup.Report, error) {
	blank, err := identity.Load(filepath.Join(dir, "identity"))
	if err != nil || blank.Organisation() != "" {
		return unpack(ctx, path, secret, dir, progress, trial, nil)
	}
	if running(dir) {
		return backup.Report{}, errBlankRuns
	}
	report, err := unpack(ctx, path, secret, filepath.Join(dir, stagedDir), progress, trial, blank)
	if err != nil {
		return report, err
	}
	return report, Finish(dir)
}

func running(dir string) bool {
	_, err := control.Dial(dir)
	return !errors.Is(err, control.ErrClosed)
}

// unpack restores into an empty directory. The box takes over the storage key of the blank one that it will replace, if any.
func unpack(
	ctx context.Context, path, secret, dir string, progress func(done, total int64), trial bool, blank *identity.Identity,
) (backup.Report, error) {
	h, err := backup.ReadHeader(path) // backup.Restore proves it before it settles the box.
	if err != nil {
		return backup.Report{}, err
	}
	return backup.Restore(ctx, path, secret, dir, progress, func(dir string) error {
		id, err := identity.Load(filepath.Join(dir, "identity"))
		if err == nil && blank != nil {
			err = id.KeepKeyLike(blank)
		}
		if err != nil {
			return err
		}
		head, err := lastHead(dir, id)
		if err == nil {
			err = id.Rebirth(head)
		}
		if err == nil && trial { // Without its certificate no release can bring the copy into the county.
			err = os.RemoveAll(filepath.Join(dir, membership.Dir))
		}
		if err != nil {
			return err
		}
		return assembly.MarkRestored(id, h.Created, trial)
	})
}

// The service may write only inside its data directory. So an archive that replaces a box which was never set up is
// unpacked there, and moved up while no box runs. The name of the folder says how far that got.
const (
	stagedDir = "restored"        // whole and proved; the files of the blank box are still to be removed
	movingDir = "restored.moving" // they are gone
)

// blankFiles are what a box has before it is set up. Its identity goes last, so that no rest is taken for a box.
var blankFiles = []string{"store.db", "local.db", "index", "journal", "history", "audit", "blobs", "wall", records.LevelFile,
	membership.Dir, "identity"}

// ErrRestored is why a node asks to be restarted after a restore on its first-run page.
var ErrRestored = errors.New("node: a backup was restored, and the box starts again from it")

// Finish puts a box that was restored inside dir in the place of the blank one. It does nothing if there is none,
// and goes on where a crash stopped it.
func Finish(dir string) error {
	staged, moving := filepath.Join(dir, stagedDir), filepath.Join(dir, movingDir)
	if _, err := os.Stat(filepath.Join(staged, "identity")); err == nil && !running(dir) {
		id, err := identity.Load(filepath.Join(dir, "identity"))
		if err != nil && !errors.Is(err, identity.ErrNone) || err == nil && id.Organisation() != "" {
			return nil // A box that was set up is never replaced.
		}
		for _, name := range blankFiles {
			if err := os.RemoveAll(filepath.Join(dir, name)); err != nil {
				return err
			}
		}
		if err := errors.Join(disk.SyncDir(dir), os.Rename(staged, moving), disk.SyncDir(dir)); err != nil {
			return err
		}
	}
	entries, err := os.ReadDir(moving)
	if errors.Is(err, fs.ErrNotExist) {
		return nil
	}
	if err != nil {
		return err
	}
	for _, e := range entries {
		if e.Name() != "identity" {
			if err := os.Rename(filepath.Join(moving, e.Name()), filepath.Join(dir, e.Name())); err != nil {
				return err
			}
		}
	}
	if err := disk.SyncDir(dir); err != nil {
		return err
	}
	// The identity comes last: until then no tool opens half a box.
	if err := os.Rename(filepath.Join(moving, "identity"), filepath.Join(dir, "identity")); err != nil && !errors.Is(err, fs.ErrNotExist) {
		return err
	}
	return errors.Join(os.Remove(moving), disk.SyncDir(dir))
}

// lastHead reads the newest operation that a directory holds.
func lastHead(dir string, id *identity.Identity) (head envelope.Head, err error) {
	err = journal.Range(nil, filepath.Join(dir, "journal"), filepath.Join(dir, "history"), id.Origin(), func(g envelope.Replayed) error {
		head = g.Head
		return nil
	})
	return head, err
}
