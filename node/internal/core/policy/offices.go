package policy

import (
	"maps"
	"slices"
	"strings"

	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/catalog"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/lib/sheet"
)

// Phone is the public one of an organisation, "" where none was entered.
func (p *Policy) Phone(code string) string {
	if o := p.ByCode[code]; o != nil {
		return p.valueThen(o, "phone", o.Phone)
	}
	return ""
}

// townships lists those directly below an organisation. A closed one is among them, since its work still counts.
func (p *Policy) townships(org string) (codes []string) {
	for _, code := range p.children[org] {
		if o := p.ByCode[code]; o != nil && o.Level == domain.LevelTownship {
			codes = append(codes, code)
		}
	}
	return codes
}

// Places finds organisations by code, name, former name, or name behind
// those of their township.
func (p *Policy) Places() *sheet.Divisions {
	list := make([]sheet.Division, 0, len(p.ByCode))
	for _, code := range slices.Sorted(maps.Keys(p.ByCode)) {
		o := p.ByCode[code]
		aliases := o.Aliases
		if given, qualified := strings.CutPrefix(code, Qualified(p.Box.Tenant, "")); qualified {
			aliases = append(slices.Clip(aliases), given)
		}
		list = append(list, sheet.Division{Code: code, Name: o.Name, Parent: o.Parent, Aliases: aliases})
	}
	return sheet.Index(list)
}

// WithPhone adds an organisation's telephone to what is said of it.
func (p *Policy) WithPhone(text domain.Text, code string) domain.Text {
	if phone := p.Phone(code); phone != "" {
		text = domain.Text{ZH: text.ZH + "（电话 " + phone + "）", EN: text.EN + " (telephone " + phone + ")"}
	}
	return text
}

// CountyOf finds the county above an organisation.
func (p *Policy) CountyOf(code string) string {
	for depth := 0; depth < 8; depth++ {
		o := p.ByCode[code]
		if o == nil || o.Level == domain.LevelCounty {
			break
		}
		code = o.Parent
	}
	return code
}

// CountyError is a refusal of the county that people can do something about.
type CountyError struct {
	Code string
	Text domain.Text
}

func (e *CountyError) Error() string { return "service: county: " + e.Code }

// Is compares codes: one refusal may say more than another.
func (e *CountyError) Is(target error) bool {
	other, ok := target.(*CountyError)
	return ok && other.Code == e.Code
}

// CodeTaken also counts codes of an import that is not done yet.
func (p *Policy) CodeTaken(code string) bool {
	if _, ok := p.ByCode[code]; ok {
		return true
	}
	for _, r := range p.held {
		if r.Definition.ID == records.KindOrganisation && r.Text("code") == code {
			return true
		}
	}
	return false
}

// Centre is the point that the list of divisions gives an organisation.
func (p *Policy) Centre(code string) (lng, lat float64, known bool) {
	o := p.ByCode[code]
	if o == nil || o.Lng == 0 {
		return 0, 0, false
	}
	return float64(o.Lng) / 1e6, float64(o.Lat) / 1e6, true
}

// A plan names posts in words. Which unit of this tenant that is follows from the
// names of its units, or from what people answered in an earlier response; so
// whoever starts one is asked about a post once.

// deskPosts are those who start the response themselves.
var deskPosts = []string{"值班员", "值班室", "带班领导", "综治中心", "指挥室", "综合指挥室"}

// UnitsNamed finds the unit of a tenant that a post names: by its name, by a
// former one, or by the end of a longer one, such as 枫桥镇应急管理站.
func (p *Policy) UnitsNamed(tenant, name string) []string {
	if slices.Contains(deskPosts, name) {
		return []string{tenant}
	}
	best, units := 0, []string{}
	for queue := []string{tenant}; len(queue) > 0; queue = append(queue[1:], p.childrenByCode(queue[0])...) {
		o := p.ByCode[queue[0]]
		if o == nil || o.Closed || o.Level != domain.LevelStation && o.Level != domain.LevelCommittee {
			continue
		}
		fits := 0
		switch {
		case o.Name == name || slices.Contains(o.Aliases, name):
			fits = 3
		case strings.HasSuffix(o.Name, name):
			fits = 2
		case strings.HasSuffix(name, o.Name):
			fits = 1
		}
		if fits > best {
			best, units = fits, []string{o.Code}
		}
	}
	return units
}

// HomeOf is the tenant whose matters a person means by theirs: the box's own, or
// that of a guest for which it stands in.
func (p *Policy) HomeOf(c Caller, own string) string {
	for _, g := range c.Grants {
		if tenant := p.TenantOf(g.Organisation); p.Members != nil && tenant != own && p.Seat(tenant).Origin == p.Box.Origin {
			return tenant
		}
	}
	return own
}

// Tenants are an organisation and the townships below it.
func (p *Policy) Tenants(org string) []string { return append([]string{org}, p.townships(org)...) }

// MatterKinds are what people work on: no settings, accounts or duty.
func (p *Policy) MatterKinds() []string {
	var out []string
	for _, def := range p.Kinds() {
		if IsMatter(def) {
			out = append(out, def.ID)
		}
	}
	return out
}

