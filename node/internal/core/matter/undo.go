package matter

import (
	"context"
	"slices"
	"time"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/policy"
	"github.com/fengqiao/fengqiao/node/internal/lib/errs"
)

// UndoWithin is how long a step can be taken back. Later others have seen it
// and count on it: then there are the steps that lead back.
const UndoWithin = 2 * time.Minute

// Undoable gives the step on r that the caller may still take back, the actor
// as whom, and until when.
func (b *Matters) Undoable(
	p *policy.Policy,
	c policy.Caller,
	def *domain.Definition,
	r *domain.Record,
) (step *domain.Entry, as envelope.Actor, until int64) {
	now, _ := b.Ledger.Clock.Now()
	for _, g := range c.Grants {
		as = envelope.Actor{User: c.User, Organisation: g.Organisation, Role: g.Role}
		last, ok := r.Undoable(def, as)
		if ok && last.Step == domain.StepReport && domain.IsResponse(def) {
			return nil, envelope.Actor{}, 0 // the county may be reading it
		}
		if ok && slices.ContainsFunc(r.Appended, func(e domain.Entry) bool {
			return e.Actor.User == c.User && e.Effect == domain.Note && e.At > last.At
		}) {
			return nil, envelope.Actor{}, 0 // undo means what one did last, and a note stays
		}
		if ok && p.ActsUnder(c, g) && !p.Recuses(c.User, g, def, r) && now < last.At+UndoWithin.Milliseconds() &&
			b.readsToUndo(p, c, as, def, r) {
			return last, as, last.At + UndoWithin.Milliseconds()
		}
	}
	return nil, envelope.Actor{}, 0
}

// readsToUndo is guardReading for an undo. Somebody whose own step took a record out of their sight may still take that back.
func (b *Matters) readsToUndo(p *policy.Policy, c policy.Caller, as envelope.Actor, def *domain.Definition, r *domain.Record) bool {
	if policy.Reads(p, c.Subject, def, r) {
		return true
	}
	before, folds := b.previewUndo(p, c, as, r)
	inherited := domain.ProtectionOf(r)
	return folds && policy.Reads(p, c.Subject, def, before.Protected(&inherited))
}

// previewUndo returns a record as taking back its last step would leave it.
func (b *Matters) previewUndo(p *policy.Policy, c policy.Caller, by envelope.Actor, r *domain.Record) (after *domain.Record, folds bool) {
	t := &Turn{b.Ledger.ReadOnlyTurnUnder(p), b}
	undo := &Draft{Caller: c, Ref: r.Definition, Step: &domain.Step{ID: domain.StepUndo}, Record: r.ID}
	return t.preview(r, b.TrialOperation(p, undo, by))
}

// Undo takes back the caller's own step, the newest on the record, of which
// seen is the version. Asking again changes nothing.
func (b *Matters) Undo(ctx context.Context, c policy.Caller, id envelope.RecordID, seen string) error {
	if _, _, err := b.Lookup.Visible(b.Ledger.Policy.Load(), c.Subject, id); err != nil {
		return err
	}
	version, err := b.Lookup.ParseVersion(seen)
	if err != nil {
		return err
	}
	return b.Transact(ctx, func(t *Turn) error {
		r, err := t.Record(id)
		if err != nil {
			return err
		}
		def, _ := t.Policy().Definition(r.Definition)
		if undone(r, *version) {
			return nil
		}
		if *version != r.LastA {
			return &errs.Changed{Record: r, Since: *version}
		}
		_, as, until := b.Undoable(t.Policy(), c, def, r)
		if until == 0 {
			return &errs.Refusal{Verdict: envelope.Verdict{Code: envelope.Invalid, Reason: domain.ReasonNothing}, Record: r}
		}
		op := &envelope.Operation{Record: id, Class: envelope.ClassA, Step: domain.StepUndo, Definition: r.Definition, Actor: as}
		c.NameShift(op)
		_, err = t.Stage(op, nil)
		return err
	})
}

// undone reports whether the step of that version was taken back already.
func undone(r *domain.Record, version envelope.OpID) bool {
	i := slices.IndexFunc(r.Steps, func(e domain.Entry) bool { return e.Op == version })
	return i >= 0 && i+1 < len(r.Steps) && r.Steps[i+1].Effect == domain.Undo
}
