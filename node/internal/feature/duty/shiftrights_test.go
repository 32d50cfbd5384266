package duty_test

import (
	"encoding/json"
	"errors"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/api"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/intake"
	"github.com/fengqiao/fengqiao/node/internal/core/lookup"
	"github.com/fengqiao/fengqiao/node/internal/core/matter"
	"github.com/fengqiao/fengqiao/node/internal/core/policy"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/core/sessions"
	"github.com/fengqiao/fengqiao/node/internal/core/view"
	"github.com/fengqiao/fengqiao/node/internal/lib/errs"
	"github.com/fengqiao/fengqiao/node/internal/testkit/apptest"
	"github.com/fengqiao/fengqiao/node/internal/testkit/fixture"
)

func shiftFields(b *apptest.Box, who string, in time.Duration) map[string]any {
	start := b.Time.Millis() + in.Milliseconds()
	return map[string]any{"date": "2026-03-02", "slot": "night", "start": start, "end": start + 8*records.HourMilli,
		"leader": b.UserID("leader"), "assigned": []any{b.UserID(who)}}
}

// putOnRoster has the clerk plan a shift of eight hours.
func putOnRoster(b *apptest.Box, who string, in time.Duration) *domain.Record {
	b.T.Helper()
	shift := b.MustCreate("duty", records.KindShift, "", shiftFields(b, who, in))
	b.RunUntilIdle()
	atDesk(b, who)
	return shift
}

// atDesk gives a person their present rights, as each request does, and reports whether a shift lends them the desk.
func atDesk(b *apptest.Box, who string) bool {
	b.People[who] = b.Views.CallerOf(b.Ledger.Policy.Load().Accounts[b.People[who].User])
	return b.People[who].OnShift()
}

func asJSON(b *apptest.Box, v any, err error) string {
	b.T.Helper()
	text, unwritten := json.Marshal(v)
	fixture.Must(b.T, errors.Join(err, unwritten))
	return string(text)
}

func TestTheDeskComesAndGoesWithTheShiftInAnOpenSession(t *testing.T) {
	t.Parallel()
	b := apptest.New(t)
	session, err := b.System.People.SignIn(t.Context(), "station01", b.NewPassword("station01"), sessions.Origin{Address: "127.0.0.1"})
	fixture.Must(t, err)
	expect := func(when string, want bool) {
		t.Helper()
		_, c, err := b.System.People.Session(session.Token)
		if b.People["station"] = c; err != nil || policy.HasRole(c.Grants, domain.RoleDutyOfficer) != want {
			t.Fatalf("%s the roles are %v: %v", when, c.Grants, err)
		}
		told := b.System.People.DescribeSession(session, c.OffShift()).Grants
		if slices.ContainsFunc(told, func(g api.Grant) bool { return g.Role == domain.RoleDutyOfficer && g.Shift != "" && !g.ReadOnly }) != want {
			t.Fatalf("%s the pages are told the roles %v", when, told)
		}
	}
	shift := putOnRoster(b, "station", time.Hour)
	b.Advance(59 * time.Minute)
	expect("before the shift", false)
	b.Advance(time.Minute)
	expect("on the shift", true)

	shift = b.Take("station", shift, "go_on", matter.Input{})
	r := b.MustCreate("station", records.KindEvent, "register", map[string]any{"title": "路灯不亮", "type": "01"})
	r = b.Take("station", r, "dispatch", matter.Input{Inputs: map[string]any{"to": fixture.Village}})
	if e := records.LastStep(r, "dispatch"); e.Inputs["shift"] != shift.ID.String() || r.Reporter != fixture.Fengqiao {
		t.Fatalf("the history does not name the shift, or the call is not the desk's: %+v of %s", e, r.Reporter)
	}
	page, err := b.View(b.People["station"], r.ID)
	if err != nil || page.Undo == nil {
		t.Fatalf("no undo is offered: %v", err)
	}
	fixture.Must(t, b.Matters.Undo(t.Context(), b.People["station"], r.ID, lookup.Version(r)))

	b.Advance(8*time.Hour + 10*time.Minute)
	expect("while the handover is due", true)
	apptest.Call[api.Handover](b, "station", "getHandover", "id="+shift.ID.String(), nil)
	for _, alarm := range apptest.Call[api.AlarmList](b, "station", "listAlarms", "", nil).Items {
		id, err := envelope.ParseRecordID(alarm.ID)
		fixture.Must(t, err)
		b.Take("station", b.MustRecord(id), "acknowledge", matter.Input{})
	}
	b.Take("station", b.MustRecord(shift.ID), "hand_over", matter.Input{Fields: map[string]any{"equipment_ok": true, "summary": "一切正常",
		"open_items": int64(0), "open_alarms": int64(0)}})
	expect("once the handover is signed", false)

	shift = putOnRoster(b, "station", 0)
	b.Take("station", shift, "go_on", matter.Input{})
	b.Advance(8*time.Hour + 30*time.Minute)
	expect("half an hour after a shift that was never handed over", false)
	b.Verify()
}

