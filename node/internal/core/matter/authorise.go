package matter

import (
	"context"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/policy"
	"github.com/fengqiao/fengqiao/node/internal/lib/errs"
)

// authorise turns a request into drafts, and checks that the caller may take their steps.
// The commit checks that right again for every draft, also for those that the caller brought.
func (b *Matters) authorise(ctx context.Context, w *write) error {
	if w.plan == nil {
		return nil
	}
	plan, err := w.plan(ctx, w.Request)
	if plan.Done != nil {
		w.finish(plan.Done)
	}
	w.drafts, w.audit = plan.Drafts, plan.Audit
	return err
}

// planStep offers a request to the hooks, and else drafts the kind's own step.
func (b *Matters) planStep(ctx context.Context, q Request) (Plan, error) {
	for _, hook := range b.StepHooks.Steps {
		if hook.Take == nil {
			continue
		}
		if plan, err := hook.Take(ctx, q); err != nil || plan.Done != nil {
			return plan, err
		} else if len(plan.Drafts) > 0 {
			return plan, b.requireVersion(q.Record, plan.Requires)
		}
	}
	for _, hook := range b.StepHooks.Steps {
		if hook.Rewrite == nil {
			continue
		}
		if err := hook.Rewrite(&q); err != nil {
			return Plan{}, err
		}
	}
	d, err := b.authoriseStep(q)
	if err != nil {
		return Plan{}, err
	}
	d.Open, d.Fields, d.completer = q.System, q.Sealed, b.unlessCountyDecides(b.completeStep)
	if d.Step.Effect == domain.Erase {
		d.completer = b.completeErasureRequest
	}
	return Plan{Drafts: []*Draft{d}}, nil
}

// authoriseStep returns the unparsed draft of a step that the caller may take.
func (b *Matters) authoriseStep(q Request) (*Draft, error) {
	p := b.Ledger.Policy.Load()
	r, def, err := b.Lookup.VisibleOrRefused(p, q.Caller.Subject, q.Record)
	if err != nil {
		return nil, err
	}
	def, ref, step, ok := p.StepOn(def, r, q.Step)
	if !ok || step.Effect == domain.Create || step.Effect == domain.CustomEntry {
		return nil, errs.ErrNotFound
	}
	d := &Draft{Caller: q.Caller, Def: def, Ref: ref, Step: step, Record: q.Record, before: r, input: &q.Input}
	if ref != r.Definition {
		d.first = b.underNewRules(d, r)
	}
	if class, _ := domain.ClassOf(step.Effect); class == envelope.ClassA && q.Seen != "" {
		if d.seen, err = b.Lookup.ParseVersion(q.Seen); err != nil {
			return nil, err
		}
	}
	if policy.MayTake(p, q.Caller, def, step, r) {
		return d, nil
	}
	if d.seen != nil && *d.seen != r.LastA { // They may have had the right until somebody else acted.
		return nil, &errs.Changed{Record: r, Since: *d.seen}
	}
	return nil, errs.ErrForbidden
}

// creation returns the unparsed draft of a new record. The commit checks the caller's right.
func (b *Matters) creation(c policy.Caller, id envelope.RecordID, kind, step string, in Input) (*Draft, error) {
	def, ref, ok := b.Ledger.Policy.Load().Kind(kind)
	if !ok {
		if _, waits := b.Ledger.Kinds.Embedded.Kind(kind); waits {
			return nil, policy.ErrNewerRules()
		}
		return nil, errs.ErrUnknownKind
	}
	first, ok := CreateStep(def, step)
	if !ok {
		return nil, errs.ErrUnknownKind
	}
	return &Draft{Caller: c, Def: def, Ref: ref, Step: first, Record: id, input: &in, mac: b.requestMAC(kind, step, "", unsalted(in))}, nil
}

// CreateStep finds a creating step of a kind. An empty ID means the first.
func CreateStep(def *domain.Definition, id string) (*domain.Step, bool) {
	for i := range def.Steps {
		s := &def.Steps[i]
		if s.Effect == domain.Create && (id == "" || id == s.ID) {
			return s, true
		}
	}
	return nil, false
}

// requireVersion returns *errs.Changed if a record has moved on since the person saw it.
func (b *Matters) requireVersion(id envelope.RecordID, seen string) error {
	if seen == "" {
		return nil
	}
	version, err := b.Lookup.ParseVersion(seen)
	if err != nil {
		return err
	}
	r, err := b.Ledger.Record(id)
	if err == nil && b.Lookup.ReissuedAs(*version) != r.LastA {
		return &errs.Changed{Record: r, Since: *version}
	}
	return err
}
