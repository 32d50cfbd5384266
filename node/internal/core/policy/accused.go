package policy

import (
	"cmp"
	"slices"
	"strings"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/core/status"
)

// Accused are the offices and colleagues whom a matter accuses: codes and
// record ids, or domain.NobodyAccused alone. Empty: nobody was asked yet.
type Accused []string

// Somebody reports whether there is anybody to keep the matter from.
func (a Accused) Somebody() bool { return len(a) > 0 && !slices.Contains(a, domain.NobodyAccused) }

// Reaches reports whether an organisation is accused, or lies below one that is.
// The successor of an accused unit counts as accused, because it takes on that unit's people.
// So does that of the accused's township, where they get new accounts that the matter does not name.
func (a Accused) Reaches(p *Policy, org string) bool {
	return a.reaches(p, org, func(string) bool { return false })
}

// Bars is Reaches for a matter that is to go to an organisation. One that already lies at the successor of the accused's
// township may go to that successor's units, because nobody else has it. Involves says who there may read it.
func (a Accused) Bars(p *Policy, r *domain.Record, org string) bool {
	return a.reaches(p, org, func(closed string) bool { return liesAtSuccessor(p, r, closed) && p.TenantOf(org) == r.Custodian })
}

// liesAtSuccessor reports whether a matter came to the successor of a closed township, or was there before the merger.
// One that is registered there afterwards has its author, who sends it on to the county.
func liesAtSuccessor(p *Policy, r *domain.Record, closed string) bool {
	return r.Custodian == Successor(p, closed) && (r.Epoch > 1 || began(r) < ClosedAt(p, closed))
}

// began returns when a matter was registered. One that inherits an accusation is as old as the matter that it was made from.
func began(r *domain.Record) int64 { return cmp.Or(domain.ProtectionOf(r).Began, r.CreatedAt) }

// reaches is Reaches, except for the successors of those closed townships that spared accepts.
func (a Accused) reaches(p *Policy, org string, spared func(closed string) bool) bool {
	return slices.ContainsFunc(a, func(of string) bool {
		tenant := p.TenantOf(of)
		if id, err := envelope.ParseRecordID(of); err == nil && p.Accounts[id] != nil {
			tenant = p.Accounts[id].Tenant
		}
		succeeds := domain.Within(p, org, Successor(p, of)) || domain.Within(p, org, Successor(p, tenant))
		return domain.Within(p, org, of) || succeeds && !spared(tenant)
	})
}

// Involves reports whether an account is accused, or works for an office that
// is. Where the whole tenant is, who took the matter down still sends it on.
// A matter that lies at the successor of the accused's township stays open to the accounts that are older than both the matter
// and the merger. Those were not made for that township's people.
func (a Accused) Involves(p *Policy, r *domain.Record, account string) bool {
	if slices.Contains(a, account) {
		return true
	}
	id, err := envelope.ParseRecordID(account)
	acc := p.Accounts[id]
	if err != nil || acc == nil || id == r.CreatedBy && a.Reaches(p, r.Custodian) {
		return false
	}
	wasThere := func(closed string) bool {
		return liesAtSuccessor(p, r, closed) && acc.Tenant == r.Custodian && acc.created < min(began(r), ClosedAt(p, closed))
	}
	return slices.ContainsFunc(acc.Grants, func(g domain.Grant) bool { return a.reaches(p, g.Organisation, wasThere) })
}

// WorksAt reports whether an account can act for an organisation.
func (p *Policy) WorksAt(account, org string) bool {
	id, err := envelope.ParseRecordID(account)
	acc := p.Accounts[id]
	return err == nil && acc != nil && acc.Active() && slices.ContainsFunc(acc.Grants, func(g domain.Grant) bool {
		return domain.IsOffice(p, envelope.Actor{User: id, Organisation: g.Organisation, Role: g.Role}, org)
	})
}

// ToKnow are those who may know of a matter: those named but the accused, and
// once it is known who is accused, somebody where it lies. Whom people chose
// stays, to be refused with a sentence.
func (p *Policy) ToKnow(def *domain.Definition, r *domain.Record, of Accused, named, chosen []string) []string {
	named = slices.DeleteFunc(named, func(id string) bool { return of.Involves(p, r, id) && !slices.Contains(chosen, id) })
	if len(chosen) == 0 && r.Holder != r.Custodian {
		named = append(named, p.missingKeeper(def, r, of, named)...)
	}
	if len(of) == 0 || slices.ContainsFunc(named, func(id string) bool { return p.WorksAt(id, r.Holder) }) {
		return append(named, p.MissingHandler(def, r, of, named)...)
	}
	named = append(
		named,
		p.ReadersAt(def.Family, r.Holder, func(id string) bool { return !of.Involves(p, r, id) && !slices.Contains(named, id) })...)
	return named[:min(len(named), MostNamed)]
}

// missingKeeper returns one person of the desk for an accusation from outside whose reporter is withheld from all its readers.
// Without them nobody could call the reporter back, or release them to the unit.
func (p *Policy) missingKeeper(def *domain.Definition, r *domain.Record, of Accused, named []string) []string {
	keeps := func(account string) bool {
		id, err := envelope.ParseRecordID(account)
		return err == nil && p.Works(account) && !of.Involves(p, r, account) &&
			p.Box.Reporters.KnowsReporter(domain.Subject{User: id, Grants: p.Accounts[id].Grants}, def, r)
	}
	if len(of) == 0 || len(named) >= MostNamed || !records.FromOutside(r) || slices.ContainsFunc(named, keeps) {
		return nil
	}
	desk := p.ReadersAt(def.Family, r.Custodian, keeps)
	return desk[:min(1, len(desk))]
}

