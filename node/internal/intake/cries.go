package intake

import (
	"cmp"
	"context"
	"errors"
	"math"
	"slices"
	"time"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/ledger"
	"github.com/fengqiao/fengqiao/node/internal/lookup"
	"github.com/fengqiao/fengqiao/node/internal/matter"
	"github.com/fengqiao/fengqiao/node/internal/records"
	"github.com/fengqiao/fengqiao/node/internal/view"
)

// This file follows an alarm of danger once it is raised. It rings until somebody acknowledges it, whatever becomes of its matter.

const (
	// keptInSight is how long an acknowledged alarm stays on the workbench if the desk does nothing on its matter.
	keptInSight = 2 * time.Hour
	// keptForOtherDesk replaces it while the desk that has the matter has not heard, as over a cut line.
	keptForOtherDesk = 24 * time.Hour
)

// openCry is an alarm of danger that is not cleared.
type openCry struct {
	alarm *domain.Record
	about *domain.Record // the matter that people work on now, or nil
}

// eachCry visits the open alarms of danger at a tenant's desk. One that fails hides no other.
func (in Intake) eachCry(tenant string, visit func(openCry) error) (failed error) {
	for _, state := range []string{"raised", "acknowledged"} {
		err := in.matters.EachBetween(ledger.AlarmsOf(tenant, state, 1), 0, math.MaxInt64, func(alarm *domain.Record) error {
			if alarm.State == state && records.AlarmReason(alarm) == records.ReasonDanger {
				about, err := in.subjectOf(alarm)
				failed = errors.Join(failed, unlessMissing(err), visit(openCry{alarm, about}))
			}
			return nil
		})
		failed = errors.Join(failed, err)
	}
	return failed
}

func (in Intake) subjectOf(alarm *domain.Record) (*domain.Record, error) {
	if !alarm.Has("source") {
		return nil, nil
	}
	id, err := envelope.ParseRecordID(alarm.Text("source"))
	if err != nil {
		return nil, err
	}
	r, err := in.matters.Record(id)
	if err != nil {
		return nil, err
	}
	lead, err := in.leading(r)
	return cmp.Or(lead, r), err
}

// handled reports whether the alarm is acknowledged and the desk has taken a step on its matter since it rang.
func (c openCry) handled() bool {
	return c.alarm.State == "acknowledged" && c.about != nil && c.alarm.Text("target") == c.alarm.Custodian &&
		slices.ContainsFunc(slices.Concat(c.about.Steps[1:], c.about.Appended), func(e domain.Entry) bool {
			return e.At > c.alarm.CreatedAt && e.Effect != domain.Receipt && slices.Contains(deskRoles, e.Actor.Role)
		})
}

// relayed returns the same cry for the desk that has the matter, and whether that is another desk.
func (c openCry) relayed() (Cry, bool) {
	if c.about == nil {
		return Cry{}, false
	}
	return Cry{Key: c.alarm.ID.String(), Tenant: deskOf(c.about), About: c.about}, deskOf(c.about) != c.alarm.Custodian
}

// relayCries rings here for what another desk heard about a matter of this one.
func (in Intake) relayCries(ctx context.Context) (failed error) {
	for _, tenant := range in.matters.Policy.Load().MemberTenants() {
		failed = errors.Join(failed, in.eachCry(tenant, func(c openCry) error {
			if there, elsewhere := c.relayed(); elsewhere && !c.handled() {
				return in.Ring(ctx, there)
			}
			return nil
		}))
	}
	return failed
}

// endCries clears the acknowledged alarms that have done their work.
func (in Intake) endCries(ctx context.Context, tenant string, now int64) error {
	m := in.matters
	return in.eachCry(tenant, func(c openCry) error {
		if c.alarm.State != "acknowledged" {
			return nil
		}
		kept := keptInSight
		if there, elsewhere := c.relayed(); elsewhere {
			kept = keptForOtherDesk
			if other, err := m.Record(there.id()); unlessMissing(err) != nil {
				return err
			} else if err == nil && other.State != "raised" {
				kept = 0
			}
		}
		if !c.handled() && now < records.LastStep(c.alarm, "acknowledge").At+kept.Milliseconds() {
			return nil
		}
		_, err := m.Step(ctx, m.BoxCallerFor(tenant), c.alarm.ID, "clear", "", matter.Input{Inputs: map[string]any{"reason": "handled"}})
		return err
	})
}

// cryRows puts the matters of such alarms on top of the workbench, also those that are closed or in other hands.
func (in Intake) cryRows(_ context.Context, v *view.Viewer) (rows []view.InboxRow, err error) {
	err = in.eachCry(v.Policy.TenantOfCaller(v.Caller), func(c openCry) error {
		if c.handled() {
			return nil
		}
		row := view.InboxRow{Group: view.GroupEmergency, Pinned: true, Tag: v.Say("可能有人遇险", "Possible danger to life")}
		if there, elsewhere := c.relayed(); elsewhere {
			name := v.Policy.Name(there.Tenant)
			row.Progress = v.Say("事项在"+name+"，请电话告知", name+" has the matter. Telephone them")
		}
		if c.about != nil {
			r, def, err := in.matters.Visible(v.Policy, v.Caller.Subject, c.about.ID)
			if err == nil {
				row.Key, row.Matter = r.ID.String(), &lookup.Found{Record: r, Def: def, Sight: domain.SightOf(v.Policy, v.Caller.Subject, def, r)}
				rows = append(rows, row)
			}
			if err == nil || unlessMissing(err) != nil || row.Progress == "" { // The bar of alarms names the readers of a held matter.
				return unlessMissing(err)
			}
		}
		shown, err := v.Alarm(c.alarm)
		row.Key, row.Title, row.Page = shown.ID, shown.Title, "r/"+shown.ID
		rows = append(rows, row)
		return err
	})
	return rows, err
}
