package figure

import (
	"cmp"
	"slices"

	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/marks"
)

// blamed returns the township and the unit that a deadline counts for. The steps say who held the matter at the time,
// but a committee is a field, which a later merger may have replaced.
func (m *Matter) blamed(at int64, unit string) (string, string) {
	if m.Text(domain.FieldCommittee) != "" {
		later := m.worker
		for _, e := range slices.Backward(m.steps) {
			if _, earlier, marked := marks.BeforeClosure(e); marked {
				if at <= e.At && unit == later {
					unit = earlier
				}
				later = earlier
			}
		}
	}
	return cmp.Or(domain.CustodianOf(m.Rules, unit), m.Custodian), unit
}

// keepPast leaves what happened before a merger with the unit and the township that had the matter then.
func (m *Matter) keepPast(root *Figure, counted []Mark) []Mark {
	if root.At == AtOpen || root.At == AtDue { // These say who has the matter today.
		return counted
	}
	_, ofResult := m.resultUnit(root)
	fromSteps := root.Who == whoReporter || ofResult && m.Text(domain.FieldCommittee) == "" // No merger changes these.
	later := m.worker
	for _, e := range slices.Backward(m.steps) {
		tenant, unit, marked := marks.BeforeClosure(e)
		if !marked {
			continue
		}
		var carried Mark
		for i := range counted {
			if mark := &counted[i]; mark.At <= e.At {
				carried = Mark{Figure: mark.Figure, At: e.At + 1, N: carried.N + mark.N, Tenant: mark.Tenant, Unit: mark.Unit}
				if mark.Tenant = tenant; !fromSteps && mark.Unit == later {
					mark.Unit = unit
				}
			}
		}
		if root.Stock() && carried.N != 0 { // A case that was pending there is pending at the successor from then on.
			counted = append(counted, carried, Mark{Figure: carried.Figure, At: carried.At, N: -carried.N, Tenant: tenant, Unit: unit})
		}
		later = unit
	}
	return counted
}
