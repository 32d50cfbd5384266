package conversation

import (
	"cmp"
	"slices"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/api"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/catalog"
	"github.com/fengqiao/fengqiao/node/internal/core/lookup"
	"github.com/fengqiao/fengqiao/node/internal/core/policy"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/core/view"
)

// audience is who may read a matter's text, apart from one writer. A mention gives nobody a right that they lack.
type audience struct {
	policy *policy.Policy
	def    *domain.Definition
	record *domain.Record
	people []*policy.Account
}

// audienceOf looks only at tenants that have the matter's keys, since a step grants them to the tenant of each target.
func audienceOf(p *policy.Policy, def *domain.Definition, r *domain.Record, writer envelope.RecordID) audience {
	a := audience{policy: p, def: def, record: r}
	if !policy.IsMatter(def) || r.Erased {
		return a
	}
	tenants := append(policy.NotifiedTenants(p, r), r.Custodian)
	if r.Offer != nil {
		tenants = append(tenants, r.Offer.To)
	}
	for id, account := range p.Accounts {
		if id != writer && account.Active() && account.Username != records.BreakGlassUser && slices.Contains(tenants, account.Tenant) &&
			lookup.See(p, domain.Subject{User: id, Grants: account.Grants}, def, r).Sight >= domain.SightText {
			a.people = append(a.people, account)
		}
	}
	return a
}

// worksAt reports whether a person belongs to the office that a target names.
func worksAt(p *policy.Policy, user envelope.RecordID, grants []domain.Grant, target string) bool {
	return slices.ContainsFunc(grants, func(g domain.Grant) bool {
		return domain.IsOffice(p, envelope.Actor{User: user, Organisation: g.Organisation, Role: g.Role}, target)
	})
}

// reaches reports whether a mention of a person or a unit reaches anybody. An accusation is never told to a unit.
func (a audience) reaches(target string) bool {
	units := !domain.Accuses(a.def, a.record)
	return slices.ContainsFunc(a.people, func(account *policy.Account) bool {
		return account.ID.String() == target || units && worksAt(a.policy, account.ID, account.Grants, target)
	})
}

// takesPart reports whether a person handles a matter or has written on it.
func takesPart(r *domain.Record, user envelope.RecordID) bool {
	wrote := func(e domain.Entry) bool { return e.Actor.User == user }
	return slices.Contains(r.List(domain.FieldAssigned), user.String()) || slices.ContainsFunc(r.Steps, wrote) ||
		slices.ContainsFunc(r.Appended, wrote)
}

// nameOf names a unit or a person. The names of other tenants' people are sealed, so their office and role stand for them.
func nameOf(v *view.Viewer, target string) string {
	id, err := envelope.ParseRecordID(target)
	account := v.Policy.Accounts[id]
	if err != nil || account == nil || len(account.Grants) == 0 {
		return v.TargetName(target)
	}
	name := v.ActorName(envelope.Actor{User: id, Organisation: account.Home, Role: account.Grants[0].Role})
	if account.Tenant != v.Policy.TenantOfCaller(v.Caller) {
		return v.Policy.Name(account.Home) + v.Say("", " ") + name
	}
	return name
}

// mentionable lists whom the viewer can reach: the unit whose turn it is, other units, those who take part, and other colleagues.
func (b *conversations) mentionable(v *view.Viewer, f lookup.Found) (out []api.Mentionable) {
	if step, has := f.Def.Step(records.StepNote); !has || !v.Offers(f.Def, step, f.Record) {
		return nil
	}
	readers, rank := audienceOf(v.Policy, f.Def, f.Record, v.Caller.User), map[string]int{}
	readers.people = append(readers.people, invitable(v, f.Def, f.Record).people...)
	add := func(target, office string, place int) {
		if _, listed := rank[target]; listed || !readers.reaches(target) {
			return
		}
		m := api.Mentionable{ID: target, Name: nameOf(v, target), Office: office}
		m.Pinyin, m.Initials = catalog.SpellName(m.Name)
		rank[target], out = place, append(out, m)
	}
	add(f.Record.Holder, "", 0)
	for _, account := range readers.people {
		for _, g := range account.Grants {
			add(g.Organisation, "", 1)
		}
		switch {
		case takesPart(f.Record, account.ID):
			add(account.ID.String(), v.Policy.Name(account.Home), 2)
		case account.Tenant == v.Policy.TenantOfCaller(v.Caller):
			add(account.ID.String(), v.Policy.Name(account.Home), 3)
		}
	}
	slices.SortFunc(out, func(x, y api.Mentionable) int {
		return cmp.Or(cmp.Compare(rank[x.ID], rank[y.ID]), cmp.Compare(x.Pinyin, y.Pinyin), cmp.Compare(x.ID, y.ID))
	})
	return out
}
