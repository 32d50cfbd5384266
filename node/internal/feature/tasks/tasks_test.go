package tasks_test

import (
	"encoding/json"
	"slices"
	"strconv"
	"strings"
	"testing"
	"time"

	"github.com/fengqiao/fengqiao/node/api"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/app"
	"github.com/fengqiao/fengqiao/node/internal/core/ledger"
	"github.com/fengqiao/fengqiao/node/internal/core/matter"
	"github.com/fengqiao/fengqiao/node/internal/feature/tasks"
	"github.com/fengqiao/fengqiao/node/internal/model/task"
	"github.com/fengqiao/fengqiao/node/internal/testkit/apptest"
	"github.com/fengqiao/fengqiao/node/internal/testkit/fixture"
)

func dispatch(b *apptest.Box, title, unit string) *domain.Record {
	r := b.MustCreate("duty", "event", "register", map[string]any{"title": title, "type": "01", "village": fixture.Village})
	b.Take("duty", r, "dispatch", matter.Input{Inputs: map[string]any{"to": unit}, Wording: title})
	return b.MustRecord(r.ID)
}

func page(b *apptest.Box, who string, r *domain.Record) api.Record {
	b.T.Helper()
	shown, err := b.View(b.People[who], r.ID)
	if err != nil {
		b.T.Fatal(err)
	}
	return shown
}

func TestWithoutAPortalTheMessageHasNoLink(t *testing.T) {
	t.Parallel()
	b := apptest.New(t)
	r := dispatch(b, "路灯不亮", fixture.Village)
	shown := page(b, "duty", r)
	lines := strings.Split(shown.UnitTask.Message, "\n")
	if len(lines) != 4 || lines[0] != "【枫桥镇】请枫源村办理" || lines[1] != r.Number+" 枫源村" || lines[2] != "路灯不亮" ||
		!strings.HasPrefix(lines[3], "期限：") || shown.UnitTask.HasLink || shown.UnitTask.NoLink != "" || shown.UnitTask.CopiedAt != 0 {
		t.Errorf("%+v", shown.UnitTask)
	}
	if slices.ContainsFunc(shown.Actions, func(a api.Action) bool { return a.Step == "replace_link" }) {
		t.Error("a link can be replaced")
	}
	for range 2 {
		shown = apptest.Call[api.Record](b, "duty", "noteTaskCopied", "id="+r.ID.String(), nil)
	}
	copies := slices.DeleteFunc(shown.Timeline, func(e api.TimelineEntry) bool { return e.Step != "task_copied" })
	if len(copies) != 1 || copies[0].Title != "已复制交办消息" || shown.UnitTask.CopiedAt == 0 || shown.Dispatch.ReadAt != 0 {
		t.Errorf("history %+v, dispatch %+v", copies, shown.Dispatch)
	}
	if page(b, "cadre", r).UnitTask != nil {
		t.Error("the village is given the desk's message")
	}
	if err := b.Matters.Undo(t.Context(), b.People["duty"], r.ID, shown.Version); err != nil {
		t.Errorf("the dispatch cannot be undone after copying: %v", err)
	}
}

func TestAReportFromOutsideLeavesOnlyInTheDesksWording(t *testing.T) {
	t.Parallel()
	b := apptest.New(t)
	r, err := b.TakeIn(b.Ledger.OwnCaller(), map[string]any{"title": "隔壁猪场太臭", "type": "01", "content": "我家隔壁猪场太臭",
		"place": "枫源村12号", "source": "hotline", "reporter_name": "王秀英"})
	if err != nil {
		t.Fatal(err)
	}
	b.Take("duty", r, "accept", matter.Input{})
	b.Take("duty", b.MustRecord(r.ID), "dispatch", matter.Input{Inputs: map[string]any{"to": fixture.Village}})
	if message := page(b, "duty", r).UnitTask.Message; strings.Contains(message, "猪场") || strings.Contains(message, "12号") {
		t.Errorf("without a wording: %s", message)
	}
	b.Take("duty", b.MustRecord(r.ID), "reword", matter.Input{Wording: "村东猪场有异味"})
	if message := page(b, "duty", r).UnitTask.Message; !strings.Contains(message, "村东猪场有异味") || strings.Contains(message, "我家") {
		t.Errorf("with a wording: %s", message)
	}
}

