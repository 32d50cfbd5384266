package policy

import (
	"cmp"
	"regexp"
	"slices"

	"github.com/fengqiao/fengqiao/node/domain"
)

// levelsOfRole are the levels at which a role is held. Any other role works for a whole township or county.
var (
	levelsOfRole = map[string][]string{
		domain.RoleGridMember:     {domain.LevelGrid, domain.LevelVillage},
		domain.RoleVillageCadre:   {domain.LevelVillage},
		domain.RoleMediator:       {domain.LevelCommittee, domain.LevelTownship, domain.LevelCounty},
		domain.RoleStationOfficer: {domain.LevelStation, domain.LevelTownship, domain.LevelCounty},
		domain.RoleLeader:         {domain.LevelTownship, domain.LevelCounty, domain.LevelStation, domain.LevelVillage},
	}
	officeLevels = []string{domain.LevelTownship, domain.LevelCounty, domain.LevelStation}
)

// LevelsOfRole returns the levels of the units at which a role may be given, the usual one first.
func LevelsOfRole(role string) []string {
	if levels, own := levelsOfRole[role]; own {
		return levels
	}
	return officeLevels
}

// ParentLevels are the levels under which a unit of each level may be put, the usual one first.
var ParentLevels = map[string][]string{
	domain.LevelTownship:  {domain.LevelCounty},
	domain.LevelVillage:   {domain.LevelTownship},
	domain.LevelGrid:      {domain.LevelVillage, domain.LevelGrid},
	domain.LevelStation:   {domain.LevelTownship, domain.LevelCounty, domain.LevelStation},
	domain.LevelCommittee: {domain.LevelTownship, domain.LevelVillage, domain.LevelCounty, domain.LevelStation},
}

// LevelOf returns an organisation's level, or "" for an unknown code.
func (p *Policy) LevelOf(code string) string {
	o, _ := p.Organisation(code)
	return o.Level
}

// Liaises reports whether a grant makes a leader a village's 联村领导. They are called about it, but do not handle its matters.
func (p *Policy) Liaises(g domain.Grant) bool {
	return g.Role == domain.RoleLeader && p.LevelOf(g.Organisation) == domain.LevelVillage
}

// PeopleAt returns those who hold a role at a unit, with or without a login, in the order in which they were entered.
func (p *Policy) PeopleAt(org string) (people []*Account) {
	for _, a := range p.Accounts {
		if a.InService() && slices.ContainsFunc(a.Grants, func(g domain.Grant) bool { return g.Organisation == org }) {
			people = append(people, a)
		}
	}
	slices.SortFunc(people, func(a, b *Account) int {
		return cmp.Or(cmp.Compare(a.created, b.created), slices.Compare(a.ID[:], b.ID[:]))
	})
	return people
}

// villageEnding is what differs between a village's everyday name and the official lists, which name its committee.
var villageEnding = regexp.MustCompile(`村?(村委会|村民委员会|居委会|居民委员会)?$`)

// SameVillage reports whether two names differ at most in such an ending.
func SameVillage(a, b string) bool {
	return villageEnding.ReplaceAllString(a, "") == villageEnding.ReplaceAllString(b, "")
}

// Namesake returns an open unit under the same parent that people could not tell from a given one, or nil.
func (p *Policy) Namesake(unit domain.Organisation, name string) *Organisation {
	siblings := p.children[unit.Parent]
	at := slices.IndexFunc(siblings, func(code string) bool {
		o := p.ByCode[code]
		villages := unit.Level == domain.LevelVillage && o.Level == unit.Level
		return code != unit.Code && !o.Closed && (o.Name == name || villages && SameVillage(o.Name, name))
	})
	if at < 0 {
		return nil
	}
	return p.ByCode[siblings[at]]
}
