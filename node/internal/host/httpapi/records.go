package httpapi

import (
	"net/http"
	"strings"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/api"
	"github.com/fengqiao/fengqiao/node/internal/core/intake"
	"github.com/fengqiao/fengqiao/node/internal/core/matter"
	"github.com/fengqiao/fengqiao/node/internal/core/route"
	"github.com/fengqiao/fengqiao/node/internal/core/view"
)

func (s *Server) recordRoutes() []route.Route {
	return []route.Route{
		route.New(route.Route{Right: route.Matters, Method: route.Get, Path: "/records", ID: "listRecords", Query: queryRecords,
			Summary: "A list of records"},
			func(c *route.Call, _ route.None) (api.RecordPage, error) {
				return s.box.Features.Duty.List(c.Context, c.Caller, recordQuery(c))
			}),
		route.New(route.Route{Right: route.Matters, Method: route.Post, Path: "/records", ID: "createRecord", Status: http.StatusCreated,
			Repeat: route.Operation, Summary: "Report a new matter"},
			s.createRecord),
		route.New(route.Route{Right: route.Matters, Method: route.Get, Path: "/records/:id", ID: "getRecord", Summary: "One record"},
			route.About(func(c *route.Call, id envelope.RecordID, _ route.None) (api.Record, error) {
				return s.box.Views.Page(c.Caller, id)
			})),
		route.New(route.Route{Right: route.Alarms, Method: route.Post, Path: "/records/:id/steps/:step", ID: "takeStep",
			Repeat: route.Operation, Summary: "Take a step on a record"},
			route.About(s.takeStep)),
		route.New(route.Route{Right: route.Matters, Method: route.Get, Path: "/records/:id/steps/:step/choices/:input",
			ID: "listStepChoices", Summary: "The valid values of an input that an action declares with lookup"},
			route.About(func(c *route.Call, id envelope.RecordID, _ route.None) (api.AskChoices, error) {
				return s.box.Views.For(c.Caller).Choices(c.Context, id, c.Param("step"), c.Param("input"))
			})),
		route.New(route.Route{Right: route.Matters, Method: route.Post, Path: "/records/:id/undo", ID: "undoStep", Repeat: route.Harmless,
			Summary: "Take one's own newest step on a record back, within two minutes and before anybody built on it"},
			route.About(s.undoStep)),
		route.New(route.Route{Right: route.Matters, Method: route.Post, Path: "/records/:id/reveal", ID: "reveal", Repeat: route.Harmless,
			Summary: "See the full value of a masked field, with a reason that is logged"},
			route.About(func(c *route.Call, id envelope.RecordID, in api.RevealInput) (api.Revealed, error) {
				return s.box.Views.Reveal(c.Caller, id, in.Path, in.Reason, c.Address())
			})),
		route.New(route.Route{Right: route.Matters, Method: route.Get, Path: "/records/:id/changes", ID: "getChanges",
			Query: []route.Param{{Name: "since", Kind: route.Text, Max: 200, Required: true}}, Summary: "What happened since a version"},
			route.About(func(c *route.Call, id envelope.RecordID, _ route.None) (api.Changes, error) {
				return s.box.Features.Duty.ChangesSince(c.Caller, id, c.Query("since"))
			})),
		route.New(route.Route{Right: route.Matters, Method: route.Post, Path: "/records/:id/presence", ID: "markPresence",
			Repeat: route.Harmless, Summary: "Say that the record is open here, and learn where else"},
			route.About(func(c *route.Call, id envelope.RecordID, in api.PresenceInput) (api.Presence, error) {
				others, err := s.box.Views.SetPresence(c.Caller, id, in)
				return api.Presence{Others: others}, err
			})),
		route.New(route.Route{Right: route.Matters, Method: route.Post, Path: "/screening", ID: "screenTexts", Repeat: route.Harmless,
			Summary: "Whether texts would ring as danger or be held as an accusation, and how a write says no to that"},
			func(c *route.Call, in api.ScreeningInput) (api.Screening, error) {
				return intake.Of(s.box.Matters).Questions(c.Caller, in)
			}),
		route.New(route.Route{Right: route.Matters, Method: route.Post, Path: "/wording", ID: "proposeWording", Repeat: route.Harmless,
			Summary: "Propose what a unit is to read of a report that is being typed"},
			func(c *route.Call, in api.WordingInput) (api.Wording, error) {
				return intake.ProposeWording(s.box.Views.For(c.Caller), in.Kind, route.Fields(in.Fields))
			}),
		route.New(route.Route{Right: route.Anybody, Method: route.Get, Path: "/erasings", ID: "listErasings",
			Summary: "What somebody wants erased: to agree to, to stop, or to hear of"},
			func(c *route.Call, _ route.None) (api.ErasingList, error) { return s.box.Views.Erasures(c.Caller) }),
	}
}

