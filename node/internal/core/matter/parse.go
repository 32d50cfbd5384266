package matter

import (
	"cmp"
	"context"
	"maps"
	"slices"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/custody"
	"github.com/fengqiao/fengqiao/node/internal/core/policy"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/core/status"
)

// parse reads the input of each draft that has not been parsed yet.
func (b *Matters) parse(_ context.Context, w *write) error {
	for _, d := range w.drafts {
		if d.input == nil {
			continue
		}
		if err := b.parseDraft(d); err != nil {
			return err
		}
	}
	return nil
}

func (b *Matters) parseDraft(d *Draft) error {
	p, r, in, given := b.Ledger.Policy.Load(), d.before, *d.input, d.Fields
	d.input = nil
	if err := b.Parse(p, d, r, in); err != nil {
		return err
	}
	d.Fields = append(d.Fields, given...)
	envelope.SortSealed(d.Fields)
	if (d.Step.Effect == domain.Recall || d.Step.Effect == domain.TakeOver) && policy.IsClosed(p, r.Custodian) {
		maps.Copy(d.Values.Open, status.ClosureInputs(d.Def, r))
	}
	if d.Step.Effect == domain.Recall && d.Values.Open[domain.InTo] == nil {
		d.Values.Open[domain.InTo] = p.AboveTenant(r.Custodian)
	}
	return nil
}

// Parse parses an input into a draft, and encrypts its texts. existing is nil for a new record.
func (b *Matters) Parse(p *policy.Policy, d *Draft, existing *domain.Record, in Input) error {
	if err := b.readWithAnswer(p, d, existing, in); err != nil {
		return err
	}
	d.Relay = in.Relay
	nameSuccessors(p, d)
	if existing != nil && d.Def.ID == records.KindOrganisation {
		keepFormerName(existing, &d.Values)
	}
	return b.encrypt(p, d, existing)
}

// sealerFor returns what seals the texts of a draft: for the readers of its record, or for a tenant if the record is new.
func (b *Matters) sealerFor(p *policy.Policy, d *Draft, existing *domain.Record) (*custody.Sealer, error) {
	tenant := p.TenantOf(p.Creator(d.Caller, d.Step).Organisation)
	if existing == nil && slices.Contains(d.Def.Shared, d.Step.To) { // The county may read it from its first step.
		existing = &domain.Record{ID: d.Record, Definition: d.Ref, State: d.Step.To, Custodian: tenant}
	}
	return b.Custody.SealerFor(d.Record, d.Def.ID, existing, tenant)
}

func (b *Matters) encrypt(p *policy.Policy, d *Draft, existing *domain.Record) error {
	s, err := b.sealerFor(p, d, existing)
	if err != nil {
		return err
	}
	for _, t := range d.Values.Text {
		if err := s.Add(t.Path, t.Value, t.mask); err != nil {
			return err
		}
	}
	envelope.SortSealed(s.Fields)
	d.Fields, d.Frames = s.Fields, s.Frames
	return nil
}

// ParseValues parses an input into a draft and encrypts nothing, as a dry run needs it.
func (b *Matters) ParseValues(p *policy.Policy, d *Draft, in Input) (err error) {
	in.From = cmp.Or(in.From, d.Record)
	d.Values, err = b.readInput(p, d.Caller, d.Def, d.Step, in)
	if err == nil && (d.Step.Effect == domain.Create || d.Step.Effect == domain.Amend) {
		b.deriveTypes(d.Def, &d.Values)
	}
	if err == nil && d.Step.Takes(fieldPrevented) {
		d.Values.derivePrevented()
	}
	return err
}
