package httpapi

import (
	"fmt"
	"slices"

	"github.com/fengqiao/fengqiao/node/internal/core/route"
)

// routes lists every route of the API: those that need the server or the county, then those of the box's features.
// On a zero Server the routes only describe the API and must not be called.
func (s *Server) routes() []route.Route {
	all := slices.Concat(
		s.sessionRoutes(),
		s.setupRoutes(),
		s.recordRoutes(),
		s.attachmentRoutes(),
		s.draftRoutes(),
		streamRoutes(),
		s.decisionRoutes(),
		s.healthRoutes(),
		s.countyRoutes(),
		stickRoutes(),
		s.upgradeRoutes(),
		s.supportRoutes(),
		s.box.Routes(),
	)
	mustBeValid(all)
	return all
}

// mustBeValid panics if a declaration is incomplete or an operation ID is used twice.
func mustBeValid(routes []route.Route) {
	seen := map[string]bool{}
	for _, r := range routes {
		if r.ID == "" || r.Permission == "" || r.Status == 0 || r.Method == "" || r.Writes() != (r.Repeat != "") {
			panic(fmt.Sprintf("httpapi: route %s %s is incomplete", r.Method, r.Path))
		}
		if seen[r.ID] {
			panic("httpapi: operation " + r.ID + " stands twice")
		}
		seen[r.ID] = true
	}
}
