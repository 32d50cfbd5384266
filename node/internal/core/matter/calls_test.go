package matter_test

import (
	"encoding/json"
	"errors"
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/api"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/marks"
	"github.com/fengqiao/fengqiao/node/internal/core/matter"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/lib/errs"
	"github.com/fengqiao/fengqiao/node/internal/testkit/apptest"
	"github.com/fengqiao/fengqiao/node/internal/testkit/fixture"
)

func addCall(b *apptest.Box, who string, lead *domain.Record, fields values) (api.AddedCall, *domain.Record) {
	b.T.Helper()
	added := apptest.Call[api.AddedCall](b, who, "addCall", "id="+lead.ID.String(), api.CallInput{Fields: fields})
	id, err := envelope.ParseRecordID(added.Call.ID)
	if err != nil {
		b.T.Fatal(err)
	}
	return added, b.MustRecord(id)
}

// shownTo returns the whole page of a matter as somebody reads it, or "" if they cannot open it.
func shownTo(b *apptest.Box, who string, r *domain.Record) string {
	b.T.Helper()
	page, err := b.View(b.People[who], r.ID)
	if errors.Is(err, errs.ErrNotFound) {
		return ""
	}
	text, failed := json.Marshal(page)
	if err = errors.Join(err, failed); err != nil {
		b.T.Fatal(err)
	}
	return string(text)
}

func TestSecondCallIsRegisteredAndMerged(t *testing.T) {
	t.Parallel()
	for _, who := range []string{"duty", "cadre"} { // The box merges for a cadre.
		b := apptest.New(t)
		lead := dispatched(b, fixture.Village, values{})
		added, call := addCall(b, who, lead, values{"content": "水进屋了", "urgency": "urgent", "reporter_name": "吕二"})
		lead = b.MustRecord(lead.ID)
		if call.Parent != lead.ID || call.Number == "" || !call.Has("reporter_name") || call.CreatedBy != b.People[who].User {
			t.Fatalf("%s: the call is %+v, %s", who, call, added.NotMerged)
		}
		if added.ID != lead.ID.String() || added.Calls != 2 || added.Urgency != "urgent" || (lead.Urged > 0) != (who == "duty") {
			t.Errorf("%s: the lead is %+v", who, added.RecordRow)
		}
		if page := shownTo(b, "cadre", lead); strings.Contains(page, "的补充：水进屋了") != (who == "cadre") || strings.Contains(page, "吕") {
			t.Errorf("%s: the unit reads %s", who, page)
		}
		if wording := pageOf(b, "duty", lead).Wording; !wording.Missing || !strings.Contains(wording.Text, "补充：水进屋了") {
			t.Errorf("%s: the desk is offered %+v", who, wording)
		}
		b.Take("duty", call, "unmerge_from", matter.Input{Note: "是另一处"})
		if calls := pageOf(b, "duty", lead).Calls; calls != 0 {
			t.Errorf("%s: after the separation the lead counts %d calls", who, calls)
		}
		b.Take("duty", b.MustRecord(call.ID), "amend",
			matter.Input{Fields: values{"restricted": "minor"}, Inputs: values{"reason": "supplement"}})
		if !pageOf(b, "duty", lead).Restricted {
			t.Errorf("%s: the lead keeps the words of a restricted call, and is open to all", who)
		}
	}
}

func TestCallAboutAPausedMatterStaysOnItsOwn(t *testing.T) {
	t.Parallel()
	b := apptest.New(t)
	lead := b.Take("leader", dispatched(b, fixture.Station, values{}), "suspend", matter.Input{Inputs: values{"reason": "other"}})
	if added, call := addCall(b, "duty", lead, values{"title": "还是没修"}); call.Merged() || added.NotMerged == "" || added.Calls != 0 {
		t.Errorf("the call is %s, and the desk reads %q", call.State, added.NotMerged)
	}
}

