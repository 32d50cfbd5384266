package simulation

import (
	"fmt"
	"slices"
	"testing"

	"github.com/fengqiao/fengqiao/node/api"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/figure"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/core/status"
	"github.com/fengqiao/fengqiao/node/internal/lib/clock"
	"github.com/fengqiao/fengqiao/node/internal/lib/report"
)

func settles(pg *page, step string) bool {
	return pg.Sight == "team" && pg.Settlement != nil &&
		slices.ContainsFunc(pg.Actions, func(a action) bool { return a.Step == step && a.Allowed })
}

func mayDropCorrection(_ *person, pg *page) bool {
	return settles(pg, "file") && pg.Settlement.Draft != ""
}

func maySignCorrection(p *person, pg *page) bool {
	return mayDropCorrection(p, pg) && pg.Settlement.Correctable
}

func mayPayPart(_ *person, pg *page) bool { return settles(pg, "pay") && pg.Settlement.Owed > 0 }

func (f *form) decideCorrection() bool {
	inputs := object{"signed": f.verb == "sign_correction", "drop": f.verb == "drop_correction"}
	return f.send(domain.Step{ID: f.verb}, "/mediations/"+f.m.id+"/correction", object{"inputs": inputs}, nil)
}

// payPart pays half of what is owed, which must lower the debt by as much.
func (f *form) payPart() bool {
	item, owed, after := int64(0), f.page.Settlement.Owed, &page{}
	for _, d := range f.page.Documents {
		if d.Type == "performance_proof" {
			item = max(item, d.N+1)
		}
	}
	fields := object{fmt.Sprintf("documents/performance_proof/%d/amount", item): owed - owed/2}
	paid := f.send(domain.Step{ID: f.verb}, "/mediations/"+f.m.id+"/payment", object{"fields": fields}, after)
	if paid && after.Settlement.Owed != owed/2 {
		f.w.fail("7 a payment is miscounted", "%s owed %d, paid half, and owes %d", f.m.name, owed, after.Settlement.Owed)
	}
	return paid
}

// putsRight reports whether a move says that something on record was a mistake, or that the case belongs elsewhere.
func (f *form) putsRight() bool {
	return oneOf(f.verb, "correct", "undo", "decide", "sign_correction", "void", "void_waiver", "cancel", "send_back") ||
		oneOf(f.m.step(f.verb).Effect, domain.Amend, domain.MergeInto, domain.MergeFrom, domain.UnmergeFrom, domain.UnmergeChild,
			domain.TakeOver, domain.Recall)
}

// watchPastMonths is the part of rule 7 for months that are over. The function that it returns checks that work on a matter has
// changed neither their reports of disputes nor any figure that counts at a step.
func (w *world) watchPastMonths(f *form) (judge func()) {
	first, present := report.MonthOf(start.UnixMilli()), report.MonthOf(w.now().UnixMilli())
	if f.by == nil || f.m == nil || first == present || !w.whole() || f.putsRight() {
		return func() {}
	}
	b := w.box(f.m.record().Custodian)
	atStep := func(fig *figure.Figure) bool {
		return (fig.At == figure.AtStep || fig.At == figure.AtSettled) && fig.Concerns(f.m.kind.ID)
	}
	read := func() map[string]int64 {
		totals := map[string]int64{}
		for month := report.MonthOf(f.m.record().CreatedAt); month.From() < present.From(); month = month.Add(1) {
			for fig, total := range b.figuresOf(atStep, daysOf(month)) {
				totals[fig.ID+" of "+month.String()] = total.N
			}
			if f.m.kind.ID != records.KindMediation {
				continue
			}
			var got api.Report
			b.person("leader").must("GET", "/reports/"+month.String(), nil, &got)
			figures := got.Places.Total.Figures
			if got.Places.Total.Now != nil { // A signed report has the present count beside its own.
				figures = got.Places.Total.Now
			}
			for i, column := range got.Columns {
				if column.Cases {
					totals[column.Key+" of "+month.String()] = *figures[i]
				}
			}
		}
		return totals
	}
	before := read()
	return func() {
		if r := f.m.record(); status.Mistaken(r) || accuses(r.Open) {
			return
		}
		undone := func(m *matter) bool { return m.record().Merged() || status.Mistaken(m.record()) }
		if f.verb == "come_back" && slices.ContainsFunc(f.m.complaint(), undone) { // The conversion was a mistake.
			return
		}
		for name, now := range read() {
			if now != before[name] {
				w.fail("7 a past month changes by "+f.verb, "%s was %d and is %d after %s", name, before[name], now, f.m.name)
			}
		}
	}
}

func daysOf(month report.Month) string {
	return fmt.Sprint("from=", clock.DayOf(month.From()), "&to=", clock.DayOf(month.To()-1))
}

func TestWorkOverSeveralMonths(t *testing.T) {
	t.Parallel()
	expectNoFailure(t, `a.mediator mediation.register m1; a.mediator accept m1 violence_check=none; time pass 1500h
		a.justice parties m1; a.justice session m1
		a.justice draft_agreement m1 agreed_amount=any; a.justice agree_written m1; time pass 800h
		a.justice pay_part m1; a.justice breach m1; a.justice mediate_again m1; a.justice draft_agreement m1 agreed_amount=any
		a.justice agree_written m1; time pass 800h; a.justice breach m1; a.justice mediate_again m1; a.justice terminate m1
		time pass 800h; a.justice close m1 prevented_crime=true; office finish m1`, append(routeSet{"getFigure"}, everydayRoutes...))
}

func TestRedosInLaterMonths(t *testing.T) {
	t.Parallel()
	expectNoFailure(t, `a.duty event.register m1 source=phone; a.duty resolve m1; a.leader verify m1
		a.station hazard.found_fixed m2 result=any; a.duty pass m2; time pass 800h
		a.duty call_back m1; a.duty reopen m2; time pass 800h
		a.duty resolve m1; a.leader reopen m1; a.duty rectify m2; a.duty fail m2; time pass 800h
		office finish m1; office finish m2`, append(routeSet{"getFigure"}, everydayRoutes...))
}

func TestAgreementStaysInItsMonthAfterAHandover(t *testing.T) {
	t.Parallel()
	o := run(t, "handover", append(routeSet{"getFigure"}, everydayRoutes...), func(w *world) {
		w.playAll(t, `a.mediator mediation.register m1; a.mediator accept m1 violence_check=none; a.justice parties m1; a.justice session m1
			a.justice draft_agreement m1 agreed_amount=any; a.justice agree_written m1; time pass 800h
			a.justice offer m1; time pass 800h; office finish m1`)
		success := func(f *figure.Figure) bool { return f.ID == figure.OfColumn("success") }
		agreed := int64(0)
		for _, total := range w.box("C").figuresOf(success, daysOf(report.MonthOf(start.UnixMilli()))) {
			agreed += total.N
		}
		if r := w.matter("m1").record(); agreed != 1 || r.Custodian == w.box("A").code {
			t.Errorf("%d agreements in the first month, and the case is with %s", agreed, r.Custodian)
		}
	})
	for _, f := range o.failures {
		t.Errorf("rule %s\n%s", f.name, f.detail)
	}
}
