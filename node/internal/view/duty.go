package view

import (
	"cmp"
	"context"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/api"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/ledger"
	"github.com/fengqiao/fengqiao/node/internal/lookup"
	"github.com/fengqiao/fengqiao/node/internal/policy"
	"github.com/fengqiao/fengqiao/node/internal/records"
	"github.com/fengqiao/fengqiao/node/seal"
	"github.com/fengqiao/fengqiao/node/store"
)

// MayAddCall: somebody still works on the matter, and the viewer adds to it.
func (v *Viewer) MayAddCall(def *domain.Definition, r *domain.Record) bool {
	for _, id := range []string{records.StepNote, records.StepAttach} {
		if step, ok := def.Step(id); !ok || !v.Offers(def, step, r) {
			return false
		}
	}
	return records.IsOpen(def, r)
}

// Addable names the matters with which a call can be entered.
func (v *Viewer) Addable(s api.Similar) (ids []string, err error) {
	rows := slices.Clone(s.People)
	for _, d := range s.Duplicates {
		rows = append(rows, d.Row)
	}
	for _, row := range rows {
		id, err := envelope.ParseRecordID(row.ID)
		if err != nil {
			return nil, err
		}
		r, def, err := v.Box.Visible(v.Policy, v.Caller.Subject, id)
		if err != nil {
			return nil, err
		}
		if v.MayAddCall(def, r) && !slices.Contains(ids, row.ID) {
			ids = append(ids, row.ID)
		}
	}
	return ids, nil
}

func (v *Viewer) Rows(found []lookup.Found) ([]api.RecordRow, error) {
	rows := make([]api.RecordRow, 0, len(found))
	for _, f := range found {
		row, err := v.Row(f)
		if err != nil {
			return nil, err
		}
		rows = append(rows, row)
	}
	return rows, nil
}

// adminAlarms are those that ring with the three administrators.
var adminAlarms = []string{"break_glass", "backup", "disk", "clock"}

// Alarms lists what stands: for the desk everything, for administrators
// what concerns the box.
func (b *Views) Alarms(c policy.Caller) (api.AlarmList, error) {
	v := b.Viewer(c)
	out := api.AlarmList{Items: []api.Alarm{}, AsOf: v.Now}
	if err := b.Listed(); err != nil {
		return out, err
	}
	hits, err := b.standing(v.Policy)
	if err != nil {
		return out, err
	}
	second, err := v.Second()
	if err != nil {
		return out, err
	}
	for _, h := range hits {
		r, err := b.Record(h.ID)
		if err != nil {
			return out, err
		}
		def, ok := v.Policy.Definition(r.Definition)
		if !ok || !records.IsOpen(def, r) || !v.hears(def, r) {
			continue
		}
		a, err := v.Alarm(r)
		if err != nil {
			return out, err
		}
		a.Call = CallOver(r, second)
		out.Items = append(out.Items, a)
	}
	out.Items = append(out.Items, v.calendarTask()...)
	taken := func(a api.Alarm) int {
		if a.Reason == records.ReasonRelieved && a.Call != nil && a.Call.ID == c.User.String() {
			return -1 // to its leader it comes before all else, and once
		}
		return min(len(a.AcknowledgedBy), 1)
	}
	slices.SortStableFunc(out.Items, func(a, b api.Alarm) int {
		return cmp.Or(cmp.Compare(taken(a), taken(b)), cmp.Compare(a.Level, b.Level), cmp.Compare(b.RaisedAt, a.RaisedAt))
	})
	out.Raised, err = b.raised(v, out.Items)
	return out, err
}

// raised counts the alarms that nobody has acknowledged, also beyond those
// listed: to the desk all of them ring.
func (b *Views) raised(v *Viewer, listed []api.Alarm) (sum int64, err error) {
	if !policy.HasRole(v.Caller.Grants, domain.RoleDutyOfficer) && !policy.HasRole(v.Caller.Grants, domain.RoleLeader) {
		for _, a := range listed {
			if a.State == "raised" {
				sum++
			}
		}
		return sum, nil
	}
	for _, custodian := range v.Policy.SeatsOf(b.ID.Origin(), b.Organisation()) {
		n, err := b.Count("s", custodian, records.KindAlarm, "raised")
		if err != nil {
			return 0, err
		}
		sum += n
	}
	return sum, nil
}

