package sensors

import (
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"maps"
	"slices"
	"strconv"
	"strings"
	"sync"
	"time"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/app"
	"github.com/fengqiao/fengqiao/node/internal/core/facts"
	"github.com/fengqiao/fengqiao/node/internal/core/intake"
	"github.com/fengqiao/fengqiao/node/internal/core/jobs"
	"github.com/fengqiao/fengqiao/node/internal/core/ledger"
	"github.com/fengqiao/fengqiao/node/internal/core/matter"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/core/view"
	"github.com/fengqiao/fengqiao/node/internal/lib/errs"
	"github.com/fengqiao/fengqiao/node/internal/lib/warning"
	"github.com/fengqiao/fengqiao/node/internal/model/incident"
	"github.com/fengqiao/fengqiao/node/internal/model/integration"
)

// storms keeps the states of warnings, and makes events and alarms follow them. See package warning.
type storms struct {
	app          *app.App
	integrations *integration.Service
	states       *facts.Set // a warning.State for each hazard and gauge
	known        *facts.Set // a knownWarning for each message and event
	levels       *facts.Set // a heldLevel for each gauge

	mu      sync.Mutex           // held while a state changes
	adopted map[string]time.Time // when all stored warnings of a tenant last had a state
}

func newStorms(a *app.App, reg *app.Registry, integrations *integration.Service) *storms {
	b := &storms{app: a, integrations: integrations, adopted: map[string]time.Time{}, states: reg.Facts("warning_states", nil),
		known: reg.Facts("weather_warnings", nil), levels: reg.Facts("sensor_levels", nil)}
	incident.Warnings.Provide(reg, b.inForce)
	incident.WarningOf.Provide(reg, b.ofEvent)
	reg.RowSection(b.markOutdatedNotice)
	reg.Kind(records.KindWarning, view.KindRules{OnWall: true})
	reg.OnDeadlineCheck(b.expire)
	reg.Consumer(jobs.Consumer{Name: "warnings.follow", Kinds: []string{records.KindEvent},
		Scope: a.Intake.SeatScope, Rescan: b.eachOpenEvent, Handle: b.followChanged})
	return b
}

// storm is the state of one hazard or gauge in one tenant.
type storm struct {
	warning.State
	tenant, key string
	stored      warning.State // as it was read
	now         int64
}

const gaugePrefix = "gauge/"

func (w *storm) isGauge() bool { return strings.HasPrefix(w.key, gaugePrefix) }

// knownWarning is the stored fact that a message, or an event, belongs to a storm. A stored one may have only the first two fields.
type knownWarning struct {
	Event  string `json:"event"`
	Plan   string `json:"plan,omitempty"`
	Storm  string `json:"storm,omitempty"`
	Chain  string `json:"chain,omitempty"`
	Digest string `json:"digest,omitempty"` // of the message, since some issuers use an identifier again
	Lifted int64  `json:"lifted,omitempty"` // when its cancellation was sent, if that arrived first
}

func (b *storms) load(tenant, key string) (*storm, error) {
	w := &storm{tenant: tenant, key: key, now: b.integrations.Now().UnixMilli()}
	_, err := b.states.Get(tenant, key, &w.State)
	w.stored = w.State
	return w, err
}

func (b *storms) all(tenant string) (all []*storm, err error) {
	rows, err := b.states.Scan(tenant, "")
	for _, row := range rows {
		w := &storm{tenant: tenant, key: row.Key, now: b.integrations.Now().UnixMilli()}
		err = errors.Join(err, json.Unmarshal(row.Value, &w.State))
		w.stored = w.State
		all = append(all, w)
	}
	return all, err
}

// store keeps a state and has open pages read it.
func (b *storms) store(ctx context.Context, w *storm) error {
	err := b.states.Put(ctx, w.tenant, w.key, w.State)
	b.app.Node.Publish([]ledger.Event{{Kind: records.KindWarning}})
	return err
}

func (w *storm) add(event envelope.RecordID) {
	if id := event.String(); !slices.Contains(w.Events, id) {
		w.Events = append(slices.Clone(w.Events[max(0, len(w.Events)-recentEvents):]), id)
	}
}

// join makes an event part of a storm, and lets its page find the storm.
func (b *storms) join(ctx context.Context, w *storm, event envelope.RecordID) error {
	w.add(event)
	id := event.String()
	current, _ := w.Current(w.now)
	return b.known.Put(ctx, w.tenant, id, knownWarning{Event: id, Plan: current.Plan, Storm: w.key})
}

// find returns the record with an id in its text form, or nil.
func (b *storms) find(id string) (*domain.Record, error) {
	parsed, err := envelope.ParseRecordID(id)
	if err != nil {
		return nil, err
	}
	return b.integrations.Find(parsed)
}

// handling says in which matters some events are dealt with, after merges and handovers.
type handling struct {
	own       *domain.Record // the newest that runs at the tenant's own desk
	elsewhere []*domain.Record
	last      *domain.Record // the newest, even if it has ended
}

func (h handling) running() *domain.Record {
	if h.own == nil && len(h.elsewhere) > 0 {
		return h.elsewhere[0]
	}
	return h.own
}

func (h handling) present() *domain.Record { return cmp.Or(h.running(), h.last) }

