package succession_test

import (
	"encoding/json"
	"errors"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/figure"
	"github.com/fengqiao/fengqiao/node/internal/core/matter"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/core/status"
	"github.com/fengqiao/fengqiao/node/internal/feature/succession"
	"github.com/fengqiao/fengqiao/node/internal/lib/errs"
	"github.com/fengqiao/fengqiao/node/internal/testkit/apptest"
	"github.com/fengqiao/fengqiao/node/internal/testkit/fixture"
)

type staffRoom struct {
	*apptest.Box
	t *testing.T
}

func newStaffRoom(t *testing.T) staffRoom {
	t.Parallel()
	b := staffRoom{apptest.New(t), t}
	b.Hire("second", domain.RoleMediator, fixture.Committee)
	b.Hire("third", domain.RoleMediator, fixture.Committee)
	b.People["security"] = b.Admin(domain.RoleSecurityAdmin)
	return b
}

func (b staffRoom) day(n int) string {
	return time.UnixMilli(b.Time.Millis()).In(records.Local).AddDate(0, 0, n).Format(time.DateOnly)
}

// hand hands over for good, or from a first to a last day, counted from today.
func (b staffRoom) hand(by, from, to string, days ...int) succession.Succession {
	b.t.Helper()
	in := succession.SuccessionInput{From: b.UserID(from), To: b.UserID(to)}
	if len(days) > 0 {
		in.FirstDay, in.LastDay = b.day(days[0]), b.day(days[1])
	}
	return apptest.Call[succession.Succession](b.Box, by, "handOver", "", in)
}

func (b staffRoom) back(who string) {
	apptest.Call[succession.Succession](b.Box, who, "handOver", "", succession.SuccessionInput{From: b.UserID(who), Back: true})
}

func (b staffRoom) disable(who string) {
	if _, err := b.Disable(b.t.Context(), b.People["security"], b.People[who].User, false); err != nil {
		b.t.Fatal(err)
	}
}

func (b staffRoom) ids(names ...string) (ids []string) {
	for _, name := range names {
		ids = append(ids, b.UserID(name))
	}
	return ids
}

func (b staffRoom) expect(r *domain.Record, names ...string) {
	b.t.Helper()
	if got := b.MustRecord(r.ID).List(domain.FieldAssigned); !slices.Equal(got, b.ids(names...)) {
		b.t.Errorf("it is with %v, want %v", got, names)
	}
}

func (b staffRoom) expectCount(s succession.Succession, sort string, moves, stays int) {
	b.t.Helper()
	var got succession.Holdings
	for _, h := range s.Holdings {
		if h.Sort == sort {
			got = h
		}
	}
	if got.Moves != moves || got.Stays != stays {
		b.t.Errorf("%s: want %d to move and %d to stay: %+v", sort, moves, stays, s.Holdings)
	}
}

func (b staffRoom) expectRow(who, key string, want bool) {
	b.t.Helper()
	if got := strings.Contains(string(apptest.Call[json.RawMessage](b.Box, who, "getInbox", "", nil)), `"key":"`+key); got != want {
		b.t.Errorf("%s has the row: %t", who, got)
	}
}

func (b staffRoom) shift(n int) *domain.Record {
	start := b.Time.Millis() + int64(n)*records.Day.Milliseconds()
	return b.MustCreate("leader", records.KindShift, "", map[string]any{"date": b.day(n), "slot": "night", "start": start,
		"end": start + 8*records.HourMilli, "leader": b.UserID("leader"), "assigned": b.ids("duty")})
}

func TestALeaversCasesReachTheSuperiorAndMoveOnce(t *testing.T) {
	b := newStaffRoom(t)
	cases, row := []*domain.Record{b.NewCase(nil), b.NewDispute("排水纠纷")}, "succession/"+b.UserID("mediator")
	b.expectRow("leader", row, false)
	b.disable("mediator")
	b.expectRow("leader", row, true)
	b.expectRow("cadre", row, false)
	preview := apptest.Call[succession.Succession](b.Box, "leader", "previewSuccession", "from="+b.UserID("mediator"), nil)
	if b.expectCount(preview, "matters", 2, 0); preview.To != b.UserID("second") {
		t.Error("no mediator of the committee is proposed")
	}
	b.expectCount(b.hand("leader", "mediator", "grid"), "matters", 0, 2)
	b.expectCount(b.hand("leader", "mediator", "second"), "matters", 2, 0)
	b.expectCount(b.hand("leader", "mediator", "second"), "matters", 0, 0)
	for _, r := range cases {
		b.expect(r, "second")
		if now := b.MustRecord(r.ID); len(now.Steps) != len(r.Steps)+1 || now.State != r.State || !slices.Equal(now.Clocks, r.Clocks) {
			t.Error("more than the mediator changed")
		}
	}
	b.expectRow("leader", row, false)
	b.Verify()
}

