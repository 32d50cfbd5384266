package released

import (
	"bufio"
	"bytes"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"sync"
	"syscall"
	"testing"
	"time"

	"github.com/fengqiao/fengqiao/packaging/internal/testclock"
)

// Program gives the newest release as a program, see Build.
func Program(t testing.TB) string {
	t.Helper()
	return Release{Commit: Commit}.Program(t)
}

// Program returns the path of the release's binary, see Build.
func (r Release) Program(t testing.TB) string {
	t.Helper()
	built, err := Build(r.Commit)
	if err != nil {
		t.Fatal(err)
	}
	return built
}

// building keeps parallel tests from compiling the same release several times.
var building sync.Mutex

// Build compiles a commit from the git history and returns the path of the
// binary, which is kept in the user's cache. It has the clock of the package testclock.
func Build(commit string) (string, error) {
	building.Lock()
	defer building.Unlock()
	cache, err := os.UserCacheDir()
	if err != nil {
		return "", err
	}
	built := filepath.Join(cache, "fengqiao", "released", commit+"-testclock")
	if _, err := os.Stat(built); !errors.Is(err, fs.ErrNotExist) {
		return built, err
	}
	if err := os.MkdirAll(filepath.Dir(built), 0o700); err != nil {
		return "", err
	}
	// The binary gets its name only when it is complete, since another process may build it too.
	dir, err := os.MkdirTemp(filepath.Dir(built), "making-")
	if err != nil {
		return "", err
	}
	defer os.RemoveAll(dir)
	if err := Sources(commit, dir); err != nil {
		return "", err
	}
	overlay, err := testclock.Overlay(dir)
	if err != nil {
		return "", err
	}
	cmd := exec.Command("go", "build", "-buildvcs=false", "-trimpath", "-ldflags", "-s -w -X main.version="+commit,
		"-overlay", overlay, "-o", "fengqiao", "./cmd/fengqiao")
	cmd.Dir, cmd.Env = dir, append(os.Environ(), "CGO_ENABLED=0")
	if out, err := cmd.CombinedOutput(); err != nil {
		return "", fmt.Errorf("release %s cannot be built: %w\n%s", commit, err, out)
	}
	return built, os.Rename(filepath.Join(dir, "fengqiao"), built)
}

// Box is a box that a program serves, in a process of its own.
type Box struct {
	Dir, URL string

	t       testing.TB
	program string
	shift   string // the environment's entry for the clock; empty for that of this process
	cmd     *exec.Cmd
	said    *bytes.Buffer // complaints; to be read when it has ended
}

// New is a box that does not run.
func New(t testing.TB, program, dir string) *Box { return &Box{t: t, program: program, Dir: dir} }

// SetClock sets the clock of every process that the box starts from now on. It runs on from that instant.
func (b *Box) SetClock(now time.Time) {
	b.t.Helper()
	var err error
	if b.shift, err = testclock.ShiftTo(now); err != nil {
		b.t.Fatal(err)
	}
}

func (b *Box) command(args ...string) *exec.Cmd {
	cmd := exec.Command(b.program, args...)
	if b.shift != "" {
		cmd.Env = append(os.Environ(), b.shift)
	}
	return cmd
}

var address = regexp.MustCompile(`^\s+(http://\S+)$`)

// Start serves the box until Stop or the end of the test.
func (b *Box) Start() {
	b.t.Helper()
	b.said = new(bytes.Buffer)
	b.cmd = b.command("serve", "--data", b.Dir, "--listen", "127.0.0.1:0", "--log", "warn")
	b.cmd.Stderr = b.said
	out, err := b.cmd.StdoutPipe()
	if err == nil {
		err = b.cmd.Start()
	}
	if err != nil {
		b.t.Fatal(err)
	}
	b.t.Cleanup(b.Stop)
	b.URL = ""
	for lines := bufio.NewScanner(out); b.URL == "" && lines.Scan(); {
		if m := address.FindStringSubmatch(lines.Text()); m != nil {
			b.URL = m[1]
		}
	}
	if b.URL == "" {
		err := b.cmd.Wait()
		b.t.Fatalf("%s does not serve %s: %v\n%s", b.program, b.Dir, err, b.said)
	}
	go io.Copy(io.Discard, out) //nolint:errcheck // it ends with the process
}

// Stop ends the box as the service manager does.
func (b *Box) Stop() {
	if b.cmd == nil || b.cmd.ProcessState != nil {
		return
	}
	err := b.cmd.Process.Signal(syscall.SIGTERM)
	if err = errors.Join(err, b.cmd.Wait()); err != nil {
		b.t.Errorf("%s ended with %v\n%s", b.Dir, err, b.said)
	}
}

// Tool uses the program's command line on the box, which must work.
func (b *Box) Tool(args ...string) string {
	b.t.Helper()
	out, err := b.Try("", args...)
	if err != nil {
		b.t.Fatal(err)
	}
	return out
}

// Try uses the command line, types what it asks for, and gives what it prints.
func (b *Box) Try(typed string, args ...string) (string, error) {
	cmd := b.command(append(args, "--data", b.Dir)...)
	cmd.Stdin = strings.NewReader(typed)
	out, err := cmd.CombinedOutput()
	if err != nil {
		return "", fmt.Errorf("fengqiao %s: %w\n%s", strings.Join(args, " "), err, out)
	}
	return string(out), nil
}

// Change has the next start use another program.
func (b *Box) Change(program string) { b.program = program }
