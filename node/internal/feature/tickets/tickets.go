// Package tickets brings in the live tickets of 12345, 110 and the petition system: by
// request, as a file, or from a folder. Each outer number is one matter.
package tickets

import (
	"context"
	"encoding/binary"
	"encoding/json"
	"errors"
	"math"
	"sync"
	"time"

	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/app"
	"github.com/fengqiao/fengqiao/node/internal/errs"
	"github.com/fengqiao/fengqiao/node/internal/integration"
	"github.com/fengqiao/fengqiao/node/internal/jobs"
	"github.com/fengqiao/fengqiao/node/internal/policy"
	"github.com/fengqiao/fengqiao/node/internal/route"
	"github.com/fengqiao/fengqiao/node/sheet"
)

// Tickets of a box.
type Tickets struct {
	app          *app.App
	integrations *integration.Service
	entering     sync.Mutex       // so that one number that comes twice at once is seen to stand
	places       *sheet.Divisions // under entering, as of placed
	placed       *policy.Policy
	looked       map[string]stamp // files of the folders, at the last look
}

const (
	mostBytes     = 32 << 20
	mostJSON      = 8 << 20
	bucketBatches = "door_batches"
	batchesKept   = 90 * 24 * time.Hour
	batchesShown  = 20
	mostRefusals  = 50 // that are kept of a batch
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
	reg.Routes(
		integration.Route(b.integrations, integration.Tickets,
			route.Route{Method: route.Post, Path: "/door/tickets", ID: "bringTickets", Limit: mostJSON,
				Summary: "Bring tickets in the system's own columns; the same again adds what is new, or nothing"}, b.post),
		integration.Route(b.integrations, integration.Tickets, byKey, b.upload),
		route.New(byDesk, integration.About(b.integrations, b.upload)),
		route.New(route.Route{Right: integration.Sees, Method: route.Get, Path: "/systems/:id/tickets", ID: "listTicketBatches",
			Summary: "The last files of a system, and what could not be read"}, integration.About(b.integrations, b.batches)),
	)
	reg.Job(jobs.Job{Name: "tickets.folders", Every: lookEvery, Wake: b.integrations.Watch(), Run: b.lookIntoFolders, Unchecked: true})
	reg.Consumer(jobs.Consumer{Name: "tickets.alarms", Kinds: ticketKinds, Scope: b.app.Intake.SeatScope,
		Rescan: b.rescanOpen, Handle: b.ringAdded})
	reg.RecordSection(b.annotateTwins)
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
	Problem *domain.Text    `json:"problem,omitempty"` // nothing of it could be read
	Rows    []TicketOutcome `json:"rows"`
}

// TicketOutcome is what came of one row.
type TicketOutcome struct {
	Row     int          `json:"row"`
	Outer   string       `json:"outer_number,omitempty"`
	Outcome string       `json:"outcome" enum:"new,added,same,refused"`
	ID      string       `json:"id,omitempty"`
	Number  string       `json:"number,omitempty"`
	Why     *domain.Text `json:"why,omitempty"`
}

// TicketBatches are the newest first.
type TicketBatches struct {
	Items []TicketBatch `json:"items"`
}

func (b *Tickets) post(c integration.Call, in OuterTickets) (TicketBatch, error) {
	rows, problem, err := b.readObjects(c.System, in.Tickets)
	if err != nil {
		return TicketBatch{}, err
	}
	return unlessUnread(b.bring(c.Context, c.System, "", rows, problem))
}

func (b *Tickets) upload(c integration.Call, file []byte) (TicketBatch, error) {
	if !c.System.Can(integration.Tickets) || c.System.Revoked {
		return TicketBatch{}, errs.ErrForbidden
	}
	if c.Credential() == "" { // A system's own requests are logged with its key.
		b.integrations.Used(c.System, "", integration.Tickets, nil)
	}
	return unlessUnread(b.bringFile(c.Context, c.System, c.Query("name"), file))
}

func unlessUnread(out TicketBatch, err error) (TicketBatch, error) {
	if err == nil && out.Problem != nil {
		err = errs.Wrong("", "unreadable", out.Problem.ZH, out.Problem.EN)
	}
	return out, err
}

func (b *Tickets) bringFile(ctx context.Context, s *integration.System, name string, file []byte) (TicketBatch, error) {
	rows, problem, err := b.readFile(s, name, file, 0)
	if err != nil {
		return TicketBatch{}, err
	}
	return b.bring(ctx, s, integration.Plain(name, 80), rows, problem)
}

// bring enters rows one by one: one that is wrong holds up no other, and after a crash the
// same file does the rest.
func (b *Tickets) bring(ctx context.Context, s *integration.System, file string, rows []ticket, problem *domain.Text) (TicketBatch, error) {
	out := TicketBatch{At: b.integrations.Now().UnixMilli(), File: file, Problem: problem, Rows: []TicketOutcome{}}
	counts := map[string]*int{"new": &out.New, "added": &out.Added, "same": &out.Same, "refused": &out.Refused}
	kept := []TicketOutcome{}
	for i := range rows {
		one, err := b.enter(ctx, s, &rows[i])
		if err != nil {
			return out, err
		}
		*counts[one.Outcome]++
		if out.Rows = append(out.Rows, one); one.Why != nil && len(kept) < mostRefusals {
			kept = append(kept, TicketOutcome{Row: one.Row, Outcome: one.Outcome, Why: one.Why})
		}
	}
	b.integrations.Trouble(s, "tickets", troubleOf(out))
	if file == "" && problem == nil && out.Refused == 0 {
		return out, nil // the log of the key has it
	}
	summary := out
	summary.Rows = kept
	key := binary.BigEndian.AppendUint64(s.ID[:], uint64(math.MaxInt64-time.Now().UnixNano()))
	return out, b.integrations.Keep(bucketBatches, key, summary, time.Now().Add(batchesKept))
}

func troubleOf(last TicketBatch) domain.Text {
	switch {
	case last.Problem != nil:
		return domain.Text{ZH: "最近一批工单读不了：" + last.Problem.ZH, EN: "The last tickets cannot be read: " + last.Problem.EN}
	case last.Refused > 0:
		return domain.Text{ZH: "最近一批工单有几行没有收下", EN: "Some rows of the last tickets were not taken."}
	}
	return domain.Text{}
}

func (b *Tickets) batches(c integration.Call, _ route.None) (TicketBatches, error) {
	rows, err := b.app.KV.Scan(bucketBatches, c.System.ID[:], batchesShown)
	out := TicketBatches{make([]TicketBatch, len(rows))}
	for i, row := range rows {
		err = errors.Join(err, json.Unmarshal(row.Value, &out.Items[i]))
	}
	return out, err
}
