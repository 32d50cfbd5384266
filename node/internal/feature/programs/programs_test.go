package programs_test

import (
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"maps"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/api"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/matter"
	"github.com/fengqiao/fengqiao/node/internal/core/policy"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/feature/programs"
	"github.com/fengqiao/fengqiao/node/internal/lib/errs"
	"github.com/fengqiao/fengqiao/node/internal/testkit/apptest"
	"github.com/fengqiao/fengqiao/node/internal/testkit/fixture"
)

type values = map[string]any

// program is a connected system with its key.
type program struct {
	box     *apptest.Box
	ID, Key string
}

func issue(b *apptest.Box, settings values) program {
	b.T.Helper()
	b.People["admin"] = b.Admin(domain.RoleSystemAdmin)
	all := values{"name": "网格小程序", "pace": 6000, "until": "2027-01-01", "may": []string{"read_matters", "write_matters"},
		"kinds": []string{"event", "mediation", "petition"}}
	maps.Copy(all, settings)
	p := apptest.Call[program](b, "admin", "createSystem", "", all)
	p.box = b
	return p
}

func (p program) approved() program {
	p.box.T.Helper()
	for _, s := range apptest.Call[struct {
		Items []struct{ ID, Version string }
	}](p.box, "leader", "listSystems", "", nil).Items {
		if s.ID == p.ID {
			apptest.Call[any](p.box, "leader", "approveSystem", "id="+p.ID, values{"agreed": true, "seen": s.Version})
		}
	}
	return p
}

func (p program) try(operation, query string, in, out any) error {
	return p.box.Try("", operation, "credential="+p.Key+"&"+query, in, out)
}

func call[Out any](p program, operation, query string, in any) Out {
	p.box.T.Helper()
	return apptest.Call[Out](p.box, "", operation, "credential="+p.Key+"&"+query, in)
}

func (p program) create(kind string, fields values) *domain.Record {
	p.box.T.Helper()
	id, err := envelope.ParseRecordID(call[programs.MatterReceipt](p, "createMatter", "", values{"kind": kind, "fields": fields}).ID)
	if err != nil {
		p.box.T.Fatal(err)
	}
	return p.box.MustRecord(id)
}

func (p program) get(r *domain.Record) programs.Matter {
	p.box.T.Helper()
	return call[programs.Matter](p, "getMatter", "id="+r.ID.String(), nil)
}

func (p program) cannotRead(r *domain.Record) {
	p.box.T.Helper()
	if err := p.try("getMatter", "id="+r.ID.String(), nil, nil); !errors.Is(err, errs.ErrNotFound) {
		p.box.T.Errorf("reading %s gives %v, want not found", r.Number, err)
	}
	if all := call[json.RawMessage](p, "followMatters", "limit=200", nil); strings.Contains(string(all), r.ID.String()) {
		p.box.T.Errorf("%s is listed: %s", r.Number, all)
	}
}

func TestKeyNeedsALeaderAndEndsWhenRevokedOrExpired(t *testing.T) {
	t.Parallel()
	b := apptest.New(t)
	lamp := values{"kind": "event", "fields": values{"title": "路灯不亮", "type": "01"}}
	refused := func(p program, code, operation string, in any) {
		t.Helper()
		b.ExpectRefusal(code, "", operation, "credential="+p.Key, in)
	}
	writer := issue(b, nil)
	refused(writer, "not_approved", "createMatter", lamp)
	refused(writer, "not_approved", "followMatters", nil)
	writer.approved().create("event", values{"title": "路灯不亮", "type": "01"})

	reader := issue(b, values{"name": "只读", "may": []string{"read_matters"}}).approved()
	refused(reader, "key_not_for", "createMatter", lamp)
	feed := issue(b, values{"name": "数据集", "may": []string{"datasets"}, "sets": []string{"events"}}).approved()
	refused(feed, "key_not_for", "followMatters", nil)
	refused(writer, "key_not_for", "fetchOutbox", nil)

	apptest.Call[any](b, "admin", "changeSystem", "id="+reader.ID, values{"name": "只读", "pace": 600, "until": "2027-01-01",
		"may": []string{"read_matters", "write_matters"}, "kinds": []string{"event", "mediation", "petition"}})
	refused(reader, "not_approved", "followMatters", nil)
	apptest.Call[any](b, "duty", "revokeSystemKey", "id="+reader.ID, nil)
	refused(reader, "key_revoked", "followMatters", nil)
	b.Time.Add(400 * 24 * time.Hour)
	refused(writer, "key_over", "followMatters", nil)
}

