package matter

import (
	"maps"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/policy"
	"github.com/fengqiao/fengqiao/node/internal/lib/errs"
)

// Validate holds a draft that was read to the guards that the writer would ask under a policy, and writes nothing.
// r is nil for a new record.
func (b *Matters) Validate(p *policy.Policy, d *Draft, r *domain.Record) error {
	d.Trial = true
	t := &Turn{b.Ledger.ReadOnlyTurnUnder(p), b}
	return t.validate(d, r)
}

// TryAmend tries a change of a record that is to be written without companion steps, and writes nothing.
func (b *Matters) TryAmend(p *policy.Policy, c policy.Caller, r *domain.Record, step string, in Input) error {
	def, known := p.Definition(r.Definition)
	if !known {
		return errs.ErrUnknownKind
	}
	def, ref, s, ok := p.StepOn(def, r, step)
	if !ok || !domain.StepFits(def, s, r) {
		return errs.ErrState
	}
	d := &Draft{Caller: c, Def: def, Ref: ref, Step: s, Record: r.ID}
	t := &Turn{b.Ledger.ReadOnlyTurnUnder(p), b}
	actor, ok := t.actor(d, r)
	if !ok || !policy.MayTake(p, c, def, s, r) {
		return errs.ErrForbidden
	}
	if err := b.ParseValues(p, d, in); err != nil {
		return err
	}
	if err := b.Validate(p, d, r); err != nil {
		return err
	}
	others, err := b.featureCompanions(d, r)
	if err != nil {
		return err
	}
	if len(others) > 0 {
		return errs.Wrong("", "changes_others", "这一处改动还会牵动别的事项，请到台账里修改这一条",
			"This change affects other matters too. Make it on the entry's page.")
	}
	before := *r
	before.Definition = ref // The writer brings an entry under the version in force first.
	op := b.TrialOperation(p, d, actor)
	t.Place(op, &before)
	if _, v := domain.Fold(&before, op, p); v.Code != envelope.Applied {
		return Explain(&errs.Refusal{Verdict: v, Record: r}, d, op)
	}
	return nil
}

// TrialOperation returns the operation of a draft that was read, to be folded and never written. Its texts are not sealed.
func (b *Matters) TrialOperation(p *policy.Policy, d *Draft, actor envelope.Actor) *envelope.Operation {
	now, _ := b.Ledger.Clock.Now()
	op := &envelope.Operation{Origin: b.Ledger.ID.Origin(), Incarnation: b.Ledger.ID.Incarnation(), Record: d.Record, Class: envelope.ClassA,
		Step: d.Step.ID, Definition: d.Ref, Open: maps.Clone(d.Values.Open), Epoch: 1, At: now, Actor: actor,
		Level: envelope.Level, SeatTerm: p.Seat(p.TenantOf(actor.Organisation)).Term}
	for _, text := range d.Values.Text {
		op.Sealed = append(op.Sealed, envelope.SealedField{Path: text.Path})
	}
	envelope.SortSealed(op.Sealed)
	d.Caller.NameShift(op)
	return op
}

// Follows has the writer refuse the draft unless a step is still the last one of its record.
func (d *Draft) Follows(last envelope.OpID) { d.seen = &last }

// WasReached reports whether the writer came to the draft. The last such draft of a refused request is the refused one.
func (d *Draft) WasReached() bool { return d.n > 0 }
