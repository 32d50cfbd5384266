package lists

import (
	"regexp"
	"slices"
	"strings"

	"github.com/fengqiao/fengqiao/node/domain"
)

// An office's staff list has posts and units, but no roles. These follow from the two.

// liaisonWords are what townships call the leader who answers for a village.
const liaisonWords = `(?:[联包驻挂][村片点社]|联系|联村包片|联村\(社\))领导`

var (
	liaisonPost = regexp.MustCompile(liaisonWords)
	leaderPost  = regexp.MustCompile(`(党|党工|纪|纪工)委(副?书记|委员)|[镇乡]长|(组织|宣传|政法|统战)委员|人大.*主[席任]|(人武|武装)部长|办事处副?主任|领导`)
	// headPost leads the township if its holder works for no station.
	headPost   = regexp.MustCompile(`^(副?书记|主任)`)
	centreName = regexp.MustCompile(`综治|指挥|社会治理中心|值班`)
	deskPost   = regexp.MustCompile(`值班|坐席|接线`)
	// townshipItself is what staff lists write as the unit of those who belong to no station.
	townshipItself = regexp.MustCompile(
		`(班子|班子成员|领导|党委|党工委|政府|办事处|机关|人大|纪委|纪工委|人武部|值班室|指挥室|指挥中心|综治中心|社会治理中心)$`)
	// townshipRoles work for the whole township, whichever office their holder sits in.
	townshipRoles = []string{domain.RoleDutyOfficer, domain.RoleLeader, domain.RolePetitionOfficer}
)

// findUnit finds a unit as a staff list writes it.
func (in *intake) findUnit(text string) []string {
	tenant := in.box.Ledger.Organisation()
	if found := in.places.Find(text); len(found) > 0 {
		return found
	}
	if text = withoutSpacing(text); townshipItself.MatchString(text) {
		return []string{tenant}
	}
	return in.p.UnitsNamed(tenant, text)
}

// unitInPost returns the unit that a post names, as in 司法所所长 or 东溪村书记, and otherwise the township.
func (in *intake) unitInPost(post string) string {
	tenant := in.box.Ledger.Organisation()
	for _, code := range in.p.Within(tenant)[1:] {
		if strings.Contains(post, in.p.Name(code)) {
			return code
		}
	}
	return tenant
}

// grantAt gives a role at a unit, or at the unit's township if that is where the role works.
func (in *intake) grantAt(role, unit string) domain.Grant {
	if slices.Contains(townshipRoles, role) && in.p.LevelOf(unit) == domain.LevelStation {
		unit = in.p.TenantOf(unit)
	}
	return domain.Grant{Role: role, Organisation: unit}
}

// grantsOfPost returns the roles of a post at a unit. written is the table's word for the unit.
func (in *intake) grantsOfPost(post, unit, written string) (grants []domain.Grant) {
	tenant, office := in.p.TenantOf(unit), written+in.p.Name(unit)
	add := func(role, at string) { grants = append(grants, domain.Grant{Role: role, Organisation: at}) }
	switch level := in.p.LevelOf(unit); {
	case level == domain.LevelVillage && liaisonPost.MatchString(post):
		add(domain.RoleLeader, tenant)
		add(domain.RoleLeader, unit)
	case level == domain.LevelGrid, level == domain.LevelVillage && strings.HasSuffix(post, "网格员"):
		add(domain.RoleGridMember, unit)
	case level == domain.LevelVillage:
		add(domain.RoleVillageCadre, unit)
	case level == domain.LevelCommittee:
		add(domain.RoleMediator, unit)
	default:
		if role := townshipRoleOf(post, office, unit == tenant); role != "" {
			add(role, tenant)
		}
		if committee := in.p.CommitteeFor(tenant, ""); strings.Contains(post, "调解") && committee != "" {
			add(domain.RoleMediator, committee)
		} else if strings.Contains(office, "司法") || unit == tenant && strings.Contains(post, "司法") {
			add(domain.RoleJusticeOfficer, unit)
		} else if unit != tenant || grants == nil {
			add(domain.RoleStationOfficer, unit)
		}
	}
	return grants
}

func townshipRoleOf(post, office string, ofNoStation bool) string {
	inCentre := centreName.MatchString(office) || centreName.MatchString(post)
	switch {
	case leaderPost.MatchString(post), ofNoStation && headPost.MatchString(post),
		inCentre && strings.Contains(post, "主任") && !strings.Contains(post, "副主任"):
		return domain.RoleLeader
	case strings.Contains(post+office, "信访") && !deskPost.MatchString(post):
		return domain.RolePetitionOfficer
	case inCentre, deskPost.MatchString(post):
		return domain.RoleDutyOfficer
	}
	return ""
}
