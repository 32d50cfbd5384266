package records

import (
	"slices"

	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/marks"
)

// HandlersBefore returns the handlers whom an entry replaced by handing over, or nil for any other entry.
func HandlersBefore(e domain.Entry) []string {
	if _, is := marks.SuccessionOf(e); !is {
		return nil
	}
	before, _ := e.Was[domain.FieldAssigned].([]string)
	return before
}

// Mediators returns those who brought a case to its outcome, whoever it was handed over to afterwards.
func Mediators(r *domain.Record) []string {
	people := r.List(domain.FieldAssigned)
	for _, e := range slices.Backward(StandingSteps(r)) {
		if AwaitsOutcome(e.To) {
			break
		}
		if before := HandlersBefore(e); before != nil {
			people = before
		}
	}
	return people
}