func TestRepeatedRequestsCountOnce(t *testing.T) {
	t.Parallel()
	b := apptest.New(t)
	p, other := issue(b, nil).approved(), issue(b, values{"name": "另一个"}).approved()
	send := func(p program, key, operation, id string, in, out any) error {
		return b.Call(context.Background(), policy.Caller{Key: key}, operation, map[string]string{"credential": p.Key, "id": id}, in, out)
	}
	event := func(title string) values {
		return values{"kind": "event", "fields": values{"title": title, "type": "01"}}
	}
	create := func(p program, title string) string {
		t.Helper()
		var out programs.MatterReceipt
		if err := send(p, "request-1", "createMatter", "", event(title), &out); err != nil {
			t.Fatal(err)
		}
		return out.ID
	}
	first := create(p, "路灯不亮")
	b.Stop()
	b.Start()
	if again, others := create(p, "路灯不亮"), create(other, "路灯不亮"); again != first || others == first {
		t.Errorf("the first is %s, its repetition %s, and another program's %s", first, again, others)
	}
	if err := send(p, "request-1", "createMatter", "", event("水管漏水"), nil); !errors.Is(err, errs.ErrKeyReused) {
		t.Errorf("another matter under the same key gives %v", err)
	}
	for range 2 {
		if err := send(p, "request-2", "addMatterNote", first, values{"text": "又坏了两盏"}, nil); err != nil {
			t.Fatal(err)
		}
	}
	id, err := envelope.ParseRecordID(first)
	if err != nil {
		t.Fatal(err)
	}
	page, err := b.View(b.People["duty"], id)
	var history []string
	for _, e := range page.Timeline {
		history = append(history, e.Actor.Name+" "+records.Text(cmp.Or(e.Note, &api.Value{}).V))
	}
	if slices.Sort(history); err != nil || !slices.Equal(history, []string{"本机 网格小程序：\n又坏了两盏", "网格小程序 "}) {
		t.Errorf("the history is %q: %v", history, err)
	}
	b.Advance(100 * 24 * time.Hour)
	if late := create(p, "路灯不亮"); late != first {
		t.Errorf("a repetition after 100 days gives %s, want %s", late, first)
	}
}

func TestAKeyReadsTheWordingAndTheCheckedAnswer(t *testing.T) {
	t.Parallel()
	b := apptest.New(t)
	p := issue(b, nil).approved()
	r := b.MustCreate("duty", "event", "register", values{"title": "张建国家门口积水", "type": "01", "village": fixture.Village,
		"content": "张建国来电，电话13800001234", "place": "枫源村12号", "reporter_name": "张建国", "reporter_phone": "13800001234"})
	if m := p.get(r); m.Title != "枫源村 排水排污" || m.Content != "" || m.Fields["type"] != "01" {
		t.Errorf("without a wording: %+v", m)
	}
	r = b.Take("duty", r, "dispatch", matter.Input{Inputs: values{"to": fixture.Village}, Wording: "村口积水\n请疏通"})
	r = b.Take("duty", r, "resolve", matter.Input{Fields: values{"result": "通了，是他自己堵的"}, Answer: new("已为张建国疏通，13800001234")})
	if m := p.get(r); m.Title != "村口积水" || m.Content != "村口积水\n请疏通" || m.Result != "" {
		t.Errorf("before the result is checked: %+v", m)
	}
	r = b.Take("duty", r, "verify", matter.Input{})
	if m := p.get(r); m.Result != "已为当事人疏通，***" || !m.Done {
		t.Errorf("after the check: %+v", m)
	}
	whole := string(call[json.RawMessage](p, "getMatter", "id="+r.ID.String(), nil))
	for _, private := range []string{"张", "138*", "12号", "自己堵"} {
		if strings.Contains(whole, private) {
			t.Errorf("%s is in %s", private, whole)
		}
	}
}