func (b *storms) handlingOf(tenant string, events []string) (h handling, err error) {
	for _, id := range slices.Backward(events) {
		r, err := b.find(id)
		if r != nil {
			r, err = b.integrations.Leading(r)
		}
		switch {
		case err != nil:
			return h, err
		case r == nil || r.Erased || b.accuses(r):
			continue
		case b.integrations.Done(r):
		case r.Custodian == tenant:
			h.own = cmp.Or(h.own, r)
		case !slices.ContainsFunc(h.elsewhere, func(other *domain.Record) bool { return other.ID == r.ID }):
			h.elsewhere = append(h.elsewhere, r)
		}
		h.last = cmp.Or(h.last, r)
	}
	return h, nil
}

// accuses reports whether a matter has become an accusation. The desk hears no alarm about those, so a rise needs another event.
func (b *storms) accuses(r *domain.Record) bool {
	def, known := b.app.Node.Policy().Definition(r.Definition)
	return known && domain.Accuses(def, r)
}

// rise is a message or reading that rings.
type rise struct {
	intake.Escalation
	quiet  bool
	reason string        // of the alarm for a new event that is no emergency
	event  intake.Report // entered if the desk has no running event
	// joins keeps it from opening an event: the desk ended the last one while something as grave was in force.
	joins bool
}

func urgencyOfBulletin(b warning.Bulletin) string {
	if b.Quiet {
		return "normal"
	}
	return urgencies[warning.Rank(b.Level)]
}

// levelCode is a level as the field warning holds it.
func levelCode(level int) string {
	if level == 0 || level == plainAlarm {
		return ""
	}
	return strconv.Itoa(level)
}

// announce brings a changed state to its events, rings if it rose, and stores it. The state is stored last, so a message that is
// repeated after a crash still counts as a rise. Words that cannot be written keep nothing from ringing.
func (b *storms) announce(ctx context.Context, w *storm, rose *rise) (present *domain.Record, opened bool, err error) {
	untold := b.tell(ctx, w)
	h, err := b.handlingOf(w.tenant, w.Events)
	if present = h.present(); err == nil && rose != nil {
		present, opened, err = b.ring(ctx, w.tenant, h, *rose)
	}
	if err == nil && opened {
		err = b.join(ctx, w, present.ID)
	}
	if err == nil && !errors.Is(untold, errs.ErrStale) { // A job that met a change runs again.
		err = b.store(ctx, w)
	}
	return present, opened, errors.Join(untold, err)
}

// ring tells every desk that has one of the events. If all were handed over or ended, the tenant's own desk gets a new one:
// it has to warn and move its people, also with its line cut.
func (b *storms) ring(ctx context.Context, tenant string, h handling, rose rise) (own *domain.Record, opened bool, err error) {
	box := b.app.Commands.SystemCaller(tenant)
	if own = h.own; own == nil && rose.joins {
		own = h.last
	}
	alarm := matter.Alarm{Reason: rose.reason, Level: 2, Clock: rose.Cause, For: tenant}
	if opened = own == nil; opened {
		if own, err = b.enter(ctx, tenant, rose); err != nil {
			return nil, false, err
		}
	}
	switch alarm.Record = own.ID; {
	case rose.quiet:
		alarm.Level = matter.LowestLevel
		return own, opened, b.app.Commands.RaiseAlarm(ctx, alarm)
	case own == h.own:
		err = b.app.Intake.Escalate(ctx, box, own, rose.Escalation)
	case opened && (records.IsEmergency(own) || rose.reason == ""): // An emergency rings by itself.
	default:
		if rose.Urgency == records.UrgencyEmergency {
			alarm.Level = 1
		}
		err = b.app.Commands.RaiseAlarm(ctx, alarm)
	}
	rose.RangHere = true
	for _, r := range h.elsewhere {
		err = errors.Join(err, b.app.Intake.Escalate(ctx, box, r, rose.Escalation))
	}
	return own, opened, err
}

// enter writes the event of a rise, unless a try that was cut off has done so.
func (b *storms) enter(ctx context.Context, tenant string, rose rise) (*domain.Record, error) {
	report := rose.event
	if r, err := b.integrations.Find(report.ID); r != nil || err != nil {
		return r, err
	}
	report.Kind, report.Step = records.KindEvent, integration.StepTakeIn
	maps.Copy(report.Fields, map[string]any{"type": "07", "line": "hazard", "source": records.SourceSensor, "scale": "01",
		"urgency": rose.Urgency})
	if rose.Warning != "" && report.Fields[fieldWarning] == nil {
		report.Fields[fieldWarning] = rose.Warning
	}
	return b.app.Intake.TakeIn(ctx, b.app.Commands.SystemCaller(tenant), report)
}

// expire ends the bulletins whose time is up, and those of gauges that are no longer in use.
func (b *storms) expire(ctx context.Context, tenant string, _ int64) error {
	b.mu.Lock()
	defer b.mu.Unlock()
	var failed error
	all, err := b.all(tenant)
	for _, w := range all {
		ended := w.Expire(w.now)
		if current, inForce := w.Current(w.now); inForce && w.isGauge() {
			entry, err := b.find(current.Issuer)
			failed = errors.Join(failed, err)
			ended = entry != nil && entry.State != "active" && w.End(current.Chain, warning.Expired, 0, w.now)
		}
		if ended {
			_, _, err := b.announce(ctx, w, nil)
			failed = errors.Join(failed, err)
		}
	}
	return errors.Join(failed, err)
}
