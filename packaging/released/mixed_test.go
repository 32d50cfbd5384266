package released_test

import (
	"fmt"
	"path/filepath"
	"testing"

	"github.com/fengqiao/fengqiao/packaging/released"
)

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
