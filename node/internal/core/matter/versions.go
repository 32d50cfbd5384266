package matter

import (
	"context"
	"fmt"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/catalog"
	"github.com/fengqiao/fengqiao/node/internal/core/custody"
	"github.com/fengqiao/fengqiao/node/internal/core/ledger"
	"github.com/fengqiao/fengqiao/node/internal/core/policy"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
)

// RaiseLevel brings the newer rules of this release into force on a box that
// lives alone. From then on the release before does not read what it writes.
func (b *Matters) RaiseLevel(ctx context.Context, level uint16) error {
	if b.Ledger.InCounty() || level <= b.Ledger.OwnLevel() || level > envelope.Level {
		return custody.ErrLevel
	}
	if err := b.Custody.SaveLevel(level); err != nil {
		return err
	}
	return b.AdoptDefinitions(ctx)
}

// AdoptDefinitions puts the embedded kinds into the order where the order
// lacks them or has an older version, as far as the level in force goes.
// Alone a box agrees with itself; in a county its own box does it for all.
func (b *Matters) AdoptDefinitions(ctx context.Context) error {
	b.Custody.Adopting.Lock()
	defer b.Custody.Adopting.Unlock()
	if !b.Custody.AdoptsKinds() {
		return nil
	}
	p := b.Ledger.Policy.Load()
	for _, k := range b.Ledger.Kinds.Embedded.KindsAt(b.Ledger.Level()) {
		if err := b.adoptShipped(ctx, p, k); err != nil {
			return fmt.Errorf("service: adopt kind %s: %w", k.Definition.ID, err)
		}
	}
	return nil
}

// adoptShipped adopts a shipped version unless the box has it or a later one. The deadlines that the office has set go along.
func (b *Matters) adoptShipped(ctx context.Context, p *policy.Policy, k *catalog.Kind) error {
	own, text := p.Definitions[p.Current[k.Ref.ID]], k.Source
	if own == nil {
		return b.Adopt(ctx, b.Ledger.OwnCaller(), k.Definition, string(text))
	}
	basis, recognised := b.Ledger.Kinds.Embedded.BasisOf(own)
	switch {
	case recognised && basis.Ref.Version >= k.Ref.Version, !recognised && own.Version >= k.Ref.Version:
		return nil
	case !recognised || basis.Ref == p.Current[k.Ref.ID]:
		return b.Adopt(ctx, b.Ledger.OwnCaller(), k.Definition, string(text))
	}
	text, err := catalog.WithDeadlines(text, max(p.NextVersion(own.ID), k.Ref.Version+1),
		catalog.CarryDeadlines(own, basis.Definition, k.Definition))
	if err != nil {
		return err
	}
	def, err := b.CheckDefinition(text)
	if err != nil {
		return err
	}
	return b.Adopt(ctx, b.Ledger.OwnCaller(), def, string(text))
}

// FollowLevel adopts the kinds that waited for a level which has come into
// force since the box looked last.
func (b *Matters) FollowLevel(ctx context.Context) error {
	level := b.Ledger.Level()
	if level <= max(uint16(b.Custody.Followed.Load()), ledger.FirstLevel) {
		return nil
	}
	if err := b.AdoptDefinitions(ctx); err != nil {
		return err
	}
	b.Custody.Followed.Store(uint32(level))
	return nil
}

// underNewRules drafts the box's step that brings a matter under the version
// of its kind that a draft follows.
func (b *Matters) underNewRules(d *Draft, r *domain.Record) *Draft {
	id, ok := records.StepOf(d.Def, domain.Restate)
	if !ok {
		return nil // the fold refuses the step then
	}
	step, _ := d.Def.Step(id)
	return &Draft{Caller: b.Ledger.SystemCaller(r.Custodian), Def: d.Def, Ref: d.Ref, Step: step, Record: r.ID}
}

// onlyRenewedSince reports whether all that followed a step is the box's move of the record to a newer version of its kind.
func onlyRenewedSince(r *domain.Record, seen envelope.OpID) bool {
	n := len(r.Steps)
	if n < 2 || r.Steps[n-2].Op != seen {
		return false
	}
	last := r.Steps[n-1]
	return last.Effect == domain.Restate && last.Op == r.LastA && len(last.Changed)+len(last.Inputs) == 0 &&
		(r.Restated == nil || *r.Restated != last.Op)
}
