package matter

import (
	"context"
	"maps"
	"slices"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/policy"
	"github.com/fengqiao/fengqiao/node/internal/lib/errs"
)

// PlannedStep is one of the steps that a form takes.
type PlannedStep struct {
	Step  string
	Input Input
	// Draft, if set, is written in place of Step. It suits a custom entry.
	Draft *Draft
}

// Form is one request that takes several steps on one record.
type Form struct {
	Name   string // tells forms apart when an idempotency key comes again
	Record envelope.RecordID
	Seen   string
	Input  Input
	// Plan returns the steps in their order. It gets its own copy of the fields, and is not called for a repeated request.
	Plan func(*domain.Definition, *domain.Record, Input) ([]PlannedStep, error)
}

// SubmitForm takes all steps of a form or none. Rights, guards and gates are checked for each step on the record as the steps
// before it left it. The hooks that compute values and add companions see the record as it was before the form.
func (b *Matters) SubmitForm(ctx context.Context, c policy.Caller, form Form) (*domain.Record, error) {
	return b.result(ctx, &write{
		Request: Request{Caller: c, Record: form.Record, Step: form.Name, Seen: form.Seen, Input: form.Input},
		mac:     b.requestMAC(form.Record.String(), form.Name, form.Seen, form.Input),
		plan:    func(_ context.Context, q Request) (Plan, error) { return b.PlanForm(q, form) },
	})
}

// PlanForm lets a Taker write a form in place of a step.
func (b *Matters) PlanForm(q Request, form Form) (plan Plan, err error) {
	r, def, err := b.Lookup.VisibleOrRefused(b.Ledger.Policy.Load(), q.Caller.Subject, q.Record)
	if err != nil {
		return plan, err
	}
	if err := b.requireVersion(q.Record, q.Seen); err != nil {
		return plan, err
	}
	q.Input.Fields = maps.Clone(q.Input.Fields)
	steps, err := form.Plan(def, r, q.Input)
	if err != nil {
		return plan, err
	}
	for _, planned := range steps {
		if planned.Draft != nil {
			plan.Drafts = append(plan.Drafts, planned.Draft)
			continue
		}
		step, ok := def.Step(planned.Step)
		if !ok {
			return plan, errs.ErrNotFound
		}
		plan.Drafts = append(plan.Drafts, &Draft{Caller: q.Caller, Def: def, Ref: r.Definition, Step: step, Record: r.ID,
			before: r, input: &planned.Input, completer: b.completeStep})
	}
	if len(plan.Drafts) == 0 {
		return plan, errs.ErrNotFound
	}
	if first := slices.IndexFunc(plan.Drafts, func(d *Draft) bool { return d.Step.Effect != domain.CustomEntry }); first >= 0 {
		plan.Drafts[first].seen = &r.LastA // The plan holds for this version only.
	}
	return plan, nil
}
