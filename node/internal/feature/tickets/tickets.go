// Package tickets brings in the live tickets of 12345, 110 and the petition system: by
// request, as a file, or from a folder. Each outer number is one matter.
package tickets

import (
	"encoding/json"
	"errors"
	"io"
	"sync"
	"time"

	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/app"
	"github.com/fengqiao/fengqiao/node/internal/core/jobs"
	"github.com/fengqiao/fengqiao/node/internal/core/localdb"
	"github.com/fengqiao/fengqiao/node/internal/core/policy"
	"github.com/fengqiao/fengqiao/node/internal/core/route"
	"github.com/fengqiao/fengqiao/node/internal/lib/errs"
	"github.com/fengqiao/fengqiao/node/internal/lib/sheet"
	"github.com/fengqiao/fengqiao/node/internal/model/integration"
)

// Tickets of a box.
type Tickets struct {
	app          *app.App
	integrations *integration.Service
	entering     [lanes]sync.Mutex // by number, so that one that comes twice at once is seen to stand
	placing      sync.Mutex
	places       *sheet.Divisions               // under placing, as of placed
	villages     map[string]policy.VillageNames // by tenant, likewise
	placed       *policy.Policy
	doubting     sync.Mutex       // guards the open doubts of all systems
	samples      sync.Map         // by system
	looked       map[string]stamp // files of the folders, at the last look
}

var bucketBatches = localdb.Kept("door_batches")

const (
	mostBytes    = 32 << 20
	mostJSON     = 8 << 20
	batchesKept  = 90 * 24 * time.Hour
	batchesShown = 20
	mostRefusals = 50 // that are kept of a batch
)

// New registers the feature.
func New(a *app.App, reg *app.Registry, integrations *integration.Service) *Tickets {
	b := &Tickets{app: a, integrations: integrations}
	file := route.Route{Method: route.Post, Accepts: "application/octet-stream", Limit: mostBytes,
		Query: []route.Param{{Name: "name", Kind: route.Text, Max: 200}}}
	byKey, byDesk := file, file
	byKey.Path, byKey.ID, byKey.Summary = "/door/tickets/file", "bringTicketFile", "Bring a CSV file or workbook of tickets"
	byDesk.Path, byDesk.ID, byDesk.Summary = "/systems/:id/tickets", "uploadTickets", "Bring the file that a system exported"
	byDesk.Right, byDesk.Repeat = route.Desk, route.Harmless
	trial := byDesk
	trial.Path, trial.ID, trial.Summary = "/systems/:id/tickets/trial", "tryTickets", "Begin the import of a system's file, with a trial"
	sample := trial
	sample.Path, sample.ID, sample.Right = "/systems/:id/tickets/mapping", "mapTickets", route.System
	sample.Summary = "Begin an import that only saves the mapping: of a table or JSON text, or without one of what the system sent last"
	a.Imports.Offer(app.FeedKind{ID: kindTickets, Title: text("12345 工单", "12345 tickets"), Roles: route.Desk.Who,
		Fields: sheetFields(&integration.System{}), Cues: []string{"工单", "12345", "热线"}, Open: b.hotlineFeed})
	integrations.AskForTroubles(b.doubtTrouble)
	reg.Routes(
		integration.RouteAny[OuterTickets](b.integrations, integration.Tickets,
			route.Route{Method: route.Post, Path: "/door/tickets", ID: "bringTickets", Limit: mostJSON,
				Summary: "Bring tickets in this or the system's own JSON; the same again adds what is new, or nothing"}, b.post),
		route.New(trial, integration.About(b.integrations, b.tryFile)),
		route.New(sample, integration.About(b.integrations, b.trySample)),
		integration.Route(b.integrations, integration.Tickets, byKey, b.upload),
		route.New(byDesk, integration.About(b.integrations, b.upload)),
		route.New(route.Route{Right: integration.Sees, Method: route.Get, Path: "/systems/:id/tickets", ID: "listTicketBatches",
			Summary: "The last files of a system, and what could not be read"}, integration.About(b.integrations, b.batches)),
	)
	reg.Job(jobs.Job{Name: "tickets.folders", Every: lookEvery, Wake: b.integrations.Watch(), Run: b.lookIntoFolders, Unchecked: true})
	reg.Consumer(jobs.Consumer{Name: "tickets.alarms", InTrial: true, Kinds: ticketKinds, Scope: b.app.Intake.SeatScope,
		Rescan: b.rescanOpen, Handle: b.ringAdded})
	b.registerTwins(reg)
	b.registerWaiting(reg)
	return b
}