func TestAShiftWidensNoOtherRight(t *testing.T) {
	t.Parallel()
	b := apptest.New(t)
	own := b.Take("station", withStation(b), "resolve", matter.Input{Fields: map[string]any{"result": "已修好"}})
	shift := putOnRoster(b, "station", 0)
	cadre := b.People["station"]
	_, planned := b.Create(t.Context(), cadre, records.KindShift, "", matter.Input{Fields: shiftFields(b, "grid", 0)})
	_, longer := b.Step(t.Context(), cadre, shift.ID, "amend", "", matter.Input{Fields: map[string]any{"end": shift.Int("end") + 1}})
	for what, err := range map[string]error{"planning": planned, "a longer shift": longer,
		"the portal's files": b.Try("station", "getWindow", "", nil, nil), "imports": b.Try("station", "listImports", "", nil, nil)} {
		if !errors.Is(err, errs.ErrForbidden) {
			t.Errorf("%s: %v", what, err)
		}
	}
	_, err := b.Step(t.Context(), cadre, own.ID, "verify", "", matter.Input{})
	if refusal, is := errors.AsType[*errs.InputError](err); !is || refusal.Fields[0].Code != "measured_by" {
		t.Errorf("verifying the own station's work: %v", err)
	}
	b.MustCreate("leader", records.KindShift, "", shiftFields(b, "leader", 0))
	if b.RunUntilIdle(); atDesk(b, "leader") {
		t.Error("a leader got the role by entering themselves")
	}
	roster := asJSON(b, apptest.Call[api.Roster](b, "leader", "getRoster", "", nil), nil)
	if !strings.Contains(roster, "当班时有值班员权限") {
		t.Errorf("the roster does not say who has the desk's rights: %s", roster)
	}
}

func TestTheRosterGetsThePlaceOfACryButNoReporterAndNoAccusation(t *testing.T) {
	t.Parallel()
	b := apptest.New(t)
	putOnRoster(b, "station", 0)
	report := func(content, place string) *domain.Record {
		r, err := b.TakeIn(b.Ledger.OwnCaller(), map[string]any{"title": content, "type": "01", "content": content, "place": place,
			"village": fixture.Village, "reporter_name": "何秀英", "reporter_phone": "13912345678"})
		fixture.Must(t, err)
		return r
	}
	ordinary, cry := report("邻居半夜放鞭炮", "东街"), report("救命，有人落水了", "石桥下游")
	held := report("举报村主任贪污修路款。救命，有人要跳楼了", "粮站楼顶")
	b.RunUntilIdle()
	cadre := b.People["station"]
	if _, err := b.View(cadre, held.ID); !errors.Is(err, errs.ErrNotFound) || !slices.Contains(b.Readers(held.ID), "duty") {
		t.Errorf("the held accusation: %v; its readers are %v", err, b.Readers(held.ID))
	}
	alarms, err := b.Alarms(cadre)
	heard := asJSON(b, alarms, err)
	page, err := b.View(cadre, cry.ID)
	cryPage := asJSON(b, page, err)
	if !strings.Contains(heard, "石桥下游") || !strings.Contains(heard, "粮站楼顶") || page.Fields["place"].Hidden {
		t.Errorf("a place is missing in %s or %s", heard, cryPage)
	}
	page, err = b.View(cadre, ordinary.ID)
	all := heard + cryPage + asJSON(b, page, err)
	for _, secret := range []string{"何秀英", "何*", "贪污"} {
		if strings.Contains(all, secret) {
			t.Errorf("%s is shown", secret)
		}
	}
	if phone := page.Fields["reporter_phone"]; !phone.Hidden || !phone.Revealable || page.Title != "邻居半夜放鞭炮" {
		t.Errorf("of an ordinary report the roster reads %q and %+v", page.Title, phone)
	}
	if !records.IsEmergency(b.Take("station", b.MustRecord(cry.ID), "accept", matter.Input{})) {
		t.Error("accepting the cry made no emergency of it")
	}
}

