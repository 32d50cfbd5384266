// Package figures shows the figures of the catalogue: each by itself with its rows, the
// brief of a period, the leader's glance, and the analyses.
package figures

import (
	"net/http"
	"slices"

	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/app"
	"github.com/fengqiao/fengqiao/node/internal/core/route"
	"github.com/fengqiao/fengqiao/node/internal/model/meeting"
)

// Figures is what the box does for them.
type Figures struct{ app *app.App }

// New registers the feature.
func New(a *app.App, reg *app.Registry) {
	b := &Figures{app: a}
	meeting.ForWall.Provide(reg, b.forWall)
	reg.Routes(slices.Concat(b.routes(), b.briefRoutes(),
		b.printed("analysis", route.Route{Right: analyses, Path: "/analysis", ID: "getAnalysis", Query: texts("of", "kind", "month"),
			Summary: "The routine and preventive analysis of a kind in a period (2026-11, 2026-Q4, 2026-H2 or 2026)"}, b.analysis),
		b.printed("digest", route.Route{Right: digests, Path: "/digest", ID: "getDigest", Query: texts("place", "day"),
			Summary: "The week of a grid or village"}, b.digest))...)
}

var (
	catalogues = route.Right{Permission: "figures", Who: append([]string{domain.RoleSystemAdmin}, route.Reports.Who...)}
	analyses   = route.Right{Permission: "analysis",
		Who: append([]string{domain.RolePetitionOfficer, domain.RoleJusticeOfficer}, route.Reports.Who...)}
	digests = route.Right{Permission: "digest", Who: append([]string{domain.RoleGridMember, domain.RoleVillageCadre}, route.Reports.Who...)}
)

func texts(names ...string) (out []route.Param) {
	for _, name := range names {
		out = append(out, route.Param{Name: name, Kind: route.Text, Max: 80})
	}
	return out
}

func (b *Figures) routes() []route.Route {
	query := texts("figure", "of", "tenant", "kind", "from", "to", "by")
	own := &route.State{Version: func(*route.Call) (string, error) {
		text, _, err := b.app.Views.Metrics().Own()
		return route.Fingerprint(text), err
	}}
	return []route.Route{
		route.New(route.Route{Right: catalogues, Method: route.Get, Path: "/figures", ID: "listFigures",
			State: own, Summary: "What each figure counts"}, b.catalogue),
		route.New(route.Route{Right: route.System, Method: route.Post, Path: "/figures", ID: "adoptFigures", Repeat: route.Answer,
			State: own, Summary: "Replace the county's own figures by a YAML text"}, b.adopt),
		route.New(route.Route{Right: route.Reports, Method: route.Get, Path: "/figures/parts", ID: "getFigure", Query: query,
			Summary: "One figure in some days, and its parts"}, b.parts),
		route.New(route.Route{Right: route.Matters, Method: route.Get, Path: "/figures/rows", ID: "listFigureRows",
			Query: slices.Concat(query, texts("code", "type", "aim"),
				[]route.Param{{Name: "below", Kind: route.Boolean}, {Name: "skip", Kind: route.Whole, Max: mostSkipped}}),
			Summary: "The matters behind a figure; every figure names this query"}, b.rows),
		route.New(route.Route{Right: route.Reports, Method: route.Get, Path: "/leader", ID: "getLeaderPage", Query: texts("of"),
			Summary: "The week, where it burns, who is late, and the rates"}, b.leader),
		route.New(route.Route{Right: route.Reports, Method: route.Post, Path: "/analysis/tasks", ID: "makeTask", Repeat: route.Harmless,
			Summary: "Make a matter of a finding, once"}, b.task),
	}
}

func (b *Figures) briefRoutes() []route.Route {
	brief := route.Route{Right: route.Reports, Method: route.Get, Path: "/brief", ID: "getBrief", Query: texts("of", "period"),
		Summary: "The brief of a period: a day of its week, 2026-11, 2026-Q4 or 2026, or week, month, quarter or year for the last one"}
	remarks := &route.State{Version: b.remarksVersion}
	return append(b.papers("brief", brief, b.briefPaper), route.New(brief, b.brief),
		route.New(route.Route{Right: route.Reports, Method: route.Get, Path: "/brief/remarks", ID: "getBriefRemarks", Query: texts("period"),
			State: remarks, Summary: "The remarks on the brief of a period"}, b.readRemarks),
		route.New(route.Route{Right: route.Reports, Method: route.Put, Path: "/brief/remarks", ID: "setBriefRemarks", Query: texts("period"),
			State: remarks, Repeat: route.Answer, Summary: "Replace the remarks on the brief of a period"}, b.writeRemarks),
		route.New(route.Route{Right: route.Reports, Method: route.Post, Path: "/brief/decisions", ID: "createDecision",
			Status: http.StatusCreated, Repeat: route.Answer, Summary: "Make a supervised event of what a meeting decided"}, b.decide),
		route.New(route.Route{Right: route.Desk, Method: route.Put, Path: "/brief/wall", ID: "releaseBrief", Repeat: route.Harmless,
			Summary: "Let the command room's wall show the words of last week's brief for four hours"}, b.release),
		route.New(route.Route{Right: route.Desk, Method: route.Delete, Path: "/brief/wall", ID: "withdrawBrief",
			Status: http.StatusNoContent, Repeat: route.Harmless, Summary: "Take the words of the brief off the wall"}, b.withdraw))
}
