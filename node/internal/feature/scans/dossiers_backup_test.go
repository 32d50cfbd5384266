package scans_test

import (
	"errors"
	"io"
	"os"
	"path/filepath"
	"testing"
	"time"

	"github.com/fengqiao/fengqiao/node/internal/testkit/apptest"
)

// snapshot begins a backup. The returned function ends it, and writes its files into a new directory.
func (c clerk) snapshot() (unpack func() string) {
	parts, release, err := c.box.System.Upkeep.Snapshot()
	if err != nil {
		c.Fatal(err)
	}
	return func() string {
		dir := c.TempDir()
		for _, p := range parts {
			in, err := p.Open()
			if err != nil {
				c.Fatal(err)
			}
			body, err := io.ReadAll(io.LimitReader(in, p.Size))
			path := filepath.Join(dir, p.Name)
			if err := errors.Join(err, in.Close(), os.MkdirAll(filepath.Dir(path), 0o700), os.WriteFile(path, body, 0o600)); err != nil {
				c.Fatal(err)
			}
		}
		if err := release(); err != nil {
			c.Fatal(err)
		}
		return dir
	}
}

func TestBackupHasADossierThatIsImportedWhileItIsWritten(t *testing.T) {
	c := newClerk(t)
	c.upload(tiny("a.png", 1))
	c.confirm(c.waiting()[0], caseOf("〔2019〕1号"))
	unpack := c.snapshot()
	c.bringConfirmed()
	c.box = apptest.Open(t, unpack(), time.UnixMilli(c.box.Time.Millis()), c.box.People)
	if len(c.waiting()) != 1 || len(c.bringConfirmed()) > 0 || len(c.numbered("〔2019〕1号").Files) != 1 {
		t.Errorf("the restored dossier cannot be imported: %+v", c.waiting())
	}
}

// A restored box in a county has the rows of its backup, and gets the later records from the county.
func TestRestoredDossierGoesWhenItsImportComesBack(t *testing.T) {
	c := newClerk(t)
	c.upload(tiny("a.png", 1), tiny("b.png", 2))
	older := c.snapshot()()
	c.confirm(c.waiting()[0], caseOf("〔2019〕1号"))
	c.bringConfirmed()
	c.box.Stop()
	if err := os.Rename(filepath.Join(older, "local.db"), filepath.Join(c.box.Dir, "local.db")); err != nil {
		t.Fatal(err)
	}
	c.box.Start()
	if rows := c.waiting(); len(rows) != 1 || rows[0].Name != "b.png" {
		t.Errorf("the list is %+v", rows)
	}
}
