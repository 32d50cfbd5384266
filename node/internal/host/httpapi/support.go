package httpapi

import (
	"context"
	"net/http"
	"unicode/utf8"

	"github.com/fengqiao/fengqiao/node/internal/core/route"
	"github.com/fengqiao/fengqiao/node/internal/lib/errs"
)

// supporter is a County that also makes support bundles; "" names this box.
type supporter interface {
	SupportBundle(ctx context.Context, box string) (name string, bundle []byte, err error)
}

func supportRoutes(g *registry) {
	raw(g, Route{Method: get, Path: "/support-bundle", ID: "getSupportBundle", Permission: PermSystem, Status: 200, Answers: "application/zip",
		Summary: "Figures and the newest log lines of this box for a technician, without personal data or secrets"},
		func(c *call) error { return c.sendBundle("") })
	raw(g, Route{Method: get, Path: "/county/boxes/:id/support-bundle", ID: "getCountySupportBundle", Permission: PermSystem, Status: 200,
		Answers: "application/zip", Summary: "The support bundle of another box, fetched by the county's box over the line"},
		func(c *call) error { return c.sendBundle(c.Param("id")) })
}

func (c *call) sendBundle(box string) error {
	county, can := c.server.o.County.(supporter)
	if !can || len(box) > longestBox || !utf8.ValidString(box) {
		return errs.ErrNotFound
	}
	name, bundle, err := county.SupportBundle(c.ctx(), box)
	if err := c.server.box.NoteCounty(c.caller.User, "support_bundle", box, err); err != nil {
		return err
	}
	c.send(route.File{Name: name, Body: bundle, Status: http.StatusOK})
	return nil
}
