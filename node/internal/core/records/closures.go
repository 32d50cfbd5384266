package records

import (
	"cmp"

	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/marks"
)

// StepSucceed is the box's step that gives a closed unit's turn to its successor. It changes no state and no deadline.
const StepSucceed = "pass_to_successor"

// ClosureInputs returns the inputs of a step that moves a matter because its unit or township was closed.
// They name for whom the matter has counted, so that past figures stay.
func ClosureInputs(def *domain.Definition, r *domain.Record) map[string]any {
	return marks.Closure(r.Custodian, cmp.Or(Unit(def, r), r.Custodian))
}
