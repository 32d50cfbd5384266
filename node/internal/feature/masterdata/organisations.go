package masterdata

import (
	"cmp"
	"context"
	"crypto/rand"
	"slices"
	"strings"

	"github.com/fengqiao/fengqiao/node/api"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/catalog"
	"github.com/fengqiao/fengqiao/node/internal/core/ledger"
	"github.com/fengqiao/fengqiao/node/internal/core/matter"
	"github.com/fengqiao/fengqiao/node/internal/core/policy"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/core/view"
	"github.com/fengqiao/fengqiao/node/internal/lib/errs"
)

// Organisations gives the tree, in the order of Policy.Compare.
func (b *MasterData) Organisations() api.OrganisationList {
	p := b.app.Node.Policy()
	out := api.OrganisationList{Items: []api.Organisation{}}
	for _, code := range p.Ordered() {
		out.Items = append(out.Items, view.Describe(p, code))
	}
	return out
}

// CreateOrganisation brings one organisation; lists bring many.
func (b *MasterData) CreateOrganisation(ctx context.Context, c policy.Caller, in api.OrganisationInput) (api.Organisation, error) {
	p := b.app.Node.Policy()
	if in.Code == "" && in.Level != domain.LevelTownship { // A repeated request must come to the same code.
		in.Code = policy.MakeCode(p.TenantOfCaller(c), cmp.Or(ledger.RequestKey(c), rand.Text()))
	}
	in.Code = policy.NewCode(p, p.TenantOfCaller(c), in.Level, in.Code)
	fields := map[string]any{"code": in.Code, "name": in.Name, "level": in.Level, "parent": in.Parent}
	if in.Abbr != "" {
		fields["abbr"] = in.Abbr
	}
	if in.Phone != "" {
		fields["phone"] = in.Phone
	}
	if in.Population > 0 {
		fields["population"] = in.Population
	}
	if (in.Lng == 0) != (in.Lat == 0) {
		return api.Organisation{}, errs.Wrong("point", "half_point", "经度和纬度要一起填", "Give both the longitude and the latitude.")
	}
	if in.Lng != 0 {
		fields["point"] = map[string]any{"lng": in.Lng, "lat": in.Lat}
	}
	id, err := b.app.Directory.OrganisationID(in.Code)
	if err != nil {
		return api.Organisation{}, err
	}
	if _, err := b.app.Commands.CreateWith(ctx, c, id, records.KindOrganisation, "", matter.Input{Fields: fields}, nil); err != nil {
		return api.Organisation{}, err
	}
	return view.Describe(b.app.Node.Policy(), in.Code), nil
}

// People lists colleagues and contacts with a role ("" for every business role). Those of the box's own tenant come first,
// and the others follow by tenant.
func (b *MasterData) People(role string) api.PersonList {
	p := b.app.Node.Policy()
	out := api.PersonList{Items: []api.Person{}}
	for id, acc := range p.Accounts {
		if !acc.InService() || acc.Username == records.BreakGlassUser {
			continue
		}
		person := api.Person{ID: id.String(), Organisation: acc.Home, Contact: !acc.HasLogin()}
		for _, g := range acc.Grants {
			if !domain.IsAdmin(g.Role) {
				person.Roles = append(person.Roles, g.Role)
			}
		}
		if len(person.Roles) == 0 || role != "" && !slices.Contains(person.Roles, role) {
			continue
		}
		person.Name = b.app.Directory.StaffName(id)
		person.Pinyin, person.Initials = catalog.SpellName(person.Name)
		out.Items = append(out.Items, person)
	}
	otherTenant := func(person api.Person) string {
		if tenant := p.TenantOf(person.Organisation); tenant != b.app.Node.Organisation() {
			return tenant
		}
		return ""
	}
	slices.SortFunc(out.Items, func(x, y api.Person) int {
		return cmp.Or(p.Compare(otherTenant(x), otherTenant(y)), strings.Compare(x.Pinyin+x.ID, y.Pinyin+y.ID))
	})
	return out
}
