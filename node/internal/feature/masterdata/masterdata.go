// Package masterdata gives pages what their forms are drawn from: record types, code tables, organisations and colleagues.
// It also lets an administrator add an organisation or a record type, and set deadlines.
package masterdata

import (
	"net/http"

	"github.com/fengqiao/fengqiao/node/api"
	"github.com/fengqiao/fengqiao/node/internal/app"
	"github.com/fengqiao/fengqiao/node/internal/core/route"
)

// MasterData is the feature.
type MasterData struct{ app *app.App }

// New registers the feature.
func New(a *app.App, reg *app.Registry) *MasterData {
	b := &MasterData{app: a}
	reg.Routes(
		route.New(route.Route{Right: route.Anybody, Method: route.Get, Path: "/catalogue", ID: "getCatalogue", Packed: true,
			Summary: "Kinds, code tables, roles"},
			func(c *route.Call, _ route.None) (api.Catalogue, error) { return b.Catalogue() }),
		route.New(route.Route{Right: route.Anybody, Method: route.Get, Path: "/organisations", ID: "listOrganisations", Packed: true,
			Summary: "The organisation tree"},
			func(c *route.Call, _ route.None) (api.OrganisationList, error) { return b.Organisations(), nil }),
		route.New(route.Route{Right: route.System, Method: route.Post, Path: "/organisations", ID: "createOrganisation",
			Status: http.StatusCreated, Repeat: route.Operation, Summary: "Make an organisation; steps on its record change it"},
			func(c *route.Call, in api.OrganisationInput) (api.Organisation, error) {
				return b.CreateOrganisation(c.Context, c.Caller, in)
			}),
		route.New(route.Route{Right: route.Matters, Method: route.Get, Path: "/people", ID: "listPeople",
			Query: []route.Param{{Name: "role", Kind: route.Text, Max: 64}}, Summary: "Colleagues to pick, by role"},
			func(c *route.Call, _ route.None) (api.PersonList, error) { return b.People(c.Query("role")), nil }),
		route.New(route.Route{Right: route.System, Method: route.Post, Path: "/definitions", ID: "putDefinition", Repeat: route.Answer,
			Summary: "Check or adopt a kind written in YAML"},
			func(c *route.Call, in api.DefinitionInput) (api.DefinitionResult, error) {
				return b.PutDefinition(c.Context, c.Caller, in)
			}),
	)
	reg.Routes(b.deadlineRoutes()...)
	return b
}
