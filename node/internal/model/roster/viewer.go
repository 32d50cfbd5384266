package roster

import (
	"slices"
	"time"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/api"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/app"
	"github.com/fengqiao/fengqiao/node/internal/core/policy"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/core/view"
	"github.com/fengqiao/fengqiao/node/internal/lib/seal"
)

// Viewer shows shifts as one person may see them.
type Viewer struct {
	app  *app.App
	view *view.Viewer
}

// For returns the roster as a viewer sees it.
func For(a *app.App, v *view.Viewer) *Viewer { return &Viewer{app: a, view: v} }

// Now says who is on duty now and next.
func (v *Viewer) Now() (api.DutyNow, error) {
	var out api.DutyNow
	shifts, err := Of(v.app).Shifts(v.view.Now-2*24*time.Hour.Milliseconds(), v.view.Now+2*24*time.Hour.Milliseconds())
	if err != nil {
		return out, err
	}
	var present *domain.Record
	var later []*domain.Record
	for _, r := range shifts {
		switch {
		case r.State == "cancelled":
		case r.Int("start") > v.view.Now:
			later = append(later, r)
		case v.view.Now < r.Int("end"):
			present = r
		}
	}
	if present != nil && present.State == "handed_over" && len(later) > 0 {
		present, later = later[0], later[1:] // who took over early is on duty from then on
	}
	if present != nil {
		out.Shift = new(v.Shift(present))
	}
	if len(later) > 0 {
		out.Next = new(v.Shift(later[0]))
	}
	return out, nil
}

func (v *Viewer) Shift(r *domain.Record) api.Shift {
	s := api.Shift{
		ID:      r.ID.String(),
		Date:    r.Text("date"),
		Slot:    v.view.Label("shift_slot", r.Text("slot")),
		Start:   r.Int("start"),
		End:     r.Int("end"),
		State:   r.State,
		Swap:    v.swapAsked(r),
		Checked: v.view.Label("duty_check_result", r.Text("check_result")),
	}
	if id, err := envelope.ParseRecordID(r.Text("leader")); err == nil && v.Serves(r, id) {
		s.Leader = v.onCall(id)
	}
	for _, a := range r.List(domain.FieldAssigned) {
		if id, err := envelope.ParseRecordID(a); err == nil && v.Serves(r, id) {
			u := v.onCall(id)
			u.Note = v.deskNote(r, v.view.Policy.Accounts[id])
			s.Staff = append(s.Staff, *u)
		}
	}
	if f, ok := r.SealedAt("phone", seal.Full); ok {
		if phone, err := v.app.Records.Entry(r).Field(f); err == nil {
			s.Phone = phone
		}
	}
	return s
}

// Serves is false for somebody who is away, is disabled, or has lost their role at the desk, on a shift that is not over.
func (v *Viewer) Serves(shift *domain.Record, id envelope.RecordID) bool {
	a := v.view.Policy.Accounts[id]
	if a == nil || shift.Int("end") <= v.view.Now && shift.State != "on" {
		return true
	}
	if standIns, err := StandIns.Of(v.app)(shift.Custodian, shift.Int("start")); err != nil {
		v.app.Log.Error("the roster cannot read the absences", "error", err)
	} else if standIns[id.String()] != "" {
		return false
	}
	atDesk := func(grants []domain.Grant) bool {
		return v.view.Policy.Runs(policy.Caller{Subject: domain.Subject{Grants: grants}}, shift.Custodian)
	}
	if !a.InService() || atDesk(a.Grants) {
		return a.InService()
	}
	account, err := v.app.Records.Record(id) // A roster may also name people who never had such a role. In doubt they are shown.
	return err != nil || !slices.ContainsFunc(account.Steps, func(e domain.Entry) bool {
		was, _ := e.Was[domain.FieldGrants].([]string)
		return e.At >= shift.CreatedAt && atDesk(policy.GrantsOf(was))
	})
}

// onCall is a colleague of a shift, with the number to call for those who run
// the centre.
func (v *Viewer) onCall(id envelope.RecordID) *api.User {
	u := &api.User{ID: id.String(), Name: v.app.Directory.StaffName(id)}
	if v.view.SeesKind(records.KindDutyLog) && v.view.Policy.Works(u.ID) {
		u.Phone = v.app.Directory.OfficePhone(id)
	}
	return u
}

// swapAsked is the newest request to swap that nobody has decided.
func (v *Viewer) swapAsked(r *domain.Record) *api.SwapRequest {
	decided := int64(0)
	for _, e := range r.Steps {
		if e.Step == "swap" {
			decided = e.At
		}
	}
	var out *api.SwapRequest
	for _, e := range records.AppendedInOrder(r) {
		if with, ok := e.Inputs["with"].(string); ok && e.Step == "ask_swap" && e.At > decided {
			out = &api.SwapRequest{By: v.view.ActorName(e.Actor), With: v.view.AccountName(with), WithID: with, At: e.At}
		}
	}
	return out
}

func (v *Viewer) SeesShift(r *domain.Record) bool {
	def, ok := v.view.Policy.Definition(r.Definition)
	me := v.view.Caller.User.String()
	return ok &&
		(v.view.See(def, r).Sight > domain.SightNone || r.Text("leader") == me ||
			slices.Contains(r.List(domain.FieldAssigned), me))
}

// second is who is called after the desk: the leader on duty who does not sit at the desk, or
// else the next on the roster; nil where nobody is.
func (v *Viewer) second() (*api.User, error) {
	duty, err := v.Now()
	if err != nil {
		return nil, err
	}
	for _, s := range []*api.Shift{duty.Shift, duty.Next} {
		if s == nil || s.Leader == nil ||
			s == duty.Shift && slices.ContainsFunc(s.Staff, func(u api.User) bool { return u.ID == s.Leader.ID }) {
			continue
		}
		return s.Leader, nil
	}
	return nil, nil
}