func TestAnEmergencyThatTheRosterRegistersRingsLikeTheClerks(t *testing.T) {
	t.Parallel()
	b := apptest.New(t)
	putOnRoster(b, "station", 0)
	r := b.MustCreate("station", records.KindEvent, "register",
		map[string]any{"title": "救命啊，有人拿刀砍人", "type": "01", "urgency": "emergency"})
	b.RunUntilIdle()
	for _, who := range []string{"station", "leader"} {
		alarms := apptest.Call[api.AlarmList](b, who, "listAlarms", "", nil).Items
		if !slices.ContainsFunc(alarms, func(a api.Alarm) bool { return a.Record == r.ID.String() && a.Level == 1 }) {
			t.Errorf("%s hears %+v", who, alarms)
		}
	}
}

func TestAShiftGivesNothingOnAMatterThatNamesItsHolder(t *testing.T) {
	t.Parallel()
	b := apptest.New(t)
	putOnRoster(b, "station", 0)
	cadre := b.People["station"]
	name := b.Lookup.StaffName(cadre.User)
	register := func(title, urgency string) *domain.Record {
		return b.MustCreate("duty", records.KindEvent, "register", map[string]any{"title": title, "type": "01", "urgency": urgency,
			"village": fixture.Village, "place": "粮站楼顶"})
	}
	named, other := register("低保被"+name+"压着，老人要跳楼", "emergency"), register("低保还没有到账", "normal")
	b.RunUntilIdle()
	if _, err := b.View(cadre, named.ID); !errors.Is(err, errs.ErrNotFound) {
		t.Errorf("the page: %v", err)
	}
	list, err := b.Views.Query(t.Context(), cadre, view.Query{Limit: 10})
	if err != nil || len(list.Items) != 1 || list.Items[0].Record.ID != other.ID {
		t.Errorf("the list has %d rows: %v", len(list.Items), err)
	}
	inbox := asJSON(b, apptest.Call[any](b, "station", "getInbox", "", nil), nil)
	if strings.Contains(inbox, named.ID.String()) || !strings.Contains(inbox, other.ID.String()) {
		t.Errorf("the inbox shows %s", inbox)
	}
	alarms, err := b.Alarms(cadre)
	heard := asJSON(b, alarms, err)
	if !strings.Contains(heard, "粮站楼顶") || !strings.Contains(heard, "带班领导") || strings.Contains(heard, "低保") {
		t.Errorf("the alarm says %s", heard)
	}

	// The person's own unit reads what it is sent, but the shift adds no step to that.
	b.Take("duty", b.MustRecord(named.ID), "dispatch", matter.Input{Inputs: map[string]any{"to": cadre.Grants[0].Organisation}})
	if _, err := b.Step(t.Context(), cadre, named.ID, "take_back", "", matter.Input{Note: "不用办"}); !errors.Is(err, errs.ErrForbidden) {
		t.Errorf("a step of the desk: %v", err)
	}
	b.Take("duty", b.MustRecord(other.ID), "amend",
		matter.Input{Fields: map[string]any{"content": "经办的是" + name}, Inputs: map[string]any{"reason": "typo"}})
	if _, err := b.View(cadre, other.ID); !errors.Is(err, errs.ErrNotFound) {
		t.Errorf("after a correction that names them: %v", err)
	}
}

