package httpapi

import (
	"net/http"
	"strconv"

	"github.com/fengqiao/fengqiao/node/api"
	"github.com/fengqiao/fengqiao/node/internal/assembly"
)

const (
	get  = http.MethodGet
	post = http.MethodPost
	put  = http.MethodPut
	del  = http.MethodDelete
)

// routes is the whole interface; without a box it describes only.
func routes(box *assembly.Box) *registry {
	g := &registry{}
	sessionRoutes(g)
	recordRoutes(g)
	streamRoutes(g)
	boxRoutes(g)
	countyRoutes(g)
	stickRoutes(g)
	upgradeRoutes(g)
	supportRoutes(g)
	for _, r := range box.Routes() {
		offer(g, r)
	}
	return g
}

// boxRoutes need what the server or the county knows, beside the box.
func boxRoutes(g *registry) {
	add(g, Route{Method: get, Path: "/decisions", ID: "listDecisions", Permission: PermMatters, Status: 200,
		Summary: "What boxes did apart and a person must decide"},
		func(c *call, _ none) (api.DecisionList, error) {
			list, err := c.server.box.Features.Conflicts.Decisions(c.caller)
			for _, d := range list.Items {
				for i := range d.Steps {
					d.Steps[i].Why = why(d.Steps[i].Reason).In(c.lang())
				}
			}
			if err == nil && Allowed(c.hostGrants(), PermDesk) {
				list.County, err = c.server.o.County.Lost(c.lang())
			}
			return list, err
		})
	add(g, Route{Method: post, Path: "/decisions/:id", ID: "settleLostDecision", Permission: PermDesk, Status: 204,
		Repeat: RepeatHarmless, Summary: "Say that one looked at what the county does not hold to any more since a recovery"},
		func(c *call, _ none) (none, error) { return c.toBox("county_settle", "", c.server.o.County.Settle) })
	add(g, Route{Method: get, Path: "/health", ID: "getHealth", Permission: PermHealth, Status: 200, Summary: "How the box is"},
		func(c *call, _ none) (api.Health, error) {
			h, err := c.server.box.Health(c.lang())
			f := c.server.metrics.host.read()
			h.Version, h.DiskFree, h.DiskTotal, h.MemoryUsed, h.MemoryAll = c.server.o.Version, f.DiskFree, f.DiskTotal,
				f.MemoryUsed, f.MemoryAll
			h.Load = strconv.FormatFloat(f.Load, 'f', 2, 64)
			return h, err
		})
}
