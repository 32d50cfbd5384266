package inbox_test

import (
	"encoding/json"
	"errors"
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/fengqiao/fengqiao/node/api"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/matter"
	"github.com/fengqiao/fengqiao/node/internal/core/view"
	"github.com/fengqiao/fengqiao/node/internal/feature/inbox"
	"github.com/fengqiao/fengqiao/node/internal/lib/errs"
	"github.com/fengqiao/fengqiao/node/internal/testkit/apptest"
	"github.com/fengqiao/fengqiao/node/internal/testkit/fixture"
)

type object = map[string]any

func say(b *apptest.Box, who string, r *domain.Record, text string, mentions ...string) {
	b.T.Helper()
	b.Time.Add(time.Second)
	apptest.Call[object](b, who, "postMessage", "id="+r.ID.String(), object{"note": text, "mentions": mentions})
	b.Advance(time.Second)
}

func look(b *apptest.Box, who string, r *domain.Record) api.Conversation {
	b.T.Helper()
	return apptest.Call[api.Conversation](b, who, "getConversation", "id="+r.ID.String(), nil)
}

func expectNews(b *apptest.Box, who string, r *domain.Record, group, text string, unread bool) {
	b.T.Helper()
	if n := expect(b, who, r, group).News; n == nil || !strings.Contains(n.Text, text) || n.Unread != unread {
		b.T.Fatalf("%s reads %+v, want %q, unread %v", who, n, text, unread)
	}
}

func register(b *apptest.Box, fields object) *domain.Record {
	fields["title"], fields["type"], fields["village"] = "广告牌倒了", "01", fixture.Village
	return b.MustCreate("duty", "event", "register", fields)
}

func shown(b *apptest.Box, who string) string {
	text, err := json.Marshal(read(b, who, ""))
	if err != nil {
		b.T.Fatal(err)
	}
	return string(text)
}

func TestEachPersonHasTheirOwnMark(t *testing.T) {
	t.Parallel()
	b := apptest.New(t)
	b.Hire("mate", domain.RoleStationOfficer, fixture.Station)
	b.Hire("second", domain.RoleDutyOfficer, fixture.Fengqiao)
	r := dispatch(b, register(b, object{}))
	say(b, "duty", r, "地址报错了")
	r = b.Take("station", r, "sign", matter.Input{})
	apptest.Call[object](b, "station", "getConversation", "unseen=true&id="+r.ID.String(), nil)
	expectNews(b, "station", r, view.GroupHandle, "地址报错了", true)
	expect(b, "second", r, "")
	look(b, "station", r)
	b.Stop()
	b.Start()
	expectNews(b, "station", r, view.GroupHandle, "地址报错了", false)
	expectNews(b, "mate", r, view.GroupHandle, "地址报错了", true)

	say(b, "station", r, "是哪一家")
	expectNews(b, "second", r, view.GroupMention, "是哪一家", true)
	expect(b, "leader", r, "")
	say(b, "duty", r, "在村东头")
	expect(b, "second", r, "")
	b.Take("leader", r, "instruct", matter.Input{Note: "今天办完"})
	b.Advance(time.Second)
	expectNews(b, "second", r, view.GroupMention, "今天办完", true)
	b.Take("station", r, "return", matter.Input{Inputs: object{"reason": b.FirstCode("return_reason")}, Note: "归城建办管"})
	expectNews(b, "duty", r, view.GroupDispatch, "归城建办管", true)
	expect(b, "mate", r, "")
}

func TestAUnitLearnsThatAMatterWasTakenFromIt(t *testing.T) {
	t.Parallel()
	b := apptest.New(t)
	elsewhere := matter.Input{Inputs: object{"to": fixture.Village}}
	merge := matter.Input{Inputs: object{"record": register(b, object{}).ID.String(), "reason": b.FirstCode("merge_reason")}}
	for step, in := range map[string]matter.Input{"dispatch": elsewhere, "merge_into": merge, "take_back": {Note: "已经解决"}} {
		r := b.Take("duty", dispatch(b, register(b, object{})), step, in)
		b.Advance(time.Second)
		expectNews(b, "station", r, view.GroupMention, "不用再办", true)
		look(b, "station", r)
		expect(b, "station", r, "")
	}
	r := b.Take("leader", dispatch(b, register(b, object{"restricted": "minor"})), "dispatch", elsewhere)
	b.Advance(time.Second)
	if expectNews(b, "station", r, view.GroupMention, "不用再办", true); strings.Contains(shown(b, "station"), "广告牌") {
		t.Error("the unit still reads the restricted matter")
	}
}

