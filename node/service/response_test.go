package service

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/api"
	"github.com/fengqiao/fengqiao/node/catalog"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/errs"
	"github.com/fengqiao/fengqiao/node/internal/matter"
	"github.com/fengqiao/fengqiao/node/internal/records"
)

const stationCode = township + "-S01"

// respond starts a response with a task for the station, one for the village
// and one that names a post nobody answers to.
func (b *testBox) respond() *domain.Record {
	b.t.Helper()
	now, _ := b.Box.Clock.Now()
	r, err := b.Create(context.Background(), b.people["duty"], records.KindIncident, "", matter.Input{Fields: map[string]any{
		"title": "枫源村进水", "plan": "flood", "level": "2", "village": village, "content": "三户被困，联系人 13800001234",
		"tasks/0/task": "抢险队伍集结待命", "tasks/0/who": "应急管理站", "tasks/0/units": []string{stationCode}, "tasks/0/due_at": now + 3600_000,
		"tasks/1/task": "转移危险区人员", "tasks/1/who": "村", "tasks/1/units": []string{village},
		"tasks/2/task": "开设隔离带", "tasks/2/who": "林业站",
		"tasks/3/task": "报告带班领导", "tasks/3/who": "值班员", "tasks/3/units": []string{township}, "tasks/3/done_at": now}})
	if err != nil {
		b.t.Fatalf("%v %+v", err, err)
	}
	return r
}

func (b *testBox) must(id envelope.RecordID) *domain.Record {
	b.t.Helper()
	r, err := b.Record(id)
	if err != nil {
		b.t.Fatal(err)
	}
	return r
}

func (b *testBox) mineOf(who string) []api.RecordRow {
	b.t.Helper()
	bench, err := b.Workbench(context.Background(), b.people[who])
	if err != nil {
		b.t.Fatal(err)
	}
	return bench.Queues[0].Items
}

// TestResponseReachesItsUnits: whoever works for a unit that a task names finds
// it, reads the response, signs and ticks off what is theirs, and nothing else.
func TestResponseReachesItsUnits(t *testing.T) {
	t.Parallel()
	b := newTestBox(t)
	r := b.respond()
	rows := b.mineOf("station")
	if len(rows) != 1 || rows[0].ID != r.ID.String() || rows[0].Task != "抢险队伍集结待命" || rows[0].Clock == nil || rows[0].Clock.ID != "task" {
		t.Fatalf("%+v", rows)
	}
	if rows := b.mineOf("grid"); len(rows) != 1 || rows[0].Task != "转移危险区人员" {
		t.Errorf("in the village: %+v", rows)
	}
	if rows := b.mineOf("mediator"); len(rows) != 0 {
		t.Errorf("whom no task names: %+v", rows)
	}
	view, err := b.View(b.people["station"], r.ID)
	if err != nil || view.Fields["content"].V != "三户被困，联系人 13800001234" {
		t.Fatalf("%+v %v", view.Fields["content"], err)
	}
	task := view.Response.Tasks
	if task[3].Mine {
		t.Error("what the desk does is not each station's")
	}
	if !task[0].Mine || !task[0].MaySign || !task[0].MayFinish || task[1].Mine || task[1].MaySign || task[1].MayFinish {
		t.Errorf("%+v", task)
	}
	item := func(n int64) matter.Input { return matter.Input{Inputs: map[string]any{"item": n}} }
	ctx := context.Background()
	next := func() string {
		view, err := b.View(b.people["station"], r.ID)
		if err != nil {
			t.Fatal(err)
		}
		return view.Response.Tasks[0].Next
	}
	began, _ := b.Box.Clock.Now()
	b.clock.advance(10 * time.Minute)
	for _, word := range []string{"sign", "depart", "arrive"} {
		if got := next(); got != word {
			t.Errorf("next is %q, not %q", got, word)
		}
		in := item(0)
		if word == "depart" {
			in.Inputs["start"] = began + 60_000 // written down later
		}
		b.step("station", r, word, in)
	}
	if got := next(); got != "" {
		t.Errorf("on site, and next is %q", got)
	}
	for n, in := range map[string]matter.Input{"another's": item(1), "none": item(9),
		"with changes": {Inputs: map[string]any{"item": int64(0)}, Fields: map[string]any{"tasks/1/task": "休息"}}} {
		var wrong *errs.InputError
		if _, err := b.Step(ctx, b.people["station"], r.ID, "finish", "", in); !errors.As(err, &wrong) {
			t.Errorf("%s: %v", n, err)
		}
	}
	b.clock.advance(time.Minute)
	done := item(0)
	done.Inputs["start"] = began + 9*60_000 // it was done before they found the time
	r = b.step("station", r, "finish", done)
	if rows := b.mineOf("station"); len(rows) != 0 {
		t.Errorf("all is done, and still: %+v", rows)
	}
	seen, err := b.View(b.people["duty"], r.ID)
	if err != nil {
		t.Fatal(err)
	}
	if u := seen.Response.Tasks[0].Units[0]; u.DepartedAt != began+60_000 || u.ArrivedAt <= u.DepartedAt {
		t.Errorf("on the way and there: %+v", u)
	}
	if first := seen.Response.Tasks[0]; first.Units[0].SignedBy != "测试station" || first.DoneAt != began+9*60_000 ||
		!strings.Contains(first.DoneBy, "测试station") ||
		seen.Response.Done != 2 {
		t.Errorf("%+v", first)
	}
	// A unit that is named later is asked as well.
	b.step("duty", r, "tasks", matter.Input{Fields: map[string]any{"tasks/2/units": []string{stationCode}}, Inputs: nil, Note: ""})
	if rows := b.mineOf("station"); len(rows) != 1 || rows[0].Task != "开设隔离带" {
		t.Errorf("named later: %+v", rows)
	}
	b.check()
}