func TestACallLeavesOnlyAsItWasSent(t *testing.T) {
	t.Parallel()
	b := apptest.New(t)
	const said = "我家住后山路12号，丈夫在坐牢，我一个人带孩子。门口的路灯坏了。"
	r := b.MustCreate("duty", "event", "register", map[string]any{"title": said, "content": said, "type": "01", "village": fixture.Village,
		"place": "何家弄3号何建军家", "reporter_name": "何建军"})
	expect := func(want string) {
		t.Helper()
		lines := strings.Split(page(b, "duty", r).UnitTask.Message, "\n")
		if got := strings.Join(lines[1:len(lines)-1], "\n"); got != r.Number+want {
			t.Errorf("the message has %q, want %q", got, want)
		}
	}
	r = b.Take("duty", r, "dispatch", matter.Input{Inputs: map[string]any{"to": fixture.Village}})
	expect("\n枫源村 路灯\n详情请致电值班室")
	r = b.Take("duty", r, "reword", matter.Input{Wording: "何建军家门口的路灯坏了"})
	expect(" 枫源村\n何建军家门口的路灯坏了")
	r = correct(b, r, map[string]any{"content": "补记：他怕报复", "place": "7号"})
	expect(" 枫源村\n何建军家门口的路灯坏了")
}

func correct(b *apptest.Box, r *domain.Record, fields map[string]any) *domain.Record {
	b.Advance(time.Second)
	return b.Take("duty", r, "amend", matter.Input{Fields: fields, Inputs: map[string]any{"reason": "supplement"}})
}

func TestAnEmergencyLeavesWithItsDangerAndThePlaceThatWasSent(t *testing.T) {
	t.Parallel()
	b := apptest.New(t)
	r := b.MustCreate("duty", "event", "register", map[string]any{"title": "我丈夫喝了酒落水了", "type": "01", "village": fixture.Village,
		"urgency": "emergency"})
	r = b.Take("duty", r, "dispatch", matter.Input{Inputs: map[string]any{"to": fixture.Village}})
	expect := func(has, lacks string) {
		t.Helper()
		if message := page(b, "duty", r).UnitTask.Message; !strings.Contains(message, has) || strings.Contains(message, lacks) {
			t.Errorf("want %q and no %q in %s", has, lacks, message)
		}
	}
	expect("落水", "丈夫")
	r = correct(b, r, map[string]any{"place": "后山水库"})
	expect("地点：后山水库\n", "丈夫")
	r = correct(b, r, map[string]any{"place": "后山水库北岸"})
	expect("地点：后山水库\n", "北岸")
	b.Advance(time.Second)
	r = b.Take("duty", r, "reword", matter.Input{Wording: "有人落水"})
	expect("有人落水\n地点：后山水库北岸\n", "丈夫")
}

func TestAReportThatWasHeldStaysOutOfChats(t *testing.T) {
	t.Parallel()
	b := apptest.New(t)
	r, err := b.TakeIn(b.Ledger.OwnCaller(), map[string]any{"title": "猪场太臭", "type": "01", "source": "hotline",
		"content": "隔壁猪场太臭，不要说是我反映的，怕他报复"})
	fixture.Must(t, err)
	b.Take("duty", r, "lift_hold", matter.Input{Note: "不涉及干部"})
	b.Take("duty", b.MustRecord(r.ID), "accept", matter.Input{})
	b.Take("duty", b.MustRecord(r.ID), "dispatch", matter.Input{Inputs: map[string]any{"to": fixture.Village}, Wording: "3组18号隔壁猪场太臭"})
	chasing := apptest.Call[tasks.Chasing](b, "duty", "listChasing", "", nil).Units[0].Message
	for _, text := range []string{page(b, "duty", r).UnitTask.Message, chasing} {
		if strings.Contains(text, "猪场") || strings.Contains(text, "密") || !strings.Contains(text, "致电值班室") {
			t.Error(text)
		}
	}
}

func TestAnAnswerCountsFromWhenItWasSentAndOnce(t *testing.T) {
	t.Parallel()
	b := apptest.New(t)
	r := dispatch(b, "路灯不亮", fixture.Village)
	sent := b.Time.Millis() + time.Minute.Milliseconds()
	b.Advance(30 * 24 * time.Hour) // The line to the portal is cut meanwhile.
	if b.MustRecord(r.ID).HighestCard() == "" {
		t.Fatal("the silent village has no card")
	}
	in := task.Answer{Role: domain.RoleByLink, Unit: fixture.Village, Round: r.Steps[1].At, Act: task.Done, Name: "骆根土", Text: "修好了",
		At: sent, Key: "one answer"}
	for range 2 {
		if outcome, err := task.Enter(t.Context(), app.New(b.Views), b.MustRecord(r.ID), in); err != nil || outcome != task.Counted {
			t.Fatal(outcome, err)
		}
	}
	b.Advance(time.Minute)
	r = b.MustRecord(r.ID)
	for _, e := range r.Clocks {
		if e.Kind == domain.ClockStop && e.At != sent {
			t.Errorf("the clock %s stopped %d ms after the answer was sent", e.Clock, e.At-sent)
		}
	}
	for _, card := range r.CardsInForce() {
		if !card.Lifted {
			t.Errorf("a card stands for the time in which the answer was on its way: %+v", card)
		}
	}
	answers := slices.DeleteFunc(slices.Concat(r.Steps, r.Appended), func(e domain.Entry) bool { return !domain.IsUnitAnswer(e.Actor) })
	if len(answers) != 1 {
		t.Errorf("%+v", answers)
	}
	b.Verify()
}

