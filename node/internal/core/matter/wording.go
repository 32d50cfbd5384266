package matter

import (
	"context"

	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/lookup"
	"github.com/fengqiao/fengqiao/node/internal/core/marks"
	"github.com/fengqiao/fengqiao/node/internal/core/policy"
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

// planWithWording is planStep with the request's wording. That is written first, so the step can still be undone.
func (b *Matters) planWithWording(ctx context.Context, q Request) (Plan, error) {
	if q.Input.Wording == "" && q.Step != StepReword {
		return b.planStep(ctx, q)
	}
	r, def, err := b.Lookup.VisibleOrRefused(b.Ledger.Policy.Load(), q.Caller.Subject, q.Record)
	if err != nil {
		return Plan{}, err
	}
	if step, known := def.Step(q.Step); q.Step != StepReword && (!known || !ReachesUnits(step)) {
		return Plan{}, errs.Wrong("wording", "unknown_field", "这一步不带转述", "This step takes no wording.")
	}
	wording, err := b.draftWording(q.Caller, def, r, q.Input.Wording)
	if err != nil {
		return Plan{}, err
	}
	if q.Step == StepReword {
		return Plan{Drafts: []*Draft{wording}}, nil
	}
	plan, err := b.planStep(ctx, q)
	if err == nil && len(plan.Drafts) > 0 {
		Precede(plan.Drafts[0], r, wording)
	}
	return plan, err
}

// MayWord reports whether the caller belongs to the desk that reads a report and words it for units.
func MayWord(p *policy.Policy, c policy.Caller, def *domain.Definition, r *domain.Record) bool {
	note, known := def.Step(records.StepNote)
	c = policy.AsKeeper(c, r)
	return known && !r.Erased && lookup.See(p, c.Subject, def, r).Sight == domain.SightTeam && policy.MayTake(p, c, def, note, r)
}

func (b *Matters) draftWording(c policy.Caller, def *domain.Definition, r *domain.Record, text string) (*Draft, error) {
	if !MayWord(b.Ledger.Policy.Load(), c, def, r) {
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
	d, err := b.DraftStep(policy.AsKeeper(c, r), r.ID, records.StepNote, "", Input{Note: text})
	if err != nil {
		return nil, err
	}
	d.Open = marks.Wording.Values()
	return d, nil
}
