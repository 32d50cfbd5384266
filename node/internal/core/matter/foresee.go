package matter

import (
	"cmp"
	"errors"
	"maps"
	"slices"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/ledger"
	"github.com/fengqiao/fengqiao/node/internal/core/lookup"
	"github.com/fengqiao/fengqiao/node/internal/core/policy"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/lib/errs"
)

// A page offers only what the writer would accept. The functions here ask the writer's own guards in advance and write nothing.

// rehearsal is a step that somebody has not filled in yet.
type rehearsal struct {
	*Turn
	draft *Draft
	by    envelope.Actor
	r     *domain.Record
}

func rehearse(b *Matters, p *policy.Policy, c policy.Caller, def *domain.Definition, step *domain.Step, r *domain.Record) rehearsal {
	d := &Draft{Caller: c, Def: def, Ref: r.Definition, Step: step, Record: r.ID, Trial: true}
	t := &Turn{b.Ledger.ReadOnlyTurnUnder(p), b}
	by, _ := t.actor(d, r) // The callers have checked the right.
	return rehearsal{t, d, by, r}
}

// guardResult asks the guards that judge what a person's step makes of a record. They get bare records, as in the writer.
func (t *Turn) guardResult(by envelope.Actor, before, after *domain.Record, staffed staffTest) error {
	before, after = before.Bare(), after.Bare()
	return cmp.Or(t.guardAccused(by, before, after), t.guardReach(by, before, after, staffed), t.guardHold(before, after))
}

// refusals separates what a guard has against a step from a failure to read.
func refusals(err error) ([]errs.FieldError, error) {
	var wrong *errs.InputError
	if errors.As(err, &wrong) {
		return wrong.Fields, nil
	}
	return nil, err
}

// DryRun returns a function that tells why a guard would refuse a step on a record whatever is typed, or returns nil.
// A guard marks such a refusal by giving it the path "step", or none.
func (b *Matters) DryRun(p *policy.Policy, c policy.Caller, r *domain.Record) Objector {
	t := &Turn{b.Ledger.ReadOnlyTurnUnder(p), b}
	return func(def *domain.Definition, step *domain.Step) (*errs.FieldError, error) {
		if step.Effect != domain.Move { // The other effects are the same in every kind, and the page knows what they need.
			return nil, nil
		}
		d := &Draft{Caller: c, Def: def, Ref: r.Definition, Step: step, Record: r.ID, Trial: true}
		var wrong errs.InputError
		t.guardByFeatures(d, r, &wrong)
		if at := slices.IndexFunc(wrong.Fields, func(f errs.FieldError) bool { return f.Path == "" || f.Path == "step" }); at >= 0 {
			return &wrong.Fields[at], nil
		}
		if step.Holder == domain.HolderKeep || step.Holder == domain.HolderCustodian || step.Holder == domain.HolderTo {
			return nil, nil
		}
		by, _ := t.actor(d, r)
		after := domain.Sent(p, by, step, r, "")
		if after.Holder == r.Holder || domain.Accuses(def, r) && mayName(step) {
			return nil, nil
		}
		found, err := refusals(t.guardResult(by, r, after, p.Staffed))
		if len(found) == 0 {
			return nil, err
		}
		return &found[0], nil
	}
}

// Objector is the result of DryRun.
type Objector func(*domain.Definition, *domain.Step) (*errs.FieldError, error)

