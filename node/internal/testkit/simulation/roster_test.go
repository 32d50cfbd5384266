package simulation

import (
	"testing"
	"time"

	"github.com/fengqiao/fengqiao/node/internal/core/records"
)

// putOnRoster is the move "staff roster a.station": the clerk plans a shift of eight hours for that person, which begins now.
func (p *person) putOnRoster() {
	now := p.box.w.now()
	p.shiftEnds = now.Add(8 * time.Hour)
	p.box.person("duty").must("POST", "/records", object{"kind": records.KindShift, "fields": object{
		"date": now.Format(time.DateOnly), "slot": "night", "start": now.UnixMilli(), "end": p.shiftEnds.UnixMilli(),
		"leader": p.box.person("leader").id, "assigned": []string{p.id}}}, nil)
}

func (p *person) onShift() bool { return p.box.w.now().Before(p.shiftEnds) }

//test:long
func TestTheRosterWorksTheDesk(t *testing.T) {
	t.Parallel()
	for _, text := range []string{
		`staff roster a.station; line cut A; a.station event.register m1; a.station dispatch m1 to=A.village; a.station undo m1
			a.station dispatch m1 to=A.village; line heal all; a.station resolve m1 then=close; time pass 9h; a.duty note m1`,
		`staff roster a.mediator; citizen report m1; a.mediator accept m1; a.mediator dispatch m1 to=A.station; a.duty reword m1
			a.duty event.register m2 restricted=informer accused=a.mayor; a.duty resolve m1 then=close; time pass 9h; a.duty note m1`,
	} {
		expectNoFailure(t, text, allRoutes)
	}
}

func TestReportersInHistories(t *testing.T) {
	t.Parallel()
	for want, history := range map[string]string{
		"contact":          "a.duty event.register m1; a.duty dispatch m1 to=A.station contact=yes; a.duty dispatch m1 to=A.village",
		"release_reporter": "hotline ticket m1; a.duty accept m1; a.duty dispatch m1 to=A.station; a.duty release_reporter m1",
		"wording":          "citizen report m1 mention=yes; a.duty accept m1; a.duty dispatch m1 to=A.village; a.cadre sign m1",
		"lift_mention":     "staff roster a.cadre; citizen report m1 mention=yes; a.duty lift_mention m1; a.cadre accept m1",
		"ringing back":     "staff roster a.station; a.duty event.register m1",
	} {
		o := replay(t, parse(t, history), everydayRoutes)
		if len(o.failures) > 0 || len(o.skipped) > 0 || !o.reached[want] {
			t.Errorf("%s\nfailures: %v\nimpossible: %v\n%s reached: %t", history, o.failures, o.skipped, want, o.reached[want])
		}
	}
}
