package simulation

import (
	"slices"
	"strings"
	"testing"

	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/marks"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/core/view"
)

// twinEnding names the matter that a second box made of a ticket.
const twinEnding = ".twin"

// answered reports whether the hotline can fetch an answer to a ticket.
func (m *matter) answered() bool {
	return strings.Contains(m.w.box(m.record().Reporter).hotline.must("GET", "/door/outbox", nil, nil).Body.String(), m.id)
}

func (m *matter) askedAboutTwin() bool {
	return m.w.inInbox(m, func(_ *person, part *matter, row view.InboxRow) bool { return part == m && row.Source == "twins" })
}

// twinsAreNoticed is part of rule 6: until somebody decides, both desks are asked and the hotline gets no answer.
func (w *world) twinsAreNoticed() {
	for _, m := range w.matters {
		pair := []*matter{m, w.matter(m.name + twinEnding)}
		if pair[1] == nil || slices.ContainsFunc(pair, func(m *matter) bool {
			r := m.record()
			return r.Erased || r.Merged() || domain.Restricted(m.kind, r) || len(records.Ties(r, marks.TwinKeeps, marks.TwinYields)) > 0
		}) {
			continue
		}
		for _, each := range pair {
			if !each.askedAboutTwin() || each.answered() {
				w.fail("6 a ticket that came twice is not noticed", "%s is before no desk, or its answer leaves", each.name)
			}
		}
	}
}

//test:long
func TestARestrictedTwinLeavesNoTrace(t *testing.T) {
	t.Parallel()
	o := run(t, "replay", everydayRoutes, func(w *world) {
		showsTwin := func() bool {
			return strings.Contains(w.person("a.duty").must("GET", w.matter("m1").path(), nil, nil).Body.String(), "同一单号")
		}
		w.playAll(t, "hotline ticket m1 twice=yes; a.duty accept m1; a.duty resolve m1; a.duty verify m1; a.duty close m1;"+
			"c.officer withdraw_offer m1.twin; c.officer accept m1.twin; time pass 1m")
		w.person("c.leader").must("POST", "/sends/resume", nil, nil)
		m := w.matter("m1")
		if !showsTwin() || !m.askedAboutTwin() || m.answered() {
			t.Error("the twin is not noticed")
		}
		w.playAll(t, "c.officer amend m1.twin restricted=minor; time pass 1m")
		if showsTwin() || m.askedAboutTwin() || !m.answered() {
			t.Errorf("shown: %v, asked: %v, answered: %v", showsTwin(), m.askedAboutTwin(), m.answered())
		}
	})
	for _, f := range o.failures {
		t.Errorf("rule %s: %s", f.name, f.detail)
	}
}

//test:long
func TestTicketAtTwoBoxes(t *testing.T) {
	t.Parallel()
	const (
		cut  = "line cut A; hotline ticket m1 twice=yes; a.duty accept m1; a.duty resolve m1; a.duty verify m1; a.duty close m1;"
		one  = cut + "line heal all;"
		both = cut + "c.officer withdraw_offer m1.twin; c.officer accept m1.twin; c.officer resolve m1.twin; line heal all;"
	)
	for name, c := range map[string]struct{ history, want string }{
		"one is closed":       {one, "asked asked"},
		"both are finished":   {both, "asked asked"},
		"the county yields":   {both + "c.officer ticket_yields m1.twin;", "answers silent"},
		"the township yields": {both + "a.duty ticket_yields m1;", "silent answers"},
		"it thinks again":     {both + "a.duty ticket_yields m1; a.duty ticket_keeps m1;", "answers asked"},
		"they differ":         {both + "a.duty ticket_keeps m1; c.officer ticket_keeps m1.twin;", "answers answers"},
		"both yield":          {both + "line cut A; a.duty ticket_yields m1; c.officer ticket_yields m1.twin; line heal all;", "asked asked"},
		"one desk has both":   {one + "a.duty take_over m1.twin; a.duty ticket_yields m1.twin; a.duty file_only m1.twin;", "answers silent"},
		"they are merged": {"hotline ticket m1 twice=yes; a.duty take_over m1.twin; a.duty merge_into m1;" +
			"a.duty resolve m1.twin;", "answers answers"},
		"merged the other way": {"hotline ticket m1 twice=yes; a.duty take_over m1.twin; a.duty merge_into m1.twin;" +
			"a.duty accept m1; a.duty resolve m1; a.duty send_answer m1.twin;", "answers answers"},
		"one is merged elsewhere": {"line cut A; a.duty event.register m2; hotline ticket m1 twice=yes; a.duty merge_into m1;" +
			"a.duty resolve m2; line heal all; a.duty ticket_keeps m1;", "answers asked"},
	} {
		t.Run(name, func(t *testing.T) {
			var got []string
			o := run(t, "replay", everydayRoutes, func(w *world) {
				for _, mv := range parse(t, c.history+"time pass 1m") {
					w.play(mv)
				}
				w.person("c.leader").must("POST", "/sends/resume", nil, nil) // No simulated box opens its send gate by itself.
				for _, m := range []*matter{w.matter("m1"), w.matter("m1" + twinEnding)} {
					states := map[[2]bool]string{{true, false}: "asked", {false, true}: "answers", {}: "silent"}
					got = append(got, states[[2]bool{m.askedAboutTwin(), m.answered()}])
				}
			})
			for _, f := range o.failures {
				t.Errorf("rule %s: %s", f.name, f.detail)
			}
			if strings.Join(got, " ") != c.want || len(o.skipped) > 0 {
				t.Errorf("%q, want %q; not possible: %s%s", got, c.want, o.skipped, o.refusal)
			}
		})
	}
}
