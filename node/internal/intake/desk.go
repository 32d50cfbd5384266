package intake

import (
	"context"
	"slices"
	"strings"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/api"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/errs"
	"github.com/fengqiao/fengqiao/node/internal/lookup"
	"github.com/fengqiao/fengqiao/node/internal/matter"
	"github.com/fengqiao/fengqiao/node/internal/policy"
	"github.com/fengqiao/fengqiao/node/internal/records"
	"github.com/fengqiao/fengqiao/node/internal/view"
)

// Steps that the desk takes with one press.
const (
	stepLift    = "lift_hold"
	stepRelease = "release_reporter"
)

func (in Intake) mayLift(c policy.Caller, def *domain.Definition, r *domain.Record) bool {
	p := in.matters.Policy.Load()
	return records.Held(def, r) && in.matters.Sits(r.Custodian) && domain.SightOf(p, c.Subject, def, r) == domain.SightTeam &&
		(domain.Accuses(def, r) || policy.KeepsReporter(c, r))
}

// lift makes an ordinary matter of a held one, or passes a held addition on to its matter. An
// informer's matter that also concerns a child or violence stays restricted for that reason.
func (in Intake) lift(ctx context.Context, c policy.Caller, id envelope.RecordID) (*domain.Record, error) {
	m := in.matters
	p := m.Policy.Load()
	r, def, err := m.Visible(p, c.Subject, id)
	if err != nil || WasLifted(r) {
		return r, err
	}
	if !in.mayLift(c, def, r) {
		return nil, errs.ErrForbidden
	}
	fields, err := in.liftedFields(def, r)
	if err != nil {
		return nil, err
	}
	origin, err := in.addedTo(r)
	if err != nil {
		return nil, err
	}
	passes := origin != nil && !origin.Erased && fields[records.FieldRestricted] == nil
	if passes {
		if err := in.passOn(ctx, r, origin); err != nil {
			return nil, err
		}
	}
	by := map[string]any{domain.InTargets: []string{c.User.String(), p.OfficeOf(c, r)}, domain.InRelation: records.MarkHoldLifted}
	r, err = m.StepWith(ctx, m.BoxCallerFor(r.Custodian), id, records.StepRestate, "", matter.Input{Fields: fields}, by)
	if step, files := def.Step("file_only"); err == nil && passes && files && matter.Offers(p, c, def, step, r) {
		return m.Step(ctx, c, id, step.ID, "", matter.Input{Note: "已转入原件"})
	}
	return r, err
}

// WasLifted reports whether the desk has lifted a matter's hold.
func WasLifted(r *domain.Record) bool { return hasMark(r.Steps, records.MarkHoldLifted) }

func (in Intake) liftedFields(def *domain.Definition, r *domain.Record) (map[string]any, error) {
	fields := map[string]any{records.FieldRestricted: nil}
	if !domain.Accuses(def, r) {
		return fields, nil
	}
	if fields[domain.FieldAssigned] = nil; def.Family == domain.FamilyPetition {
		fields[fieldClass] = "claim"
	}
	text, err := in.textOf(def, r)
	if err != nil {
		return nil, err
	}
	_, other, err := cuesIn(text)
	if other != "" {
		fields[records.FieldRestricted] = other
	}
	return fields, err
}

// hasReporter reports whether anything in a matter says who reported it.
func hasReporter(def *domain.Definition, r *domain.Record) bool {
	return records.FromOutside(r) && !r.Erased && (hasMark(r.Appended, records.MarkReporter) ||
		slices.ContainsFunc(r.Sealed, func(f envelope.SealedField) bool { return lookup.IdentifiesReporter(def, r, f.Path) }))
}

// unreleased returns the offices and people who work on a matter and cannot see its reporter.
func unreleased(p *policy.Policy, r *domain.Record) (targets []string) {
	released := policy.ReleasedTo(r)
	working := append([]string{r.Holder}, r.List(domain.FieldAssigned)...)
	for _, a := range r.Assists {
		working = append(working, a.Organisation)
	}
	for _, target := range working {
		knows := p.TenantOf(target) == target
		if id, err := envelope.ParseRecordID(target); err == nil && p.Accounts[id] != nil {
			knows = !p.WithholdsReporter(policy.Caller{Subject: domain.Subject{User: id, Grants: p.Accounts[id].Grants}}, r)
		}
		if !knows && !slices.ContainsFunc(append(released, targets...), func(to string) bool { return domain.Within(p, target, to) }) {
			targets = append(targets, target)
		}
	}
	return targets
}

