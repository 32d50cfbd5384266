package sharing_test

import (
	"bytes"
	"encoding/json"
	"errors"
	"strings"
	"testing"
	"time"

	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/matter"
	"github.com/fengqiao/fengqiao/node/internal/core/route"
	"github.com/fengqiao/fengqiao/node/internal/lib/errs"
	"github.com/fengqiao/fengqiao/node/internal/testkit/apptest"
	"github.com/fengqiao/fengqiao/node/internal/testkit/fixture"
)

type values = map[string]any

func TestDataSetsAndCalendarsNameNoPartyAndNothingRestricted(t *testing.T) {
	t.Parallel()
	b := apptest.New(t)
	b.People["admin"] = b.Admin(domain.RoleSystemAdmin)
	system := apptest.Call[struct{ ID, Key string }](b, "admin", "createSystem", "", values{"name": "sharing", "pace": 600,
		"until": "2027-01-01", "may": []string{"datasets", "calendars"}, "sets": []string{"events", "shelters"}})
	seen := apptest.Call[struct{ Items []struct{ Version string } }](b, "leader", "listSystems", "", nil).Items[0].Version
	apptest.Call[any](b, "leader", "approveSystem", "id="+system.ID, values{"agreed": true, "seen": seen})
	open := b.NewEvent("duty", "秘密")
	hidden := b.MustCreate("duty", "event", "", values{"title": "秘密", "type": "01", "restricted": "minor"})
	b.MustCreate("duty", "shelter", "", values{"title": "文化礼堂", "type": "hall", "room": int64(200), "village": fixture.Village,
		"contact": "秘密", "phone": "13800001234"})
	meet := time.Date(2026, 3, 4, 1, 30, 0, 0, time.UTC)
	dispute := b.Take("mediator", b.NewDispute("秘密的排水纠纷"), "arrange", matter.Input{Inputs: values{"meet_at": meet.UnixMilli()}})
	b.StartShift("duty")

	query := "credential=" + system.Key + "&set="
	for _, c := range []struct{ operation, set, want string }{
		{"fetchDataSet", "events", open.Number + ",民生服务"},
		{"fetchDataSet", "shelters", "文化礼堂,文化礼堂,200,枫源村"},
		{"fetchMediationCalendar", "", "DTSTART:20260304T013000Z\r\n"},
		{"fetchDutyCalendar", "", "SUMMARY:值班：测试duty"},
	} {
		got := string(apptest.Call[route.File](b, "", c.operation, query+c.set, nil).Body)
		if !strings.Contains(got, c.want) || strings.Contains(got, "秘密") || strings.Contains(got, hidden.Number) {
			t.Errorf("%s %s: %s", c.operation, c.set, got)
		}
	}
	b.Take("mediator", dispute, "withdraw", matter.Input{Inputs: values{"reason": b.FirstCode("withdraw_reason")}})
	if got := apptest.Call[route.File](b, "", "fetchMediationCalendar", query, nil).Body; bytes.Contains(got, []byte("DTSTART:2026")) {
		t.Errorf("the session of a withdrawn case is announced: %s", got)
	}
	if err := b.Try("", "fetchDataSet", query+"mediations", nil, nil); !errors.Is(err, errs.ErrNotFound) {
		t.Errorf("a set that was not agreed to: %v", err)
	}
	if list := apptest.Call[json.RawMessage](b, "leader", "listDataSets", "", nil); bytes.Count(list, []byte(`"takers":["sharing"]`)) != 2 {
		t.Errorf("%s", list)
	}
}
