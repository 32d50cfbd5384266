package simulation

import (
	"cmp"
	"fmt"
	"maps"
	"math/rand/v2"
	"net/url"
	"slices"
	"strings"
	"time"

	"github.com/fengqiao/fengqiao/node/api"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/feature/cases"
	"github.com/fengqiao/fengqiao/node/internal/testkit/fixture"
)

// page is a matter as one person sees it. It is empty if they cannot open it.
type page struct {
	api.Record
	Actions []action `json:"actions"`
}

func (p *person) open(m *matter) *page {
	pages, key := p.box.w.pages, p.name+" "+m.name
	if pages[key] == nil {
		pages[key] = &page{}
		p.call("GET", m.path(), nil, pages[key])
		m.firstVersion = cmp.Or(m.firstVersion, pages[key].Version)
		for _, paper := range pages[key].Papers {
			if !slices.Contains(m.printable, paper.ID) {
				m.printable = append(m.printable, paper.ID)
			}
		}
	}
	return pages[key]
}

// button is something that the page of a matter offers beside its actions.
type button struct {
	verb  string
	shown func(*person, *page) bool
	press func(*form) bool
}

func handles(_ *person, pg *page) bool { return pg.Sight == "team" && pg.Erasure == nil }

func atDesk(p *person, pg *page) bool {
	return handles(p, pg) && p.role == domain.RoleDutyOfficer && pg.Kind == records.KindEvent && !pg.Closed && pg.Custodian == p.org
}

var buttons = []button{
	{"undo", func(_ *person, pg *page) bool { return pg.Undo != nil }, func(f *form) bool {
		return f.send(domain.Step{ID: f.verb}, f.m.path("/undo"), object{"seen": f.page.Version}, nil)
	}},
	{"agree_to_erase", func(_ *person, pg *page) bool { return pg.Erasing != nil && pg.Erasing.MayAgree }, func(f *form) bool {
		return f.send(f.m.step("erase"), f.m.path("/steps/erase"), object{"inputs": object{"reason": "request"}, "note": "同意"}, nil)
	}},
	{"decide", func(_ *person, pg *page) bool { return oneOf(pg.Badge.Code, "late", "needs_decision") }, (*form).decide},
	{"attach", handles, func(f *form) bool {
		return f.by.call("PUT", f.m.path("/files?name=", url.QueryEscape(f.text("note")+".txt")), []byte(f.text("file")), nil).ok()
	}},
	{"write", handles, func(f *form) bool { return f.post("/messages", object{"note": f.text("note")}) }},
	{domain.StepWithdrawEntry, mayWithdraw, (*form).withdrawEntry},
	{"visit", mayVisit, (*form).visit},
	{"announce", atDesk, func(f *form) bool { return f.post("/public", object{"title": "情况通报", "text": "正在处理"}) }},
	{"call_again", atDesk, (*form).callAgain},
	{"call_out", atDesk, func(f *form) bool {
		f.w.openPortal()
		call := object{"record": f.m.id, "title": f.page.Title, "reason": "task", "people": []string{f.by.box.person("grid").id}}
		return f.by.call("POST", "/callouts", call, nil).ok()
	}},
	{"hand_receipt", func(p *person, pg *page) bool { // A page offers none for a part that is on the receipt of its call.
		return !p.inUnit() && pg.Citizen != nil && !pg.Citizen.Reads && (pg.Portal == nil || !pg.Portal.HasReceipt)
	}, (*form).handReceipt},
	{"paste", mayPaste, (*form).paste},
	{"respond", atDesk, (*form).respond},
	{"retell", func(p *person, pg *page) bool {
		return handles(p, pg) && !pg.Restricted && pg.Fields["outcome"].V != nil
	}, (*form).retell},
	{"sign_correction", maySignCorrection, (*form).decideCorrection},
	{"drop_correction", mayDropCorrection, (*form).decideCorrection},
	{"pay_part", mayPayPart, (*form).payPart},
	{"waive_part", mayWaive, (*form).waivePart},
	{"void_waiver", mayVoidWaiver, (*form).voidWaiver},
	{"correct_sum", mayCorrectSum, (*form).correctSum},
	{"correct_digest", func(_ *person, pg *page) bool { return pg.HeldDigest != nil }, (*form).decideDigest},
	{"withhold_digest", mayWithhold, (*form).decideDigest},
	{"release_digest", mayRelease, (*form).decideDigest},
}

