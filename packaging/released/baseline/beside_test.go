package baseline_test

import (
	"encoding/json"
	"errors"
	"fmt"
	"net/http"
	"path/filepath"
	"strings"
	"testing"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/api"
	"github.com/fengqiao/fengqiao/packaging/released/internal/boxtest"
)

// TestCountyUpgradesBoxByBox upgrades a county of the baseline in both orders, while one township is cut off and people work.
func TestCountyUpgradesBoxByBox(t *testing.T) {
	atLevels(t, func(t *testing.T, level uint16) {
		for name, countyFirst := range map[string]bool{"county first": true, "townships first": false} {
			t.Run(name, func(t *testing.T) {
				t.Parallel()
				upgradeBoxByBox(t, level, countyFirst)
			})
		}
	}, envelope.BaselineLevel-1, envelope.BaselineLevel)
}

func upgradeBoxByBox(t *testing.T, level uint16, countyFirst bool) {
	county, town, remote, network := countyOnANetwork(t, level)
	all := []*boxtest.Box{county, town, remote}
	addLateWork(t, county, town)
	boxtest.Agree(t, all...)
	work, verdicts := newWork(t, all...), map[*boxtest.Box]boxtest.Verdicts{}
	upgrade := func(b *boxtest.Box) {
		b.Stop()
		verdicts[b] = boxtest.VerdictsOf(t, b.Dir)
		b.Restart(boxtest.Today(t))
		work.atEachBox()
		handOver(t, county, town, "升级期间")
		countyLooksAfterTheTownship(t, county)
	}

	network.CutOff(remote)
	work.atEachBox()
	if countyFirst {
		upgrade(county)
		upgrade(town)
	} else {
		upgrade(remote)
		upgrade(town)
		expectLevel(t, level, all...)
		upgrade(county)
	}
	expectWait(t, county, boxtest.OtherTownCode)
	expectLevel(t, level, all...)

	network.CutOff(nil)
	awaitLevel(t, envelope.BaselineLevel, all...)
	work.atEachBox()
	if countyFirst { // The baseline has followed the raise.
		if _, err := county.Try("", "county", "level", fmt.Sprint(envelope.Level)); err == nil {
			t.Fatal("rules came into force that a box does not know")
		}
		boxtest.Agree(t, all...)
		upgrade(remote)
	}
	expectWeek(t, county)
	expectLevel(t, envelope.BaselineLevel, all...)

	for _, store := range []string{"as it was", "made again"} {
		t.Log("the store is", store)
		work.isWhole()
		for _, b := range all {
			b.Stop()
		}
		for _, b := range all {
			verdicts[b].StayIn(t, b.Dir)
			verdicts[county].StayIn(t, b.Dir)
			b.Rebuild()
			b.Start()
		}
	}
}

// countyOnANetwork has the baseline make a county with two townships, either of which can be cut off.
func countyOnANetwork(t *testing.T, level uint16) (county, town, remote *boxtest.Box, network *boxtest.Network) {
	program, listen := boxtest.Baseline(t), boxtest.FreeAddress(t)
	network = boxtest.NewNetwork(t, listen)
	county, _ = foundCounty(t, level, program, listen)
	county.Tool("county", "address", "--listen", listen, "--address", network.Address)
	town, remote = joined(t, county, program, boxtest.TownCode), joined(t, county, program, boxtest.OtherTownCode)
	boxtest.Agree(t, county, town, remote)
	return county, town, remote, network
}

// TestCountyGoesBack upgrades a county of the baseline, which takes it to the baseline's level. Then each box goes back in turn,
// and forward again. Only the administrator brings the newest level in.
func TestCountyGoesBack(t *testing.T) {
	atLevels(t, func(t *testing.T, level uint16) {
		now, before := boxtest.Today(t), boxtest.Baseline(t)
		county, town := smallCounty(t, level, before)
		work := newWork(t, county, town)
		for _, program := range []string{now, before, now} {
			for _, b := range []*boxtest.Box{county, town} {
				b.Restart(program)
				awaitLevel(t, envelope.BaselineLevel, county, town)
				work.atEachBox()
				handOver(t, county, town, "换了版本")
			}
			countyCopiesTheAudit(t, county) // The next release then starts with the copy on its disk.
			work.isWhole()
		}
		expectWeek(t, county)
		if out := county.Tool("county", "status"); !strings.Contains(out, "fengqiao county level ") {
			t.Errorf("county status does not offer the level: %s", out)
		}
		county.Tool("county", "level", fmt.Sprint(envelope.Level))
		awaitLevel(t, envelope.Level, county, town)
		handOver(t, county, town, "新规则")
		work.isWhole()
	}, envelope.BaselineLevel-1, envelope.BaselineLevel)
}

