package duty_test

import (
	"context"
	"errors"
	"fmt"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/fengqiao/fengqiao/node/api"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/matter"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/lib/errs"
	"github.com/fengqiao/fengqiao/node/internal/system/lists"
	"github.com/fengqiao/fengqiao/node/internal/testkit/apptest"
	"github.com/fengqiao/fengqiao/node/internal/testkit/fixture"
)

func TestHandoverIsMeasuredAndSignedByAnother(t *testing.T) {
	t.Parallel()
	b := apptest.New(t)
	ctx := context.Background()
	now := b.Time.Millis()
	shift, err := b.Create(
		ctx,
		b.People["duty"],
		"shift",
		"",
		matter.Input{Fields: map[string]any{"date": "2026-03-02", "slot": "day", "start": now - 1000, "end": now + 8*records.HourMilli,
			"leader": b.People["leader"].User.String(), "assigned": []string{b.People["duty"].User.String()}}},
	)
	if err != nil {
		t.Fatal(err)
	}
	if shift.State == "planned" {
		shift = b.Take("duty", shift, "go_on", matter.Input{})
	}
	if err := b.Matters.RaiseAlarm(ctx, matter.Alarm{Reason: "drill", Level: 2, Round: 1}); err != nil {
		t.Fatal(err)
	}
	if err := b.Ledger.Sync(ctx); err != nil {
		t.Fatal(err)
	}
	over := matter.Input{Fields: map[string]any{"open_items": int64(0), "open_alarms": int64(0), "equipment_ok": true, "summary": "无"}}
	if _, err := b.Step(ctx, b.People["duty"], shift.ID, "hand_over", "", over); !fixture.RefusedAs(err, "open_alarms: condition_not_met") {
		t.Fatalf("signed over while an alarm rings, by writing zero: %v", err)
	}
	list, err := b.Alarms(b.People["duty"])
	if err != nil || len(list.Items) != 1 {
		t.Fatal(list, err)
	}
	alarmRecord, err := b.Ledger.Record(matter.Alarm{Reason: "drill", Round: 1}.ID())
	if err != nil {
		t.Fatal(err)
	}
	b.Take("duty", alarmRecord, "acknowledge", matter.Input{})
	if err := b.Ledger.Sync(ctx); err != nil {
		t.Fatal(err)
	}
	urgent, err := b.Create(
		ctx,
		b.People["duty"],
		"event",
		"",
		matter.Input{Fields: map[string]any{"title": "山火", "type": b.FirstCode("event_type"), "urgency": "urgent"}},
	)
	if err != nil {
		t.Fatal(err)
	}
	shift = b.Take("duty", shift, "hand_over", over)
	if _, err := b.Step(ctx, b.People["leader"], shift.ID, "take_over", "",
		matter.Input{Inputs: map[string]any{"equipment_ok": true}}); !fixture.RefusedAs(err, "items: not_taken") {
		t.Fatalf("signed over a matter that was not taken over by name: %v", err)
	}
	if _, err := b.Step(ctx, b.People["duty"], shift.ID, "take_over", "",
		matter.Input{Inputs: map[string]any{"equipment_ok": true}}); !fixture.RefusedAs(err, "note: same_person") {
		t.Fatalf("the same person took over: %v", err)
	}
	next, err := b.Create(
		ctx,
		b.People["duty"],
		"shift",
		"",
		matter.Input{
			Fields: map[string]any{
				"date":     "2026-03-02",
				"slot":     "night",
				"start":    now + 8*records.HourMilli,
				"end":      now + 16*records.HourMilli,
				"leader":   b.People["leader"].User.String(),
				"assigned": []string{b.People["leader"].User.String()},
			},
		},
	)
	if err != nil {
		t.Fatal(err)
	}
	if err := b.Ledger.Sync(ctx); err != nil { // the roster was planned before
		t.Fatal(err)
	}
	b.Take("leader", shift, "take_over", matter.Input{Inputs: map[string]any{"equipment_ok": true, "items": []string{urgent.ID.String()}}})
	if err := b.Ledger.Sync(ctx); err != nil {
		t.Fatal(err)
	}
	on, err := b.Duty(b.People["duty"])
	if err != nil || on.Shift == nil || on.Shift.ID != next.ID.String() || on.Shift.State != "on" || on.Next != nil {
		t.Errorf("who took over early is not on duty: %+v %v", on, err)
	}
	near, err := b.Features.Duty.Near(b.People["duty"], urgent.ID)
	if err != nil || !slices.ContainsFunc(near.Items, func(p api.NearPerson) bool { return p.OnDuty }) {
		t.Errorf("who took over early cannot be sent: %+v %v", near, err)
	}
	if roster, err := b.Features.Duty.Roster(b.People["duty"], 0, 0); err != nil || len(roster.Items) != 2 {
		t.Errorf("the roster forgot who was on duty: %+v %v", roster, err)
	}
}

