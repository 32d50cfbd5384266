package httpapi

import (
	"net/http"

	"github.com/fengqiao/fengqiao/node/api"
	"github.com/fengqiao/fengqiao/node/internal/core/route"
)

// setupRoutes serve the first-run wizard and the checklist that follows it.
func (s *Server) setupRoutes() []route.Route {
	return []route.Route{
		route.New(route.Route{Right: route.Strangers, Method: route.Get, Path: "/setup", ID: "getSetup",
			Summary: "What the first-run wizard needs"},
			func(c *route.Call, _ route.None) (api.SetupState, error) { return s.box.SetupState(c.Caller.Lang), nil }),
		route.New(route.Route{Right: route.Strangers, Method: route.Post, Path: "/setup", ID: "found", Status: http.StatusCreated,
			Repeat: route.Harmless, Summary: "Found the box"},
			func(c *route.Call, in api.SetupInput) (api.Sheet, error) { return s.o.County.SetUp(c.Context, in) }),
		route.New(route.Route{Right: route.Strangers, Method: route.Post, Path: "/setup/check", ID: "checkSetup", Repeat: route.Harmless,
			Summary: "Check the entries of the first-run wizard so far, and change nothing"},
			func(_ *route.Call, in api.SetupCheck) (route.None, error) { return route.None{}, s.box.CheckSetup(in) }),
		route.New(route.Route{Right: route.Strangers, Method: route.Post, Path: "/setup/clock", ID: "probeClock", Repeat: route.Harmless,
			Summary: "Ask a time server, before the box is founded"},
			func(c *route.Call, in api.ClockProbe) (api.ClockMeasure, error) {
				return s.box.System.Upkeep.ProbeClock(c.Context, in)
			}),
		route.New(route.Route{Right: route.Strangers, Method: route.Post, Path: "/setup/token", ID: "tryToken", Repeat: route.Harmless,
			Summary: "Show a token to the county, before the box is founded"},
			func(c *route.Call, in api.SetupToken) (api.SetupInvitation, error) {
				return s.o.County.TryToken(c.Context, in)
			}),
		route.New(route.Route{Right: healthReaders, Method: route.Get, Path: "/checklist", ID: "getChecklist",
			Summary: "What the box needs before its first day, and what of that is done"},
			s.getChecklist),
	}
}

func (s *Server) getChecklist(c *route.Call, _ route.None) (api.Checklist, error) {
	if s.o.Demo {
		return api.Checklist{Items: []api.ChecklistItem{}}, nil
	}
	county, err := s.o.County.Status(c.Caller.Lang)
	if err != nil {
		return api.Checklist{}, err
	}
	return s.box.Checklist(county, c.Caller.Lang)
}
