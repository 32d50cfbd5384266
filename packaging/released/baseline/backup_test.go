package baseline_test

import (
	"bytes"
	"errors"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"github.com/fengqiao/fengqiao/packaging/released"
	"github.com/fengqiao/fengqiao/packaging/released/internal/boxtest"
)

// TestBaselineRestoresTodaysBackup backs up a box that the baseline made, and has the baseline's program bring it back.
func TestBaselineRestoresTodaysBackup(t *testing.T) {
	t.Parallel()
	dir := boxtest.Unpack(t, released.Baseline)
	lone, to := boxtest.SampleBox(t, boxtest.Today(t), dir, "lone"), t.TempDir()
	lone.Tool("backup", "create", "--to", to)
	archives, unlisted := filepath.Glob(filepath.Join(to, "*.fqb"))
	key, err := os.ReadFile(filepath.Join(dir, "lone.key"))
	if err := errors.Join(unlisted, err); err != nil || len(archives) != 1 {
		t.Fatal(archives, err)
	}
	archive := archives[0]
	b := boxtest.SampleBox(t, boxtest.Baseline(t), dir, "restored")
	verify := exec.Command(boxtest.Baseline(t), "backup", "verify", archive)
	verify.Stdin = bytes.NewReader(key)
	if out, err := verify.CombinedOutput(); err != nil {
		t.Fatalf("%v: %s", err, out)
	}
	if _, err := b.Try(string(key), "backup", "restore", archive); err != nil {
		t.Fatal(err)
	}
	b.Start()
	var views []byte
	b.SignIn("duty01").Do("GET", "/lists/views", nil, &views)
	if !strings.Contains(string(views), boxtest.View) {
		t.Errorf("the saved views are %s", views)
	}
	b.Tool("check", "--deep")
}
