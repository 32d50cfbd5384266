package simulation

import (
	"testing"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/internal/core/policy"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
)

// onReceipt are the clocks that begin anew for whoever is sent a matter, and so are not the sender's own.
var onReceipt = []string{"event/accept", "event/sign", "petition/inform"}

// newWork are the steps that take up new work after the earlier work has ended: a second mediation, a second order to a firm,
// and an errand for which the citizen has brought what was lacking.
var newWork = []string{"mediation/mediate_again", "hazard/fail", "hazard/reopen", "errand/carry"}

// watchDeadlines is rule 15: no step of a unit makes a deadline later. A clock that has stopped keeps its deadline, so
// this also finds a sequence that stops one and starts it again.
func (w *world) watchDeadlines(f *form) (judge func()) {
	if f.by == nil || f.m == nil || !f.by.inUnit() || f.m.at(f.by.box) == nil || oneOf(f.m.kind.ID+"/"+f.verb, newWork...) {
		return func() {}
	}
	before, ordered := f.m.deadlines(f.by.box), int64(0)
	for _, e := range f.m.at(f.by.box).Steps {
		if e.Actor.Organisation == f.by.box.code || oneOf(f.m.kind.ID+"/"+e.Step, newWork...) {
			ordered = e.At // A clock that had stopped by then may run again for the work that this step asked for.
		}
	}
	return func() {
		for _, now := range f.m.deadlines(f.by.box) {
			clock, _ := f.m.kind.Clock(now.Clock)
			was := first(before, func(d policy.Deadline) bool { return d.Clock == now.Clock })
			ownRound := was.Stopped == 0 || was.Stopped > ordered
			if clock.Cards && ownRound && was.Due > 0 && now.Due > was.Due && !oneOf(f.m.kind.ID+"/"+now.Clock, onReceipt...) {
				w.fail("15 a unit moves its deadline by "+f.verb, "%s of %s went from %d to %d", now.Clock, f.m.name, was.Due, now.Due)
			}
		}
	}
}

func (m *matter) deadlines(b *box) []policy.Deadline {
	p, r := b.Ledger.Policy.Load(), m.at(b)
	def, _ := p.Definition(r.Definition)
	deadlines, err := b.Ledger.Deadlines(p, def, r)
	b.w.check(err)
	return deadlines
}

func TestSourcesDeadlineThroughAnUpgrade(t *testing.T) {
	t.Parallel()
	o := runAt(t, "reopened ticket", envelope.BaselineLevel-1, everydayRoutes, func(w *world) {
		runs := func() bool { return w.matter("m1").record().ClockRunning(records.ClockSource) }
		if w.playAll(t, "hotline ticket m1 due=yes; a.duty accept m1; a.duty resolve m1 silent=yes; a.duty reopen m1"); runs() {
			t.Fatal("the earlier kind did not stop the deadline")
		}
		w.check(w.box("C").Raise(t.Context(), envelope.Level))
		if w.playAll(t, "time pass 11m; time pass 11m; a.duty resolve m1 silent=yes"); !runs() {
			t.Error("the deadline does not run, although no answer has left")
		}
		if w.playAll(t, "a.duty answer_given m1"); runs() {
			t.Error("the deadline runs after its answer")
		}
	})
	for _, f := range o.failures {
		t.Errorf("rule %s\n%s", f.name, f.detail)
	}
}
