// Package citizens brings in what people send through the window for the public,
// tells them how far it got, and shows there what the office published. The box
// dials the window; nothing dials the box.
package citizens

import (
	"errors"
	"maps"
	"slices"
	"sync"
	"sync/atomic"
	"time"

	"golang.org/x/time/rate"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/app"
	"github.com/fengqiao/fengqiao/node/internal/core/countywide"
	"github.com/fengqiao/fengqiao/node/internal/core/facts"
	"github.com/fengqiao/fengqiao/node/internal/core/jobs"
	"github.com/fengqiao/fengqiao/node/internal/core/ledger"
	"github.com/fengqiao/fengqiao/node/internal/core/matter"
	"github.com/fengqiao/fengqiao/node/internal/core/policy"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/core/route"
	"github.com/fengqiao/fengqiao/node/internal/core/store"
	"github.com/fengqiao/fengqiao/node/internal/core/view"
	"github.com/fengqiao/fengqiao/node/internal/model/rounds"
	"github.com/fengqiao/fengqiao/node/internal/model/task"
)

// Citizens is the box's side of the window.
type Citizens struct {
	app     *app.App
	portal  app.Destination
	paired  chan struct{} // another window, or none
	touched chan struct{} // something that is shown there changed
	detour  detour
	county  *countywide.Setting // the county's window
	noticed atomic.Bool         // enterprises have another notice, or another plan
	stick   sync.Mutex          // one is read at a time
	texts   *notifier           // set before the box opens
	links   *linkTexts          // set before the box opens
	asking  *facts.Set          // the records that have a question to a notable

	mu     sync.Mutex
	lines  map[string]*line               // by organisation
	stale  map[envelope.RecordID]struct{} // matters whose answer is to be put
	chains map[string]*chain              // by organisation
}

const (
	fetchEvery   = 5 * time.Second // after a line that was down
	tellEvery    = 10 * time.Second
	retryEvery   = 5 * time.Second
	releaseEvery = 5 * time.Second
)

// New registers the feature.
func New(a *app.App, reg *app.Registry) *Citizens {
	b := &Citizens{app: a, paired: make(chan struct{}, 1), touched: make(chan struct{}, 1), lines: map[string]*line{},
		detour: detour{logged: rate.Sometimes{Interval: logEvery}},
		stale:  map[envelope.RecordID]struct{}{}, chains: map[string]*chain{}}
	reg.Routes(b.routes()...)
	b.county = reg.CountyWide(b.countyWindow())
	reg.StepHook(app.StepHook{Validate: anotherApproves, Companions: b.asksApproval})
	reg.StepHook(app.StepHook{Compute: recordTick, Validate: b.reasonToClose})
	reg.StepHook(app.StepHook{Compute: b.greenChannel})
	b.asking = reg.Facts("notable_questions", nil)
	reg.StepHook(app.StepHook{Validate: oneNotable})
	reg.StepHook(app.StepHook{Companions: b.addReceipt, Validate: staysFollowed})
	reg.RecordSection(b.addPortal)
	reg.RecordSection(b.addCitizen)
	reg.RecordSection(showInformed)
	reg.Inbox(view.InboxSource{ID: "citizens", Title: domain.Text{ZH: "答复群众", EN: "Answers to citizens"}, Who: route.Desk.Who,
		Read: b.inboxRows})
	reg.Copies(matter.Copy{Kinds: []string{kindNotice}, Outside: b.wasPublic})
	b.portal = reg.Copies(matter.Copy{Outside: b.receiptStands})
	reg.Index(ledger.Lists{Part: "citizens", Version: 2, Of: followed, Feeds: concernsPortal})
	reg.Index(ledger.Lists{Part: "citizens.pending", Version: 2, Of: indexPending, Feeds: mayBePending})
	reg.Index(ledger.Lists{Part: "citizens.tasks", Version: 2, Of: indexTasks, Feeds: hasTaskPages})
	task.Links.Provide(reg, b.linkOfTask)
	reg.Receivers(b.receivers)
	reg.OnCommit(b.changed)
	reg.Health(b.check)
	reg.Job(
		jobs.Job{Name: "portal.fetch", Every: fetchEvery, Wake: b.paired, Run: b.fetch, Unchecked: true},
		jobs.Job{Name: "portal.publish", Every: tellEvery, Wake: b.touched, Run: b.tell},
		jobs.Job{Name: "portal.pending", Every: retryEvery, Run: b.retryPending},
		jobs.Job{Name: "portal.release", Every: releaseEvery, Run: b.releaseAll},
	)
	reg.Consumer(jobs.Consumer{Name: "portal.additions",
		Kinds: append([]string{records.KindEvent, records.KindPetition}, applicationKinds...),
		Scope: b.app.Intake.SeatScope, Rescan: b.rescanFollowed, Handle: b.handleAdditions})
	return b
}

// Fields of a matter that a citizen follows.
const (
	fieldFollowed = "followed"
	fieldReceipt  = "receipt"
	fieldContent  = "content"
	fieldResult   = "result"
)

func isFollowed(r *domain.Record) bool {
	on, _ := r.Open[fieldFollowed].(bool)
	return on || r.Definition.ID == kindSite && r.Has(fieldReceipt)
}

// concernsPortal reports whether the portal must hear of a record's changes. It must hear of every erasure of a matter with a
// receipt, since earlier releases let a program clear the mark while the page stayed.
func concernsPortal(r *domain.Record) bool {
	return isFollowed(r) || r.Erased && r.Definition.ID != kindSite && (hadReceipt(r) || hasTaskPages(r))
}

