package policy

import (
	"slices"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
)

// FromAbove are the entries of a record by which another custodian
// instructs, or hands it over by force.
func FromAbove(p *Policy, own string, r *domain.Record) (entries []domain.Entry) {
	for _, e := range records.AllEntries(r) {
		moved := e.Effect == domain.Recall && e.Target == own
		if (e.Effect == domain.Instruct || moved) && p.TenantOf(e.Actor.Organisation) != own {
			entries = append(entries, e)
		}
	}
	return entries
}

// handles is false for the grant of an administrator, and for that of a village's liaison leader.
func (p *Policy) handles(g domain.Grant) bool { return !domain.IsAdmin(g.Role) && !p.Liaises(g) }

// Staffed reports whether somebody who does casework for an office, or the one
// person meant, passes.
func (p *Policy) Staffed(family domain.Family, target string, pass func(domain.Subject) bool) bool {
	for id, acc := range p.Accounts {
		works := func(g domain.Grant) bool {
			return p.handles(g) &&
				domain.Told(p, envelope.Actor{User: id, Organisation: g.Organisation, Role: g.Role}, family, target)
		}
		if acc.Active() && acc.Username != records.BreakGlassUser && slices.ContainsFunc(acc.Grants, works) &&
			pass(domain.Subject{User: id, Grants: acc.Grants}) {
			return true
		}
	}
	return false
}

// GoesOn reports whether somebody reads a matter and has what is asked of them.
func (p *Policy) GoesOn(s domain.Subject, def *domain.Definition, r *domain.Record, next domain.Effect) bool {
	reads := domain.SightOf(p, s, def, r) >= domain.SightText
	return reads && (next == "" || slices.ContainsFunc(def.Steps, func(step domain.Step) bool {
		return step.Effect == next && domain.StepFits(def, &step, r) && slices.ContainsFunc(s.Grants, func(g domain.Grant) bool {
			return domain.MayStep(p, envelope.Actor{User: s.User, Organisation: g.Organisation, Role: g.Role}, def, &step, r)
		})
	}))
}

// Apart: an organisation belongs to a tenant below the custodian's that has a
// box of its own.
func (p *Policy) Apart(org, custodian string) bool {
	tenant := p.TenantOf(org)
	seat := p.Seat(tenant).Origin
	return tenant != custodian && !seat.IsZero() && seat != p.Seat(custodian).Origin
}

// Occupied are the offices at which a caseworker attends; of a notice also the
// areas in which one does.
func (p *Policy) Occupied(family domain.Family) map[string]bool {
	out := map[string]bool{}
	for id, acc := range p.Accounts {
		if !p.Attends(id) {
			continue
		}
		for _, g := range acc.Grants {
			if !p.handles(g) {
				continue
			}
			org, a := g.Organisation, envelope.Actor{User: id, Organisation: g.Organisation, Role: g.Role}
			for depth := 0; depth < MaxTree && org != ""; depth++ {
				out[org] = out[org] || domain.Told(p, a, family, org)
				node := p.ByCode[org]
				if node == nil {
					break
				}
				org = node.Parent
			}
		}
	}
	return out
}

// Staff returns the active caseworkers by the code of each office that they work for, and by their own id.
func (p *Policy) Staff() map[string][]domain.Subject {
	staff := map[string][]domain.Subject{}
	for id, acc := range p.Accounts {
		if !acc.Active() || acc.Username == records.BreakGlassUser {
			continue
		}
		var targets []string
		for _, g := range acc.Grants {
			if domain.IsAdmin(g.Role) {
				continue
			}
			if targets = append(targets, id.String()); p.handles(g) {
				targets = append(targets, g.Organisation)
			}
			if tenant := p.TenantOf(g.Organisation); domain.IsOffice(p, Caller{}.Actor(g), tenant) {
				targets = append(targets, tenant)
			}
		}
		slices.Sort(targets)
		for _, target := range slices.Compact(targets) {
			staff[target] = append(staff[target], domain.Subject{User: id, Grants: acc.Grants})
		}
	}
	return staff
}

// MovesOn reports whether somebody has a step that takes a matter out of its state, other than a conversion.
func (p *Policy) MovesOn(s domain.Subject, def *domain.Definition, r *domain.Record) bool {
	return slices.ContainsFunc(def.Steps, func(step domain.Step) bool {
		leaves := step.Effect == domain.Move && step.To != "" && step.To != r.State && step.To != domain.StateConverted
		// A condition without a message says that the step is not for such matters at all.
		foreign := func(f domain.Failed) bool { return f.Condition.Message == domain.Text{} }
		return leaves && domain.StepFits(def, &step, r) && MayTake(p, Caller{Subject: s}, def, &step, r) &&
			!slices.ContainsFunc(domain.CheckAll(step.Needs, r), foreign)
	})
}

// Handles reports whether a tenant has a role that works on a kind of matter. One without any accounts yet gets the benefit of the doubt.
func (p *Policy) Handles(def *domain.Definition, tenant string) bool {
	arrival, known := def.Step(string(domain.TakeOver))
	if !known {
		return true
	}
	r, staffed := &domain.Record{State: arrival.To, Custodian: tenant, Holder: tenant}, false
	able := p.Staffed(def.Family, tenant, func(s domain.Subject) bool {
		staffed = true
		return p.MovesOn(s, def, r)
	})
	if def.Family == domain.FamilyMediation && !able { // Mediators belong to a committee, and not to the tenant's own office.
		committee := p.CommitteeFor(tenant, "")
		able = committee != "" && p.Peopled(committee)
	}
	return able || !staffed
}
