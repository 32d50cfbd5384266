package simulation

import (
	"slices"
	"strings"
	"testing"

	"github.com/fengqiao/fengqiao/node/internal/core/view"
)

// accusedConverter makes an accusation of a report with a duplicate. It accuses the only person who has worked on the report,
// a leader who directs the centre.
const accusedConverter = `staff direct a.leader; citizen report m1; citizen report m2; a.leader merge_into m2; a.leader to_petition m1
	a.petition register m1.petition class=accusation accused=a.leader`

const forwarded = "a.petition forward m1.petition forwarded_to=above; time pass 1h"

// hasRow reports whether a person's inbox has a row about a matter.
func (p *person) hasRow(m *matter) bool {
	return m.w.inInbox(m, func(by *person, part *matter, _ view.InboxRow) bool { return by == p && part == m })
}

func TestAnInformersLaterWordsReachTheHandler(t *testing.T) {
	t.Parallel()
	for _, addition := range []string{"m1", "m2", "m1 act=rate rating=dissatisfied"} {
		o := run(t, addition, everydayRoutes, func(w *world) {
			w.playAll(t, accusedConverter+"; "+forwarded)
			handler, petition := w.person("a.petition"), w.matter("m1.petition")
			if w.matter("m1").isOpen() || w.matter("m1").reader() != nil {
				t.Fatal("the report should have ended, and lost its readers")
			}
			w.playAll(t, "citizen follow "+addition)
			if _, rings := handler.unreadOn(petition); !rings {
				t.Errorf("%s: the handler is not told", addition)
			}
			words := w.markers[len(w.markers)-1].word
			if page := handler.must("GET", petition.path("/conversation"), nil, nil).Body.String(); !strings.Contains(page, words) {
				t.Errorf("%s: the handler cannot read it", addition)
			}
		})
		if len(o.failures) > 0 {
			t.Errorf("%s: %v", addition, o.failures)
		}
	}
}

func TestTheSecondInformerIsAnswered(t *testing.T) {
	t.Parallel()
	run(t, "duplicate", everydayRoutes, func(w *world) {
		w.playAll(t, accusedConverter)
		desk, duplicate := w.person("a.duty"), w.matter("m2")
		readers := func() []*person { return filter(w.people, func(p *person) bool { return p.open(duplicate).ID != "" }) }
		if !slices.Equal(readers(), []*person{desk}) {
			t.Error("only the desk, which waits for the outcome, should read the duplicate")
		}
		w.playAll(t, forwarded)
		if !slices.Equal(readers(), []*person{desk}) || !desk.hasRow(duplicate) {
			t.Fatal("only the desk should read the duplicate, and it should be asked for the answer")
		}
		if w.playAll(t, "a.duty send_answer m2"); len(readers()) > 0 {
			t.Error("the desk still reads the duplicate after its answer")
		}
	})
}

func TestAnOfferThatAnAccusationStrandsIsInAnInbox(t *testing.T) {
	t.Parallel()
	run(t, "offer", everydayRoutes, func(w *world) {
		w.playAll(t, `a.duty event.register m1; a.duty offer m1; a.duty to_petition m1
			a.petition register m1.petition class=accusation accused=a.cadre; a.petition forward m1.petition`)
		if !w.person("a.duty").hasRow(w.matter("m1")) {
			t.Error("nobody is asked to withdraw the offer")
		}
		if w.playAll(t, "a.duty withdraw_offer m1; time pass 192h"); w.matter("m1").isOpen() {
			t.Error("the event does not end")
		}
	})
}

func TestAComplaintDoesNotGoWhereOnlyTheAccusedWorks(t *testing.T) {
	t.Parallel()
	run(t, "dispatch", everydayRoutes, func(w *world) {
		w.playAll(t, "a.duty event.register m1; a.duty split m1; a.duty amend m1.event restricted=informer accused=a.station")
		desk, m, station := w.person("a.duty"), w.matter("m1"), w.person("a.station").org
		if choices := desk.must("GET", m.path("/steps/dispatch/choices/to"), nil, nil).Body.String(); strings.Contains(choices, station) {
			t.Errorf("the accused's unit is offered: %s", choices)
		}
		r := desk.call("POST", m.path("/steps/dispatch"), object{"seen": desk.open(m).Version, "inputs": object{"to": station}}, nil)
		if r.ok() || !strings.Contains(r.Body.String(), `"code":"accused"`) {
			t.Errorf("it should be refused: %.300s", r.Body)
		}
		w.playAll(t, "a.duty dispatch m1 to=A.village")
	})
}

func TestTheBellNamesAnAccusationByItsNumber(t *testing.T) {
	t.Parallel()
	run(t, "bell", noRoutes, func(w *world) {
		w.playAll(t, "citizen report m1 confidential=yes; time pass 1m; citizen follow m1")
		var waiting struct{ Bell []struct{ Text string } }
		if w.person("a.duty").must("GET", "/inbox", nil, &waiting); len(waiting.Bell) == 0 {
			t.Error("nothing rings")
		}
		for _, signal := range waiting.Bell {
			if signal.Text != w.matter("m1").record().Number {
				t.Errorf("every page shows %q", signal.Text)
			}
		}
	})
}

func TestTheSourceOfAnAccusationIsNotSpread(t *testing.T) {
	t.Parallel()
	o := run(t, "source", everydayRoutes, func(w *world) {
		w.playAll(t, `a.duty event.register m1; a.duty to_petition m1; a.petition register m1.petition class=accusation accused=a.leader
			a.duty come_back m1`)
		if w.play(move{who: "a.duty", verb: "to_mediation", matter: "m1"}) {
			t.Error("it became a mediation case")
		}
		dispatch := func(leader string) response {
			in := object{"fields": object{"responsible": []string{w.person(leader).id}}, "inputs": object{"to": w.person("a.station").org}}
			return w.person("a.duty").call("POST", w.matter("m1").path("/steps/dispatch"), in, nil)
		}
		if got := dispatch("a.leader"); got.ok() || !strings.Contains(got.Body.String(), "应当回避") {
			t.Errorf("with the accused as its responsible leader: %s", got.Body)
		}
		if got := dispatch("a.mayor"); !got.ok() {
			t.Errorf("with another responsible leader: %s", got.Body)
		}
		w.settle()
	})
	if len(o.failures) > 0 {
		t.Error(o.failures)
	}
}

func TestTheFormSaysThatAForwardingNoteIsPrinted(t *testing.T) {
	t.Parallel()
	run(t, "note", noRoutes, func(w *world) {
		w.playAll(t, accusedConverter)
		forward := first(w.person("a.petition").offers(w.matter("m1.petition")), func(a action) bool { return a.Step == "forward" })
		if !strings.Contains(forward.NoteTitle, "转送函") {
			t.Errorf("its note is labelled %q", forward.NoteTitle)
		}
	})
}

func TestLateMergeWithAnAccusationGetsAReader(t *testing.T) {
	t.Parallel()
	o := run(t, "late merge", everydayRoutes, func(w *world) {
		w.playAll(t, `a.justice event.report m1; a.duty offer m1; line cut A; a.duty amend m1 restricted=informer; a.duty call_again m1
			b.duty take_over m1; line heal all`)
		reads := func() bool { return w.person("b.duty").open(w.matter("m1")).ID != "" }
		if reads() {
			t.Error("the new desk reads it before anybody has said who is accused")
		}
		if w.playAll(t, "a.duty name m1.call accused=a.station; time pass 20m"); !reads() {
			t.Error("the new desk still cannot read it")
		}
	})
	for _, f := range o.failures {
		t.Errorf("rule %s\n%s", f.name, f.detail)
	}
}