// standing lists the gravest, then newest open alarms of the custodians that
// the box writes for. Those of others ring elsewhere.
func (b *Views) standing(p *policy.Policy) (hits []store.Hit, err error) {
	def, _, ok := p.Kind(records.KindAlarm)
	if !ok {
		return nil, nil
	}
	for _, custodian := range p.SeatsOf(b.ID.Origin(), b.Organisation()) {
		for _, state := range def.States {
			if state.Closed {
				continue
			}
			more, err := b.Store.Scan(records.KeyOf("al", custodian, state.ID), nil, false, 100)
			if err != nil {
				return nil, err
			}
			hits = append(hits, more...)
		}
	}
	return hits, nil
}

func (v *Viewer) hears(def *domain.Definition, r *domain.Record) bool {
	if domain.SightOf(v.Policy, v.Caller.Subject, def, r) > domain.SightNone {
		return true
	}
	admin := slices.ContainsFunc(v.Caller.Grants, func(g domain.Grant) bool {
		return domain.Excludes(g.Role, domain.RoleDutyOfficer) && domain.Excludes(domain.RoleLeader, g.Role)
	})
	return admin && slices.Contains(adminAlarms, r.Text("reason"))
}

// Duty says who is on duty now and next.
func (b *Views) Duty(c policy.Caller) (api.DutyNow, error) {
	v := b.Viewer(c)
	var out api.DutyNow
	shifts, err := b.Shifts(v.Now-2*24*time.Hour.Milliseconds(), v.Now+2*24*time.Hour.Milliseconds())
	if err != nil {
		return out, err
	}
	var later []*api.Shift
	for _, r := range shifts {
		s := v.Shift(r)
		switch {
		case s.State == "cancelled":
		case s.Start <= v.Now && v.Now < s.End:
			out.Shift = &s
		case s.Start > v.Now:
			later = append(later, &s)
		}
	}
	if out.Shift != nil && out.Shift.State == "handed_over" && len(later) > 0 {
		out.Shift, later = later[0], later[1:] // who took over early is on duty from then on
	}
	if len(later) > 0 {
		out.Next = later[0]
	}
	if !v.SeesKind(records.KindDutyLog) {
		return out, nil
	}
	if out.SheetDue, err = v.sheetDue(); err != nil {
		return out, err
	}
	out.LogOpen, err = b.Count("ho", b.Organisation(), records.KindDutyLog)
	return out, err
}

// SeesKind reports whether the viewer sees every record of a kind of this
// box: only then is a counter theirs to read.
func (v *Viewer) SeesKind(kind string) bool {
	def, _, ok := v.Policy.Kind(kind)
	org := v.Box.Organisation()
	return ok && domain.SightOf(v.Policy, v.Caller.Subject, def, &domain.Record{Custodian: org, Holder: org}) > domain.SightNone
}

func (v *Viewer) Shift(r *domain.Record) api.Shift {
	s := api.Shift{
		ID:      r.ID.String(),
		Date:    r.Text("date"),
		Slot:    v.Label("shift_slot", r.Text("slot")),
		Start:   r.Int("start"),
		End:     r.Int("end"),
		State:   r.State,
		Swap:    v.swapAsked(r),
		Checked: v.Label("duty_check_result", r.Text("check_result")),
	}
	if id, err := envelope.ParseRecordID(r.Text("leader")); err == nil {
		s.Leader = v.onCall(id)
	}
	for _, a := range r.List(domain.FieldAssigned) {
		if id, err := envelope.ParseRecordID(a); err == nil {
			s.Staff = append(s.Staff, *v.onCall(id))
		}
	}
	if f, ok := r.SealedAt("phone", seal.Full); ok {
		if phone, err := v.Box.Open(r, f); err == nil {
			s.Phone = phone
		}
	}
	return s
}

