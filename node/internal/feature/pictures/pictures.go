// Package pictures gives attached pictures small enough to stand in a page, also at the end of a thin line.
package pictures

import (
	"encoding/hex"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/internal/app"
	"github.com/fengqiao/fengqiao/node/internal/core/route"
	"github.com/fengqiao/fengqiao/node/internal/lib/errs"
)

// New registers the feature.
func New(a *app.App, reg *app.Registry) {
	reg.Routes(route.New(route.Route{Right: route.Matters, Method: route.Get, Path: "/records/:id/files/:hash/small",
		ID: "getSmallPicture", Answers: "image/jpeg", Summary: "An attached picture, small and upright; logged"},
		route.About(func(c *route.Call, id envelope.RecordID, _ route.None) (out route.File, err error) {
			hash, err := hex.DecodeString(c.Param("hash"))
			if err != nil || len(hash) != len(envelope.Hash{}) {
				return out, errs.ErrNotFound
			}
			out.Body, err = a.Files.Preview(c.Context, c.Caller, id, envelope.Hash(hash))
			return out, err
		})))
}
