package view

import (
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"log/slog"
	"slices"
	"strconv"
	"sync"
	"time"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/audit"
	"github.com/fengqiao/fengqiao/node/internal/core/facts"
	"github.com/fengqiao/fengqiao/node/internal/core/lookup"
	"github.com/fengqiao/fengqiao/node/internal/core/policy"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/core/status"
	"github.com/fengqiao/fengqiao/node/internal/lib/errs"
)

// Opening a matter leaves one audit entry per person, matter and day. An inquiry into an emergency also asks which change a
// person had before them. The audit entry names the first one, and each newer one that they see that day is stored as a fact.

const (
	actionOpened = "open_matter"
	detailNewest = "newest"
)

// Opening is a matter on somebody's screen.
type Opening struct {
	At     int64
	User   envelope.RecordID
	Newest int64 // when the newest change that they saw was written
}

// sighting is the stored form of an Opening that has no audit entry of its own.
type sighting struct {
	At     int64  `json:"at"`
	User   string `json:"user"`
	Record string `json:"record"`
	Newest int64  `json:"newest"`
}

// readings is what the box remembers of who has seen what.
type readings struct {
	receipts  *facts.Set
	sightings *facts.Set

	openedMu    sync.Mutex
	openedDay   string
	openedToday map[openedBy]opened // read from the audit log once a day and after a restart

	openers  sync.Map // the step that named the accused → who had opened the complaint
	searches recentSearches
	revealed revealPace
	refusals refusalQuota
	untraced bool // Only the benchmark that measures the audit's cost sets it.
}

type openedBy struct{ user, record string }

type opened struct {
	newest int64
	inFull bool // as a conversation, whose entry also stands for the full values on it
}

func newestChange(r *domain.Record) (at int64) {
	for _, e := range slices.Concat(r.Steps, r.Appended) {
		at = max(at, e.At)
	}
	return at
}

func startOfDay(ms int64) time.Time {
	y, m, d := time.UnixMilli(ms).In(records.Local).Date()
	return time.Date(y, m, d, 0, 0, 0, 0, records.Local)
}

// turnDay makes openedToday that of the given day. The caller holds openedMu.
func (b *Views) turnDay(now int64) {
	if b.openedDay == records.DayOf(now) {
		return
	}
	from := startOfDay(now).UnixMilli()
	log, err := b.Ledger.Storage.Audit.Read(audit.Filter{Action: actionOpened, From: from, To: from + records.Day.Milliseconds(), Soon: true})
	if err != nil { // A damaged log must not close every matter. An opening may then be entered twice.
		slog.Warn("reading today's openings from the audit log", "error", err)
	}
	b.openedDay, b.openedToday = records.DayOf(now), map[openedBy]opened{}
	for _, e := range log {
		newest, _ := strconv.ParseInt(e.Details[detailNewest], 10, 64) // Only an emergency's entry has it.
		b.openedToday[openedBy{e.Actor, e.Object}] = opened{newest: newest}
	}
}

// noteOpened reports whether the audit log has today's opening. On a full disk it does not, and the matter is read all the same.
func (v *Viewer) noteOpened(f lookup.Found) (noted bool, err error) {
	if v.Box.untraced || v.Caller.Away || v.Caller.User.IsZero() || !policy.IsMatter(f.Def) && !status.Runs(f.Def, f.Record) {
		return false, nil
	}
	newest := int64(0)
	if f.Sight >= domain.SightText && status.Runs(f.Def, f.Record) {
		newest = newestChange(f.Record)
	}
	newer, err := v.enterOpening(f, newest)
	noted = err == nil
	if newer {
		err = v.noteSighting(f, newest)
	}
	if errors.Is(err, errs.ErrFull) {
		return noted, nil
	}
	return noted, err
}

