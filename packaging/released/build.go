package released

import (
	"errors"
	"fmt"
	"io/fs"
	"os"
	"os/exec"
	"path/filepath"
	"sync"

	"github.com/fengqiao/fengqiao/packaging/internal/testclock"
)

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
	version, err := Version(commit)
	if err != nil {
		return "", err
	}
	built := filepath.Join(cache, "fengqiao", "released", version+"-testclock")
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
	cmd := exec.Command("go", "build", "-buildvcs=false", "-trimpath", "-ldflags", "-s -w -X main.version="+version,
		"-overlay", overlay, "-o", "fengqiao", "./cmd/fengqiao")
	cmd.Dir, cmd.Env = dir, append(os.Environ(), "CGO_ENABLED=0")
	if out, err := cmd.CombinedOutput(); err != nil {
		return "", fmt.Errorf("release %s cannot be built: %w\n%s", commit, err, out)
	}
	return built, os.Rename(filepath.Join(dir, "fengqiao"), built)
}