func TestOnlyTheAuthorReadsItsWordsAndReporter(t *testing.T) {
	t.Parallel()
	b := apptest.New(t)
	author, other := issue(b, nil).approved(), issue(b, values{"name": "另一个"}).approved()
	r := author.create("event", values{"title": "路灯不亮", "type": "01", "reporter_phone": "13800001234"})
	r = b.Take("duty", r, "amend", matter.Input{Inputs: values{"reason": "typo"},
		Fields: values{"title": "王家的路灯坏了", "content": "王家门口", "reporter_name": "张建国", "reporter_phone": "13900005678"}})
	r = b.Take("duty", r, "accept", matter.Input{})
	if m := author.get(r); m.Title != "路灯不亮" || m.Content != "" || m.Fields["reporter_phone"] != "138****1234" ||
		m.Fields["reporter_name"] != nil {
		t.Errorf("after a correction by the desk, its author reads %+v", m)
	}
	if m := other.get(r); m.Title != "路灯" || m.Content != "" || m.Fields["reporter_phone"] != nil {
		t.Errorf("another key reads %+v", m)
	}
	b.Take("duty", r, "dispatch", matter.Input{Inputs: values{"to": fixture.Village}, Wording: "有路灯损坏"})
	if m := other.get(r); m.Title != "有路灯损坏" || m.Content != "有路灯损坏" || author.get(r).Title != "路灯不亮" {
		t.Errorf("after the desk has worded it, another key reads %+v", m)
	}
}

func TestResultIsTheAnswerForOutsiders(t *testing.T) {
	t.Parallel()
	b := apptest.New(t)
	author, other := issue(b, nil).approved(), issue(b, values{"name": "另一个"}).approved()
	for _, answer := range []string{"已修好", ""} {
		r := b.Take("duty", author.create("event", values{"title": "路灯不亮", "type": "01"}), "accept", matter.Input{})
		r = b.Take("duty", r, "resolve", matter.Input{Fields: values{"result": "已修好。施工队偷工，已扣款"}, Answer: &answer})
		r = b.Take("duty", r, "verify", matter.Input{})
		if own, foreign := author.get(r), other.get(r); own.Result != answer || foreign.Result != answer || !own.Done {
			t.Errorf("with the answer %q its author reads %+v, and another key %+v", answer, own, foreign)
		}
	}
	dispute := b.NewDispute("排水纠纷")
	going := other.get(dispute).Done
	if b.FailDispute(dispute); going || !other.get(dispute).Done {
		t.Errorf("a case is done while it goes on: %t; after it has failed: %+v", going, other.get(dispute))
	}
}

