package duty_test

import (
	"context"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/fengqiao/fengqiao/node/api"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/audit"
	"github.com/fengqiao/fengqiao/node/internal/core/matter"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/feature/duty"
	"github.com/fengqiao/fengqiao/node/internal/testkit/apptest"
	"github.com/fengqiao/fengqiao/node/internal/testkit/fixture"
)

// aNight has a response, an emergency with a crew under way, one that nobody has
// taken up, and a street lamp.
func aNight(b *apptest.Box) (response, crew, waiting, lamp *domain.Record) {
	b.T.Helper()
	lamp = b.NewEvent("duty", "路灯不亮")
	b.Advance(time.Minute)
	var err error
	response, err = b.Create(
		context.Background(),
		b.People["duty"],
		records.KindIncident,
		"",
		matter.Input{Fields: map[string]any{"title": "枫源洪水", "plan": "flood", "level": "2",
			"tasks/0/task": "转移群众", "tasks/0/who": "应急管理站"}},
	)
	if err != nil {
		b.T.Fatal(err)
	}
	emergency := func(title string) *domain.Record {
		r, err := b.Create(
			context.Background(),
			b.People["duty"],
			"event",
			"",
			matter.Input{Fields: map[string]any{"title": title, "type": "01", "village": fixture.Village, "urgency": "emergency",
				"place": "枫源村大溪 12 号", "reporter_name": "张建国", "reporter_phone": "13800001234"}},
		)
		if err != nil {
			b.T.Fatal(err)
		}
		b.Advance(time.Minute)
		return r
	}
	waiting = emergency("桥上有人被冲走")
	crew = b.Take("duty", emergency("母子被困"), "accept", matter.Input{})
	b.Advance(time.Minute)
	crew = b.Take("duty", crew, "dispatch", matter.Input{Inputs: map[string]any{"to": fixture.Station}, Note: "应急管理站派船"})
	if err := b.Ledger.Sync(context.Background()); err != nil {
		b.T.Fatal(err)
	}
	return response, crew, waiting, lamp
}

// TestHandoverBeginsWithWhatRuns: the response is handed on, what runs is named
// apart, and the count is that of the list.
func TestHandoverBeginsWithWhatRuns(t *testing.T) {
	t.Parallel()
	b := apptest.New(t)
	ctx := context.Background()
	shift := b.StartShift("duty")
	response, crew, waiting, _ := aNight(b)
	for _, r := range []*domain.Record{crew, waiting} {
		if ring, err := b.Ledger.Record(matter.Alarm{Reason: "emergency", Record: r.ID}.ID()); err != nil {
			t.Fatal(err)
		} else if ring.State == "raised" {
			b.Take("duty", ring, "acknowledge", matter.Input{})
		}
	}
	shift = b.Take(
		"duty",
		shift,
		records.StepHandOver,
		matter.Input{
			Fields: map[string]any{"open_items": int64(0), "open_alarms": int64(0), "equipment_ok": true, "summary": "枫源村进水，船已派出"},
		},
	)
	if err := b.Ledger.Sync(ctx); err != nil {
		t.Fatal(err)
	}
	h, err := b.Features.Duty.Handover(ctx, b.People["leader"], shift.ID)
	if err != nil {
		t.Fatal(err)
	}
	if h.Words == nil || h.Words.Text != "枫源村进水，船已派出" || h.Words.By != "测试duty" {
		t.Errorf("the words of who leaves: %+v", h.Words)
	}
	if want := []string{response.ID.String(), crew.ID.String(), waiting.ID.String()}; !slices.Equal(h.Running, want) ||
		!slices.Equal(h.ToTake[:3], want) {
		t.Errorf("running %v, to take %v, want %v", h.Running, h.ToTake, want)
	}
	if n := shift.Int("open_items"); n != int64(len(h.ToTake)) {
		t.Errorf("says that %d are handed on, and lists %d", n, len(h.ToTake))
	}
	view, err := b.View(b.People["leader"], shift.ID)
	if err != nil {
		t.Fatal(err)
	}
	said := view.Timeline[len(view.Timeline)-1].Inputs["items"].Text
	if !strings.HasPrefix(said, "4 件：枫源洪水、母子被困") || strings.Contains(said, response.ID.String()) {
		t.Errorf("the history says %q", said)
	}
	b.Take("duty", crew, "note", matter.Input{Note: "船到了"})
	page, err := b.Paper(b.People["leader"], shift.ID, "handover")
	if err != nil || !strings.Contains(string(page), "母子被困</td><td>已交办待签收</td><td>司法所</td>") {
		t.Errorf("the paper does not name what is handed on, as it stood: %s %v", page, err)
	}
	b.Take("leader", shift, records.StepTakeOver, matter.Input{Inputs: map[string]any{"equipment_ok": true, "items": h.ToTake}})
	b.Advance(time.Hour)
	next := b.StartShift("leader")
	if h, err = b.Features.Duty.Handover(ctx, b.People["leader"], next.ID); err != nil || h.Words == nil || h.Words.Text != "枫源村进水，船已派出" {
		t.Errorf("who took over cannot read again what the other left: %+v %v", h.Words, err)
	}
}

