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

// smallCounty has one program start a county's box and a township, and join them at a rules level.
func smallCounty(t *testing.T, level uint16, program string) (county, town *boxtest.Box) {
	t.Helper()
	county, _ = foundCounty(t, level, program, boxtest.FreeAddress(t))
	town = joined(t, county, program, boxtest.TownCode)
	boxtest.Agree(t, county, town)
	return county, town
}

// joined sets a township's box up, and has it join the county.
func joined(t *testing.T, county *boxtest.Box, program, organisation string) *boxtest.Box {
	t.Helper()
	town, _ := boxtest.Found(t, program, organisation, boxtest.OlderCounty)
	town.Tool("join", boxtest.TokenOf(county.Tool("county", "token", "--for", organisation)))
	return town
}

// foundCounty makes a county of one box, and returns its recovery code too.
func foundCounty(t *testing.T, level uint16, program, address string) (county *boxtest.Box, code string) {
	t.Helper()
	county, _ = boxtest.Found(t, program, boxtest.CountyCode, boxtest.OlderCounty)
	code = boxtest.CodeOf(county.Tool("county", "create", "--listen", address, "--address", address))
	if level > standsAt(t, county).Level {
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

// awaitLevel waits until a rules level is in force on each box.
func awaitLevel(t *testing.T, level uint16, boxes ...*boxtest.Box) {
	t.Helper()
	for _, b := range boxes {
		boxtest.Wait(t, fmt.Sprint(b.Dir, " does not come to level ", level), func() bool { return standsAt(t, b).Level == level })
	}
}

// expectLevel checks that a rules level is still in force on each box.
func expectLevel(t *testing.T, level uint16, boxes ...*boxtest.Box) {
	t.Helper()
	for _, b := range boxes {
		if now := standsAt(t, b).Level; now != level {
			t.Fatalf("%s is at level %d instead of %d", b.Dir, now, level)
		}
	}
}