// TestResponseEndsWithNames: nothing that is open is left to nobody.
func TestResponseEndsWithNames(t *testing.T) {
	t.Parallel()
	b := newTestBox(t)
	r := b.respond()
	if _, err := b.Create(context.Background(), b.people["grid"], "event", "",
		matter.Input{Fields: map[string]any{"title": "有人呼救", "type": "01", "urgency": "emergency", "village": village}}); err != nil {
		t.Fatal(err)
	}
	r = b.step("duty", r, "people", matter.Input{Fields: map[string]any{"missing": int64(1), "counted_by": "村支书"}})
	end := map[string]any{"result": "水退了"}
	try := func() []string {
		t.Helper()
		_, err := b.Step(context.Background(), b.people["leader"], r.ID, "end", "", matter.Input{Fields: end})
		var wrong *errs.InputError
		if err == nil || !errors.As(err, &wrong) {
			t.Fatalf("%v", err)
		}
		var paths []string
		for _, f := range wrong.Fields {
			paths = append(paths, f.Path)
		}
		return paths
	}
	open := []string{"tasks/0/left_to", "tasks/1/left_to", "tasks/2/left_to", "people_to", "matters_to"}
	if got := try(); !slices.Equal(got, open) {
		t.Errorf("%q", got)
	}
	view, err := b.View(b.people["leader"], r.ID)
	if err != nil || len(view.Response.Unsettled) != len(open) {
		t.Errorf("%+v %v", view.Response.Unsettled, err)
	}
	for _, path := range open[1:] {
		end[path] = "李站长 13800001111"
	}
	if got := try(); !slices.Equal(got, open[:1]) {
		t.Errorf("%q", got)
	}
	now, _ := b.Box.Clock.Now()
	end["tasks/0/done_at"] = now
	if r = b.step("leader", r, "end", matter.Input{Fields: end}); r.State != "ended" {
		t.Errorf("%+v", r)
	}
	// The final report follows the end, and no clock begins again.
	r = b.step("duty", r, "report", matter.Input{Inputs: map[string]any{"kind": "final"}, Fields: map[string]any{"course": "凌晨漫堤，六时退水"}})
	r = b.step("duty", r, "phoned", matter.Input{Inputs: map[string]any{"at": now}, Note: "县值班室王科长"})
	after, err := b.View(b.people["duty"], r.ID)
	if err != nil || slices.ContainsFunc(after.Clocks, func(c api.Clock) bool { return c.State != "stopped" }) {
		t.Errorf("%+v %v", after.Clocks, err)
	}
	for paper, title := range map[string]string{"county_report": "终报", "first_report": "初报", "next_report": "续报", "final_report": "终报"} {
		page, err := b.Paper(b.people["duty"], r.ID, paper)
		if err != nil {
			t.Fatal(err)
		}
		for _, want := range []string{"突发事件信息" + title, "凌晨漫堤，六时退水", "信息来源", "原因和性质", "影响范围", "发展趋势", "下一步"} {
			if !strings.Contains(string(page), want) {
				t.Errorf("%s lacks %s", paper, want)
			}
		}
	}
}