// TestWhoIsSentSeesTheScene: place and telephone at once while it is theirs, under
// an entry of the audit for each person, and no longer.
func TestWhoIsSentSeesTheScene(t *testing.T) {
	t.Parallel()
	b := apptest.New(t)
	_, crew, _, _ := aNight(b)
	b.Take("station", crew, "sign", matter.Input{})
	look := func(who string) (place, phone api.Value) {
		t.Helper()
		r, err := b.View(b.People[who], crew.ID)
		if err != nil {
			t.Fatal(err)
		}
		return r.Fields["place"], r.Fields["reporter_phone"]
	}
	if place, phone := look("station"); place.V != "枫源村大溪 12 号" || phone.V != "13800001234" {
		t.Errorf("the crew reads %v, %v", place.V, phone.V)
	}
	for _, who := range []string{"duty", "leader"} {
		if place, _ := look(who); place.Masked {
			t.Errorf("%s, who answers for it, reads %v", who, place.V)
		}
	}
	if n := noted(b, "reveal", crew.ID.String(), records.UrgencyEmergency); n != 3 {
		t.Errorf("noted %d times", n)
	}
	bench, err := b.Workbench(context.Background(), b.People["station"])
	if err != nil || len(bench.Queues[0].Items) != 1 || bench.Queues[0].Items[0].Scene == nil ||
		bench.Queues[0].Items[0].Scene.Phone != "13800001234" {
		t.Errorf("on the list of the crew: %+v %v", bench.Queues[0], err)
	}
	crew, err = b.Ledger.Record(crew.ID)
	if err != nil {
		t.Fatal(err)
	}
	b.Take("station", crew, "resolve", matter.Input{Fields: map[string]any{"result": "已救出"}})
	if place, phone := look("station"); !place.Hidden || !phone.Hidden {
		t.Errorf("no longer theirs, and reads %v", place.V)
	}
}

// TestSceneHasEveryCaller: calls that were joined or merged bring their telephones to
// whoever is sent, since the second caller may be the one who is trapped.
func TestSceneHasEveryCaller(t *testing.T) {
	t.Parallel()
	b := apptest.New(t)
	call := func(title, phone string) *domain.Record {
		r, err := b.Create(context.Background(), b.People["duty"], "event", "register", matter.Input{Fields: map[string]any{
			"title": title, "type": "01", "urgency": "emergency", "village": fixture.Village, "reporter_phone": phone}})
		if err != nil {
			t.Fatal(err)
		}
		return r
	}
	first, second := call("桥边进水", "13800001234"), call("母子被困屋顶", "13800005678")
	b.Take("duty", second, "merge_into", matter.Input{Inputs: map[string]any{"record": first.ID.String(), "reason": "same_matter"}})
	another := map[string]any{"title": "又涨水", "reporter_phone": "13800009999"}
	apptest.Call[api.AddedCall](b, "duty", "addCall", "id="+first.ID.String(), api.CallInput{Fields: another})
	seen, err := b.View(b.People["duty"], first.ID)
	if err != nil || len(seen.Children) != 2 || seen.Children[0].Heading != "母子被困屋顶" {
		t.Errorf("merged into it: %+v %v", seen.Children, err)
	}
	for _, e := range seen.Timeline {
		if clocks, ok := e.Inputs["clocks"]; ok {
			t.Errorf("the history tells people %q", clocks.Text)
		}
	}
	if first, err = b.Ledger.Record(first.ID); err != nil {
		t.Fatal(err)
	}
	b.Take("duty", first, "dispatch", matter.Input{Inputs: map[string]any{"to": fixture.Station}})
	s := b.OwnQueue("station")[0].Scene
	if s == nil || s.Phone != "13800001234" || len(s.Others) != 2 || s.Others[0].Phone != "13800005678" ||
		s.Others[1].Phone != "13800009999" {
		t.Errorf("%+v", s)
	}
}

