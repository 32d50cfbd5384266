package released_test

import (
	"encoding/json"
	"net/http"
	"testing"
	"time"

	"github.com/fengqiao/fengqiao/node/api"
	"github.com/fengqiao/fengqiao/packaging/released"
)

// TestHoldsNeedNoNewRules holds, lifts and releases in a county whose own box runs an earlier release,
// and then takes the township's upgrade back.
func TestHoldsNeedNoNewRules(t *testing.T) {
	eachRelease(t, func(t *testing.T, release released.Release) {
		if release.Level >= 2 { // Tickets came with level 2.
			holdAndTakeBack(t, release)
		}
	})
}

func holdAndTakeBack(t *testing.T, release released.Release) {
	county, town := mixedCounty(t, release, release.Program(t), today(t))
	var system struct{ Key string }
	released.SignIn(t, town.URL, "system_admin", password).Do(http.MethodPost, "/systems", map[string]any{"name": "示例热线",
		"may": []string{"tickets"}, "source": "hotline", "pace": 600, "until": time.Now().AddDate(1, 0, 0).Format(time.DateOnly)}, &system)
	bring := func(ticket string) (r api.Record) {
		var batch struct{ Rows []struct{ ID string } }
		answer := fetch(t, http.MethodPost, town.URL+"/api/v1/door/tickets", `{"tickets": [`+ticket+`]}`,
			map[string]string{"Authorization": "Bearer " + system.Key, "Content-Type": "application/json"})
		if err := json.Unmarshal([]byte(answer), &batch); err != nil || len(batch.Rows) != 1 || batch.Rows[0].ID == "" {
			t.Fatalf("%v: %s", err, answer)
		}
		r.ID = batch.Rows[0].ID
		return r
	}
	held := bring(`{"number": "1", "content": "账目不清", "是否保密": "是", "urgency": "特急"}`)
	lifted := bring(`{"number": "2", "content": "路灯不亮", "是否保密": "是", "phone": "13800001234/13800001235"}`)
	duty := released.SignIn(t, town.URL, "duty01", password)
	step(duty, lifted, "lift_hold", nil, nil, "")
	step(duty, lifted, "accept", nil, nil, "")
	step(duty, lifted, "dispatch", nil, map[string]any{"to": townCode + "290"}, "")
	step(duty, lifted, "release_reporter", nil, nil, "")
	bring(`{"number": "2", "content": "我还要举报：村干部收了回扣"}`)
	bring(`{"number": "2", "content": "电线松了", "urgency": "紧急"}`) // rings for a reason that de1ca4a5 does not know
	bring(`{"number": "2", "content": "电线掉下来了", "urgency": "特急"}`)
	agree(t, county, town)

	town.Stop()
	town.Change(release.Program(t))
	town.Start()
	agree(t, county, town)
	duty = released.SignIn(t, town.URL, "duty01", password)
	duty.Do(http.MethodGet, "/records/"+held.ID, nil, &held)
	duty.Do(http.MethodGet, "/records/"+lifted.ID, nil, &lifted)
	if !held.Restricted || held.Title != "账目不清" || lifted.Restricted || lifted.Urgency != "emergency" {
		t.Errorf("the release reads %+v and %+v", held.RecordRow, lifted.RecordRow)
	}
	bring(`{"number": "3", "content": "井盖松动"}`)
	wait(t, "the release does not rebuild its indexes", func() bool {
		_, err := town.Try("", "check", "--deep")
		return err == nil
	})
}