// TestReportRingsAtTheCounty: a report opens the response to the county and
// rings there until somebody takes it by name; only then its clock stops.
func TestReportRingsAtTheCounty(t *testing.T) {
	t.Parallel()
	for _, level := range []uint16{1, 2} {
		c, countyBox, a, _ := federation(t)
		if level > 1 {
			c.raise()
		}
		ctx := context.Background()
		r, err := a.Create(
			ctx,
			a.people["duty"],
			records.KindIncident,
			"",
			matter.Input{Fields: map[string]any{"title": "山洪", "plan": "flood", "level": "2", "tasks/0/task": "请求冲锋舟"}},
		)
		if err != nil {
			t.Fatal(err)
		}
		a.step("duty", r, "report", matter.Input{Inputs: map[string]any{"kind": "written"}, Fields: map[string]any{"cause": "暴雨"}})
		state := func(want string) api.ResponseReport {
			t.Helper()
			view, err := a.View(a.people["duty"], r.ID)
			if err != nil || view.Response.Report.State != want {
				t.Fatalf("level %d: %+v %v, want %s", level, view.Response.Report, err, want)
			}
			runs := slices.ContainsFunc(view.Clocks, func(c api.Clock) bool { return c.ID == "first_report" && c.State != "stopped" })
			if runs != (want != "taken") {
				t.Errorf("level %d, %s: the clock runs: %t", level, want, runs)
			}
			return view.Response.Report
		}
		state("here")
		c.heal()
		state("sent")
		if err := countyBox.Attend(ctx); err != nil {
			t.Fatal(err)
		}
		alarms, err := countyBox.Alarms(countyBox.people["duty"])
		at := slices.IndexFunc(alarms.Items, func(a api.Alarm) bool { return a.Reason == records.ReasonReported })
		if err != nil || at < 0 || alarms.Items[at].Level != 1 || alarms.Items[at].Matter != "山洪" {
			t.Fatalf("level %d: %+v %v", level, alarms, err)
		}
		for _, who := range []string{"duty", "leader", "officer"} {
			if view, err := countyBox.View(countyBox.people[who], r.ID); err != nil || view.Title != "山洪" ||
				view.Fields["cause"].V != "暴雨" ||
				view.Response.Tasks[0].Task != "请求冲锋舟" {
				t.Errorf("level %d, %s: %+v %v", level, who, view.RecordRow, err)
			}
		}
		if level > 1 {
			countyBox.step("duty", r, "take", matter.Input{Note: "测试duty"})
		} else { // at the first level the desk takes it with the alarm
			ring, err := countyBox.Record(
				matter.ReportAlarm(r, domain.ReportTo(countyBox.Policy.Load(), countyBox.must(r.ID), countyBox.Organisation())).ID())
			if err != nil {
				t.Fatal(err)
			}
			countyBox.step("duty", ring, "acknowledge", matter.Input{})
		}
		if err := countyBox.Attend(ctx); err != nil {
			t.Fatal(err)
		}
		if alarms, err := countyBox.Alarms(countyBox.people["duty"]); err != nil ||
			slices.ContainsFunc(alarms.Items, func(a api.Alarm) bool { return a.State == "raised" }) {
			t.Errorf("level %d: rings on: %+v %v", level, alarms, err)
		}
		c.heal()
		if err := a.Attend(ctx); err != nil {
			t.Fatal(err)
		}
		if got := state("taken"); !strings.Contains(got.By, "duty") {
			t.Errorf("level %d: %+v", level, got)
		}
		if level > 1 { // the final report follows the end
			r = a.step("leader", a.must(r.ID), "end", matter.Input{Fields: map[string]any{"result": "水已退", "tasks/0/left_to": "李站长"}})
			r = a.step("duty", r, "report", matter.Input{Inputs: map[string]any{"kind": "final"}})
			c.heal()
			countyBox.step("duty", r, "take", matter.Input{Note: "测试duty"})
			c.heal()
			if err := a.Attend(ctx); err != nil || domain.Taken(a.must(r.ID)) != nil {
				t.Errorf("the county's word on the final report is not heard: %v", err)
			}
		}
		c.heal()
		c.converged()
	}
}