func TestSecondInformerHasARecordOfTheirOwn(t *testing.T) {
	t.Parallel()
	b := apptest.New(t)
	b.Hire("officer", domain.RolePetitionOfficer, fixture.Fengqiao)
	informer := func(name string) values {
		return values{"title": "检举收受回扣", "content": name + "亲眼所见", "channel": "visit", "class": "accusation",
			"accused": []string{b.UserID("leader")}, "petitioners/0/name": name}
	}
	lead := b.MustCreate("officer", "petition", "", informer("宣德福"))
	added, second := addCall(b, "officer", lead, informer("楼金花"))
	if second.Parent != lead.ID || second.Number == "" || !second.Has("petitioners/0/name") || added.Calls != 2 {
		t.Fatalf("the second informer has %+v, %s", second, added.NotMerged)
	}
	_, unmarked := addCall(b, "officer", lead, values{"content": "我也知道这件事"})
	if unmarked.Parent != lead.ID || unmarked.Text("class") != "accusation" {
		t.Errorf("a call about an accusation is %+v", unmarked)
	}
	if page := shownTo(b, "leader", lead) + shownTo(b, "leader", second) + shownTo(b, "leader", unmarked); page != "" {
		t.Errorf("the accused reads %s", page)
	}
}

// Release c2a23a44 wrote a call as a correction and a marked note.
func TestCallThatAnEarlierReleaseRecordedStillShows(t *testing.T) {
	t.Parallel()
	b := apptest.New(t)
	b.People["box"] = b.Ledger.OwnCaller()
	r := b.MustCreate("box", "event", "take_in", values{"title": "垃圾没人清", "type": "01", "source": "hotline"})
	r = b.Take("duty", b.Take("duty", r, "accept", matter.Input{}), "dispatch", to(fixture.Station))
	b.Take("duty", r, "amend", matter.Input{Fields: values{"people/0/name": "来电人", "people/0/phone": "13905750004"},
		Inputs: values{"reason": "supplement"}})
	if _, err := b.Matters.StepWith(t.Context(), b.People["duty"], r.ID, "note", "", matter.Input{Note: "又有来电：很臭"},
		marks.CalledAgain.Values()); err != nil {
		t.Fatal(err)
	}
	if path := "people/0/phone"; !pageOf(b, "station", r).Fields[path].Hidden || pageOf(b, "duty", r).Fields[path].V == nil {
		t.Error("the number is for the desk alone")
	}
	addCall(b, "duty", r, values{"title": "还没清", "reporter_phone": "13905750005"})
	if page := shownTo(b, "duty", r); !strings.Contains(page, "又有来电：很臭") || !strings.Contains(page, "第 3 次来电已记入") {
		t.Errorf("the desk reads %s", page)
	}
}

func TestMergeIsUndoneAfterClosingFromLevelFive(t *testing.T) {
	t.Parallel()
	for level, undone := range map[uint16]bool{4: false, 5: true} {
		spec := fixture.Township()
		spec.Level = level
		b := apptest.NewFrom(t, time.Date(2026, 3, 2, 9, 0, 0, 0, records.Local), spec)
		lead := dispatched(b, fixture.Station, values{})
		_, call := addCall(b, "duty", lead, values{"title": "下游桥边也有"})
		lead = b.Take("duty", b.Take("station", b.MustRecord(lead.ID), "resolve", repaired), "verify", matter.Input{})
		b.Take("duty", lead, "close", matter.Input{})
		page := pageOf(b, "duty", call)
		offered := slices.ContainsFunc(page.Actions, func(a api.Action) bool { return a.Step == "unmerge_from" && a.Allowed })
		if !offered || page.Clock != nil {
			t.Errorf("level %d: offered %t, with the deadline %+v", level, offered, page.Clock)
		}
		_, err := b.Step(t.Context(), b.People["duty"], call.ID, "unmerge_from", "", matter.Input{Note: "是另一处"})
		lead, call = b.MustRecord(lead.ID), b.MustRecord(call.ID)
		if undone && (err != nil || call.State != "reported" || len(lead.Children) > 0 || lead.State != "closed") ||
			!undone && (!strings.Contains(fmt.Sprint(err), "newer_rules") || !call.Merged()) {
			t.Errorf("level %d: the call is %s, the lead %s with %v: %v", level, call.State, lead.State, lead.Children, err)
		}
		b.Verify()
	}
}

