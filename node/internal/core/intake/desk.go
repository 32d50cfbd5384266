package intake

import (
	"context"
	"slices"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/api"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/lookup"
	"github.com/fengqiao/fengqiao/node/internal/core/marks"
	"github.com/fengqiao/fengqiao/node/internal/core/matter"
	"github.com/fengqiao/fengqiao/node/internal/core/policy"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/core/status"
	"github.com/fengqiao/fengqiao/node/internal/core/view"
	"github.com/fengqiao/fengqiao/node/internal/lib/errs"
)

// stepLift ends a hold with one press.
const stepLift = "lift_hold"

// decidesOnHold reports whether a matter is held and the caller is one of those who confirm or lift that.
func (in Intake) decidesOnHold(c policy.Caller, def *domain.Definition, r *domain.Record) bool {
	p := in.matters.Ledger.Policy.Load()
	return status.Held(def, r) && in.matters.Ledger.HoldsSeat(r.Custodian) && lookup.See(p, c.Subject, def, r).Sight == domain.SightTeam &&
		(domain.Accuses(def, r.Bare()) || in.matters.Protection.MayWord(c.OffShift(), def, r)) && !in.accusesAuthor(c, r)
}

// accusesAuthor reports whether the caller entered a held matter that may be about them. In doubt it is.
func (in Intake) accusesAuthor(c policy.Caller, r *domain.Record) bool {
	if c.User != r.CreatedBy {
		return false
	}
	mentions, err := in.matters.Protection.ReportMayAccuse(r)
	return err != nil || mentions(c.User.String())
}

// lift makes an ordinary matter of a held one, or passes a held addition on to its matter. An
// informer's matter that also concerns a child or violence stays restricted for that reason.
func (in Intake) lift(ctx context.Context, c policy.Caller, id envelope.RecordID) (*domain.Record, error) {
	m := in.matters
	p := m.Ledger.Policy.Load()
	r, def, err := m.Lookup.Visible(p, c.Subject, id)
	if err != nil || WasLifted(r) {
		return r, err
	}
	if stays, err := in.criesForRestrictedCase(r); err != nil {
		return nil, err
	} else if stays || !in.decidesOnHold(c, def, r) {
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
	passes := origin != nil && !origin.Erased && fields[records.FieldRestricted] == nil && in.takesAdditions(origin)
	if passes {
		if err := in.passOn(ctx, r, origin); err != nil {
			return nil, err
		}
	}
	by := marks.HoldLifted.With(map[string]any{domain.InTargets: []string{c.User.String(), p.OfficeOf(c, r)}})
	r, err = m.StepWith(ctx, m.Ledger.SystemCaller(r.Custodian), id, records.StepRestate, "", matter.Input{Fields: fields}, by)
	if step, files := def.Step("file_only"); err == nil && passes && files && matter.Offers(p, c, def, step, r) {
		return m.Step(ctx, c, id, step.ID, "", matter.Input{Note: "已转入原件"})
	}
	return r, err
}

// WasLifted reports whether the desk has lifted a matter's hold.
func WasLifted(r *domain.Record) bool { return marks.Has(r.Steps, marks.HoldLifted) }

func (in Intake) liftedFields(def *domain.Definition, r *domain.Record) (map[string]any, error) {
	fields := map[string]any{records.FieldRestricted: nil}
	if !domain.Accuses(def, r.Bare()) {
		return fields, nil
	}
	if fields[domain.FieldAssigned] = nil; def.Family == domain.FamilyPetition {
		fields[fieldClass] = "claim"
	}
	if at := slices.IndexFunc(r.Steps, func(e domain.Entry) bool { return marks.Of(e) == marks.Held }); at >= 0 {
		fields[records.FieldRestricted] = r.Open[records.FieldRestricted]
		path, _ := restriction(def, matter.Informed)
		if chosen := r.Steps[at].Inputs["reason"]; chosen != nil || path == records.FieldRestricted {
			fields[path] = chosen
		}
	}
	if fields[records.FieldRestricted] != nil {
		return fields, nil
	}
	text, err := in.textOf(def, r)
	if err != nil {
		return nil, err
	}
	cues, err := in.matters.Lookup.CuesIn(r.Custodian, text)
	if other := cues.OtherReason(); other != "" {
		fields[records.FieldRestricted] = other
	}
	return fields, err
}

// annotate says on a matter's page what is held, and offers the desk its steps.
func (in Intake) annotate(v *view.Viewer, f lookup.Found, out *api.Record) error {
	r, def := f.Record, f.Def
	if in.decidesOnHold(v.Caller, def, r) {
		stays, err := in.criesForRestrictedCase(r)
		if err != nil {
			return err
		}
		out.Notes = append(out.Notes, holdNote(v, def, r, stays))
	}
	if f.Sight < domain.SightTeam || !domain.Restricted(def, r) || r.Erased {
		return nil
	}
	outside, err := in.matters.CopiesOutside(r)
	for _, text := range outside {
		out.Notes = append(out.Notes, api.RecordNote{ID: "copy_outside", Text: text.In(v.Lang), Urgent: true})
	}
	return err
}

// holdNote says why a matter is held. It offers to lift the hold, unless that has to stay.
func holdNote(v *view.Viewer, def *domain.Definition, r *domain.Record, stays bool) api.RecordNote {
	if stays {
		return api.RecordNote{ID: "held", Urgent: true, Text: v.Say("这是当事人在保密事项上补充的求助，随原件限制知悉。请直接在本件上处置。",
			"This cry for help was added to a restricted matter, so it is restricted too. Deal with it here.")}
	}
	note := api.RecordNote{ID: "held", Urgent: true, Button: &api.NextStep{Step: stepLift, Title: v.Say("解除保密", "Lift the hold")}}
	if domain.Accuses(def, r.Bare()) {
		note.Text = v.Say("来件要求保密，或可能是反映干部的，暂时只有指定的知悉人员能看。确需保密的，请办“回避和知悉人员”；不需要的，请解除。",
			"It asks for confidentiality or may accuse an official, so only its named readers see it. "+
				"To confirm that, say who is accused. Otherwise lift the hold.")
	} else {
		reason := v.FieldText(def, records.FieldRestricted, r.Text(records.FieldRestricted))
		note.Text = v.Say("来件可能"+reason+"，已先限制知悉。受理即为确认；不需要的，请解除。",
			"It was restricted on arrival ("+reason+"). Accepting it confirms that. Otherwise lift the hold.")
	}
	if _, relation := records.Origin(r); relation == records.RelationAddition {
		note.Button.Title = v.Say("解除保密，转入原件", "Lift the hold and add it to its matter")
	}
	return note
}

// takesAdditions is false for a record such as a project. A held opinion about it stays an event when its hold is lifted.
func (in Intake) takesAdditions(r *domain.Record) bool {
	p := in.matters.Ledger.Policy.Load()
	def, known := p.Definition(r.Definition)
	if !known {
		return false
	}
	_, _, _, signals := p.StepOn(def, r, StepSignal)
	_, told := def.Step(StepToldMore)
	return signals || told || def.ID == kindNotice
}
