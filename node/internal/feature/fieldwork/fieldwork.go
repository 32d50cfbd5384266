// Package fieldwork serves those who work on foot: their planned work, and what a phone takes
// along for where there is no signal.
package fieldwork

import (
	"slices"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/api"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/app"
	"github.com/fengqiao/fengqiao/node/internal/core/catalog"
	"github.com/fengqiao/fengqiao/node/internal/core/policy"
	"github.com/fengqiao/fengqiao/node/internal/core/route"
	"github.com/fengqiao/fengqiao/node/internal/model/rounds"
)

// Fieldwork of a box.
type Fieldwork struct {
	app    *app.App
	rounds rounds.Rounds
}

// planners make plans, or answer for those who carry them out.
var planners = route.Right{Permission: "rounds", Who: []string{domain.RoleDutyOfficer, domain.RoleLeader, domain.RoleStationOfficer,
	domain.RoleJusticeOfficer, domain.RoleVillageCadre}}

// New registers the feature.
func New(a *app.App, reg *app.Registry) Fieldwork {
	b := Fieldwork{app: a, rounds: rounds.Of(a)}
	b.joinInbox(reg)
	reg.Routes(
		route.New(route.Route{Right: route.Matters, Method: route.Get, Path: "/rounds/mine", ID: "listOwnRounds",
			Summary: "The planned work of one's own units"}, b.mine),
		route.New(route.Route{Right: route.Matters, Method: route.Post, Path: "/rounds/visits", ID: "reportVisit", Repeat: route.Operation,
			Summary: "One visit: a check-in for each task that it serves, and a matter for each thing found"}, b.visit),
		route.New(route.Route{Right: planners, Method: route.Get, Path: "/rounds", ID: "listRounds",
			Query:   []route.Param{{Name: "day", Kind: route.Text, Max: 10}},
			Summary: "Every plan in the period of a day: who has reported, who has not, and what was found"}, b.board),
		route.New(route.Route{Right: route.Matters, Method: route.Get, Path: "/phonebook", ID: "getPhonebook",
			Summary: "The offices of one's township, and the colleagues whom one may have to call"}, b.phonebook),
		route.New(route.Route{Right: route.Matters, Method: route.Get, Path: "/records/:id/along", ID: "takeAlong",
			Summary: "A matter for a phone to keep; it does not count as read"},
			route.About(func(c *route.Call, id envelope.RecordID, _ route.None) (api.Record, error) {
				return b.TakeAlong(c.Caller, id)
			})),
	)
	return b
}

// Phonebook has offices first.
type Phonebook struct {
	Items []PhonebookLine `json:"items"`
}

// PhonebookLine is an office, or a colleague with their office.
type PhonebookLine struct {
	Name   string `json:"name"`
	Office string `json:"office,omitempty"`
	Phone  string `json:"phone"`
	Post   string `json:"post,omitempty"`
	// Organisation is the code of the office, or of the colleague's office.
	Organisation string `json:"organisation,omitempty"`
	// Level is the level of an office, such as "village" or "station". A colleague has none.
	Level    string `json:"level,omitempty"`
	Pinyin   string `json:"pinyin,omitempty"`
	Initials string `json:"initials,omitempty"`
}

// phonebook leaves the people of other villages out for those who work in one.
func (b Fieldwork) phonebook(c *route.Call, _ route.None) (Phonebook, error) {
	p, out := b.app.Node.Policy(), Phonebook{Items: []PhonebookLine{}}
	tenant := p.TenantOfCaller(c.Caller)
	for _, code := range p.Within(tenant) {
		if o := p.ByCode[code]; o != nil && !o.Closed && (p.TenantOf(code) == tenant || o.Parent == tenant) {
			out.add(PhonebookLine{Name: o.Name, Phone: b.app.Directory.UnitPhone(p, code), Organisation: code, Level: o.Level})
		}
	}
	offices := len(out.Items)
	for _, id := range p.People(tenant) {
		if acc := p.Accounts[id]; acc.InService() && id != c.Caller.User && worksBeside(p, c.Caller, acc) {
			out.add(PhonebookLine{Name: b.app.Directory.StaffName(id), Office: p.Name(acc.Home), Phone: b.app.Directory.OfficePhone(id),
				Organisation: acc.Home, Post: b.app.Directory.Post(id)})
		}
	}
	slices.SortStableFunc(out.Items[offices:], func(x, y PhonebookLine) int { return p.Compare(x.Organisation, y.Organisation) })
	return out, nil
}

func (book *Phonebook) add(l PhonebookLine) {
	if l.Phone != "" {
		l.Pinyin, l.Initials = catalog.SpellName(l.Name)
		book.Items = append(book.Items, l)
	}
}

func worksBeside(p *policy.Policy, c policy.Caller, other *policy.Account) bool {
	theirs := rounds.VillageOf(p, other.Home)
	return slices.ContainsFunc(other.Grants, func(g domain.Grant) bool { return slices.Contains(route.Matters.Who, g.Role) }) &&
		slices.ContainsFunc(c.Grants, func(g domain.Grant) bool {
			own := rounds.VillageOf(p, g.Organisation)
			return own == "" || theirs == "" || own == theirs
		})
}
