package httpapi

import (
	"unicode/utf8"

	"github.com/fengqiao/fengqiao/node/internal/core/route"
	"github.com/fengqiao/fengqiao/node/internal/lib/errs"
)

func (s *Server) supportRoutes() []route.Route {
	return []route.Route{
		route.New(route.Route{Right: route.System, Method: route.Get, Path: "/support-bundle", ID: "getSupportBundle",
			Answers: "application/zip",
			Summary: "Figures and the newest log lines of this box for a technician, without personal data or secrets"},
			func(c *route.Call, _ route.None) (route.File, error) { return s.supportBundle(c, "") }),
		route.New(route.Route{Right: route.System, Method: route.Get, Path: "/county/boxes/:id/support-bundle",
			ID: "getCountySupportBundle", Answers: "application/zip",
			Summary: "The support bundle of another box, fetched by the county's box over the line"},
			func(c *route.Call, _ route.None) (route.File, error) { return s.supportBundle(c, c.Param("id")) }),
	}
}

// supportBundle fetches the bundle of the named box, or of this one if box is empty.
func (s *Server) supportBundle(c *route.Call, box string) (route.File, error) {
	if len(box) > longestBox || !utf8.ValidString(box) {
		return route.File{}, errs.ErrNotFound
	}
	name, bundle, err := s.o.County.SupportBundle(c.Context, box)
	return route.File{Name: name, Body: bundle}, s.audit(c, "support_bundle", box, err)
}
