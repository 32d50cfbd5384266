package simulation

import (
	"fmt"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/intake"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/lib/wire"
	"github.com/fengqiao/fengqiao/node/internal/model/task"
)

// chatLink is a link in a chat group, with the page that somebody there has had open since it was pasted.
type chatLink struct {
	token, round, unit string
	box                *box
	steps              int // that the matter had then
}

var roundInput = regexp.MustCompile(`name="round" value="(\d+)"`)

func mayPaste(p *person, pg *page) bool {
	return pg.UnitTask != nil && pg.Kind == records.KindEvent && p.box.w.level >= domain.LevelUnitAnswers && !pg.Restricted &&
		!intake.WasLifted((&matter{w: p.box.w, id: pg.ID}).at(p.box))
}

// paste has the desk copy a task's message into a group. A portal that is served by USB files gives the message no link,
// so the simulation asks the box for it.
func (f *form) paste() bool {
	w, b := f.w, f.by.box
	if w.openPortal(); !f.post("/task/copied", nil) {
		return false
	}
	w.judgeChat(f.m, f.page.UnitTask.Message)
	r := f.m.at(b)
	def, _ := b.Ledger.Policy.Load().Definition(r.Definition)
	t, _ := task.Of(def, r)
	link, err := b.Features.Citizens.TaskLink(t)
	w.check(err)
	w.carry()
	html, _ := w.visit("/task", map[string]string{"link": link.Token()})
	round := roundInput.FindStringSubmatch(html)
	if round == nil {
		w.fail("17 a link that was just copied does not open", "%s", tags.ReplaceAllString(html, ""))
		return false
	}
	f.m.links = append(f.m.links, chatLink{link.Token(), round[1], t.Unit, b, len(r.Steps)})
	return true
}

// answerByLink has somebody press a button on a page that may be old, or may have been forwarded to them.
func (f *form) answerByLink() bool {
	if len(f.m.links) == 0 {
		return false
	}
	ages := make([]string, len(f.m.links))
	for i := range ages {
		ages[i] = fmt.Sprint(i)
	}
	w, l := f.w, f.m.links[len(ages)-1-slices.Index(ages, f.choose("older", ages...))]
	reply := f.choose("reply", wire.TaskReceived, wire.TaskProgress, wire.TaskDone, wire.TaskDone, wire.TaskCannot)
	fields := map[string]string{"link": l.token, "round": l.round, "reply": reply, "name": "群里的人"}
	if reply != wire.TaskReceived {
		fields["text"] = f.mayCry(f.text("reply"))
	}
	before := f.m.at(l.box)
	for range 2 { // A bad line sends it twice.
		if _, ok := w.visit("/task", fields); !ok {
			return false // The page has expired or was erased, and says that nothing was sent.
		}
	}
	w.carry()
	after := f.m.at(l.box)
	steps := filter(after.Steps[len(before.Steps):], func(e domain.Entry) bool { return domain.IsUnitAnswer(e.Actor) })
	if len(steps) > 0 && (l.hasEnded(f.m, before) || records.IsEmergency(before)) {
		w.fail("17 an old link, or one of an emergency, takes the step "+steps[0].Step, "%s", f.m.name)
	}
	for _, e := range steps {
		w.reached[e.Step+" by link"] = true
	}
	if len(steps) == 0 && len(after.Appended) > len(before.Appended) {
		w.reached["late answer by link"] = true
	}
	return true
}

// hasEnded reports whether a link must no longer work, as its box has the matter.
func (l chatLink) hasEnded(m *matter, r *domain.Record) bool {
	state, _ := m.kind.State(r.State)
	replaced := slices.ContainsFunc(r.Steps[min(l.steps, len(r.Steps)):], func(e domain.Entry) bool { return e.Step == "replace_link" })
	return state.Closed || replaced || restricted(m.kind, r) || r.Holder != l.unit && !oneOf(r.State, "resolved", "verified")
}

// judgeChat is rules 2 and 6 for what a chat group reads.
func (w *world) judgeChat(m *matter, text string) {
	for _, k := range w.markersIn(text) {
		forUnit := oneOf(k.field(), "title", "content", "_content", "place", "note", "wording")
		if k.identity || k.author == nil || !forUnit || k.m.record().Erased {
			w.fail("17 a chat group reads the "+k.path+" of "+k.verb, "about %s: %s", m.name, k)
		}
	}
}

// judgeLinks is rule 17 for the pages of all links that were ever pasted.
func (w *world) judgeLinks() {
	for _, m := range w.matters {
		for _, l := range m.links {
			html, _ := w.visit("/task", map[string]string{"link": l.token})
			if w.judgeChat(m, html); l.hasEnded(m, m.at(l.box)) && (strings.Contains(html, "<form") || len(w.markersIn(html)) > 0) {
				w.fail("17 a link outlasts its task", "%s", m.situation())
			}
		}
	}
}

func TestLinksInHistories(t *testing.T) {
	t.Parallel()
	const sent = "a.duty event.register m1; a.duty dispatch m1 to=A.village; a.duty paste m1; "
	for history, want := range map[string]string{
		"group answer m1; group answer m1 reply=progress; group answer m1 reply=done; office finish m1":     "resolve by link",
		"group answer m1 reply=cannot; a.duty dispatch m1 to=A.station; group answer m1 reply=done":         "return by link",
		"a.duty replace_link m1; a.duty paste m1; group answer m1 older=1 reply=done; group answer m1":      "sign by link",
		"c.officer recall m1 to=B; group answer m1 reply=done cry=yes":                                      "late answer by link",
		"a.duty amend m1 restricted=minor; group answer m1 reply=done":                                      "late answer by link",
		"line cut A; c.officer recall m1 to=B; group answer m1 reply=done; line heal all; b.duty decide m1": "resolve by link",
	} {
		o := replay(t, parse(t, sent+history), everydayRoutes)
		if len(o.failures) > 0 || len(o.skipped) > 0 || !o.reached[want] {
			t.Errorf("%s\nfailures: %v\nimpossible: %v\n%s reached: %t", history, o.failures, o.skipped, want, o.reached[want])
		}
	}
}

func TestTheLinkOfADispatchThatCameLateEnds(t *testing.T) {
	t.Parallel()
	expectNoFailure(t, `a.duty event.register m1; line cut A; c.officer recall m1 to=B; a.duty dispatch m1 to=A.village; a.duty paste m1
		a.duty replace_link m1; a.duty paste m1; line heal all; group answer m1 reply=done`, everydayRoutes)
}

func TestAnEventOfTheEarlierRulesIsAnsweredByLink(t *testing.T) {
	t.Parallel()
	o := runAt(t, "upgraded", envelope.BaselineLevel-1, everydayRoutes, func(w *world) {
		w.playAll(t, "a.duty event.register m1; a.duty dispatch m1 to=A.village")
		w.check(w.box("C").Raise(t.Context(), envelope.Level))
		w.playAll(t, "time pass 11m; a.duty paste m1; group answer m1; a.duty replace_link m1; a.duty paste m1; group answer m1 reply=done")
		if state := w.matter("m1").record().State; state != "resolved" {
			t.Errorf("it is %s", state)
		}
	})
	for _, f := range o.failures {
		t.Errorf("rule %s\n%s", f.name, f.detail)
	}
}
