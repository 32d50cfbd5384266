// Package boxtest runs the programs of several releases as boxes, and uses them as people do.
package boxtest

import (
	"bufio"
	"bytes"
	"errors"
	"fmt"
	"io"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"sync/atomic"
	"syscall"
	"testing"
	"time"

	"github.com/fengqiao/fengqiao/packaging/internal/testclock"
)

// Box is a box that a program serves, in a process of its own.
type Box struct {
	Dir, URL string

	t       testing.TB
	program string
	config  string        // takes the storage key of a new box and the installer's files, instead of the machine's directories
	ahead   time.Duration // of the clock of this process
	shift   string        // the environment's entry for the clock; empty for that of this process
	cmd     *exec.Cmd
	pid     atomic.Int32  // of cmd, for other goroutines
	said    *bytes.Buffer // complaints; to be read when it has ended
}

// New is a box that does not run.
func New(t testing.TB, program, dir string) *Box {
	return &Box{t: t, program: program, config: t.TempDir(), Dir: dir}
}

// SetClock sets the clock of every process that the box starts from now on. It runs on from that instant.
func (b *Box) SetClock(now time.Time) {
	b.t.Helper()
	var err error
	b.ahead = time.Until(now)
	if b.shift, err = testclock.ShiftTo(now); err != nil {
		b.t.Fatal(err)
	}
}

// Now returns the time on the box's clock.
func (b *Box) Now() time.Time { return time.Now().Add(b.ahead) }

// Rebuild stops the box, and has its next start make the store again from journal and history.
func (b *Box) Rebuild() {
	b.t.Helper()
	b.Stop()
	if err := os.Remove(filepath.Join(b.Dir, "store.db")); err != nil {
		b.t.Fatal(err)
	}
}

var address = regexp.MustCompile(`^\s+(http://\S+)$`)

// Start serves the box until Stop or the end of the test.
func (b *Box) Start() {
	b.t.Helper()
	b.said = new(bytes.Buffer)
	b.cmd = b.Command("serve", "--data", b.Dir, "--listen", "127.0.0.1:0", "--log", "warn")
	b.cmd.Stderr = b.said
	out, err := b.cmd.StdoutPipe()
	if err == nil {
		err = b.cmd.Start()
	}
	if err != nil {
		b.t.Fatal(err)
	}
	b.pid.Store(int32(b.cmd.Process.Pid))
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

// Log returns the warnings of the box's last run, which has ended.
func (b *Box) Log() string { return b.said.String() }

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
	cmd := b.Command(append(args, "--data", b.Dir)...)
	cmd.Stdin = strings.NewReader(typed)
	out, err := cmd.CombinedOutput()
	if err != nil {
		return "", fmt.Errorf("fengqiao %s: %w\n%s", strings.Join(args, " "), err, out)
	}
	return string(out), nil
}

// Change has the next start use another program.
func (b *Box) Change(program string) { b.program = program }

// Command prepares a process of the box's program, with the box's clock.
func (b *Box) Command(args ...string) *exec.Cmd {
	cmd := exec.Command(b.program, args...)
	cmd.Dir = b.config
	cmd.Env = append(os.Environ(), "XDG_CONFIG_HOME="+b.config, "LC_ALL=C")
	if b.shift != "" {
		cmd.Env = append(cmd.Env, b.shift)
	}
	return cmd
}

// Restart stops the box, and starts it with another program.
func (b *Box) Restart(program string) {
	b.t.Helper()
	b.Stop()
	b.Change(program)
	b.Start()
}

// SignIn is the session of one of the box's people.
func (b *Box) SignIn(name string) *Person {
	b.t.Helper()
	return SignIn(b.t, b.URL, name, Password)
}
