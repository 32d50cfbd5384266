package incident

import (
	"cmp"
	"fmt"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/api"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/countylink"
	"github.com/fengqiao/fengqiao/node/internal/core/lookup"
	"github.com/fengqiao/fengqiao/node/internal/core/policy"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/core/status"
	"github.com/fengqiao/fengqiao/node/internal/core/view"
	"github.com/fengqiao/fengqiao/node/internal/lib/clock"
	"github.com/fengqiao/fengqiao/node/internal/model/roster"
)

// peopleFields are the five numbers in the order in which they are always given.
var peopleFields = []string{"moved", "trapped", "injured", "missing", "dead"}

// Response is what stands on top of a response to an emergency; nil for other
// kinds, and for those who may not read its text.
func (v *Viewer) Response(f lookup.Found) (*api.Response, error) {
	r, def := f.Record, f.Def
	if !domain.IsResponse(def) || f.Sight < domain.SightText {
		return nil, nil
	}
	out := &api.Response{Tasks: []api.ResponseTask{}, People: v.People(def, r),
		Commander: v.Commander(r), Unsettled: []api.Unsettled{}}
	text := textsOf{v: v, f: f}
	counted := v.counts(def, r, &text)
	out.CountedAt, out.CountedBy, out.Room = counted.At, counted.By, counted.Room
	out.Shelters = v.shelters(r, &text)
	for _, t := range domain.ResponseTasks(r) {
		out.Tasks = append(out.Tasks, v.responseTask(def, r, t, &text))
		if t.Done > 0 {
			out.Done++
		}
	}
	var err error
	if out.Scene, err = v.TaskScene(f); err != nil {
		return nil, err
	}
	if place := strings.TrimSpace(v.view.Policy.Name(r.Text(domain.FieldVillage)) + " " + text.at("place")); out.Scene == nil && place != "" &&
		!v.view.Caller.Away && status.IsOpen(def, r) && v.hasTask(r) {
		out.Scene = &api.Scene{Place: place}
	}
	if out.Report, err = v.reportState(f, out, &text); err != nil {
		return nil, err
	}
	if end, ok := def.Step(domain.StepEnd); ok && v.view.Offers(def, end, r) {
		households, failed := Of(v.app).Evacuation(r, Latest) // It is read first, so that the version is never newer than the lines.
		lines, err := v.Unsettled(def, r)
		if err = cmp.Or(failed, err); err != nil {
			return nil, err
		}
		out.HouseholdsVersion = households.Version
		for _, l := range lines {
			out.Unsettled = append(out.Unsettled, api.Unsettled{Path: l.Path, Text: v.view.Say(l.Zh, l.En)})
		}
	}
	return out, text.err
}

// textsOf gives sealed texts of one record; the first error stays.
type textsOf struct {
	v   *Viewer
	f   lookup.Found
	err error
}

func (t *textsOf) at(path string) string {
	s, err := t.v.view.Plain(t.f.Def, t.f.Record, path)
	if t.err == nil {
		t.err = err
	}
	if t.f.Sight < domain.SightTeam {
		s = domain.MaskText(s)
	}
	return s
}

func (v *Viewer) People(def *domain.Definition, r *domain.Record) []api.PeopleCount {
	out := make([]api.PeopleCount, len(peopleFields))
	for i, key := range peopleFields {
		field, _ := def.FieldAt(key)
		out[i] = api.PeopleCount{Key: key, Title: field.Title.In(v.view.Lang)}
		if n, said := r.Open[key].(int64); said {
			out[i].N = &n
		}
	}
	return out
}

// CountsByOffice are the five numbers without a word that somebody typed: their
// time is that of their entry where nobody gave another, their source the office
// that entered them.
func (v *Viewer) CountsByOffice(def *domain.Definition, r *domain.Record) api.Counts {
	out := api.Counts{People: v.People(def, r)}
	for _, at := range sheltersOf(r) {
		out.Housed += r.Int(at + "housed")
		out.Room += max(0, r.Int(at+"holds")-r.Int(at+"housed"))
	}
	for _, e := range slices.Backward(r.Steps) {
		dated := slices.Contains(e.Changed, "counted_at")
		if !dated && !slices.ContainsFunc(peopleFields, func(f string) bool { return slices.Contains(e.Changed, f) }) {
			continue
		}
		if out.At, out.By = records.Happened(e), v.view.Policy.Name(e.Actor.Organisation); dated {
			out.At = cmp.Or(r.Int("counted_at"), out.At)
		}
		break
	}
	return out
}

