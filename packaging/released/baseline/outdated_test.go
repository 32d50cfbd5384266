package baseline_test

import (
	"fmt"
	"net/http"
	"reflect"
	"strings"
	"testing"

	"github.com/fengqiao/fengqiao/packaging/released/internal/boxtest"
)

// outdated is the last release before the baseline.
const outdated = "35a668dc"

// TestOutdatedBoxBesideToday upgrades one of two boxes of that release. It names the other, and nothing is lost until that follows.
func TestOutdatedBoxBesideToday(t *testing.T) {
	t.Parallel()
	for _, behind := range []string{"枫桥镇", "诸暨市"} {
		t.Run(behind, func(t *testing.T) {
			t.Parallel()
			old := boxtest.Program(t, outdated)
			county, town := mixedCounty(t, 3, old, old)
			first, second := county, town
			if behind == "诸暨市" {
				first, second = town, county
			}
			first.Restart(boxtest.Today(t))
			sentence := "upgrade the box of " + behind + " first"
			named := func() bool {
				return strings.Contains(first.Tool("county", "status"), sentence)
			}
			boxtest.Wait(t, "county status does not name the outdated box", named)
			if health := boxtest.Fetch(t, http.MethodGet, first.URL+"/readyz", "", nil); !strings.Contains(health, sentence) {
				t.Errorf("health does not name the outdated box: %s", health)
			}
			handOver(t, county, town, "一台太旧")
			if first == county {
				_, err := county.Try("", "county", "seat", "move", boxtest.CountyCode, boxtest.TownCode)
				if !strings.Contains(fmt.Sprint(err), "upgrade the box of "+boxtest.TownCode+" first") {
					t.Errorf("the outdated box is given a seat: %v", err)
				}
			}
			before := boxtest.Shown(t, second.URL)

			second.Restart(boxtest.Today(t))
			boxtest.Wait(t, "the upgraded box is still named", func() bool { return !named() })
			if after := boxtest.Shown(t, second.URL); !reflect.DeepEqual(after, before) {
				t.Errorf("before its upgrade the box had\n%+v\nand afterwards\n%+v", before, after)
			}
			handOver(t, county, town, "都已升级")
			county.Tool("check", "--deep")
			town.Tool("check", "--deep")
		})
	}
}

// TestOutdatedBoxComesInOnlyUpgraded has a township join, and then another box replace it. Each tries with the outdated release first.
func TestOutdatedBoxComesInOnlyUpgraded(t *testing.T) {
	t.Parallel()
	county, code := foundCounty(t, 3, boxtest.Today(t), boxtest.FreeAddress(t))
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
	town, _ := boxtest.Found(t, boxtest.Program(t, outdated), boxtest.TownCode, true)
	r := town.SignIn("duty01").Create("event", "register", map[string]any{"title": "入网前的示例", "type": "01"})
	comeIn(town, "", "join", boxtest.TokenOf(county.Tool("county", "token", "--for", boxtest.TownCode)))
	handOver(t, county, town, "入网后的示例")
	town.Stop()

	heir := boxtest.New(t, boxtest.Program(t, outdated), t.TempDir())
	heir.Tool("init")
	heir.Start()
	comeIn(heir, code, "join", "--replace", replacementToken(t, county))
	if got := boxtest.Shown(t, heir.URL)[r.ID]; got.Title != r.Title {
		t.Errorf("the matter from before the township joined is now %+v", got)
	}
}
