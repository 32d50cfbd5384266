package view

import (
	"slices"

	"github.com/fengqiao/fengqiao/node/api"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/matter"
	"github.com/fengqiao/fengqiao/node/internal/core/policy"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/core/status"
)

// next is what most would do next with a record: take over what is offered,
// or the possible move to the nearest state ahead. What ends a matter without
// settling it (turned away, withdrawn) is never next.
func (v *Viewer) next(def *domain.Definition, r *domain.Record) *api.NextStep {
	if r.Erased || def.Family == domain.FamilyRegister {
		return nil
	}
	if step, ok := def.Step(records.StepName); ok && domain.Accuses(def, r.Bare()) && !r.Has(domain.FieldAccused) &&
		v.Offers(def, step, r) {
		return &api.NextStep{Step: step.ID, Title: step.Title.In(v.Lang)} // until then it goes to nobody
	}
	if step, ok := def.Step(policy.StepServe); ok && policy.Unserved(def, r) && v.Offers(def, step, r) {
		return &api.NextStep{Step: step.ID, Title: step.Title.In(v.Lang)} // the petitioner's time counts from then
	}
	if step, ok := def.Step(records.StepArrive); ok && v.underWay(def, r) && v.Offers(def, step, r) {
		return &api.NextStep{Step: step.ID, Title: step.Title.In(v.Lang)}
	}
	ownOrder := v.Box.ViewHooks.Kinds[def.ID].Next
	if records.Dissatisfied(r) && ownOrder == nil || records.CalledAfterCheck(r) {
		if step := v.Rework(def, r); step != nil {
			return &api.NextStep{Step: step.ID, Title: step.Title.In(v.Lang)}
		}
	}
	if ownOrder != nil && r.Offer == nil {
		for _, id := range ownOrder(def, r) {
			if step, ok := def.Step(id); ok && v.Offers(def, step, r) && v.Possible(def, step, r) {
				return &api.NextStep{Step: step.ID, Title: step.Title.In(v.Lang)}
			}
		}
	}
	here := slices.IndexFunc(def.States, func(s domain.State) bool { return s.ID == r.State })
	var best *domain.Step
	nearest := len(def.States)
	for i := range def.Steps {
		step := &def.Steps[i]
		n, ahead := distance(def, step, here)
		if step.ID == records.StepSign && matter.OnBehalf(v.Policy, v.Caller, def, step, r) {
			continue // The desk can record the unit's result without signing first.
		}
		if ahead && n < nearest && !stands(step, r) && v.Offers(def, step, r) && v.Possible(def, step, r) {
			best, nearest = step, n
		}
	}
	if best == nil {
		return nil
	}
	return &api.NextStep{Step: best.ID, Title: v.actionTitle(def, best, r)}
}

// Rework returns the step by which the viewer can have a matter done again, or nil.
func (v *Viewer) Rework(def *domain.Definition, r *domain.Record) *domain.Step {
	for _, id := range records.ReworkSteps {
		if step, ok := def.Step(id); ok && v.Offers(def, step, r) && v.Possible(def, step, r) {
			return step
		}
	}
	return nil
}

// stands: all that a step asks for stands already, as the mediators of a case that
// came with them.
func stands(step *domain.Step, r *domain.Record) bool {
	return len(step.Fields) > 0 && !slices.ContainsFunc(step.Fields, func(f domain.StepField) bool { return !f.Required || !r.Has(f.Key) })
}

// underWay: a unit signed for an emergency and is not there yet.
func (v *Viewer) underWay(def *domain.Definition, r *domain.Record) bool {
	if !records.IsEmergency(r) {
		return false
	}
	sent := SentOut(def, r)
	return sent != nil && r.State != stateDispatched && r.Holder == sent.Target && v.Mine(r) &&
		!slices.ContainsFunc(r.Steps, func(e domain.Entry) bool { return e.Step == records.StepArrive && e.At >= sent.At })
}

// distance is how many states a step leads ahead, in the order in which the
// kind names them.
func distance(def *domain.Definition, step *domain.Step, here int) (n int, ahead bool) {
	if step.Effect == domain.TakeOver || step.Effect == domain.Resume && len(step.Fields) > 0 { // what it waited for came
		return 0, true
	}
	if step.Effect != domain.Move || step.To == "" || here < 0 || def.ID == records.KindLegalAid && step.To == "lacking" {
		return 0, false
	}
	to := slices.IndexFunc(def.States, func(s domain.State) bool { return s.ID == step.To })
	from, outcome := def.States[here].ID, status.OutcomeOf(def, step.To)
	settles := outcome == domain.Positive || outcome == "" && status.PhaseOf(def, step.To).InHand()
	files := outcome == "" && (status.PhaseOf(def, from).Final() || status.OutcomeOf(def, from) == domain.Positive)
	return to - here, to > here && (settles || files)
}

func (v *Viewer) Possible(def *domain.Definition, step *domain.Step, r *domain.Record) bool {
	a := api.Action{Allowed: true}
	v.blocked(def, step, r, &a)
	return a.Allowed
}

// Next returns the step that the viewer would most likely take next, or nil.
func (v *Viewer) Next(def *domain.Definition, r *domain.Record) *domain.Step {
	next := v.next(def, r)
	if next == nil {
		return nil
	}
	step, _ := def.Step(next.Step)
	return step
}

// HasStepAhead reports whether the viewer's roles have a step that leads ahead, even if it still lacks a document or a value.
func (v *Viewer) HasStepAhead(def *domain.Definition, r *domain.Record) bool {
	here := slices.IndexFunc(def.States, func(s domain.State) bool { return s.ID == r.State })
	for i := range def.Steps {
		if _, ahead := distance(def, &def.Steps[i], here); ahead && v.Offers(def, &def.Steps[i], r) {
			return true
		}
	}
	return false
}