func (v *Viewer) counts(def *domain.Definition, r *domain.Record, text *textsOf) api.Counts {
	out := v.CountsByOffice(def, r)
	out.By = cmp.Or(text.at("counted_by"), out.By)
	return out
}

// sheltersOf are the paths of those resources of a response that hold people.
func sheltersOf(r *domain.Record) (paths []string) {
	for _, n := range r.Items("resources") {
		if at := "resources/" + strconv.Itoa(n) + "/"; r.Int(at+"holds")+r.Int(at+"housed") > 0 {
			paths = append(paths, at)
		}
	}
	return paths
}

func (v *Viewer) shelters(r *domain.Record, text *textsOf) []api.Shelter {
	out := []api.Shelter{}
	for _, at := range sheltersOf(r) {
		s := api.Shelter{Name: text.at(at + "name"), Place: text.at(at + "place"), Phone: text.at(at + "phone"),
			Housed: r.Int(at + "housed"), Holds: r.Int(at + "holds")}
		for _, e := range r.Steps {
			if slices.Contains(e.Changed, at+"housed") || slices.Contains(e.Changed, at+"holds") {
				s.At, s.By = records.Happened(e), strings.TrimSpace(v.view.Policy.Name(e.Actor.Organisation)+" "+v.view.ActorName(e.Actor))
			}
		}
		out = append(out, s)
	}
	return out
}

// Commander leads on site: who is named, or else the leader on duty.
func (v *Viewer) Commander(r *domain.Record) string {
	if id := r.Text("commander"); id != "" {
		return v.view.AccountName(id)
	}
	if r.Custodian != v.app.Node.Organisation() {
		return ""
	}
	duty, err := roster.For(v.app, v.view).Now()
	if err != nil || duty.Shift == nil || duty.Shift.Leader == nil {
		return "" // a roster that cannot be read keeps nobody from the response
	}
	return duty.Shift.Leader.Name
}

func (v *Viewer) responseTask(def *domain.Definition, r *domain.Record, t domain.ResponseTask, text *textsOf) api.ResponseTask {
	at := fmt.Sprintf("tasks/%d/", t.N)
	out := api.ResponseTask{
		N:      int64(t.N),
		Task:   text.at(at + "task"),
		Who:    text.at(at + "who"),
		DueAt:  t.Due,
		DoneAt: t.Done,
		Stage:  v.Progress(r, t).Stage,
		Units:  []api.TaskUnit{},
		Mine:   t.For(v.view.Policy, v.view.Caller.Actors()...),
	}
	for _, code := range t.Units {
		out.Units = append(out.Units, v.TaskUnit(r, t, code))
	}
	for _, e := range r.Steps {
		if t.Done > 0 && slices.Contains(e.Changed, at+"done_at") {
			out.DoneBy = v.doneBy(r, t, e.Actor)
		}
	}
	if told := domain.ToldDone(r, t); told != nil {
		out.DoneBy = v.doneBy(r, t, told.Actor)
	}
	may := func(id string) bool {
		step, ok := def.Step(id)
		return ok && t.Done == 0 && v.view.Offers(def, step, r)
	}
	if next := v.nextWord(out.Units); out.Mine && may(next) {
		out.Next, out.MaySign = next, next == domain.StepSignTask
	}
	out.MayFinish = (may(domain.StepFinish) || may(domain.StepToldDone)) && v.view.Policy.WorksOn(v.view.Caller, r, t)
	return out
}

// doneBy names who did a task: where the box ticked it off, who had told it so.
func (v *Viewer) doneBy(r *domain.Record, t domain.ResponseTask, by envelope.Actor) string {
	for _, e := range r.Appended {
		if by.User.IsZero() && e.Step == domain.StepToldDone && e.Inputs["item"] == int64(t.N) {
			by = e.Actor
		}
	}
	return strings.TrimSpace(v.view.Policy.Name(by.Organisation) + " " + v.view.ActorName(by))
}