// TestNewBoxBesideTheBaseline has a new box of either release join a county of the other.
func TestNewBoxBesideTheBaseline(t *testing.T) {
	t.Parallel()
	now, before := boxtest.Today(t), boxtest.Baseline(t)
	t.Run("older township", func(t *testing.T) {
		t.Parallel()
		county, _ := foundCounty(t, envelope.BaselineLevel, now, boxtest.FreeAddress(t))
		handOver(t, county, joined(t, county, before, boxtest.TownCode), "两个版本")
	})
	t.Run("older county", func(t *testing.T) {
		t.Parallel()
		county, _ := foundCounty(t, envelope.BaselineLevel-1, before, boxtest.FreeAddress(t))
		town, _ := boxtest.Found(t, now, boxtest.TownCode, boxtest.OlderCounty)
		token := boxtest.TokenOf(county.Tool("county", "token", "--for", boxtest.TownCode))
		if _, err := town.Try("", "join", token); !strings.Contains(fmt.Sprint(err), "newer rules than the county has in force") {
			t.Fatalf("a new box that joins below the baseline's level is told: %v", err)
		}
		county.Tool("county", "level", fmt.Sprint(envelope.BaselineLevel))
		town.Tool("join", token)
		handOver(t, county, town, "两个版本")
	})
}

// countyLooksAfterTheTownship checks what boxes exchange: checks, support bundles and the audit.
func countyLooksAfterTheTownship(t *testing.T, county *boxtest.Box) {
	t.Helper()
	boxtest.Wait(t, "the county does not know the township's checks", func() bool {
		return !strings.Contains(county.Tool("county", "status"), "its checks are not known")
	})
	county.Tool("support-bundle", boxtest.TownCode, "--to", t.TempDir())
	countyCopiesTheAudit(t, county)
}

func countyCopiesTheAudit(t *testing.T, county *boxtest.Box) {
	t.Helper()
	boxtest.Wait(t, "the county has no copy of the audit", func() bool {
		kept, err := filepath.Glob(filepath.Join(county.Dir, "audit", "townships", boxtest.TownCode+"-*", "kept"))
		return err == nil && len(kept) == 1
	})
}

// handOver has the township give a matter to the county, which reads it and
// answers with a note.
func handOver(t *testing.T, county, town *boxtest.Box, title string) {
	t.Helper()
	boxtest.Agree(t, county, town)
	duty, officer := town.SignIn("duty01"), county.SignIn("duty01")
	r := duty.Create("event", "register", map[string]any{"title": title, "type": "01"})
	duty.Step(r, "note", nil, nil, "移交前的备注")
	duty.Step(r, "offer", nil, map[string]any{"to": boxtest.CountyCode, "reason": "beyond"}, "")
	var there api.Record
	boxtest.Wait(t, "the county has no offer", func() bool {
		return officer.Try(http.MethodGet, "/records/"+r.ID, nil, &there) == nil && there.OfferedTo != "" && there.Title == title
	})
	officer.Step(there, "take_over", nil, map[string]any{"offer": there.Timeline[len(there.Timeline)-1].Op}, "")
	officer.Step(there, "note", nil, nil, "县里的备注")
	boxtest.Agree(t, county, town)
	officer.Do(http.MethodGet, "/records/"+r.ID, nil, &there)
	said, err := json.Marshal(there.Timeline)
	if err != nil || !strings.Contains(string(said), "移交前的备注") || !strings.Contains(string(said), "县里的备注") ||
		there.Custodian != boxtest.CountyCode {
		t.Errorf("%s at the county: %s %v", title, said, errors.Join(err))
	}
}
