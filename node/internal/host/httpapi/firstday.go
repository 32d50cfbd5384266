package httpapi

import (
	"context"

	"github.com/fengqiao/fengqiao/node/api"
	"github.com/fengqiao/fengqiao/node/internal/lib/errs"
)

// tokenTrier is a County that a box can ask before it is founded.
type tokenTrier interface {
	TryToken(context.Context, api.SetupToken) (api.SetupInvitation, error)
}

// tokenKeeper is a County that founds the box and then joins by itself.
type tokenKeeper interface {
	SetUp(context.Context, api.SetupInput) (api.Sheet, error)
}

func (c *call) setUp(in api.SetupInput) (api.Sheet, error) {
	if county, can := c.server.o.County.(tokenKeeper); can {
		return county.SetUp(c.ctx(), in)
	}
	if in.Token != "" {
		return api.Sheet{}, errs.ErrState
	}
	return c.server.box.FoundFrom(c.ctx(), in)
}

func firstDayRoutes(g *registry) {
	add(g, Route{Method: post, Path: "/setup/token", ID: "tryToken", Permission: PermNone, Status: 200, Repeat: RepeatHarmless,
		Summary: "Show a token to the county, before the box is founded"},
		func(c *call, in api.SetupToken) (api.SetupInvitation, error) {
			county, can := c.server.o.County.(tokenTrier)
			if !can {
				return api.SetupInvitation{}, errs.ErrState
			}
			return county.TryToken(c.ctx(), in)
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
