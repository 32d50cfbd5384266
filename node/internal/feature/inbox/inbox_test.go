package inbox_test

import (
	"context"
	"errors"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/matter"
	"github.com/fengqiao/fengqiao/node/internal/core/view"
	"github.com/fengqiao/fengqiao/node/internal/feature/inbox"
	"github.com/fengqiao/fengqiao/node/internal/testkit/apptest"
	"github.com/fengqiao/fengqiao/node/internal/testkit/fixture"
)

func read(b *apptest.Box, who, query string) inbox.Inbox {
	b.T.Helper()
	return apptest.Call[inbox.Inbox](b, who, "getInbox", query, nil)
}

// expect checks in which group a person finds a record, and returns its row. The group "" means that it is no row.
func expect(b *apptest.Box, who string, r *domain.Record, want string) (row view.InboxRow) {
	b.T.Helper()
	got, list := "", read(b, who, "")
	for _, g := range list.Groups {
		if at := slices.IndexFunc(g.Rows, func(x view.InboxRow) bool { return strings.HasSuffix(x.Key, r.ID.String()) }); at >= 0 {
			got, row = g.ID, g.Rows[at]
		}
	}
	if got != want || len(list.Problems) > 0 {
		b.T.Fatalf("%s finds it in %q, want %q; problems: %v", who, got, want, list.Problems)
	}
	return row
}

func dispatch(b *apptest.Box, r *domain.Record) *domain.Record {
	b.T.Helper()
	if r.State == "reported" {
		r = b.Take("duty", r, "accept", matter.Input{})
	}
	return b.Take("duty", r, "dispatch", matter.Input{Inputs: map[string]any{"to": fixture.Station}, Wording: "请到现场处理"})
}

func until(day string, row view.InboxRow) inbox.InboxPutOff {
	return inbox.InboxPutOff{Until: day, Rows: []inbox.InboxSeen{{Key: row.Key, Stamp: row.Stamp}}}
}

func TestAMatterIsARowForWhoeverHasItsNextStep(t *testing.T) {
	t.Parallel()
	b := apptest.New(t)
	r := b.NewEvent("grid", "路灯不亮")
	expect(b, "duty", r, view.GroupDispatch)
	for _, who := range []string{"leader", "grid", "station", "mediator"} {
		expect(b, who, r, "")
	}
	r = dispatch(b, r)
	expect(b, "duty", r, "")
	expect(b, "station", r, view.GroupSign)
	r = b.Take("station", r, "sign", matter.Input{})
	expect(b, "station", r, view.GroupHandle)
	r = b.Take("station", r, "resolve", matter.Input{Fields: map[string]any{"result": "已修好"}})
	expect(b, "station", r, "")
	expect(b, "duty", r, view.GroupVerify)
	expect(b, "duty", b.Take("duty", r, "verify", matter.Input{}), "") // It closes by itself.
	expect(b, "duty", b.NewDispute("共墙纠纷"), "")
	b.Verify()
}

func TestASentEmergencyComesFirstUntilTheUnitArrives(t *testing.T) {
	t.Parallel()
	b := apptest.New(t)
	b.NewEvent("grid", "路灯不亮")
	r := dispatch(b, b.NewEmergency())
	row := expect(b, "duty", r, view.GroupSent)
	if first := read(b, "duty", "").Groups[0].ID; first != view.GroupSent {
		t.Errorf("the first group is %s", first)
	}
	b.ExpectRefusal("pinned", "duty", "putOffInboxRows", "", until("2026-03-03", row))
	expect(b, "leader", r, view.GroupSent)
	expect(b, "station", r, view.GroupEmergency)
	if delivered := expect(b, "duty", r, view.GroupSent); delivered.Progress == row.Progress {
		t.Errorf("the station's inbox did not count as delivery: %s", delivered.Progress)
	}
	r = b.Take("station", r, "sign", matter.Input{})
	expect(b, "duty", r, view.GroupSent)
	expect(b, "duty", b.Take("station", r, "arrive", matter.Input{}), "")
}

func TestALeaderApproves(t *testing.T) {
	t.Parallel()
	b := apptest.New(t)
	r := b.Take("station", dispatch(b, b.NewEvent("grid", "路灯不亮")), "sign", matter.Input{})
	r = b.Take("station", r, "ask_suspension", matter.Input{Inputs: map[string]any{"reason": b.FirstCode("suspend_reason")}})
	expect(b, "leader", r, view.GroupApprove)
	expect(b, "duty", r, "")
}

func TestAHandoverWaitsForTheOtherOfficer(t *testing.T) {
	t.Parallel()
	b := apptest.New(t)
	b.Hire("second", domain.RoleDutyOfficer, fixture.Fengqiao)
	shift := b.Take("duty", b.StartShift("duty"), "hand_over", matter.Input{Fields: map[string]any{"summary": "无异常", "equipment_ok": true}})
	expect(b, "second", shift, view.GroupDesk)
	expect(b, "duty", shift, "")
	expect(b, "leader", shift, "")
}