// TestToldByTelephone: what the county heard while the line was down it has in
// writing as soon as the line is up, without another word of the township.
func TestToldByTelephone(t *testing.T) {
	t.Parallel()
	c, countyBox, a, _ := federation(t)
	r, err := a.Create(context.Background(), a.people["duty"], records.KindIncident, "",
		matter.Input{Fields: map[string]any{"title": "山洪", "plan": "flood", "level": "2", "tasks/0/task": "请求冲锋舟"}})
	if err != nil {
		t.Fatal(err)
	}
	now, _ := a.Clock.Now()
	a.step("duty", r, "phoned", matter.Input{Inputs: map[string]any{"at": now}, Note: "王科长"})
	c.heal()
	seen, err := countyBox.View(countyBox.people["duty"], r.ID)
	if err != nil || seen.Title != "山洪" || len(seen.Response.Tasks) != 1 {
		t.Errorf("the county reads %+v %v", seen.RecordRow, err)
	}
	told, err := a.View(a.people["duty"], r.ID)
	if err != nil || told.Response.Report.State != "phoned" || told.Response.Report.By != "王科长" {
		t.Errorf("%+v %v", told.Response.Report, err)
	}
}

// TestWallKeepsEmergencies: what runs stays on the wall, with or without an
// alarm, and tasks stand with the emergency that they belong to alone.
func TestWallKeepsEmergencies(t *testing.T) {
	t.Parallel()
	b := newTestBox(t)
	fire := b.emergency()
	b.clock.advance(time.Minute)
	flood := b.respond()
	w := b.wall()
	if len(w.Running) != 2 || w.Running[0].ID != flood.ID.String() || w.Running[0].Tasks != 4 || w.Running[0].VillageName != "枫源村" ||
		w.Running[1].Response {
		t.Fatalf("%+v", w.Running)
	}
	if w.Incident.ID != fire.ID.String() || w.Incident.Tasks != 0 {
		t.Errorf("tasks of the flood stand with the fire: %+v", w.Incident)
	}
	flood = b.step("duty", flood, "link", matter.Input{Inputs: map[string]any{"record": fire.ID.String(), "relation": "follows"}})
	if w = b.wall(); len(w.Running) != 1 || w.Incident.ID != flood.ID.String() || w.Incident.Tasks != 4 || len(w.Incident.Units) != 3 {
		t.Errorf("the response to the fire: %+v %+v", w.Running, w.Incident)
	}
	if w = b.wall(); len(w.Running) != 1 || len(w.Alarms) != 0 {
		t.Errorf("acknowledged: %+v %+v", w.Running, w.Alarms)
	}
	end := map[string]any{"result": "水退了"}
	for _, path := range []string{"tasks/0/left_to", "tasks/1/left_to", "tasks/2/left_to"} {
		end[path] = "李站长"
	}
	b.step("leader", flood, "end", matter.Input{Fields: end})
	if w = b.wall(); len(w.Running) != 1 || w.Running[0].ID != fire.ID.String() {
		t.Errorf("ended: %+v", w.Running)
	}
}

