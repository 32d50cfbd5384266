package app

import (
	"github.com/fengqiao/fengqiao/node/internal/errs"
	"github.com/fengqiao/fengqiao/node/internal/matter"
	"github.com/fengqiao/fengqiao/node/internal/policy"
)

// PlanStep lets a feature write other operations in place of a step, or for an action that no kind has.
func (r *Registry) PlanStep(plan matter.Planner) {
	hooks := &r.open().StepHooks
	hooks.Planners = append(hooks.Planners, plan)
}

// DraftAfter prepares a step on a record that is created in the same request. The writer checks the caller's right.
func (c Commands) DraftAfter(caller policy.Caller, create *matter.Draft, stepID string, in matter.Input) (*matter.Draft, error) {
	step, known := create.Def.Step(stepID)
	if !known {
		return nil, errs.ErrNotFound
	}
	d := &matter.Draft{Caller: caller, Def: create.Def, Ref: create.Ref, Step: step, Record: create.Record}
	return d, c.core.Fill(c.core.Policy.Load(), d, nil, in)
}
