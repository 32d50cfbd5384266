package simulation

import (
	"slices"
	"strings"
	"testing"

	"github.com/fengqiao/fengqiao/node/api"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/host/indexing"
)

func mayWaive(_ *person, pg *page) bool { return settles(pg, "waive") }

func mayVoidWaiver(_ *person, pg *page) bool {
	return settles(pg, "void") && settles(pg, "file") && len(pg.Settlement.Waivers) > 0
}

func mayCorrectSum(_ *person, pg *page) bool {
	return settles(pg, "file") && pg.Settlement.Correctable && pg.Settlement.Total > 0
}

// waivePart gives up half of what is owed.
func (f *form) waivePart() bool {
	return f.sendWaiver(object{"amount": f.page.Settlement.Owed - f.page.Settlement.Owed/2})
}

func (f *form) voidWaiver() bool {
	return f.sendWaiver(object{"void": f.page.Settlement.Waivers[0].Number})
}

func (f *form) sendWaiver(inputs object) bool {
	return f.send(domain.Step{ID: f.verb}, "/mediations/"+f.m.id+"/waiver", object{"inputs": inputs, "note": f.text("note")}, nil)
}

// correctSum drafts a correction with twice the sum, or half of it.
func (f *form) correctSum() bool {
	sum := 2 * f.page.Settlement.Total
	if f.choose("sum", "twice", "half") == "half" {
		sum = max(1, sum/4)
	}
	f.fields = object{"agreed_amount": sum, "performance_kind": "immediate"}
	for path := range f.page.Fields {
		if strings.HasPrefix(path, "parties/") && strings.HasSuffix(path, "/amount") {
			f.fields[path] = nil
		}
	}
	f.free = true // The form checks more than the single steps that made the case.
	body := object{"fields": f.fields, "inputs": object{"rights_told": true, "identity_checked": true}}
	return f.send(domain.Step{ID: f.verb}, "/mediations/"+f.m.id+"/agreement", body, nil)
}

// sumsAgree is rule 18.
func (w *world) sumsAgree(m *matter) {
	r := m.record()
	if m.kind.ID != records.KindMediation || !r.Has("outcome") {
		return
	}
	justice := w.box(r.Custodian).person("justice")
	if justice == nil || justice.open(m).Settlement == nil {
		return
	}
	pg := justice.open(m)
	s, paid, waived := pg.Settlement, int64(0), int64(0)
	for _, p := range filter(s.Payments, func(p api.Payment) bool { return !p.Earlier }) {
		paid += p.Amount
	}
	for _, w := range filter(s.Waivers, func(w api.Waiver) bool { return !w.Earlier }) {
		waived += w.Amount
	}
	if s.Total > 0 && (s.Paid != paid || s.Waived != waived || s.Owed != max(0, s.Total-paid-waived) || s.Overpaid != max(0, paid-s.Total)) {
		w.fail("18 the sums of a page do not add up", "%s: %+v", m.name, s)
	}
	if pg.StateTitle == "已履行" && !s.Performed {
		w.fail("18 a reopened case reads as performed", "%s: %+v", m.name, s)
	}

	month := w.now().In(records.Local).Format("2006-01")
	var counted api.RecordPage
	if !justice.call("GET", "/reports/"+month+"/cases?table=places&row=total&column=performed", nil, &counted).ok() {
		return
	}
	at := slices.IndexFunc(counted.Items, func(row api.RecordRow) bool { return row.ID == m.id })
	stays := r.Epoch == 1 && !accuses(r.Open) && r.State == "performed" // A case that changed hands may count elsewhere.
	if at >= 0 && (!s.Performed || counted.Items[at].StateTitle != pg.StateTitle) ||
		at < 0 && stays && strings.HasPrefix(r.Text("performed_on"), month) {
		w.fail("18 page and report disagree", "%s is %s with %+v, and at %d of the performed cases", m.name, pg.StateTitle, s, at)
	}
}

func TestMoneyInAnyOrder(t *testing.T) {
	t.Parallel()
	o := run(t, "money", everydayRoutes, func(w *world) {
		w.playAll(t, `a.mediator mediation.register m1; a.mediator accept m1 violence_check=none; a.justice parties m1; a.justice session m1
			a.justice draft_agreement m1 agreed_amount=any; a.justice agree_written m1`)
		m, justice := w.matter("m1"), w.person("a.justice")
		for _, step := range []struct {
			moves     string
			performed bool
		}{
			{"a.justice pay_part m1; a.justice perform m1 rest=waived", true},
			{"a.justice void_waiver m1", false},
			{"a.justice waive_part m1; a.justice perform m1 rest=paid", true},
			{"a.justice correct_sum m1; a.justice sign_correction m1", false},
			{"a.justice perform m1 rest=paid; a.justice correct_sum m1 sum=half; a.justice sign_correction m1", true},
		} {
			w.playAll(t, step.moves)
			var month api.Report
			justice.must("GET", "/reports/"+start.Format("2006-01"), nil, &month)
			amount := month.Places.Total.Figures[slices.IndexFunc(month.Columns, func(c api.ReportColumn) bool { return c.Key == "amount" })]
			if s := justice.open(m).Settlement; s.Performed != step.performed || (s.Owed == 0) != step.performed || *amount != s.Total {
				t.Errorf("after %s: %+v, and the report has %d", step.moves, s, *amount)
			}
		}
		w.playAll(t, "office finish m1")
	})
	for _, f := range o.failures {
		t.Errorf("rule %s\n%s", f.name, f.detail)
	}
}

func TestAPaymentFindsItsCase(t *testing.T) {
	t.Parallel()
	run(t, "payment", everydayRoutes, func(w *world) {
		w.playAll(t, `a.mediator mediation.register m1; a.mediator accept m1 violence_check=none; a.justice parties m1; a.justice session m1
			a.justice draft_agreement m1; a.justice agree_written m1`)
		m, justice := w.matter("m1"), w.person("a.justice")
		finds := func() bool {
			w.check(justice.box.index.CatchUp(t.Context(), indexing.Source(justice.box.Inside())))
			return strings.Contains(justice.must("POST", "/search", object{"q": "7000"}, nil).Body.String(), m.id)
		}
		before := finds()
		justice.must("POST", "/mediations/"+m.id+"/payment", object{"fields": object{"documents/performance_proof/0/amount": 7000_00}}, nil)
		if w.settle(); before || !finds() {
			t.Errorf("7000 finds the case: %v before the payment, %v after it", before, finds())
		}
	})
}
