// Package programs lets a program create, follow and find matters with an API key.
//
// The record of the connected system is the key's account: the audit log and a matter's history name it, and it has no role,
// so no route for people admits it. A key never gets a page. It gets the smaller Matter, which is built from released text alone.
package programs

import (
	"errors"
	"maps"
	"net/http"
	"slices"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/api"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/app"
	"github.com/fengqiao/fengqiao/node/internal/core/facts"
	"github.com/fengqiao/fengqiao/node/internal/core/health"
	"github.com/fengqiao/fengqiao/node/internal/core/lookup"
	"github.com/fengqiao/fengqiao/node/internal/core/matter"
	"github.com/fengqiao/fengqiao/node/internal/core/route"
	"github.com/fengqiao/fengqiao/node/internal/core/view"
	"github.com/fengqiao/fengqiao/node/internal/model/integration"
)

// Programs serves the keys of one box.
type Programs struct {
	app          *app.App
	integrations *integration.Service
	authors      *facts.Set // the system that created a matter, by the matter's ID
	readers      *facts.Set // which systems were given a matter's texts, by readerKey
}

const (
	usualPage   = 50
	largestPage = 200
	longestWait = 25 // seconds
)

// New registers the feature.
func New(a *app.App, reg *app.Registry, integrations *integration.Service) *Programs {
	b := &Programs{app: a, integrations: integrations, authors: reg.Facts("program_authors", nil), readers: reg.Facts("program_readers", nil)}
	reg.Copies(matter.Copy{Outside: b.copiesOutside})
	reg.RecordSection(b.nameAuthor)
	read, write := integration.ReadMatters, integration.WriteMatters
	reg.Routes(
		integration.Route(integrations, write, route.Route{Method: route.Post, Path: "/matters", ID: "createMatter",
			Status: http.StatusCreated, Repeat: route.Operation, Summary: "Create a matter"}, b.create),
		integration.Route(integrations, write, route.Route{Method: route.Post, Path: "/matters/:id/notes", ID: "addMatterNote",
			Status: http.StatusNoContent, Repeat: route.Operation, Summary: "Add a note to a matter"}, b.addNote),
		integration.Route(integrations, read, route.Route{Method: route.Get, Path: "/matters/:id", ID: "getMatter",
			Summary: "Read a matter"}, b.get),
		integration.Route(integrations, read, route.Route{Method: route.Get, Path: "/matters", ID: "followMatters",
			Summary: "List matters in the order of their changes, and wait for new ones",
			Query: []route.Param{{Name: "after", Kind: route.Text, Max: 64}, {Name: "wait", Kind: route.Whole, Max: longestWait},
				{Name: "limit", Kind: route.Whole, Max: largestPage}}}, b.follow),
		integration.Route(integrations, read, route.Route{Method: route.Post, Path: "/matters/search", ID: "findMatters",
			Repeat: route.Harmless, Summary: "Find matters by words or by number"}, b.find),
		integration.Route(integrations, read, route.Route{Method: route.Get, Path: "/matters/organisations", ID: "listMatterOrganisations",
			Summary: "List the codes of the township's villages, offices and mediation committees"}, b.organisations),
	)
	return b
}

// MatterOrganisations lists the organisations whose codes stand in matters.
type MatterOrganisations struct {
	Items []MatterOrganisation `json:"items"`
}

// MatterOrganisation is a village, grid, office or committee.
type MatterOrganisation struct {
	Code  string `json:"code" description:"The value for the fields village and committee."`
	Name  string `json:"name"`
	Level string `json:"level" description:"What it is, such as village, grid, station or committee."`
}

func (b *Programs) organisations(c integration.Call, _ route.None) (out MatterOrganisations, err error) {
	p := b.app.Node.Policy()
	for _, code := range slices.Sorted(maps.Keys(p.ByCode)) {
		if o := p.ByCode[code]; !o.Closed && p.TenantOf(code) == c.System.Tenant {
			out.Items = append(out.Items, MatterOrganisation{Code: code, Name: o.Name, Level: string(o.Level)})
		}
	}
	return out, nil
}

// authorOf returns the system that created a matter with its key, or nil.
func (b *Programs) authorOf(r *domain.Record) (*integration.System, error) {
	if len(r.Steps) == 0 || r.Steps[0].Step != integration.StepTakeIn {
		return nil, nil
	}
	var id string
	found, err := b.authors.Get(b.firstTenant(r), r.ID.String(), &id)
	systems, failed := b.integrations.Systems()
	if at := slices.IndexFunc(systems, func(s *integration.System) bool { return s.ID.String() == id }); found && at >= 0 {
		return systems[at], nil
	}
	return nil, errors.Join(err, failed)
}

// firstTenant returns the tenant in which a matter was entered.
func (b *Programs) firstTenant(r *domain.Record) string {
	return b.app.Node.Policy().TenantOf(r.Author().Organisation)
}

// nameAuthor names the program in the history of a matter that it created. The box took that step on its behalf.
func (b *Programs) nameAuthor(v *view.Viewer, f lookup.Found, page *api.Record) error {
	author, err := b.authorOf(f.Record)
	for i := range page.Timeline {
		if entry := &page.Timeline[i]; author != nil && entry.Step == integration.StepTakeIn {
			entry.Actor.Name, entry.Title = author.Name, v.Say("外部系统转入", "Brought by another system")
		}
	}
	return err
}

func readerKey(matter envelope.RecordID, s *integration.System) string {
	return matter.String() + "/" + s.ID.String()
}

// copiesOutside names the programs that read a matter before it was restricted or erased.
func (b *Programs) copiesOutside(r *domain.Record) (out []domain.Text, err error) {
	systems, err := b.integrations.Systems()
	for _, s := range systems {
		read, failed := b.readers.Get(s.Tenant, readerKey(r.ID, s), nil)
		if err = errors.Join(err, failed); read {
			out = append(out, health.Say("“%s”凭密钥读取过此件，本机收不回，请联系对方处理。",
				"“%s” read this matter with its key. The box cannot call it back; ask there.", s.Name))
		}
	}
	return out, err
}
