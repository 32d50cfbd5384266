package baseline_test

import (
	"fmt"
	"net/http"
	"strings"
	"testing"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/api"
	"github.com/fengqiao/fengqiao/node/unstable/upgrade"
	"github.com/fengqiao/fengqiao/packaging/released"
	"github.com/fengqiao/fengqiao/packaging/released/internal/boxtest"
)

// TestOutdatedBoxBesideToday upgrades one of two boxes that are older than the baseline. It has its installer take that back, and
// names the other. If it stays, it does what cannot wait, and nothing is lost until the other follows.
func TestOutdatedBoxBesideToday(t *testing.T) {
	atLevels(t, func(t *testing.T, level uint16) {
		for name, behind := range map[string]string{"older township": "枫桥镇", "older county": "诸暨市"} {
			t.Run(name, func(t *testing.T) {
				t.Parallel()
				upgradeBesideOutdated(t, level, behind)
			})
		}
	}, 1, 2, envelope.BaselineLevel-1)
}

func upgradeBesideOutdated(t *testing.T, level uint16, behind string) {
	county, town := smallCounty(t, level, boxtest.Program(t, released.Outdated))
	first, second, organisation := county, town, boxtest.CountyCode
	if behind == "诸暨市" {
		first, second, organisation = town, county, boxtest.TownCode
	}
	boxtest.Hire(t, first, "lead01", "示例领导", "leader", organisation)
	work, sentence := newWork(t, county, town), "upgrade the box of "+behind+" first"
	boxtest.Agree(t, county, town)
	failsItsTrial(t, first, behind)

	named := func() bool { return strings.Contains(first.Tool("county", "status"), sentence) }
	boxtest.Wait(t, "county status does not name the outdated box", named)
	if health := boxtest.Fetch(t, http.MethodGet, first.URL+"/readyz", "", nil); !strings.Contains(health, sentence) {
		t.Errorf("health does not name the outdated box: %s", health)
	}
	work.atEachBox()
	protected := protectsPeople(t, first, first == town)
	err := first.SignIn("lead01").Try(http.MethodPut, boxtest.RemarksPath, map[string]string{"text": "示例点评"}, nil)
	if !strings.Contains(fmt.Sprint(err), `"code":"newer_rules"`) {
		t.Errorf("what needs the baseline's level is answered with %v", err)
	}
	if level >= 3 { // Below the level of facts, work waits as if the line were cut.
		handOver(t, county, town, "一台太旧")
	}
	if first == county {
		_, err := county.Try("", "county", "seat", "move", boxtest.CountyCode, boxtest.TownCode)
		if !strings.Contains(fmt.Sprint(err), "upgrade the box of "+boxtest.TownCode+" first") {
			t.Errorf("the outdated box is given a seat: %v", err)
		}
	}
	work.atEachBox()
	expectLevel(t, level, county, town)

	second.Restart(boxtest.Today(t))
	awaitLevel(t, envelope.BaselineLevel, county, town)
	boxtest.Wait(t, "the upgraded box is still named", func() bool { return !named() })
	handOver(t, county, town, "都已升级")
	work.isWhole()
	protected()
}

// failsItsTrial starts today's program on a box as an installer does, and then again as a package does.
func failsItsTrial(t *testing.T, b *boxtest.Box, behind string) {
	file := b.TrustPublisher(t)
	b.InstallerIsAt(t, "trying")
	b.Restart(boxtest.Today(t))
	for range 3 {
		if report := b.NextReport(t); report.Ready {
			t.Errorf("the box tells its installer %+v", report)
		}
	}
	admin := b.SignIn("system_admin")
	if !admin.Sees("/upgrade", "请先升级 "+behind) {
		t.Error("the page of the upgrade does not name the outdated box")
	}
	b.InstallerIsAt(t, upgrade.Done)
	admin.Do(http.MethodPut, "/upgrade/file", file, nil)
	if err := admin.Try(http.MethodPost, "/upgrade", nil, nil); !strings.Contains(fmt.Sprint(err), "请先升级 "+behind) {
		t.Errorf("a further upgrade is answered with %v", err)
	}
	if b.Stop(); !strings.Contains(b.Log(), "upgrade the box of "+behind+" first") {
		t.Errorf("the log does not name the outdated box: %s", b.Log())
	}
	b.Start()
}

// protectsPeople has the desk take an accusation, and a grid member cry for help. It returns its check, to be made again later.
func protectsPeople(t *testing.T, b *boxtest.Box, hasGrid bool) (check func()) {
	const accusation = "举报镇长在修路工程中收受贿赂"
	duty := b.SignIn("duty01")
	var danger api.Record
	if hasGrid { // The desk's own words raise no alarm.
		danger = b.SignIn("grid01").Create("event", "report", map[string]any{"title": "有小孩掉进河里了，救命", "type": "01"})
	}
	held := duty.Create("event", "register", map[string]any{"title": accusation, "type": "01"})
	check = func() {
		t.Helper()
		boxtest.Wait(t, "the danger raises no alarm", func() bool { return !hasGrid || duty.Sees("/alarms", danger.ID) })
		var r api.Record
		if duty.Do(http.MethodGet, "/records/"+held.ID, nil, &r); !r.Restricted || b.SignIn("lead01").Sees("/records/"+held.ID, accusation) {
			t.Errorf("the accusation is not restricted: %+v", r.RecordRow)
		}
	}
	check()
	return check
}

// TestOutdatedBoxComesInOnlyUpgraded has a township join, and then another box replace it. Each tries with an outdated release first.
func TestOutdatedBoxComesInOnlyUpgraded(t *testing.T) {
	t.Parallel()
	county, code := foundCounty(t, envelope.BaselineLevel, boxtest.Today(t), boxtest.FreeAddress(t))
	comeIn := func(b *boxtest.Box, typed string, command ...string) {
		t.Helper()
		members := len(standsAt(t, county).Boxes)
		if _, err := b.Try(typed, command...); !strings.Contains(fmt.Sprint(err), "another release, update first") {
			t.Fatalf("the outdated box is told: %v", err)
		}
		if now := len(standsAt(t, county).Boxes); now != members {
			t.Fatalf("the county had %d boxes, and has %d after the refusal", members, now)
		}
		b.Restart(boxtest.Today(t))
		if _, err := b.Try(typed, command...); err != nil {
			t.Fatal(err)
		}
		boxtest.Agree(t, county, b)
		b.Tool("check", "--deep")
	}
	town, _ := boxtest.Found(t, boxtest.Program(t, released.Outdated), boxtest.TownCode, boxtest.OlderCounty)
	r := town.SignIn("duty01").Create("event", "register", map[string]any{"title": "入网前的示例", "type": "01"})
	comeIn(town, "", "join", boxtest.TokenOf(county.Tool("county", "token", "--for", boxtest.TownCode)))
	handOver(t, county, town, "入网后的示例")
	town.Stop()

	heir := boxtest.New(t, boxtest.Program(t, released.Outdated), t.TempDir())
	heir.Tool("init")
	heir.Start()
	comeIn(heir, code, "join", "--replace", replacementToken(t, county))
	if got := boxtest.Shown(t, heir.URL)[r.ID]; got.Title != r.Title {
		t.Errorf("the matter from before the township joined is now %+v", got)
	}
}