func TestWorkOfALostRoleReachesTheSuperior(t *testing.T) {
	b := newStaffRoom(t)
	b.NewDispute("排水纠纷")
	b.shift(0)
	for _, who := range []string{"mediator", "duty"} {
		grants := []domain.Grant{{Role: domain.RoleStationOfficer, Organisation: fixture.Station}}
		if _, err := b.SetGrants(t.Context(), b.People["security"], b.People[who].User, grants); err != nil {
			t.Fatal(err)
		}
		b.expectRow("leader", "succession/"+b.UserID(who), true)
	}
}

func TestHandingOverGivesNoSightThatTheCallerLacks(t *testing.T) {
	b := newStaffRoom(t)
	b.Hire("stranger", domain.RoleMediator, fixture.Fengqiao)
	plain, restricted := b.NewCase(nil), b.NewCase(map[string]any{"restricted": "domestic_violence"})
	answer := b.hand("security", "mediator", "stranger")
	if b.expectCount(answer, "matters", 0, 1); answer.Holdings[0].Items[0].Title+answer.Holdings[0].Items[0].Record != "" {
		t.Errorf("an administrator sees %+v", answer.Holdings)
	}
	b.hand("security", "mediator", "stranger", 0, 1)
	b.Advance(time.Minute)
	b.expect(plain, "mediator")
	in := succession.SuccessionInput{From: b.UserID("mediator"), To: b.UserID("second")}
	if err := b.Try("second", "handOver", "", in, nil); !errors.Is(err, errs.ErrForbidden) {
		t.Errorf("a colleague takes the cases: %v", err)
	}
	b.expectCount(b.hand("leader", "mediator", "stranger"), "matters", 1, 1)
	b.hand("leader", "mediator", "second")
	b.expect(restricted, "second")
}

func TestAnAccusationIsNotBetrayedNorGivenToTheAccused(t *testing.T) {
	b := newStaffRoom(t)
	b.Hire("accused", domain.RoleDutyOfficer, fixture.Fengqiao)
	b.Hire("night", domain.RoleDutyOfficer, fixture.Fengqiao)
	preview := func() string {
		return string(apptest.Call[json.RawMessage](b.Box, "leader", "previewSuccession", "from="+b.UserID("duty"), nil))
	}
	before := preview()
	r := b.MustCreate("duty", "event", "", map[string]any{"title": "举报", "type": "01", "restricted": "informer", "accused": b.ids("accused")})
	if after := preview(); after != before {
		t.Errorf("the preview changed from %s to %s", before, after)
	}
	b.hand("leader", "duty", "night")
	b.Advance(time.Minute)
	b.expect(r, "duty")
	b.expectCount(b.hand("duty", "duty", "accused", 0, 1), "matters", 0, 1)
	b.hand("duty", "duty", "night", 0, 1)
	b.expect(r, "night")
	b.back("duty")
	b.expect(r, "duty")
	b.Hire("late", domain.RoleDutyOfficer, fixture.Fengqiao)
	desk := []string{"night", "late"}
	slices.SortFunc(desk, func(x, y string) int { return strings.Compare(b.UserID(x), b.UserID(y)) })
	b.expectCount(b.hand("leader", "duty", desk[1], 0, 1), "matters", 0, 0)
	b.Advance(time.Minute)
	b.expect(r, "duty", desk[0]) // The box picks by its own order, whoever the leader chose.
}