// followed lists such matters under their tenant, by their last change. An erased one is listed under all who may have its page.
// Enterprises have a list of their own, since their notices change without them.
func followed(d *ledger.Deriver, p *policy.Policy, _ string) {
	switch {
	case !concernsPortal(d.R):
	case d.R.Definition.ID == kindSite:
		d.Key(records.KeyOf("fs", d.R.Custodian), d.R.CreatedAt)
	case d.R.Erased:
		for _, tenant := range publishersOf(p, d.R) {
			d.Key(records.KeyOf("fw", tenant), d.R.ChangedAt)
		}
	default:
		d.Key(records.KeyOf("fw", d.R.Custodian), d.R.ChangedAt)
	}
}

// changed notes what the window shows otherwise from now on.
func (b *Citizens) changed(rows []store.Row) {
	b.mu.Lock()
	defer b.mu.Unlock()
	some := false
	for _, row := range rows {
		r := row.Record
		for _, child := range r.Children { // who reported those follows this one
			b.stale[child] = struct{}{}
			some = true
		}
		if origin, relation := records.Origin(r); slices.Contains(onReceiptOfOrigin, relation) {
			b.stale[origin] = struct{}{}
		}
		some = b.markTasks(r) || some
		if asksNotable(r) {
			b.stale[r.ID], some = struct{}{}, true
		}
		switch {
		case concernsPortal(r), r.Erased && r.Definition.ID == kindSite:
			b.stale[r.ID] = struct{}{}
		case r.Definition.ID == records.KindIncident: // Its notices end with it.
		case r.Definition.ID == rounds.KindPlan:
			b.noticed.Store(true)
		case r.Definition.ID == kindHazard && r.Has(fieldInspected):
			if site, err := envelope.ParseRecordID(r.Text(fieldInspected)); err == nil {
				b.stale[site] = struct{}{}
			}
		case slices.Contains(shown, r.Definition.ID):
			if len(r.List(fieldSites)) > 0 || r.Has(fieldFirm) {
				b.noticed.Store(true)
			}
			for _, l := range b.lines {
				l.shown = ""
			}
		default:
			continue
		}
		some = true
	}
	if some {
		ledger.Signal(b.touched)
	}
}

// onReceiptOfOrigin are the relations of matters whose progress is read with the receipt of the one that they came from.
var onReceiptOfOrigin = []string{records.RelationAddition, records.RelationConvertedFrom, records.RelationSplitFrom}

// shown are the kinds that make up what an organisation shows.
var shown = []string{records.KindOrganisation, kindNotice, kindCovenant, kindService}

// line is what the box knows of one organisation's window.
type line struct {
	mu     sync.Mutex
	at     pairing
	shown  string // hash of the site that stands there
	heard  int64  // Unix ms of its last answer
	fault  error
	logged rate.Sometimes
	ahead  time.Duration // its clock
	opened bool          // all answers were looked through since the start
	day    string        // on which enterprises were last told

	tasks      map[envelope.RecordID]struct{} // matters whose task pages are to be put; under Citizens.mu, as are the next two
	openTasks  map[envelope.RecordID]bool     // open matters that have had such a page
	lacksTasks bool                           // it is too old to show them

	start      string                     // of the window, as it last said
	retell     bool                       // it started anew, perhaps from an older disk
	erased     []envelope.RecordID        // matters whose receipts it still has to delete
	forgotten  map[envelope.RecordID]bool // by erased matter: its receipts are gone, or else another tenant has one
	askedAgain time.Time                  // about those that are not gone
}

// startedAnew notes the start that a window names, and reports whether it is another than before.
func (l *line) startedAnew(start string) bool {
	l.mu.Lock()
	defer l.mu.Unlock()
	anew := l.start != start
	if l.start = start; anew {
		l.retell, l.forgotten = true, nil
	}
	return anew
}

func (l *line) mustRetell() (retell bool) {
	l.mu.Lock()
	defer l.mu.Unlock()
	retell, l.retell = l.retell, false
	return retell
}

func (l *line) note(err error, ahead time.Duration) {
	l.mu.Lock()
	defer l.mu.Unlock()
	if l.fault = err; err == nil {
		l.heard, l.ahead = time.Now().UnixMilli(), ahead
	}
}

// windows gives the lines of the organisations whose seat the box has.
func (b *Citizens) windows() (map[string]*line, error) {
	now := map[string]*line{}
	p := b.app.Node.Policy()
	var failed error
	for _, tenant := range p.SeatsOf(b.app.Node.Origin(), b.app.Node.Organisation()) {
		at, ok, err := b.pairingOf(tenant)
		failed = errors.Join(failed, err)
		if ok && at.address != byStick {
			now[tenant] = &line{at: at, tasks: map[envelope.RecordID]struct{}{}, openTasks: map[envelope.RecordID]bool{},
				logged: rate.Sometimes{Interval: logEvery}}
		}
	}
	b.mu.Lock()
	defer b.mu.Unlock()
	for tenant, l := range now {
		if old := b.lines[tenant]; old != nil && old.at == l.at {
			now[tenant] = old
		}
	}
	b.lines = now
	return maps.Clone(now), failed
}

// now returns the time by the box's clock.
func (b *Citizens) now() time.Time {
	ms, _ := b.app.Node.Now()
	return time.UnixMilli(ms)
}
