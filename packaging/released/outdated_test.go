package released_test

import (
	"fmt"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/fengqiao/fengqiao/node"
	"github.com/fengqiao/fengqiao/packaging/released"
	"github.com/fengqiao/fengqiao/packaging/released/internal/boxtest"
)

// TestOutdatedBoxIsNamed upgrades the county's box of each sample, while its township is off and has not been upgraded.
func TestOutdatedBoxIsNamed(t *testing.T) {
	eachSample(t, func(t *testing.T, sample boxtest.Sample) {
		dir, place := boxtest.Unpack(t, sample.Name), boxtest.FreeAddress(t)
		boxtest.Listen(t, filepath.Join(dir, "county"), place)
		county := open(t, filepath.Join(dir, "county"), timeOf(t, dir), nil)
		defer closed(t, county)
		if sample.Release.Commit == released.Baseline {
			if said := saysOutdated(t, county, "en"); len(said) > 0 {
				t.Errorf("the baseline counts as outdated: %q", said)
			}
			return
		}
		sentences := map[string]string{"zh": "请先升级 枫桥镇 的机器：它的版本早于 0.5", "en": "upgrade the box of 枫桥镇 first: its release is older than 0.5"}
		for lang, sentence := range sentences {
			if said := saysOutdated(t, county, lang); !slices.Contains(said, "health: "+sentence) ||
				!slices.Contains(said, boxtest.TownCode+": "+sentence) {
				t.Errorf("the county's box says %q", said)
			}
		}
		standby := func() error { return county.County().Standby(t.Context(), boxtest.CountyCode, boxtest.TownCode) }
		for _, err := range []error{standby(), county.County().MoveSeat(t.Context(), boxtest.CountyCode, boxtest.TownCode)} {
			if !strings.HasSuffix(fmt.Sprint(err), ": outdated_box") {
				t.Errorf("the outdated box is given a seat: %v", err)
			}
		}

		town := open(t, filepath.Join(dir, "town"), timeOf(t, dir), lineTo(place))
		defer closed(t, town)
		boxtest.Wait(t, "an upgraded box is still named", func() bool {
			return len(saysOutdated(t, county, "en"))+len(saysOutdated(t, town, "en")) == 0
		})
		awaitBaselineLevel(t, county)
		awaitBaselineLevel(t, town)
		if err := standby(); err != nil {
			t.Errorf("the upgraded box cannot become a standby: %v", err)
		}
	})
}

// saysOutdated returns what a box's health and its page County say about outdated boxes, each behind its place.
func saysOutdated(t *testing.T, n *node.Node, lang string) (said []string) {
	t.Helper()
	health, err := n.Box.Health(lang)
	if err != nil {
		t.Fatal(err)
	}
	for _, check := range health.Checks {
		if check.Name == "outdated" && !check.OK {
			said = append(said, "health: "+check.Text)
		}
	}
	page, err := n.County().Status(lang)
	if err != nil {
		t.Fatal(err)
	}
	for _, box := range page.Boxes {
		for _, trouble := range box.Troubles {
			if trouble.Name == "outdated" {
				said = append(said, box.Organisation+": "+trouble.Text)
			}
		}
	}
	return said
}