// signOver acknowledges every alarm, and has a person sign the handover.
func signOver(b *apptest.Box, who string, shift *domain.Record) *domain.Record {
	b.T.Helper()
	b.RunUntilIdle()
	err := b.Ledger.EachBetween(records.KeyOf("k", records.KindAlarm), 0, 1<<62, func(r *domain.Record) error {
		if r.State == "raised" {
			b.Take(who, r, "acknowledge", matter.Input{})
		}
		return nil
	})
	if err != nil {
		b.T.Fatal(err)
	}
	return b.Take(who, shift, records.StepHandOver, matter.Input{Fields: map[string]any{"equipment_ok": true, "summary": "无"}})
}

func handover(b *apptest.Box, who string, shift *domain.Record) api.Handover {
	b.T.Helper()
	return apptest.Call[api.Handover](b, who, "getHandover", "id="+shift.ID.String(), nil)
}

func taking(items []string) matter.Input {
	return matter.Input{Inputs: map[string]any{"equipment_ok": true, "items": items}}
}

func printed(b *apptest.Box, who string, shift *domain.Record) string {
	b.T.Helper()
	page, err := b.Paper(b.People[who], shift.ID, "handover")
	if err != nil {
		b.T.Fatal(err)
	}
	return string(page)
}

func sentTo(b *apptest.Box, unit, title string) *domain.Record {
	b.T.Helper()
	r := b.NewEvent("duty", title)
	if r.State == "reported" {
		r = b.Take("duty", r, "accept", matter.Input{})
	}
	return b.Take("duty", r, "dispatch", matter.Input{Inputs: map[string]any{"to": unit}})
}

func inProgress(b *apptest.Box, title string) *domain.Record {
	b.T.Helper()
	return b.Take("station", sentTo(b, fixture.Station, title), "sign", matter.Input{})
}

func TestHandoverAccountsForEveryOpenMatter(t *testing.T) {
	t.Parallel()
	b := apptest.New(t)
	village := lists.Division{Code: fixture.OtherVillage, Name: "隔壁村", Level: domain.LevelVillage, Parent: fixture.Fengqiao}
	if _, err := b.ImportDivisions(t.Context(), []lists.Division{village}); err != nil {
		t.Fatal(err)
	}
	shift := b.StartShift("duty")
	b.NewEvent("grid", "待受理的")
	b.Take("duty", b.NewEvent("grid", "待交办的"), "accept", matter.Input{})
	sentTo(b, fixture.OtherVillage, "要打电话的")
	b.Take("station", inProgress(b, "待核实的"), "resolve", matter.Input{Note: "已清理", Fields: map[string]any{"result": "已清理"}})
	b.MustCreate("duty", records.KindDutyLog, "", map[string]any{"kind": b.FirstCode("duty_log_kind"), "content": "县里要回话",
		"happened_at": b.Time.Millis()})
	inProgress(b, "单位在办的")
	slow := inProgress(b, "单位在办的")
	shift = signOver(b, "duty", shift)

	h, page := handover(b, "leader", shift), printed(b, "leader", shift)
	overview := apptest.Call[api.Overview](b, "leader", "getOverview", "", nil)
	if len(h.Open) != 4 || h.Rest != 2 || len(h.Log) != 1 || overview.Sum.Open != 6 {
		t.Errorf("%d listed, %d counted, %d lines of the log; the overview says %d", len(h.Open), h.Rest, len(h.Log), overview.Sum.Open)
	}
	for _, want := range append(h.Account, "在办事项共 6 件：列出 4 件，其余 2 件", "清单只列", "待受理的", "待交办的", "要打电话的", "待核实的", "县里要回话") {
		if !strings.Contains(page, want) {
			t.Errorf("the paper lacks %q", want)
		}
	}
	if strings.Contains(page, "单位在办的</td>") {
		t.Error("the paper lists what asks nothing of the desk")
	}

	row, err := b.View(b.People["duty"], slow.ID)
	if err != nil {
		t.Fatal(err)
	}
	b.Time.Add(time.Duration(row.Clock.DueAt-b.Time.Millis())*time.Millisecond - 23*time.Hour)
	if h = handover(b, "leader", shift); !slices.Contains(h.Added, slow.ID.String()) || h.Rest != 0 {
		t.Errorf("what is due within a day is not listed: %v, and %d counted", h.Added, h.Rest)
	}
}

