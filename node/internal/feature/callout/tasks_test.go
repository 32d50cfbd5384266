package callout_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/lookup"
	"github.com/fengqiao/fengqiao/node/internal/core/matter"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/feature/callout"
	"github.com/fengqiao/fengqiao/node/internal/testkit/apptest"
	"github.com/fengqiao/fengqiao/node/internal/testkit/fixture"
)

// withContacts is a township in whose station nobody signs in.
func withContacts(t *testing.T) *texting {
	w := newTexting(t)
	w.Take("security", w.MustRecord(w.People["station"].User), "disable", matter.Input{Note: "已调离"})
	w.addContact("测试联系人", contactPhone, domain.RoleStationOfficer, fixture.Station)
	w.addContact("测试同事", "13600000002", domain.RoleStationOfficer, fixture.Station)
	return w
}

// sendTask returns a task of the station, with the code of its text.
func (w *texting) sendTask() (*domain.Record, string) {
	w.T.Helper()
	r := sendUnit(w.Box, fixture.Station, object{})
	w.Advance(3 * time.Minute)
	w.expectText(r.Number)
	return r, w.lastCode()
}

func (w *texting) expectShown(r *domain.Record, state string) {
	w.T.Helper()
	page, err := w.View(w.People["duty"], r.ID)
	if err != nil || page.UnitTask == nil || !strings.HasPrefix(page.UnitTask.Texted, state) || state == "" && page.UnitTask.Texted != "" {
		w.T.Fatalf("the desk sees %+v, want %q: %v", page.UnitTask, state, err)
	}
}

func (w *texting) expectState(r *domain.Record, state string) *domain.Record {
	w.T.Helper()
	if r = w.MustRecord(r.ID); r.State != state {
		w.T.Fatalf("the matter is %s, want %s; the last text: %q", r.State, state, w.lastText())
	}
	return r
}

func TestOnlyTheContactOfAUnitWithoutLoginsGetsATask(t *testing.T) {
	t.Parallel()
	w := withContacts(t)
	r := sendUnit(w.Box, fixture.Station, object{})
	undone := sendUnit(w.Box, fixture.Station, object{})
	w.expectShown(sendUnit(w.Box, fixture.Village, object{}), "")
	w.Advance(110 * time.Second)
	w.expectShown(r, "等待发送")
	must(t, w.Matters.Undo(t.Context(), w.People["duty"], undone.ID, lookup.Version(undone)))
	w.Advance(time.Minute)
	w.Stop()
	w.Start()
	if w.Advance(time.Minute); w.sms.got() != 1 || w.sms.got(contactPhone, r.Number, "枫源村 房屋安全", "已办好") != 1 || w.sms.got("张家") != 0 {
		t.Fatalf("%q", w.sms.requests)
	}
	w.expectShown(r, "已提交")
}

func TestATaskWaitsForTheMorningAndAnEmergencyDoesNot(t *testing.T) {
	t.Parallel()
	w := withContacts(t)
	w.Advance(13 * time.Hour)
	r, urgent := sendUnit(w.Box, fixture.Station, object{}), sendUnit(w.Box, fixture.Station, object{"urgency": "emergency"})
	if w.RunUntilIdle(); w.sms.got(contactPhone, urgent.Number, "特急", "房屋安全：墙倒") != 1 || w.reply(contactPhone, w.lastCode()+"已办好") != 0 {
		t.Fatalf("%q", w.sms.requests)
	}
	w.expectText("已转值班员处理")
	w.expectState(urgent, "dispatched")
	w.expectShown(urgent, "已提交")
	if w.Advance(8*time.Hour + 50*time.Minute); w.sms.got(r.Number) != 0 {
		t.Fatalf("at night: %q", w.sms.requests)
	}
	if w.Advance(10 * time.Minute); w.sms.got(r.Number) != 1 || w.sms.got(urgent.Number) != 1 {
		t.Fatalf("in the morning: %q", w.sms.requests)
	}
}

