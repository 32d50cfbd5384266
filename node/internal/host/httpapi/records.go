package httpapi

import (
	"encoding/hex"
	"io"
	"net/http"
	"strings"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/api"
	"github.com/fengqiao/fengqiao/node/internal/core/files"
	"github.com/fengqiao/fengqiao/node/internal/core/matter"
	"github.com/fengqiao/fengqiao/node/internal/core/route"
	"github.com/fengqiao/fengqiao/node/internal/core/view"
	"github.com/fengqiao/fengqiao/node/internal/lib/errs"
)

// record reads the id in the path.
func (c *call) record() (envelope.RecordID, error) {
	id, err := envelope.ParseRecordID(c.Param("id"))
	if err != nil {
		return id, errs.ErrNotFound
	}
	return id, nil
}

func recordRoutes(g *registry) {
	add(g, Route{Method: get, Path: "/records", ID: "listRecords", Permission: PermMatters, Status: 200, Query: queryRecords,
		Summary: "A list of records"},
		func(c *call, _ none) (api.RecordPage, error) {
			return c.server.box.Features.Duty.List(c.ctx(), c.caller, c.query())
		})
	add(g, Route{Method: post, Path: "/records", ID: "createRecord", Permission: PermMatters, Status: 201, Repeat: RepeatOperation,
		Summary: "Report a new matter"},
		func(c *call, in api.CreateInput) (api.Registered, error) {
			filled := matter.Input{Fields: route.Fields(in.Fields), Note: in.Note}
			r, err := c.server.box.Create(c.ctx(), c.caller, in.Kind, in.Step, filled)
			if err != nil {
				return api.Registered{}, err
			}
			return c.server.box.Features.Duty.Registered(c.caller, r)
		})
	add(g, Route{Method: get, Path: "/records/:id", ID: "getRecord", Permission: PermMatters, Status: 200, Summary: "One record"},
		func(c *call, _ none) (api.Record, error) { return c.view(c.record()) })
	add(g, Route{Method: post, Path: "/records/:id/steps/:step", ID: "takeStep", Permission: PermAlarms, Status: 200,
		Repeat: RepeatOperation, Summary: "Take a step on a record"},
		func(c *call, in api.StepInput) (api.Record, error) {
			id, err := c.record()
			if err != nil {
				return api.Record{}, err
			}
			_, err = c.server.box.Step(
				c.ctx(),
				c.caller,
				id,
				c.Param("step"),
				in.Seen,
				matter.Input{Fields: route.Fields(in.Fields), Inputs: route.Fields(in.Inputs), Note: in.Note, Answer: in.Answer},
			)
			if err != nil {
				return api.Record{}, err
			}
			return c.server.box.Features.Duty.ViewAfter(c.caller, id)
		})
	add(g, Route{Method: get, Path: "/records/:id/steps/:step/choices/:input", ID: "listStepChoices", Permission: PermMatters, Status: 200,
		Summary: "The valid values of an input that an action declares with lookup"},
		func(c *call, _ none) (api.AskChoices, error) {
			id, err := c.record()
			if err != nil {
				return api.AskChoices{}, err
			}
			return c.server.box.Viewer(c.caller).Choices(c.ctx(), id, c.Param("step"), c.Param("input"))
		})
	add(g, Route{Method: post, Path: "/records/:id/undo", ID: "undoStep", Permission: PermMatters, Status: 200,
		Repeat:  RepeatHarmless,
		Summary: "Take one's own newest step on a record back, within two minutes and before anybody built on it"},
		func(c *call, in api.UndoInput) (api.Record, error) {
			id, err := c.record()
			if err != nil {
				return api.Record{}, err
			}
			if err := c.server.box.Undo(c.ctx(), c.caller, id, in.Seen); err != nil {
				return api.Record{}, err
			}
			return c.server.box.Features.Duty.ViewAfter(c.caller, id)
		})
	add(g, Route{Method: post, Path: "/records/:id/reveal", ID: "reveal", Permission: PermMatters, Status: 200,
		Repeat: RepeatHarmless, Summary: "See the full value of a masked field, with a reason that is logged"},
		func(c *call, in api.RevealInput) (api.Revealed, error) {
			id, err := c.record()
			if err != nil {
				return api.Revealed{}, err
			}
			return c.server.box.Reveal(c.caller, id, in.Path, in.Reason, c.Address())
		})
	add(g, Route{Method: get, Path: "/records/:id/changes", ID: "getChanges", Permission: PermMatters, Status: 200,
		Query: []Param{{Name: "since", Kind: text, Max: 200, Required: true}}, Summary: "What happened since a version"},
		func(c *call, _ none) (api.Changes, error) {
			id, err := c.record()
			if err != nil {
				return api.Changes{}, err
			}
			return c.server.box.Features.Duty.ChangesSince(c.caller, id, c.Query("since"))
		})
	add(g, Route{Method: post, Path: "/records/:id/presence", ID: "markPresence", Permission: PermMatters, Status: 200,
		Repeat: RepeatHarmless, Summary: "Say that the record is open here, and learn where else"},
		func(c *call, in api.PresenceInput) (api.Presence, error) {
			id, err := c.record()
			if err != nil {
				return api.Presence{}, err
			}
			others, err := c.server.box.Present(c.caller, id, in)
			return api.Presence{Others: others}, err
		})
	raw(g, Route{Method: put, Path: "/records/:id/files", ID: "attachFile", Permission: PermMatters, Status: 200,
		Accepts: "application/octet-stream", Limit: files.MaxFile,
		Query: []Param{{Name: "name", Kind: text, Max: 400}, {Name: "document", Kind: text, Max: 64}}, Repeat: RepeatOperation,
		Summary: "Attach a file (raw body)"},
		attachFile)
	raw(g, Route{Method: get, Path: "/records/:id/files/:hash", ID: "getFile", Permission: PermMatters, Status: 200,
		Query: []Param{{Name: "original", Kind: boolean}}, Answers: "application/octet-stream",
		Summary: "Read an attachment; logged. Pictures and videos come without place, time and camera, unless the original is asked for"},
		getFile)
	add(g, Route{Method: post, Path: "/records/:id/files/:hash/lost", ID: "declareFileLost", Permission: PermMatters, Status: 200,
		Repeat: RepeatHarmless, Summary: "Say that an attachment, which no box has any more, will never be had again"},
		declareFileLost)
	add(g, Route{Method: get, Path: "/drafts", ID: "listDrafts", Permission: PermMatters, Status: 200, Summary: "One's own drafts"},
		func(c *call, _ none) (api.DraftList, error) { return c.server.box.Features.Account.Drafts(c.caller) })
	add(g, Route{Method: put, Path: "/drafts/:id", ID: "saveDraft", Permission: PermMatters, Status: 204, Repeat: RepeatHarmless,
		Summary: "Keep what is being typed"},
		func(c *call, in api.DraftInput) (none, error) {
			return none{}, c.server.box.Features.Account.SaveDraft(c.caller, c.Param("id"), in.Form, route.Numbers(in.Data))
		})
	add(g, Route{Method: del, Path: "/drafts/:id", ID: "deleteDraft", Permission: PermMatters, Status: 204, Repeat: RepeatHarmless,
		Summary: "Forget a draft"},
		func(c *call, _ none) (none, error) {
			return none{}, c.server.box.Features.Account.DeleteDraft(c.caller, c.Param("id"))
		})
	add(g, Route{Method: get, Path: "/erasings", ID: "listErasings", Permission: PermSession, Status: 200,
		Summary: "What somebody wants erased: to agree to, to stop, or to hear of"},
		func(c *call, _ none) (api.ErasingList, error) { return c.server.box.Erasings(c.caller) })
}

