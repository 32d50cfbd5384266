package lists

import (
	"context"
	"maps"
	"slices"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/lookup"
	"github.com/fengqiao/fengqiao/node/internal/core/matter"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
)

// An entry's history holds the values that an import replaced. When the import is undone, fails or is cut by a crash, the
// box writes them back in a restatement, which needs no person and which boxes of every level fold.

// revertUpdates gives the entries that an undone import changed their former values. It returns those that keep the new
// values because somebody has changed the same fields since. A second call writes nothing.
func (b *Lists) revertUpdates(ctx context.Context, job *domain.Record) (kept []lookup.Found, err error) {
	p, id := b.Ledger.Policy.Load(), job.ID.String()
	kind := job.Text("kind")
	if kind == ListPeople {
		kind = records.KindAccount
	}
	def, _, known := p.Kind(kind)
	if job.State != records.ImportUndone || !known || def.Family != domain.FamilyRegister && def.Family != domain.FamilyAccount {
		return nil, nil
	}
	if err := b.Ledger.Refresh(); err != nil {
		return nil, err
	}
	var drafts []*matter.Draft
	for _, tenant := range p.SeatsOf(b.Ledger.ID.Origin(), b.Ledger.Organisation()) {
		err := b.eachEntry(tenant, kind, func(r *domain.Record) error {
			def, known := p.Definition(r.Definition)
			switch change, overtaken := changeBy(r, id); {
			case change == nil || !known:
			case overtaken || r.Merged():
				kept = append(kept, lookup.WithoutSight(def, r))
			default:
				drafts = append(drafts, b.draftRevert(def, r, change))
			}
			return nil
		})
		if err != nil {
			return nil, err
		}
	}
	for part := range slices.Chunk(drafts, records.ImportGroup/2) {
		if _, err := b.Matters.Submit(ctx, part...); err != nil {
			return nil, err
		}
	}
	return kept, nil
}

// changeBy returns the step by which an import changed an entry, or nil if there is none or it was reverted.
// overtaken: a later step that still stands changed one of the same fields.
func changeBy(r *domain.Record, job string) (change *domain.Entry, overtaken bool) {
	reverted := map[string]bool{}
	for i := range r.Steps {
		if e := &r.Steps[i]; lookup.RevertsImport(e) {
			reverted[records.ImportOf(e)] = true
		}
	}
	for i := range r.Steps {
		switch e := &r.Steps[i]; {
		case reverted[records.ImportOf(e)], r.Import == job:
		case records.ImportOf(e) == job && change == nil:
			change = e
		case records.ImportOf(e) == job: // A person's details and roles are two steps.
			both := *e
			both.Changed, both.WasSealed = slices.Concat(change.Changed, e.Changed), slices.Concat(change.WasSealed, e.WasSealed)
			both.Was = map[string]any{}
			maps.Copy(both.Was, change.Was)
			maps.Copy(both.Was, e.Was)
			change = &both
		case change != nil && slices.ContainsFunc(e.Changed, func(path string) bool { return slices.Contains(change.Changed, path) }):
			overtaken = true
		}
	}
	return change, overtaken
}

// draftRevert prepares the step that takes a change back. Sealed values go back as they were sealed.
func (b *Lists) draftRevert(def *domain.Definition, r *domain.Record, change *domain.Entry) *matter.Draft {
	d := &matter.Draft{Caller: b.Ledger.SystemCaller(r.Custodian), Def: def, Ref: r.Definition, Record: r.ID,
		Fields: slices.Clone(change.WasSealed), Open: map[string]any{domain.InImport: records.ImportOf(change)}}
	step, _ := records.StepOf(def, domain.Restate)
	d.Step, _ = def.Step(step)
	envelope.SortSealed(d.Fields)
	for _, path := range change.Changed {
		if !slices.ContainsFunc(d.Fields, func(f envelope.SealedField) bool { return f.Path == path }) {
			d.Open[path] = change.Was[path]
		}
	}
	return d
}
