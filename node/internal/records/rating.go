package records

import (
	"slices"

	"github.com/fengqiao/fengqiao/node/domain"
)

// Dissatisfied reports whether the citizen rated a matter's present result as not satisfactory,
// and nobody has moved the matter on since.
func Dissatisfied(r *domain.Record) bool {
	if r.Rating != "dissatisfied" {
		return false
	}
	for _, e := range slices.Backward(StandingSteps(r)) {
		if e.Effect == domain.Rate {
			return true
		}
		if e.To != "" && e.To != e.From {
			return false
		}
	}
	return false
}

// ReworkSteps send a matter back to be done again.
var ReworkSteps = []string{"reopen", "call_back", "handle_again", "outer_returned"}