// TestRunningResponsesAreRenewed: one that runs under the rules of an earlier
// release follows those of this one, so that its tasks reach the units too.
func TestRunningResponsesAreRenewed(t *testing.T) {
	t.Parallel()
	b := newTestBox(t)
	ctx := context.Background()
	versions := b.Kinds.Embedded.Versions()
	old := versions[slices.IndexFunc(versions, func(k *catalog.Kind) bool {
		return k.Ref.ID == records.KindIncident &&
			k.Ref.Version == 1
	})]
	if err := b.Adopt(ctx, b.BoxCaller(), old.Definition, string(old.Source)); err != nil {
		t.Fatal(err)
	}
	step, _ := matter.CreateStep(old.Definition, "")
	d := &matter.Draft{Caller: b.people["duty"], Def: old.Definition, Ref: old.Ref, Step: step, Record: matter.NewRecordID()}
	if err := b.Fill(b.Policy.Load(), d, nil,
		matter.Input{Fields: map[string]any{"title": "旧规则下的响应", "plan": "flood", "level": "2", "tasks/0/task": "巡查山塘"}}); err != nil {
		t.Fatal(err)
	}
	r, err := b.Submit(ctx, d)
	if err != nil || r.Definition.Version != 1 {
		t.Fatalf("%+v %v", r, err)
	}
	if err := b.RenewResponses(ctx); err != nil {
		t.Fatal(err)
	}
	r = b.must(r.ID)
	if view, err := b.View(b.people["duty"], r.ID); err != nil || view.DefinitionVersion < 2 || view.Response == nil ||
		view.Title != "旧规则下的响应" ||
		view.State != "active" {
		t.Fatalf("%+v %v", view.RecordRow, err)
	}
	b.step("duty", r, "tasks", matter.Input{Fields: map[string]any{"tasks/0/units": []string{stationCode}}})
	if rows := b.mineOf("station"); len(rows) != 1 {
		t.Errorf("%+v", rows)
	}
	b.check()
}

// TestPostsAreAskedOnce: posts of a plan are found by the names of units; where
// none answers, people say which it is, and the next response knows.
func TestPostsAreAskedOnce(t *testing.T) {
	t.Parallel()
	b := newTestBox(t)
	post := func(name string) api.Post {
		t.Helper()
		c, err := b.Catalogue()
		at := slices.IndexFunc(c.Posts, func(p api.Post) bool { return p.Name == name })
		if err != nil || at < 0 {
			t.Fatalf("%s: %+v %v", name, c.Posts, err)
		}
		return c.Posts[at]
	}
	if p := post("值班员"); !slices.Equal(p.Units, []string{township}) {
		t.Errorf("the desk: %+v", p)
	}
	if p := post("村（社区）"); !p.Villages || len(p.Units) > 0 {
		t.Errorf("villages: %+v", p)
	}
	if p := post("林业站"); len(p.Units) > 0 {
		t.Errorf("nobody answers to it: %+v", p)
	}
	r := b.respond()
	b.step("duty", r, "tasks", matter.Input{Fields: map[string]any{"tasks/2/units": []string{stationCode}}})
	if p := post("林业站"); !slices.Equal(p.Units, []string{stationCode}) {
		t.Errorf("asked again: %+v", p)
	}
}

