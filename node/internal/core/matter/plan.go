package matter

import (
	"context"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/audit"
	"github.com/fengqiao/fengqiao/node/internal/core/policy"
)

// Plan is what a Taker makes of a request. The zero Plan leaves the request to others.
type Plan struct {
	Drafts   []*Draft       // are written in place of the step, all or none
	Requires string         // a version that the record must still have, or ""
	Audit    *audit.Entry   // is written after the drafts
	Done     *domain.Record // the result of a request that the Taker has carried out by itself
}

// Taker takes over requests for a step that no kind has, or that needs other drafts than its own. It checks the caller's right.
type Taker func(context.Context, Request) (Plan, error)

// Action is the Taker of a step that a function carries out with writes of its own.
func Action(step string, run func(context.Context, policy.Caller, envelope.RecordID) (*domain.Record, error)) Taker {
	return func(ctx context.Context, q Request) (plan Plan, err error) {
		if q.Step == step {
			plan.Done, err = run(ctx, q.Caller, q.Record)
		}
		return plan, err
	}
}

// Planner drafts what is written in place of a step, and checks the caller's right to that step. The first draft is the
// caller's own on the same record. Without any draft the step is taken as usual.
type Planner func(c policy.Caller, id envelope.RecordID, step string, in Input) ([]*Draft, error)

// Planned is the Taker that writes a Planner's drafts, unless the record has changed since the caller saw it.
func Planned(planner Planner) Taker {
	return func(_ context.Context, q Request) (Plan, error) {
		drafts, err := planner(q.Caller, q.Record, q.Step, q.Input)
		return Plan{Drafts: drafts, Requires: q.Seen}, err
	}
}
