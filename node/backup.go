package node

import (
	"context"
	"io"

	"github.com/fengqiao/fengqiao/backup"
	"github.com/fengqiao/fengqiao/node/internal/assembly"
	"github.com/fengqiao/fengqiao/node/internal/host/backups"
	"github.com/fengqiao/fengqiao/node/internal/host/copies"
	"github.com/fengqiao/fengqiao/node/internal/host/membership"
	"github.com/fengqiao/fengqiao/node/internal/host/restore"
	"github.com/fengqiao/fengqiao/node/service"
)

// connectBackups lets a running box make archives, restore one on its first-run page, and exchange them with its county.
func connectBackups(box *assembly.Box, county *membership.County, o Options) {
	if !o.Demo { // Invented data does not belong on the machine's backup drive.
		box.System.Upkeep.ConnectLabelledDrive(box.System.Upkeep.FindLabelledDrive)
	}
	box.System.Upkeep.ConnectArchivist(struct {
		backups.Archivist
		restore.FirstRun
		*copies.Keeper
	}{backups.New(box, o.Version), restore.NewFirstRun(box, o.Dir, o.Restart), copies.New(box, county, o.Dir)})
}

// Archive writes an archive of a box, which works on meanwhile.
func Archive(ctx context.Context, box *service.Box, version string, w io.Writer) error {
	return backups.New(assembly.Of(box), version).Archive(ctx, w)
}

// Restore unpacks an archive into a directory that is empty, or holds a stopped box that was never set up. It begins
// a new incarnation there: the old box may have written on after the archive was made, and must never be mistaken for
// this one. The keys lie where the blank box had them, or else in dir, as after Init.
func Restore(ctx context.Context, path, secret, dir string, progress func(done, total int64)) (backup.Report, error) {
	return restore.Into(ctx, path, secret, dir, progress, false)
}

// RestoreTrial is Restore for a copy that dials nobody and makes no backups, for rehearsals and training.
func RestoreTrial(ctx context.Context, path, secret, dir string, progress func(done, total int64)) (backup.Report, error) {
	return restore.Into(ctx, path, secret, dir, progress, true)
}

// ErrRestored is why a node asks to be restarted after a restore on its first-run page.
var ErrRestored = restore.ErrRestored

// FinishRestore puts a box that was restored inside dir in the place of the blank one. It does nothing if there is none,
// and goes on where a crash stopped it. New calls it, and so does whoever reads the directory before New.
func FinishRestore(dir string) error { return restore.Finish(dir) }
