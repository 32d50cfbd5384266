//go:build linux

package node_test

import (
	"bytes"
	"context"
	"errors"
	"io"
	"os"
	"path/filepath"
	"strings"
	"syscall"
	"testing"
	"time"

	"github.com/fengqiao/fengqiao/backup"
	"github.com/fengqiao/fengqiao/node"
	"github.com/fengqiao/fengqiao/node/api"
)

// stick is a small disk of its own that tests put in and pull out.
type stick struct {
	t   *testing.T
	dir string
}

func newStick(t *testing.T) *stick {
	s := &stick{t, t.TempDir()}
	if err := syscall.Mount("stick", s.dir, "tmpfs", 0, "size=8m"); err != nil {
		t.Skip("this machine lets tests mount nothing:", err)
	}
	t.Cleanup(func() { s.pull() })
	return s
}

// pull takes it out, also while somebody writes.
func (s *stick) pull() { _ = syscall.Unmount(s.dir, syscall.MNT_DETACH) }

func (s *stick) archives() []backup.Found {
	s.t.Helper()
	all, err := backup.List(s.dir)
	if err != nil {
		s.t.Fatal(err)
	}
	return all
}

// TestNightlyBackupToAStick: archives open with the emergency sheet and old
// ones go behind newer ones. A full stick loses nothing; a pulled one keeps no
// half archive, and its empty folder is not taken for it.
//
//test:system
func TestNightlyBackupToAStick(t *testing.T) {
	t.Parallel()
	b, s := newCountyBox(t, townA), newStick(t)
	sheet, err := b.Box.NewSheet(context.Background())
	if err != nil {
		t.Fatal(err)
	}
	now := func(what string, done func(api.Nightly) bool) {
		t.Helper()
		before := b.Box.System.Upkeep.Nightly("zh")
		until(t, "archives are named by the second", func() bool { return time.Now().Unix() > before.MadeAt/1000 })
		if err := b.Box.System.Upkeep.HurryNightly(); err != nil {
			t.Fatal(err)
		}
		until(t, what, func() bool {
			n := b.Box.System.Upkeep.Nightly("zh")
			return !n.Running && done(n) && (n.MadeAt > before.MadeAt || n.Text != before.Text)
		})
	}
	made := func(n api.Nightly) bool { return n.OK && n.MadeAt > 0 }
	if _, err := b.Box.System.Upkeep.SetNightly(b.Box.Technician(), api.NightlyInput{Dir: s.dir, Hour: 2, Keep: 2}); err != nil {
		t.Fatal(err)
	}
	until(t, "the first is not made at once", func() bool { return made(b.Box.System.Upkeep.Nightly("zh")) })
	first := s.archives()[0]
	if _, err := backup.Verify(context.Background(), first.Path, strings.Join(sheet.Secret, ""), nil); err != nil {
		t.Error(err)
	}
	for range 2 {
		now("no further one is made", made)
	}
	if all := s.archives(); len(all) != 2 || all[0].Path == first.Path {
		t.Errorf("%d archives stay", len(all))
	}

	filler := filepath.Join(s.dir, "filler")
	if err := os.WriteFile(filler, make([]byte, 8<<20), 0o600); err != nil && !errors.Is(err, syscall.ENOSPC) {
		t.Fatal(err)
	}
	now("a full stick is not told", func(n api.Nightly) bool { return !n.OK && strings.Contains(n.Text, "空间不足") })
	if all := s.archives(); len(all) != 2 {
		t.Errorf("a full stick has %d archives", len(all))
	}

	s.pull()
	now("an unmounted stick is not told", func(n api.Nightly) bool { return !n.OK && strings.Contains(n.Text, "没有挂载") })
	if left, err := os.ReadDir(s.dir); err != nil || len(left) > 0 {
		t.Errorf("something was written to the folder of the stick: %v, %v", left, err)
	}
}

// TestPulledWhileWriting: neither the stick nor its folder has a file that
// passes for an archive.
//
//test:system
func TestPulledWhileWriting(t *testing.T) {
	t.Parallel()
	s := newStick(t)
	inside, err := os.Open(s.dir) // what the stick still has
	if err != nil {
		t.Fatal(err)
	}
	defer inside.Close()
	path := filepath.Join(s.dir, "a"+backup.Suffix)
	err = backup.SaveProved(path, path+".partial", func(w io.Writer) error {
		_, err := w.Write(bytes.Repeat([]byte("half"), 1000))
		s.pull()
		return err
	})
	left, lerr := inside.Readdirnames(-1)
	if err == nil || lerr != nil || len(left) != 1 || filepath.Ext(left[0]) == backup.Suffix || len(s.archives()) > 0 {
		t.Errorf("%v; on the stick %v, %v", err, left, lerr)
	}
}

//test:system
func TestFullDiskStillBacksUpTheRecords(t *testing.T) {
	t.Parallel()
	full := newStick(t)
	old := newCountyBox(t, townA)
	reported := old.report(t, "备份之前")
	succeed(t, os.WriteFile(filepath.Join(full.dir, "filler"), make([]byte, 8<<20), 0o600))
	succeed(t, os.Symlink(full.dir, filepath.Join(old.dir, "spool")))
	archive, key := archiveOf(t, old)
	succeed(t, comeBack(t, node.Restore, old, archive, key).knows(reported))
}