// TestWhoHasATaskSeesTheScene: a unit that a response sends reads where the emergency
// is that it began from, and whom to call there, until its task is done.
func TestWhoHasATaskSeesTheScene(t *testing.T) {
	t.Parallel()
	b := apptest.New(t)
	event, err := b.Create(context.Background(), b.People["duty"], "event", "register", matter.Input{Fields: map[string]any{
		"title": "母子被困屋顶", "type": "01", "urgency": "emergency", "village": fixture.Village, "place": "大溪 12 号",
		"reporter_phone": "13800001234"}})
	if err != nil {
		t.Fatal(err)
	}
	r := b.NewResponse()
	r = b.Take("duty", r, "link", matter.Input{Inputs: map[string]any{"record": event.ID.String(), "relation": "follows"}})
	scene := func() *api.Scene {
		t.Helper()
		seen, err := b.View(b.People["station"], r.ID)
		if err != nil {
			t.Fatal(err)
		}
		return seen.Response.Scene
	}
	if s := scene(); s == nil || s.Phone != "13800001234" || !strings.Contains(s.Place, "大溪 12 号") {
		t.Errorf("%+v", s)
	}
	if s := b.OwnQueue("station")[0].Scene; s == nil || s.Phone != "13800001234" {
		t.Errorf("on the first page of the phone: %+v", s)
	}
	b.Take("station", r, "finish", matter.Input{Inputs: map[string]any{"item": int64(0)}})
	if s := scene(); s != nil {
		t.Errorf("the task is done, and they still read %+v", s)
	}
}

// TestSituation: what runs, who is out and where, what was said.
func TestSituation(t *testing.T) {
	t.Parallel()
	b := apptest.New(t)
	response, crew, waiting, _ := aNight(b)
	s, err := b.Features.Duty.Situation(context.Background(), b.People["duty"])
	if err != nil {
		t.Fatal(err)
	}
	var running []string
	for _, r := range s.Running {
		running = append(running, r.ID)
	}
	if want := []string{response.ID.String(), crew.ID.String(), waiting.ID.String()}; !slices.Equal(running, want) {
		t.Errorf("running %v, want %v", running, want)
	}
	if len(s.Out) != 1 || s.Out[0].Row.ID != crew.ID.String() || s.Out[0].Scene == nil || s.Out[0].Scene.Place != "枫源村大溪 12 号" ||
		s.Out[0].SentAt == 0 {
		t.Errorf("out: %+v", s.Out)
	}
	if len(s.Said) != 1 || s.Said[0].Text != "应急管理站派船" {
		t.Errorf("said: %+v", s.Said)
	}
}

// TestToldAfterwards: a call at 23:52 that is entered at 00:40 stands where it
// belongs, with both times.
func TestToldAfterwards(t *testing.T) {
	t.Parallel()
	b := apptest.New(t)
	_, crew, _, _ := aNight(b)
	called, _ := b.Time.Now()
	b.Advance(10 * time.Minute)
	b.Take("station", crew, "sign", matter.Input{})
	b.Advance(38 * time.Minute)
	typed, _ := b.Time.Now()
	if _, err := b.Step(context.Background(), b.People["duty"], crew.ID, "note", "",
		matter.Input{Note: "县里来电", Inputs: map[string]any{"start": typed + 60_000}}); !fixture.RefusedAs(err, "start: in_future") {
		t.Errorf("it is yet to happen: %v", err)
	}
	if _, err := b.Step(context.Background(), b.People["duty"], crew.ID, "note", "",
		matter.Input{Note: "县里来电", Inputs: map[string]any{"start": float64(called)}}); err != nil {
		t.Fatal(err)
	}
	if err := b.Ledger.Sync(context.Background()); err != nil {
		t.Fatal(err)
	}
	night, err := b.Features.Duty.Inquire(t.Context(), b.People["duty"], duty.Hours{From: called - records.HourMilli, To: typed + 60_000})
	if err != nil {
		t.Fatal(err)
	}
	at := func(pass func(api.Moment) bool) int { return slices.IndexFunc(night.Items, pass) }
	note := at(func(m api.Moment) bool { return m.Text == "县里来电" })
	if note < 0 || night.Items[note].HappenedAt != called || night.Items[note].At < typed ||
		note > at(func(m api.Moment) bool { return m.Title == "签收" }) {
		t.Errorf("at %d of %+v", note, night.Items)
	}
	paper, err := b.Paper(b.People["duty"], crew.ID, "sheet")
	if want := records.ClockTime(called) + "（" + records.ClockTime(typed) + " 补记）"; err != nil || !strings.Contains(string(paper), want) {
		t.Errorf("the paper lacks %s: %v", want, err)
	}
	b.Verify()
}

