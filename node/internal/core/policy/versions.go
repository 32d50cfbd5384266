package policy

import (
	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/status"
)

// OfficeOf is for whom a person corrects a matter.
func (p *Policy) OfficeOf(c Caller, r *domain.Record) string {
	for _, g := range c.Grants {
		if domain.IsOffice(p, envelope.Actor{User: c.User, Organisation: g.Organisation, Role: g.Role}, r.Custodian) {
			return g.Organisation
		}
	}
	return c.Grants[0].Organisation
}

// A kind may learn how a closed matter opens again, as an event does after a
// call back. Matters that ended under an earlier version of it are the ones that
// people call about, so they come under the version in force with that step.

// stepSetTopic reaches earlier events in the same way, since reports count them by their topic too.
const stepSetTopic = "set_topic"

// StepReplaceLink does too, since the link of an earlier event can get into wrong hands as well.
const StepReplaceLink = "replace_link"

// NewerSteps lists the steps that open a matter again, correct its topic or replace its link, and that its own version
// does not know, with the version that does.
func (p *Policy) NewerSteps(
	def *domain.Definition,
	r *domain.Record,
) (now *domain.Definition, ref envelope.DefinitionRef, steps []*domain.Step) {
	now, ref, known := p.Kind(def.ID)
	if !known || now.Version <= def.Version || r.Merged() || r.Erased {
		return now, ref, nil
	}
	for i := range now.Steps {
		step := &now.Steps[i]
		opensAgain := status.PhaseOf(now, r.State).Final() && step.Effect == domain.Move && step.To != "" && !status.PhaseOf(now, step.To).Final()
		reaches := opensAgain || step.ID == stepSetTopic || step.ID == StepReplaceLink
		if _, old := def.Step(step.ID); !old && reaches && domain.StepFits(now, step, r) {
			steps = append(steps, step)
		}
	}
	return now, ref, steps
}

// StepOn finds a step of a record, with the version of its kind that has it.
func (p *Policy) StepOn(
	def *domain.Definition,
	r *domain.Record,
	id string,
) (*domain.Definition, envelope.DefinitionRef, *domain.Step, bool) {
	if now, ref, step := p.entryStep(def, r, id); step != nil {
		return now, ref, step, true
	}
	if step, ok := p.StepNamed(def, id); ok {
		return def, r.Definition, step, true
	}
	now, ref, newer := p.NewerSteps(def, r)
	for _, step := range newer {
		if step.ID == id {
			return now, ref, step, true
		}
	}
	return def, r.Definition, nil, false
}

// entryStep: who changes an entry fills in what its register asks today, so it
// comes under the version in force.
func (p *Policy) entryStep(def *domain.Definition, r *domain.Record, id string) (*domain.Definition, envelope.DefinitionRef, *domain.Step) {
	now, ref, known := p.Kind(def.ID)
	if !known || def.Family != domain.FamilyRegister || now.Version <= def.Version || r.Erased || r.Merged() {
		return nil, ref, nil
	}
	step, ok := now.Step(id)
	if !ok || step.Effect != domain.Amend && step.Effect != domain.Move {
		return nil, ref, nil
	}
	return now, ref, step
}
