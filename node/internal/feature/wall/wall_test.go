package wall_test

import (
	"context"
	"encoding/json"
	"errors"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/fengqiao/fengqiao/node/api"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/matter"
	"github.com/fengqiao/fengqiao/node/internal/core/policy"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/lib/errs"
	"github.com/fengqiao/fengqiao/node/internal/testkit/apptest"
	"github.com/fengqiao/fengqiao/node/internal/testkit/fixture"
)

// testWall is a snapshot with hands.
type testWall struct{ api.WallSnapshot }

func (w testWall) section(kind string) api.WallSection {
	return w.Sections[slices.IndexFunc(w.Sections, func(s api.WallSection) bool { return s.Kind == kind })]
}

func snapshot(b *apptest.Box) testWall { return wallOf(b, "") }

func wallOf(b *apptest.Box, organisation string) testWall {
	b.T.Helper()
	w, err := b.Features.Wall.Wall("zh", organisation)
	if err != nil {
		b.T.Fatal(err)
	}
	return testWall{w}
}

// TestWallFigures: the figures equal what was entered, and the snapshot
// holds neither text nor names.
func TestWallFigures(t *testing.T) {
	t.Parallel()
	b := apptest.New(t)
	duty, err := b.Create(
		context.Background(),
		b.People["leader"],
		records.KindShift,
		"",
		matter.Input{Fields: map[string]any{"date": "2026-03-02", "slot": "day",
			"start": b.Time.Millis() - int64(
				time.Hour/time.Millisecond,
			), "end": b.Time.Millis() + int64(8*time.Hour/time.Millisecond),
			"leader": b.People["leader"].User.String(), "assigned": []string{b.People["duty"].User.String()}, "phone": "0575-87000000"}},
	)
	if err != nil {
		t.Fatal(err)
	}
	for range 3 {
		b.NewEvent("cadre", "水渠盖板缺失")
	}
	b.Advance(time.Minute)
	r := b.NewEmergency()
	w := snapshot(b)
	event := w.section("event")
	for _, s := range []api.WallSection{w.Sections[0], event} {
		if s.Today != (api.WallToday{Reported: 4, Open: 4}) || s.Open[fixture.Village] != 4 {
			t.Errorf("%s today: %+v, %v", s.Title, s.Today, s.Open)
		}
		if last := s.Trend[len(s.Trend)-1]; len(s.Trend) != 30 || last.Reported != 4 || last.Date != "03-02" {
			t.Errorf("%s: the trend ends with %+v", s.Title, last)
		}
	}
	if len(event.Types) != 1 || event.Types[0].Count != 4 || len(w.Live) != 4 || w.Live[0].ID != r.ID.String() ||
		w.Live[0].VillageName != "枫源村" {
		t.Errorf("types %+v live %+v", event.Types, w.Live)
	}
	if len(w.Places) != 1 || *w.Places[0].Open != 4 || *w.Places[0].Reported != 4 || w.Places[0].Overdue != nil {
		t.Errorf("villages: %+v", w.Places)
	}
	if w.Incident == nil || w.Incident.ID != r.ID.String() || len(w.Incident.Steps) != 1 {
		t.Errorf("incident: %+v", w.Incident)
	}
	if w.Duty.Leader != "测**" || len(w.Duty.Staff) != 1 || w.Duty.Staff[0] != "测**" {
		t.Errorf("duty of %s: %+v", duty.ID, w.Duty)
	}
	rings, err := b.Alarms(b.People["leader"])
	if err != nil {
		t.Fatal(err)
	}
	late := r.CreatedAt + 2*time.Minute.Milliseconds()
	if here, there := rings.Items[0].Call, w.Alarms[0].Call; here == nil || here.ID != b.People["leader"].User.String() || here.At < late ||
		there == nil ||
		*there != (api.Call{Name: "测**", At: here.At}) {
		t.Errorf("after two minutes the leader on duty is called: %+v %+v", here, there)
	}
	if room, err := b.Features.Wall.InRoom(); err != nil || room.Alarms[0].Call.Name != rings.Items[0].Call.Name {
		t.Errorf("the command room's wall masks whom to telephone: %+v, %v", room.Alarms, err)
	}
	body, err := json.Marshal(w)
	if err != nil {
		t.Fatal(err)
	}
	for _, personal := range []string{"起火", "盖板", "张建国", "138", "测试", "0575"} {
		if strings.Contains(string(body), personal) {
			t.Errorf("%q stands on the wall: %s", personal, body)
		}
	}
	b.Advance(40 * 24 * time.Hour)
	if w = snapshot(b); w.Sections[0].Today != (api.WallToday{Open: 4, Overdue: 4}) || len(w.Sections[0].Overdue) != 4 ||
		w.Sections[0].Overdue[0].DueAt >= w.AsOf ||
		len(w.section("event").Types) != 0 {
		t.Errorf("forty days later: %+v", w.Sections[0])
	}
}

