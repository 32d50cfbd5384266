package intake

import (
	"cmp"
	"context"
	"errors"
	"time"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/matter"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/core/status"
	"github.com/fengqiao/fengqiao/node/internal/core/view"
)

// This file follows an alarm of danger once it is raised. It rings until somebody acknowledges it, whatever becomes of its matter.

// keptForOtherDesk is how long an acknowledged alarm stays while the desk that has the matter has not heard, as over a cut line.
const keptForOtherDesk = 24 * time.Hour

// openCry is an alarm of danger that is not cleared.
type openCry struct {
	alarm *domain.Record
	about *domain.Record     // the matter that people work on now, or nil
	def   *domain.Definition // of about, or nil
	// passedTo is the matter that got the words of an addition which came before it, or nil.
	passedTo *domain.Record
}

// eachCry visits the open alarms of danger at a tenant's desk. One that fails hides no other.
func (in Intake) eachCry(tenant string, visit func(openCry) error) (failed error) {
	for alarm, err := range in.matters.Lookup.Alarms([]string{tenant}, "", records.RankCry) {
		if err == nil {
			c, unread := in.cryOf(alarm)
			err = errors.Join(unread, visit(c))
		}
		failed = errors.Join(failed, err)
	}
	return failed
}

// cryOf finds the matter of an alarm. Beside an error it returns as much as it could read.
func (in Intake) cryOf(alarm *domain.Record) (c openCry, err error) {
	c.alarm = alarm
	if c.about, err = in.subjectOf(alarm); c.about != nil {
		c.def, _ = in.matters.Ledger.Policy.Load().Definition(c.about.Definition)
	}
	if c.about != nil && err == nil {
		c.passedTo, err = in.passedTo(c.about)
	}
	return c, unlessMissing(err)
}

func (in Intake) subjectOf(alarm *domain.Record) (*domain.Record, error) {
	if !alarm.Has("source") {
		return nil, nil
	}
	id, err := envelope.ParseRecordID(alarm.Text("source"))
	if err != nil {
		return nil, err
	}
	r, err := in.matters.Ledger.Record(id)
	if err != nil {
		return nil, err
	}
	lead, err := in.leading(r)
	return cmp.Or(lead, r), err
}

func (in Intake) passedTo(addition *domain.Record) (*domain.Record, error) {
	if !Joined(addition) {
		return nil, nil
	}
	origin, err := in.addedTo(addition)
	if origin == nil {
		return nil, err
	}
	return in.leading(origin)
}

// handled reports whether the alarm is acknowledged and judged. One that was meant for another desk waits for that desk.
func (c openCry) handled() bool {
	_, elsewhere := c.relayed()
	return c.alarm.State == "acknowledged" && c.judged() && (!elsewhere || c.alarm.Text("target") == c.alarm.Custodian)
}

// relayed returns the same cry for the desk that has the matter, and whether that is another desk.
func (c openCry) relayed() (Cry, bool) {
	if c.about == nil {
		return Cry{}, false
	}
	about := c.about
	if c.passedTo != nil && deskOf(about) == c.alarm.Custodian {
		about = c.passedTo
	}
	return Cry{Key: c.alarm.ID.String(), Tenant: deskOf(about), About: about}, deskOf(about) != c.alarm.Custodian
}

// relayCries rings here for what another desk heard about a matter of this one.
func (in Intake) relayCries(ctx context.Context) (failed error) {
	for _, tenant := range in.matters.Ledger.Policy.Load().MemberTenants() {
		failed = errors.Join(failed, in.eachCry(tenant, func(c openCry) error {
			if there, elsewhere := c.relayed(); elsewhere && !c.handled() {
				return in.Ring(ctx, there)
			}
			return nil
		}))
	}
	return failed
}

// cryCause is the rule of an alarm of danger. Each needs its own acknowledgement, and ends only after that.
func (in Intake) cryCause(a matter.OpenAlarm) (matter.Cause, error) {
	if a.Alarm.State != "acknowledged" {
		return matter.CauseWaits, nil
	}
	c, unread := in.cryOf(a.Alarm)
	switch there, elsewhere := c.relayed(); {
	case c.handled():
		if a.Now-c.about.ChangedAt < matter.UndoWithin.Milliseconds() { // The step may still be undone.
			return matter.CauseWaits, unread
		}
	case elsewhere:
		other, err := in.matters.Ledger.Record(there.id())
		if heard := err == nil && other.State != "raised"; !heard && a.Rested() < keptForOtherDesk {
			return matter.CauseWaits, errors.Join(unread, unlessMissing(err))
		}
	default:
		return matter.CauseUnattended, unread
	}
	return matter.CauseHandled, unread
}

// cryRows puts the matters of such alarms on top of the workbench, also those that are closed or in other hands.
// Emergencies with words of danger follow, as long as they lie at the desk.
func (in Intake) cryRows(_ context.Context, v *view.Viewer) (rows []view.InboxRow, err error) {
	tenant := v.Policy.TenantOfCaller(v.Caller)
	nextRow := func() view.InboxRow {
		return view.InboxRow{Group: view.GroupEmergency, Cry: len(rows) + 1, Pinned: true, Tag: v.Say("可能有人遇险", "Possible danger to life")}
	}
	err = in.eachCry(tenant, func(c openCry) error {
		if c.handled() {
			return nil
		}
		row := nextRow()
		if there, elsewhere := c.relayed(); elsewhere {
			name := v.Policy.Name(there.Tenant)
			row.Progress = v.Say("事项在"+name+"，请电话告知", name+" has the matter. Telephone them")
		}
		if c.about != nil {
			f, err := v.Read(c.about.ID)
			if err == nil {
				row.Key, row.Matter = f.Record.ID.String(), &f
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
	unread := in.EachLifeAtRisk(tenant, func(r *domain.Record) error {
		if r.Holder != tenant {
			return nil
		}
		f, err := v.Read(r.ID)
		if err == nil {
			row := nextRow()
			row.Key, row.Matter = r.ID.String(), &f
			rows = append(rows, row)
		}
		return unlessMissing(err)
	})
	return rows, errors.Join(err, unread)
}

// EachLifeAtRisk visits the running emergencies of a tenant that have words of danger. It checks no rights.
func (in Intake) EachLifeAtRisk(tenant string, visit func(*domain.Record) error) (failed error) {
	for alarm, err := range in.matters.Lookup.Alarms([]string{tenant}, "", records.RankLifeAtRisk) {
		var c openCry
		if err == nil {
			c, err = in.cryOf(alarm)
		}
		if c.def != nil && status.Runs(c.def, c.about) && !status.IsOver(c.def, c.about) {
			err = errors.Join(err, visit(c.about))
		}
		failed = errors.Join(failed, err)
	}
	return failed
}