// Registers are the kinds whose entries matters choose.
func (p *Policy) Registers() []string {
	var out []string
	for _, def := range p.Kinds() {
		if IsRegister(def) {
			out = append(out, def.ID)
		}
	}
	return out
}

// Offered are the registers that a field chooses from, with those that a
// township set beside them.
func (p *Policy) Offered(from []string) []string {
	out := slices.Clone(from)
	for _, def := range p.Kinds() {
		if def.Beside != "" && slices.Contains(from, def.Beside) && !slices.Contains(out, def.ID) {
			out = append(out, def.ID)
		}
	}
	return out
}

// TableKinds are those that people keep and bring as tables. Kinds that the first
// release did not have stand behind its own: the files of an export are numbered.
func (p *Policy) TableKinds() []string {
	first := p.Box.Embedded.KindsAt(1)
	later := func(id string) int {
		_, shipped := p.Box.Embedded.Kind(id)
		if shipped && !slices.ContainsFunc(first, func(k *catalog.Kind) bool { return k.Ref.ID == id }) {
			return 1
		}
		return 0
	}
	kinds := p.MatterKinds()
	slices.SortStableFunc(kinds, func(a, b string) int { return later(a) - later(b) })
	return append(kinds, p.Registers()...)
}

// IsRegister reports whether people keep a kind as a register. One of the release without
// columns only has a register's rights: its ability alone keeps and shows it.
func IsRegister(def *domain.Definition) bool {
	return def.Family == domain.FamilyRegister && (len(def.Columns) > 0 || strings.Contains(def.ID, "/"))
}

func IsMatter(def *domain.Definition) bool {
	switch def.Family {
	case domain.FamilyEvent, domain.FamilyMediation, domain.FamilyPetition, domain.FamilyNotice:
		return true
	}
	return false
}

// AboveTenant is the county above a tenant, "" where there is none.
func (p *Policy) AboveTenant(tenant string) string {
	node, ok := p.ByCode[tenant]
	if !ok || node.Level != domain.LevelTownship {
		return ""
	}
	return p.TenantOf(node.Parent)
}

// mostGrids bounds how many are asked together with their villages.
const mostGrids = 150

// WithGrids adds the grids of villages: their people go from door to door.
func (p *Policy) WithGrids(orgs []string) []string {
	out := slices.Clone(orgs)
	for _, village := range orgs {
		for _, code := range p.childrenByCode(village) {
			if o := p.ByCode[code]; o != nil && o.Level == domain.LevelGrid && !o.Closed && len(out) < mostGrids {
				out = append(out, code)
			}
		}
	}
	slices.Sort(out)
	return slices.Compact(out)
}

// WorksOn: the task is one of the caller's unit, or the caller runs the desk.
func (p *Policy) WorksOn(c Caller, r *domain.Record, t domain.ResponseTask) bool {
	return slices.ContainsFunc(c.Grants, func(g domain.Grant) bool {
		return t.For(p, c.Actor(g))
	}) || p.Runs(c, r.Custodian)
}

// Runs reports whether the caller is one of those who run the desk of a tenant.
func (p *Policy) Runs(c Caller, tenant string) bool {
	desk := []string{domain.RoleDutyOfficer, domain.RoleLeader, domain.RoleCountyOfficer}
	return slices.ContainsFunc(c.Grants, func(g domain.Grant) bool {
		return slices.Contains(desk, g.Role) && p.TenantOf(g.Organisation) == tenant
	})
}

// Peopled: somebody who works for the unit, or below it, attends.
func (p *Policy) Peopled(org string) bool {
	works := func(g domain.Grant) bool { return !p.Liaises(g) && domain.ActsFor(p, Caller{}.Actor(g), org) }
	for _, acc := range p.Accounts {
		if slices.ContainsFunc(acc.Grants, works) && p.Attends(acc.ID) {
			return true
		}
	}
	return false
}

// Casework are the kinds that the wall counts: what people reported, not
// what the centre announces.
func (p *Policy) Casework() []string {
	return slices.DeleteFunc(p.MatterKinds(), func(id string) bool { return !p.IsCasework(id) })
}

// Petitions are the kinds by which people petition.
func (p *Policy) Petitions() []string {
	return slices.DeleteFunc(p.MatterKinds(), func(id string) bool {
		def, _, _ := p.Kind(id)
		return def.Family != domain.FamilyPetition
	})
}

func (p *Policy) IsCasework(kind string) bool {
	def, _, ok := p.Kind(kind)
	return ok && IsMatter(def) && def.Family != domain.FamilyNotice
}

// UnitsAt are the organisations of one level that belong to a tenant; of a county also its townships.
func (p *Policy) UnitsAt(tenant, level string) []string {
	return slices.DeleteFunc(p.Within(tenant)[1:], func(code string) bool {
		o := p.ByCode[code]
		return o == nil || o.Closed || o.Level != level || p.TenantOf(o.Parent) != tenant
	})
}

// IsUnitRole reports whether a role does the work that a desk, a justice office or a petition office supervises.
func IsUnitRole(role string) bool {
	return slices.Contains([]string{domain.RoleGridMember, domain.RoleVillageCadre, domain.RoleStationOfficer, domain.RoleMediator}, role)
}
