package simulation

import (
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/fengqiao/fengqiao/node/api"
	"github.com/fengqiao/fengqiao/node/domain"
)

func TestAnAccusationGetsAReaderWhenASuperiorEntersTheAbsence(t *testing.T) {
	t.Parallel()
	run(t, "sick", everydayRoutes, func(w *world) {
		w.playAll(t, "a.duty event.register m1 restricted=informer accused=a.leader; staff away a.duty by=leader; time pass 1m")
		m := w.matter("m1")
		if len(w.person("a.duty2").offers(m)) == 0 || w.person("a.leader").open(m).ID != "" {
			t.Error("nobody who is present can work on it, or the accused reads it")
		}
		if w.playAll(t, "time pass 20m"); len(m.record().List(domain.FieldAssigned)) != 2 || w.person("a.duty").open(m).ID == "" {
			t.Error("it should have its first reader and one more")
		}
	})
}

func TestSendingItsReaderAwayOpensNoAccusationToTheSender(t *testing.T) {
	t.Parallel()
	run(t, "sender", everydayRoutes, func(w *world) {
		w.playAll(t, "a.duty event.register m1 restricted=informer accused=a.mayor")
		leader := w.person("a.leader")
		leader.handOver(w.person("a.duty"), leader, w.now().AddDate(0, 0, 3).Format(time.DateOnly))
		if w.playAll(t, "time pass 20m"); leader.open(w.matter("m1")).ID != "" {
			t.Error("the leader reads it")
		}
	})
}

func TestAnAccusationThatTheStandInEndsComesBack(t *testing.T) {
	t.Parallel()
	for _, ending := range []string{"staff back a.duty", "time pass 192h"} {
		run(t, "ended", everydayRoutes, func(w *world) {
			w.playAll(t, "a.duty event.register m1 restricted=informer accused=a.cadre; staff away a.duty; a.duty2 forward m1; "+ending)
			if m := w.matter("m1"); m.isOpen() || w.person("a.duty").open(m).ID == "" || w.person("a.duty2").open(m).ID != "" {
				t.Errorf("it has not come back after %q", ending)
			}
		})
	}
}

func TestLeadersReadACaseWhoseHandlersAreAwayOrAccused(t *testing.T) {
	t.Parallel()
	run(t, "away", everydayRoutes, func(w *world) {
		w.playAll(t, acceptedUnderAccusation+"staff away a.mediator")
		accused := object{"accused": []string{w.person("a.justice").id, w.person("a.mediator2").id}}
		w.person("a.duty").must("POST", w.matter("m1").path("/steps/name"), object{"fields": accused}, nil)
		w.playAll(t, "time pass 1m")
		for who, name := range map[string]string{"a.leader": "m1.mediation", "a.duty": "m1"} {
			var page api.Record
			w.person(who).must("GET", w.matter(name).path(), nil, &page)
			if !slices.ContainsFunc(page.Notes, func(n api.RecordNote) bool { return n.Urgent && strings.Contains(n.Text, "外出") }) {
				t.Errorf("%s is not told that nobody can work on the case", who)
			}
		}
		if w.playAll(t, "staff back a.mediator"); w.person("a.leader").open(w.matter("m1.mediation")).ID != "" {
			t.Error("the leader still reads the case after the absence")
		}
	})
}