func TestCallAfterTheCheckWaitsForAPerson(t *testing.T) {
	t.Parallel()
	b := apptest.New(t)
	r := b.Take("duty", b.Take("station", dispatched(b, fixture.Station, values{}), "resolve", repaired), "verify", matter.Input{})
	b.Advance(time.Hour)
	addCall(b, "duty", r, values{"title": "根本没来"})
	b.Advance(30 * 24 * time.Hour)
	if inbox := fmt.Sprint(apptest.Call[any](b, "duty", "getInbox", "", nil)); !strings.Contains(inbox, "step:reopen") {
		t.Errorf("the matter is %s, and the desk has %s", b.MustRecord(r.ID).State, inbox)
	}
}

func TestCallFormWarnsOfDanger(t *testing.T) {
	t.Parallel()
	b := apptest.New(t)
	for title, want := range map[string]bool{"小卖部门口两个人拿刀互砍，有人流血倒地": true, "路灯不亮": false} {
		if got, err := b.Similar(t.Context(), b.People["duty"], "event", values{"title": title}, ""); err != nil || got.Danger != want {
			t.Errorf("%s: %v, %v", title, got.Danger, err)
		}
	}
}

func TestARestrictedCallIsNotAddedToAMatterThatOthersRead(t *testing.T) {
	t.Parallel()
	b := apptest.New(t)
	b.Hire("night", domain.RoleDutyOfficer, fixture.Fengqiao)
	accusing := func(of ...string) values { return values{"restricted": "informer", "accused": of} }
	for _, c := range []struct {
		matter, call values
		added        bool
	}{
		{values{}, values{"restricted": "domestic_violence"}, false},
		{values{}, values{"restricted": "informer"}, false},
		{values{}, accusing(fixture.Station), false},
		{values{"restricted": "minor"}, values{"restricted": "informer"}, false},
		{values{"restricted": "minor"}, values{"restricted": "domestic_violence"}, true},
		{values{"restricted": "minor"}, values{}, true},
		{accusing(fixture.Station), values{}, true},
		{accusing(fixture.Station), accusing(fixture.Station), true},
		{accusing(fixture.Station), accusing(fixture.Village), true},
		{values{"restricted": "informer", "accused": []string{fixture.Station}, "assigned": []string{b.UserID("duty"), b.UserID("night")}},
			accusing(b.UserID("night")), false},
	} {
		c.matter["title"], c.matter["type"], c.call["title"], c.call["reporter_phone"] = "楼上吵架", "01", "又吵了", "13905750004"
		lead := b.MustCreate("duty", "event", "register", c.matter)
		added, call := addCall(b, "duty", lead, c.call)
		after := b.MustRecord(lead.ID)
		changed := len(records.AllEntries(after)) > len(records.AllEntries(lead))
		if call.Merged() != c.added || changed != c.added || (added.NotMerged == "") != c.added || call.Text("restricted") == "" {
			t.Errorf("%v into %v: %s, changed %t, %s", c.call, c.matter, call.State, changed, added.NotMerged)
		}
		if c.call["accused"] != nil && slices.ContainsFunc(pageOf(b, "duty", lead).Timeline, func(e api.TimelineEntry) bool {
			return e.Note != nil && strings.Contains(records.Text(e.Note.V), "又吵了")
		}) {
			t.Errorf("%v into %v: the informer's words were copied", c.call, c.matter)
		}
	}
}

func TestCallOnAWithheldReportHidesItsCallerToo(t *testing.T) {
	t.Parallel()
	b := apptest.New(t)
	lead, err := b.TakeIn(b.Ledger.SystemCaller(b.Organisation()), values{"title": "棋牌室噪音", "type": "01", "village": fixture.Village})
	if err != nil {
		t.Fatal(err)
	}
	b.Take("duty", b.Take("duty", lead, "accept", matter.Input{}), "dispatch", matter.Input{Inputs: values{"to": fixture.Village}})
	addCall(b, "duty", lead, values{"title": "何美娟反映夜里还在打牌", "reporter_name": "何美娟"})
	b.Take("duty", b.MustRecord(lead.ID), matter.StepReword, matter.Input{Wording: pageOf(b, "duty", lead).Wording.Text})
	page, err := b.View(b.People["cadre"], lead.ID)
	shown, failed := json.Marshal(page)
	if err != nil || failed != nil || strings.Contains(string(shown), "何美娟") || !strings.Contains(string(shown), "夜里还在打牌") {
		t.Errorf("the village reads %s: %v %v", shown, err, failed)
	}
}