func TestNewsKeepsSecrets(t *testing.T) {
	t.Parallel()
	b := apptest.New(t)
	restricted := dispatch(b, register(b, object{"restricted": "minor"}))
	say(b, "leader", restricted, "孩子在外婆家")
	say(b, "duty", dispatch(b, register(b, object{})), "请回电13812345678")
	expectNews(b, "station", restricted, view.GroupSign, "留言", true)
	if got := shown(b, "station"); strings.Contains(got, "外婆") || strings.Contains(got, "13812345678") || !strings.Contains(got, "请回电") {
		t.Error(got)
	}
	locked := b.People["station"]
	locked.Away = true
	b.People["locked"] = locked
	if got := shown(b, "locked"); strings.Contains(got, "请回电") || strings.Contains(got, "广告牌") || !strings.Contains(got, `"why":"news"`) {
		t.Errorf("a locked session gets %s", got)
	}
}

func TestAnUpgradeMarksNothingAndStoredMarksHold(t *testing.T) {
	t.Parallel()
	b := apptest.New(t)
	r, user := dispatch(b, register(b, object{})), b.People["station"].User
	say(b, "duty", r, "升级之前")
	if err := b.Ledger.Local.Delete("news_read", []byte("began")); err != nil {
		t.Fatal(err)
	}
	b.Stop()
	b.Start()
	expectNews(b, "station", r, view.GroupSign, "升级之前", false)
	say(b, "duty", r, "升级之后")
	expectNews(b, "station", r, view.GroupSign, "升级之后", true)
	sample := "other " + expect(b, "station", r, view.GroupSign).News.ID
	if err := b.Ledger.Local.Put("news_read", slices.Concat(user[:], r.ID[:]), []byte(sample), time.Time{}); err != nil {
		t.Fatal(err)
	}
	expectNews(b, "station", r, view.GroupSign, "升级之后", false)
}

func TestTheUnitThatMustGoHasTheRedBarUntilItSigns(t *testing.T) {
	t.Parallel()
	b := apptest.New(t)
	r := dispatch(b, register(b, object{"urgency": "emergency"}))
	hasBar := func() bool {
		return slices.ContainsFunc(read(b, "station", "").Bell, func(s inbox.InboxSignal) bool { return s.Why == "emergency" })
	}
	if got := read(b, "station", "").Bell; !hasBar() || !got[0].Unsigned || len(read(b, "duty", "").Bell) > 0 {
		t.Errorf("the unit hears %+v, and the desk %+v", got, read(b, "duty", "").Bell)
	}
	if b.Take("station", r, "sign", matter.Input{}); hasBar() {
		t.Error("it rings after the signature")
	}
	if say(b, "duty", r, "地址报错了"); !hasBar() {
		t.Error("news of the emergency does not ring")
	}
}

func TestTheVillageCanBeMentionedOnItsEmergency(t *testing.T) {
	t.Parallel()
	b := apptest.New(t)
	for i, fields := range []object{{"urgency": "emergency"}, {}, {"urgency": "emergency", "restricted": "minor"}} {
		r := register(b, fields)
		offered := slices.ContainsFunc(look(b, "duty", r).Mentionable, func(m api.Mentionable) bool { return m.ID == b.UserID("cadre") })
		say(b, "duty", r, "请先去看看", b.UserID("cadre"))
		if _, err := b.View(b.People["cadre"], r.ID); offered != (i == 0) || !errors.Is(err, fixture.Unless(offered, errs.ErrNotFound)) {
			t.Fatalf("%v: offered %v, opening: %v", fields, offered, err)
		}
		if offered {
			expectNews(b, "cadre", r, view.GroupMention, "请先去看看", true)
		}
	}
}

func TestAUnitThatWorksByTelephoneStaysBeforeTheDesk(t *testing.T) {
	t.Parallel()
	b := apptest.New(t)
	task := func(r *domain.Record, group, step string) {
		t.Helper()
		if row := expect(b, "duty", r, group); row.Action.Step != step {
			t.Errorf("the task is %+v, want %s", row.Action, step)
		}
	}
	r := b.Take("duty", dispatch(b, register(b, object{})), "told", matter.Input{Note: "老王接的"})
	task(r, view.GroupHandle, "resolve")
	expect(b, "duty", b.Take("station", r, "sign", matter.Input{}), "")

	b.People["security"] = b.Admin(domain.RoleSecurityAdmin)
	b.Take("security", b.MustRecord(b.People["station"].User), "disable", matter.Input{Note: "已调离"})
	task(dispatch(b, register(b, object{})), view.GroupHandle, "resolve")
	r = b.Take("duty", dispatch(b, register(b, object{"urgency": "emergency"})), "sign", matter.Input{Note: "老王接的"})
	task(r, view.GroupSent, "arrive")
	task(b.Take("duty", r, "arrive", matter.Input{Note: "来电说到了"}), view.GroupEmergency, "resolve")
}