func TestOldTasksAndTemplatesSendNothing(t *testing.T) {
	t.Parallel()
	w, cloud := withContacts(t), newMock(t, `{"Code":"OK"}`)
	apptest.Call[object](w.Box, "admin", "putGateway", "", callout.Gateway{SMS: aliyunAt(cloud)})
	r := sendUnit(w.Box, fixture.Station, object{})
	w.Advance(3 * time.Minute)
	w.expectShown(r, "")
	w.Advance(2 * time.Hour)
	apptest.Call[object](w.Box, "admin", "putGateway", "", textsAt(w.sms))
	if w.Advance(time.Minute); cloud.got()+w.sms.got() != 0 {
		t.Fatalf("%q %q", cloud.requests, w.sms.requests)
	}
	w.expectShown(r, "")
	sendUnit(w.Box, fixture.Station, object{})
	if w.Advance(3 * time.Minute); w.sms.got(contactPhone) != 1 || w.sms.got("回短信") != 0 {
		t.Fatalf("without replies: %q", w.sms.requests)
	}
}

func TestTasksWaitAtTheSendGate(t *testing.T) {
	t.Parallel()
	w := withContacts(t)
	r := sendUnit(w.Box, fixture.Station, object{})
	w.beginAsRestored(t)
	w.Advance(3 * time.Minute)
	if health := fmt.Sprint(w.Health("zh")); w.sms.got() != 0 || !strings.Contains(health, "1 条给承办人的短信") {
		t.Fatalf("%q; %s", w.sms.requests, health)
	}
	apptest.Call[any](w.Box, "duty", "resumeSends", "", nil)
	if w.Advance(time.Minute); w.sms.got(r.Number, "回短信") != 1 {
		t.Fatalf("%q", w.sms.requests)
	}
}

func TestARestrictedTaskHasNoWordsAndNoCode(t *testing.T) {
	t.Parallel()
	w := withContacts(t)
	r := sendUnit(w.Box, fixture.Station, object{"restricted": "minor"})
	if w.Advance(3 * time.Minute); w.sms.got(contactPhone, "致电") != 1 || w.sms.got("张家")+w.sms.got(r.Number)+w.sms.got("回短信") != 0 {
		t.Fatalf("%q", w.sms.requests)
	}
}

func TestTasksLeaveTheAlarmsTheirAllowance(t *testing.T) {
	t.Parallel()
	w := withContacts(t)
	const leaderPhone = "13600000009"
	leader := fixture.Account("asleep", "测试领导", domain.RoleLeader, fixture.Fengqiao)
	leader.Phone = leaderPhone
	fixture.Hire(t, w.Box, leader)
	office := w.MustRecord(w.Ledger.Policy.Load().ByCode[fixture.Station].Record)
	w.Take("admin", office, "amend", matter.Input{Fields: object{"phone": leaderPhone}})
	var last *domain.Record
	for range 16 {
		last = sendUnit(w.Box, fixture.Station, object{})
	}
	w.Advance(3 * time.Minute)
	w.Advance(time.Minute)
	w.expectShown(last, "发送失败（剩余次数")
	code := w.lastCode()
	for i := range 22 {
		w.reply(leaderPhone, fmt.Sprint(code, " 今天走访了第", i, "户"))
	}
	if w.sms.got(leaderPhone) != 35 { // as many as a cry for help may follow
		t.Fatalf("%d texts", w.sms.got(leaderPhone))
	}
	must(t, w.Matters.RaiseAlarm(t.Context(), matter.Alarm{Reason: records.ReasonDanger, Level: 1}))
	if w.Advance(3 * time.Minute); w.sms.got(leaderPhone, "紧急召集") != 1 {
		t.Fatalf("the last text: %q", w.lastText())
	}
}

func TestTasksLeaveASIMCardFree(t *testing.T) {
	t.Parallel()
	w, sim := withContacts(t), newMock(t, "Response: Success")
	yeastar := &callout.GatewayProvider{Preset: "yeastar", Address: sim.url, Account: "box", Secret: "word", Slots: "1,2"}
	apptest.Call[object](w.Box, "admin", "putGateway", "", callout.Gateway{SMS: callout.GatewayWay{Provider: yeastar}})
	for range 3 {
		sendUnit(w.Box, fixture.Station, object{})
	}
	w.Advance(3 * time.Minute)
	if callOut(w.Box, w.cadres, 1); sim.got("port=2", contactPhone) != 1 || sim.got("port=1", cadrePhone) != 1 || sim.got() != 2 {
		t.Fatalf("%q", sim.requests)
	}
}

