package released_test

import (
	"bufio"
	"bytes"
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
)

// TestKeyMovesBackBeforeADowngrade: a release before 35a668dc refuses a box whose key is outside
// and changes nothing; a later one opens it. After the move back each shows all that it showed before.
func TestKeyMovesBackBeforeADowngrade(t *testing.T) { eachRelease(t, moveKeyAndBack) }

func moveKeyAndBack(t *testing.T, release released.Release) {
	dir := unpack(t, samplesOf(release.Commit))
	old, now := sampleBox(t, release.Program(t), dir, "lone"), sampleBox(t, today(t), dir, "lone")
	home := old.Dir
	old.Start()
	before := shown(t, old.URL)
	old.Stop()
	serveHTTPS(t, old) // A packaged box has keys for HTTPS, and the sample has none.
	certificates := filesOf(t, filepath.Join(home, "identity", "tls"))

	now.Tool("key", "move", t.TempDir())
	if release.Level < 3 {
		refusesUntouched(t, old)
	} else {
		serveHTTPS(t, old)
		old.Tool("check", "--deep")
		old.Tool("key", "move", t.TempDir()) // Today's code then reads what the release wrote.
		now.Tool("check", "--deep")
	}

	now.Tool("key", "move", "inside")
	if len(certificates) == 0 || !reflect.DeepEqual(filesOf(t, filepath.Join(home, "identity", "tls")), certificates) {
		t.Error("the keys for HTTPS did not come back as they were")
	}
	old.Start()
	if after := shown(t, old.URL); !reflect.DeepEqual(after, before) {
		t.Errorf("before\n%+v\nand after\n%+v", before, after)
	}
	old.Tool("check", "--deep")
}

func refusesUntouched(t *testing.T, old *released.Box) {
	files := filesOf(t, old.Dir)
	for _, command := range [][]string{{"init"}, {"serve", "--listen", "127.0.0.1:0"}, {"check"}} {
		if _, err := old.Try("", command...); err == nil || !strings.Contains(err.Error(), "newer release") {
			t.Errorf("%v: %v", command, err)
		}
	}
	// Release 1f844c2 reads its certificates first, and stops at their encrypted key.
	_, err := old.Try("", "serve", "--listen", "127.0.0.1:0", "--tls")
	if err == nil || !strings.Contains(err.Error(), "newer release") && !strings.Contains(err.Error(), "SEALED KEY") {
		t.Errorf("with HTTPS: %v", err)
	}
	for name, content := range filesOf(t, old.Dir) {
		if was, ok := files[name]; !ok || !bytes.Equal(content, was) {
			t.Errorf("the old release wrote %s", name)
		}
	}
}

// serveHTTPS runs a box with its own certificates until it prints its address.
func serveHTTPS(t *testing.T, b *released.Box) {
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