func TestWorkComesBackUnlessItWasEndedOrReassigned(t *testing.T) {
	b := newStaffRoom(t)
	kept, reassigned, joined, ended := b.NewDispute("甲"), b.NewDispute("乙"), b.NewDispute("丙"), b.NewDispute("丁")
	both := b.NewCase(map[string]any{"assigned": b.ids("mediator", "second")})
	b.hand("mediator", "mediator", "second", 0, 2)
	b.expectRow("second", "absence/", true)
	b.Take("second", b.MustRecord(reassigned.ID), "assign", matter.Input{Fields: map[string]any{"assigned": b.ids("third")}})
	b.Take("second", b.MustRecord(joined.ID), "assign", matter.Input{Fields: map[string]any{"assigned": b.ids("second", "third")}})
	b.Take("second", b.MustRecord(ended.ID), "withdraw", matter.Input{Inputs: map[string]any{"reason": "other"}, Note: "自行和解"})
	arrived := b.NewCase(nil)
	b.Stop()
	b.Start()
	b.Advance(2 * records.Day)
	b.expect(kept, "second")
	b.expect(arrived, "second")
	b.Advance(records.Day)
	b.expect(kept, "mediator")
	b.expect(arrived, "mediator")
	b.expect(reassigned, "third")
	b.expect(joined, "mediator", "third")
	b.expect(both, "mediator", "second")
	if got := status.Mediators(b.MustRecord(ended.ID)); !slices.Equal(got, b.ids("second")) {
		t.Error("the ended case is not credited to the stand-in")
	}
	b.expectRow("second", "absence/", false)
}

func TestChainsOfStandIns(t *testing.T) {
	for name, c := range map[string]struct {
		then       func(staffRoom)
		now, later string
	}{
		"the first returns":  {func(b staffRoom) { b.back("mediator") }, "mediator", "mediator"},
		"the second returns": {func(b staffRoom) { b.back("second") }, "second", "mediator"},
		"the first leaves":   {func(b staffRoom) { b.disable("mediator") }, "third", "third"},
		"the second leaves":  {func(b staffRoom) { b.hand("leader", "second", "third"); b.disable("second") }, "third", "mediator"},
		"the last leaves":    {func(b staffRoom) { b.disable("third") }, "mediator", "mediator"},
		"a circle": {func(b staffRoom) {
			b.expectCount(b.hand("third", "third", "mediator", 0, 2), "matters", 0, 1)
			b.expectRow("leader", "succession/", true)
		}, "mediator", "mediator"},
	} {
		t.Run(name, func(t *testing.T) {
			b := newStaffRoom(t)
			r := b.NewDispute("排水纠纷")
			b.hand("mediator", "mediator", "second", 0, 2)
			b.hand("second", "second", "third", 0, 2)
			b.expect(r, "third")
			c.then(b)
			b.Advance(time.Minute)
			b.expect(r, c.now)
			b.Advance(3 * records.Day)
			b.expect(r, c.later)
		})
	}
}

func TestAStandInGetsTheShiftsOfAnAbsence(t *testing.T) {
	b := newStaffRoom(t)
	b.Hire("deputy", domain.RoleLeader, fixture.Fengqiao)
	shifts := []*domain.Record{b.shift(0), b.shift(1), b.shift(2), b.shift(3)}
	b.expectCount(b.hand("leader", "leader", "duty", 1, 2), "shifts", 0, 2)
	b.expectCount(b.hand("leader", "leader", "deputy", 1, 2), "shifts", 2, 0)
	b.expectCount(b.hand("leader", "duty", "deputy", 2, 3), "shifts", 2, 0)
	b.Advance(5 * records.Day)
	for n, want := range [][2]string{{"leader", "duty"}, {"deputy", "duty"}, {"deputy", "deputy"}, {"leader", "deputy"}} {
		if b.expect(shifts[n], want[1]); b.MustRecord(shifts[n].ID).Text("leader") != b.UserID(want[0]) {
			t.Errorf("shift %d is not led by %s", n, want[0])
		}
	}
}

func TestADisabledOfficerIsNotOnDuty(t *testing.T) {
	b := newStaffRoom(t)
	b.StartShift("duty")
	shown := func() bool {
		return strings.Contains(string(apptest.Call[json.RawMessage](b.Box, "leader", "getSituation", "", nil)), b.UserID("duty"))
	}
	before := shown()
	if b.disable("duty"); !before || shown() {
		t.Errorf("on duty before: %t, and after: %t", before, shown())
	}
}

