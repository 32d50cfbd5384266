package petitions

import (
	"context"
	"slices"

	"github.com/fengqiao/fengqiao/node/api"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/lookup"
	"github.com/fengqiao/fengqiao/node/internal/core/marks"
	"github.com/fengqiao/fengqiao/node/internal/core/matter"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/core/status"
	"github.com/fengqiao/fengqiao/node/internal/core/view"
	"github.com/fengqiao/fengqiao/node/internal/lib/errs"
	"github.com/fengqiao/fengqiao/node/internal/model/letters"
)

// When a reviewing organ sets the opinion aside, the box starts the next round.

// emptyRound clears the values of the round that ended, so that no form proposes them. The history and the letters keep them.
func emptyRound(step *domain.Step, r *domain.Record, more ...string) matter.Input {
	in := matter.Input{Fields: map[string]any{}}
	for _, f := range step.Fields {
		if r.Has(f.Key) || slices.Contains(more, f.Key) {
			in.Fields[f.Key] = nil
		}
	}
	return in
}

// remandWith drafts the remand that belongs to a step which enters a decision, if there is one.
func (b *petitions) remandWith(d *matter.Draft, r *domain.Record) ([]*matter.Draft, error) {
	s, waits := stageOf(r)
	step, has := d.Def.Step(records.StepRemanded)
	if !waits || !has || d.Step.ID != s.id && d.Step.ID != s.came() || d.Values.Open[s.id+"_decision"] != records.DecisionRemand {
		return nil, nil
	}
	in := emptyRound(step, r, s.organ(), s.id+"_decision", s.id+"_text")
	remand, err := b.app.Commands.DraftStep(b.app.Commands.SystemCaller(r.Custodian), r.ID, step.ID, "", in)
	return []*matter.Draft{remand}, err
}

// followRemand carries out a remand that has replaced another decision.
func (b *petitions) followRemand(ctx context.Context, r *domain.Record) (*domain.Record, error) {
	answer, found := letters.NewestAnswer(r)
	def, known := b.app.Node.Policy().Definition(r.Definition)
	if !found || !known || r.Erased || r.Text(answer.Decision) != records.DecisionRemand || wasClosedElsewhere(r) {
		return r, nil
	}
	step, has := def.Step(records.StepRemanded)
	if !has || !domain.StepFits(def, step, r) { // A paused petition is handled again when it is resumed.
		return r, nil
	}
	return b.app.Commands.Step(ctx, b.app.Commands.SystemCaller(r.Custodian), r.ID, step.ID, "", emptyRound(step, r))
}

// guardAmendedRemand keeps a township from voiding the county's own decision by amending it into a remand. The exception is a decision
// from before the petition moved to this version of the kind, when the county could order a remand only in words.
func guardAmendedRemand(d *matter.Draft, r *domain.Record, wrong *errs.InputError) {
	answer, found := letters.AnswerInForce(r)
	if !found || d.Values.Open[answer.Decision] != records.DecisionRemand {
		return
	}
	byCounty := false
	for _, e := range records.StandingSteps(r)[answer.Step:] {
		if e.Step == review.came() || e.Step == rereview.came() || marks.Of(e) == marks.Overruled {
			byCounty = true
		} else if e.Effect == domain.Restate && len(e.Inputs)+len(e.Changed) == 0 {
			byCounty = false
		}
	}
	if byCounty {
		wrong.Add(answer.Decision, "not_reviewer", "这是上级自己作出的意见，不能改为重新办理", "The county made this decision. It cannot become a remand.")
	}
}

// isCurrent reports whether a decision is about the opinion of the present round.
func isCurrent(r *domain.Record, decision domain.Entry) bool {
	return records.RoundOf(decision) == letters.Remands(r.Steps)
}

func noteRemand(v *view.Viewer, f lookup.Found, out *api.Record) {
	if f.Record.ClockRunning(records.ClockRehandle) && status.IsOpen(f.Def, f.Record) {
		out.Notes = append(out.Notes, api.RecordNote{ID: "remanded", Text: v.Say(
			"上级已撤销原处理意见，责令重新办理。请把上级的意见书送达信访人，并重新出具处理意见。",
			"The higher organ has set the opinion aside. Serve its letter on the petitioner, and issue a new opinion.")})
		return
	}
	round := letters.Remands(f.Record.Steps)
	if round == 0 || f.Sight < domain.SightText {
		return
	}
	for _, l := range letters.Of(v.Policy, f.Def, f.Record) {
		if l.IsDecision() && l.Awaits() && l.Round() < round {
			out.Notes = append(out.Notes, api.RecordNote{ID: "remanded", Text: v.Say(
				l.Organ+"的"+l.Title.ZH+"（"+l.OwnNumber()+"）还没有送达信访人。送达后请在“已出具的文书”里登记。",
				"The letter "+l.OwnNumber()+" of "+l.Organ+" has not been served. Enter its service under Letters issued.")})
			return
		}
	}
}