// TestNeighbourSignsForItsTask: a task may name the county or another township;
// who works there signs for it, and the desk sees who did.
func TestNeighbourSignsForItsTask(t *testing.T) {
	t.Parallel()
	c, top, a, b := federation(t)
	c.raise()
	r, err := a.Create(context.Background(), a.people["duty"], records.KindIncident, "", matter.Input{Fields: map[string]any{
		"title": "枫源村进水", "plan": "flood", "level": "2", "tasks/0/task": "派船", "tasks/0/units": []string{top.Organisation(), other}}})
	if err != nil {
		t.Fatal(err)
	}
	c.heal()
	waits := func() bool { return domain.ReportTo(b.Policy.Load(), b.must(r.ID), other) != nil }
	if !waits() {
		t.Error("the report rings at nobody's next door")
	}
	top.step("duty", r, "sign", matter.Input{Inputs: map[string]any{"item": 0}})
	b.step("leader", r, "sign", matter.Input{Inputs: map[string]any{"item": 0}})
	c.heal()
	if waits() {
		t.Error("who signed for the task is asked to take the report")
	}
	v, err := a.View(a.people["duty"], r.ID)
	if err != nil {
		t.Fatal(err)
	}
	for _, u := range v.Response.Tasks[0].Units {
		if u.SignedAt == 0 || u.SignedBy == "" {
			t.Errorf("%s has not signed: %+v", u.Name, u)
		}
	}
	// They tick it off, from their own box.
	if rows := b.mineOf("leader"); len(rows) != 1 || rows[0].Task != "派船" {
		t.Errorf("over there: %+v", rows)
	}
	b.step("leader", r, "finish", matter.Input{Inputs: map[string]any{"item": 0}})
	if v, err := b.View(b.people["leader"], r.ID); err != nil || v.Response.Done != 1 || v.Response.Tasks[0].MayFinish {
		t.Errorf("to who did it: %+v %v", v.Response, err)
	}
	c.heal()
	c.attends(a)
	v, err = a.View(a.people["duty"], r.ID)
	if task := v.Response.Tasks[0]; err != nil || !strings.Contains(task.DoneBy, a.Policy.Load().Name(other)) ||
		a.must(r.ID).Int("tasks/0/done_at") != task.DoneAt {
		t.Errorf("at home: %+v %v", task, err)
	}
	c.heal()
	if rows := b.mineOf("leader"); len(rows) != 0 {
		t.Errorf("done, and still over there: %+v", rows)
	}
	c.converged()
}

// TestEveryOfficeTicksOffItsTask: on a box alone too, whatever the role of its people.
func TestEveryOfficeTicksOffItsTask(t *testing.T) {
	t.Parallel()
	b := newReaching(t)
	petitionDesk := b.people["tasked"].Grants[0].Organisation
	b.hire("letters", domain.RolePetitionOfficer, petitionDesk)
	fields := map[string]any{"title": "枫源村进水", "plan": "flood", "level": "3"}
	units := map[string]string{"justice": justiceHere, "panel": committeeHere, "letters": petitionDesk, "police": policeHere,
		"reporter": gridHere}
	names := slices.Sorted(maps.Keys(units))
	for i, name := range names {
		fields[fmt.Sprintf("tasks/%d/task", i)], fields[fmt.Sprintf("tasks/%d/units", i)] = name, []string{units[name]}
	}
	r, err := b.Create(context.Background(), b.people["sender"], records.KindIncident, "", matter.Input{Fields: fields})
	if err != nil {
		t.Fatal(err)
	}
	for i, name := range names {
		for _, step := range []string{"sign", "finish"} {
			r = b.step(name, r, step, matter.Input{Inputs: map[string]any{"item": i}})
		}
	}
	if open := slices.DeleteFunc(domain.ResponseTasks(r), func(task domain.ResponseTask) bool { return task.Done > 0 }); len(open) > 0 {
		t.Errorf("%+v are open", open)
	}
}