func TestAUnitsWorkReachesTheDeskWhileItsOnlyOfficerIsAway(t *testing.T) {
	b := newStaffRoom(t)
	r := b.MustCreate("duty", "event", "register", map[string]any{"title": "路灯不亮", "type": "01"})
	b.Take("duty", r, "dispatch", matter.Input{Inputs: map[string]any{"to": fixture.Station}})
	b.expectRow("duty", r.ID.String(), false)
	b.expectCount(b.hand("station", "station", "cadre", 0, 1), "tasks", 0, 1)
	b.expectRow("duty", r.ID.String(), true)
	b.expectCount(b.hand("station", "station", "leader", 0, 1), "tasks", 1, 0)
	b.expectRow("leader", r.ID.String(), true)
	b.back("station")
	b.expectRow("leader", r.ID.String(), false)
}

func TestOpenPagesHearOfAnAbsenceThatMovesNothing(t *testing.T) {
	b := newStaffRoom(t)
	expectHeard := func(what string, change func()) {
		t.Helper()
		b.RunUntilIdle()
		events, stop := b.Subscribe()
		change()
		stop()
		for some := range events {
			for _, e := range some {
				if e.Kind == records.KindCounty {
					return
				}
			}
		}
		t.Errorf("no page hears that it %s", what)
	}
	expectHeard("is entered", func() { b.hand("station", "station", "cadre", 1, 2) })
	b.Advance(time.Minute)
	expectHeard("begins", func() { b.Advance(records.Day) })
	expectHeard("is called off", func() { b.back("station") })
}

func TestAGridMovesWithItsTelephone(t *testing.T) {
	b := newStaffRoom(t)
	next := fixture.Account("next01", "接手人", domain.RoleGridMember, fixture.Village)
	next.Phone = "13900002222"
	b.People["next"] = fixture.Hire(t, b.Box.Box, next)
	r := b.MustCreate("duty", "grid_team", "", map[string]any{"title": "一网格", "grid": fixture.Village, "account": b.UserID("grid"),
		"phone": "13900001111", "ground": "office"})
	expect := func(who, phone string) {
		t.Helper()
		now := b.MustRecord(r.ID)
		if got, err := b.Lookup.PlainValues(now, "phone"); err != nil || got["phone"] != phone || now.Text("account") != b.UserID(who) {
			t.Errorf("want %s: %v %v", who, got, err)
		}
	}
	b.hand("cadre", "grid", "next", 0, 0)
	expect("next", next.Phone)
	b.Advance(records.Day)
	expect("grid", "13900001111")
}

func TestPastFiguresKeepTheirMediator(t *testing.T) {
	b := newStaffRoom(t)
	r := b.NewDispute("排水纠纷")
	b.FailDispute(r)
	b.Advance(time.Hour)
	b.hand("leader", "mediator", "second")
	b.expect(r, "second")
	if !slices.Equal(status.Mediators(b.MustRecord(r.ID)), b.ids("mediator")) {
		t.Error("the cover and the reward go to the successor")
	}
	query := "by=person&figure=" + figure.OfColumn("mediated") + "&from=" + b.day(0) + "&to=" + b.day(0)
	b.Advance(time.Hour)
	got := string(apptest.Call[json.RawMessage](b.Box, "leader", "getFigure", query, nil))
	if !strings.Contains(got, b.UserID("mediator")) || strings.Contains(got, b.UserID("second")) {
		t.Errorf("the case is counted as %s", got)
	}
}

func TestASuccessorDoesNotGetTheirOwnRequest(t *testing.T) {
	b := newStaffRoom(t)
	b.Hire("deputy", domain.RoleLeader, fixture.Fengqiao)
	r := b.MustCreate("duty", "event", "register", map[string]any{"title": "路灯不亮", "type": "01"})
	r = b.Take("duty", r, "dispatch", matter.Input{Inputs: map[string]any{"to": fixture.Station}})
	r = b.Take("station", r, "sign", matter.Input{})
	asked := map[string]any{"clock": "handle", "limit": "2wd", "reason": b.FirstCode("extend_reason")}
	b.Take("station", r, "ask_extension", matter.Input{Inputs: asked, Note: "等配件"})
	b.expectCount(b.hand("leader", "leader", "deputy", 0, 1), "approvals", 1, 0)
	answer := b.hand("leader", "leader", "station", 0, 1)
	if b.expectCount(answer, "approvals", 0, 1); !strings.Contains(answer.Holdings[0].Items[0].Stays, "自己的申请") {
		t.Errorf("the reason is missing: %+v", answer.Holdings)
	}
}