func TestTheDeskIsNotAskedToTelephoneAUnitThatHasItsMessage(t *testing.T) {
	t.Parallel()
	b := apptest.NewFrom(t, time.Now(), fixture.Township()) // Sessions go by the system clock.
	lastSignIn := []byte(strconv.FormatInt(time.Now().AddDate(0, -2, 0).UnixMilli(), 10))
	fixture.Must(t, b.Ledger.KV.Put(ledger.BucketAttendance, []byte(b.UserID("station")), lastSignIn, time.Time{}))
	b.Stop()
	b.Start()
	r := dispatch(b, "路灯不亮", fixture.Station)
	expect := func(want string) {
		t.Helper()
		rows, err := json.Marshal(apptest.Call[any](b, "duty", "getInbox", "", nil))
		notice := page(b, "duty", r).Unreached[0].Text
		if err != nil || !strings.Contains(string(rows), want) || !strings.Contains(notice, want) {
			t.Errorf("want %q in the notice %q and in %s (%v)", want, notice, rows, err)
		}
	}
	expect("电话")
	apptest.Call[any](b, "duty", "noteTaskCopied", "id="+r.ID.String(), nil)
	expect("消息已复制，还没回复")
	_, err := task.Enter(t.Context(), app.New(b.Views), r, task.Answer{Role: domain.RoleByLink, Unit: fixture.Station, Round: r.Steps[1].At,
		Act: task.Received, Name: "骆根土", At: b.Time.Millis(), Key: "one answer"})
	fixture.Must(t, err)
	expect("已回复“收到”")
}

func TestChasingListsOverdueMattersFirst(t *testing.T) {
	t.Parallel()
	b := apptest.New(t)
	late := dispatch(b, "水管漏水", fixture.Village)
	b.Time.Add(30 * 24 * time.Hour)
	dispatch(b, "法律咨询", fixture.Station)
	signed, hidden, done := dispatch(b, "路灯不亮", fixture.Village), dispatch(b, "家里的事", fixture.Village), dispatch(b, "清垃圾", fixture.Village)
	b.Take("cadre", signed, "sign", matter.Input{})
	b.Take("cadre", done, "resolve", matter.Input{Fields: map[string]any{"result": "清了"}})
	restrict := matter.Input{Fields: map[string]any{"restricted": "minor"}, Inputs: map[string]any{"reason": "supplement"}}
	b.Take("duty", hidden, "amend", restrict)

	units := apptest.Call[tasks.Chasing](b, "leader", "listChasing", "", nil).Units
	if len(units) != 2 {
		t.Fatalf("%+v", units)
	}
	village := units[0]
	if village.Code != fixture.Village || village.Open != 3 || village.Overdue != 1 || village.Silent != 2 ||
		village.SilentSince != late.Steps[1].At || village.ChasedAt != 0 || len(village.Matters) != 2 {
		t.Errorf("%+v", village)
	}
	lines := strings.Split(village.Message, "\n")
	if len(lines) != 4 || lines[0] != "【枫桥镇】枫源村还有 3 件未办完，其中 1 件已超期" ||
		!strings.Contains(lines[1], "水管漏水，已超期") || !strings.HasSuffix(lines[1], "还没回复") ||
		!strings.Contains(lines[2], "路灯不亮，期限") || strings.Contains(lines[2], "还没回复") || lines[3] != "有 1 件未列出，请致电值班室" {
		t.Errorf("%s", village.Message)
	}
	listed := tasks.ChasingCopied{Matters: []string{late.ID.String(), done.ID.String()}}
	apptest.Call[any](b, "duty", "noteChasingCopied", "unit="+village.Code, listed)
	chased := func(e api.TimelineEntry) bool { return e.Title == "已复制催办消息" }
	if apptest.Call[tasks.Chasing](b, "duty", "listChasing", "", nil).Units[0].ChasedAt == 0 ||
		!slices.ContainsFunc(page(b, "duty", late).Timeline, chased) || slices.ContainsFunc(page(b, "duty", done).Timeline, chased) {
		t.Error("the chasing is not noted on exactly the matters that the village has")
	}
}
