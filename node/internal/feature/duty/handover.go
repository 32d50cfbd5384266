package duty

import (
	"context"
	"errors"
	"slices"
	"strconv"
	"time"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/api"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/lookup"
	"github.com/fengqiao/fengqiao/node/internal/core/matter"
	"github.com/fengqiao/fengqiao/node/internal/core/policy"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/core/status"
	"github.com/fengqiao/fengqiao/node/internal/core/view"
	"github.com/fengqiao/fengqiao/node/internal/lib/errs"
	"github.com/fengqiao/fengqiao/node/internal/model/incident"
	"github.com/fengqiao/fengqiao/node/internal/model/roster"
)

const (
	stepGoOn = "go_on"
	day      = 24 * time.Hour
)

// unfinished is all that is open at a desk. Its list begins with what runs, which is taken over one by one.
type unfinished struct {
	roster.Handed
	running   int
	situation incident.Situation
}

// unfinished lists what the next shift must act on, the gravest first, and counts the rest. Together they are the matters
// behind the figure of the overview. Restricted matters are always listed, so that the count of the rest tells nobody of one.
func (v *viewer) unfinished(ctx context.Context, shift *domain.Record) (u unfinished, err error) {
	if u.situation, err = incident.For(v.app, v.view).Situation(); err != nil {
		return u, err
	}
	running := slices.DeleteFunc(slices.Clone(u.situation.Running), func(f lookup.Found) bool { return f.Record.Custodian != shift.Custodian })
	all := func(q view.Query) []lookup.Found {
		found, failed := v.app.Records.QueryAll(ctx, v.view.Caller, q, func(f lookup.Found) bool { return !f.Withheld })
		err = errors.Join(err, failed)
		return found
	}
	open := all(view.Query{Town: shift.Custodian, Open: true})
	log := all(view.Query{Town: shift.Custodian, Kinds: []string{records.KindDutyLog}, Open: true})

	var restricted, pressing, waiting []lookup.Found
	staff := v.view.Policy.Attendance()
	for _, f := range open {
		switch r := f.Record; {
		case domain.Restricted(f.Def, r):
			restricted = append(restricted, f)
		case r.Text(records.FieldUrgency) == "urgent", arrived(shift, r):
			pressing = append(pressing, f)
		case r.HighestCard() != "", v.waitsForDesk(f, staff):
			waiting = append(waiting, f)
		}
	}
	listed := map[envelope.RecordID]bool{}
	list := func(found []lookup.Found) {
		for _, f := range found {
			if !listed[f.Record.ID] && len(u.Listed) < roster.MostListed {
				listed[f.Record.ID], u.Listed = true, append(u.Listed, f)
			}
		}
	}
	list(slices.Concat(running, restricted, log, pressing, waiting))
	if len(u.Listed) < roster.MostListed {
		list(all(view.Query{Town: shift.Custodian, Due: v.view.Now + day.Milliseconds()}))
	}
	for _, f := range slices.Concat(open, log) {
		if !listed[f.Record.ID] {
			u.Rest++
		}
	}
	u.running, u.Full = min(len(running), len(u.Listed)), len(u.Listed) == roster.MostListed
	return u, err
}

// waitsForDesk reports whether a matter is the centre's to move on, or lies with a unit that is handled by telephone.
func (v *viewer) waitsForDesk(f lookup.Found, staff policy.Attendance) bool {
	r := f.Record
	if !status.PhaseOf(f.Def, r.State).InHand() || r.Suspended {
		return false
	}
	if result, stands := status.ResultOf(f.Def, r); stands && !result.Checked {
		return true
	}
	if len(r.List(domain.FieldAssigned)) > 0 {
		return false
	}
	return status.Turn(r) == r.Custodian || staff.ByTelephone(v.view.Policy, r.Holder)
}

// arrived reports whether a record was made after the outgoing officer had signed.
func arrived(shift, r *domain.Record) bool {
	return shift.State == "handing_over" && r.CreatedAt > records.LastStep(shift, records.StepHandOver).At
}

func (u unfinished) ids() []string {
	ids := make([]string, len(u.Listed))
	for i, f := range u.Listed {
		ids[i] = f.Record.ID.String()
	}
	return ids
}