// Destinations returns the organisations, and for a question also the people, to which a step can send a matter as it stands.
func (b *Matters) Destinations(
	p *policy.Policy, c policy.Caller, def *domain.Definition, step *domain.Step, r *domain.Record,
) (out []string, err error) {
	x, staff := rehearse(b, p, c, def, step, r), p.Staff()
	staffed := func(_ domain.Family, target string, pass func(domain.Subject) bool) bool {
		return slices.ContainsFunc(staff[target], pass)
	}
	candidates := slices.Sorted(maps.Keys(p.ByCode))
	if step.ID == records.StepConsult {
		people := slices.DeleteFunc(slices.Sorted(maps.Keys(staff)), func(id string) bool { return p.ByCode[id] != nil })
		candidates = append(people, candidates...)
	}
	for _, to := range candidates {
		if !x.addresses(to) {
			continue
		}
		after := domain.Sent(p, x.by, step, r, to)
		movesOn := func(s domain.Subject) bool {
			_, takesBack := def.Step(records.StepTakeBack) // The desk takes such a matter back instead of dispatching it to itself.
			return p.MovesOn(s, def, after) && !(takesBack && p.Runs(policy.Caller{Subject: s}, r.Custodian))
		}
		if step.Holder == domain.HolderTo && to == r.Custodian && !slices.ContainsFunc(staff[to], movesOn) {
			continue // The writer accepts this, but nobody at the centre could sign for it.
		}
		x.draft.Values.Open = map[string]any{domain.InTo: to, domain.InTargets: []string{to}}
		wrong, err := refusals(cmp.Or(x.validate(x.draft, r), x.guardResult(x.by, r, after, staffed)))
		if err != nil {
			return nil, err
		}
		if len(wrong) == 0 {
			out = append(out, to)
		}
	}
	return out, nil
}

// addresses reports whether the step's effect takes an addressee.
func (x rehearsal) addresses(to string) bool {
	p, step := x.Policy(), x.draft.Step
	switch org := p.ByCode[to]; {
	case org == nil:
		return to != x.by.User.String()
	case org.Closed:
		return false
	case step.Holder == domain.HolderTo:
		return domain.MayAddress(p, x.by, x.r, to)
	case step.Effect == domain.OfferTo, step.Effect == domain.Recall:
		return to != x.r.Custodian && (org.Level == domain.LevelTownship || org.Level == domain.LevelCounty) && p.Handles(x.draft.Def, to)
	case step.Effect == domain.AskAssist:
		return !slices.ContainsFunc(x.r.Assists, func(a domain.Assist) bool { return a.Organisation == to && !a.Done })
	case step.ID == records.StepConsult:
		return org.Level != domain.LevelVillage && org.Level != domain.LevelGrid
	}
	return true
}

// CanMerge reports whether a parent would take a matter that is merged into it.
func (b *Matters) CanMerge(p *policy.Policy, c policy.Caller, child *domain.Record, parent lookup.Found) (bool, error) {
	id, _ := records.StepOf(parent.Def, domain.MergeFrom)
	step, known := parent.Def.Step(id)
	if !known || parent.Record.Suspended || !Offers(p, c, parent.Def, step, parent.Record) {
		return false, nil
	}
	if records.IsEmergency(child) && records.CallsOff(child, parent.Record) {
		return false, nil
	}
	def, _ := p.Definition(child.Definition) // The caller has opened the matter.
	restriction, err := b.restrict(def, child, b.RestrictedFor(parent.Def, parent.Record))
	if err != nil || shutsOut(p, c, restriction, child) {
		return false, err
	}
	x := rehearse(b, p, c, parent.Def, step, parent.Record)
	merged, grown := *child, *parent.Record
	merged.Parent, grown.Children = grown.ID, append(slices.Clip(grown.Children), child.ID)
	wrong, err := refusals(cmp.Or(x.guardResult(x.by, child, &merged, p.Staffed), x.guardResult(x.by, parent.Record, &grown, p.Staffed)))
	return len(wrong) == 0, err
}

// CanUndo reports whether the guards would let somebody take back their last step.
func (b *Matters) CanUndo(p *policy.Policy, c policy.Caller, by envelope.Actor, r *domain.Record) bool {
	t := &Turn{b.Ledger.ReadOnlyTurnUnder(p), b}
	after, folds := b.previewUndo(p, c, by, r)
	return folds && t.guardResult(by, r, after, p.Staffed) == nil
}

// CanAdopt reports whether a late step could be taken now as it was written.
func (b *Matters) CanAdopt(p *policy.Policy, c policy.Caller, def *domain.Definition, r *domain.Record, late domain.LateStep) bool {
	step, _ := domain.AdoptStepAt(def, envelope.Level)
	x := rehearse(b, p, c, def, step, r)
	x.draft.Values.Open = map[string]any{domain.InQuote: domain.OpText(late.Op), domain.InStep: late.Step}
	op := b.TrialOperation(p, x.draft, x.by)
	ledger.QuoteLate(r, op)
	after, folds := x.preview(r, op)
	return folds && x.validate(x.draft, r) == nil && x.guardResult(x.by, r, after, p.Staffed) == nil
}
