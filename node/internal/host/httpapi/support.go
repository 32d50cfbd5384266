package httpapi

import (
	"net/http"
	"unicode/utf8"

	"github.com/fengqiao/fengqiao/node/internal/core/route"
	"github.com/fengqiao/fengqiao/node/internal/lib/errs"
)

func supportRoutes(g *registry) {
	raw(g, Route{Method: get, Path: "/support-bundle", ID: "getSupportBundle", Permission: PermSystem, Status: 200, Answers: "application/zip",
		Summary: "Figures and the newest log lines of this box for a technician, without personal data or secrets"},
		func(c *call) error { return c.sendBundle("") })
	raw(g, Route{Method: get, Path: "/county/boxes/:id/support-bundle", ID: "getCountySupportBundle", Permission: PermSystem, Status: 200,
		Answers: "application/zip", Summary: "The support bundle of another box, fetched by the county's box over the line"},
		func(c *call) error { return c.sendBundle(c.Param("id")) })
}

func (c *call) sendBundle(box string) error {
	if len(box) > longestBox || !utf8.ValidString(box) {
		return errs.ErrNotFound
	}
	name, bundle, err := c.server.o.County.SupportBundle(c.ctx(), box)
	if err := c.server.box.NoteCounty(c.caller.User, "support_bundle", box, err); err != nil {
		return err
	}
	c.send(route.File{Name: name, Body: bundle, Status: http.StatusOK})
	return nil
}
