package baseline_test

import (
	"encoding/json"
	"net/http"
	"testing"
	"time"

	"github.com/fengqiao/fengqiao/node/api"
	"github.com/fengqiao/fengqiao/packaging/released/internal/boxtest"
)

// TestHoldsNeedNoNewRules holds, lifts and releases in a county whose own box runs the baseline,
// and then takes the township's upgrade back.
func TestHoldsNeedNoNewRules(t *testing.T) { atLevels(t, holdAndTakeBack, 2, baselineLevel) }

func holdAndTakeBack(t *testing.T, level uint16) {
	county, town := mixedCounty(t, level, boxtest.Baseline(t), boxtest.Today(t))
	var system struct{ Key string }
	town.SignIn("system_admin").Do(http.MethodPost, "/systems", map[string]any{"name": "示例热线",
		"may": []string{"tickets"}, "source": "hotline", "pace": 600, "until": time.Now().AddDate(1, 0, 0).Format(time.DateOnly)}, &system)
	bring := func(ticket string) (r api.Record) {
		var batch struct{ Rows []struct{ ID string } }
		answer := boxtest.Fetch(t, http.MethodPost, town.URL+"/api/v1/door/tickets", `{"tickets": [`+ticket+`]}`,
			map[string]string{"Authorization": "Bearer " + system.Key, "Content-Type": "application/json"})
		if err := json.Unmarshal([]byte(answer), &batch); err != nil || len(batch.Rows) != 1 || batch.Rows[0].ID == "" {
			t.Fatalf("%v: %s", err, answer)
		}
		r.ID = batch.Rows[0].ID
		return r
	}
	held := bring(`{"number": "1", "content": "账目不清", "是否保密": "是", "urgency": "特急"}`)
	lifted := bring(`{"number": "2", "content": "路灯不亮", "是否保密": "是", "phone": "13800001234/13800001235"}`)
	duty := town.SignIn("duty01")
	duty.Step(lifted, "lift_hold", nil, nil, "")
	duty.Step(lifted, "accept", nil, nil, "")
	duty.Step(lifted, "dispatch", nil, map[string]any{"to": boxtest.TownCode + "290"}, "")
	duty.Step(lifted, "release_reporter", nil, nil, "")
	bring(`{"number": "2", "content": "我还要举报：村干部收了回扣"}`)
	bring(`{"number": "2", "content": "电线松了", "urgency": "紧急"}`)
	bring(`{"number": "2", "content": "电线掉下来了", "urgency": "特急"}`)
	boxtest.Agree(t, county, town)

	town.Restart(boxtest.Baseline(t))
	boxtest.Agree(t, county, town)
	duty = town.SignIn("duty01")
	duty.Do(http.MethodGet, "/records/"+held.ID, nil, &held)
	duty.Do(http.MethodGet, "/records/"+lifted.ID, nil, &lifted)
	if !held.Restricted || held.Title != "账目不清" || lifted.Restricted || lifted.Urgency != "emergency" {
		t.Errorf("the release reads %+v and %+v", held.RecordRow, lifted.RecordRow)
	}
	bring(`{"number": "3", "content": "井盖松动"}`)
	boxtest.Wait(t, "the release does not rebuild its indexes", func() bool {
		_, err := town.Try("", "check", "--deep")
		return err == nil
	})
}
