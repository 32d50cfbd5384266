// Package retention proposes each year the matters whose retention period is over. People strike what must stay,
// and ask and agree for the rest together. The erasing itself, with its two people and its waiting days, is the core's.
//
// A proposal is not stored. It follows from the matters and from the notes that people wrote on them, so it
// survives a restore and needs no new rules level.
package retention

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"sync/atomic"
	"time"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/app"
	"github.com/fengqiao/fengqiao/node/internal/core/jobs"
	"github.com/fengqiao/fengqiao/node/internal/core/ledger"
	"github.com/fengqiao/fengqiao/node/internal/core/lookup"
	"github.com/fengqiao/fengqiao/node/internal/core/marks"
	"github.com/fengqiao/fengqiao/node/internal/core/policy"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/core/route"
	"github.com/fengqiao/fengqiao/node/internal/core/status"
	"github.com/fengqiao/fengqiao/node/internal/core/store"
	"github.com/fengqiao/fengqiao/node/internal/core/view"
)

// What has become of a matter in a year's proposal, in the order in which they are shown.
const (
	stateUndecided = "undecided"
	stateAsked     = "asked"
	stateAgreed    = "agreed"
	stateKept      = "kept"
	stateErased    = "erased"
)

var states = []string{stateUndecided, stateAsked, stateAgreed, stateKept, stateErased}

const (
	lookEvery = 6 * time.Hour
	// shortestPeriod is the shortest period of the shipped table, in years. Younger matters are not even read.
	shortestPeriod = 5
)

type service struct {
	app  *app.App
	wake chan struct{}
	// undecided is what the last look found. It keeps the inbox from searching all old matters.
	undecided atomic.Pointer[[]pending]
}

type pending struct {
	id           envelope.RecordID
	tenant, kind string
}

// New registers the feature.
func New(a *app.App, reg *app.Registry) {
	f := &service{app: a, wake: make(chan struct{}, 1)}
	f.undecided.Store(new([]pending))
	reg.Routes(f.routes()...)
	reg.Job(jobs.Job{Name: "retention.look", InTrial: true, Every: lookEvery, Wake: f.wake, Run: f.look})
	reg.OnCommit(func(rows []store.Row) { // An import may bring matters that are past their period already.
		if slices.ContainsFunc(rows, func(row store.Row) bool { return row.Record.Definition.ID == records.KindImport }) {
			ledger.Signal(f.wake)
		}
	})
	reg.Inbox(view.InboxSource{ID: "retention", Title: domain.Text{ZH: "到期档案鉴定", EN: "Retention review"}, Who: route.Matters.Who,
		Read: f.inboxRows})
}

// entry is a matter in a year's proposal.
type entry struct {
	def    *domain.Definition
	record *domain.Record
	state  string
	// asked and agreed are what two people said, and kept is the note by which somebody struck it.
	asked, agreed, kept *domain.Entry
	erasedAt            int64
}

func yearOf(ms int64) int { return time.UnixMilli(ms).In(records.Local).Year() }

// entryOf returns a matter's place in the proposal of a year, or nil if it has none.
func entryOf(p *policy.Policy, r *domain.Record, year int) *entry {
	def, known := p.Definition(r.Definition)
	if !known || !policy.IsMatter(def) || policy.EraseStep(def) == nil || status.IsOpen(def, r) || r.Merged() {
		return nil
	}
	if ends, limited := lookup.RetentionEnds(def, r); !limited || year < ends {
		return nil
	}
	e := &entry{def: def, record: r, state: stateUndecided}
	if r.Erased {
		return e.erasedIn(year)
	}
	switch c := lookup.ConsentOn(p, def, r); {
	case c.Agreed != nil:
		e.state, e.asked, e.agreed = stateAgreed, c.Asked, c.Agreed
	case c.Asked != nil:
		e.state, e.asked = stateAsked, c.Asked
	default:
		for _, note := range records.AppendedInOrder(r) {
			if mark := marks.Of(note); yearOf(note.At) == year && (mark == marks.Kept || mark == marks.ErasingStopped) {
				e.state, e.kept = stateKept, &note
			}
		}
	}
	return e
}