func TestRestrictedMattersAndOtherKindsAreNotThere(t *testing.T) {
	t.Parallel()
	b := apptest.New(t)
	p := issue(b, values{"kinds": []string{"event"}}).approved()
	p.cannotRead(b.MustCreate("duty", "event", "register", values{"title": "孩子无人照看", "type": "01", "restricted": "minor"}))
	p.cannotRead(b.NewDispute("排水纠纷"))
	accusation := p.create("event", values{"title": "举报", "type": "01", "content": "举报村主任贪污低保款"})
	p.cannotRead(accusation)
	call[any](p, "addMatterNote", "id="+accusation.ID.String(), values{"text": "补充一点"})

	later := b.MustCreate("duty", "event", "report", values{"title": "邻居吵闹", "type": "01"})
	later = b.Take("duty", later, "reword", matter.Input{Wording: "夜里有噪音"})
	p.get(later)
	b.Take("duty", later, "amend", matter.Input{Fields: values{"restricted": "minor"}, Inputs: values{"reason": "typo"}})
	p.cannotRead(later)
	if err := p.try("addMatterNote", "id="+later.ID.String(), values{"text": "补充"}, nil); !errors.Is(err, errs.ErrNotFound) {
		t.Errorf("a note on a restricted matter of somebody else gives %v", err)
	}
	page, err := b.View(b.People["leader"], later.ID)
	if text, failed := json.Marshal(page); errors.Join(err, failed) != nil || !strings.Contains(string(text), "“网格小程序”凭密钥读取过此件") {
		t.Errorf("the page does not say who has a copy: %s %v %v", text, err, failed)
	}
}

func TestMergedAndHandedOverMattersCanBeFollowed(t *testing.T) {
	t.Parallel()
	county, _, here, there := apptest.NewCounty(t)
	county.RaiseLevel()
	p, theirs := issue(here, nil).approved(), issue(there, nil).approved()
	lamp := values{"title": "路灯不亮", "type": "01"}
	first, second := p.create("event", lamp), p.create("event", lamp)
	here.Take("duty", second, "merge_into", matter.Input{Inputs: values{"record": first.ID.String(), "reason": "same_matter"}})
	if m := p.get(second); m.State != "merged" || m.Done || m.ContinuedIn != first.ID.String() {
		t.Errorf("the duplicate is %+v", m)
	}
	moved := here.MustCreate("duty", "event", "report", lamp)
	county.HandOver(here, there, moved)
	theirs.cannotRead(first)
	if m := p.get(moved); m.State != "accepted" || m.Number == "" || m.Title != "" || len(m.Fields) > 0 {
		t.Errorf("the township that handed it over reads %+v", m)
	}
	if m := theirs.get(moved); m.Title != "路灯" || m.Fields["type"] != "01" {
		t.Errorf("the township that took it reads %+v", m)
	}
}

func TestErasedMatterComesWithoutTexts(t *testing.T) {
	t.Parallel()
	b := apptest.New(t)
	p := issue(b, nil).approved()
	r := p.create("event", values{"title": "路灯不亮", "type": "01", "reporter_phone": "13800001234"})
	cursor := call[programs.MatterChanges](p, "followMatters", "", nil).Cursor
	b.EraseNow(b.Take("duty", r, "file_only", matter.Input{}))
	got := call[programs.MatterChanges](p, "followMatters", "after="+cursor, nil).Items
	if len(got) != 1 || !got[0].Erased || got[0].Title != "" || len(got[0].Fields) > 0 {
		t.Errorf("after the erasure the feed has %+v", got)
	}
}

