package search

import (
	"net/http"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/api"
	"github.com/fengqiao/fengqiao/node/internal/core/route"
	"github.com/fengqiao/fengqiao/node/internal/model/facets"
)

// conditions of a search that stand in the address.
var conditions = []route.Param{
	{Name: "q", Kind: route.Text, Max: 400},
	{Name: "kind", Kind: route.Text, Max: 64},
	{Name: "type", Kind: route.Text, Max: 64},
	{Name: "town", Kind: route.Text, Max: 32},
	{Name: "village", Kind: route.Text, Max: 32},
	{Name: "year", Kind: route.Text, Max: 4},
	{Name: "state", Kind: route.Text, Max: 64},
	{Name: "outcome", Kind: route.Text, Max: 64},
	{Name: "mediator", Kind: route.Text, Max: 22},
	{Name: "typical", Kind: route.Text, Max: 3},
	{Name: "from", Kind: route.Instant},
	{Name: "to", Kind: route.Instant},
	{Name: "sort", Kind: route.Text, Max: 16},
	{Name: "offset", Kind: route.Whole, Max: 1_000_000},
	{Name: "limit", Kind: route.Whole, Max: 200},
}

func (b *Search) routes() []route.Route {
	return []route.Route{
		route.New(route.Route{Right: route.Matters, Method: route.Get, Path: "/search", ID: "search", Query: conditions,
			Summary: "Search everything that the caller may see"},
			func(c *route.Call, _ route.None) (api.SearchResult, error) { return b.search(c, asked(c)) }),
		route.New(route.Route{Right: route.Matters, Method: route.Post, Path: "/search", ID: "searchFor", Repeat: route.Harmless,
			Summary: "The same; what is looked for stands in the body, so that no address tells it"},
			b.search),
		route.New(route.Route{Right: route.Matters, Method: route.Get, Path: "/records/:id/duplicates", ID: "listDuplicates",
			Summary: "What may be the same matter, and why"},
			route.About(func(c *route.Call, id envelope.RecordID, _ route.None) (api.DuplicateList, error) {
				return b.Duplicates(c.Context, c.Caller, id)
			})),
		route.New(route.Route{Right: route.Matters, Method: route.Post, Path: "/similar", ID: "findSimilar", Repeat: route.Harmless,
			Summary: "Earlier matters of the caller and likely duplicates"},
			func(c *route.Call, in api.SimilarInput) (api.Similar, error) {
				return b.Similar(c.Context, c.Caller, in.Kind, route.Fields(in.Fields), in.ID)
			}),
		route.New(route.Route{Right: route.Matters, Method: route.Get, Path: "/records/:id/cases", ID: "listSimilarCases",
			Summary: "Ended matters like this one, and how they ended"},
			route.About(func(c *route.Call, id envelope.RecordID, _ route.None) (api.SimilarCases, error) {
				return b.SimilarCases(c.Context, c.Caller, id)
			})),
		route.New(route.Route{Right: route.System, Method: route.Post, Path: "/search/rebuild", ID: "rebuildIndex",
			Status: http.StatusNoContent, Repeat: route.Harmless, Summary: "Build the search index again; health says how far it is"},
			func(c *route.Call, _ route.None) (route.None, error) { return route.None{}, b.RebuildIndex(c.Caller) }),
	}
}

// asked reads from the address what is looked for.
func asked(c *route.Call) api.SearchInput {
	return api.SearchInput{
		Q:        c.Query("q"),
		Kind:     c.Query("kind"),
		Type:     c.Query("type"),
		Town:     c.Query("town"),
		Village:  c.Query("village"),
		Year:     c.Query("year"),
		State:    c.Query("state"),
		Outcome:  c.Query("outcome"),
		Mediator: c.Query("mediator"),
		Typical:  c.Query("typical"),
		From:     c.Whole("from"),
		To:       c.Whole("to"),
		Sort:     c.Query("sort"),
		Offset:   c.Whole("offset"),
		Limit:    c.Whole("limit"),
	}
}

func (b *Search) search(c *route.Call, in api.SearchInput) (api.SearchResult, error) {
	q := SearchQuery{Text: in.Q, From: in.From, To: in.To, Sort: in.Sort, Offset: int(in.Offset), Limit: int(in.Limit)}
	q.Only = filterOf(in)
	return b.Search(c.Context, c.Caller, q)
}

func filterOf(in api.SearchInput) Facets {
	return Facets{
		facets.Kind:     in.Kind,
		facets.Type:     in.Type,
		facets.Town:     in.Town,
		facets.Village:  in.Village,
		facets.Year:     in.Year,
		facets.State:    in.State,
		facets.Outcome:  in.Outcome,
		facets.Mediator: in.Mediator,
		facets.Typical:  in.Typical,
	}
}
