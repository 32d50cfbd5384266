package policy

import (
	"cmp"
	"slices"

	"github.com/fengqiao/fengqiao/node/domain"
)

// CommitteeFor returns the mediation committee that gets a new case, or "" if the tenant has none. That is the village's own if a
// mediator of it attends, and otherwise the township's.
func (p *Policy) CommitteeFor(tenant, village string) string {
	under := func(parent string) []string {
		return slices.DeleteFunc(p.childrenByCode(parent), func(code string) bool {
			o := p.ByCode[code]
			return o == nil || o.Closed || o.Level != domain.LevelCommittee
		})
	}
	var candidates []string
	if village = cmp.Or(Successor(p, village), village); village != "" && p.TenantOf(village) == tenant {
		candidates = slices.DeleteFunc(under(village), func(code string) bool { return !p.Peopled(code) })
	}
	candidates = append(candidates, under(tenant)...)
	if at := slices.IndexFunc(candidates, p.Peopled); at >= 0 {
		return candidates[at]
	}
	if len(candidates) == 0 {
		return ""
	}
	return candidates[0]
}

// Receiver returns who gets a new matter that is meant for an organisation: the tenant, if nobody there attends.
func (p *Policy) Receiver(tenant, organisation string) string {
	organisation = cmp.Or(Successor(p, organisation), organisation)
	if organisation == "" || IsClosed(p, organisation) || p.TenantOf(organisation) != tenant || !p.Peopled(organisation) {
		return tenant
	}
	return organisation
}
