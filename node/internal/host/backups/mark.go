package backups

import (
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"strings"
	"syscall"

	"github.com/fengqiao/fengqiao/backup"
	"github.com/fengqiao/fengqiao/node/internal/host/words"
	"github.com/fengqiao/fengqiao/node/internal/system/upkeep"
)

// mark is the file by which a target is known again. Where a stick lost its
// mount, or another one was put in, it is missing.
func (a Archivist) mark(dir string) string {
	return filepath.Join(dir, fmt.Sprintf("fengqiao-%.12s.txt", a.box.Ledger.Origin()))
}

// markText is followed by the box's data directory, which tells a box from a restored copy of it on the same machine.
const markText = "枫桥：每夜的备份写在这里，请保留这个文件。\r\nFengqiao: the backups of each night are written here. Please keep this file.\r\n"

// Take implements upkeep.Archivist.
func (a Archivist) Take(dir string) error {
	if info, err := os.Stat(dir); err != nil {
		return targetError(dir, err)
	} else if !info.IsDir() {
		return targetError(dir, syscall.ENOTDIR)
	}
	if err := a.Ready(); err != nil {
		return err
	}
	data, err := filepath.Abs(a.box.Ledger.Opts.Dir)
	if err != nil {
		return err
	}
	return targetError(dir, backup.Save(a.mark(dir), func(w io.Writer) error {
		_, err := io.WriteString(w, markText+data)
		return err
	}))
}

// claim makes sure that a drive is this box's. It takes a labelled one that no other box uses.
func (a Archivist) claim(d upkeep.Drive) error {
	text, err := os.ReadFile(a.mark(d.Dir))
	if errors.Is(err, fs.ErrNotExist) {
		return a.claimUnmarked(d)
	}
	if err != nil {
		return err
	}
	markedBy := strings.TrimPrefix(string(text), markText)
	theirs, err := os.Stat(filepath.Join(markedBy, "identity"))
	if !filepath.IsAbs(markedBy) || errors.Is(err, fs.ErrNotExist) { // This box succeeds the one that marked it.
		return a.Take(d.Dir)
	}
	ours, failed := os.Stat(filepath.Join(a.box.Ledger.Opts.Dir, "identity"))
	if failed != nil || err == nil && os.SameFile(ours, theirs) {
		return failed
	}
	return ofAnotherBox(d.Dir, markedBy)
}

func (a Archivist) claimUnmarked(d upkeep.Drive) error {
	if !d.Labelled {
		return &upkeep.TargetError{Text: words.Format(
			"%s 不是原来的备份盘：U 盘没有接上或没有挂载，或者换了一个。请接上它，或者重新保存设置",
			"%s is not the backup drive: the stick is not in, not mounted, or another one. Plug it in, or save the settings again", d.Dir)}
	}
	all, err := backup.List(d.Dir)
	if err != nil {
		return err
	}
	for _, f := range all {
		if f.Header.Organisation != a.box.Ledger.Organisation() {
			return ofAnotherBox(d.Dir, f.Header.Organisation)
		}
	}
	return a.Take(d.Dir)
}

func ofAnotherBox(dir, which string) error {
	return &upkeep.TargetError{Text: words.Format(
		"%s 是另一台机器（%s）的备份盘，没有写入。确实要用它，请在每夜备份的设置中指定这个目录",
		"%s is the backup drive of another box (%s), and nothing was written to it. To use it all the same, choose it in the settings",
		dir, which)}
}
