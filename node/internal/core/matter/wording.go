package matter

import (
	"context"
	"slices"
	"strings"

	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/marks"
	"github.com/fengqiao/fengqiao/node/internal/core/policy"
	"github.com/fengqiao/fengqiao/node/internal/core/protection"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/lib/errs"
)

// StepReword is the action by which the desk gives or corrects a wording without another step.
const StepReword = "reword"

// ReachesUnits reports whether a step brings a matter before a unit, and so may come with a wording.
func ReachesUnits(step *domain.Step) bool {
	tells := step.Effect == domain.CopyTo && (step.ID == "copy" || step.ID == records.StepConsult)
	return step.Holder == domain.HolderTo || step.Effect == domain.AskAssist || tells || step.Converts() && step.Opens.Holder != ""
}

// planWithWording is planStep with the request's wording and contact. They are written first, so the step can still be undone.
func (b *Matters) planWithWording(ctx context.Context, q Request) (Plan, error) {
	if q.Input.Wording == "" && !q.Input.Contact && q.Step != StepReword {
		return b.planStep(ctx, q)
	}
	r, def, err := b.Lookup.VisibleOrRefused(b.Ledger.Policy.Load(), q.Caller.Subject, q.Record)
	if err != nil {
		return Plan{}, err
	}
	if q.Step == StepReword {
		wording, err := b.draftWording(q.Caller, def, r, q.Input.Wording)
		return Plan{Drafts: []*Draft{wording}}, err
	}
	step, known := def.Step(q.Step)
	if !known || !ReachesUnits(step) {
		return Plan{}, errs.Wrong("wording", "unknown_field", "这一步不带转述", "This step takes no wording.")
	}
	plan, err := b.planStep(ctx, q)
	if err != nil || len(plan.Drafts) == 0 {
		return plan, err
	}
	if q.Input.Contact && (!step.Converts() || step.Opens.Holder == domain.FieldVillage) { // A committee knows its parties anyway.
		units, _ := StringList(q.Input.Inputs["targets"])
		if to := records.Text(q.Input.Inputs["to"]); to != "" {
			units = []string{to}
		} else if step.Converts() && r.Has(domain.FieldVillage) {
			units = []string{r.Text(domain.FieldVillage)} // It runs the errand.
		}
		contact, err := b.DraftContact(q.Caller, def, r, units)
		if err != nil {
			return Plan{}, err
		}
		Precede(plan.Drafts[0], r, contact)
	}
	if q.Input.Wording != "" {
		wording, err := b.draftWording(q.Caller, def, r, q.Input.Wording)
		if err != nil {
			return Plan{}, err
		}
		Precede(plan.Drafts[0], r, wording)
	}
	return plan, nil
}

// DraftContact drafts the note that gives the reporter's name and number to some units, while they work on the matter.
func (b *Matters) DraftContact(c policy.Caller, def *domain.Definition, r *domain.Record, units []string) (*Draft, error) {
	if !b.Protection.MayWord(c, def, r) || !protection.IsReport(r) {
		return nil, errs.ErrForbidden
	}
	mentioned, err := b.Protection.MentionedUnits(r, "")
	if err != nil {
		return nil, err
	}
	p := b.Ledger.Policy.Load()
	var names []string
	for i, unit := range units {
		units[i] = policy.Resolve(p, r.Custodian, unit)
		names = append(names, b.Lookup.TargetName(p, units[i]))
		if slices.Contains(mentioned, units[i]) {
			return nil, errs.Wrong("contact", "mentioned", "来件提到了"+names[i]+"或其人员，不能把反映人的姓名和电话给他们",
				"The report mentions "+names[i]+" or one of its people, so they cannot get the reporter's name and number.")
		}
	}
	if len(units) == 0 {
		return nil, errs.Wrong("contact", "unknown_field", "这一步没有承办单位可以联系反映人", "This step has no unit that could contact the reporter.")
	}
	note := "反映人同意联系，姓名和电话已提供给" + strings.Join(names, "、")
	d, err := b.DraftStep(protection.AsDesk(c, r), r.ID, records.StepNote, "", Input{Note: note})
	if err == nil {
		d.Open = marks.Released.With(map[string]any{domain.InTargets: units})
	}
	return d, err
}

func (b *Matters) draftWording(c policy.Caller, def *domain.Definition, r *domain.Record, text string) (*Draft, error) {
	if !b.Protection.MayWord(c, def, r) {
		return nil, errs.ErrForbidden
	}
	var rd Reader
	text, valid := rd.clean("wording", domain.Text{ZH: "转述", EN: "The wording"}, text, MaxNote)
	if !valid {
		return nil, rd.wrong.OrNil()
	}
	if text == "" {
		return nil, errs.Wrong("wording", "required", "请写明给承办单位看的内容", "Write what the unit is to read.")
	}
	d, err := b.DraftStep(protection.AsDesk(c, r), r.ID, records.StepNote, "", Input{Note: text})
	if err != nil {
		return nil, err
	}
	d.Open = marks.Wording.Values()
	return d, nil
}
