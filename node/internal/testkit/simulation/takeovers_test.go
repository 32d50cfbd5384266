package simulation

import (
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/api"
	"github.com/fengqiao/fengqiao/node/domain"
	matters "github.com/fengqiao/fengqiao/node/internal/core/matter"
	"github.com/fengqiao/fengqiao/node/service"
)

const acceptedPetition = "a.petition petition.receive m1 class=suggestion; a.petition register m1; a.petition accept m1"

func TestPausesAndOffersExcludeEachOther(t *testing.T) {
	t.Parallel()
	for _, c := range []struct{ history, step string }{
		{acceptedPetition + "; a.petition hear m1", "offer"},
		{"a.duty event.register m1; a.leader suspend m1", "offer"},
		{"a.duty event.register m1; a.duty offer m1", "suspend"},
	} {
		run(t, c.step, everydayRoutes, func(w *world) {
			w.playAll(t, c.history)
			leader, m := w.person("a.leader"), w.matter("m1")
			if w.play(move{who: leader.name, verb: c.step, matter: m.name}) || len(w.failures) > 0 {
				t.Errorf("after %s, the page offers %s: %v", c.history, c.step, w.failures)
			}
			inputs := map[string]object{"offer": {"to": w.box("B").code, "reason": "other"}, "suspend": {"reason": "expertise"}}[c.step]
			r := leader.call("POST", m.path("/steps/", c.step), object{"seen": leader.open(m).Version, "inputs": inputs}, nil)
			if !strings.Contains(r.Body.String(), "paused_offer") {
				t.Errorf("after %s, %s is not refused: %.300s", c.history, c.step, r.Body)
			}
		})
	}
}

func TestAPetitionThatWasTakenOverDuringItsHearingCanBeWithdrawn(t *testing.T) {
	t.Parallel()
	run(t, "earlier", everydayRoutes, func(w *world) {
		w.playAll(t, acceptedPetition+"; a.petition hear m1")
		a, m := w.box("A"), w.matter("m1")
		offer := service.Input{Inputs: object{"to": w.box("C").code, "reason": "other"}} // Earlier releases let people make this offer.
		_, err := a.Step(t.Context(), a.Ledger.OwnCaller(), m.record().ID, "pass_on", "", offer)
		w.check(err)
		w.settle()
		if w.playAll(t, "c.petition take_over m1"); !m.record().Suspended || m.record().Steps[len(m.record().Steps)-1].Effect != domain.TakeOver {
			t.Fatal("it should have been taken over with its pause")
		}
		if w.playAll(t, "c.petition withdraw m1"); m.isOpen() {
			t.Error("it is still open")
		}
	})
}

func TestACaseIsAcceptedBeforeItChangesHands(t *testing.T) {
	t.Parallel()
	o := run(t, "unaccepted", everydayRoutes, func(w *world) {
		w.playAll(t, "citizen report m1; a.duty to_mediation m1")
		justice, m := w.person("a.justice"), w.matter("m1.mediation")
		if w.play(move{who: justice.name, verb: "offer", matter: m.name}) {
			t.Error("the page offers to hand it over")
		}
		inputs := object{"to": w.box("B").code, "reason": "other"}
		r := justice.call("POST", m.path("/steps/offer"), object{"seen": justice.open(m).Version, "inputs": inputs}, nil)
		if !strings.Contains(r.Body.String(), "not_accepted") {
			t.Errorf("the offer is not refused: %.300s", r.Body)
		}
		w.skipped = nil
		w.playAll(t, `a.justice accept m1.mediation; a.justice offer m1.mediation; b.justice take_over m1.mediation
			a.mediator mediation.register m2; c.officer recall m2 to=B; b.justice accept m2`)
		if m.record().Number == "" || w.matter("m2").record().Number == "" {
			t.Error("a case that changed hands has no number")
		}
	})
	if len(o.failures) > 0 {
		t.Error(o.failures)
	}
}

func TestACaseThatEndedUnacceptedStaysWhereItIs(t *testing.T) {
	t.Parallel()
	for _, ending := range []string{"reject", "withdraw"} {
		run(t, ending, everydayRoutes, func(w *world) {
			w.playAll(t, "a.mediator mediation.register m1; a.justice "+ending+" m1")
			if w.play(move{who: "a.justice", verb: "offer", matter: "m1"}) {
				t.Errorf("it can be offered after the step %s, and the takeover would accept it", ending)
			}
			if !w.play(move{who: "office", verb: "finish", matter: "m1"}) || w.matter("m1").isOpen() || len(w.failures) > 0 {
				t.Errorf("it cannot be closed after the step %s: %v", ending, w.failures)
			}
		})
	}
}

// unguarded writes a step as an earlier release did, which had none of today's guards.
func (w *world) unguarded(who, step string, m *matter, open object) {
	p, r := w.person(who), m.record()
	user, err := envelope.ParseRecordID(p.id)
	w.check(err)
	op := &envelope.Operation{Record: r.ID, Class: envelope.ClassA, Step: step, Definition: r.Definition,
		Actor: envelope.Actor{User: user, Organisation: p.org, Role: p.role}, Open: open}
	w.check(p.box.Matters.Transact(w.t.Context(), func(t *matters.Turn) error {
		grants, err := t.Grants(op, r)
		if err == nil {
			_, err = t.Stage(op, grants)
		}
		return err
	}))
	w.settle()
}