// Handover lists what a leaving shift hands on; it may not be signed while
// an alarm is unacknowledged.
func (b *Duty) Handover(ctx context.Context, c policy.Caller, shift envelope.RecordID) (api.Handover, error) {
	v := b.viewer(c)
	out := api.Handover{
		Open:    []api.RecordRow{},
		Log:     []api.RecordRow{},
		ToTake:  []string{},
		Running: []string{},
		Changed: []string{},
		MaySign: true,
	}
	r, def, err := b.app.Records.Visible(v.view.Policy, c.Subject, shift)
	if err != nil || r.Definition.ID != records.KindShift {
		return out, errors.Join(errs.ErrNotFound, err)
	}
	switch r.State {
	case "handing_over":
		out.Words, err = v.partingWords(def, r)
	case "on":
		out.Words, err = v.inherited(r)
	}
	if err != nil {
		return out, err
	}
	u, err := v.unfinished(ctx, r)
	if err != nil {
		return out, err
	}
	rows, err := v.view.Rows(u.Listed)
	if err != nil {
		return out, err
	}
	if out.Summary, err = incident.For(v.app, v.view).Summary(u.situation); err != nil {
		return out, err
	}
	out.Rest, out.Account = u.Rest, u.Account(v.view)
	since, signed := beganAt(r), roster.Items(r, records.StepHandOver)
	for i, row := range rows {
		if row.Kind == records.KindDutyLog {
			out.Log = append(out.Log, row)
		} else {
			out.Open = append(out.Open, row)
		}
		if i < u.running {
			out.Running = append(out.Running, row.ID)
		} else if row.ChangedAt >= since {
			out.Changed = append(out.Changed, row.ID)
		}
		if r.State == "handing_over" {
			out.ToTake = append(out.ToTake, row.ID)
			if !slices.Contains(signed, row.ID) {
				out.Added = append(out.Added, row.ID)
			}
		}
	}
	alarms, err := b.app.Views.Alarms(c)
	out.Alarms = alarms.Items
	if slices.ContainsFunc(alarms.Items, holdsUp) {
		out.MaySign, out.Why = false, v.view.Say("还有未确认的告警，请先确认", "An alarm is not acknowledged. Acknowledge it first.")
	}
	return out, err
}

// partingWords are what the leaving officer wrote, under their name.
func (v *viewer) partingWords(def *domain.Definition, r *domain.Record) (*api.Words, error) {
	signed := records.LastStep(r, records.StepHandOver)
	text, err := v.view.Plain(def, r, "summary")
	return &api.Words{By: v.view.ActorName(signed.Actor), At: signed.At, Text: text}, err
}

// inherited are the words with which the shift before was handed over: they hold
// until this one ends.
func (v *viewer) inherited(r *domain.Record) (*api.Words, error) {
	start := time.UnixMilli(r.Int("start"))
	shifts, err := roster.Of(v.app).Shifts(start.Add(-2*day).UnixMilli(), start.UnixMilli())
	var last *domain.Record
	for _, s := range shifts {
		if s.Custodian == r.Custodian && s.State == "handed_over" &&
			(last == nil || records.LastStep(s, records.StepHandOver).At > records.LastStep(last, records.StepHandOver).At) {
			last = s
		}
	}
	if err != nil || last == nil {
		return nil, err
	}
	def, ok := v.view.Policy.Definition(last.Definition)
	if !ok {
		return nil, nil
	}
	words, err := v.partingWords(def, last)
	if words.Text == "" {
		return nil, err
	}
	return words, err
}

// beganAt is when somebody went on duty, or was to.
func beganAt(r *domain.Record) int64 {
	if e := records.LastStep(r, stepGoOn); e.At != 0 {
		return e.At
	}
	return r.Int("start")
}

// holdsUp: no shift ends over an alarm that nobody has. What the leader is to
// take note of waits for the leader, and so does an alarm that the officer may not acknowledge.
func holdsUp(a api.Alarm) bool {
	return a.State == "raised" && a.Reason != records.ReasonRelieved && !a.Recused
}

