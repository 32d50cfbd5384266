package app

import (
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/matter"
	"github.com/fengqiao/fengqiao/node/internal/core/policy"
)

// DraftInForce prepares a step of the kind's version in force, for a record that the same request restates first.
// The writer checks the caller's right.
func (c Commands) DraftInForce(caller policy.Caller, r *domain.Record, stepID string, in matter.Input) (*matter.Draft, error) {
	return c.core.DraftInForce(caller, r, stepID, in)
}

// DraftAfter prepares a step on a record that is created in the same request. The writer checks the caller's right.
func (c Commands) DraftAfter(caller policy.Caller, create *matter.Draft, stepID string, in matter.Input) (*matter.Draft, error) {
	return c.core.DraftAfter(caller, create, stepID, in)
}

// ExtendCreation adds fields, also sealed ones, to the draft that creates a matter.
func (c Commands) ExtendCreation(d *matter.Draft, fields map[string]any) error {
	return c.core.ExtendCreation(d, fields)
}
