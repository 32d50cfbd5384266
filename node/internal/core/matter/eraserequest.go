package matter

import (
	"cmp"
	"context"
	"errors"

	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/audit"
	"github.com/fengqiao/fengqiao/node/internal/core/lookup"
	"github.com/fengqiao/fengqiao/node/internal/core/marks"
	"github.com/fengqiao/fengqiao/node/internal/core/policy"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/lib/errs"
)

// Erasing needs two people and a waiting period (consent.go). Until then, the step that erases is stored as a note that asks for it.

// completeErasureRequest turns the erasing step into such a note: the first person asks, and the second agrees.
func (b *Matters) completeErasureRequest(_ context.Context, w *write, d *Draft) ([]*Draft, error) {
	if err := b.GuardConsent(d.Caller, d.Def, d.before, records.Text(d.Values.Open[domain.InReason])); err != nil {
		return nil, err
	}
	consent := lookup.ConsentOn(b.Ledger.Policy.Load(), d.Def, d.before)
	if consent.Asked == nil {
		return nil, asErasureNote(w, d, marks.ErasingAsked, consent)
	}
	return nil, asErasureNote(w, d, marks.ErasingAgreed, consent)
}

// planErasureStop is the Taker of the step that withdraws a request. Whoever could agree to an erasure can stop it.
func (b *Matters) planErasureStop(_ context.Context, q Request) (plan Plan, err error) {
	if q.Step != records.StepStopErasing {
		return plan, nil
	}
	p := b.Ledger.Policy.Load()
	r, def, err := b.Lookup.Visible(p, q.Caller.Subject, q.Record)
	if err != nil {
		return plan, err
	}
	erase := policy.EraseStep(def)
	if erase == nil {
		return plan, errs.ErrNotFound
	}
	if !policy.MayTake(p, q.Caller, def, erase, r) && !policy.Knows(def, r, q.Caller.User) {
		return plan, errs.ErrForbidden
	}
	consent := lookup.ConsentOn(p, def, r)
	if consent.Asked == nil {
		return plan, errs.Wrong("step", "nothing_asked", "没有待执行的清除申请", "Nobody asked to erase this matter.")
	}
	note, _ := records.StepOf(def, domain.Note)
	d, err := b.authoriseStep(Request{Caller: q.Caller, Record: r.ID, Step: note, Input: Input{Note: cmp.Or(q.Input.Note, "停止清除")}})
	if err != nil {
		return plan, err
	}
	d.completer = func(_ context.Context, w *write, d *Draft) ([]*Draft, error) {
		return nil, asErasureNote(w, d, marks.ErasingStopped, consent)
	}
	return Plan{Drafts: []*Draft{d}}, nil
}

// asErasureNote turns a draft into the note that asks for, agrees to or stops an erasure, and audits that with the reason.
func asErasureNote(w *write, d *Draft, action marks.Mark, consent records.Consent) error {
	note, ok := records.StepOf(d.Def, domain.Note)
	if !ok {
		return errs.ErrForbidden
	}
	d.Step, _ = d.Def.Step(note)
	d.seen = nil
	d.Open = action.With(map[string]any{domain.InStep: string(domain.Erase)})
	reason := records.Text(d.Values.Open[domain.InReason])
	if consent.Asked != nil {
		reason = records.Text(consent.Asked.Inputs["reason"])
		d.Open[domain.InReason], d.Open[domain.InOffer] = reason, domain.OpText(consent.Asked.Op)
	}
	w.audit = &audit.Entry{Action: string(action), ObjectKind: d.Def.ID, Object: d.Record.String(), Reason: reason, Result: "ok"}
	return nil
}

// planSecondConsent is the Taker for a second person who may agree to an erasure, but may not write on the record.
// The box writes their consent for them.
func (b *Matters) planSecondConsent(_ context.Context, q Request) (plan Plan, err error) {
	r, err := b.Ledger.Record(q.Record)
	if errors.Is(err, errs.ErrNotFound) {
		return plan, nil
	} else if err != nil {
		return plan, err
	}
	p, c := b.Ledger.Policy.Load(), q.Caller
	def, known := p.Definition(r.Definition)
	if !known || policy.EraseStep(def) == nil || q.Step != policy.EraseStep(def).ID || policy.IsMachine(c.Subject) || p.Erases(c, def, r) {
		return plan, nil
	}
	consent := lookup.ConsentOn(p, def, r)
	if consent.Asked == nil || consent.Agreed != nil {
		return plan, nil
	}
	if may, err := b.MayBeSecondPerson(p, c.User, def, r, consent.Asked.Actor.User); err != nil || !may {
		return plan, err
	}
	restate, _ := records.StepOf(def, domain.Restate)
	step, _ := def.Step(restate)
	reason := consent.Asked.Inputs["reason"]
	d := &Draft{Caller: b.Ledger.SystemCaller(r.Custodian), Def: def, Ref: r.Definition, Step: step, Record: r.ID}
	d.Open = marks.ErasingAgreed.With(map[string]any{
		domain.InOffer:   domain.OpText(consent.Asked.Op),
		domain.InReason:  reason,
		domain.InTargets: []string{c.User.String(), p.OfficeOf(c, r)},
	})
	entry := audit.Entry{Action: string(marks.ErasingAgreed), ObjectKind: def.ID, Object: r.ID.String(),
		Reason: records.Text(reason), Result: "ok"}
	return Plan{Drafts: []*Draft{d}, Audit: &entry}, nil
}
