package search

import (
	"slices"

	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/lookup"
	"github.com/fengqiao/fengqiao/node/internal/core/matter"
	"github.com/fengqiao/fengqiao/node/internal/core/policy"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
)

const (
	fieldFirst  = "first"
	fieldRepeat = "repeat_no"
)

// tellFirst says of a petition whether it is the first of its petitioners, where
// nobody did: a number that no other petition has is new. Whoever has been here
// before may come for something else, so of them a person is asked.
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
	numbers, err := b.numbers(d, r)
	if err != nil || len(numbers) == 0 {
		return nil, err
	}
	if err := b.Ledger.Refresh(); err != nil {
		return nil, err
	}
	earlier, err := b.viewer(c).samePersons(d.Def, numbers, d.Record.String())
	if err == nil && !slices.ContainsFunc(earlier, func(f lookup.Found) bool { return f.Def.Family == domain.FamilyPetition }) {
		d.Values.Open[fieldFirst] = true
	}
	return nil, err
}

// registers: the caller reads all petitions of the tenant, and so can tell.
func (b *Search) registers(c policy.Caller, def *domain.Definition) bool {
	step, ok := def.Step("register")
	return ok && slices.ContainsFunc(c.Grants, func(g domain.Grant) bool { return slices.Contains(step.Roles, g.Role) })
}

// numbers are the ID cards and phones of a matter as a step leaves it.
func (b *Search) numbers(d *matter.Draft, r *domain.Record) (map[string]any, error) {
	out := map[string]any{}
	if r != nil {
		known, err := b.Lookup.PlainValues(r, records.PathsOf(r, d.Def.Search.Hashes)...)
		if err != nil {
			return nil, err
		}
		out = known
	}
	for _, text := range d.Values.Text {
		if slices.Contains(d.Def.Search.Hashes, records.PatternOf(text.Path)) {
			out[text.Path] = text.Value
		}
	}
	for path, value := range out {
		if number, _ := value.(string); len(domain.NormalNumber(number)) < minPhone {
			delete(out, path)
		}
	}
	return out, nil
}