func (c *call) view(id envelope.RecordID, err error) (api.Record, error) {
	if err != nil {
		return api.Record{}, err
	}
	return c.server.box.View(c.caller, id)
}

// queryRecords are the conditions of lists.
var queryRecords = []Param{
	{Name: "queue", Kind: text, Max: 16,
		Enum: []string{"mine", "incoming", "overdue", "reported", "copied", "unread", "assigned", "first", "all"}},
	{Name: "kind", Kind: text, Max: 400},
	{Name: "state", Kind: text, Max: 64},
	{Name: "holder", Kind: text, Max: 32},
	{Name: "village", Kind: text, Max: 32},
	{Name: "town", Kind: text, Max: 32},
	{Name: "type", Kind: text, Max: 64},
	{Name: "card", Kind: text, Max: 8, Enum: []string{"yellow", "red"}},
	{Name: "urged", Kind: boolean},
	{Name: "urgency", Kind: text, Max: 32},
	{Name: "open", Kind: boolean},
	{Name: "overdue", Kind: boolean},
	{Name: "due", Kind: instant},
	{Name: "from", Kind: instant},
	{Name: "to", Kind: instant},
	{Name: "closed", Kind: instant},
	{Name: "cursor", Kind: text, Max: 1400},
	{Name: "limit", Kind: whole, Max: 200},
}

