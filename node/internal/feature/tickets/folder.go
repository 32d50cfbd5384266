package tickets

import (
	"context"
	"errors"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/health"
	"github.com/fengqiao/fengqiao/node/internal/model/integration"
)

const (
	lookEvery = 5 * time.Second
	// resting is how long a file must lie unchanged: it may be just being copied.
	resting = 3 * time.Second
	// folderRefused keeps what could not be read whole. What was is removed: it has
	// people's data in the open.
	folderRefused = "refused"
)

var endings = []string{".csv", ".txt", ".tsv", ".xlsx", ".xls", ".et"}

// stamp is a file as it has been since a time.
type stamp struct {
	size           int64
	changed, since time.Time
}

func (b *Tickets) lookIntoFolders(ctx context.Context) error {
	systems, err := b.integrations.Working(func(s *integration.System) bool { return s.Folder != "" && s.Can(integration.Tickets) })
	there := map[string]stamp{}
	b.forgetOldSamples()
	for _, s := range systems {
		var why domain.Text
		if err := b.lookInto(ctx, s, there); err != nil && ctx.Err() == nil {
			var path *fs.PathError
			if errors.As(err, &path) {
				err = path.Err // names of files may be people's
			}
			why = health.Say("文件夹里的工单收不进来（%v）", "Tickets in its folder are not brought in (%v).", err)
		}
		b.integrations.Trouble(s, "folder", why)
	}
	b.looked = there
	return err
}

func (b *Tickets) lookInto(ctx context.Context, s *integration.System, there map[string]stamp) error {
	folder, err := os.OpenRoot(s.Folder)
	if err != nil {
		return err
	}
	defer folder.Close()
	entries, err := fs.ReadDir(folder.FS(), ".")
	err = errors.Join(err, b.forgetMissing(s, folder))
	for _, e := range entries {
		name := e.Name()
		info, gone := e.Info()
		if gone != nil || !e.Type().IsRegular() || strings.IndexAny(name, ".~") == 0 ||
			!slices.Contains(endings, strings.ToLower(filepath.Ext(name))) {
			continue
		}
		path := filepath.Join(s.Folder, name)
		seen := b.looked[path]
		if seen.size != info.Size() || !seen.changed.Equal(info.ModTime()) {
			seen = stamp{info.Size(), info.ModTime(), time.Now()}
		}
		if there[path] = seen; time.Since(seen.since) >= resting {
			err = errors.Join(err, b.take(ctx, s, folder, info))
		}
	}
	return err
}

func (b *Tickets) take(ctx context.Context, s *integration.System, folder *os.Root, was fs.FileInfo) error {
	name := was.Name()
	desk := &sifting{tickets: b, system: s}
	out, err := b.bringFrom(ctx, s, folder, was, desk)
	if err != nil {
		return err
	}
	if now, err := folder.Stat(name); err != nil || now.Size() != was.Size() || !now.ModTime().Equal(was.ModTime()) {
		return err // more came meanwhile
	}
	sheetLeft := slices.ContainsFunc(out.Unclear, func(d TicketDoubt) bool { return d.Kind == doubtSheet })
	if out.Problem == nil && out.Refused+out.Waiting == 0 && !sheetLeft {
		return folder.Remove(name)
	}
	if err := folder.MkdirAll(folderRefused, 0o770); err != nil {
		return err
	}
	moved := filepath.Join(folderRefused, b.integrations.Now().Format("20060102-150405-")+name)
	if err := desk.keep(name, moved, out.Refused > 0 || sheetLeft); err != nil { // first, so that a crash forgets no row
		return err
	}
	return folder.Rename(name, moved)
}

func (b *Tickets) bringFrom(ctx context.Context, s *integration.System, folder *os.Root, info fs.FileInfo, desk *sifting,
) (TicketBatch, error) {
	if info.Size() > mostBytes {
		return b.bring(ctx, s, info.Name(), unreadable(errTooLarge.ZH, errTooLarge.EN), nil)
	}
	file, err := folder.Open(info.Name())
	if err != nil {
		return TicketBatch{}, err
	}
	defer file.Close()
	b.integrations.Used(s, "", integration.Tickets, nil)
	return b.bringFile(ctx, s, info.Name(), file, desk)
}