func TestAPutOffRowReturnsOnItsDayOrWithNews(t *testing.T) {
	t.Parallel()
	b := apptest.New(t)
	b.Hire("second", domain.RoleDutyOfficer, fixture.Fengqiao)
	r := b.NewEvent("grid", "路灯不亮")
	putOff := func(day, group string) view.InboxRow {
		t.Helper()
		row := expect(b, "duty", r, group)
		if err := b.Try("duty", "putOffInboxRows", "", until(day, row), nil); err != nil {
			t.Fatal(err)
		}
		return row
	}
	old := putOff("2026-03-04", view.GroupDispatch)
	expect(b, "second", r, view.GroupDispatch)
	putOff("", "put_off")
	putOff("2026-03-04", view.GroupDispatch)
	b.Take("second", r, "note", matter.Input{Note: "又来电话了"})
	b.ExpectRefusal("changed", "duty", "putOffInboxRows", "", until("2026-03-04", old))
	row := putOff("2026-03-04", view.GroupDispatch)
	for _, day := range []string{"2026-03-02", "2026-06-01", "2026-03-32", "明天"} {
		b.ExpectRefusal("out_of_range", "duty", "putOffInboxRows", "", until(day, row))
	}
	b.ExpectRefusal("changed", "mediator", "putOffInboxRows", "", until("2026-03-04", row))
	b.Time.Add(39*time.Hour - time.Minute)
	expect(b, "duty", r, "put_off")
	b.Time.Add(time.Minute)
	expect(b, "duty", r, view.GroupDispatch)
}

func TestStoredSampleOfPutOffRows(t *testing.T) {
	t.Parallel()
	b := apptest.New(t)
	r, user := b.NewEvent("grid", "路灯不亮"), b.People["duty"].User
	sample := `{"` + r.ID.String() + `":{"until":"2026-03-04","stamp":"/1/0"}}`
	if err := b.Ledger.Local.Put("inbox_put_off", user[:], []byte(sample), time.Time{}); err != nil {
		t.Fatal(err)
	}
	expect(b, "duty", r, "put_off")
}

func TestAGroupCountsTheRowsThatItDoesNotShow(t *testing.T) {
	t.Parallel()
	b := apptest.New(t)
	for range 25 {
		b.NewEvent("grid", "路灯不亮")
	}
	b.Time.Add(2 * time.Hour)
	expect(b, "duty", b.NewEvent("grid", "刚报的"), view.GroupDispatch) // It is due last, and shown because it is new.
	for query, shown := range map[string]int{"": 21, "expand=dispatch": 26} {
		if g := read(b, "duty", query).Groups[0]; g.Count != 26 || len(g.Rows) != shown {
			t.Errorf("%q: %d rows of %d", query, len(g.Rows), g.Count)
		}
	}
}

func TestAFailingSourceIsToldAndHidesNoOther(t *testing.T) {
	t.Parallel()
	b := apptest.New(t)
	b.NewEvent("grid", "路灯不亮")
	b.Views.ViewHooks.Inbox = slices.Insert(b.Views.ViewHooks.Inbox, 0, view.InboxSource{
		Title: domain.Text{ZH: "坏了的来源", EN: "Broken"}, Who: []string{domain.RoleDutyOfficer},
		Read: func(context.Context, *view.Viewer) ([]view.InboxRow, error) { return nil, errors.New("unreadable") },
	})
	if got := read(b, "duty", ""); len(got.Problems) != 1 || !strings.Contains(got.Problems[0], "坏了的来源") || len(got.Groups) != 1 {
		t.Errorf("%+v", got)
	}
	if got := read(b, "station", ""); len(got.Problems) != 0 {
		t.Errorf("a source was read for a role that it does not name: %v", got.Problems)
	}
}

func TestTheProposedUnitFollowsTheListOfResponsibilities(t *testing.T) {
	t.Parallel()
	b := apptest.New(t)
	r := b.NewEvent("grid", "路灯不亮")
	if to := expect(b, "duty", r, view.GroupDispatch).Action.To; to != fixture.Village {
		t.Fatalf("without a station for street lights, the shipped list proposes %q", to)
	}
	b.MustCreate("duty", "duty_item", "", object{"title": "路灯", "types": []any{"01"}, "words": "路灯", "lead": fixture.Station})
	if to := expect(b, "duty", r, view.GroupDispatch).Action.To; to != fixture.Station {
		t.Errorf("after the new entry the row proposes %q", to)
	}
}

func TestALongGroupAddsItsNewestRows(t *testing.T) {
	t.Parallel()
	b := apptest.New(t)
	var all []*domain.Record
	for range 45 {
		b.Time.Add(time.Second)
		all = append(all, b.NewEvent("grid", "路灯不亮"))
	}
	for place, group := range map[int]string{19: view.GroupDispatch, 20: "", 24: "", 25: view.GroupDispatch, 44: view.GroupDispatch} {
		expect(b, "duty", all[place], group)
	}
}

//test:long
func TestOldDeadlinesHideNoEmergency(t *testing.T) {
	t.Parallel()
	b := apptest.New(t)
	for range 2001 {
		b.NewEvent("duty", "停水")
	}
	b.Time.Add(30 * 24 * time.Hour)
	fire := b.NewEmergency()
	list := read(b, "duty", "")
	if len(list.Problems) != 1 {
		t.Errorf("the inbox does not say that it is incomplete: %v", list.Problems)
	}
	for _, g := range list.Groups {
		if slices.ContainsFunc(g.Rows, func(row view.InboxRow) bool { return row.Key == fire.ID.String() }) {
			return
		}
	}
	t.Error("the emergency is no row")
}
