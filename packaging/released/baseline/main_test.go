package baseline_test

import (
	"flag"
	"fmt"
	"testing"

	"github.com/fengqiao/fengqiao/node/api"
	"github.com/fengqiao/fengqiao/packaging/released"
	"github.com/fengqiao/fengqiao/packaging/released/internal/boxtest"
)

var makeThem = flag.Bool("make", false, "make the samples of the baseline anew")

func TestMain(m *testing.M) {
	begin := boxtest.Begin
	if flag.Parse(); *makeThem {
		begin = begin.AddDate(0, 0, -1)
	}
	boxtest.Main(m, begin)
}

// eachRelease runs a parallel subtest for every release.
func eachRelease(t *testing.T, test func(*testing.T, released.Release)) {
	t.Parallel()
	for _, release := range released.Releases() {
		t.Run(release.Commit, func(t *testing.T) {
			t.Parallel()
			test(t, release)
		})
	}
}

// baselineLevel is the newest rules level that the baseline knows.
const baselineLevel = 4

// atLevels runs a parallel subtest for each rules level.
func atLevels(t *testing.T, test func(t *testing.T, level uint16), levels ...uint16) {
	t.Parallel()
	for _, level := range levels {
		t.Run(fmt.Sprint("level ", level), func(t *testing.T) {
			t.Parallel()
			test(t, level)
		})
	}
}

// mixedCounty starts a county's box and one township, each with the given program, and joins them at a rules level.
func mixedCounty(t *testing.T, level uint16, countyProgram, townProgram string) (county, town *boxtest.Box) {
	t.Helper()
	county, _ = foundCounty(t, level, countyProgram, boxtest.FreeAddress(t))
	town = joined(t, county, townProgram, boxtest.TownCode)
	boxtest.Agree(t, county, town)
	return county, town
}

// joined sets a township's box up, and has it join the county.
func joined(t *testing.T, county *boxtest.Box, program, organisation string) *boxtest.Box {
	t.Helper()
	town, _ := boxtest.Found(t, program, organisation, true)
	town.Tool("join", boxtest.TokenOf(county.Tool("county", "token", "--for", organisation)))
	return town
}

// foundCounty makes a county of one box, and returns its recovery code too.
func foundCounty(t *testing.T, level uint16, program, address string) (county *boxtest.Box, code string) {
	t.Helper()
	county, _ = boxtest.Found(t, program, boxtest.CountyCode, true)
	code = boxtest.CodeOf(county.Tool("county", "create", "--listen", address, "--address", address))
	if level > 1 {
		county.Tool("county", "level", fmt.Sprint(level))
	}
	return county, code
}

func standsAt(t *testing.T, b *boxtest.Box) api.County {
	t.Helper()
	s, err := b.Standing()
	if err != nil {
		t.Fatal(err)
	}
	return s
}

// replacementToken waits until the county misses its township, and returns the token for a new box.
func replacementToken(t *testing.T, county *boxtest.Box) (token string) {
	t.Helper()
	boxtest.Wait(t, "the county does not let a new box in", func() bool {
		out, err := county.Try("", "county", "token", "--for", boxtest.TownCode, "--replace")
		token = boxtest.TokenOf(out)
		return err == nil
	})
	return token
}