// nextWord is what the reader's own unit says next of a task; "" once it is there.
func (v *Viewer) nextWord(units []api.TaskUnit) string {
	var said api.TaskUnit
	for _, u := range units {
		if slices.ContainsFunc(v.view.Caller.Actors(), func(a envelope.Actor) bool { return domain.ActsFor(v.view.Policy, a, u.Code) }) {
			said.SignedAt = max(said.SignedAt, u.SignedAt)
			said.DepartedAt = max(said.DepartedAt, u.DepartedAt)
			said.ArrivedAt = max(said.ArrivedAt, u.ArrivedAt)
		}
	}
	switch {
	case said.ArrivedAt > 0:
		return ""
	case said.DepartedAt > 0:
		return domain.StepOnSite
	case said.SignedAt > 0:
		return domain.StepDepart
	}
	return domain.StepSignTask
}

func (v *Viewer) TaskUnit(r *domain.Record, t domain.ResponseTask, code string) api.TaskUnit {
	u := api.TaskUnit{
		Code:   code,
		Name:   v.view.Policy.Name(code),
		Nobody: v.view.Policy.TenantOf(code) == v.app.Node.Organisation() && !v.view.Policy.Peopled(code),
	}
	told := int64(0)
	for _, e := range r.Appended {
		if e.Told(code) && e.At >= domain.AskedSince(r, t) {
			told = records.Happened(e)
		}
		if e.Inputs["item"] != int64(t.N) || !domain.ActsFor(v.view.Policy, e.Actor, code) {
			continue
		}
		said := map[string]*int64{
			domain.StepSignTask: &u.SignedAt,
			domain.StepDepart:   &u.DepartedAt,
			domain.StepOnSite:   &u.ArrivedAt,
		}[e.Step]
		if at := records.Happened(e); said != nil && (*said == 0 || at < *said) {
			if *said = at; e.Step == domain.StepSignTask {
				u.SignedBy = v.view.ActorName(e.Actor)
			}
		}
	}
	if told > 0 && u.SignedAt == 0 {
		u.Name, u.Nobody = v.view.ToldAt(u.Name, told), false
	}
	if silent := u.Nobody || u.SignedAt == 0 && t.Done == 0 && code != r.Custodian; silent {
		for _, c := range slices.Backward(v.view.Contacts(code)) { // the first is the unit's own
			u.Phone = c.Phone
		}
	}
	return u
}

// reportState says how far the last report has got.
func (v *Viewer) reportState(f lookup.Found, about *api.Response, text *textsOf) (api.ResponseReport, error) {
	r := f.Record
	above := v.view.Policy.AboveTenant(r.Custodian)
	out := api.ResponseReport{State: "none", Joined: v.view.Policy.Members != nil && above != "", Lines: v.reportLines(f, about, text)}
	if above != "" {
		out.To, out.Phone = v.view.Policy.Name(above), v.app.Directory.UnitPhone(v.view.Policy, above)
	}
	if line, joined := v.app.Node.LinkStatus(); joined {
		condition := line.Condition(time.UnixMilli(v.view.Now))
		out.Cut = condition != countylink.Well && condition != countylink.Copied
	}
	if step, ok := f.Def.Step(domain.StepReport); ok {
		out.MayDo = v.view.Offers(f.Def, step, r)
	}
	waits := domain.ReportTo(v.view.Policy, r, v.app.Node.Organisation())
	if step, ok := f.Def.Step(domain.StepTake); ok && waits != nil {
		out.MayTake = v.view.Offers(f.Def, step, r)
	}
	last := v.lastWordOnReport(r, above)
	out.At = last.At
	switch last.Step {
	case "":
		return out, nil
	case domain.StepReport:
		left, err := v.view.HasLeft(r, last.Op)
		out.State = map[bool]string{false: "here", true: "sent"}[left]
		return out, err
	}
	if at, given := last.Inputs["at"].(int64); given {
		out.At = at
	}
	by, err := v.noteOf(f, last)
	out.State, out.By = map[string]string{domain.StepTake: "taken", domain.StepPhoned: "phoned"}[last.Step], by
	return out, err
}

// lastWordOnReport returns the latest report, or the call or the county's acknowledgement that followed it.
func (v *Viewer) lastWordOnReport(r *domain.Record, county string) (last domain.Entry) {
	entries := records.AllEntries(r)
	var current []any // the operations that the county quotes when it takes that report, and no earlier one
	for _, e := range entries {
		switch {
		case e.Step == domain.StepReport:
			last, current = e, []any{domain.OpText(e.Op)}
		case e.Effect == domain.CopyTo:
			current = append(current, domain.OpText(e.Op))
		case e.Step == domain.StepPhoned:
			last = e
		}
	}
	for _, e := range entries {
		taken := e.Step == domain.StepTake && slices.Contains(current, e.Inputs["quote"])
		if taken && v.view.Policy.TenantOf(e.Actor.Organisation) == county && e.At >= last.At {
			last = e
		}
	}
	return last
}