func TestEachKindIsCreatedAndWrongValuesAreNamed(t *testing.T) {
	t.Parallel()
	b := apptest.New(t)
	b.HirePetitionOfficer()
	p := issue(b, nil).approved()
	dispute := values{"title": "排水纠纷", "type": "0201", "source": "application", "facts": "两家为排水沟争执",
		"parties/0/name": "张建国", "parties/0/role": "applicant"}
	r := p.create("mediation", dispute)
	if r.State != "registered" || r.Text("committee") != fixture.Committee || p.get(r).Content != "两家为排水沟争执" {
		t.Errorf("the case is %s at %s: %+v", r.State, r.Text("committee"), p.get(r))
	}
	petition := values{"title": "补偿款", "channel": "web", "class": "claim", "content": "补偿款没有到位", "petitioners/0/name": "张建国"}
	if r := p.create("petition", petition); r.State != "received" {
		t.Errorf("the petition is %s", r.State)
	}
	dispute["facts"] = "对方拿刀要杀人，快来救命"
	if r := p.create("mediation", dispute); r.Definition.ID != "event" || b.RaisedAlarms("danger") != 1 {
		t.Errorf("a dispute that cries for help became %s, with %d alarms", r.Definition.ID, b.RaisedAlarms("danger"))
	}
	for want, fields := range map[string]values{
		"title: required":         {"type": "01"},
		"people/0/name: required": {"title": "路灯", "type": "01", "people/0/phone": "13800001234"},
		"urgency: not_text":       {"title": "路灯", "type": "01", "urgency": 1},
		"occurred_at: bad_time":   {"title": "路灯", "type": "01", "occurred_at": int64(1772000000)},
		"type: unknown_code":      {"title": "路灯", "type": "77"},
		"titel: unknown_field":    {"title": "路灯", "type": "01", "titel": "路灯"},
		"assigned: not_by_key":    {"title": "路灯", "type": "01", "assigned": []string{b.UserID("duty")}},
		"result: not_by_key":      {"title": "路灯", "type": "01", "result": "已修好"},
	} {
		b.ExpectRefusal(want, "", "createMatter", "credential="+p.Key, values{"kind": "event", "fields": fields})
	}
	for member, value := range map[string]string{"kind": "events", "state": "open", "village": "枫源村"} {
		b.ExpectRefusal(member+": unknown_code", "", "findMatters", "credential="+p.Key, values{"q": "路灯", member: value})
	}
	if n := b.RaisedAlarms("input_refused"); n != 1 {
		t.Errorf("%d alarms tell of the refused matters, want 1", n)
	}
}

func TestFollowingMissesNothingAndRepeatsNothing(t *testing.T) {
	t.Parallel()
	b := apptest.New(t)
	p := issue(b, nil).approved()
	var want, got []string
	for _, title := range []string{"一", "二", "三", "四", "五"} {
		want = append(want, b.NewEvent("duty", title).ID.String())
	}
	page := programs.MatterChanges{More: true}
	for page.More {
		page = call[programs.MatterChanges](p, "followMatters", "limit=2&after="+page.Cursor, nil)
		for _, m := range page.Items {
			got = append(got, m.ID)
		}
	}
	if !slices.Equal(got, want) {
		t.Errorf("the pages have %v, want %v", got, want)
	}
	if again := call[programs.MatterChanges](p, "followMatters", "after=otherstore.999999", nil); len(again.Items) != len(want) {
		t.Errorf("the cursor of another store gives %d matters, want all %d", len(again.Items), len(want))
	}
	b.ExpectRefusal("after: invalid", "", "followMatters", "after=yesterday&credential="+p.Key, nil)

	waited := make(chan error)
	wait := func() { waited <- p.try("followMatters", "wait=25&after="+page.Cursor, nil, &page) }
	go wait()
	next := b.NewEvent("duty", "六")
	b.RunUntilIdle()
	if err := <-waited; err != nil || len(page.Items) != 1 || page.Items[0].ID != next.ID.String() {
		t.Errorf("waiting gives %+v: %v", page.Items, err)
	}
	go wait()
	apptest.Call[any](b, "leader", "revokeSystemKey", "id="+p.ID, nil)
	if err := <-waited; !fixture.RefusedAs(err, "key_revoked") {
		t.Errorf("a key that is revoked while it waits gets %v", err)
	}
}

