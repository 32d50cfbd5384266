package simulation

import (
	"maps"
	"slices"
	"testing"
	"time"

	"github.com/fengqiao/fengqiao/node/api"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/status"
	"github.com/fengqiao/fengqiao/node/internal/feature/figures"
	"github.com/fengqiao/fengqiao/node/internal/feature/matterlist"
)

// pagesAgree is the part of rule 7 that compares the list of matters, the leader's figures and the wall's counters.
func (w *world) pagesAgree() {
	for _, b := range []*box{w.box("A"), w.box("B")} {
		leader := b.person("leader")
		for id, filter := range map[string]object{"open": {"open": "true"}, "closed": {"open": "false"}} {
			var parts figures.FigureParts
			var behind figures.FigureRows
			var list matterlist.MatterList
			leader.must("GET", "/figures/parts?by=unit&figure="+id+"&from="+start.Format(time.DateOnly), nil, &parts)
			leader.must("GET", "/figures/rows?"+parts.Total.Rows, nil, &behind)
			leader.must("POST", "/lists/matters", object{"filter": filter}, &list)
			if id == "open" {
				var wall api.Overview
				if leader.must("GET", "/overview", nil, &wall); wall.Sum.Open != parts.Total.N && !w.hasPartOfAccusation() {
					w.fail("7 the wall and the overview differ in what is open", "at %s: %d and %d", b.name, wall.Sum.Open, parts.Total.N)
				}
				if listed := int64(len(list.IDs)-list.Uncounted) + behind.Hidden; listed != parts.Total.N {
					w.fail("7 the list and the overview differ in what is open", "at %s: %d and %d", b.name, listed, parts.Total.N)
				}
			}
			if behind.Hidden == 0 && list.Uncounted == 0 {
				w.unitsAgree(b, id, parts, list)
			}
		}
	}
}

// hasPartOfAccusation reports whether an open matter is an accusation only through its complaint, a late step or a kind that names
// no accused. The figures leave it out, but the wall's stored counters are derived from the bare record, and count it.
func (w *world) hasPartOfAccusation() bool {
	return slices.ContainsFunc(w.matters, func(m *matter) bool {
		r, err := w.box(m.record().Custodian).Ledger.Record(m.record().ID)
		w.check(err)
		return m.isOpen() && domain.Accuses(m.kind, r) && (!domain.Accuses(m.kind, r.Bare()) || !domain.AsksAccused(m.kind))
	})
}

func (w *world) unitsAgree(b *box, figure string, parts figures.FigureParts, list matterlist.MatterList) {
	counted, listed := map[string]int64{}, map[string]int64{}
	for _, part := range parts.Parts {
		if part.Code != "" && part.N > 0 {
			counted[part.Code] += part.N
		}
	}
	for _, hit := range list.Items {
		if hit.Row.Unit != "" {
			listed[hit.Row.Unit]++
		}
	}
	if figure == "closed" {
		w.addEarlierClosings(b, listed)
	}
	if !maps.Equal(counted, listed) {
		w.fail("7 the list and the figure "+figure+" name different units", "listed %v, counted %v", listed, counted)
	}
}

// addEarlierClosings adds what no list has: the closings of matters that were reopened in a later month.
func (w *world) addEarlierClosings(b *box, byUnit map[string]int64) {
	for _, m := range w.matters {
		if w.box(m.record().Custodian) != b {
			continue
		}
		r, err := b.Ledger.Record(m.record().ID)
		w.check(err)
		if _, replaced := status.Replacement(r); replaced || status.Mistaken(r) || domain.Accuses(m.kind, r) {
			continue
		}
		results, _ := status.Results(m.kind, r)
		closings := status.Closings(m.kind, r)
		if !m.isOpen() && len(closings) > 0 {
			closings = closings[:len(closings)-1]
		}
		for _, at := range closings {
			byUnit[status.UnitAt(results, at)]++
		}
	}
}

func TestPagesAgree(t *testing.T) {
	t.Parallel()
	expectNoFailure(t, `a.duty event.register m1; a.duty dispatch m1 to=A.station; a.station sign m1; a.duty resolve m1; office finish m1
		a.duty event.register m2; a.duty event.register m3; a.duty merge_into m2; a.duty to_mediation m3; a.duty notice.draft m4
		a.petition petition.receive m5 accused=a.station`, routeSet{"getFigure"})
}
