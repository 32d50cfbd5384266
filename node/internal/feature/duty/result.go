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

// The desk that records or verifies a unit's result may close the event in the same form. The steps are written
// together, each with its own checks and its own line in the history.

const (
	stepResolve = "resolve"
	stepVerify  = "verify"
	stepClose   = "close"

	askThen   = "then" // an input of the form, which is not stored
	thenWait  = "wait"
	thenClose = "close"
)

// untilClosed lists the steps that follow the one of the form.
var untilClosed = map[string][]matter.PlannedStep{
	stepResolve: {{Step: stepVerify}, {Step: stepClose}},
	stepVerify:  {{Step: stepClose}},
}

// offerClosing adds that choice to the form, unless something else keeps the event open.
func offerClosing(v *view.Viewer, f lookup.Found, out *api.Record) error {
	atDesk := f.Def.ID == records.KindEvent && v.Policy.Runs(v.Caller, f.Record.Custodian)
	at := slices.IndexFunc(out.Actions, func(a api.Action) bool {
		return a.Step == stepResolve && a.For != "" || a.Step == stepVerify && atDesk
	})
	if at < 0 || !closesWithResult(f.Def, f.Record) || matter.IsMeasured(v.Policy, matter.OnOwnWork(v.Policy, v.Caller, f.Record), f.Def) {
		return nil
	}
	question := api.AskTitle{ZH: "是否已核实", EN: "Have you checked it?"}
	later, now := v.Say("稍后核实", "Check it later"), v.Say("已核实，同时办结", "Checked: close it too")
	if out.Actions[at].Step == stepVerify {
		question = api.AskTitle{ZH: "是否办结", EN: "Close it too?"}
		later, now = v.Say("稍后办结", "Close it later"), v.Say("核实并办结", "Check and close")
	}
	view.Choose(&out.Actions[at], api.Ask{Key: askThen, Title: question, Type: "code"},
		[]api.AskChoice{{Value: thenWait, Title: later}, {Value: thenClose, Title: now}}, "")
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

func leaveOpen(q *matter.Request) error {
	if untilClosed[q.Step] != nil && q.Input.Inputs[askThen] == thenWait {
		q.Input = withoutThen(q.Input)
	}
	return nil
}

func (b *Duty) closeToo(ctx context.Context, q matter.Request) (plan matter.Plan, err error) {
	if untilClosed[q.Step] == nil || q.Input.Inputs[askThen] != thenClose {
		return plan, nil
	}
	plan.Done, err = b.app.Commands.SubmitForm(ctx, q.Caller, matter.Form{Name: q.Step, Record: q.Record, Seen: q.Seen, Input: q.Input,
		Plan: func(_ *domain.Definition, _ *domain.Record, in matter.Input) ([]matter.PlannedStep, error) {
			in.Verified = true
			return append([]matter.PlannedStep{{Step: q.Step, Input: withoutThen(in)}}, untilClosed[q.Step]...), nil
		}})
	return plan, err
}
