package intake

import (
	"context"
	"slices"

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
)

// This file has the desk's judgement of a cry. Unless the desk says otherwise, the cry is taken to be true.

// Steps on a matter that clear the alarms of its cries.
const (
	stepFalseAlarm = "false_alarm"
	stepDangerOver = "danger_over"
)

func atDesk(c policy.Caller) bool {
	return slices.ContainsFunc(deskRoles, func(role string) bool { return policy.HasRole(c.Grants, role) })
}

// takesUp reports whether a step makes an emergency of a matter with a cry.
func takesUp(r *domain.Record, step string) bool {
	return r.Definition.ID == records.KindEvent && (step == "accept" || step == "dispatch")
}

// judged reports whether the matter runs as an emergency, or the desk has decided on it since the cry. A note decides nothing.
func (c openCry) judged() bool {
	if c.def == nil {
		return false
	}
	if status.Runs(c.def, c.about) && !status.IsOver(c.def, c.about) {
		return true
	}
	return slices.ContainsFunc(slices.Concat(records.StandingSteps(c.about), c.about.Appended), func(e domain.Entry) bool {
		decides := takesUp(c.about, e.Step) || slices.Contains(e.Changed, records.FieldUrgency) ||
			e.Effect == domain.Move && (c.def.ID != records.KindEvent || e.To != e.From && status.PhaseOf(c.def, e.To).Over()) ||
			e.Effect == domain.LinkTo && records.Responded(c.about)
		return decides && e.Effect != domain.Create && e.At > c.alarm.CreatedAt && slices.Contains(deskRoles, e.Actor.Role)
	})
}

// unjudged returns the alarms of a matter's cries that wait for the caller's judgement.
func (in Intake) unjudged(c policy.Caller, r *domain.Record) (alarms []*domain.Record, err error) {
	tenant := in.matters.Ledger.Policy.Load().TenantOfCaller(c)
	if !atDesk(c) || tenant != r.Custodian {
		return nil, nil
	}
	err = in.eachCry(tenant, func(cry openCry) error {
		if cry.about != nil && cry.about.ID == r.ID && !cry.judged() {
			alarms = append(alarms, cry.alarm)
		}
		return nil
	})
	return alarms, err
}

// presumeEmergency adds the urgency to a step that takes up a cry and names none. It drafts no further step.
func (in Intake) presumeEmergency(c policy.Caller, d *matter.Draft, r *domain.Record) ([]*matter.Draft, error) {
	_, named := d.Values.Open[records.FieldUrgency]
	if r == nil || !takesUp(r, d.Step.ID) || !d.Step.Takes(records.FieldUrgency) || named {
		return nil, nil
	}
	alarms, err := in.unjudged(c, r)
	if len(alarms) > 0 {
		d.Values.Open[records.FieldUrgency] = records.UrgencyEmergency
	}
	return nil, err
}

// clearCries returns a step that clears the alarms of a matter's cries in the caller's name.
func (in Intake) clearCries(reason string) func(context.Context, policy.Caller, envelope.RecordID) (*domain.Record, error) {
	return func(ctx context.Context, c policy.Caller, id envelope.RecordID) (*domain.Record, error) {
		m := in.matters
		r, _, err := m.Lookup.Visible(m.Ledger.Policy.Load(), c.Subject, id)
		if err != nil {
			return nil, err
		}
		if !atDesk(c) {
			return nil, errs.ErrForbidden
		}
		alarms, err := in.unjudged(c, r)
		if err != nil {
			return nil, err
		}
		defer m.Ledger.FlushSoon()
		c.Key, c.Whole = "", "" // The request may take several steps.
		for _, alarm := range alarms {
			if _, err := m.Step(ctx, c, alarm.ID, "clear", "", matter.Input{Inputs: map[string]any{"reason": reason}}); err != nil {
				return nil, err
			}
		}
		return r, nil
	}
}

// annotateCry says on a matter's page what its cry leads to. The forms of its steps look for the note "danger_default".
func (in Intake) annotateCry(v *view.Viewer, f lookup.Found, out *api.Record) error {
	alarms, err := in.unjudged(v.Caller, f.Record)
	if len(alarms) == 0 {
		return err
	}
	note := api.RecordNote{ID: "danger", Urgent: true, Text: v.Say("可能有人遇险，请立即核实。", "Somebody may be in danger. Check now.")}
	if slices.ContainsFunc(out.Actions, func(a api.Action) bool { return takesUp(f.Record, a.Step) }) {
		note.ID, note.Text = "danger_default", v.Say("可能有人遇险。受理或交办后即为特急，除非另选紧急程度。",
			"Somebody may be in danger. Accepting or dispatching makes this an emergency, unless you choose another urgency.")
	}
	if !policy.HasRole(v.Caller.Grants, domain.RoleDutyOfficer) && !policy.HasRole(v.Caller.Grants, domain.RoleLeader) {
		out.Notes = append(out.Notes, note) // Only those two may clear an alarm.
		return err
	}
	note.Button = &api.NextStep{Step: stepFalseAlarm, Title: v.Say("误报，无人遇险", "False alarm")}
	out.Notes = append(out.Notes, note, api.RecordNote{ID: stepDangerOver,
		Text:   v.Say("只确认不处置，还会再响铃。", "If you only acknowledge it, it rings again."),
		Button: &api.NextStep{Step: stepDangerOver, Title: v.Say("险情已排除", "The danger is over")}})
	return err
}

// BecomesEmergency reports whether the caller makes an emergency of a matter by accepting or dispatching it.
func (in Intake) BecomesEmergency(c policy.Caller, r *domain.Record) (bool, error) {
	alarms, err := in.unjudged(c, r)
	return len(alarms) > 0 && r.Definition.ID == records.KindEvent, err
}

// EachCriedAbout visits the matters whose cries nobody at a tenant's desk has dealt with. It checks no rights.
func (in Intake) EachCriedAbout(tenant string, visit func(*domain.Record) error) error {
	return in.eachCry(tenant, func(c openCry) error {
		if c.handled() || c.about == nil {
			return nil
		}
		return visit(c.about)
	})
}