// TestOutageSheetHasEverything: what runs and who is out first, with place and
// telephones, and it is due when a response begins and an hour after.
func TestOutageSheetHasEverything(t *testing.T) {
	t.Parallel()
	b := apptest.New(t)
	due := func() int64 {
		t.Helper()
		d, err := b.Duty(b.People["duty"])
		if err != nil {
			t.Fatal(err)
		}
		return d.SheetDue
	}
	if due() != 0 {
		t.Error("offered in a quiet night")
	}
	response, crew, _, _ := aNight(b)
	if due() != response.CreatedAt {
		t.Error("not offered when a response begins")
	}
	page, err := b.Features.Papers.OutageSheet(context.Background(), b.People["duty"])
	if err != nil {
		t.Fatal(err)
	}
	last := 0
	for _, want := range []string{"一、正在处置", "枫源洪水", "枫源村大溪 12 号", "13800001234", "转移群众", "二、外出人员", "母子被困", "三、其他未办结", "路灯不亮"} {
		at := strings.Index(string(page[last:]), want)
		if at < 0 {
			t.Fatalf("%s is missing, or stands too early", want)
		}
		last += at
	}
	if now, _ := b.Time.Now(); due() != now+records.HourMilli {
		t.Error("not offered again after an hour")
	}
	b.Take("duty", crew, "amend", matter.Input{Fields: map[string]any{"restricted": "minor"}, Inputs: map[string]any{"reason": "typo"}})
	if page, err = b.Features.Papers.OutageSheet(context.Background(), b.People["duty"]); err != nil ||
		strings.Contains(string(page), "母子被困") {
		t.Errorf("paper names what not everybody may know: %v", err)
	}
}

// noted counts entries of the audit about a record, with their reason.
func noted(b *apptest.Box, action, record, reason string) (n int) {
	b.T.Helper()
	log, err := b.Ledger.Storage.Audit.Read(audit.Filter{Action: action, Object: record, Limit: 100})
	if err != nil {
		b.T.Fatal(err)
	}
	for _, e := range log {
		if e.Reason == reason {
			n++
		}
	}
	return n
}

// TestWhoSetOutForAResponse is out until its task is done, on the page and on
// the sheet for a power cut.
func TestWhoSetOutForAResponse(t *testing.T) {
	t.Parallel()
	b := apptest.New(t)
	ctx := context.Background()
	r := b.NewResponse()
	out := func() []api.Errand {
		t.Helper()
		s, err := b.Features.Duty.Situation(ctx, b.People["duty"])
		if err != nil {
			t.Fatal(err)
		}
		return s.Out
	}
	word := func(step string) {
		b.Advance(time.Minute)
		b.Take("station", r, step, matter.Input{Inputs: map[string]any{"item": int64(0)}})
	}
	if word("sign"); len(out()) != 0 {
		t.Errorf("signed, and not out yet: %+v", out())
	}
	word("depart")
	got := out()
	if len(got) != 1 || got[0].Unit != b.Ledger.Policy.Load().Name(fixture.Station) || got[0].Task != "抢险队伍集结待命" ||
		got[0].DepartedAt <= got[0].SignedAt ||
		got[0].ArrivedAt != 0 || got[0].Row.ID != r.ID.String() || got[0].Scene == nil {
		t.Fatalf("%+v", got)
	}
	page, err := b.Features.Papers.OutageSheet(ctx, b.People["duty"])
	if err != nil {
		t.Fatal(err)
	}
	if _, away, _ := strings.Cut(string(page), "二、外出人员"); !strings.Contains(away, "枫源村进水：抢险队伍集结待命") || !strings.Contains(away, " 出发，未到场") {
		t.Error("the sheet does not say who is out")
	}
	if line := b.OwnQueue("duty")[0].Underway; !strings.Contains(line, " 出发") || !strings.HasPrefix(line,
		b.Ledger.Policy.Load().Name(fixture.Station)) {
		t.Errorf("the desk's list says %q", line)
	}
	word("arrive")
	if word("finish"); len(out()) != 0 {
		t.Errorf("done, and still out: %+v", out())
	}
}

