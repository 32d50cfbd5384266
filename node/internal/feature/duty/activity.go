package duty

import (
	"context"
	"errors"
	"math"
	"slices"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/ledger"
	"github.com/fengqiao/fengqiao/node/internal/core/lookup"
	"github.com/fengqiao/fengqiao/node/internal/core/policy"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/core/status"
	"github.com/fengqiao/fengqiao/node/internal/lib/errs"
)

// These indexes let a page read only the period that it asks about. All are by custodian and kind, the newest first.
const (
	activeIndex = "da" // once for each day on which something happened, under that day's last moment
	saidIndex   = "dn" // under the last moment that has a note
	graveIndex  = "dg" // emergencies and responses, by their end
)

// besideMatters are the other kinds of which a timeline tells.
var besideMatters = []string{records.KindDutyLog, records.KindAlarm, records.KindShift}

func indexActivity(d *ledger.Deriver, _ *policy.Policy, _ string) {
	r := d.R
	if !policy.IsMatter(d.Def) && !slices.Contains(besideMatters, d.Def.ID) {
		return
	}
	lastOfDay, lastSaid := map[int64]int64{}, int64(0)
	for e := range r.Entries {
		if at := records.Happened(*e); !slices.Contains(untold, e.Effect) {
			lastOfDay[endOfDay(at)] = max(lastOfDay[endOfDay(at)], at)
			if mayHaveNote(r, e) {
				lastSaid = max(lastSaid, at)
			}
		}
	}
	for _, at := range lastOfDay {
		d.Key(records.KeyOf(activeIndex, r.Custodian, d.Def.ID), math.MaxInt64-at)
	}
	if lastSaid > 0 {
		d.Key(records.KeyOf(saidIndex, r.Custodian, d.Def.ID), math.MaxInt64-lastSaid)
	}
	if isGrave(r) && r.Import == "" {
		d.Key(records.KeyOf(graveIndex, r.Custodian, d.Def.ID), math.MaxInt64-endOf(d.Def, r))
	}
}

// mayHaveNote is false only for an entry that shows no text to anybody.
func mayHaveNote(r *domain.Record, e *domain.Entry) bool {
	return len(e.Sealed) > 0 || e.Withdrawn || len(r.Late) > 0
}

// endOfDay returns the last millisecond of a day in UTC. Any fixed division of time would do.
func endOfDay(at int64) int64 { return at - at%day.Milliseconds() + day.Milliseconds() - 1 }

func isGrave(r *domain.Record) bool {
	return r.Definition.ID == records.KindIncident || records.IsEmergency(r)
}

// endOf returns when a record was closed, or the end of time.
func endOf(def *domain.Definition, r *domain.Record) int64 {
	if ended := status.ClosedAt(def, r); ended != 0 {
		return ended
	}
	return math.MaxInt64
}

// eachListed visits, once each, the viewer's records that an index has between two times, both included.
// While an upgrade still derives the indexes, it goes by the last change instead, so visit must check the times itself.
func (v *viewer) eachListed(ctx context.Context, index string, kinds []string, from, to int64, visit func(lookup.Found) error) error {
	if !v.app.Records.ListsAreCurrent() {
		if index == graveIndex { // It may run without any change.
			from = 0
		}
		index, to = "c", math.MaxInt64
	}
	newest, oldest := math.MaxInt64-to, math.MaxInt64-max(from, 1)
	tenant, seen := v.view.Policy.HomeOf(v.view.Caller, v.app.Node.Organisation()), map[envelope.RecordID]bool{}
	for _, kind := range kinds {
		err := v.app.Records.Each(records.KeyOf(index, tenant, kind), newest, oldest+1, func(r *domain.Record) error {
			if seen[r.ID] || ctx.Err() != nil {
				return ctx.Err()
			}
			seen[r.ID] = true
			f, err := v.view.Read(r.ID)
			if errors.Is(err, errs.ErrNotFound) {
				return nil
			}
			if err != nil {
				return err
			}
			return visit(f)
		})
		if err != nil {
			return err
		}
	}
	return nil
}