func TestAuditNamesTheProgram(t *testing.T) {
	t.Parallel()
	b := apptest.New(t)
	p := issue(b, nil).approved()
	r := p.create("event", values{"title": "路灯不亮", "type": "01"})
	call[any](p, "addMatterNote", "id="+r.ID.String(), values{"text": "又坏了"})
	p.get(r)
	p.get(r)
	b.People["auditor"] = b.Admin(domain.RoleAuditAdmin)
	var got []string
	for _, e := range apptest.Call[api.AuditPage](b, "auditor", "listAudit", "actor="+p.ID, nil).Items {
		got = append(got, strings.Join([]string{e.ActorName, e.Role, e.Action, e.ObjectName}, " "))
	}
	var want []string
	for _, action := range []string{"open_matter", "key_note", "key_create"} {
		want = append(want, "网格小程序 外部系统 "+action+" "+r.Number)
	}
	if !slices.Equal(got, want) {
		t.Errorf("the audit has %q, want %q", got, want)
	}
	connected := apptest.Call[api.AuditPage](b, "auditor", "listAudit", "action=system_connect", nil).Items[0].Sentence
	if connected != "接入外部系统：网格小程序" {
		t.Errorf("the audit says %q of the new key", connected)
	}
	if people := apptest.Call[json.RawMessage](b, "auditor", "listAuditPeople", "", nil); !strings.Contains(string(people), "网格小程序") {
		t.Errorf("the auditor cannot choose the program: %s", people)
	}
}

func TestFeedListsMergedMattersWhenTheirLeadChanges(t *testing.T) {
	t.Parallel()
	b := apptest.New(t)
	p := issue(b, nil).approved()
	lead := b.Take("duty", p.create("event", values{"title": "桥头路灯不亮", "type": "01"}), "accept", matter.Input{})
	var calls []*domain.Record
	for range 3 {
		calls = append(calls, b.Take("duty", p.create("event", values{"title": "桥头的灯坏了", "type": "01"}), "merge_into",
			matter.Input{Inputs: values{"record": lead.ID.String(), "reason": "same_matter"}}))
	}
	cursor := call[programs.MatterChanges](p, "followMatters", "after=now", nil).Cursor
	b.Take("duty", b.MustRecord(lead.ID), "resolve", matter.Input{Fields: values{"result": "已更换灯泡"}})

	var done []string
	for more := true; more; { // The limit cuts through the matters of one change.
		page := call[programs.MatterChanges](p, "followMatters", "limit=3&after="+cursor, nil)
		for _, m := range page.Items {
			if m.Done {
				done = append(done, m.ID)
			}
		}
		if cursor, more = page.Cursor, page.More; len(page.Items) > 3 {
			t.Errorf("a page has %d matters", len(page.Items))
		}
	}
	for _, r := range calls {
		if !p.get(r).Done || !slices.Contains(done, r.ID.String()) || len(done) != 4 {
			t.Errorf("%s is %+v, and the feed has %v as done", r.ID, p.get(r), done)
		}
	}
}

func TestFeedListsMattersAgainWhenTheirUnitIsRenamed(t *testing.T) {
	t.Parallel()
	b := apptest.New(t)
	p := issue(b, nil).approved()
	for range 3 {
		b.Take("duty", b.MustCreate("duty", "event", "register", values{"title": "路灯不亮", "type": "01"}), "dispatch",
			matter.Input{Inputs: values{"to": fixture.Station}})
	}
	follow := func(cursor string) (units []string, next string) {
		for more := true; more && len(units) < 10; {
			page := call[programs.MatterChanges](p, "followMatters", "limit=1&after="+cursor, nil)
			for _, m := range page.Items {
				units = append(units, m.Unit)
			}
			cursor, more = page.Cursor, page.More
		}
		return units, cursor
	}
	_, cursor := follow("")
	_, err := b.Step(t.Context(), b.Technician(), b.Ledger.Policy.Load().ByCode[fixture.Station].Record, "amend", "",
		matter.Input{Fields: values{"name": "平安法治办"}})
	fixture.Must(t, err)
	for _, from := range []string{cursor, ""} {
		units, next := follow(from)
		if again, _ := follow(next); !slices.Equal(units, slices.Repeat([]string{"平安法治办"}, 3)) || len(again) > 0 {
			t.Errorf("after %q the feed has %v, and then %v", from, units, again)
		}
	}
}