func (v *Viewer) noteOf(f lookup.Found, e domain.Entry) (string, error) {
	for _, s := range e.Sealed {
		if s.Path == domain.InNote && s.Part == 0 {
			return v.view.OpenOrErased(f.Record, s)
		}
	}
	return "", nil
}

// reportLines is the report to the county as it is read out, with all that such a
// report must have; what nobody knows yet says so. The county hears it in Chinese,
// whatever language the page has.
func (v *Viewer) reportLines(f lookup.Found, about *api.Response, text *textsOf) []string {
	chinese := *v.view
	chinese.Lang = "zh"
	spoken := For(v.app, &chinese)
	r := f.Record
	open, done := []string{}, []string{}
	for _, t := range about.Tasks {
		if t.DoneAt > 0 {
			done = append(done, t.Task)
		} else {
			open = append(open, t.Task)
		}
	}
	var counts []string
	for _, p := range spoken.counts(f.Def, r, text).People {
		if p.N != nil {
			counts = append(counts, fmt.Sprintf("%s %d 人", p.Title, *p.N))
		}
	}
	if len(counts) > 0 && about.CountedAt > 0 {
		counts = append(counts, "截至 "+records.ClockTime(about.CountedAt))
	}
	for _, s := range about.Shelters {
		counts = append(counts, fmt.Sprintf("%s安置 %d 人", s.Name, s.Housed))
	}
	there, err := Of(v.app).householdsInReport(r)
	text.err = cmp.Or(text.err, err)
	join := func(parts ...string) string {
		return strings.Join(slices.DeleteFunc(parts, func(s string) bool { return s == "" }), "；")
	}
	var successor string
	if who := text.at(FieldPeopleTo); who != "" && r.State != "active" {
		successor = "尚未确认安全的人员由" + who + "接着负责"
	}
	unknown := func(s string) string { return cmp.Or(s, "正在核实") }
	lines := []string{
		fmt.Sprintf(
			"%s报告：%s，已启动%s%s响应。",
			v.view.Policy.Name(r.Custodian),
			text.at("title"),
			spoken.view.Label(TablePlans, r.Text("plan")),
			spoken.view.Label("response_level", r.Text("level")),
		),
		"时间：" + records.ClockTime(cmp.Or(r.Int("occurred_at"), r.CreatedAt)),
		"地点：" + unknown(strings.TrimSpace(v.view.Policy.Name(r.Text(domain.FieldVillage))+" "+text.at("place"))),
		"信息来源：" + unknown(text.at("source")),
		"原因和性质：" + unknown(text.at("cause")),
		"基本过程：" + unknown(text.at("course")),
		"后果：" + unknown(join(strings.Join(counts, "、"), there)),
		"影响范围：" + unknown(text.at("content")),
		"发展趋势：" + unknown(text.at("trend")),
		"已采取的措施：" + unknown(join(text.at("measures"), strings.Join(done, "、"))),
		"下一步：" + unknown(join(successor, text.at("next"), strings.Join(open, "、"))),
	}
	warnings, err := Warnings.Of(v.app)(r.Custodian)
	if text.err = cmp.Or(text.err, err); len(warnings) == 0 || r.State != "active" {
		return lines
	}
	var inForce []string
	for _, w := range warnings {
		inForce = append(inForce, w.Title)
	}
	return slices.Insert(lines, 1, "现行预警："+join(inForce...))
}

// FieldPeopleTo names who looks after those who are not safe when a response ends.
const FieldPeopleTo = "people_to"

// unsettledLine is one of what a response must not end over in silence.
type unsettledLine struct{ Path, Zh, En string }

