package httpapi

import (
	"net/http"

	"github.com/fengqiao/fengqiao/node/api"
	"github.com/fengqiao/fengqiao/node/internal/core/route"
)

func (s *Server) draftRoutes() []route.Route {
	return []route.Route{
		route.New(route.Route{Right: route.Matters, Method: route.Get, Path: "/drafts", ID: "listDrafts", Summary: "One's own drafts"},
			func(c *route.Call, _ route.None) (api.DraftList, error) {
				return s.box.Features.Account.Drafts(c.Caller)
			}),
		route.New(route.Route{Right: route.Matters, Method: route.Put, Path: "/drafts/:id", ID: "saveDraft", Status: http.StatusNoContent,
			Repeat: route.Harmless, Summary: "Keep what is being typed"},
			func(c *route.Call, in api.DraftInput) (route.None, error) {
				return route.None{}, s.box.Features.Account.SaveDraft(c.Caller, c.Param("id"), in.Form, route.Numbers(in.Data))
			}),
		route.New(route.Route{Right: route.Matters, Method: route.Delete, Path: "/drafts/:id", ID: "deleteDraft",
			Status: http.StatusNoContent, Repeat: route.Harmless, Summary: "Forget a draft"},
			func(c *route.Call, _ route.None) (route.None, error) {
				return route.None{}, s.box.Features.Account.DeleteDraft(c.Caller, c.Param("id"))
			}),
	}
}
