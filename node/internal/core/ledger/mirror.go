package ledger

import (
	"errors"
	"fmt"
	"io/fs"
	"path/filepath"
	"strings"
	"syscall"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/internal/core/audit"
	"github.com/fengqiao/fengqiao/node/internal/lib/errs"
)

// MirrorOff, in place of a directory, ends the use of a second disk.
const MirrorOff = "off"

// ExtraMirror is where the identity keeps the directory on the second disk.
const ExtraMirror = "journal_mirror"

// chooseMirror finds where the journal is written besides the data
// directory.
func (b *Ledger) chooseMirror() (err error) {
	switch b.Opts.Mirror {
	case "":
		b.Storage.Mirror = b.ID.Extra(ExtraMirror)
	case MirrorOff:
		b.Storage.Mirror = ""
	default:
		if b.Storage.Mirror, err = filepath.Abs(b.Opts.Mirror); err == nil {
			err = MirrorSentence(b.Opts.Journals.Mirror(b.JournalFiles()), b.Storage.Mirror)
		}
	}
	return err
}

// keepMirror remembers the choice once the journal was opened under it.
func (b *Ledger) keepMirror() error {
	if b.Storage.Mirror == b.ID.Extra(ExtraMirror) {
		return nil
	}
	return errors.Join(
		b.ID.SetExtra(map[string]string{ExtraMirror: b.Storage.Mirror}),
		b.AuditUser(
			envelope.RecordID{},
			audit.Entry{Action: "journal_mirror", Result: "ok", Details: map[string]string{"directory": b.Storage.Mirror}},
		),
	)
}

func (b *Ledger) noteMended(path string, groups int) {
	b.Log.Warn("the journal was completed from its other disk", "segment", path, "groups", groups)
}

// MirrorSentence says what to do about a second disk that is not there, or
// is not this box's.
func MirrorSentence(err error, dir string) error {
	var at *fs.PathError
	switch {
	case errors.Is(err, envelope.ErrMirrorMissing):
		return fmt.Errorf("%w: %w", errs.Say("日志的第二块盘不在 %s：请检查硬盘和挂载后再启动；要只用一块盘继续，用 serve --journal-mirror %s 启动一次",
			"the second disk of the journal is not at %s: check the disk and its mount; "+
				"to go on with one disk start once with serve --journal-mirror %s", dir, MirrorOff), err)
	case errors.Is(err, envelope.ErrMirrorForeign):
		return fmt.Errorf("%w: %w", errs.Say("%s 不是本机日志的第二块盘，没有改动其中的内容：请换一个空目录，或用 serve --journal-mirror %s 只用一块盘",
			"%s is not this box's second disk and was not changed: "+
				"name an empty directory, or go on with one disk by serve --journal-mirror %s", dir, MirrorOff), err)
	case dir != "" && errors.Is(err, syscall.EROFS) && errors.As(err, &at) && strings.HasPrefix(at.Path, dir):
		return fmt.Errorf("%w:\n  [Service]\n  ReadWritePaths=%s\n%w", errs.Say(
			"本机服务不能写 %s：第二块盘应挂载在 /media、/mnt 或 /srv 下；要用别处，执行 systemctl edit fengqiao，加入下面两行后重启服务",
			"the service may not write to %s: mount the second disk below /media, /mnt or /srv; "+
				"for another place type systemctl edit fengqiao, add the two lines below and restart the service", dir), dir, err)
	}
	return err
}
