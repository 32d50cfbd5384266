package matter

import (
	"slices"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/lookup"
	"github.com/fengqiao/fengqiao/node/internal/core/policy"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
)

// OnBehalf reports whether the caller would take a step for the unit that holds the matter.
func OnBehalf(p *policy.Policy, c policy.Caller, def *domain.Definition, step *domain.Step, r *domain.Record) bool {
	_, ofUnit := records.TitleOnBehalf(def, step.ID)
	return ofUnit && r.Holder != r.Custodian && p.Runs(c, r.Custodian) &&
		!slices.ContainsFunc(c.Grants, func(g domain.Grant) bool { return g.Organisation == r.Holder })
}

// idleAtDesk reports whether one of the desk's steps for a unit has nothing to act on.
func idleAtDesk(p *policy.Policy, c policy.Caller, def *domain.Definition, step *domain.Step, r *domain.Record) bool {
	switch {
	case def.ID != records.KindEvent:
		return false
	case step.ID == records.StepTakeBack:
		return r.Holder == r.Custodian && r.State != "dispatched"
	case step.ID == domain.StepTold && r.State != "dispatched":
		called := policy.Telephoned(p, def, r)
		return r.Holder == r.Custodian || called.Told || called.Answered && p.Occupied(def.Family)[r.Holder]
	case step.ID == records.StepArrive && OnBehalf(p, c, def, step, r):
		return r.ClockRunning(records.StepSign) // An arrival does not stop that clock, so the desk signs first.
	}
	return step.ID == records.StepArrive && r.Holder == r.Custodian && p.Runs(c, r.Custodian)
}

// ordersAnothersWork reports whether an inspector would take up their own finding although the desk has dispatched it.
func ordersAnothersWork(step *domain.Step, r *domain.Record) bool {
	return step.ID == "order_own" && r.Holder != r.Custodian
}

// keepDeskOnTeam names the duty officers on a restricted matter that goes to a unit where nobody attends. They would lose sight
// of it otherwise, and nobody could record the unit's result. They leave the team when the matter goes on to another kind of unit.
func (t *Turn) keepDeskOnTeam(d *Draft, r *domain.Record, op *envelope.Operation) {
	field, hasTeam := d.Def.FieldAt(domain.FieldAssigned)
	if _, recordsForUnits := d.Def.Step(records.StepTakeBack); r == nil || !recordsForUnits || !hasTeam || d.Step.Holder != domain.HolderTo ||
		!d.Step.Takes(domain.FieldAssigned) || !domain.Restricted(d.Def, r) || domain.Accuses(d.Def, r) {
		return
	}
	p := t.Policy()
	var desk []string
	for id, account := range p.Accounts {
		if account.Active() && policy.HasRole(account.Grants, domain.RoleDutyOfficer) &&
			p.Runs(policy.Caller{Subject: domain.Subject{User: id, Grants: account.Grants}}, r.Custodian) &&
			lookup.See(p, domain.Subject{User: id, Grants: account.Grants}, d.Def, r).Sight == domain.SightTeam {
			desk = append(desk, id.String())
		}
	}
	slices.Sort(desk)
	named, chosen := op.Open[domain.FieldAssigned].([]string)
	if !chosen {
		named = r.List(domain.FieldAssigned)
	}
	team := slices.DeleteFunc(slices.Clone(named), func(id string) bool { return slices.Contains(desk, id) })
	if !p.Peopled(records.Text(op.Open[domain.InTo])) {
		if me := slices.Index(desk, d.Caller.User.String()); me > 0 { // The field may be too short for all of them.
			desk[0], desk[me] = desk[me], desk[0]
		}
		team = append(team, desk...)
	} else if chosen || p.Peopled(r.Holder) {
		return
	}
	if len(team) > 0 {
		op.Open[domain.FieldAssigned] = team[:min(len(team), int(field.Max))]
	} else if len(named) > 0 {
		op.Open[domain.FieldAssigned] = nil
	}
}