// offers returns all that a person is invited to do with a matter.
func (p *person) offers(m *matter) []action {
	pg := p.open(m)
	all := filter(pg.Actions, func(a action) bool { return a.Allowed && !a.OwnForm })
	for _, note := range pg.Notes {
		if note.Button != nil && !slices.ContainsFunc(all, func(a action) bool { return a.Step == note.Button.Step }) {
			all = append(all, action{Action: api.Action{Step: note.Button.Step}})
		}
	}
	for _, b := range buttons {
		if b.shown(p, pg) {
			all = append(all, action{Action: api.Action{Step: b.verb}})
		}
	}
	return all
}

// play makes a move if it is possible, lets the county settle, and judges what can be judged at once.
func (w *world) play(mv move) bool {
	f := &form{move: mv, w: w, by: w.person(mv.who), m: w.matter(mv.matter), page: &page{}, wanted: mv.choices,
		fields: object{}, inputs: object{}}
	f.choices = map[string]string{}
	w.pass(time.Millisecond) // No two moves are at the same time, so random ids never break a tie.
	w.history = append(w.history, f.move)
	judgeGain, judgeDeadlines, judgePast := w.watchFigures(f), w.watchDeadlines(f), w.watchPastMonths(f)
	if !f.perform() {
		w.history, w.skipped = w.history[:len(w.history)-1], append(w.skipped, mv)
		return false
	}
	if w.remember(f); f.m != nil {
		f.m.shelved = false
	}
	w.settle()
	w.discover()
	judgeGain()
	judgeDeadlines()
	judgePast()
	w.criesRing(f)
	w.judgeMove(f)
	return true
}

func (f *form) perform() bool {
	kind, step, creates := strings.Cut(f.verb, ".")
	switch {
	case f.who == "time":
		d, err := time.ParseDuration(f.matter)
		f.w.check(err)
		f.w.pass(d)
	case f.verb == "heal" && f.w.whole():
		return false
	case f.who == "line" && f.verb == "pilot":
		return f.w.pilot()
	case f.who == "line" && f.verb == "join":
		return f.w.joinLate()
	case f.who == "line":
		for _, b := range f.w.boxes {
			b.cut = f.verb == "cut" && b.name == f.matter
		}
		f.w.settle()
		f.w.pass(time.Minute)
	case f.who == "staff":
		return f.changeStaff()
	case f.by == nil && strings.Contains(f.who, "."): // Shrinking has left out the move that hired them.
		return false
	case f.who == "tree":
		return f.changeTree()
	case f.who == "calendar":
		return f.correctCalendar()
	case f.who == "weather":
		return f.changeWeather()
	case f.who == "hotline":
		return f.ticket()
	case f.who == "citizen" && f.verb == "report":
		return f.report()
	case f.verb == "meeting.decide":
		return f.decideAtMeeting()
	case f.who == "meeting":
		return f.remark()
	case creates:
		return f.create(kind, step)
	case f.m == nil: // Shrinking has left out the move that made it.
		return false
	case f.who == "citizen":
		return f.follow()
	case f.who == "group":
		return f.answerByLink()
	case f.who == "office":
		f.w.finish(f.m)
	default:
		f.kind, f.page = f.m.kind, f.by.open(f.m)
		a := first(f.by.offers(f.m), func(a action) bool { return a.Step == f.verb })
		if b := first(buttons, func(b button) bool { return b.verb == a.Step }); b.press != nil && a.Effect == "" {
			return b.press(f)
		}
		return a.Step != "" && f.take(a)
	}
	return true
}

func (f *form) post(path string, body any) bool {
	return f.by.call("POST", f.m.path(path), body, nil).ok()
}

