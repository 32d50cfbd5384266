package ledger

import (
	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/core/store"
)

// DeriveAgain stages what records feed now, as far as they are staged themselves. With relist, it also lists as changed
// those that feed the same as before.
func (b *Ledger) DeriveAgain(ids []envelope.RecordID, relist bool) error {
	b.Flow.Carrier.Staging.Lock()
	defer b.Flow.Carrier.Staging.Unlock()
	batch := store.Batch{Rederive: true, Relist: relist}
	for _, id := range ids {
		r, ok, err := b.Store.Record(id)
		if err != nil {
			return err
		}
		if !ok {
			continue
		}
		derived, err := b.Derive(r)
		if err != nil {
			return err
		}
		batch.Rows = append(batch.Rows, store.Row{Record: r, Derived: derived})
	}
	if err := b.StageBatch(batch); err != nil {
		return err
	}
	b.Flow.Carrier.Add(&Load{Batch: batch})
	return nil
}

// EachImported visits the rows of a job, a group at a time: all records of a
// long list are more than memory has room for.
func (b *Ledger) EachImported(job string, most int, visit func([]envelope.RecordID) error) error {
	for after := []byte(nil); ; {
		hits, err := b.Store.Scan(records.KeyOf("i", job), after, false, most)
		if err != nil || len(hits) == 0 {
			return err
		}
		ids := make([]envelope.RecordID, len(hits))
		for i, h := range hits {
			ids[i], after = h.ID, h.Key
		}
		if err := visit(ids); err != nil {
			return err
		}
	}
}

// stagePart stages what a replay has folded so far, and calls relieve after each batch.
//
// Whether the rows of an import count depends on their job. A running box derives them again before it marks the job as
// settled, so a store that has the mark has the rows. The journal holds only the mark, and a replay must keep that order.
func (b *Ledger) stagePart(relieve func() error) error {
	groups := b.Flow.Overlay.unstaged()
	again := func(ids []envelope.RecordID) error {
		if err := b.DeriveAgain(ids, false); err != nil {
			return err
		}
		return relieve()
	}
	for _, g := range groups {
		for id, r := range g.Records {
			if r.Definition.ID != records.KindImport || !records.Settled(r) {
				continue
			}
			if err := b.EachImported(id.String(), int(b.Flow.Carrier.staged), again); err != nil {
				return err
			}
		}
	}
	if err := b.stageGroups(groups); err != nil { // Nobody else stages yet.
		return err
	}
	return relieve()
}