// onCall is a colleague of a shift, with the number to call for those who run
// the centre.
func (v *Viewer) onCall(id envelope.RecordID) *api.User {
	u := &api.User{ID: id.String(), Name: v.Box.StaffName(id)}
	if v.SeesKind(records.KindDutyLog) {
		u.Phone = v.Box.OfficePhone(id)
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
	for _, e := range r.Appended {
		if with, ok := e.Inputs["with"].(string); ok && e.Step == "ask_swap" && e.At > decided {
			out = &api.SwapRequest{By: v.ActorName(e.Actor), With: v.AccountName(with), WithID: with, At: e.At}
		}
	}
	return out
}

func (v *Viewer) SeesShift(r *domain.Record) bool {
	def, ok := v.Policy.Definition(r.Definition)
	me := v.Caller.User.String()
	return ok &&
		(domain.SightOf(v.Policy, v.Caller.Subject, def, r) > domain.SightNone || r.Text("leader") == me ||
			slices.Contains(r.List(domain.FieldAssigned), me))
}

// MayHear reports whether a change concerns the caller's stream: what they
// may see, and the alarms that ring with them.
func (b *Views) MayHear(c policy.Caller, e ledger.Event) bool {
	if e.Kind == records.KindCounty {
		return true
	}
	v := b.Viewer(c)
	if e.Kind == records.KindCall {
		return policy.HasRole(c.Grants, domain.RoleDutyOfficer)
	}
	if _, _, err := b.Visible(v.Policy, c.Subject, e.Record); err == nil {
		return true
	}
	r, err := b.Record(e.Record)
	if err != nil {
		return false
	}
	def, ok := v.Policy.Definition(r.Definition)
	return ok && (e.Alarm && v.hears(def, r) || v.sawBefore(def, r))
}

// ByNeed puts responses first, then emergencies, the newest first.
func ByNeed(found []lookup.Found) {
	need := func(f lookup.Found) int {
		switch {
		case f.Def.ID == records.KindIncident:
			return 0
		case records.IsEmergency(f.Record):
			return 1
		}
		return 2
	}
	slices.SortStableFunc(found, func(a, b lookup.Found) int {
		return cmp.Or(cmp.Compare(need(a), need(b)), cmp.Compare(b.Record.CreatedAt, a.Record.CreatedAt))
	})
}

// Every gives all records of a list that pass, page after page.
func (b *Views) Every(ctx context.Context, c policy.Caller, q Query, keep func(lookup.Found) bool) ([]lookup.Found, error) {
	var out []lookup.Found
	for q.Limit = ledger.MaxPage; ; {
		page, err := b.Records(ctx, c, q)
		if err != nil {
			return nil, err
		}
		for _, f := range page.Items {
			if keep(f) {
				out = append(out, f)
			}
		}
		if q.Cursor = page.Next; q.Cursor == "" {
			return out, nil
		}
	}
}

// matters names what a step lists, as far as the reader may see it.
func (v *Viewer) matters(ids []string) string {
	const most = 30 // names in one line of a history
	var names []string
	for _, id := range ids {
		rid, err := envelope.ParseRecordID(id)
		if err != nil || len(names) == most {
			continue
		}
		f, err := v.Found(rid)
		if err != nil || f.Sight == domain.SightNone {
			continue
		}
		if name, err := v.CalledMatter(f); err == nil {
			names = append(names, name)
		}
	}
	n := strconv.Itoa(len(ids))
	text := v.Say(n+" 件", n+" matters")
	if len(names) == 0 {
		return text
	}
	text += v.Say("：", ": ") + strings.Join(names, "、")
	if len(names) < len(ids) {
		text += v.Say("等", " and others")
	}
	return text
}

// reliefText says who stands in for whom, and why.
func (v *Viewer) reliefText(def *domain.Definition, r *domain.Record) string {
	e := records.LastStep(r, records.StepRelieve)
	if e.At == 0 {
		e = records.LastStep(r, records.StepTakeOver)
	}
	before, _ := e.Was[domain.FieldAssigned].([]string)
	var gone []string
	for _, id := range before {
		if !slices.Contains(r.List(domain.FieldAssigned), id) {
			gone = append(gone, v.AccountName(id))
		}
	}
	if len(gone) == 0 {
		gone = []string{v.Say("当班人员", "who was on duty")}
	}
	step, _ := def.Step(e.Step)
	why := ""
	if f := records.InputField(step, "reason"); f != nil && e.Inputs["reason"] != nil {
		why = v.Say("（", " (") + v.ValueText(def, f, e.Inputs["reason"]) + v.Say("）", ")")
	}
	who := v.ActorName(e.Actor)
	return v.Say(who+"接替"+strings.Join(gone, "、"), who+" stands in for "+strings.Join(gone, ", ")) + why
}

// reliefCall has the leader told at once, without the two minutes that the desk
// has for an emergency.
func reliefCall(ring *domain.Record, second *api.User) *api.Call {
	if second == nil || ring.State != "raised" || second.ID == ring.CreatedBy.String() {
		return nil
	}
	return &api.Call{
		ID:     second.ID,
		Name:   second.Name,
		Phone:  second.Phone,
		At:     ring.CreatedAt,
		RangAt: rangAt(ring, second, ring.CreatedAt),
	}
}
