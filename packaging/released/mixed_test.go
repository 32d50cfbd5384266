package released_test

import (
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"sync"
	"testing"

	"github.com/fengqiao/fengqiao/packaging/released"
)

// buildDir holds today's binary while the tests run.
var buildDir string

func TestMain(m *testing.M) {
	var err error
	if buildDir, err = os.MkdirTemp("", "fengqiao-today-"); err != nil {
		panic(err)
	}
	defer os.RemoveAll(buildDir)
	m.Run()
}

var buildToday = sync.OnceValues(func() (string, error) {
	built := filepath.Join(buildDir, "fengqiao")
	cmd := exec.Command("go", "build", "-trimpath", "-ldflags", "-s -w", "-o", built, "./cmd/fengqiao")
	cmd.Dir, cmd.Env = filepath.Join("..", ".."), append(os.Environ(), "CGO_ENABLED=0")
	if out, err := cmd.CombinedOutput(); err != nil {
		return "", errors.Join(err, errors.New(string(out)))
	}
	return built, nil
})

// today returns the binary that the working tree builds.
func today(t *testing.T) string {
	t.Helper()
	built, err := buildToday()
	if err != nil {
		t.Fatal(err)
	}
	return built
}

// mixedCounty starts a county's box and one township, each with the given binary, and
// joins them at the rules level of the release. Each binary is today(t) or release.Program(t).
// Both boxes have the account duty01, and the township also grid01.
func mixedCounty(t *testing.T, release released.Release, countyProgram, townProgram string) (county, town *released.Box) {
	t.Helper()
	start := func(program, organisation string) *released.Box {
		b, _ := foundBy(t, program, filepath.Join(t.TempDir(), organisation), organisation, program == today(t))
		return b
	}
	county, town = start(countyProgram, countyCode), start(townProgram, townCode)
	place := freeAddress(t)
	county.Tool("county", "create", "--listen", place, "--address", place)
	if countyProgram == today(t) && release.Level > 1 {
		county.Tool("county", "level", fmt.Sprint(release.Level))
	}
	town.Tool("join", tokenOf(county.Tool("county", "token", "--for", townCode)))
	agree(t, county, town)
	return county, town
}