func (v *Viewer) Unsettled(def *domain.Definition, r *domain.Record) ([]unsettledLine, error) {
	waiting, err := v.unaccepted(r)
	if err != nil {
		return nil, err
	}
	var out []unsettledLine
	for _, path := range domain.Unsettled(r, waiting) {
		l := unsettledLine{Path: path}
		switch path {
		case FieldPeopleTo:
			missing := cmp.Or(v.view.FieldText(def, "missing", r.Open["missing"]), "—")
			trapped := cmp.Or(v.view.FieldText(def, "trapped", r.Open["trapped"]), "—")
			l.Zh, l.En = "失踪 "+missing+" 人，被困 "+trapped+" 人", missing+" missing, "+trapped+" trapped"
		case "matters_to":
			l.Zh, l.En = fmt.Sprintf("%d 件特急事件没有人受理", waiting), fmt.Sprintf("Emergencies that nobody accepted (%d)", waiting)
		default:
			task, err := v.view.Plain(def, r, strings.TrimSuffix(path, "left_to")+"task")
			if err != nil {
				return nil, err
			}
			l.Zh, l.En = "任务没有完成："+task, "Not done: "+task
		}
		out = append(out, l)
	}
	households, err := Of(v.app).Evacuation(r, Latest)
	if len(households.Remaining)+households.Unread == 0 { // Those who were not at home hold up no ending.
		return out, err
	}
	there := households.text()
	people := unsettledLine{FieldPeopleTo, there.ZH, there.EN}
	if i := slices.IndexFunc(out, func(l unsettledLine) bool { return l.Path == people.Path }); i >= 0 {
		people.Zh, people.En = out[i].Zh+"；"+people.Zh, out[i].En+". "+people.En
		out = slices.Delete(out, i, i+1)
	}
	return slices.Insert(out, 0, people), nil
}

// unaccepted counts the emergencies and cries for help at a response's desk that nobody has taken up.
// The event that an undone end of this response has left is not among them.
func (v *Viewer) unaccepted(r *domain.Record) (n int, err error) {
	s, err := v.SituationOf(r.Custodian, v.visible)
	for _, f := range s.Running {
		e := f.Record
		origin, _ := records.Origin(e)
		waits := f.Def.ID == records.KindEvent && e.State == "reported" && e.Import == "" && !records.Responded(e) && origin != r.ID
		if s.Own(e) && (waits || s.Cried(e.ID)) {
			n++
		}
	}
	return n, err
}

// hasTask: a response waits for the reader's unit.
func (v *Viewer) hasTask(r *domain.Record) bool {
	return r.Definition.ID == records.KindIncident && slices.ContainsFunc(domain.ResponseTasks(r), func(t domain.ResponseTask) bool {
		return t.Done == 0 && t.For(v.view.Policy, v.view.Caller.Actors()...)
	})
}

// ownTask puts the task of the reader's unit in place of the response's own
// clock: what a station has to do, and by when.
func (v *Viewer) ownTask(f lookup.Found, row *api.RecordRow) {
	if !domain.IsResponse(f.Def) || f.Sight < domain.SightText || slices.Contains(view.OwnOrganisations(v.view.Caller), f.Record.Holder) {
		return
	}
	text := textsOf{v: v, f: f}
	var first *domain.ResponseTask
	open := 0
	for _, t := range domain.ResponseTasks(f.Record) {
		if t.Done > 0 || !t.For(v.view.Policy, v.view.Caller.Actors()...) {
			continue
		}
		if open++; first == nil || t.Due < first.Due {
			first = &t
		}
	}
	if first == nil {
		return
	}
	row.Task = v.tasksNamed(&text, first.N, open)
	row.Clock = v.taskClock(first.Due)
}

// tasksNamed names one task of several.
func (v *Viewer) tasksNamed(text *textsOf, first, of int) string {
	task := text.at(fmt.Sprintf("tasks/%d/task", first))
	if of > 1 {
		return v.view.Say(fmt.Sprintf("%s 等 %d 项任务", task, of), fmt.Sprintf("%s and %d more", task, of-1))
	}
	return task
}

// soonDue is how long before its time a task begins to press.
const soonDue = 10 * time.Minute

// taskClock shows the time of a task as the deadlines of matters are shown; nil
// for one without.
func (v *Viewer) taskClock(due int64) *api.Clock {
	if due == 0 {
		return nil
	}
	d := policy.Deadline{
		Clock:    "task",
		Deadline: clock.Deadline{Started: 1, Due: due, Warn: due - soonDue.Milliseconds(), Yellow: due, Red: due},
	}
	return &api.Clock{
		ID:               d.Clock,
		Title:            v.view.Say("任务", "Task"),
		State:            string(d.Look(v.view.Now)),
		DueAt:            due,
		WarnAt:           d.Warn,
		YellowAt:         due,
		RedAt:            due,
		NextAt:           d.Next(v.view.Now),
		RemainingMinutes: (due - v.view.Now) / 60_000,
		Text:             v.view.Remaining(d),
	}
}
