package released_test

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
	"github.com/fengqiao/fengqiao/packaging/released"
)

// TestTwoReleasesInOneCounty: a county changes its release box by box. The
// released program as township beside today's county, and as county beside
// today's township: matters go both ways, both have equal bases, neither
// ends, and each box can go back until the last one was updated.
func TestTwoReleasesInOneCounty(t *testing.T) { eachRelease(t, upgradeBoxByBox) }

func upgradeBoxByBox(t *testing.T, release released.Release) {
	now, before := today(t), release.Program(t)
	for name, programs := range map[string][2]string{"older township": {now, before}, "older county": {before, now}} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			county, town := mixedCounty(t, release, programs[0], programs[1])
			handOver(t, county, town, "两个版本")
			switch {
			case release.Level >= 3:
				countyLooksAfterTheTownship(t, county)
			case programs[0] == now:
				olderBoxAtTheCounty(t, county)
			default:
				auditWaitsForTheCounty(t, town)
			}
			if _, err := county.Try("", "county", "level", fmt.Sprint(release.Level+1)); err == nil {
				t.Error("rules came into force that a box does not know")
			}

			for _, program := range []string{now, before, now} { // updated, taken back, updated
				for _, b := range []*released.Box{county, town} {
					b.Stop()
					b.Change(program)
					b.Start()
				}
				agree(t, county, town)
				handOver(t, county, town, "换了版本")
				if program == now { // The earlier release then starts with the copy on its disk.
					countyCopiesTheAudit(t, county)
				}
			}
			if level := standsAt(t, county).Level; level != release.Level {
				t.Fatalf("the upgrade alone took the county from level %d to %d", release.Level, level)
			}
			if release.Level == envelope.Level {
				return // Today's code has no newer rules than this release.
			}
			wait(t, "the level is not proposed", func() bool { return standsAt(t, county).NextLevel == envelope.Level })
			if out := county.Tool("county", "status"); !strings.Contains(out, "fengqiao county level ") {
				t.Errorf("county status does not offer the level: %s", out)
			}
			county.Tool("county", "level", fmt.Sprint(envelope.Level))
			wait(t, "the township does not hear of it", func() bool { return standsAt(t, town).Level == envelope.Level })
			handOver(t, county, town, "新规则")
		})
	}
}

// olderBoxAtTheCounty: a box that reports no checks does not look well, and the county says what waits for it.
func olderBoxAtTheCounty(t *testing.T, county *released.Box) {
	t.Helper()
	wait(t, "the older box looks well", func() bool {
		out := county.Tool("county", "status")
		return strings.Contains(out, "its checks are not known") && strings.Contains(out, "wait until these are upgraded: "+townCode)
	})
	out, err := county.Try("", "support-bundle", townCode, "--to", t.TempDir())
	if err == nil || !strings.Contains(err.Error(), "earlier release") {
		t.Errorf("the bundle of an older box: %s, %v", out, err)
	}
}

// countyLooksAfterTheTownship checks what releases exchange since 35a668dc: checks, support bundles and the audit.
func countyLooksAfterTheTownship(t *testing.T, county *released.Box) {
	t.Helper()
	wait(t, "the county does not know the township's checks", func() bool {
		return !strings.Contains(county.Tool("county", "status"), "its checks are not known")
	})
	county.Tool("support-bundle", townCode, "--to", t.TempDir())
	countyCopiesTheAudit(t, county)
}

func countyCopiesTheAudit(t *testing.T, county *released.Box) {
	t.Helper()
	wait(t, "the county has no copy of the audit", func() bool {
		kept, err := filepath.Glob(filepath.Join(county.Dir, "audit", "townships", townCode+"-*", "kept"))
		return err == nil && len(kept) == 1
	})
}

func auditWaitsForTheCounty(t *testing.T, town *released.Box) {
	t.Helper()
	wait(t, "the township does not say why its audit waits", func() bool {
		return strings.Contains(fetch(t, "GET", town.URL+"/readyz", "", nil), "takes them once it is upgraded")
	})
}

func standsAt(t *testing.T, b *released.Box) api.County {
	t.Helper()
	s, err := standing(b)
	if err != nil {
		t.Fatal(err)
	}
	return s
}

// handOver has the township give a matter to the county, which reads it and
// answers with a note.
func handOver(t *testing.T, county, town *released.Box, title string) {
	t.Helper()
	duty, officer := released.SignIn(t, town.URL, "duty01", password), released.SignIn(t, county.URL, "duty01", password)
	r := create(duty, "event", "register", map[string]any{"title": title, "type": "01"})
	step(duty, r, "note", nil, nil, "移交前的备注")
	step(duty, r, "offer", nil, map[string]any{"to": countyCode, "reason": "beyond"}, "")
	var there api.Record
	wait(t, "the county has no offer", func() bool {
		return officer.Try(http.MethodGet, "/records/"+r.ID, nil, &there) == nil && there.OfferedTo != "" && there.Title == title
	})
	step(officer, there, "take_over", nil, map[string]any{"offer": there.Timeline[len(there.Timeline)-1].Op}, "")
	step(officer, there, "note", nil, nil, "县里的备注")
	agree(t, county, town)
	officer.Do(http.MethodGet, "/records/"+r.ID, nil, &there)
	said, err := json.Marshal(there.Timeline)
	if err != nil || !strings.Contains(string(said), "移交前的备注") || !strings.Contains(string(said), "县里的备注") ||
		there.Custodian != countyCode {
		t.Errorf("%s at the county: %s %v", title, said, errors.Join(err))
	}
}
