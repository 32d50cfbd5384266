package status

import (
	"cmp"
	"slices"

	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/marks"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
)

// Unit returns the organisation that works on a matter, or that did the work once there is a result (承办单位).
// It is empty for a merged or converted matter, whose work counts once, with the matter that took its place.
func Unit(def *domain.Definition, r *domain.Record) string {
	if _, replaced := Replacement(r); replaced {
		return ""
	}
	if result, stands := ResultOf(def, r); stands {
		return result.Unit
	}
	return Turn(r)
}

// Turn returns the organisation that answers for a matter's running deadlines. That is its unit until the unit has handed its
// result to the centre, so that a late check is never held against the unit.
func Turn(r *domain.Record) string { return cmp.Or(r.Text(domain.FieldCommittee), r.Holder) }

// UnitAt returns the unit that had given the newest of some results at a time, or "" if there was none yet.
func UnitAt(results []Result, at int64) (unit string) {
	for _, result := range results {
		if result.Step.At <= at {
			unit = result.Unit
		}
	}
	return unit
}

// ClosureInputs returns the inputs of a step that moves a matter because its unit or township was closed.
// They name for whom the matter has counted, so that past figures stay.
func ClosureInputs(def *domain.Definition, r *domain.Record) map[string]any {
	return marks.Closure(r.Custodian, cmp.Or(Unit(def, r), r.Custodian))
}

// Mediators returns those who brought a case to its outcome, whoever it was handed over to afterwards.
func Mediators(r *domain.Record) []string {
	people := r.List(domain.FieldAssigned)
	for _, e := range slices.Backward(records.StandingSteps(r)) {
		if AwaitsOutcome(e.To) {
			break
		}
		if before := records.HandlersBefore(e); before != nil {
			people = before
		}
	}
	return people
}
