package succession_test

import (
	"encoding/json"
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/fengqiao/fengqiao/node/api"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/app"
	"github.com/fengqiao/fengqiao/node/internal/core/matter"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/core/view"
	"github.com/fengqiao/fengqiao/node/internal/feature/succession"
	"github.com/fengqiao/fengqiao/node/internal/model/roster"
	"github.com/fengqiao/fengqiao/node/internal/testkit/apptest"
	"github.com/fengqiao/fengqiao/node/internal/testkit/fixture"
)

func atBothLevels(t *testing.T, test func(*testing.T, staffRoom)) {
	t.Parallel()
	for _, level := range []uint16{3, 4} {
		t.Run(fmt.Sprint("level ", level), func(t *testing.T) {
			spec := fixture.Township()
			spec.Level = level
			b := staffRoom{apptest.NewFrom(t, time.Date(2026, 3, 2, 9, 0, 0, 0, records.Local), spec), t}
			b.People["security"] = b.Admin(domain.RoleSecurityAdmin)
			test(t, b)
		})
	}
}

// expectWarning checks that there is a warning with some words, or none at all if they are empty.
func (b staffRoom) expectWarning(s succession.Succession, words string) {
	b.t.Helper()
	if got := strings.Join(s.Warnings, " "); !strings.Contains(got, words) || words == "" && got != "" {
		b.t.Errorf("the warnings are %q, want %q", got, words)
	}
}

func (b staffRoom) expectLeaderReads(words string) {
	b.t.Helper()
	if got := string(apptest.Call[json.RawMessage](b.Box, "leader", "getInbox", "", nil)); !strings.Contains(got, words) {
		b.t.Errorf("%q is not in %s", words, got)
	}
}

func TestTheWorkOfAnEmptyPostReachesTheSuperior(t *testing.T) {
	atBothLevels(t, func(t *testing.T, b staffRoom) {
		send := func(r *domain.Record, to string) *domain.Record {
			return b.Take("duty", r, "dispatch", matter.Input{Inputs: map[string]any{"to": to}})
		}
		r := b.MustCreate("grid", "hazard", "", map[string]any{"title": "楼道堆物", "type": b.FirstCode("hazard_type"), "grade": "general"})
		r = send(r, fixture.Station)
		b.MustCreate("duty", "work_plan", "", map[string]any{"title": "巡查", "type": "patrol", "rhythm": "daily",
			"units": []string{fixture.Station, fixture.Village}, "stops/0/name": "桥头"})
		b.disable("grid") // The village's cadre has the same round.
		b.expectRow("leader", "succession/", false)
		b.disable("station")
		b.expectLeaderReads("2 项工作无人接手，请补人或改派")
		answer := b.hand("leader", "station", "duty")
		b.expectCount(answer, "tasks", 0, 1)
		b.expectWarning(answer, "岗位已没有人")
		send(r, fixture.Village)
		b.expectLeaderReads("1 项工作无人接手")
		b.Hire("next", domain.RoleStationOfficer, fixture.Station)
		b.expectRow("leader", "succession/", false)

		b.Advance(time.Minute)
		moved := []domain.Grant{{Role: domain.RoleMediator, Organisation: fixture.Committee}}
		if _, err := b.SetGrants(t.Context(), b.People["security"], b.People["next"].User, moved); err != nil {
			t.Fatal(err)
		}
		b.expectRow("leader", "succession/"+b.UserID("next"), true)
		b.expectRow("leader", "succession/"+b.UserID("station"), false)
	})
}

func TestTheWorkOfAnEmptyDeskGoesUp(t *testing.T) {
	atBothLevels(t, func(t *testing.T, b staffRoom) {
		b.Hire("night", domain.RoleDutyOfficer, fixture.Fengqiao)
		shifts := []*domain.Record{b.shift(0), b.shift(1), b.shift(2)}
		staff := func(n int) []api.User {
			v := b.Views.For(b.People["leader"])
			return roster.For(app.New(v.Box), v).Shift(b.MustRecord(shifts[n].ID)).Staff
		}
		report := b.NewEvent("station", "路灯不亮").ID.String()
		b.hand("duty", "duty", "night", 0, 1)
		b.expectRow("leader", report, false)
		b.disable("night")
		b.Advance(time.Minute)
		b.expectRow("leader", report, true)
		b.expectRow("station", report, false)
		b.expectLeaderReads("值班室无人")
		if len(staff(0)) != 0 || len(staff(1)) != 0 || len(staff(2)) != 1 {
			t.Errorf("the roster shows %v, %v and %v", staff(0), staff(1), staff(2))
		}
		b.back("duty")
		if b.expectRow("leader", report, false); len(staff(0)) != 1 {
			t.Error("the officer is not on duty again")
		}
	})
}

func TestShiftsBackToBackAreAnnounced(t *testing.T) {
	atBothLevels(t, func(_ *testing.T, b staffRoom) {
		b.Hire("night", domain.RoleDutyOfficer, fixture.Fengqiao)
		end := b.shift(1).Int("end")
		b.shift(2)
		b.MustCreate("leader", records.KindShift, "", map[string]any{"date": b.day(1), "slot": "day", "start": end,
			"end": end + 16*records.HourMilli, "leader": b.UserID("leader"), "assigned": b.ids("night")})
		preview := func(query string) succession.Succession {
			return apptest.Call[succession.Succession](b.Box, "duty", "previewSuccession", query, nil)
		}
		b.expectWarning(preview("to="+b.UserID("leader")), "")
		b.expectWarning(preview(""), "连值 3 个班，共 32 小时")
		b.expectWarning(preview("last_day="+b.day(1)), "连值 2 个班，共 24 小时")
		b.expectWarning(b.hand("duty", "duty", "night", 0, 1), "连值 2 个班，共 24 小时")
	})
}

func TestALeaversEntryInARegisterIsPointedOut(t *testing.T) {
	atBothLevels(t, func(_ *testing.T, b staffRoom) {
		b.Hire("second", domain.RoleMediator, fixture.Committee)
		entry := b.MustCreate("duty", "mediator", "add", map[string]any{"title": "老杨", "committee": fixture.Committee,
			"account": b.UserID("mediator"), "phone": "13900001111", "ground": "appointed"})
		b.expectWarning(b.hand("leader", "mediator", "second", 0, 1), "")
		b.expectWarning(b.hand("leader", "mediator", "second"), "台账“调解员”")
		b.Take("duty", entry, "close", matter.Input{})
		b.expectWarning(b.hand("leader", "mediator", "second"), "")
	})
}

func TestALeaversRowStandsBeforeTheApprovals(t *testing.T) {
	atBothLevels(t, func(t *testing.T, b staffRoom) {
		r := b.MustCreate("duty", "event", "register", map[string]any{"title": "路灯不亮", "type": "01"})
		r = b.Take("duty", r, "dispatch", matter.Input{Inputs: map[string]any{"to": fixture.Station}})
		asked := map[string]any{"clock": "handle", "limit": "2wd", "reason": b.FirstCode("extend_reason")}
		b.Take("station", b.Take("station", r, "sign", matter.Input{}), "ask_extension", matter.Input{Inputs: asked, Note: "等配件"})
		b.NewDispute("排水纠纷")
		b.disable("mediator")
		type group struct{ Rows []view.InboxRow }
		rows := apptest.Call[struct{ Groups []group }](b.Box, "leader", "getInbox", "", nil).Groups[0].Rows
		if len(rows) != 2 || rows[0].Choice != b.UserID("mediator") {
			t.Errorf("the leader's first rows are %+v", rows)
		}
	})
}
