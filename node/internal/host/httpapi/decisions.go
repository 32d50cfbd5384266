package httpapi

import (
	"net/http"

	"github.com/fengqiao/fengqiao/node/api"
	"github.com/fengqiao/fengqiao/node/internal/core/route"
)

func (s *Server) decisionRoutes() []route.Route {
	return []route.Route{
		route.New(route.Route{Right: route.Matters, Method: route.Get, Path: "/decisions", ID: "listDecisions",
			Summary: "What boxes did apart and a person must decide"},
			s.listDecisions),
		route.New(route.Route{Right: route.Desk, Method: route.Post, Path: "/decisions/:id", ID: "settleLostDecision",
			Status: http.StatusNoContent, Repeat: route.Harmless,
			Summary: "Say that one looked at what the county does not hold to any more since a recovery"},
			func(c *route.Call, _ route.None) (route.None, error) {
				return s.actOnID(c, "county_settle", "", s.o.County.Settle)
			}),
	}
}

func (s *Server) listDecisions(c *route.Call, _ route.None) (api.DecisionList, error) {
	list, err := s.box.Features.Conflicts.Decisions(c.Caller)
	for _, d := range list.Items {
		for i := range d.Steps {
			d.Steps[i].Why = why(d.Steps[i].Reason).In(c.Caller.Lang)
		}
	}
	if err == nil && route.Desk.Allows(s.hostGrants(c.Caller)) {
		list.County, err = s.o.County.Lost(c.Caller.Lang)
	}
	return list, err
}