// TestWhoKnewWhat: an inquiry reads who had an emergency before them, who had been
// told and had not looked, and on which picture was decided.
func TestWhoKnewWhat(t *testing.T) {
	t.Parallel()
	b := apptest.New(t)
	ctx := context.Background()
	r := b.NewResponse()
	at := func(minutes time.Duration) int64 {
		b.Advance(minutes * time.Minute)
		now, _ := b.Time.Now()
		return now
	}
	look := func(who string) {
		t.Helper()
		if _, err := b.View(b.People[who], r.ID); err != nil {
			t.Fatal(err)
		}
	}
	at(1)
	r = b.Take("duty", r, "people", matter.Input{Fields: map[string]any{"moved": int64(40), "missing": int64(1)}})
	counted := b.MustRecord(r.ID).ChangedAt
	at(1)
	look("leader")
	look("leader") // the same picture
	before := at(1)
	at(1)
	r = b.Take("duty", r, "people", matter.Input{Fields: map[string]any{"moved": int64(90)}})
	at(1)
	r = b.Take("leader", r, "change_level", matter.Input{Fields: map[string]any{"level": "1"}, Note: "提到一级"})
	after := at(1)
	if err := b.Ledger.Sync(ctx); err != nil {
		t.Fatal(err)
	}
	knew, err := b.Features.Duty.Knew(ctx, b.People["duty"], before)
	if err != nil || len(knew.Matters) != 1 {
		t.Fatalf("%+v %v", knew, err)
	}
	m := knew.Matters[0]
	who := map[string]api.Knower{}
	for _, k := range m.Who {
		who[k.How+" "+k.Name+k.Unit] = k
	}
	if leader := who["opened 测试leader"+fixture.Fengqiao]; leader.NewestAt != counted {
		t.Errorf("the leader: %+v", m.Who)
	}
	if _, told := who["told "+fixture.Station]; !told || *m.People[0].N != 40 || m.State != "响应中" {
		t.Errorf("the station, which had not looked, and 40 who were out: %+v", m)
	}
	later, err := b.Features.Duty.Knew(ctx, b.People["duty"], after)
	if err != nil || !slices.ContainsFunc(later.Matters[0].Who, func(k api.Knower) bool { return k.Name == "测试leader" && k.How == "opened" }) {
		t.Errorf("who opened it and decided later knew by opening it: %+v %v", later, err)
	}
	night, err := b.Features.Duty.Inquire(ctx, b.People["duty"], duty.Hours{From: r.CreatedAt, To: after, Grave: true, Record: r.ID.String()})
	if err != nil {
		t.Fatal(err)
	}
	find := func(pass func(api.Moment) bool) api.Moment {
		t.Helper()
		i := slices.IndexFunc(night.Items, pass)
		if i < 0 {
			t.Fatalf("%+v", night.Items)
		}
		return night.Items[i]
	}
	if opened := find(func(m api.Moment) bool { return m.Opened }); opened.By != "测试leader" || opened.At >= before {
		t.Errorf("%+v", opened)
	}
	if raised := find(func(m api.Moment) bool { return m.Text == "提到一级" }); raised.SawAt != counted || *raised.People[0].N != 90 {
		t.Errorf("decided on %+v", raised)
	}
	asked := find(func(m api.Moment) bool { return strings.HasPrefix(m.Title, "请求协办") })
	if !strings.Contains(asked.Title, b.Ledger.Policy.Load().Name(fixture.Station)) || !strings.Contains(asked.Title, "枫源村") {
		t.Errorf("told: %s", asked.Title)
	}
	paper, err := b.Features.Duty.NightPaper(ctx, b.People["duty"], duty.Hours{From: r.CreatedAt, To: after})
	if err != nil || !strings.Contains(string(paper), records.ShortClock(counted)+" 的情况，已转移 90") {
		t.Errorf("the paper does not say on which picture: %v", err)
	}
	quiet := at(1)
	look("duty")
	idle, err := b.Features.Duty.Inquire(ctx, b.People["duty"], duty.Hours{From: quiet, To: at(1)})
	if err != nil || !slices.ContainsFunc(idle.Items, func(m api.Moment) bool { return m.Opened && m.By == "测试duty" }) {
		t.Errorf("who opened it while nothing changed is not told: %+v %v", idle.Items, err)
	}
}