// measured gives values that the box itself knows better than the person: what
// a leaving shift really hands on, and who is on duty after somebody took over.
func (b *Duty) measured(ctx context.Context, d *matter.Draft, r *domain.Record) (map[string]any, error) {
	switch {
	case d.Def.ID != records.KindShift:
		return nil, nil
	case d.Step.ID == records.StepRelieve:
		return map[string]any{domain.FieldAssigned: staffAfter(d, r)}, nil
	case d.Step.ID == records.StepTakeOver:
		return nil, b.checkTaken(ctx, d, r)
	case d.Step.ID != records.StepHandOver:
		return nil, nil
	}
	if err := b.app.Records.Refresh(); err != nil {
		return nil, err
	}
	alarms, err := b.app.Views.Alarms(d.Caller)
	if err != nil {
		return nil, err
	}
	raised := int64(0)
	for _, a := range alarms.Items {
		if holdsUp(a) {
			raised++
		}
	}
	u, err := b.viewer(d.Caller).unfinished(ctx, r)
	return map[string]any{"open_alarms": raised, roster.FieldHanded: min(u.Count(), roster.MostCounted), "_items": u.ids()}, err
}

// guardShift keeps the two signatures of a handover those of two people.
func guardShift(_ *matter.Turn, d *matter.Draft, r *domain.Record, wrong *errs.InputError) {
	switch {
	case d.Def.ID == records.KindAlarm:
		guardRelief(d, r, wrong)
	case d.Def.ID != records.KindShift:
	case d.Step.ID == records.StepRelieve:
		guardRelieve(d, r, wrong)
	case d.Step.ID == records.StepTakeOver && signsTwice(d, r):
		wrong.Add("note", "same_person", "交班人不能自己接班，请接班人登录后签收", "Whoever hands over cannot take over. The successor signs in and signs.")
	}
}

func signsTwice(d *matter.Draft, r *domain.Record) bool {
	me := d.Caller.User
	return records.LastStep(r, records.StepHandOver).Actor.User == me && slices.Contains(r.List(domain.FieldAssigned), me.String())
}

// checkTaken refuses a take-over that leaves out something that runs, or something that was handed over and is still listed.
// An ordinary matter that has just come in does not hold it up. It reads every open matter, so it runs outside the writer.
func (b *Duty) checkTaken(ctx context.Context, d *matter.Draft, r *domain.Record) error {
	if r.State != "handing_over" || signsTwice(d, r) || records.InputField(d.Step, "items") == nil {
		return nil
	}
	u, err := b.viewer(d.Caller).unfinished(ctx, r)
	if err != nil {
		return err
	}
	taken, _ := d.Values.Open["_items"].([]string)
	signed, added, left := roster.Items(r, records.StepHandOver), 0, 0
	for i, id := range u.ids() {
		switch {
		case slices.Contains(taken, id):
		case slices.Contains(signed, id):
			left++
		case i < u.running:
			added++
		}
	}
	if n := strconv.Itoa(added); added > 0 {
		return errs.Wrong("items", "not_taken", "交班签字后又有 "+n+" 件特急、求救或应急响应，请查看并勾选后再签收",
			"New emergencies, cries for help or responses since the handover was signed: "+n+". Look at each, tick it and sign again.")
	}
	if n := strconv.Itoa(left); left > 0 {
		return errs.Wrong("items", "not_taken", "还有 "+n+" 件没有逐项接收，请逐件核对后勾选", n+" matters are not taken over by name. Look at each and tick it.")
	}
	return nil
}

// countHanded leaves out of the count on a shift's page the restricted matters that the reader may not see.
func countHanded(v *view.Viewer, f lookup.Found, out *api.Record) error {
	if f.Def.ID != records.KindShift || !f.Record.Has(roster.FieldHanded) {
		return nil
	}
	h, err := roster.Signed(v, f.Record)
	out.Fields[roster.FieldHanded] = api.Value{V: h.Count(), Text: records.Itoa(h.Count())}
	return err
}

// comeOn: who signs for the desk is on duty from then on, without saying so again.
func (b *Duty) comeOn(c policy.Caller, d *matter.Draft, r *domain.Record) ([]*matter.Draft, error) {
	if d.Def.ID != records.KindShift || r == nil || d.Step.ID != records.StepTakeOver {
		return nil, nil
	}
	now, _ := b.app.Node.Now()
	shifts, err := roster.Of(b.app).Shifts(r.Int("start"), now+day.Milliseconds())
	next := slices.IndexFunc(shifts, func(s *domain.Record) bool { return s.State == "planned" && s.Int("end") > now })
	if err != nil || next < 0 || !slices.Contains(shifts[next].List(domain.FieldAssigned), c.User.String()) {
		return nil, err
	}
	c.Key, c.Whole = "", "" // of the request, which has the step
	on, err := b.app.Commands.DraftStep(c, shifts[next].ID, stepGoOn, "", matter.Input{})
	return []*matter.Draft{on}, err
}