// OuterTickets are rows by heading.
type OuterTickets struct {
	Tickets []map[string]any `json:"tickets" required:"true" minItems:"1" maxItems:"500"`
}

// TicketBatch is what came of a request or file.
type TicketBatch struct {
	At      int64           `json:"at"`
	File    string          `json:"file,omitempty"`
	New     int             `json:"new"`
	Added   int             `json:"added"` // to matters that stood
	Same    int             `json:"same"`
	Refused int             `json:"refused"`
	Waiting int             `json:"waiting,omitempty"` // rows of a folder's file that were left to the desk
	Problem *domain.Text    `json:"problem,omitempty"` // nothing of it could be read
	Rows    []TicketOutcome `json:"rows"`
	Unclear []TicketDoubt   `json:"unclear,omitempty"`
	Skipped []int           `json:"skipped,omitempty"` // rows that are totals, remarks or titles
}

// TicketOutcome is what came of one row.
type TicketOutcome struct {
	Row     int          `json:"row"`
	Sheet   string       `json:"sheet,omitempty"` // where a workbook has several
	Outer   string       `json:"outer_number,omitempty"`
	Outcome string       `json:"outcome" enum:"new,added,same,refused"`
	ID      string       `json:"id,omitempty"`
	Number  string       `json:"number,omitempty"`
	Why     *domain.Text `json:"why,omitempty"`

	stateKept bool
}

// TicketBatches are the newest first.
type TicketBatches struct {
	Items   []TicketBatch    `json:"items"`
	Unclear []TicketDoubt    `json:"unclear"` // that nobody has answered
	Waiting []WaitingTickets `json:"waiting,omitempty"`
}

func (b *Tickets) post(c integration.Call, body *integration.Body) (TicketBatch, error) {
	out, err := b.bring(c.Context, c.System, "", bodySource(c.System, body), nil)
	if err == nil && out.Problem != nil {
		err = b.integrations.RingRefused(c.Context, c.System)
	}
	return unlessUnread(out, err)
}

func (b *Tickets) upload(c integration.Call, file io.Reader) (TicketBatch, error) {
	if !c.System.Can(integration.Tickets) || c.System.Revoked {
		return TicketBatch{}, errs.ErrForbidden
	}
	if c.Credential() == "" { // A system's own requests are logged with its key.
		b.integrations.Used(c.System, "", integration.Tickets, nil)
	}
	return unlessUnread(b.bringFile(c.Context, c.System, c.Query("name"), file, nil))
}

func unlessUnread(out TicketBatch, err error) (TicketBatch, error) {
	if err == nil && out.Problem != nil {
		err = refusal(*out.Problem)
	}
	return out, err
}

func refusal(why domain.Text) error { return errs.Wrong("", "unreadable", why.ZH, why.EN) }

func (b *Tickets) batches(c integration.Call, _ route.None) (TicketBatches, error) {
	rows, err := b.app.KV.Scan(bucketBatches, c.System.ID[:], batchesShown)
	open, failed := b.openDoubts(c.System)
	waiting, unread := b.waitingOf(c.System)
	out, err := TicketBatches{Items: make([]TicketBatch, len(rows)), Unclear: open}, errors.Join(err, failed, unread)
	for _, w := range waiting {
		out.Waiting = append(out.Waiting, w.WaitingTickets)
	}
	for i, row := range rows {
		err = errors.Join(err, json.Unmarshal(row.Value, &out.Items[i]))
	}
	return out, err
}