func TestWhatArrivesBetweenTheSignaturesIsTakenOver(t *testing.T) {
	t.Parallel()
	b := apptest.New(t)
	shift := b.StartShift("duty")
	b.NewEvent("grid", "路灯不亮")
	shift = signOver(b, "duty", shift)
	before := handover(b, "leader", shift)
	b.Advance(time.Minute)
	fire, ordinary := b.NewEmergency(), inProgress(b, "井盖松动")
	_, err := b.Step(t.Context(), b.People["leader"], shift.ID, records.StepTakeOver, "", taking(before.ToTake))
	wrong, refused := errors.AsType[*errs.InputError](err)
	if !refused || !strings.Contains(wrong.Fields[0].Message.ZH, "交班签字后又有 1 件") {
		t.Fatalf("taken over without the new emergency: %v", err)
	}
	h := handover(b, "leader", shift)
	if !slices.Equal(h.Added, []string{fire.ID.String(), ordinary.ID.String()}) || !slices.Equal(h.Running, h.Added[:1]) {
		t.Errorf("added %v, running %v", h.Added, h.Running)
	}
	b.NewEvent("grid", "签字时刚到的") // It does not hold up the signature.
	b.Take("leader", shift, records.StepTakeOver, taking(h.ToTake))
	signed, added, _ := strings.Cut(printed(b, "leader", shift), "交班签字后增加的事项")
	if !strings.Contains(signed, "路灯不亮") || strings.Contains(added, "路灯不亮") ||
		!strings.Contains(added, "仓库起火") || !strings.Contains(added, "井盖松动") {
		t.Errorf("the paper has\n%s\nand as added\n%s", signed, added)
	}
}

func TestHandoverTellsNothingOfHiddenMatters(t *testing.T) {
	t.Parallel()
	b := apptest.New(t)
	b.Hire("colleague", domain.RoleDutyOfficer, fixture.Fengqiao)
	shift := b.StartShift("leader")
	b.NewEvent("grid", "路灯不亮")
	inProgress(b, "井盖松动")
	secret := b.NewCase(map[string]any{"restricted": "domestic_violence"})
	if readers := b.Readers(secret.ID); !slices.Contains(readers, "leader") || slices.Contains(readers, "colleague") {
		t.Fatalf("the case is read by %v", readers)
	}
	shift = signOver(b, "leader", shift)
	for who, n := range map[string]int{"leader": 3, "colleague": 2} {
		h, page := handover(b, who, shift), printed(b, who, shift)
		record, err := b.View(b.People[who], shift.ID)
		if err != nil {
			t.Fatal(err)
		}
		all := fmt.Sprintf("在办事项共 %d 件", n)
		if !strings.HasPrefix(h.Account[0], all) || !strings.Contains(page, all) || strings.Contains(page, "另有") ||
			!regexp.MustCompile(fmt.Sprintf(`移交事项数(<[^>]*>|\s)*%d<`, n)).MatchString(page) {
			t.Errorf("%s reads %q, and on paper %s", who, h.Account[0], page)
		}
		items := record.Timeline[len(record.Timeline)-1].Inputs["items"]
		if record.Fields["open_items"].V != int64(n) || !strings.HasPrefix(items.Text, fmt.Sprint(n-1, " 件")) ||
			strings.Contains(fmt.Sprint(items.V, h.ToTake), secret.ID.String()) != (who == "leader") {
			t.Errorf("%s reads of %v items: %+v", who, record.Fields["open_items"].V, items)
		}
	}
	b.Take("colleague", shift, records.StepTakeOver, taking(handover(b, "colleague", shift).ToTake))
}

