package matter

import (
	"cmp"
	"context"
	"slices"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/audit"
	"github.com/fengqiao/fengqiao/node/internal/core/lookup"
	"github.com/fengqiao/fengqiao/node/internal/core/marks"
	"github.com/fengqiao/fengqiao/node/internal/core/policy"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/core/status"
	"github.com/fengqiao/fengqiao/node/internal/lib/errs"
)

// What is wrong in a closed matter can still be put right, as people may ask
// （个人信息保护法第四十六条）. Kinds end their own step for that with the matter, so
// the box takes it for the person: a restatement under the rules that the matter
// follows, which boxes of every level fold. State and clocks stay, the values
// before stand in the timeline, and papers say that the matter was corrected.

// StepCorrect corrects a closed matter. It is the box's, and every kind of
// matter that people work on has it.
const StepCorrect = "correct"

const stateArchived = "archived"

// correctable are the families of these matters. What was signed stays.
var correctable = []domain.Family{domain.FamilyEvent, domain.FamilyMediation, domain.FamilyPetition, domain.FamilyNotice}

// Correction gives the kind's own step that says what is asked for, nil where
// the caller may not correct the matter: those who worked on it may, and of an
// archived one those who may take it out, or file it where nobody can.
func (b *Matters) Correction(p *policy.Policy, c policy.Caller, def *domain.Definition, r *domain.Record) *domain.Step {
	id, ok := records.StepOf(def, domain.Amend)
	_, restates := records.StepOf(def, domain.Restate)
	if !ok || !restates || !slices.Contains(correctable, def.Family) || status.IsOpen(def, r) || r.Merged() || r.Erased || r.Refused ||
		!b.Ledger.HoldsSeat(r.Custodian) {
		return nil
	}
	amend, _ := def.Step(id)
	rule := amend
	if r.State == stateArchived {
		rule = archiving(def)
	}
	if rule == nil || !policy.MayTake(p, c, def, rule, r) {
		return nil
	}
	return amend
}

// archiving is the step that takes a matter out of the archive, else the one that
// files it.
func archiving(def *domain.Definition) (files *domain.Step) {
	for i := range def.Steps {
		s := &def.Steps[i]
		switch {
		case s.Effect != domain.Move || s.To == "" || slices.Equal(s.Roles, []string{domain.RoleBox}): // nobody's own
		case slices.Contains(s.From, stateArchived) && s.To != stateArchived:
			return s
		case s.To == stateArchived:
			files = s
		}
	}
	return files
}

// planCorrection is the Taker of StepCorrect. The input is parsed as that of the kind's own amending step.
func (b *Matters) planCorrection(_ context.Context, q Request) (plan Plan, err error) {
	if q.Step != StepCorrect {
		return plan, nil
	}
	p := b.Ledger.Policy.Load()
	r, def, err := b.Lookup.Visible(p, q.Caller.Subject, q.Record)
	if err != nil {
		return plan, err
	}
	amend := b.Correction(p, q.Caller, def, r)
	if amend == nil {
		return plan, errs.ErrForbidden
	}
	d := &Draft{Caller: q.Caller, Def: def, Ref: r.Definition, Step: amend, Record: r.ID,
		before: r, input: &q.Input, completer: b.completeCorrection}
	if q.Seen != "" {
		d.seen, err = b.Lookup.ParseVersion(q.Seen)
	}
	entry := audit.Entry{Action: StepCorrect, ObjectKind: def.ID, Object: r.ID.String(), Result: "ok"}
	return Plan{Drafts: []*Draft{d}, Audit: &entry}, err
}

// completeCorrection turns the parsed amendment into the box's restatement, which names the person who asked for it.
func (b *Matters) completeCorrection(_ context.Context, w *write, d *Draft) ([]*Draft, error) {
	p, r := b.Ledger.Policy.Load(), d.before
	if err := cmp.Or(lacksOf(d.Step, d, w.Input), guardMeasured(p, d, r)); err != nil {
		return nil, err
	}
	restate, _ := records.StepOf(d.Def, domain.Restate)
	d.Step, _ = d.Def.Step(restate)
	d.Caller = b.Ledger.SystemCaller(r.Custodian)
	d.Open = map[string]any{domain.InTargets: []string{w.Caller.User.String(), p.OfficeOf(w.Caller, r)}}
	return nil, nil
}

// lacksOf names what a correction has to say, which the fold asks of the kind's
// own step alone.
func lacksOf(amend *domain.Step, d *Draft, in Input) error {
	var wrong errs.InputError
	if len(in.Fields) == 0 {
		wrong.Add("fields", "nothing", "请选择要更正的内容", "Choose what to correct.")
	}
	for i := range amend.Inputs {
		if f := &amend.Inputs[i]; f.Required && d.Values.Open["_"+f.Key] == nil {
			wrong.Add(f.Key, "required", "请填写"+f.Title.In("zh"), f.Title.EN+" is needed.")
		}
	}
	return wrong.OrNil()
}

// corrector returns the account that asked for a correction, or "" if the draft is none.
func (d *Draft) corrector() string {
	if by, _ := d.Open[domain.InTargets].([]string); d.Step.Effect == domain.Restate && len(by) == 2 && marks.In(d.Open) == "" {
		return by[0]
	}
	return ""
}

// answerable returns whom the guards judge for an operation. The box writes a correction, but a person asked for it.
func answerable(p *policy.Policy, op *envelope.Operation, before, after *domain.Record) envelope.Actor {
	if before != nil && len(after.Steps) > len(before.Steps) {
		last := &after.Steps[len(after.Steps)-1]
		if person, ok := p.Behind(last); ok && lookup.Corrects(last) {
			return person
		}
	}
	return op.Actor
}