func (s *Server) createRecord(c *route.Call, in api.CreateInput) (api.Registered, error) {
	input := matter.Input{Fields: route.Fields(in.Fields), Note: in.Note}
	r, err := s.box.Matters.Create(c.Context, c.Caller, in.Kind, in.Step, input)
	if err != nil {
		return api.Registered{}, err
	}
	return s.box.Features.Duty.Registered(c.Caller, r)
}

func (s *Server) takeStep(c *route.Call, id envelope.RecordID, in api.StepInput) (api.Record, error) {
	input := matter.Input{Fields: route.Fields(in.Fields), Inputs: route.Fields(in.Inputs), Note: in.Note, Answer: in.Answer,
		Wording: in.Wording, Contact: in.Contact, KeepDispatch: in.KeepDispatch}
	if _, err := s.box.Matters.Step(c.Context, c.Caller, id, c.Param("step"), in.Seen, input); err != nil {
		return api.Record{}, err
	}
	return s.box.Features.Duty.ViewAfter(c.Caller, id)
}

func (s *Server) undoStep(c *route.Call, id envelope.RecordID, in api.UndoInput) (api.Record, error) {
	if err := s.box.Matters.Undo(c.Context, c.Caller, id, in.Seen); err != nil {
		return api.Record{}, err
	}
	return s.box.Features.Duty.ViewAfter(c.Caller, id)
}

// queryRecords are the conditions of lists.
var queryRecords = []route.Param{
	{Name: "queue", Kind: route.Text, Max: 16,
		Enum: []string{"mine", "incoming", "overdue", "reported", "copied", "unread", "assigned", "first", "all"}},
	{Name: "kind", Kind: route.Text, Max: 400},
	{Name: "state", Kind: route.Text, Max: 64},
	{Name: "holder", Kind: route.Text, Max: 32},
	{Name: "village", Kind: route.Text, Max: 32},
	{Name: "town", Kind: route.Text, Max: 32},
	{Name: "type", Kind: route.Text, Max: 64},
	{Name: "card", Kind: route.Text, Max: 8, Enum: []string{"yellow", "red"}},
	{Name: "urged", Kind: route.Boolean},
	{Name: "urgency", Kind: route.Text, Max: 32},
	{Name: "open", Kind: route.Boolean},
	{Name: "overdue", Kind: route.Boolean},
	{Name: "due", Kind: route.Instant},
	{Name: "from", Kind: route.Instant},
	{Name: "to", Kind: route.Instant},
	{Name: "closed", Kind: route.Instant},
	{Name: "cursor", Kind: route.Text, Max: 1400},
	{Name: "limit", Kind: route.Whole, Max: 200},
}

func recordQuery(c *route.Call) view.Query {
	q := view.Query{
		Queue:   c.Query("queue"),
		Town:    c.Query("town"),
		Type:    c.Query("type"),
		State:   c.Query("state"),
		Holder:  c.Query("holder"),
		Village: c.Query("village"),
		Card:    c.Query("card"),
		Urged:   c.Query("urged") == "true",
		Urgency: c.Query("urgency"),
		Due:     c.Whole("due"),
		Closed:  c.Whole("closed"),
		Open:    c.Query("open") == "true",
		Overdue: c.Query("overdue") == "true",
		From:    c.Whole("from"),
		To:      c.Whole("to"),
		Cursor:  c.Query("cursor"),
		Limit:   int(c.Whole("limit")),
	}
	if k := c.Query("kind"); k != "" {
		q.Kinds = strings.Split(k, ",")
	}
	if q.Limit == 0 {
		q.Limit = 50
	}
	return q
}