// deskRoles handle such matters, those who do so first of all first.
var deskRoles = map[domain.Family][]string{
	domain.FamilyPetition: {
		domain.RolePetitionOfficer,
		domain.RoleStationOfficer,
		domain.RoleVillageCadre,
		domain.RoleLeader,
		domain.RoleCountyOfficer,
	},
	domain.FamilyEvent: {
		domain.RoleDutyOfficer,
		domain.RoleStationOfficer,
		domain.RoleVillageCadre,
		domain.RoleLeader,
		domain.RoleCountyOfficer,
	},
}

// ReadersAt picks those at an organisation whom a matter goes to: of the first
// role that somebody has who may know of it.
func (p *Policy) ReadersAt(family domain.Family, org string, may func(account string) bool) (out []string) {
	for _, role := range deskRoles[family] {
		for id, acc := range p.Accounts {
			holds := slices.ContainsFunc(acc.Grants, func(g domain.Grant) bool {
				return g.Role == role && domain.IsOffice(p, envelope.Actor{User: id, Organisation: g.Organisation, Role: role}, org)
			})
			if holds && acc.Active() && acc.Username != records.BreakGlassUser && may(id.String()) {
				out = append(out, id.String())
			}
		}
		if len(out) > 0 {
			break
		}
	}
	slices.Sort(out)
	return out
}

// Works reports whether an account can still take steps.
func (p *Policy) Works(account string) bool {
	id, err := envelope.ParseRecordID(account)
	acc := p.Accounts[id]
	return err == nil && acc != nil && acc.Active() && len(acc.Grants) > 0
}

const MostNamed = 10 // as the kinds allow

// Leads reports whether the tenant itself is accused, or somebody who leads it:
// the discipline inspection of its own level answers to them.
func (a Accused) Leads(p *Policy, tenant string) bool {
	return slices.ContainsFunc(a, func(of string) bool {
		id, err := envelope.ParseRecordID(of)
		acc := p.Accounts[id]
		return domain.Within(p, tenant, of) || err == nil && acc != nil && slices.ContainsFunc(acc.Grants, func(g domain.Grant) bool {
			return g.Role == domain.RoleLeader && p.TenantOf(g.Organisation) == tenant
		})
	})
}

// Discipline names the discipline inspection of a tenant's own level, or the one above it.
func (p *Policy) Discipline(tenant, level string) string {
	o := p.ByCode[tenant]
	if o != nil && level == domain.ForwardedHigher {
		o = p.ByCode[o.Parent]
	}
	if o == nil {
		return "上一级纪检监察机关"
	}
	name := p.Name(o.Code) // An issued letter keeps the name of its day.
	switch {
	case o.Level != domain.LevelTownship:
		return name + "纪委监委"
	case strings.HasSuffix(name, "街道"):
		return name + "纪工委"
	}
	return name + "纪委"
}

// OfferReaches reports whether a matter is on offer to a tenant where one of its readers works.
func (p *Policy) OfferReaches(r *domain.Record, readers []string) bool {
	return r.Offer != nil && slices.ContainsFunc(readers, func(account string) bool {
		id, err := envelope.ParseRecordID(account)
		return err == nil && p.Works(account) && p.Accounts[id].Tenant == r.Offer.To
	})
}

// MissingHandler returns one more person to name on an open accusation that none of its readers can move on, or nobody.
// Nobody is added before it is known who is accused, or while it is offered to a tenant that has a reader.
// Any other offer keeps it from ending, and so does a request for more time or a pause. Somebody must be able to end those too.
// One from outside that has ended needs a reader who knows its reporter, or who can name one.
func (p *Policy) MissingHandler(def *domain.Definition, r *domain.Record, of Accused, named []string) []string {
	ended := !status.IsOpen(def, r)
	if len(of) == 0 || len(named) >= MostNamed || ended && !records.FromOutside(r) || p.OfferReaches(r, named) {
		return nil
	}
	missing := func(able func(domain.Subject, *domain.Record) bool) []string {
		could := func(account string) bool {
			id, err := envelope.ParseRecordID(account)
			if err != nil || !p.Works(account) || of.Involves(p, r, account) {
				return false
			}
			if p.Apart(p.Accounts[id].Tenant, r.Custodian) { // Only the custodian's box takes such steps.
				return false
			}
			theirs := r.Bare().Clone()
			theirs.Open[domain.FieldAssigned] = []string{account}
			return able(domain.Subject{User: id, Grants: p.Accounts[id].Grants}, theirs)
		}
		if slices.ContainsFunc(named, could) {
			return nil
		}
		next := p.ReadersAt(def.Family, r.Custodian, could)
		return next[:min(1, len(next))]
	}
	if ended {
		name, exists := def.Step(records.StepName)
		return missing(func(s domain.Subject, theirs *domain.Record) bool {
			return p.Box.Reporters.KnowsReporter(s, def, r) || exists && MayTake(p, Caller{Subject: s}, def, name, theirs)
		})
	}
	next := missing(func(s domain.Subject, theirs *domain.Record) bool { return p.MovesOn(s, def, theirs) })
	toTake := func(effect domain.Effect) []string {
		name, _ := records.StepOf(def, effect)
		step, exists := def.Step(name)
		return missing(func(s domain.Subject, theirs *domain.Record) bool {
			return exists && MayTake(p, Caller{Subject: s}, def, step, theirs)
		})
	}
	if len(next) == 0 && r.Offer != nil {
		next = toTake(domain.WithdrawOffer)
	}
	if len(next) == 0 && len(r.Asked) > 0 {
		next = toTake(domain.Refuse)
	}
	return next
}