func TestAUnitIsToldOnlyOfItsLatestWork(t *testing.T) {
	t.Parallel()
	b := apptest.New(t)
	b.People["security"] = b.Admin(domain.RoleSecurityAdmin)
	b.Take("security", b.MustRecord(b.People["station"].User), "disable", matter.Input{Note: "已调离"})
	r := dispatch(b, register(b, object{}))
	expectTold := func(told bool) {
		t.Helper()
		page, err := b.View(b.People["duty"], r.ID)
		if err != nil {
			t.Fatal(err)
		}
		row := expect(b, "duty", r, view.GroupHandle)
		offered := slices.ContainsFunc(page.Actions, func(a api.Action) bool { return a.Step == "told" && a.Allowed })
		if strings.Contains(page.Unreached[0].Text, "已通知") != told || page.Dispatch.Told != told || (row.Progress == "等单位回话") != told ||
			r.State == "in_progress" && offered == told {
			t.Errorf("want told %v: %+v, %+v, %q, offered %v", told, page.Unreached, page.Dispatch, row.Progress, offered)
		}
	}
	for range 2 {
		expectTold(false)
		r = b.Take("duty", r, "told", matter.Input{Note: "老王接的"})
		expectTold(true)
		r = b.Take("duty", r, "resolve", matter.Input{Fields: object{"result": "已修好"}})
		r = b.Take("duty", r, "reopen", matter.Input{Inputs: object{"reason": "incomplete"}, Note: "没盖好"})
	}
	b.Verify()
}

func TestProgressIsNoSource(t *testing.T) {
	t.Parallel()
	b := apptest.New(t)
	r := b.MustCreate("grid", "event", "report", object{"title": "路灯不亮", "type": "01", "source": "grid"})
	if row := expect(b, "duty", r, view.GroupDispatch); row.Progress != "" {
		t.Errorf("the progress is %q", row.Progress)
	}
}

func TestARowOfNewsEndsWithoutAChangeOfItsMatter(t *testing.T) {
	t.Parallel()
	b := apptest.New(t)
	b.Hire("second", domain.RoleDutyOfficer, fixture.Fengqiao)
	r := dispatch(b, register(b, object{}))
	say(b, "station", r, "是哪一家")
	expect(b, "duty", r, view.GroupMention)
	expect(b, "second", r, view.GroupMention)
	look(b, "duty", r)
	expect(b, "duty", r, "")
	b.Time.Add(15 * 24 * time.Hour)
	expect(b, "second", r, "")
}

func TestAReporterHearsTheOutcome(t *testing.T) {
	t.Parallel()
	b := apptest.New(t)
	reject := matter.Input{Inputs: object{"reason": b.FirstCode("reject_reason")}, Note: "位置不清，请重新拍照上报"}
	merge := matter.Input{Inputs: object{"record": register(b, object{}).ID.String(), "reason": b.FirstCode("merge_reason")}}
	report := func(fields object) *domain.Record {
		fields["title"], fields["type"] = "井盖丢了", "01"
		return b.MustCreate("grid", "event", "report", fields)
	}
	finish := func(r *domain.Record) *domain.Record {
		r = b.Take("duty", r, "accept", matter.Input{})
		r = b.Take("duty", r, "resolve", matter.Input{Fields: object{"result": "已换新井盖"}})
		return b.Take("duty", b.Take("duty", r, "verify", matter.Input{}), "close", matter.Input{})
	}
	onPage := func(r *domain.Record) string { return fmt.Sprint(look(b, "grid", r).Addressed) }
	for words, r := range map[string]*domain.Record{
		"位置不清":  b.Take("duty", report(object{}), "reject", reject),
		"归并":    b.Take("duty", report(object{"urgency": "emergency"}), "merge_into", merge),
		"已换新井盖": finish(report(object{})),
	} {
		b.Advance(time.Second)
		expectNews(b, "grid", r, view.GroupOutcome, words, true)
		expect(b, "cadre", r, "")
		bell := read(b, "grid", "").Bell
		if len(bell) == 0 || slices.ContainsFunc(bell, func(s inbox.InboxSignal) bool { return s.Why != "news" }) {
			t.Errorf("%s rings as %+v", words, bell)
		}
		if page := onPage(r); !strings.Contains(page, words) {
			t.Errorf("the page begins with %s, want %s", page, words)
		}
		expect(b, "grid", r, "")
	}

	for step, r := range map[string]*domain.Record{
		"不予受理": b.Take("duty", report(object{"restricted": "minor"}), "reject", reject),
		"办结":   finish(report(object{"restricted": "minor"})),
	} {
		b.Advance(time.Second)
		expectNews(b, "grid", r, view.GroupOutcome, step, true)
		if all := shown(b, "grid") + onPage(r); strings.Contains(all, "位置不清") || strings.Contains(all, "井盖") {
			t.Errorf("a restricted matter tells %s", all)
		}
	}

	desk := b.Take("duty", register(b, object{}), "resolve", matter.Input{Fields: object{"result": "已扶正"}})
	desk = b.Take("leader", b.Take("duty", desk, "verify", matter.Input{}), "close", matter.Input{})
	old := b.Take("duty", report(object{}), "reject", reject)
	b.Advance(time.Second)
	expect(b, "duty", desk, "")
	b.Advance(15 * 24 * time.Hour)
	expect(b, "grid", old, "")
}
