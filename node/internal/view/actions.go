package view

import (
	"slices"
	"strings"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/api"
	"github.com/fengqiao/fengqiao/node/catalog"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/matter"
)

// actions lists the steps that the viewer's roles have on the record. A
// step that the state or a condition forbids is shown with the reason.
func (v *Viewer) actions(def *domain.Definition, r *domain.Record) []api.Action {
	out := make([]api.Action, 0, len(def.Steps)/2)
	if r.Erased { // every step would be refused
		return out
	}
	asked := matter.ConsentOn(v.Policy, def, r).Asked != nil // see Erasing for what may be done then
	for i := range def.Steps {
		step := &def.Steps[i]
		if step.Effect == domain.Create || step.Effect == domain.Erase && asked || hiddenEffect(step.Effect) || !v.Offers(def, step, r) {
			continue
		}
		out = append(out, v.action(def, step, r))
	}
	now, _, again := v.Policy.OpensAgain(def, r)
	for _, step := range again {
		if v.Offers(now, step, r) {
			out = append(out, v.action(now, step, r))
		}
	}
	if amend := v.Box.Correction(v.Policy, v.Caller, def, r); amend != nil {
		a := api.Action{
			Step:     matter.StepCorrect,
			Title:    v.Say("更正", "Correct"),
			Initials: "gz",
			Effect:   string(domain.Amend),
			Allowed:  true,
			Note:     amend.Note,
		}
		for i := range amend.Inputs {
			a.Inputs = append(a.Inputs, amend.Inputs[i])
		}
		out = append(out, a)
	}
	return out
}

func (v *Viewer) action(def *domain.Definition, step *domain.Step, r *domain.Record) api.Action {
	a := api.Action{Step: step.ID, Title: step.Title.In(v.Lang), Effect: string(step.Effect), Allowed: true,
		Note: step.Note, Document: step.Document, Holder: string(step.Holder)}
	_, a.Initials = catalog.Spell(step.Title.ZH)
	for _, f := range step.Fields {
		a.Fields = append(a.Fields, api.ActionField{Key: f.Key, Required: f.Required, Value: f.Value})
	}
	for j := range step.Inputs {
		a.Inputs = append(a.Inputs, step.Inputs[j])
	}
	v.blocked(def, step, r, &a)
	return a
}

// Offers reports whether the viewer's roles have the step on the record. One that
// needs something without a sentence that says so is not for such matters at all.
func (v *Viewer) Offers(def *domain.Definition, step *domain.Step, r *domain.Record) bool {
	return matter.Offers(v.Policy, v.Caller, def, step, r) && v.writes(def, step, r)
}

// writes reports whether this box may write the step. What changes a matter comes
// from whoever has it: a neighbour that helps or once reported it adds words alone.
func (v *Viewer) writes(def *domain.Definition, step *domain.Step, r *domain.Record) bool {
	class, _ := domain.ClassOf(step.Effect)
	takes := step.Effect == domain.TakeOver || step.Effect == domain.ReturnOffer
	return class != envelope.ClassA || takes || v.Box.Sits(r.Custodian) ||
		v.Policy.Members != nil && domain.HoldsForCounty(def, step, v.Policy.Members.County, r, nil)
}

// hiddenEffect: what has its own place in the UI or needs a county.
func hiddenEffect(e domain.Effect) bool {
	switch e {
	case domain.Attach, domain.MergeFrom, domain.UnmergeChild, domain.Restate, domain.Renumber, domain.Receipt:
		return true
	}
	return false
}

// blocked fills in what still stands in the way. Values that the step
// itself asks for are not missing yet.
func (v *Viewer) blocked(def *domain.Definition, step *domain.Step, r *domain.Record, a *api.Action) {
	if reason := v.structural(def, step, r); reason != "" {
		a.Allowed, a.Why = false, reason
		return
	}
	for _, failed := range domain.Missing(def, step, r, nil) {
		if v.asksFor(step, failed.Path) {
			continue
		}
		msg := failed.Condition.Message.In(v.Lang)
		if msg == "" {
			continue
		}
		a.Missing = append(a.Missing, api.Missing{Path: failed.Path, Message: msg})
	}
	if len(a.Missing) > 0 {
		a.Allowed, a.Why = false, a.Missing[0].Message
	}
}

func (v *Viewer) asksFor(step *domain.Step, path string) bool {
	head, _, _ := strings.Cut(path, "/")
	return slices.ContainsFunc(step.Fields, func(s domain.StepField) bool { return s.Key == head && s.Value == "" })
}

// structural: what the effect itself needs.
func (v *Viewer) structural(def *domain.Definition, step *domain.Step, r *domain.Record) string {
	switch step.Effect {
	case domain.Extend:
		if !slices.ContainsFunc(r.Asked, func(a domain.Asked) bool { return a.Kind == domain.AskExtension }) {
			return v.Say("没有待批的延期申请", "No extension was asked for.")
		}
	case domain.Refuse:
		if len(r.Asked) == 0 {
			return v.Say("没有待批的申请", "Nothing was asked for.")
		}
	case domain.Suspend:
		if r.Suspended {
			return v.Say("已在中止", "It is suspended already.")
		}
	case domain.Resume:
		if !r.Suspended {
			return v.Say("没有中止", "It is not suspended.")
		}
	case domain.TakeOver, domain.ReturnOffer, domain.WithdrawOffer:
		if r.Offer == nil {
			return v.Say("没有移交", "Nothing is offered.")
		}
	case domain.Adopt:
		if len(r.OpenLate()) == 0 {
			return v.Say("没有迟到的步骤", "There is no late step.")
		}
	case domain.Erase:
		return v.keepsFromErasing(def, r)
	case domain.LiftCard:
		if r.HighestCard() == "" {
			return v.Say("没有督办牌", "No card stands.")
		}
	}
	return ""
}