func (c *call) query() view.Query {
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
		Due:     c.int("due"),
		Closed:  c.int("closed"),
		Open:    c.Query("open") == "true",
		Overdue: c.Query("overdue") == "true",
		From:    c.int("from"),
		To:      c.int("to"),
		Cursor:  c.Query("cursor"),
		Limit:   int(c.int("limit")),
	}
	if k := c.Query("kind"); k != "" {
		q.Kinds = strings.Split(k, ",")
	}
	if q.Limit == 0 {
		q.Limit = 50
	}
	return q
}

func attachFile(c *call) error {
	id, err := c.record()
	if err != nil {
		return err
	}
	if c.Request.ContentLength > files.MaxFile {
		return c.tooLarge()
	}
	_, err = c.server.box.Attach(c.ctx(), c.caller, id, files.Upload{Name: c.Query("name"), Document: c.Query("document"),
		Media: c.GetHeader("Content-Type"), Body: io.LimitReader(c.Request.Body, files.MaxFile+1)})
	if err != nil {
		return err
	}
	view, err := c.server.box.Features.Duty.ViewAfter(c.caller, id)
	if err != nil {
		return err
	}
	c.JSON(http.StatusOK, view)
	return nil
}

// file reads which attachment of which record a path names.
func (c *call) file() (id envelope.RecordID, hash envelope.Hash, err error) {
	if id, err = c.record(); err != nil {
		return id, hash, err
	}
	b, err := hex.DecodeString(c.Param("hash"))
	if err != nil || len(b) != len(hash) {
		return id, hash, errs.ErrNotFound
	}
	return id, envelope.Hash(b), nil
}

func declareFileLost(c *call, _ none) (api.Record, error) {
	id, hash, err := c.file()
	if err == nil {
		err = c.server.box.DeclareFileLost(c.ctx(), c.caller, id, hash)
	}
	if err != nil {
		return api.Record{}, err
	}
	return c.server.box.Features.Duty.ViewAfter(c.caller, id)
}

func getFile(c *call) error {
	id, hash, err := c.file()
	if err != nil {
		return err
	}
	f, err := c.server.box.Download(c.caller, id, hash, c.Query("original") == "true")
	if err != nil {
		return err
	}
	defer f.Body.Close()
	// Never shown in place: a file from outside must not act as a page.
	c.DataFromReader(http.StatusOK, f.Size, f.Media, f.Body, map[string]string{
		"Content-Disposition": "attachment; filename*=UTF-8''" + escape(f.Name), "Cache-Control": "no-store"})
	return nil
}
