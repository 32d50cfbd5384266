package node

import (
	"context"
	"errors"
	"io"
	"path/filepath"
	"strings"
	"time"

	"github.com/fengqiao/fengqiao/backup"
	"github.com/fengqiao/fengqiao/cluster"
	"github.com/fengqiao/fengqiao/node/control"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/service"
)

// errNoRecipient means that the box was never founded with an emergency
// sheet.
var errNoRecipient = &control.Problem{
	Text: domain.Text{
		ZH: "本机没有密钥封存单，无法制作备份：请先用 fengqiao new-sheet 制作一张",
		EN: "the box has no emergency sheet, so nothing can be sealed to it: make one first with fengqiao new-sheet",
	},
}

// door is the technician's way to a box.
func door(box *service.Box, version string) control.Options {
	return control.Options{Box: box,
		Plan: func() (control.ArchivePlan, error) {
			parts, release, err := box.Snapshot()
			if err != nil {
				return control.ArchivePlan{}, err
			}
			h, err := header(box, parts, version)
			return control.ArchivePlan{Name: backup.Name(h), Bytes: h.Bytes}, errors.Join(err, release())
		},
		Archive: func(ctx context.Context, w io.Writer) error { return Archive(ctx, box, version, w) }}
}

// connectBackups lets a running box make archives, restore one on its first-run page, and exchange them with its county.
func connectBackups(box *service.Box, c *county, o Options) {
	copies := &townshipCopies{county: c, dir: filepath.Join(o.Dir, copiesDir)}
	if c.config.Services == nil {
		c.config.Services = map[string]cluster.Service{}
	}
	c.config.Services[serviceCopies] = copies.serve
	box.ConnectArchivist(struct {
		restorer
		*townshipCopies
	}{restorer{archivist{box, o.Version}, o.Restart}, copies})
}

// Archive writes an archive of a box, which works on meanwhile.
func Archive(ctx context.Context, box *service.Box, version string, w io.Writer) (err error) {
	complete := box.BeginBackup()
	parts, release, err := box.Snapshot()
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, release()) }()
	h, err := header(box, parts, version)
	if err != nil {
		return err
	}
	if err := backup.Write(ctx, w, h, members(parts), nil); err != nil {
		return err
	}
	return errors.Join(box.NoteBackup(backup.Name(h)), complete())
}

func members(parts []service.Part) []backup.Member {
	out := make([]backup.Member, len(parts))
	for i, p := range parts {
		out[i] = backup.Member{Name: p.Name, Size: p.Size, Open: p.Open}
	}
	return out
}

// overhead of the archive's own frames, per file and in all.
const overhead = 1 << 10

func header(box *service.Box, parts []service.Part, version string) (backup.Header, error) {
	h := backup.Header{
		Box:          box.Origin(),
		Organisation: box.Organisation(),
		Created:      time.Now().UTC().Truncate(time.Second),
		Recipient:    box.Recipient(),
		Version:      version,
		Bytes:        overhead * int64(len(parts)+64),
	}
	for _, p := range parts {
		h.Bytes += p.Size
	}
	return h, recipientOf(box)
}

// recipientOf refuses where nobody could open an archive: a box without an
// emergency sheet, or a demo's.
func recipientOf(box *service.Box) error {
	if err := box.RefuseTrial(); err != nil { // Its archives would pass for those of the real box.
		return control.Explain(err)
	}
	if !strings.HasPrefix(box.Recipient(), "age1") {
		return errNoRecipient
	}
	return nil
}
