package tickets

import (
	"bytes"
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"net/http"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"github.com/fengqiao/fengqiao/node/api"
	"github.com/fengqiao/fengqiao/node/internal/app"
	"github.com/fengqiao/fengqiao/node/internal/core/audit"
	"github.com/fengqiao/fengqiao/node/internal/core/localdb"
	"github.com/fengqiao/fengqiao/node/internal/core/route"
	"github.com/fengqiao/fengqiao/node/internal/core/view"
	"github.com/fengqiao/fengqiao/node/internal/lib/errs"
	"github.com/fengqiao/fengqiao/node/internal/lib/sheet"
	"github.com/fengqiao/fengqiao/node/internal/model/integration"
)

// Nobody watches a folder's file come in, so its doubtful rows wait for the desk. They stay in the file, and the box keeps their numbers.
// A cry does not wait. Neither does a row that would be held, since the trial would show it to everybody at the desk.

var bucketWaiting = localdb.Kept("ticket_rows_waiting")

const mostWaiting = 1000 // files of a system that are listed

// WaitingTickets are the rows of one table that wait for the desk.
type WaitingTickets struct {
	ID   string `json:"id"`
	At   int64  `json:"at"`
	File string `json:"file"`
	Rows int    `json:"rows"`
}

// waiting is what the box keeps of them.
type waiting struct {
	WaitingTickets
	Path     string            `json:"path"` // within the folder
	Sheet    string            `json:"sheet,omitempty"`
	Shown    rowNumbers        `json:"shown"`
	Held     rowNumbers        `json:"held,omitempty"`     // come in unseen, once the columns are known
	Proposed map[string]string `json:"proposed,omitempty"` // the column by which they would be held, if it was only a proposal
	Remains  bool              `json:"remains,omitempty"`  // The file has more that was not imported.
}

// rowNumbers are in ascending order, by sheet.
type rowNumbers map[string][]int

func (n rowNumbers) has(sheet string, row int) bool {
	_, found := slices.BinarySearch(n[sheet], row)
	return found
}

// sifting collects the rows of a file that wait. A nil one takes none.
type sifting struct {
	tickets *Tickets
	system  *integration.System
	tables  map[*sheet.Table]*waiting
}

func (d *sifting) of(l layout) *waiting {
	if d.tables == nil {
		d.tables = map[*sheet.Table]*waiting{}
	}
	if d.tables[l.table] == nil {
		d.tables[l.table] = &waiting{Sheet: l.chosen, Shown: rowNumbers{}, Held: rowNumbers{}}
	}
	return d.tables[l.table]
}

func (d *sifting) count() (rows int) {
	if d != nil {
		for _, w := range d.tables {
			rows += w.Rows
		}
	}
	return rows
}

// takes reports whether a row waits. One that may hide a danger rings all the same.
func (d *sifting) takes(ctx context.Context, l layout, t *ticket) (bool, error) {
	if d == nil || t.wrong == nil && (len(t.warnings) == 0 && !slices.ContainsFunc(t.doubts, TicketDoubt.isGrave) || d.tickets.cries(t)) {
		return false, nil
	}
	b, s := d.tickets, d.system
	accuses := s.Source == integration.SourcePetition && classOf(t.text["type"]) == "accusation"
	held, err := b.app.Intake.WouldHold(s.Tenant, strings.Join(t.story(), "\n")+"\n"+t.remarks(false), t.confidential() || accuses)
	if held || err != nil {
		return false, err
	}
	w, name := d.of(l), cmp.Or(t.sheet, l.table.Sheet)
	w.Shown[name], w.Rows = append(w.Shown[name], t.row), w.Rows+1
	return true, errors.Join(b.ringRefused(ctx, s, t), b.ringUnknownUrgency(ctx, s, t, nil, ""))
}

// takeUnmapped takes all rows of a table whose number or content has no known heading. To find those that would be held,
// it trusts every proposal.
func (d *sifting) takeUnmapped(ctx context.Context, r *reader, p part) error {
	m := mappingOf(d.system, p.table.Header)
	for i, proposed := range sheet.Propose(p.table.Header, sheetFields(d.system), m) {
		m[i] = cmp.Or(m[i], proposed)
	}
	l, err := r.layoutOf(p, m)
	if err != nil {
		return err
	}
	return r.each(l, func(t *ticket) error {
		t.refuse(0, "", "")
		waits, err := d.takes(ctx, l, t)
		if waits || err != nil {
			return err
		}
		w, name := d.of(l), cmp.Or(t.sheet, l.table.Sheet)
		if heading := t.heading["confidential"]; heading != "" {
			w.Proposed = map[string]string{heading: "confidential"}
		}
		w.Held[name], w.Rows = append(w.Held[name], t.row), w.Rows+1
		return d.tickets.ringRefused(ctx, d.system, t)
	})
}

// keep notes the rows that wait in a file.
func (d *sifting) keep(name, path string, remains bool) (err error) {
	now := d.tickets.integrations.Now()
	for _, w := range d.tables {
		w.ID, w.At, w.File = integration.ID("waiting", path, w.Sheet).String(), now.UnixMilli(), integration.Plain(name, 80)
		w.Path, w.Remains = path, remains || len(d.tables) > 1
		err = errors.Join(err, d.tickets.integrations.Keep(bucketWaiting, waitingKey(d.system, w.ID), w, time.Now().Add(answersKept)))
	}
	return err
}

func waitingKey(s *integration.System, id string) []byte { return append(s.ID[:], id...) }