// enterOpening writes the day's audit entry if there is none. Otherwise it reports whether the viewer now sees a newer change.
func (v *Viewer) enterOpening(f lookup.Found, newest int64) (newer bool, err error) {
	b, key := v.Box, openedBy{v.Caller.User.String(), f.Record.ID.String()}
	b.openedMu.Lock()
	defer b.openedMu.Unlock()
	b.turnDay(v.Now)
	before, entered := b.openedToday[key]
	if !entered {
		entry := audit.Entry{Action: actionOpened, ObjectKind: f.Def.ID, Object: key.record, Result: "ok"}
		if newest > 0 {
			entry.Details = map[string]string{detailNewest: records.Itoa(newest)}
		}
		if err := b.Ledger.AuditRead(v.Caller, entry); err != nil {
			return false, err
		}
	}
	b.openedToday[key] = opened{newest: max(newest, before.newest), inFull: before.inFull || v.conversation}
	return entered && newest > before.newest, nil
}

// openedInFull reports whether today's audit entry already stands for the full values that the viewer reads on a matter.
func (v *Viewer) openedInFull(r *domain.Record) bool {
	v.Box.openedMu.Lock()
	defer v.Box.openedMu.Unlock()
	return v.Box.openedDay == records.DayOf(v.Now) && v.Box.openedToday[openedBy{v.Caller.User.String(), r.ID.String()}].inFull
}

func (v *Viewer) noteSighting(f lookup.Found, newest int64) error {
	s := sighting{At: v.Now, User: v.Caller.User.String(), Record: f.Record.ID.String(), Newest: newest}
	tenant, key := v.Policy.TenantOfCaller(v.Caller), fmt.Sprintf("%s/%s/%s/%d", records.DayOf(s.At), s.Record, s.User, newest)
	if known, err := v.Box.sightings.Get(tenant, key, nil); known || err != nil || !v.Box.sightings.Writable(tenant) {
		return err
	}
	return v.Box.sightings.Put(context.Background(), tenant, key, s)
}

// Openings lists by emergency who had it open between two times, the earliest first.
func (b *Views) Openings(ctx context.Context, from, to int64) (map[string][]Opening, error) {
	all, err := b.sightingsBetween(ctx, from, to)
	if err != nil {
		return nil, err
	}
	log, err := b.Ledger.Storage.Audit.Read(audit.Filter{Action: actionOpened, From: from, To: to, Soon: true})
	if err != nil {
		return nil, err
	}
	for _, e := range slices.Backward(log) {
		if e.Details[detailNewest] == "" {
			continue
		}
		newest, err := strconv.ParseInt(e.Details[detailNewest], 10, 64)
		if err != nil {
			return nil, err
		}
		all = append(all, sighting{At: e.At, User: e.Actor, Record: e.Object, Newest: newest})
	}
	slices.SortStableFunc(all, func(x, y sighting) int { return cmp.Or(cmp.Compare(x.At, y.At), cmp.Compare(x.Newest, y.Newest)) })
	out := map[string][]Opening{}
	for _, s := range all {
		user, err := envelope.ParseRecordID(s.User)
		if err != nil {
			return nil, err
		}
		out[s.Record] = append(out[s.Record], Opening{At: s.At, User: user, Newest: s.Newest})
	}
	return out, nil
}

func (b *Views) sightingsBetween(ctx context.Context, from, to int64) (out []sighting, err error) {
	for _, tenant := range b.Ledger.Policy.Load().SeatsOf(b.Ledger.ID.Origin(), b.Ledger.Organisation()) {
		for day := startOfDay(from); day.UnixMilli() < to; day = day.AddDate(0, 0, 1) {
			rows, err := b.sightings.Scan(tenant, records.DayOf(day.UnixMilli())+"/")
			if err = cmp.Or(err, ctx.Err()); err != nil {
				return nil, err
			}
			for _, row := range rows {
				var s sighting
				if err := json.Unmarshal(row.Value, &s); err != nil {
					return nil, err
				}
				if from <= s.At && s.At < to {
					out = append(out, s)
				}
			}
		}
	}
	return out, nil
}
