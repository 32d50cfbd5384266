package registers

import (
	"bytes"
	"cmp"
	"maps"
	"slices"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/matter"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/lib/errs"
)

// guardTwice refuses a second entry of what stands in the register already, and
// says where it stands.
func (b *Registers) guardTwice(t *matter.Turn, d *matter.Draft, r *domain.Record, wrong *errs.InputError) {
	if d.Def.Family != domain.FamilyRegister || len(d.Def.Unique) == 0 || d.Step.Effect != domain.Create && d.Step.Effect != domain.Amend {
		return
	}
	p := t.Policy()
	custodian := p.TenantOf(p.Creator(d.Caller, d.Step).Organisation)
	if r != nil {
		custodian = r.Custodian
	}
	pool := b.pool(custodian, d.Def.ID)
	pool.mu.Lock()
	defer pool.mu.Unlock()
	if err := b.refresh(pool, d.Def, custodian, true); err != nil {
		b.app.Log.Warn("registers: doubles are not told", "kind", d.Def.ID, "err", err) // the entry itself can be kept
		return
	}
	values := map[string]any{}
	if old := pool.entries[d.Record]; old != nil {
		maps.Copy(values, old.values)
	}
	maps.Copy(values, d.Values.Open)
	for _, text := range d.Values.Text {
		values[text.Path] = text.Value
	}
	key := records.UniqueKey(d.Def, values)
	same, there := pool.own(key)
	if there && same != d.Record { // An entry whose import was undone leaves the pool only when all of it is read.
		if err := b.refresh(pool, d.Def, custodian, false); err == nil {
			same, there = pool.own(key)
		}
	}
	if !there {
		same, there = b.claimed(pool, key)
	}
	if !there || same == d.Record {
		if key != "" && !d.Trial {
			pool.claims[key] = d.Record
		}
		return
	}
	title := records.Text(values[domain.FieldTitle])
	wrong.Add(d.Def.Unique[0], "twice", "“"+title+"”已在台账中，请修改原有条目",
		"“"+title+"” stands in the register already. Change that entry.")
}

// pairTwins lets one entry answer for those that boxes entered apart: one's own before
// another tenant's, then the oldest.
func (p *pool) pairTwins() {
	for _, key := range p.moved {
		twins := p.same[key]
		slices.SortFunc(twins, func(x, y *entry) int {
			return cmp.Or(cmp.Compare(min(len(x.from), 1), min(len(y.from), 1)), cmp.Compare(x.created, y.created), bytes.Compare(x.id[:], y.id[:]))
		})
		for i, e := range twins {
			if e.twin = nil; i > 0 {
				e.twin = twins[0]
			}
		}
	}
	p.moved = nil
}

// own is the tenant's entry that has a key.
func (p *pool) own(key string) (id envelope.RecordID, there bool) {
	if all := p.same[key]; len(all) > 0 && all[0].from == "" {
		return all[0].id, true
	}
	return id, false
}

// claimed finds an entry that was written a moment ago. One whose request was
// refused after all, or whose import was undone, does not stand anywhere.
func (b *Registers) claimed(p *pool, key string) (envelope.RecordID, bool) {
	id, there := p.claims[key]
	if !there {
		return id, false
	}
	r, err := b.app.Records.Record(id)
	if err != nil {
		return id, false
	}
	if job, err := envelope.ParseRecordID(r.Import); err == nil {
		r, err = b.app.Records.Record(job)
		return id, err != nil || r.State != records.ImportUndone
	}
	return id, true
}