func TestACaseThatSkippedItsAcceptanceAsksForTheCheck(t *testing.T) {
	t.Parallel()
	run(t, "skipped", everydayRoutes, func(w *world) {
		w.playAll(t, "citizen report m1; a.duty to_mediation m1")
		justice, m := w.person("b.justice"), w.matter("m1.mediation")
		w.unguarded("a.justice", "offer", m, object{domain.InTo: w.box("B").code, domain.InReason: "other"})
		w.unguarded("b.justice", "take_over", m, object{domain.InOffer: domain.OpText(m.record().Offer.Op)})
		if w.caseWasAccepted(m); len(w.failures) != 1 || m.record().Number == "" {
			t.Fatalf("rule 14 should notice it, and the box should number it: %v %q", w.failures, m.record().Number)
		}
		var page api.Record
		asks := func(words string) bool {
			page = api.Record{}
			justice.must("GET", m.path(""), nil, &page)
			return slices.ContainsFunc(page.Notes, func(n api.RecordNote) bool { return n.Urgent && strings.Contains(n.Text, words) })
		}
		meeting := move{who: justice.name, verb: "arrange", matter: m.name}
		w.failures = nil
		for _, c := range []struct {
			words  string
			answer object
		}{
			{"家庭暴力核查", object{"violence_check": "suspected"}},
			{"求助途径", object{"violence_reported": true, "sessions/0/held_at": w.now().UnixMilli(), "sessions/0/result": "none"}},
		} {
			if !asks(c.words) {
				t.Errorf("the page does not ask for %s", c.words)
			}
			if slices.ContainsFunc(page.Actions, func(a api.Action) bool { return a.Step == meeting.verb && a.Allowed }) {
				t.Errorf("the page offers a meeting without %s", c.words)
			}
			arrange := object{"seen": page.Version, "inputs": object{"meet_at": w.now().Add(time.Hour).UnixMilli()}}
			if r := justice.call("POST", m.path("/steps/arrange"), arrange, nil); !strings.Contains(r.Body.String(), "not_accepted") {
				t.Errorf("a meeting is arranged without %s: %.300s", c.words, r.Body)
			}
			session := object{"sessions/0/held_at": w.now().UnixMilli(), "sessions/0/result": "none"}
			for _, fields := range []object{{"agreed_on": w.now().Format(time.DateOnly)}, session} {
				amend := object{"seen": page.Version, "fields": fields, "inputs": object{"reason": "supplement"}}
				if r := justice.call("POST", m.path("/steps/amend"), amend, nil); !strings.Contains(r.Body.String(), "not_accepted") {
					t.Errorf("Amend enters %v without %s: %.500s", fields, c.words, r.Body)
				}
			}
			amend := object{"seen": page.Version, "fields": c.answer, "inputs": object{"reason": "supplement"}}
			if justice.must("POST", m.path("/steps/amend"), amend, nil); asks(c.words) {
				t.Errorf("the page still asks for %s", c.words)
			}
		}
		if w.settle(); !w.play(meeting) || len(w.failures) > 0 {
			t.Errorf("no meeting can be arranged after the check: %v", w.failures)
		}
	})
}

func TestTheAddresseeOfARejectedCaseIsToldToReturnIt(t *testing.T) {
	t.Parallel()
	run(t, "rejected", everydayRoutes, func(w *world) {
		w.playAll(t, "a.mediator mediation.register m1; a.justice reject m1")
		m := w.matter("m1")
		w.unguarded("a.justice", "offer", m, object{domain.InTo: w.box("B").code, domain.InReason: "other"})
		takeOver := first(w.person("b.justice").open(m).Actions, func(a action) bool { return a.Step == "take_over" })
		if takeOver.Allowed || !strings.Contains(takeOver.Why, "请退回") {
			t.Errorf("the takeover is shown as %+v", takeOver.Action)
		}
		if w.playAll(t, "b.justice return_offer m1"); m.record().Offer != nil {
			t.Error("the offer was not returned")
		}
	})
}

func TestAPetitionThatIsTakenOverBeforeItsRegistrationGetsANumber(t *testing.T) {
	t.Parallel()
	o := run(t, "unnumbered", everydayRoutes, func(w *world) {
		w.playAll(t, `b.petition petition.receive m1 class=claim; b.petition register m1
			a.petition petition.receive m2 class=claim; a.petition offer m2 to=B; b.petition take_over m2`)
		own, taken := w.matter("m1").record().Number, w.matter("m2").record().Number
		if own == "" || taken != strings.Replace(own, "0001", "0002", 1) {
			t.Errorf("after %q comes %q", own, taken)
		}
	})
	if len(o.failures) > 0 {
		t.Error(o.failures)
	}
}