// release gives the reporter's name and telephone to those who work on the matter now.
func (in Intake) release(ctx context.Context, c policy.Caller, id envelope.RecordID) (*domain.Record, error) {
	m := in.matters
	p := m.Policy.Load()
	r, def, err := m.Visible(p, c.Subject, id)
	if err != nil {
		return nil, err
	}
	if !policy.KeepsReporter(c, r) || domain.SightOf(p, c.Subject, def, r) < domain.SightTeam || !hasReporter(def, r) {
		return nil, errs.ErrForbidden
	}
	targets := unreleased(p, r)
	if len(targets) == 0 {
		return r, nil
	}
	c.Grants = slices.DeleteFunc(slices.Clone(c.Grants), func(g domain.Grant) bool { // the note counts by its author's role
		return !policy.KeepsReporter(policy.Caller{Subject: domain.Subject{Grants: []domain.Grant{g}}}, r)
	})
	c.Key = ""
	return m.StepWith(ctx, c, id, records.StepNote, "", matter.Input{Note: "反映人的姓名和电话已提供给" + in.names(targets)},
		map[string]any{domain.InRelation: records.MarkReleased, domain.InTargets: targets})
}

func (in Intake) names(targets []string) string {
	names := make([]string, len(targets))
	for i, target := range targets {
		names[i] = in.matters.TargetName(in.matters.Policy.Load(), target)
	}
	return strings.Join(names, "、")
}

// annotate says on a matter's page what is held or withheld, and offers the desk its steps.
func (in Intake) annotate(v *view.Viewer, f lookup.Found, out *api.Record) error {
	r, def := f.Record, f.Def
	if in.mayLift(v.Caller, def, r) {
		out.Notes = append(out.Notes, holdNote(v, def, r))
	}
	if f.Sight == domain.SightTeam && records.IsOpen(def, r) && hasReporter(def, r) {
		out.Notes = append(out.Notes, in.reporterNotes(v, r)...)
	}
	if f.Sight < domain.SightTeam || !domain.Restricted(def, r) || r.Erased {
		return nil
	}
	outside, err := matter.CopiesOutside(in.matters, r)
	for _, text := range outside {
		out.Notes = append(out.Notes, api.RecordNote{ID: "copy_outside", Text: text.In(v.Lang), Urgent: true})
	}
	return err
}

func holdNote(v *view.Viewer, def *domain.Definition, r *domain.Record) api.RecordNote {
	note := api.RecordNote{ID: "held", Urgent: true, Button: &api.NextStep{Step: stepLift, Title: v.Say("解除保密", "Lift the hold")}}
	if domain.Accuses(def, r) {
		note.Text = v.Say("来件要求保密，或可能是反映干部的，暂时只有当班人员能看。确需保密的，请办“回避和知悉人员”；不需要的，请解除。",
			"It asks for confidentiality or may accuse an official, so only the desk on shift reads it. "+
				"To confirm that, say who is accused. Otherwise lift the hold.")
	} else {
		reason := v.FieldLabel(def, records.FieldRestricted, r.Text(records.FieldRestricted))
		note.Text = v.Say("来件可能"+reason+"，已先限制知悉。受理即为确认；不需要的，请解除。",
			"It was restricted on arrival ("+reason+"). Accepting it confirms that. Otherwise lift the hold.")
	}
	if _, relation := records.Origin(r); relation == records.RelationAddition {
		note.Button.Title = v.Say("解除保密，转入原件", "Lift the hold and add it to its matter")
	}
	return note
}

func (in Intake) reporterNotes(v *view.Viewer, r *domain.Record) []api.RecordNote {
	if v.Policy.WithholdsReporter(v.Caller, r) {
		return []api.RecordNote{{ID: "reporter", Text: strings.TrimSpace(v.Say("反映人的姓名和电话由指挥室保管，需要联系时请向指挥室要 ",
			"The desk keeps the reporter's name and telephone. Ask there if you need them. ") + v.Policy.Phone(r.Custodian))}}
	}
	targets := unreleased(v.Policy, r)
	if len(targets) == 0 || !policy.KeepsReporter(v.Caller, r) {
		return nil
	}
	names := in.names(targets)
	return []api.RecordNote{{ID: "reporter", Urgent: records.IsEmergency(r),
		Text: v.Say(names+"看不到反映人的姓名和电话。反映的不是他们，才可以提供。",
			names+" cannot see the reporter's name and telephone. Release them only if the matter is not about these people."),
		Button: &api.NextStep{Step: stepRelease, Title: v.Say("提供姓名和电话", "Release name and telephone")}}}
}