// TestWallAlarm: raised with its place, silent once somebody acknowledged
// it; a restricted matter is neither named nor placed.
func TestWallAlarm(t *testing.T) {
	t.Parallel()
	b := apptest.New(t)
	r := b.NewEmergency()
	w := snapshot(b)
	if len(w.Alarms) != 1 || w.AlarmsRaised != 1 || w.Alarms[0].Level != 1 || w.Alarms[0].VillageName != "枫源村" ||
		w.Alarms[0].TypeText == "" {
		t.Fatalf("%+v", w.Alarms)
	}
	b.Take(
		"duty",
		r,
		"accept",
		matter.Input{
			Fields: map[string]any{
				"restricted": "minor",
				"line":       b.FirstCode("business_line"),
				"grade":      b.FirstCode("event_grade"),
			},
		},
	)
	if w = snapshot(b); len(w.Live) != 0 || w.Alarms[0].VillageName != "" || w.Alarms[0].TypeText != "" {
		t.Errorf("restricted: %+v %+v", w.Live, w.Alarms)
	}
	alarm, err := b.Ledger.Record(matter.Alarm{Reason: "emergency", Record: r.ID}.ID())
	if err != nil {
		t.Fatal(err)
	}
	b.Take("duty", alarm, "acknowledge", matter.Input{})
	if w = snapshot(b); len(w.Alarms) != 0 || w.AlarmsRaised != 0 || w.AlarmsTaken != 1 {
		t.Errorf("acknowledged: %+v", w)
	}
}

const outlines = `{"type":"FeatureCollection","features":[{"type":"Feature","properties":{"name":"枫源村","contact":"张建国"},
"geometry":{"type":"Polygon","coordinates":[[[120.4,29.8],[120.41,29.8],[120.41,29.81],[120.4,29.8]]]}}]}`

func TestOutlines(t *testing.T) {
	t.Parallel()
	b := apptest.New(t)
	ctx := context.Background()
	admin := policy.Caller{
		Subject: domain.Subject{Grants: []domain.Grant{{Role: domain.RoleSystemAdmin, Organisation: fixture.Fengqiao}}},
		Lang:    "zh",
		Key:     "one-key-for-all",
	}
	admin.User, _ = b.System.People.AccountByName(domain.RoleSystemAdmin)
	if _, err := b.Features.Wall.WallOutlines(); !errors.Is(err, errs.ErrNotFound) || snapshot(b).Outline != "" {
		t.Fatalf("outlines of nobody: %v", err)
	}
	var wrong *errs.InputError
	if _, err := b.Features.Wall.ImportOutlines(ctx, admin, []byte(strings.ReplaceAll(outlines, "枫源村", "店口镇"))); !errors.As(err, &wrong) ||
		wrong.Fields[0].Code != "unknown_area" {
		t.Fatalf("another township's outline: %v", err)
	}
	if _, err := b.Features.Wall.ImportOutlines(ctx, b.People["duty"], []byte(outlines)); !errors.Is(err, errs.ErrForbidden) {
		t.Fatalf("a duty officer imported: %v", err)
	}
	first, err := b.Features.Wall.ImportOutlines(ctx, admin, []byte(outlines))
	if err != nil || first.Areas != 1 || len(first.Missing) != 0 || first.ImportedBy != "管理员" || first.Version == "" {
		t.Fatalf("%+v %v", first, err)
	}
	again, err := b.Features.Wall.ImportOutlines(ctx, admin, []byte(strings.ReplaceAll(outlines, "120.41", "120.42")))
	if err != nil || again.Version == first.Version || snapshot(b).Outline != again.Version {
		t.Fatalf("%+v %v", again, err)
	}
	b.Stop()
	b.Start()
	body, err := b.Features.Wall.WallOutlines()
	if err != nil || !strings.Contains(string(body), "120.42") || !strings.Contains(string(body), fixture.Village) ||
		strings.Contains(string(body), "张建国") {
		t.Fatalf("after a restart: %s %v", body, err)
	}
	if err := b.Features.Wall.RemoveOutlines(ctx, admin); err != nil {
		t.Fatal(err)
	}
	if err := b.Features.Wall.RemoveOutlines(ctx, admin); !errors.Is(err, errs.ErrNotFound) || snapshot(b).Outline != "" {
		t.Fatalf("removed twice: %v", err)
	}
	if back, err := b.Features.Wall.ImportOutlines(ctx, admin, []byte(outlines)); err != nil || snapshot(b).Outline != back.Version {
		t.Fatalf("imported after removing: %v", err)
	}
	b.Verify()
}

func TestAShiftHandedOverEarlyLeavesTheRoster(t *testing.T) {
	t.Parallel()
	b := apptest.New(t)
	b.Hire("colleague", domain.RoleDutyOfficer, fixture.Fengqiao)
	shift := b.StartShift("duty")
	end := shift.Int("end")
	_, err := b.Create(t.Context(), b.People["leader"], records.KindShift, "", matter.Input{Fields: map[string]any{
		"date": "2026-03-02", "slot": "night", "start": end, "end": end + 8*time.Hour.Milliseconds(),
		"leader": b.UserID("leader"), "assigned": []string{b.UserID("colleague")}}})
	if err != nil {
		t.Fatal(err)
	}
	shift = b.Take("duty", shift, records.StepHandOver,
		matter.Input{Fields: map[string]any{"open_items": int64(0), "open_alarms": int64(0), "equipment_ok": true, "summary": "无事"}})
	if w := snapshot(b); len(w.Roster) != 2 || w.Duty.End != end {
		t.Errorf("before the colleague signs: on duty %+v, roster %+v", w.Duty, w.Roster)
	}
	b.Take("colleague", shift, records.StepTakeOver, matter.Input{Inputs: map[string]any{"equipment_ok": true}})
	if w := snapshot(b); len(w.Roster) != 1 || w.Roster[0].Start != end || w.Duty.Start != end {
		t.Errorf("afterwards: on duty %+v, roster %+v", w.Duty, w.Roster)
	}
}