func TestWhomAMatterMentionsCannotSilenceItsAlarm(t *testing.T) {
	t.Parallel()
	b := apptest.New(t)
	shift := putOnRoster(b, "station", 0)
	b.Take("station", shift, "go_on", matter.Input{})
	cadre := b.People["station"]
	alarmOf := func(r *domain.Record, who string) (api.Alarm, envelope.RecordID) {
		t.Helper()
		for _, a := range apptest.Call[api.AlarmList](b, who, "listAlarms", "", nil).Items {
			if id, err := envelope.ParseRecordID(a.ID); err == nil && b.MustRecord(id).Text("source") == r.ID.String() {
				return a, id
			}
		}
		t.Fatalf("%s hears no alarm of %s", who, r.Number)
		return api.Alarm{}, envelope.RecordID{}
	}
	register := func(title string) *domain.Record {
		r := b.MustCreate("duty", records.KindEvent, "register", map[string]any{"title": title, "type": "01", "urgency": "emergency"})
		b.RunUntilIdle()
		return r
	}
	for _, word := range []string{b.Ledger.Policy.Load().Name(cadre.Grants[0].Organisation), "所长"} {
		r := b.MustCreate("duty", records.KindEvent, "register", map[string]any{"title": "低保被" + word + "压着", "type": "01"})
		if _, err := b.View(cadre, r.ID); !errors.Is(err, errs.ErrNotFound) {
			t.Errorf("%s: the page: %v", word, err)
		}
	}
	last := register("低保被" + b.Lookup.StaffName(cadre.User) + "压着，老人要跳楼")
	a, id := alarmOf(last, "station")
	for step, in := range map[string]matter.Input{"acknowledge": {}, "clear": {Inputs: map[string]any{"reason": "handled"}}} {
		if _, err := b.Step(t.Context(), cadre, id, step, "", in); !errors.Is(err, errs.ErrForbidden) {
			t.Errorf("%s: %v", step, err)
		}
	}
	if !a.Recused || a.State != "raised" || a.Call == nil || a.Call.ID != b.UserID("leader") {
		t.Errorf("the alarm is %+v", a)
	}
	other, id := alarmOf(register("桥头有人落水，民警已在路上"), "station")
	if b.Take("station", b.MustRecord(id), "acknowledge", matter.Input{}); other.Recused {
		t.Error("the alarm of another matter is not offered")
	}

	// Acknowledging a flood leaves out a lesser alarm of such a matter, and what is left holds up no handover.
	lesser := matter.Alarm{Reason: records.UrgencyEmergency, Level: 3, Record: last.ID, Round: 7}
	fixture.Must(t, b.Matters.RaiseAlarm(t.Context(), lesser))
	fixture.Must(t, b.Matters.AcknowledgeAlarms(t.Context(), cadre, b.Time.Millis()))
	if state := b.MustRecord(lesser.ID()).State; state != "raised" {
		t.Errorf("the lesser alarm is %s", state)
	}
	b.Take("station", b.MustRecord(shift.ID), "hand_over", matter.Input{Fields: map[string]any{"equipment_ok": true, "summary": "已告知领导",
		"open_items": int64(0), "open_alarms": int64(0)}})
	b.Take("leader", b.MustRecord(lesser.ID()), "acknowledge", matter.Input{})
}

func TestAVillageCadreOnShiftSeesWhatHappensInTheirVillage(t *testing.T) {
	t.Parallel()
	b := apptest.New(t)
	b.Take("cadre", putOnRoster(b, "cadre", 0), "go_on", matter.Input{})
	for title, seen := range map[string]bool{"枫源村的路灯不亮": true, "村干部一直不来修路灯": false} {
		r := b.MustCreate("duty", records.KindEvent, "register", map[string]any{"title": title, "type": "01"})
		if _, err := b.View(b.People["cadre"], r.ID); seen != (err == nil) {
			t.Errorf("%s: %v", title, err)
		}
	}
}

func TestADemandForGiftsByAColleagueOrContactIsAnAccusation(t *testing.T) {
	t.Parallel()
	b := apptest.New(t)
	b.People["security"] = b.Admin(domain.RoleSecurityAdmin)
	apptest.Call[any](b, "security", "createAccount", "", api.AccountInput{Name: "徐芳", Phone: "13912340000", Contact: true,
		Grants: []api.GrantInput{{Role: domain.RoleVillageCadre, Organisation: fixture.Village}}})
	for text, want := range map[string]bool{
		"李家坞村张桂花说民政办徐芳办低保要她送两条烟，不送就拖着，求别让徐芳知道": true,

		"徐芳办低保要她送两瓶酒":    true,
		"低保的事求别让徐芳知道":    true,
		"徐芳收了材料，让她送户口本来": false,
		"张桂花问徐芳明天在不在":    false,
		"女婿上门，丈人要他送两瓶酒":  false,
	} {
		draft := api.ScreeningInput{Kind: records.KindEvent, New: true, Texts: []string{text}}
		asked, err := intake.Of(b.Matters).Questions(b.People["duty"], draft)
		if err != nil || (asked.Accusation != nil) != want {
			t.Errorf("%s: asked %v, want %v: %v", text, asked.Accusation != nil, want, err)
		}
	}
}

func TestEveryBoxFoldsAStepOfTheRosterOnceItsLevelIsInForce(t *testing.T) {
	t.Parallel()
	c, county, township, _ := apptest.NewCounty(t)
	r := township.ReportHere("路灯不亮")
	putOnRoster(township, "grid", 0)
	if _, err := township.Step(t.Context(), township.People["grid"], r.ID, "accept", "", matter.Input{}); !errors.Is(err, errs.ErrForbidden) {
		t.Fatalf("a step that an older box could not fold: %v", err)
	}
	township.ReportHere("井盖破损") // Their own role still serves.
	c.RaiseLevel()
	c.RunUntilIdle()
	township.Take("grid", township.MustRecord(r.ID), "accept", matter.Input{})
	c.Verify()
	if state := county.MustRecord(r.ID).State; state != "accepted" {
		t.Fatalf("the county has it %s", state)
	}
}
