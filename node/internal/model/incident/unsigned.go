package incident

import (
	"context"
	"errors"
	"slices"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/api"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/lookup"
	"github.com/fengqiao/fengqiao/node/internal/core/matter"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/lib/errs"
)

// A unit that does not sign for its task of a response rings at the desk, one
// alarm for each unit, until it signs or has no open task any more.

// unsignedAlarm is the nth over one unit: it may be silent again over a later task.
func unsignedAlarm(r *domain.Record, unit string, nth int64) matter.Alarm {
	return matter.Alarm{Reason: records.ReasonUnsigned, Level: 1, Record: r.ID, Clock: unit, Round: nth, Target: unit, For: r.Custodian}
}

// lastUnsigned is the newest alarm over a unit, nil where there was none, and
// the one that would come next.
func (b Model) lastUnsigned(r *domain.Record, unit string) (*domain.Record, matter.Alarm, error) {
	var last *domain.Record
	for nth := int64(0); ; nth++ {
		next := unsignedAlarm(r, unit, nth)
		ring, err := b.app.Records.Record(next.ID())
		if errors.Is(err, errs.ErrNotFound) {
			return last, next, nil
		}
		if err != nil {
			return nil, next, err
		}
		last = ring
	}
}

func unitsAsked(r *domain.Record) (units []string) {
	for _, t := range domain.ResponseTasks(r) {
		for _, u := range t.Units {
			if u != r.Custodian && !slices.Contains(units, u) {
				units = append(units, u)
			}
		}
	}
	return units
}

// RingUnsigned raises the alarms over the running responses of a tenant.
func (b Model) RingUnsigned(ctx context.Context, custodian string, now int64) error {
	hits, err := b.app.Records.Index(records.KeyOf("s", custodian, records.KindIncident, "active"))
	if err != nil {
		return err
	}
	var failed error
	for _, h := range hits {
		r, err := b.app.Records.Record(h.ID)
		if err != nil {
			failed = errors.Join(failed, err)
			continue
		}
		for _, unit := range unitsAsked(r) {
			failed = errors.Join(failed, b.ringUnsigned(ctx, r, unit, now))
		}
	}
	return failed
}

func (b Model) ringUnsigned(ctx context.Context, r *domain.Record, unit string, now int64) error {
	silent := domain.Unsigned(b.app.Node.Policy(), r, unit)
	if len(silent) == 0 {
		return nil
	}
	last, next, err := b.lastUnsigned(r, unit)
	if err != nil || last != nil && last.State != "cleared" {
		return err
	}
	if !slices.ContainsFunc(silent, func(t domain.ResponseTask) bool {
		since := domain.AskedSince(r, t)
		return now >= since+matter.AlarmRest.Milliseconds() && (last == nil || since > last.ChangedAt) // who cleared it knew of the others
	}) {
		return nil
	}
	return b.app.Commands.RaiseAlarm(ctx, next)
}

// unsignedCause repeats the alarm until its unit signs. Whoever acknowledged that of a unit where nobody attends has telephoned it.
func (b Model) unsignedCause(a matter.OpenAlarm) (matter.Cause, error) {
	switch p, unit := b.app.Node.Policy(), a.Alarm.Text("target"); {
	case a.Closed():
		return matter.CauseGone, nil
	case len(domain.Unsigned(p, a.Matter, unit)) == 0:
		return matter.CauseHandled, nil
	case p.TenantOf(unit) == a.Alarm.Custodian && !p.Peopled(unit):
		return matter.CauseWaits, nil
	}
	return matter.CauseUnattended, nil
}

// unsignedIDs are the newest alarms over the units of a response.
func (b Model) unsignedIDs(def *domain.Definition, r *domain.Record) (ids []envelope.RecordID, err error) {
	if !domain.IsResponse(def) {
		return nil, nil
	}
	for _, unit := range unitsAsked(r) {
		last, _, err := b.lastUnsigned(r, unit)
		if err != nil {
			return nil, err
		}
		if last != nil {
			ids = append(ids, last.ID)
		}
	}
	return ids, nil
}

// nameUnit says which unit has not signed for what, and whom to call there.
func (v *Viewer) nameUnit(a *api.Alarm, f lookup.Found, unit string) error {
	a.Unit = v.view.Policy.Name(unit)
	if near := v.view.Contacts(unit); len(near) > 0 {
		a.Phone = near[0].Phone
	}
	if silent := domain.Unsigned(v.view.Policy, f.Record, unit); len(silent) > 0 && f.Sight >= domain.SightText {
		text := textsOf{v: v, f: f}
		a.Task = v.tasksNamed(&text, silent[0].N, len(silent))
		return text.err
	}
	return nil
}
