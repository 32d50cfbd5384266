package baseline_test

import (
	"encoding/json"
	"fmt"
	"net/http"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/fengqiao/fengqiao/node/api"
	"github.com/fengqiao/fengqiao/packaging/released"
	"github.com/fengqiao/fengqiao/packaging/released/internal/boxtest"
)

// TestUpgradeInAStorm upgrades a township under a red warning.
func TestUpgradeInAStorm(t *testing.T) {
	eachRelease(t, func(t *testing.T, release released.Release) {
		if release.Level >= 3 { // Official warnings came with level 3.
			upgradeInAStorm(t, release)
		}
	})
}

// weatherOffice gives a weather office its key, and returns the function with which it sends a message.
func weatherOffice(t *testing.T, town *boxtest.Box) func(id, kind, refers, headline, advice string) api.Record {
	var system struct{ Key string }
	town.SignIn("system_admin").Do(http.MethodPost, "/systems", map[string]any{"name": "示例气象台",
		"may": []string{"alarms"}, "pace": 600, "until": time.Now().AddDate(1, 0, 0).Format(time.DateOnly)}, &system)
	return func(id, kind, refers, headline, advice string) (event api.Record) {
		answer := boxtest.Fetch(t, http.MethodPost, town.URL+"/api/v1/door/warnings",
			fmt.Sprintf(`<alert><identifier>%s</identifier><sender>s</sender>
<status>Actual</status><msgType>%s</msgType><references>%s</references><info><headline>%s</headline><instruction>%s</instruction></info>
</alert>`, id, kind, refers, headline, advice),
			map[string]string{"Authorization": "Bearer " + system.Key, "Content-Type": "application/xml"})
		if err := json.Unmarshal([]byte(answer), &event); err != nil {
			t.Fatalf("%v: %s", err, answer)
		}
		return event
	}
}

func upgradeInAStorm(t *testing.T, release released.Release) {
	town, _ := boxtest.Found(t, boxtest.Program(t, release.Commit), boxtest.TownCode)
	warn := weatherOffice(t, town)
	rain := warn("1", "Alert", "", "暴雨蓝色预警", "暂不需要转移")
	warn("2", "Update", "1", "暴雨红色预警", "立即转移")
	warn("3", "Alert", "", "台风红色预警", "停工")
	warn("4", "Cancel", "3", "解除", "")

	town.Restart(boxtest.Today(t))
	warn("4", "Cancel", "3", "解除", "") // The first message spares the wait for the job.
	duty := town.SignIn("duty01")
	var before, after api.Workbench
	if duty.Do(http.MethodGet, "/workbench", nil, &before); len(before.Warnings) != 1 || before.Warnings[0].Colour != "red" ||
		!strings.Contains(before.Warnings[0].Text, "立即转移") {
		t.Errorf("after the upgrade these are in force: %+v", before.Warnings)
	}
	if got := warn("5", "Cancel", "1", "解除", ""); got.ID != rain.ID {
		t.Errorf("the cancellation goes to %q", got.Number)
	}
	if duty.Do(http.MethodGet, "/workbench", nil, &after); len(after.Warnings) > 0 ||
		slices.ContainsFunc(after.Alarms, func(a api.Alarm) bool { return a.Level == 1 }) {
		t.Errorf("after the cancellation: %+v, %+v", after.Warnings, after.Alarms)
	}
}