func TestHandoverPrintsWhatRanAsOfTheSignature(t *testing.T) {
	t.Parallel()
	b := apptest.New(t)
	shift, flood, cry := b.StartShift("duty"), b.NewResponse(), b.NewEvent("grid", "有人落水")
	lamp, merged := b.NewEvent("grid", "路灯不亮"), b.NewEvent("grid", "有人被困")
	b.NewEmergency()
	lead := b.NewEvent("grid", "桥下积水")
	b.Take("duty", merged, "merge_into",
		matter.Input{Inputs: map[string]any{"record": lead.ID.String(), "reason": b.FirstCode("merge_reason")}})
	b.Take("duty", flood, "people", matter.Input{Fields: map[string]any{"moved": 10, "trapped": 2}})
	counted := records.ClockTime(b.Time.Millis())
	b.Take("grid", flood, "sign", matter.Input{Inputs: map[string]any{"item": 1}})
	b.Advance(time.Minute)
	shift = signOver(b, "duty", shift)
	check := func() {
		t.Helper()
		page := printed(b, "leader", shift)
		for _, want := range []string{
			"枫源村进水（已转移 10 人，被困 2 人，截至 " + counted + "；任务未签收 1 项：司法所“抢险队伍集结待命”）</td><td>响应中</td><td>枫桥镇<",
			">【特急】仓库起火", ">【求救告警未解除】有人落水", "【求救告警未解除】桥下积水", ">路灯不亮",
		} {
			if !strings.Contains(page, want) {
				t.Errorf("the paper lacks %q: %s", want, page[strings.Index(page, "当时在办"):])
			}
		}
	}
	check()
	b.Advance(time.Minute)
	flood = b.Take("duty", b.MustRecord(flood.ID), "people", matter.Input{Fields: map[string]any{"trapped": 0, "injured": 1}})
	b.Take("station", flood, "sign", matter.Input{Inputs: map[string]any{"item": 0}})
	b.Take("duty", flood, "tasks", matter.Input{Fields: map[string]any{"tasks/0/task": "封路", "tasks/2/units": []string{fixture.Station}}})
	b.Take("duty", cry, "false_alarm", matter.Input{})
	b.Take("grid", lamp, "note", matter.Input{Note: "有人触电"})
	b.Take("duty", lamp, "accept", matter.Input{Fields: map[string]any{"urgency": "emergency"}})
	b.Advance(time.Hour)
	check()
}

// TestEarlierHandoversPrintAsSigned: their count is that of their list, and says nothing of other matters.
func TestEarlierHandoversPrintAsSigned(t *testing.T) {
	t.Parallel()
	b := apptest.New(t)
	shift, lamp := b.StartShift("duty"), b.NewEvent("grid", "路灯不亮")
	b.NewEvent("grid", "井盖松动")
	d, err := b.Matters.DraftStep(b.People["duty"], shift.ID, records.StepHandOver, "", matter.Input{
		Fields: map[string]any{"open_items": int64(1), "open_alarms": int64(0), "equipment_ok": true, "summary": "无"},
		Inputs: map[string]any{"items": []string{lamp.ID.String()}}})
	if err == nil {
		err = b.Matters.Transact(t.Context(), func(turn *matter.Turn) error {
			_, err := turn.StageDraft(d, "")
			return err
		})
	}
	if err != nil {
		t.Fatal(err)
	}
	page := printed(b, "leader", shift)
	if !strings.Contains(page, "路灯不亮") || regexp.MustCompile("井盖松动|在办事项共|清单只列|增加的事项").MatchString(page) {
		t.Error(page)
	}
}

//test:long
func TestHandoverInAFlood(t *testing.T) {
	t.Parallel()
	b := apptest.New(t)
	shift := b.StartShift("duty")
	for range 2700 {
		b.NewEvent("grid", "路口积水")
	}
	for range 300 {
		b.NewEmergency()
	}
	shift = signOver(b, "duty", shift)
	b.Time.Add(time.Second)
	last := b.NewEmergency()
	began := time.Now()
	h := handover(b, "leader", shift)
	t.Log("the page takes", time.Since(began))
	if len(h.Running) != 301 || len(h.Open) != 500 || h.Rest != 2501 || !slices.Equal(h.Added, []string{last.ID.String()}) {
		t.Errorf("%d run, %d are listed and %d counted; added %v", len(h.Running), len(h.Open), h.Rest, h.Added)
	}
	b.Take("leader", shift, records.StepTakeOver, taking(h.ToTake))
	page := printed(b, "leader", shift)
	if !strings.Contains(page, "在办事项共 3000 件") || strings.Count(page, "仓库起火") != 301 {
		t.Errorf("the paper has %d emergencies, or a wrong count", strings.Count(page, "仓库起火"))
	}
	if !strings.Contains(page, "清单已列满") || !strings.Contains(strings.Join(h.Account, ""), "清单已列满") {
		t.Error("the list is cut in silence")
	}
}

func TestPrintedHandoverHasEachNumberOnce(t *testing.T) {
	t.Parallel()
	b := apptest.New(t)
	shift := b.StartShift("leader")
	r := b.MustCreate("duty", "event", "register", map[string]any{"title": "孩子没人管", "type": "01", "restricted": "minor"})
	page := printed(b, "leader", signOver(b, "leader", shift))
	if n := strings.Count(page, r.Number); n != 1 {
		t.Errorf("%q stands %d times in %s", r.Number, n, page)
	}
}
