package matter

import (
	"cmp"
	"context"
	"errors"
	"maps"
	"slices"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/ledger"
	"github.com/fengqiao/fengqiao/node/internal/lib/errs"
)

// commit has the writer validate the drafts and append them to the journal, all or none. They are durable when it returns.
func (b *Matters) commit(ctx context.Context, w *write) error {
	head, key := w.drafts[0], ledger.RequestKey(w.Caller)
	head.mac = w.mac
	if w.byCounty {
		r, err := b.agree(ctx, head)
		w.finish(r)
		return err
	}
	if err := cmp.Or(b.Ledger.Storage.Space.Take(0), b.notAnswered(key)); err != nil {
		return err
	}
	w.underway = w.drafts
	b.underway.add(w.underway, 1)
	w.records = make([]*domain.Record, len(w.drafts))
	return b.Transact(ctx, func(t *Turn) error {
		claim, repeated, err := t.Claim(key, head.Step.ID, w.mac)
		if err != nil {
			return err
		}
		if repeated {
			w.records[0], err = t.Record(claim.Record)
			return err
		}
		for i, d := range w.drafts {
			d.n, d.m = uint16(i+1), uint16(len(w.drafts))
			if err = t.precede(d); err != nil {
				return err
			}
			if w.records[i], err = t.StageDraft(d, key); err != nil {
				return err
			}
		}
		return nil
	})
}

// precede stages the steps that come before a draft, on the version that the caller saw.
func (t *Turn) precede(d *Draft) error {
	if d.first == nil {
		return nil
	}
	r, err := t.Record(d.Record)
	if err == nil {
		err = t.current(d, r)
	}
	if err == nil {
		err = t.precede(d.first)
	}
	if err == nil {
		_, err = t.StageDraft(d.first, "")
	}
	d.seen = nil
	return err
}

// StageDraft validates a draft, builds its operation, and adds that to the writer's next append.
func (t *Turn) StageDraft(d *Draft, key string) (*domain.Record, error) {
	r, err := t.Record(d.Record)
	if err != nil && !errors.Is(err, errs.ErrNotFound) {
		return nil, err
	}
	actor, err := t.check(d, r)
	if err != nil {
		return nil, err
	}
	class, _ := domain.ClassOf(d.Step.Effect)
	if class == envelope.ClassC && t.Matters.Ledger.InCounty() {
		return nil, errs.ErrNeedsCounty
	}
	op := &envelope.Operation{Record: d.Record, Class: class, Step: d.Step.ID, Definition: d.Ref, Actor: actor,
		Open: map[string]any{}, Sealed: d.Fields}
	maps.Copy(op.Open, d.Values.Open)
	maps.Copy(op.Open, d.Open)
	d.Caller.NameShift(op)
	if d.seen != nil {
		op.LastA = d.seen
	}
	if key != "" && d.n <= 1 { // The first operation carries the key for the whole request.
		op.Request = &envelope.Request{Key: key, MAC: d.mac, N: d.n, M: d.m}
	}
	if r != nil && d.Step.Effect == domain.Adopt {
		ledger.QuoteLate(r, op)
	}
	t.keepDeskOnTeam(d, r, op)
	if err := errors.Join(t.nameReaders(d, r, op), t.number(d, r, op)); err != nil {
		return nil, err
	}
	frames := d.Frames
	if r != nil {
		grants, err := t.Grants(op, r)
		if err != nil {
			return nil, err
		}
		frames = append(slices.Clip(frames), grants...)
	}
	after, err := t.Stage(op, frames)
	return after, Explain(err, d, op)
}

// check tests a draft against its record as it stands now, and returns the grant under which the caller acts.
func (t *Turn) check(d *Draft, r *domain.Record) (envelope.Actor, error) {
	if err := t.current(d, r); err != nil {
		return envelope.Actor{}, err
	}
	actor, ok := t.actor(d, r)
	if !ok {
		return actor, errs.ErrForbidden
	}
	return actor, t.validate(d, r)
}

// current returns *Changed if the record has a class A step that the person did not see.
// A step that was reissued counts as the one that they saw, and a mere move to newer rules is no change.
func (t *Turn) current(d *Draft, r *domain.Record) error {
	if d.seen == nil || r == nil || *d.seen == r.LastA {
		return nil
	}
	seen := t.Matters.Lookup.ReissuedAs(*d.seen)
	row, err := t.VerdictOf(seen)
	if err != nil {
		return err
	}
	if row.Verdict.Reason == domain.ReasonAgain {
		seen = row.Verdict.With
	}
	if onlyRenewedSince(r, seen) {
		seen = r.LastA
	}
	if seen != r.LastA {
		return &errs.Changed{Record: r, Since: seen}
	}
	d.seen = &seen
	return nil
}

// actor picks the grant under which the person may take the step.
func (t *Turn) actor(d *Draft, r *domain.Record) (envelope.Actor, bool) {
	c := d.Caller.ForStep(d.Def, d.Step)
	if d.Step.Effect == domain.Create {
		a := t.Policy().Creator(c, d.Step)
		return a, a.Role != ""
	}
	for _, g := range c.Grants {
		a, p := c.Actor(g), t.Policy()
		if r != nil && p.ActsUnder(c, g) && p.MayStep(a, d.Def, d.Step, r) && !p.RecusesFrom(c.User, g, d.Def, d.Step, r) {
			return a, true
		}
	}
	return envelope.Actor{}, false
}

// number gives a record its serial number, if the step calls for one. The number contains the year,
// so none is given while the clock is unsure, and the record keeps its receipt code.
func (t *Turn) number(d *Draft, r *domain.Record, op *envelope.Operation) error {
	rule := d.Def.Number
	renumberAdopted(r, op)
	now, quality := t.Matters.Ledger.Clock.Now()
	if err := t.NumberDossier(r, op, now); err != nil {
		return err
	}
	if op.Open[domain.InNumber] != nil { // what an import brings has its own
		return t.Follow(d.Def, r, op, now)
	}
	if !rule.Gives(ledger.TakenStep(op)) || r != nil && r.Number != "" {
		return nil
	}
	if given, err := t.numberGivenBefore(r, op); given != "" || err != nil {
		op.Open[domain.InNumber] = given
		return err
	}
	if quality == envelope.TimeUnknown || quality == envelope.TimeSuspect {
		return nil
	}
	number, err := t.NextNumber(d.Def, r, op, now)
	if err != nil {
		return err
	}
	op.Open[domain.InNumber] = number
	return nil
}

// Explain adds to a refusal which conditions a person must meet.
func Explain(err error, d *Draft, op *envelope.Operation) error {
	var refusal *errs.Refusal
	if !errors.As(err, &refusal) {
		return err
	}
	before := refusal.Record
	if before == nil {
		before = &domain.Record{}
	}
	refusal.Failed = domain.Missing(d.Def, d.Step, before, op)
	return refusal
}
