package duty

import (
	"context"
	"maps"
	"slices"

	"github.com/fengqiao/fengqiao/node/api"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/lookup"
	"github.com/fengqiao/fengqiao/node/internal/core/matter"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/core/view"
)

// The desk that records a unit's result may verify and close the event in the same form. The three steps are written
// together, each with its own checks and its own line in the history.

const (
	stepResolve = "resolve"
	stepVerify  = "verify"
	stepClose   = "close"

	askThen   = "then" // an input of the form, which is not stored
	thenWait  = "wait"
	thenClose = "close"
)

// offerClosing adds that choice to the form, unless something else keeps the event open.
func offerClosing(v *view.Viewer, f lookup.Found, out *api.Record) error {
	at := slices.IndexFunc(out.Actions, func(a api.Action) bool { return a.Step == stepResolve && a.For != "" })
	if at < 0 || !closesWithResult(f.Def, f.Record) || matter.IsMeasured(v.Policy, matter.OnOwnWork(v.Policy, v.Caller, f.Record), f.Def) {
		return nil
	}
	view.Choose(&out.Actions[at], api.Ask{Key: askThen, Title: api.AskTitle{ZH: "是否已核实", EN: "Have you checked it?"}, Type: "code"},
		[]api.AskChoice{
			{Value: thenWait, Title: v.Say("稍后核实", "Check it later")},
			{Value: thenClose, Title: v.Say("已核实，同时办结", "Checked: close it too")},
		}, "")
	return nil
}

// closesWithResult reports whether the result is all that closing still needs.
func closesWithResult(def *domain.Definition, r *domain.Record) bool {
	step, known := def.Step(stepClose)
	if !known || records.Dissatisfied(r) { // Closing over such a rating takes a reason.
		return false
	}
	gate, gated := def.Gate(step.Gate)
	other := func(f domain.Failed) bool { return f.Condition.Present != "result" }
	return !gated || !slices.ContainsFunc(domain.CheckAll(gate.Rules, r), other)
}

func withoutThen(in matter.Input) matter.Input {
	in.Inputs = maps.Clone(in.Inputs)
	delete(in.Inputs, askThen)
	return in
}

func leaveUnchecked(q *matter.Request) error {
	if q.Step == stepResolve && q.Input.Inputs[askThen] == thenWait {
		q.Input = withoutThen(q.Input)
	}
	return nil
}

func (b *Duty) resolveAndClose(ctx context.Context, q matter.Request) (plan matter.Plan, err error) {
	if q.Step != stepResolve || q.Input.Inputs[askThen] != thenClose {
		return plan, nil
	}
	plan.Done, err = b.app.Commands.SubmitForm(ctx, q.Caller, matter.Form{Name: q.Step, Record: q.Record, Seen: q.Seen, Input: q.Input,
		Plan: func(_ *domain.Definition, _ *domain.Record, in matter.Input) ([]matter.PlannedStep, error) {
			return []matter.PlannedStep{{Step: stepResolve, Input: withoutThen(in)}, {Step: stepVerify}, {Step: stepClose}}, nil
		}})
	return plan, err
}
