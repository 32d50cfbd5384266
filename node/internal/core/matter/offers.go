package matter

import (
	"slices"

	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/policy"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/core/status"
)

// changesNothing: all that a step would do is to set values that stand already. One that
// asks for words, such as how a decision is carried out, may be taken again.
func changesNothing(step *domain.Step, r *domain.Record) bool {
	return step.Effect == domain.Move && step.Opens == nil && step.Note != "required" && step.Holder == domain.HolderKeep &&
		(step.To == "" || step.To == r.State) && len(step.Start)+len(step.Stop)+len(step.Inputs) == 0 && len(step.Fields) > 0 &&
		!slices.ContainsFunc(step.Fields, func(f domain.StepField) bool { return f.Value == "" || r.Text(f.Key) != f.Value })
}

// Offers reports whether a page shows a step to the caller.
func Offers(p *policy.Policy, c policy.Caller, def *domain.Definition, step *domain.Step, r *domain.Record) bool {
	if !domain.StepFits(def, step, r) || changesNothing(step, r) || !policy.MayTake(p, c, def, step, r) {
		return false
	}
	if idleAtDesk(p, c, def, step, r) || judgesOwnWork(p, c, def, step, r) || ordersAnothersWork(step, r) {
		return false
	}
	if step.Effect == domain.Extend && len(r.Asked) > 0 &&
		!slices.ContainsFunc(r.Asked, func(a domain.Asked) bool { return policy.MayExtend(c, def, a.Clock) }) {
		return false
	}
	if (step.Effect == domain.CopyTo || step.Effect == domain.AskAssist) && domain.Accuses(def, r) {
		return false // see guardAccused
	}
	if slices.Contains(spreading, step.Effect) && domain.Accuses(def, r) && !domain.Accuses(def, r.Bare()) {
		return false
	}
	if step.ID == records.StepBorrow && (p.Members == nil || !status.InArchive(def, r, p.Members.County)) {
		return false
	}
	if question, _ := p.AskedOf(c, def, r); step.ID == records.StepAdvise && question == nil {
		return false
	}
	return !slices.ContainsFunc(domain.CheckAll(step.Needs, r), func(f domain.Failed) bool { return f.Condition.Message == domain.Text{} })
}
