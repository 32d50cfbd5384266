// Package modules says which parts of the product stand in a township's menus: those that hold something, and those that
// somebody switched on. It grants and refuses nothing, so a module that is not shown works all the same.
package modules

import (
	"slices"

	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/app"
	"github.com/fengqiao/fengqiao/node/internal/core/facts"
	"github.com/fengqiao/fengqiao/node/internal/core/policy"
	"github.com/fengqiao/fengqiao/node/internal/core/route"
	"github.com/fengqiao/fengqiao/node/internal/lib/errs"
)

// A module is in use from the first record of one of its kinds.
type module struct {
	id    string
	kinds []string
}

const displays = "displays" // They are no records.

var fixed = []module{
	{"tickets", []string{"system"}},
	{"disputes", []string{"mediation"}},
	{"callouts", []string{"callout", "incident", "gateway"}},
	{"sensors", []string{"sensor"}},
	{"rounds", []string{"work_plan", "check_in"}},
	{"assessment", []string{"assessment"}},
	{"rewards", []string{"reward_list"}},
	{displays, nil},
	{"window", []string{"window"}},
	{"systems", []string{"system", "gateway"}},
}

// ModuleList holds every module. Each register is one, under the id of its kind.
type ModuleList struct {
	Items []Module `json:"items"`
}

// Module stands in the menus if it is used or switched on.
type Module struct {
	ID   string `json:"id"`
	Used bool   `json:"used"`
	On   bool   `json:"on"`
}

// ModuleSwitch switches one module on, or back to showing only once it is used.
type ModuleSwitch struct {
	ID string `json:"id" maxLength:"80"`
	On bool   `json:"on"`
}

type modules struct {
	app         *app.App
	switches    *facts.Set
	hasDisplays func() bool
}

// New registers the feature.
func New(a *app.App, reg *app.Registry, hasDisplays func() bool) {
	b := &modules{app: a, switches: reg.Facts("modules", nil), hasDisplays: hasDisplays}
	readers := route.Right{Permission: "modules", Who: route.Alarms.Who}
	switchers := route.Right{Permission: "modules", Who: []string{domain.RoleDutyOfficer, domain.RoleLeader, domain.RoleSystemAdmin}}
	reg.Routes(
		route.New(route.Route{Right: readers, Method: route.Get, Path: "/modules", ID: "listModules",
			Summary: "Which modules are in use or switched on"}, b.list),
		route.New(route.Route{Right: switchers, Method: route.Put, Path: "/modules", ID: "switchModule", Repeat: route.Harmless,
			Summary: "Show a module in the menus before it is used, or no longer"}, b.put),
	)
}

func all(p *policy.Policy) []module {
	out := slices.Clone(fixed)
	for _, id := range p.Registers() {
		out = append(out, module{id, []string{id}})
	}
	return out
}

func (b *modules) list(c *route.Call, _ route.None) (out ModuleList, err error) {
	p := b.app.Node.Policy()
	tenant := p.HomeOf(c.Caller, b.app.Node.Organisation())
	on, err := b.switches.Scan(tenant, "") // It also brings the counters up to date.
	if err != nil {
		return out, err
	}
	// A county reads its townships' records, and they read its plans, schemes and libraries.
	holders := p.Tenants(tenant)
	if county := p.CountyOf(tenant); county != "" && county != tenant {
		holders = append(holders, county)
	}
	for _, m := range all(p) {
		used, err := b.holdAny(holders, m.kinds)
		if err != nil {
			return out, err
		}
		out.Items = append(out.Items, Module{ID: m.id, Used: used || m.id == displays && b.hasDisplays(),
			On: slices.ContainsFunc(on, func(row facts.Row) bool { return row.Key == m.id })})
	}
	return out, nil
}

// holdAny reads the counters by state, and no record.
func (b *modules) holdAny(tenants, kinds []string) (bool, error) {
	for _, tenant := range tenants {
		for _, kind := range kinds {
			if n, err := b.app.Records.Count("s", tenant, kind); err != nil || n > 0 {
				return n > 0, err
			}
		}
	}
	return false, nil
}

func (b *modules) put(c *route.Call, in ModuleSwitch) (ModuleList, error) {
	p := b.app.Node.Policy()
	if !slices.ContainsFunc(all(p), func(m module) bool { return m.id == in.ID }) {
		return ModuleList{}, errs.Wrong("id", "unknown_module", "没有这项功能", "There is no such module.")
	}
	fact := facts.Entry{Key: in.ID}
	if in.On {
		fact.Value = true
	}
	if err := b.switches.PutAll(c.Context, p.HomeOf(c.Caller, b.app.Node.Organisation()), []facts.Entry{fact}); err != nil {
		return ModuleList{}, err
	}
	return b.list(c, route.None{})
}