// TestTownshipsTaskIsItsOffices: what names the township itself stands at everybody
// who works for it as a whole, entered there or at a station of it, and at nobody else.
func TestTownshipsTaskIsItsOffices(t *testing.T) {
	t.Parallel()
	b := newReaching(t)
	b.hire("letters", domain.RolePetitionOfficer, stationThere)
	r, err := b.Create(context.Background(), b.people["sender"], records.KindIncident, "", matter.Input{Fields: map[string]any{
		"title": "枫源村进水", "plan": "flood", "level": "3", "tasks/0/task": "接听群众来电", "tasks/0/units": []string{township}}})
	if err != nil {
		t.Fatal(err)
	}
	for _, name := range []string{"sender", "chief", "petitions", "letters", "justice"} {
		if rows := b.mineOf(name); !slices.ContainsFunc(rows, func(row api.RecordRow) bool { return row.ID == r.ID.String() }) {
			t.Errorf("%s has %+v", name, rows)
		}
		if v, err := b.View(b.people[name], r.ID); err != nil || !v.Response.Tasks[0].Mine || !v.Response.Tasks[0].MayFinish {
			t.Errorf("%s: %+v %v", name, v.Response, err)
		}
	}
	if sees := b.whoSees(r.ID); slices.Contains(sees, "police") || slices.Contains(sees, "village") || slices.Contains(sees, "system") {
		t.Errorf("seen by %v", sees)
	}
	others, err := b.Create(context.Background(), b.people["sender"], records.KindIncident, "", matter.Input{Fields: map[string]any{
		"title": "溪水上涨", "plan": "flood", "level": "3", "tasks/0/task": "疏散", "tasks/0/units": []string{policeHere}}})
	if err != nil {
		t.Fatal(err)
	}
	if sees := b.whoSees(others.ID); slices.Contains(sees, "petitions") || slices.Contains(sees, "justice") {
		t.Errorf("a response that asks nothing of the office is seen by %v", sees)
	}
	b.step("letters", r, "finish", matter.Input{Inputs: map[string]any{"item": 0}})
	if rows := b.mineOf("petitions"); len(rows) != 0 {
		t.Errorf("done, and still there: %+v", rows)
	}
}

// TestSilentUnitRings: a unit that does not sign for its task rings at the desk by
// name, with the task and the telephone, again after it was acknowledged, until
// it signs; a later task that it leaves alone rings anew.
func TestSilentUnitRings(t *testing.T) {
	t.Parallel()
	b := newTestBox(t)
	ctx := context.Background()
	if _, err := b.Step(ctx, b.systemAdmin(), b.Policy.Load().ByCode[stationCode].Record, "amend", "",
		matter.Input{Fields: map[string]any{"phone": "0575-87010001"}}); err != nil {
		t.Fatal(err)
	}
	r := b.respond()
	rings := func() (out []api.Alarm) {
		t.Helper()
		if err := errors.Join(b.Supervise(ctx), b.Settled(ctx)); err != nil {
			t.Fatal(err)
		}
		list, err := b.Alarms(b.people["duty"])
		if err != nil {
			t.Fatal(err)
		}
		for _, a := range list.Items {
			if a.Reason == records.ReasonUnsigned && a.Unit == b.Policy.Load().Name(stationCode) {
				out = append(out, a)
			}
		}
		return out
	}
	sign := func(n int64) { b.step("station", r, "sign", matter.Input{Inputs: map[string]any{"item": n}}) }
	b.clock.advance(4 * time.Minute)
	if got := rings(); len(got) != 0 {
		t.Fatalf("after four minutes: %+v", got)
	}
	b.clock.advance(time.Minute)
	got := rings()
	if len(got) != 1 || got[0].Level != 1 || got[0].Task != "抢险队伍集结待命" || got[0].Phone != "0575-87010001" || got[0].Matter != "枫源村进水" {
		t.Fatalf("%+v", got)
	}
	id, err := envelope.ParseRecordID(got[0].ID)
	if err != nil {
		t.Fatal(err)
	}
	b.step("duty", b.must(id), "acknowledge", matter.Input{})
	if got := rings(); len(got) != 1 || got[0].State != "acknowledged" {
		t.Errorf("acknowledged: %+v", got)
	}
	b.clock.advance(5 * time.Minute)
	if got := rings(); len(got) != 1 || got[0].State != "raised" || got[0].Again == "" {
		t.Errorf("left alone: %+v", got)
	}
	sign(0)
	if ring := b.must(id); ring.State != "cleared" {
		t.Errorf("signed for, and %s", ring.State)
	}
	b.clock.advance(time.Minute)
	r = b.step("duty", r, "tasks", matter.Input{Fields: map[string]any{"tasks/2/units": []string{stationCode}}})
	b.clock.advance(5 * time.Minute)
	if got := rings(); len(got) != 1 || got[0].Task != "开设隔离带" {
		t.Errorf("a later task: %+v", got)
	}
	b.step("duty", r, "finish", matter.Input{Inputs: map[string]any{"item": int64(2)}})
	if got := rings(); len(got) != 0 {
		t.Errorf("the task is done: %+v", got)
	}
	b.check()
}