func (b *Tickets) waitingOf(s *integration.System) (all []waiting, err error) {
	rows, err := b.app.KV.Scan(bucketWaiting, s.ID[:], mostWaiting)
	for _, row := range rows {
		var w waiting
		err = errors.Join(err, json.Unmarshal(row.Value, &w))
		all = append(all, w)
	}
	slices.SortFunc(all, func(x, y waiting) int { return cmp.Compare(x.At, y.At) })
	return all, err
}

// forgetMissing ends the wait for files that somebody has deleted.
func (b *Tickets) forgetMissing(s *integration.System, folder *os.Root) error {
	all, err := b.waitingOf(s)
	for _, w := range all {
		if _, gone := folder.Stat(w.Path); errors.Is(gone, fs.ErrNotExist) {
			err = errors.Join(err, b.app.KV.Delete(bucketWaiting, waitingKey(s, w.ID)))
		}
	}
	return err
}

func (b *Tickets) registerWaiting(reg *app.Registry) {
	open := route.Route{Right: route.Desk, Method: route.Post, Path: "/systems/:id/tickets/waiting/:table", ID: "tryWaitingTickets",
		Repeat: route.Harmless, Summary: "Begin the import of the rows of a folder's file that wait for the desk"}
	drop := open
	drop.Method, drop.ID, drop.Status = route.Delete, "dropWaitingTickets", http.StatusNoContent
	drop.Summary = "Import none of them; their file stays in the folder refused"
	reg.Routes(route.New(open, integration.About(b.integrations, b.tryWaiting)), route.New(drop, integration.About(b.integrations, b.drop)))
	reg.Inbox(view.InboxSource{ID: "ticket_rows", Title: text("待核对的工单", "Tickets to check"), Who: route.Desk.Who, Read: b.waitingRows})
}

func (b *Tickets) waitingRows(_ context.Context, v *view.Viewer) (rows []view.InboxRow, err error) {
	home := v.Policy.HomeOf(v.Caller, b.app.Node.Organisation())
	systems, err := b.integrations.Working(func(s *integration.System) bool { return s.Folder != "" && s.Tenant == home })
	for _, s := range systems {
		all, unread := b.waitingOf(s)
		err = errors.Join(err, unread)
		for _, w := range all {
			rows = append(rows, view.InboxRow{Key: "ticket_rows/" + w.ID, Group: view.GroupDesk, Pinned: true, Page: "systems",
				Title: v.Say(fmt.Sprintf("%s有 %d 行工单待核对", s.Name, w.Rows), fmt.Sprintf("%d rows of %s need a check", w.Rows, s.Name)),
				Tag:   v.Say("工单文件", "Ticket file"), Progress: v.Say("核对后才登记", "Not entered yet"),
				Action: view.InboxAction{Title: v.Say("核对", "Check")}})
		}
	}
	return rows, err
}

func (b *Tickets) tryWaiting(c integration.Call, _ route.None) (api.Import, error) {
	w := &waiting{}
	if found, err := b.integrations.Kept(bucketWaiting, waitingKey(c.System, c.Param("table")), w); err != nil || !found {
		return api.Import{}, cmp.Or(err, errs.ErrNotFound)
	}
	data, err := readWaiting(c.System, w)
	if err != nil {
		return api.Import{}, err
	}
	f := &feed{tickets: b, system: c.System, lang: c.Caller.Lang, waiting: w}
	return b.app.Imports.Try(c.Caller, kindTickets, f, app.FeedFile{Name: w.File, Sheet: w.Sheet, Data: data, Only: w.Shown.has})
}

func readWaiting(s *integration.System, w *waiting) ([]byte, error) {
	file, err := os.OpenInRoot(s.Folder, w.Path)
	if err != nil {
		return nil, refusal(text("文件夹里打不开这个文件，请系统管理员查看", "The file cannot be opened in its folder. Ask the administrator."))
	}
	defer file.Close()
	return io.ReadAll(io.LimitReader(file, mostBytes+1))
}

func (b *Tickets) drop(c integration.Call, _ route.None) (route.None, error) {
	if err := b.app.KV.Delete(bucketWaiting, waitingKey(c.System, c.Param("table"))); err != nil {
		return route.None{}, err
	}
	return route.None{}, b.app.Audit.AuditCaller(c.Caller, audit.Entry{Action: "import", ObjectKind: kindTickets, Object: c.Param("table"),
		Result: "ok", Details: map[string]string{"rows": "0"}})
}

// settle ends a wait after the desk's import. The file goes once nothing of it is left.
func (b *Tickets) settle(ctx context.Context, s *integration.System, w *waiting, entered TicketBatch) error {
	refused := entered.Refused
	if len(w.Held) > 0 {
		data, err := readWaiting(s, w)
		if err != nil {
			return err
		}
		s := withSaid(s, app.Said{Columns: w.Proposed})
		src, err := fileSource(s, w.File, bytes.NewReader(data), int64(len(data)), w.Held.has)
		if err != nil {
			return err
		}
		held, err := b.bring(ctx, s, w.File, src, nil)
		if err != nil {
			return err
		}
		if refused += held.Refused; held.Problem != nil {
			refused++
		}
	}
	if err := b.app.KV.Delete(bucketWaiting, waitingKey(s, w.ID)); err != nil || w.Remains || refused > 0 {
		return err
	}
	if err := os.Remove(filepath.Join(s.Folder, w.Path)); !errors.Is(err, fs.ErrNotExist) {
		return err
	}
	return nil
}
