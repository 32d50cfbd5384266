package httpapi

import (
	"github.com/fengqiao/fengqiao/node/api"
)

func (c *call) setUp(in api.SetupInput) (api.Sheet, error) {
	return c.server.o.County.SetUp(c.ctx(), in)
}

func firstDayRoutes(g *registry) {
	add(g, Route{Method: post, Path: "/setup/token", ID: "tryToken", Permission: PermNone, Status: 200, Repeat: RepeatHarmless,
		Summary: "Show a token to the county, before the box is founded"},
		func(c *call, in api.SetupToken) (api.SetupInvitation, error) {
			return c.server.o.County.TryToken(c.ctx(), in)
		})
	add(g, Route{Method: get, Path: "/checklist", ID: "getChecklist", Permission: PermHealth, Status: 200,
		Summary: "What the box needs before its first day, and what of that is done"},
		func(c *call, _ none) (api.Checklist, error) {
			if c.server.o.Demo {
				return api.Checklist{Items: []api.ChecklistItem{}}, nil
			}
			county, err := c.server.o.County.Status(c.lang())
			if err != nil {
				return api.Checklist{}, err
			}
			return c.server.box.Checklist(county, c.lang())
		})
}
