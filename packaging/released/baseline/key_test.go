package baseline_test

import (
	"bufio"
	"errors"
	"io/fs"
	"os"
	"os/exec"
	"path/filepath"
	"reflect"
	"strings"
	"syscall"
	"testing"

	"github.com/fengqiao/fengqiao/packaging/released"
	"github.com/fengqiao/fengqiao/packaging/released/internal/boxtest"
)

// TestKeyMovesOnEachSample moves the storage key of an upgraded box out and back. The baseline opens the box in both states.
func TestKeyMovesOnEachSample(t *testing.T) { eachRelease(t, moveKeyAndBack) }

func moveKeyAndBack(t *testing.T, release released.Release) {
	dir := boxtest.Unpack(t, release.Commit)
	old, now := boxtest.SampleBox(t, boxtest.Program(t, release.Commit), dir, "lone"), boxtest.SampleBox(t, boxtest.Today(t), dir, "lone")
	home := old.Dir
	serveHTTPS(t, old) // A packaged box has keys for HTTPS, and the sample has none.
	certificates := filesOf(t, filepath.Join(home, "identity", "tls"))

	if release.Level >= 3 { // Today's code then reads a key that the release has moved.
		old.Tool("key", "move", t.TempDir())
		now.Tool("check", "--deep")
	}
	now.Tool("key", "move", t.TempDir())
	last := now
	if release.Commit == released.Baseline {
		last = old
	}
	serveHTTPS(t, last)
	last.Tool("check", "--deep")

	now.Tool("key", "move", "inside")
	if len(certificates) == 0 || !reflect.DeepEqual(filesOf(t, filepath.Join(home, "identity", "tls")), certificates) {
		t.Error("the keys for HTTPS did not come back as they were")
	}
	last.Start()
	if before, after := boxtest.Stored(t, home), boxtest.Shown(t, last.URL); !reflect.DeepEqual(after, before) {
		t.Errorf("before\n%+v\nand after\n%+v", before, after)
	}
	last.Tool("check", "--deep")
}

// serveHTTPS runs a box with its own certificates until it prints its address.
func serveHTTPS(t *testing.T, b *boxtest.Box) {
	t.Helper()
	runUntil(t, b.Command("serve", "--data", b.Dir, "--listen", "127.0.0.1:0", "--tls", "--log", "warn"), "https://")
}

// runUntil runs a program until it prints the given words, and then stops it.
func runUntil(t *testing.T, cmd *exec.Cmd, words string) {
	t.Helper()
	var said strings.Builder
	cmd.Stderr = &said
	out, err := cmd.StdoutPipe()
	if err == nil {
		err = cmd.Start()
	}
	if err != nil {
		t.Fatal(err)
	}
	stopped := false
	for lines := bufio.NewScanner(out); lines.Scan(); {
		if !stopped && strings.Contains(lines.Text(), words) {
			stopped, err = true, cmd.Process.Signal(syscall.SIGTERM)
		}
	}
	if err = errors.Join(err, cmd.Wait()); err != nil || !stopped {
		t.Fatalf("%s does not run until %q: %v\n%s", cmd, words, err, &said)
	}
}

func filesOf(t *testing.T, dir string) map[string][]byte {
	t.Helper()
	files := map[string][]byte{}
	err := filepath.WalkDir(dir, func(path string, e fs.DirEntry, err error) error {
		if err == nil && e.Type().IsRegular() && e.Name() != "ballast" {
			files[path], err = os.ReadFile(path)
		}
		return err
	})
	if err != nil {
		t.Fatal(err)
	}
	return files
}