// erasedIn completes the entry of an erased matter. It returns nil unless that was erased in the year.
func (e *entry) erasedIn(year int) *entry {
	e.state, e.erasedAt = stateErased, records.LastStep(e.record, policy.EraseStep(e.def).ID).At
	if yearOf(e.erasedAt) != year {
		return nil
	}
	for _, said := range slices.Concat(e.record.Appended, e.record.Steps) {
		switch what := marks.SaysOfErasing(&said); {
		case what == marks.ErasingAsked && (e.asked == nil || e.asked.At <= said.At):
			e.asked = &said
		case what == marks.ErasingAgreed && (e.agreed == nil || e.agreed.At <= said.At):
			e.agreed = &said
		}
	}
	return e
}

// each visits this year's entries of the tenants that the box writes for, the oldest of each kind first.
func (f *service) each(ctx context.Context, visit func(*entry)) error {
	p := f.app.Node.Policy()
	now, _ := f.app.Node.Now()
	year := yearOf(now)
	for _, kind := range p.MatterKinds() {
		youngest := year - shortestPeriod
		if _, shipped := f.app.Node.Catalog().Kind(kind); !shipped { // A township's own kind may have shorter periods.
			youngest = year
		}
		before := time.Date(youngest, time.January, 1, 0, 0, 0, 0, records.Local).UnixMilli()
		err := f.app.Records.Each(records.KeyOf("k", kind), 0, before, func(r *domain.Record) error {
			e := entryOf(p, r, year)
			if e == nil || !f.app.Node.HoldsSeat(r.Custodian) {
				return ctx.Err()
			}
			counts, err := f.app.Records.InEffect(r)
			if counts {
				visit(e)
			}
			return errors.Join(err, ctx.Err())
		})
		if err != nil {
			return err
		}
	}
	return nil
}

// look finds what nobody has decided on. It writes nothing.
func (f *service) look(ctx context.Context) error {
	var found []pending
	err := f.each(ctx, func(e *entry) {
		if e.state == stateUndecided {
			found = append(found, pending{e.record.ID, e.record.Custodian, e.def.ID})
		}
	})
	if err == nil && !slices.Equal(found, *f.undecided.Swap(&found)) {
		f.app.Node.Publish([]ledger.Event{{Kind: records.KindCounty}})
	}
	return err
}

// settle takes decided matters off the undecided ones. A review has many decisions, and a look after each would read all old matters.
func (f *service) settle(decided map[envelope.RecordID]bool) {
	for {
		old := f.undecided.Load()
		left := slices.DeleteFunc(slices.Clone(*old), func(p pending) bool { return decided[p.id] })
		if len(left) == len(*old) {
			return
		}
		if f.undecided.CompareAndSwap(old, &left) {
			f.app.Node.Publish([]ledger.Event{{Kind: records.KindCounty}})
			return
		}
	}
}

// leads reports whether the viewer has a role that erases matters of a kind at a tenant.
func leads(v *view.Viewer, def *domain.Definition, tenant string) bool {
	step := policy.EraseStep(def)
	return step != nil && slices.ContainsFunc(v.Caller.Grants, func(g domain.Grant) bool {
		return slices.Contains(step.Roles, g.Role) && v.Policy.TenantOf(g.Organisation) == tenant
	})
}

func found(v *view.Viewer, e *entry) lookup.Found {
	return v.See(e.def, e.record)
}

// inboxRows has one row while the viewer can decide on a matter of this year's proposal.
func (f *service) inboxRows(_ context.Context, v *view.Viewer) ([]view.InboxRow, error) {
	year := yearOf(v.Now)
	for _, waits := range *f.undecided.Load() {
		if def, _, known := v.Policy.Kind(waits.kind); !known || !leads(v, def, waits.tenant) {
			continue
		}
		r, err := f.app.Records.Record(waits.id)
		if err != nil {
			return nil, err
		}
		if e := entryOf(v.Policy, r, year); e != nil && e.state == stateUndecided && v.Policy.Erases(v.Caller, e.def, r) {
			return []view.InboxRow{{
				Key: fmt.Sprint("retention/", year), Group: view.GroupOther, Tag: v.Say("保管期满", "Retention"), Page: "retention",
				Title:    fmt.Sprintf(v.Say("%d 年度到期档案鉴定", "Retention review of %d"), year),
				Progress: v.Say("等待鉴定", "To be checked"), Action: view.InboxAction{Title: v.Say("鉴定", "Check")},
			}}, nil
		}
	}
	return nil, nil
}
