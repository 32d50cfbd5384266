package duty

import (
	"context"
	"slices"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/api"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/app"
	"github.com/fengqiao/fengqiao/node/internal/core/lookup"
	"github.com/fengqiao/fengqiao/node/internal/core/policy"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/core/route"
	"github.com/fengqiao/fengqiao/node/internal/core/view"
	"github.com/fengqiao/fengqiao/node/internal/model/roster"
)

func (b *Duty) joinInbox(reg *app.Registry) {
	reg.Inbox(view.InboxSource{ID: "shifts", Title: domain.Text{ZH: "交接班", EN: "Shifts"}, Who: route.Desk.Who, Read: b.shiftRows})
	reg.Inbox(view.InboxSource{ID: "log", Title: domain.Text{ZH: "值班日志", EN: "The duty log"}, Who: []string{domain.RoleDutyOfficer},
		Read: b.logRows})
	reg.Inbox(view.Endings(domain.Text{ZH: "值班表", EN: "The roster"}, route.Desk.Who, b.rosterEnd))
	reg.Routes(route.New(route.Route{Right: route.Desk, Method: route.Get, Path: "/duty/summary", ID: "getShiftSummary",
		Summary: "What came in and was closed in this shift, and the note that the last shift left"}, b.summary))
}

// shiftRows returns a handover to sign, the viewer's own shift if it has begun without them, and requests to swap for a leader.
func (b *Duty) shiftRows(_ context.Context, v *view.Viewer) (rows []view.InboxRow, err error) {
	shifts, err := roster.Of(b.app).Shifts(v.Now-2*day.Milliseconds(), v.Now+14*day.Milliseconds())
	shifts = slices.DeleteFunc(shifts, func(r *domain.Record) bool {
		return r.State == "cancelled" || !v.Policy.Runs(v.Caller, r.Custodian)
	})
	onStaff := func(r *domain.Record) bool {
		return slices.Contains(r.List(domain.FieldAssigned), v.Caller.User.String())
	}
	for i, r := range shifts {
		if r.State != "handing_over" && r.Int("start") > v.Now && len(r.Appended) == 0 { // A later shift needs a request to swap.
			continue
		}
		shift := roster.For(b.app, v).Shift(r)
		row := view.InboxRow{Key: "shift/" + shift.ID, Group: view.GroupDesk, Stamp: lookup.Version(r),
			Page: "duty", PhonePage: "handover"}
		name, signed := shift.Date+" "+shift.Slot, records.LastStep(r, records.StepHandOver)
		switch {
		case r.State == "handing_over" && signed.Actor.User != v.Caller.User &&
			(policy.HasRole(v.Caller.Grants, domain.RoleDutyOfficer) && !onStaff(r) || i+1 < len(shifts) && onStaff(shifts[i+1])):
			by := v.ActorName(signed.Actor)
			row.Title, row.Progress = v.Say(by+"已交班，等您接班", by+" has handed over and waits for you"), shift.Slot
			row.Action.Title, row.Pinned = v.Say("接班", "Take over"), true
		case r.State == "planned" && shift.Start <= v.Now && v.Now < shift.End && onStaff(r) &&
			(i == 0 || shifts[i-1].State != "handing_over"):
			row.Title, row.Progress = v.Say(shift.Slot+"已经开始", "Your shift has begun"), v.Say("待上岗", "Not on duty yet")
			row.Action, row.Pinned = view.InboxAction{Title: v.Say("上岗", "Go on duty"), Record: shift.ID, Step: stepGoOn}, true
		case shift.Swap != nil && v.Now < shift.End && (r.State == "planned" || r.State == "on") &&
			policy.HasRole(v.Caller.Grants, domain.RoleLeader):
			row.Group, row.Page, row.PhonePage, row.DueAt = view.GroupApprove, "duty/roster", "", shift.Start
			row.Title, row.Tag = v.Say(name+"申请调班", "Swap on "+name), v.Say("值班", "Duty")
			row.Progress, row.Action.Title = shift.Swap.By+" → "+shift.Swap.With, v.Say("审批", "Decide")
		default:
			continue
		}
		rows = append(rows, row)
	}
	return rows, err
}

// logRows returns the entries of the duty log that are still open.
func (b *Duty) logRows(ctx context.Context, v *view.Viewer) (rows []view.InboxRow, err error) {
	open, err := b.app.Records.QueryAll(ctx, v.Caller, view.Query{Kinds: []string{records.KindDutyLog}, Open: true},
		func(lookup.Found) bool { return true })
	for _, f := range open {
		if step, ok := f.Def.Step("finish"); ok && v.Offers(f.Def, step, f.Record) {
			rows = append(rows, view.InboxRow{Key: f.Record.ID.String(), Group: view.GroupOther, Matter: &f,
				Action: view.InboxAction{Title: step.Title.In(v.Lang), Step: step.ID}})
		}
	}
	return rows, err
}

// ShiftSummary tells how the present shift has gone so far, as far as the caller may see its matters.
type ShiftSummary struct {
	Received int        `json:"received"`
	Closed   int        `json:"closed"`
	Note     *api.Words `json:"note,omitempty"` // what the last shift wrote when it handed over
}

func (b *Duty) summary(c *route.Call, _ route.None) (out ShiftSummary, err error) {
	v := b.viewer(c.Caller)
	now, err := roster.For(b.app, v.view).Now()
	if err != nil || now.Shift == nil {
		return out, err
	}
	id, err := envelope.ParseRecordID(now.Shift.ID)
	if err != nil {
		return out, err
	}
	shift, err := b.app.Records.Record(id)
	if err != nil || !v.view.Policy.Runs(c.Caller, shift.Custodian) {
		return out, err
	}
	if out.Note, err = v.inherited(shift); err != nil {
		return out, err
	}
	since := min(now.Shift.Start, beganAt(shift))
	count := func(n *int, q view.Query) error {
		q.Town = shift.Custodian
		_, err := b.app.Records.QueryAll(c.Context, c.Caller, q, func(lookup.Found) bool { *n++; return false })
		return err
	}
	if err := count(&out.Received, view.Query{From: since}); err != nil {
		return out, err
	}
	err = count(&out.Closed, view.Query{Closed: since})
	return out, err
}
