package search

import (
	"cmp"
	"context"
	"errors"
	"math"
	"slices"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/catalog"
	"github.com/fengqiao/fengqiao/node/internal/core/marks"
	"github.com/fengqiao/fengqiao/node/internal/core/matter"
	"github.com/fengqiao/fengqiao/node/internal/core/policy"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/core/released"
)

const (
	fieldFirst  = "first"
	fieldRepeat = "repeat_no"
)

// tellFirst marks a petition as a first one, where nobody has said, unless its petitioners have brought the same subject before.
// All its readers see the mark and its deadline, so a restricted petition never counts.
func (b *Search) tellFirst(c policy.Caller, d *matter.Draft, r *domain.Record) ([]*matter.Draft, error) {
	if d.Def.Family != domain.FamilyPetition || c.User.IsZero() || !d.Step.Takes(fieldFirst) || !b.registers(c, d.Def) {
		return nil, nil
	}
	before := r
	if r == nil {
		before = &domain.Record{}
	}
	after := matter.WithValues(before, d)
	if after.Open[fieldFirst] != nil || after.Int(fieldRepeat) > 1 || domain.Accuses(d.Def, after) {
		return nil, nil
	}
	fields, err := b.comparedValues(d.Def, r)
	if err != nil {
		return nil, err
	}
	for _, text := range d.Values.Text {
		fields[text.Path] = text.Value
	}
	if len(numbersIn(d.Def, fields)) == 0 {
		return nil, nil
	}
	others, err := b.petitionsOf(d.Def, fields, cmp.Or(before.Custodian, b.Ledger.Policy.Load().TenantOfCaller(c)), d.Record)
	if err != nil {
		return nil, err
	}
	repeats, err := b.repeats(fields, others)
	if err == nil && !repeats {
		d.Values.Open[fieldFirst] = true
	}
	return nil, err
}

// petitionsOf returns the other petitions at a tenant that have one of the ID cards or phones in some fields.
func (b *Search) petitionsOf(
	def *domain.Definition, fields map[string]any, tenant string, self envelope.RecordID,
) (all []*domain.Record, err error) {
	if err := b.Ledger.Refresh(); err != nil {
		return nil, err
	}
	seen := map[envelope.RecordID]bool{self: true}
	for _, number := range numbersIn(def, fields) {
		err = cmp.Or(err, b.Ledger.EachBetween(records.KeyOf("p", b.numberHash(number)), 0, math.MaxInt64, func(r *domain.Record) error {
			if !seen[r.ID] && r.Definition.ID == def.ID && r.Custodian == tenant && !r.Erased && !r.Refused {
				seen[r.ID], all = true, append(all, r)
			}
			return nil
		}))
	}
	return all, err
}

func (b *Search) isHidden(r *domain.Record) bool {
	def, _ := b.Ledger.Policy.Load().Definition(r.Definition)
	return released.Withheld(def, r)
}

// repeats reports whether one of some petitions is unrestricted, and says the same as some fields.
func (b *Search) repeats(fields map[string]any, others []*domain.Record) (repeats bool, err error) {
	s := sought{text: clipRunes(records.Text(fields[domain.FieldTitle])+"\n"+records.Text(fields["content"]), alikeRunes)}
	if s.told, err = catalog.Tell(s.text); err != nil {
		return false, err
	}
	for _, r := range slices.DeleteFunc(others, b.isHidden) {
		if same, err := b.saysTheSame(r, s); same || err != nil {
			return same, err
		}
	}
	return false, nil
}

// recountFirsts marks the petitions that lack their mark only because of a hidden one. That happens if it is restricted later,
// and c2a23a44 counted hidden petitions too.
func (b *Search) recountFirsts(ctx context.Context, hidden *domain.Record) error {
	def, known := b.Ledger.Policy.Load().Definition(hidden.Definition)
	if !known || hidden.Erased || !b.isHidden(hidden) || !b.Ledger.HoldsSeat(hidden.Custodian) {
		return nil
	}
	fields, err := b.comparedValues(def, hidden)
	if err != nil {
		return err
	}
	others, err := b.petitionsOf(def, fields, hidden.Custodian, hidden.ID)
	for _, r := range others {
		decided := slices.ContainsFunc(r.Steps, func(e domain.Entry) bool { return slices.Contains(e.Changed, fieldFirst) })
		if !decided && r.Int(fieldRepeat) <= 1 && r.Import == "" && r.CreatedAt >= hidden.CreatedAt && !b.isHidden(r) {
			err = errors.Join(err, b.recountFirst(ctx, def, r))
		}
	}
	return err
}

func (b *Search) recountFirst(ctx context.Context, def *domain.Definition, r *domain.Record) error {
	registered := slices.IndexFunc(r.Steps, func(e domain.Entry) bool { return e.Step == "register" })
	if registered < 0 { // Registering it will tell.
		return nil
	}
	fields, err := b.comparedValues(def, r)
	if err != nil {
		return err
	}
	others, err := b.petitionsOf(def, fields, r.Custodian, r.ID)
	if err != nil {
		return err
	}
	earlier := slices.DeleteFunc(others, func(other *domain.Record) bool { return other.CreatedAt > r.CreatedAt })
	if repeats, err := b.repeats(fields, earlier); repeats || err != nil {
		return err
	}
	_, err = b.Matters.StepWith(ctx, b.Ledger.SystemCaller(r.Custodian), r.ID, records.StepRestate, "",
		matter.Input{Fields: map[string]any{fieldFirst: true}},
		marks.Recounted.With(map[string]any{domain.InStart: r.Steps[registered].At}))
	return err
}

// registers: the caller reads all petitions of the tenant, and so can tell.
func (b *Search) registers(c policy.Caller, def *domain.Definition) bool {
	step, ok := def.Step("register")
	return ok && slices.ContainsFunc(c.Grants, func(g domain.Grant) bool { return slices.Contains(step.Roles, g.Role) })
}

// comparedValues returns the words, ID cards and phones of a matter, which is nil while it is being created.
func (b *Search) comparedValues(def *domain.Definition, r *domain.Record) (map[string]any, error) {
	if r == nil {
		return map[string]any{}, nil
	}
	return b.Lookup.PlainValues(r, append(records.PathsOf(r, def.Search.Hashes), domain.FieldTitle, "content")...)
}