func (f *form) take(a action) bool {
	f.fillAction(a)
	if f.w.mix != nil && f.w.mix.seed == 0 { // Whoever finishes a matter also enters what its blocked steps wait for.
		for _, blocked := range f.page.Actions {
			for _, lack := range blocked.Missing {
				f.correct(f.m.step(blocked.Step), &api.Problem{Errors: []api.FieldProblem{{Field: lack.Path, Message: lack.Message}}})
			}
		}
	}
	body := object{"seen": f.page.Version, "fields": f.fields, "inputs": f.inputs}
	if a.Effect == string(domain.Erase) {
		body["note"] = "本人要求" // The auditor reads it, and it outlasts the erasure.
	} else if a.Note == "required" || f.inputs["rest"] == "waived" || a.Note != "" && f.rarely("note") != "" {
		body["note"] = f.text("note")
	}
	if w := f.page.Wording; w != nil && slices.Contains(w.Steps, a.Step) && (a.Step == "reword" || f.rarely("unworded") == "") {
		body["wording"] = f.text("wording")
		if w.Contact && len(w.NoContact) == 0 && a.Step == "dispatch" && f.choose("contact", "", "", "yes") != "" {
			body["contact"] = true
		}
	}
	if f.page.OnRestricting != nil && f.rarely("keep") != "" {
		body["keep_dispatch"] = true
	}
	if a.Answer != nil {
		if body["answer"] = ""; a.Answer.Required || f.rarely("silent") == "" {
			body["answer"] = f.text("answer")
		}
	}
	taken := f.send(f.m.step(a.Step), f.m.path("/steps/", a.Step), body, nil)
	for event, happened := range map[string]bool{a.Step: true, "wording": body["wording"] != nil, "contact": body["contact"] != nil} {
		f.w.reached[event] = f.w.reached[event] || taken && happened
	}
	return taken
}

// create enters a matter with its required fields, its story and its people.
func (f *form) create(kind, stepID string) bool {
	f.kind = kindOf(kind)
	step, _ := f.kind.Step(stepID)
	for _, field := range f.kind.Fields {
		if step.Takes(field.Key) {
			f.offer(field, field.Required || oneOf(field.Key, "content", "facts", "reporter_name", "reporter_phone", "parties", "petitioners") ||
				field.Key == domain.FieldVillage && f.by.box.code != fixture.County)
		}
	}
	var made api.Registered
	if !f.send(*step, "/records", object{"kind": kind, "step": stepID, "fields": f.fields}, &made) {
		return false
	}
	f.m = f.w.track(f.matter, made.ID)
	return true
}

// decide answers the oldest conflict on a matter with one of the choices on its card.
func (f *form) decide() bool {
	var conflicts api.DecisionList
	f.by.call("GET", "/decisions", nil, &conflicts)
	card := first(conflicts.Items, func(d api.Decision) bool { return d.Record.ID == f.m.id })
	late := first(card.Steps, func(s api.DecidedStep) bool { return len(s.Choices) > 0 })
	choices := filter(late.Choices, func(c api.Choice) bool { return !c.Form })
	if len(choices) == 0 {
		return false
	}
	choice := choices[0]
	if f.choose("choice", "first", "last") == "last" {
		choice = choices[len(choices)-1]
	}
	body := object{"seen": card.Version, "inputs": choice.Inputs, "note": "已核对"}
	if late.Said.Step == "give_receipt" && choice.Step != "put_aside" && choice.Inputs["step"] == "" {
		f.m.receiptDismissed = true
	}
	return f.send(domain.Step{ID: choice.Step + " of " + late.Said.Step}, f.m.path("/steps/", choice.Step), body, nil)
}

// callAgain enters another call about the matter. Its words belong to the new matter that it becomes.
func (f *form) callAgain() bool {
	var added struct{ Call api.RecordRow }
	if !f.by.call("POST", f.m.path("/calls"), object{"fields": object{"title": topic, "content": f.text("content")}}, &added).ok() {
		return false
	}
	f.m = f.w.track(f.m.name+".call", added.Call.ID)
	return true
}

func (f *form) handReceipt() bool {
	f.w.openPortal()
	var receipt struct{ Number, Words string }
	if !f.by.call("POST", f.m.path("/receipt"), nil, &receipt).ok() {
		return false
	}
	f.m.receipt = map[string]string{"number": receipt.Number, "words": receipt.Words}
	return true
}

// copyAs enters a record that a page makes from the matter.
func (f *form) copyAs(kind string, fields object) *matter {
	var made api.Registered
	if !f.by.call("POST", "/records", object{"kind": kind, "fields": fields}, &made).ok() {
		return nil
	}
	return f.w.track(f.m.name+"."+kind, made.ID)
}

