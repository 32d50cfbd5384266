package simulation

import (
	"fmt"
	"slices"
	"testing"
	"time"

	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/facts"
	"github.com/fengqiao/fengqiao/node/internal/core/policy"
	"github.com/fengqiao/fengqiao/node/internal/feature/succession"
	"github.com/fengqiao/fengqiao/node/internal/testkit/fixture"
)

// These moves change the staff:
//
//	staff leave a.mediator by=leader   A newcomer gets the post and its name. The work is handed over by self, leader or nobody.
//	staff away a.mediator days=3       The stand-in is a.mediator2, who is hired if need be. It is entered by self or leader.
//	staff back a.mediator              The absence ends early.
//	staff direct a.leader              They become the centre's director.

// addStaffChanges adds them for the people whom a matter names, and for those of its unit.
func (w *world) addStaffChanges(l *lottery, m *matter) {
	r := m.record()
	for _, p := range w.staff(w.box(r.Custodian)) {
		if slices.Contains(r.List(domain.FieldAssigned), p.id) || p.inUnit() && p.org == r.Holder {
			l.add(l.taste("leavers")/4, "staff", "leave", p.name)
			l.add(l.taste("absences")/3, "staff", "away", p.name)
			l.add(float64(max(0, l.taken["away"+p.name]-l.taken["back"+p.name])), "staff", "back", p.name)
		}
	}
}

// hireLike signs in a new colleague in somebody's post.
func (p *person) hireLike(name string) *person {
	b, w := p.box, p.box.w
	n := len(b.Ledger.Policy.Load().People(b.code))
	account := fixture.Account(fmt.Sprint("new", n), fmt.Sprint(b.name, "new", n), p.role, p.org)
	account.Phone = fmt.Sprintf("1370000%d%03d", slices.Index(w.boxes, b), n)
	w.check(b.System.People.SetPassword(w.t.Context(), fixture.Hire(w.t, b.Box.Box, account).User, fixture.Password, false))
	b.signIn(account.Username)
	hired := w.people[len(w.people)-1]
	hired.name, w.symbols[hired.id] = name, name
	return hired
}

func (p *person) direct() {
	b := p.box
	b.w.check(facts.New(b.Ledger, policy.DirectorSet, nil).Put(b.w.t.Context(), b.code, policy.DirectorKey, p.id))
	p.directs = true
}

func (f *form) changeStaff() bool {
	w, p := f.w, f.w.person(f.matter)
	switch {
	case p == nil:
		return false
	case f.verb == "direct":
		p.direct()
	case f.verb == "roster":
		p.putOnRoster()
	case f.verb == "back":
		p.must("POST", "/succession", succession.SuccessionInput{From: p.id, Back: true}, nil)
	case f.verb == "away":
		standIn := w.person(p.name + "2")
		if standIn == nil {
			standIn = p.hireLike(p.name + "2")
		}
		days := map[string]int{"3": 3, "1": 1, "14": 14}[f.choose("days", "3", "1", "14")]
		by := map[string]*person{"self": p, "leader": p.box.person("leader")}[f.choose("by", "self", "self", "leader")]
		by.handOver(p, standIn, w.now().AddDate(0, 0, days-1).Format(time.DateOnly))
	default:
		by, next := f.choose("by", "leader", "self", "nobody"), p.hireLike(p.name)
		if by == "self" {
			p.handOver(p, next, "")
		}
		p.box.person(domain.RoleSecurityAdmin).must("POST", "/accounts/"+p.id+"/disable", object{"cause": false}, nil)
		w.people[slices.Index(w.people, p)], w.symbols[p.id] = next, p.name+".left"
		if w.people = w.people[:len(w.people)-1]; by == "leader" {
			p.box.person("leader").handOver(p, next, "")
		}
		w.pass(11 * time.Minute) // The box names the next reader of an accusation every ten minutes.
	}
	return true
}

// handOver takes the step and judges its answer.
func (p *person) handOver(from, to *person, lastDay string) {
	w, before := p.box.w, map[string]*domain.Record{}
	for _, m := range w.matters {
		before[m.id] = m.at(p.box)
	}
	var answer succession.Succession
	p.must("POST", "/succession", succession.SuccessionInput{From: from.id, To: to.id, LastDay: lastDay}, &answer)
	for _, item := range first(answer.Holdings, func(h succession.Holdings) bool { return h.Sort == "matters" }).Items {
		m := first(w.matters, func(m *matter) bool { return m.id == item.Record })
		if m == nil {
			continue
		}
		was, now := before[m.id], m.at(p.box)
		if now.State != was.State || !slices.Equal(now.Clocks, was.Clocks) {
			w.fail("7 a handover changes a state or a deadline", "%s", m.name)
		}
		if named := now.List(domain.FieldAssigned); item.Stays == "" && lastDay == "" &&
			slices.Contains(was.List(domain.FieldAssigned), from.id) && slices.Contains(named, from.id) {
			w.fail("3 a matter that was handed over stays with the leaver", "%s", m.name)
		}
	}
}

//test:long
func TestLeaversAndAbsences(t *testing.T) {
	t.Parallel()
	const dispute = "a.mediator mediation.register m1 assigned=a.mediator; a.mediator accept m1; "
	for _, text := range []string{
		dispute + "staff leave a.mediator; a.mediator arrange m1; staff leave a.mediator by=nobody; office finish m1",
		dispute + `line cut A; staff away a.mediator; staff away a.mediator2; a.mediator22 arrange m1; line heal all
			time pass 192h; a.mediator arrange m1; time pass 1m`,
		`a.duty event.register m1 restricted=informer accused=a.mayor; staff away a.duty; a.duty2 note m1; staff back a.duty
			time pass 1m; staff leave a.duty by=self; a.duty note m1; time pass 1m`,
	} {
		expectNoFailure(t, text, append(routeSet{"previewSuccession"}, everydayRoutes...))
	}
}
