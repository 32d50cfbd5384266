package policy

import (
	"slices"
	"strings"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
)

// Who directs a tenant's centre is a fact and not a role, because earlier releases store facts that they do not know.
// It decides only what somebody reads. The fold never asks for it.

// The fact's set and key. Its value is the id of an account, or "" if the answer was that nobody directs the centre.
const (
	DirectorSet = "centre"
	DirectorKey = "director"
)

// DirectorFact is the id of the record that names a tenant's director.
func DirectorFact(tenant string) envelope.RecordID {
	return domain.FactID(tenant, DirectorSet, DirectorKey)
}

// NamesDirector reports whether a record is that fact.
func NamesDirector(r *domain.Record) bool { return r.IsFact() && r.ID == DirectorFact(r.Custodian) }

func (p *Policy) absorbDirector(r *domain.Record) {
	delete(p.directors, r.Custodian)
	if user, err := envelope.ParseRecordID(strings.Trim(string(r.Fact().Value), `"`)); err == nil && !r.Refused { // It is a JSON string.
		p.directors[r.Custodian] = user
	}
}

// Directs returns the tenant whose centre an account directs, or "". It ends when the person leaves the tenant's office.
func (p *Policy) Directs(user envelope.RecordID) (tenant string) {
	if acc := p.Accounts[user]; acc != nil && p.directors[acc.Tenant] == user && p.MayDirect(acc) {
		return acc.Tenant
	}
	return ""
}

// MayDirect reports whether somebody does casework for their tenant as a whole. An administrator's role alone gives no casework.
func (p *Policy) MayDirect(acc *Account) bool {
	return acc.InService() && acc.Username != records.BreakGlassUser && slices.ContainsFunc(acc.Grants, func(g domain.Grant) bool {
		return !domain.IsAdmin(g.Role) && domain.IsOffice(p, envelope.Actor{Organisation: g.Organisation, Role: g.Role}, acc.Tenant)
	})
}