// respond starts an emergency response to an event, with a task for the village.
func (f *form) respond() bool {
	made := f.copyAs("incident", object{"title": "应急响应", "plan": "general", "level": "3",
		"tasks/0/task": "搜寻", "tasks/0/units": []string{f.by.org + units[0].Code}})
	if made != nil {
		f.by.call("POST", made.path("/steps/link"), object{"inputs": object{"record": f.m.id, "relation": "follows"}}, nil)
	}
	return made != nil
}

// retell drafts a typical case in the words that the box proposes.
func (f *form) retell() bool {
	var example cases.Example
	if !f.by.call("GET", f.m.path("/example"), nil, &example).ok() {
		return false
	}
	fields := object{"type": example.Type, "points": "耐心", "made_from": f.m.id}
	for _, part := range example.Parts {
		for _, piece := range part.Pieces {
			fields[part.Field] = records.Text(fields[part.Field]) + piece.Text
		}
	}
	if len(f.w.markersIn(fmt.Sprint(fields))) == 0 {
		return false // No rule could follow such a copy.
	}
	return f.copyAs("typical_case", fields) != nil
}

// finish has the office bring a matter to an end, which is the second half of rule 3. It takes the offered step that leads
// closest to an end, and turns to others when that does not help. The history shows all of this as one move.
func (w *world) finish(m *matter) {
	before, skipped := slices.Clone(w.history), w.skipped
	w.history = w.history[:len(before)-1]
	if !w.whole() {
		w.play(move{who: "line", verb: "heal", matter: "all"})
	}
	tried, idle := map[string]int{}, 0
	w.mix = &mix{Rand: rand.New(rand.NewPCG(0, 0))}
	defer func() { w.mix = nil }()
	for range 60 {
		if !m.isOpen() || !isCasework(m.kind) || idle > 20 {
			break
		}
		best, least := move{who: "time", verb: "pass", matter: "192h"}, 1000
		for _, p := range w.staff(m.concerned()...) {
			for _, a := range p.offers(m) {
				if a.Effect == string(domain.AssistDone) && !slices.ContainsFunc(m.record().Assists, func(h domain.Assist) bool { return !h.Done }) {
					continue // Helpers may always report again, which leads nowhere.
				}
				next, cost := move{p.name, a.Step, m.name, missingDocument(m, p.open(m))}, distance(m.kind, m.step(a.Step))
				if cost += 4 * tried[m.record().State+next.String()]; cost < least {
					best, least = next, cost
				}
			}
		}
		tried[m.record().State+best.String()]++
		state := m.record().State
		if w.play(best); m.record().State != state {
			idle = 0
		}
		idle++
	}
	if w.history, w.skipped = before, skipped; m.isOpen() && isCasework(m.kind) && !m.awaitsReaders() {
		w.fail("3 no offered step ends "+m.situation(), "%s, after trying %v %s", m.name, tried, w.refusal)
	}
}

func missingDocument(m *matter, pg *page) map[string]string {
	for _, d := range m.kind.Documents {
		if pg.Dossier != nil &&
			slices.ContainsFunc(pg.Dossier.Missing, func(lack api.Missing) bool { return strings.HasSuffix(lack.Path, d.ID) }) {
			return map[string]string{"document": d.ID}
		}
	}
	return nil
}

// distance estimates how many more steps a matter needs after this one.
func distance(kind *domain.Definition, step domain.Step) int {
	switch {
	case step.Effect == domain.TakeOver:
		return 0
	case step.Effect == domain.OfferTo: // Another tenant may have the unit that this one lacks.
		return 10
	case oneOf(step.Effect, domain.Resume, domain.Refuse, domain.WithdrawOffer, domain.AssistDone):
		return 1
	case !oneOf(step.Effect, domain.Move, domain.FileDocument) || step.Opens != nil:
		return 1000
	}
	reached := map[string]bool{step.To: true}
	for n := range 6 {
		if slices.ContainsFunc(kind.States, func(s domain.State) bool { return s.Closed && reached[s.ID] }) {
			return n
		}
		from := maps.Clone(reached)
		for _, next := range kind.Steps {
			if next.Effect == domain.Move && slices.ContainsFunc(next.From, func(state string) bool { return from[state] }) {
				reached[next.To] = true
			}
		}
	}
	return 6
}