func TestRepliesTakeATaskToItsResult(t *testing.T) {
	t.Parallel()
	w := withContacts(t)
	r, code := w.sendTask()
	other, otherCode := w.sendTask()
	if w.reply(contactPhone, "收到") != 0 || w.reply("13600000002", code+"收到") != 0 || w.RaisedAlarms("callout_stray") != 1 {
		t.Fatal("a reply without a code, or from another telephone, counts")
	}
	w.reply(contactPhone, code+"收到")
	w.expectText(code + " 已记下：收到")
	w.expectState(r, "in_progress")
	w.expectState(other, "dispatched")
	for _, text := range []string{"泥工已经请了", "泥工已经请了", "明天上午开工", "泥工已经请了"} { // The gateway repeats the first.
		w.reply(contactPhone, code+" "+text)
	}
	if w.reply(contactPhone, code+" 还没办好") != 0 || w.RaisedAlarms("unit_answer") != 1 {
		t.Fatal("an unclear reply does not ring on its matter")
	}
	w.expectText("未能自动识别")
	w.reply(contactPhone, code+"已办好，墙砌好了")
	w.expectText("等值班室核实")
	page, err := w.View(w.People["duty"], w.expectState(r, "resolved").ID)
	must(t, err)
	var said []string
	for _, e := range page.Timeline {
		if strings.Contains(e.Actor.RoleTitle, "短信") && e.Actor.Name == "测试联系人" {
			said = append(said, e.Step)
		}
	}
	if slices.Sort(said); !slices.Equal(said, []string{"feedback", "feedback", "note", "resolve", "sign"}) {
		t.Errorf("the contact took the steps %q", said)
	}

	w.Take("duty", w.MustRecord(r.ID), "reopen", matter.Input{Inputs: object{"reason": "not_true"}, Note: "还有一段没砌"})
	w.Advance(3 * time.Minute)
	w.expectText("还有一段没砌")
	again := w.lastCode()
	if w.reply(contactPhone, code+" 已办好") != 0 || w.reply(contactPhone, again+" 已办好") != 1 {
		t.Fatal("the code of the first round answers the redo, or its own does not")
	}
	w.expectState(r, "resolved")
	if w.reply(contactPhone, otherCode+"办不了，归供电所") != 1 || w.MustRecord(other.ID).Holder != fixture.Fengqiao {
		t.Error("the other task is not returned")
	}
	w.expectText("已退回值班室")
	w.Verify()
}

func TestACryInAReplyToATaskRingsOnce(t *testing.T) {
	t.Parallel()
	w := withContacts(t)
	_, code := w.sendTask()
	for i, text := range []string{" 有人落水，快来人", " 救命"} { // The second is unclear as an answer.
		w.reply(contactPhone, code+text)
		if w.reply(contactPhone, code+text); w.RaisedAlarms(records.ReasonDanger) != 1 {
			t.Fatalf("%d alarms for cry %d", w.RaisedAlarms(records.ReasonDanger), i)
		}
		acknowledgeFirst(w.Box)
	}
}

func TestAMereAcknowledgementAfterATaskAnswersNoCallout(t *testing.T) {
	t.Parallel()
	w := withContacts(t)
	const phone = "13600000003"
	id := w.addContact("测试所长", phone, domain.RoleStationOfficer, fixture.Station)
	callOut(w.Box, []string{id}, 1)
	_, former := w.sendTask()
	office := w.MustRecord(w.Ledger.Policy.Load().ByCode[fixture.Station].Record)
	w.Take("admin", office, "amend", matter.Input{Fields: object{"phone": phone}})
	w.sendTask()
	if w.reply(phone, "收到") != 0 || w.reply(phone, "1") != 1 {
		t.Error("收到 counts as coming, or 1 does not")
	}
	if w.reply(contactPhone, former+" 已办好") != 0 || w.RaisedAlarms("unit_answer") != 1 {
		t.Error("the former contact still answers for the unit")
	}
}
