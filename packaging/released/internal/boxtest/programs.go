package boxtest

import (
	"errors"
	"fmt"
	"log"
	"os"
	"os/exec"
	"path/filepath"
	"sync"
	"testing"
	"time"

	"github.com/fengqiao/fengqiao/packaging/internal/testclock"
	"github.com/fengqiao/fengqiao/packaging/released"
)

// Begin is the time at which every run of these tests begins: a working day's morning after the newest sample was made.
var Begin = time.Date(2027, time.January, 12, 10, 0, 0, 0, time.FixedZone("Beijing", 8*60*60))

// overlayVariable tells the process that runs the tests where the clock's overlay is. Today's binary is built beside it.
const overlayVariable = "FENGQIAO_RELEASED_OVERLAY"

// Main runs the tests in a second process, whose clock starts at begin. Every program that they start inherits
// that clock, so no deadline, certificate, key or password of a sample ever expires.
func Main(m *testing.M, begin time.Time) {
	if os.Getenv(overlayVariable) != "" {
		m.Run()
		return
	}
	if err := runAt(begin); err != nil {
		log.Fatal(err)
	}
}

func runAt(begin time.Time) (err error) {
	dir, err := os.MkdirTemp("", "fengqiao-today-")
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, os.RemoveAll(dir)) }()
	overlay, err := testclock.Overlay(dir)
	if err != nil {
		return err
	}
	tests, err := compile(overlay, "released.test", ".", "test", "-c", "-vet=off")
	if err != nil {
		return err
	}
	shift, err := testclock.ShiftTo(begin)
	if err != nil {
		return err
	}
	cmd := exec.Command(tests, os.Args[1:]...)
	cmd.Env = append(os.Environ(), shift, overlayVariable+"="+overlay)
	cmd.Stdout, cmd.Stderr = os.Stdout, os.Stderr
	return cmd.Run()
}

// installerDir takes the place of /opt/fengqiao in today's binary. It is relative, so each box has its own.
const installerDir = "installer"

// compile runs a go command on a package with the overlay, and returns the path of the binary.
func compile(overlay, name, pkg string, command ...string) (string, error) {
	built := filepath.Join(filepath.Dir(overlay), name)
	const flags = "-s -w -X main.programsDir=" + installerDir
	cmd := exec.Command("go", append(command, "-trimpath", "-ldflags", flags, "-overlay", overlay, "-o", built, pkg)...)
	cmd.Env = append(os.Environ(), "CGO_ENABLED=0")
	if out, err := cmd.CombinedOutput(); err != nil {
		return "", fmt.Errorf("%s cannot be built: %w\n%s", name, err, out)
	}
	return built, nil
}

var buildToday = sync.OnceValues(func() (string, error) {
	return compile(os.Getenv(overlayVariable), "fengqiao", "github.com/fengqiao/fengqiao/cmd/fengqiao", "build")
})

// Today returns the binary that the working tree builds.
func Today(t *testing.T) string {
	t.Helper()
	built, err := buildToday()
	if err != nil {
		t.Fatal(err)
	}
	return built
}

// Program returns the binary of a release. It needs the git history.
func Program(t *testing.T, commit string) string {
	t.Helper()
	built, err := released.Build(commit)
	if err != nil {
		t.Fatal(err)
	}
	return built
}

// Baseline returns the binary of the newest release.
func Baseline(t *testing.T) string {
	t.Helper()
	return Program(t, released.Baseline)
}