// TestFiveNumbersAreRead: with time and source on the page of the situation, the
// leader's first page and the wall, which has the office in place of a name.
func TestFiveNumbersAreRead(t *testing.T) {
	t.Parallel()
	b := newTestBox(t)
	r := b.respond()
	b.clock.advance(time.Hour)
	r = b.step("duty", r, "resources", matter.Input{Fields: map[string]any{"resources/0/kind": "shelter", "resources/0/name": "枫桥镇中学",
		"resources/0/holds": int64(200), "resources/0/housed": int64(112), "resources/1/kind": "team", "resources/1/name": "冲锋舟 2 艘"}})
	housed := r.ChangedAt
	b.clock.advance(time.Minute)
	b.step("duty", r, "people", matter.Input{Fields: map[string]any{"moved": int64(120), "missing": int64(1), "counted_by": "村支书老王"}})
	entered := b.must(r.ID).ChangedAt
	s, err := b.Situation(context.Background(), b.people["duty"])
	if err != nil {
		t.Fatal(err)
	}
	read := map[string]*api.Counts{"situation": s.Running[0].Counts, "leader": b.mineOf("leader")[0].Counts,
		"wall": b.wall().Running[0].Counts}
	for where, counts := range read {
		by := "村支书老王"
		if where == "wall" {
			by = b.Policy.Load().Name(township)
		}
		if counts == nil || counts.At != entered || counts.By != by || len(counts.People) != 5 || counts.People[0].N == nil ||
			*counts.People[0].N != 120 || counts.People[1].N != nil || *counts.People[3].N != 1 || counts.Housed != 112 || counts.Room != 88 {
			t.Errorf("%s: %+v", where, counts)
		}
	}
	leader := b.people["leader"]
	leader.Lang = "en" // the county hears the report in Chinese all the same
	seen, err := b.View(leader, r.ID)
	if err != nil {
		t.Fatal(err)
	}
	if s := seen.Response.Shelters; len(s) != 1 || s[0].Name != "枫桥镇中学" || s[0].Housed != 112 || s[0].Holds != 200 || s[0].At != housed ||
		!strings.Contains(s[0].By, "测试duty") {
		t.Errorf("each shelter: %+v", s)
	}
	report := strings.Join(seen.Response.Report.Lines, "\n")
	if !strings.Contains(report, "枫桥镇中学安置 112 人") || regexp.MustCompile(`[a-z]`).MatchString(report) {
		t.Errorf("the report: %v", seen.Response.Report.Lines)
	}
}
