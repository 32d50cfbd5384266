package baseline_test

import (
	"net/http"
	"path/filepath"
	"reflect"
	"testing"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/unstable/upgrade"
	"github.com/fengqiao/fengqiao/packaging/released"
	"github.com/fengqiao/fengqiao/packaging/released/internal/boxtest"
)

// TestUpgradeIsTakenBack: today's release opened a box of the baseline, and people wrote, on a standalone box also after it had
// risen to the baseline's level. The baseline starts again on the same directory and has all of it.
func TestUpgradeIsTakenBack(t *testing.T) {
	t.Parallel()
	for _, sample := range boxtest.Samples() {
		if sample.Release.Commit != released.Baseline {
			continue
		}
		dir := boxtest.Unpack(t, sample.Name)
		boxtest.Listen(t, filepath.Join(dir, "county"), "127.0.0.1:0")
		for _, box := range sample.Boxes() {
			t.Run(sample.Name+"/"+box, func(t *testing.T) {
				t.Parallel()
				takeBack(t, sample, dir, box)
			})
		}
	}
}

func takeBack(t *testing.T, sample boxtest.Sample, dir, box string) {
	b := boxtest.SampleBox(t, boxtest.Today(t), dir, box)
	if box == "lone" {
		riseAfterTheTrial(t, b, sample.Level)
		b.SignIn("lead01").Do(http.MethodPut, boxtest.RemarksPath, map[string]string{"text": "升级后的点评"}, nil)
	} else {
		b.Start()
	}
	b.Tool("clock", "confirm")
	duty := b.SignIn("duty01")
	r := duty.Create("event", "register", map[string]any{"title": "升级后的示例", "type": "01"})
	duty.Step(r, "note", nil, nil, "升级后的备注")
	written := boxtest.Shown(t, b.URL)
	b.Stop()
	verdicts := boxtest.VerdictsOf(t, b.Dir)

	b.Change(boxtest.Baseline(t))
	for _, store := range []string{"as it was", "made again"} {
		b.Start()
		if left := boxtest.Shown(t, b.URL); !reflect.DeepEqual(left, written) {
			t.Errorf("under the new release\n%+v\nand under the old one, its store %s,\n%+v", written, store, left)
		}
		if box == "lone" && !b.SignIn("lead01").Sees(boxtest.RemarksPath, "升级后的点评") {
			t.Errorf("the remarks are gone, the store %s", store)
		}
		b.Tool("check", "--deep")
		b.Stop()
		if box == "lone" || store == "as it was" { // A county's box applies its history in the background.
			verdicts.StayIn(t, b.Dir)
		}
		if box == "replaced" {
			return // Without its store, it serves before its accounts are back.
		}
		b.Rebuild()
	}
}

// riseAfterTheTrial starts a standalone box as the baseline's installer does. That refuses to go back once the box names a higher level.
func riseAfterTheTrial(t *testing.T, b *boxtest.Box, level uint16) {
	version, err := released.Version(released.Baseline)
	if err != nil {
		t.Fatal(err)
	}
	b.TrustPublisher(t)
	b.SetReport(t, upgrade.Running{Version: version, Ready: true, Level: level})
	b.InstallerIsAt(t, "trying")
	b.Start()
	boxtest.Wait(t, "the box does not say that it waits for its installer", func() bool {
		plan := standsAt(t, b).LevelPlan
		return plan != nil && len(plan.Waits) == 1
	})
	b.NextReport(t)
	b.NextReport(t)
	expectLevel(t, level, b)

	b.InstallerIsAt(t, upgrade.Done)
	awaitLevel(t, envelope.BaselineLevel, b) // although its administrator had put that off
	expectWeek(t, b)
	b.InstallerIsAt(t, "trying")
	b.Restart(boxtest.Today(t))
	if report := b.NextReport(t); !report.Ready || report.Level != level {
		t.Errorf("the box was at level %d, and tells its installer %+v", level, report)
	}
	b.InstallerIsAt(t, upgrade.Done)
}
