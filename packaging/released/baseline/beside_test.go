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

// TestTwoReleasesInOneCounty: a county changes its release box by box. The baseline is the township beside today's county, and the
// county beside today's township. Matters go both ways, both have equal bases, and each box can go back until the level is raised.
func TestTwoReleasesInOneCounty(t *testing.T) { atLevels(t, upgradeBoxByBox, 1, 3, baselineLevel) }

func upgradeBoxByBox(t *testing.T, level uint16) {
	now, before := boxtest.Today(t), boxtest.Baseline(t)
	for name, programs := range map[string][2]string{"older township": {now, before}, "older county": {before, now}} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			county, town := mixedCounty(t, level, programs[0], programs[1])
			handOver(t, county, town, "两个版本")
			countyLooksAfterTheTownship(t, county)
			if _, err := county.Try("", "county", "level", fmt.Sprint(baselineLevel+1)); err == nil {
				t.Error("rules came into force that a box does not know")
			}

			for _, program := range []string{now, before, now} { // updated, taken back, updated
				for _, b := range []*boxtest.Box{county, town} {
					b.Restart(program)
				}
				boxtest.Agree(t, county, town)
				handOver(t, county, town, "换了版本")
				if program == now { // The earlier release then starts with the copy on its disk.
					countyCopiesTheAudit(t, county)
				}
			}
			if after := standsAt(t, county).Level; after != level {
				t.Fatalf("the upgrade alone took the county from level %d to %d", level, after)
			}
			if level == envelope.Level {
				return // Today's code has no newer rules than these.
			}
			boxtest.Wait(t, "the level is not proposed", func() bool { return standsAt(t, county).NextLevel == envelope.Level })
			if out := county.Tool("county", "status"); !strings.Contains(out, "fengqiao county level ") {
				t.Errorf("county status does not offer the level: %s", out)
			}
			county.Tool("county", "level", fmt.Sprint(envelope.Level))
			boxtest.Wait(t, "the township does not hear of it", func() bool { return standsAt(t, town).Level == envelope.Level })
			handOver(t, county, town, "新规则")
		})
	}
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
