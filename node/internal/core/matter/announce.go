package matter

import (
	"bytes"
	"context"
	"crypto/sha256"
	"errors"
	"fmt"
	"slices"
	"time"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/ledger"
	"github.com/fengqiao/fengqiao/node/internal/core/localdb"
)

// bucketAnnounced holds, for each restricted or erased matter, a hash of its readers when they were last announced.
var bucketAnnounced = localdb.Cache("announced_protection")

// announceProtection puts the records whose readers have changed with another record into the change feed.
// Reading does not wait for this. It serves those who follow the feed: the search index, figures, the portal and open pages.
func (b *Matters) announceProtection(ctx context.Context, changed *domain.Record) error {
	if !b.Ledger.Policy.Load().IsCasework(changed.Definition.ID) {
		return nil
	}
	relatives, err := b.Ledger.Relatives(changed)
	if err != nil {
		return err
	}
	return b.announceComplaint(ctx, append(relatives, changed))
}

func (b *Matters) announceComplaint(ctx context.Context, complaint []*domain.Record) error {
	for _, r := range complaint {
		if err := errors.Join(b.announceReaders(ctx, r), b.grantAccusation(ctx, r, complaint)); err != nil {
			return err
		}
	}
	return nil
}

// announceOnce announces the complaint of a record and adds its records to done. It skips a record that is there already,
// so that a walk over many duplicates gathers their complaint once.
func (b *Matters) announceOnce(ctx context.Context, id envelope.RecordID, done map[envelope.RecordID]bool) error {
	if done[id] {
		return nil
	}
	r, err := b.Ledger.Record(id)
	if err != nil || !b.Ledger.Policy.Load().IsCasework(r.Definition.ID) {
		return err
	}
	relatives, err := b.Ledger.Relatives(r)
	if err != nil {
		return err
	}
	for _, other := range relatives {
		done[other.ID] = true
	}
	return b.announceComplaint(ctx, append(relatives, r))
}

func (b *Matters) announceReaders(ctx context.Context, r *domain.Record) error {
	def, known := b.Ledger.Policy.Load().Definition(r.Definition)
	var now []byte
	if known && (r.Erased || domain.Restricted(def, r)) {
		sum := sha256.Sum256(fmt.Append(nil, r.Erased, r.LastA, domain.ScopeTerms(def, r)))
		now = sum[:]
	}
	before, announced, err := b.Ledger.KV.Get(bucketAnnounced, r.ID[:])
	if err != nil || bytes.Equal(before, now) {
		return err
	}
	affected, err := b.copiesOf(r)
	if announced || r.Bare() != r {
		affected = append(affected, r)
	}
	if err != nil || len(affected) == 0 {
		return err
	}
	if err := b.announce(ctx, affected); err != nil {
		return err
	}
	if now == nil {
		return b.Ledger.KV.Delete(bucketAnnounced, r.ID[:])
	}
	return b.Ledger.KV.Put(bucketAnnounced, r.ID[:], now, time.Time{})
}

// announce lists records as changed, waits until that is on disk, and tells open pages.
func (b *Matters) announce(ctx context.Context, affected []*domain.Record) error {
	ids, events := make([]envelope.RecordID, len(affected)), make([]ledger.Event, len(affected))
	for i, r := range affected {
		ids[i] = r.ID
	}
	if err := b.Lookup.Reindex(ids, true); err != nil {
		return err
	}
	if err := b.Ledger.Sync(ctx); err != nil {
		return err
	}
	head, err := b.Ledger.Head()
	if err != nil {
		return err
	}
	for i, r := range affected {
		events[i] = ledger.Event{N: head, Record: r.ID, Kind: r.Definition.ID}
	}
	b.Ledger.Flow.Hub.Publish(events)
	return nil
}

// grantAccusation gives the keys of an accusation to the tenants that have another record of its complaint, unless it accuses
// somebody there. Their boxes must read who is accused before they let their own handlers go on. That also holds while the
// accusation rests on a step that came late or lost a conflict.
func (b *Matters) grantAccusation(ctx context.Context, r *domain.Record, complaint []*domain.Record) error {
	p := b.Ledger.Policy.Load()
	def, known := p.Definition(r.Definition)
	accused := domain.ProtectionOf(r).Accused
	if !known || len(accused) == 0 || !b.Ledger.HoldsSeat(r.Custodian) {
		return nil
	}
	accusing, err := b.undecidedAccusing(def, r.Bare())
	if err != nil || len(accusing) == 0 && (!domain.Accuses(def, r.Bare()) || !r.Has(domain.FieldAccused)) {
		return err
	}
	done := b.grantedSinceAccusing(r, accusing)
	for _, of := range accused {
		if id, err := envelope.ParseRecordID(of); err == nil && p.Accounts[id] != nil {
			done[p.Accounts[id].Tenant] = true
		} else {
			done[p.TenantOf(of)] = true
		}
	}
	for _, other := range complaint {
		tenant := other.Custodian
		if done[tenant] || other.Erased || b.Ledger.HoldsSeat(tenant) {
			continue
		}
		done[tenant] = true
		if err := b.Transact(ctx, func(t *Turn) error { return t.GrantContent(r, tenant) }); err != nil {
			return err
		}
	}
	return nil
}

// undecidedAccusing returns the undecided steps that say who is accused, if the record is an accusation or they would make it one.
func (b *Matters) undecidedAccusing(def *domain.Definition, r *domain.Record) (ops []envelope.OpID, err error) {
	lost, err := b.Ledger.Conflicts(r)
	accuses := domain.Accuses(def, r)
	for _, l := range append(lost, r.Undecided()...) {
		accuses = accuses || domain.WouldAccuse(def, r, &envelope.Operation{Open: l.Open})
		if slices.ContainsFunc(l.Sealed, func(f envelope.SealedField) bool { return f.Path == domain.FieldAccused }) {
			ops = append(ops, l.Op)
		}
	}
	if !accuses {
		return nil, err
	}
	return ops, err
}

// grantedSinceAccusing returns the tenants to which this box has granted a record since it last wrote who is accused,
// in a step that stands or in an undecided one.
func (b *Matters) grantedSinceAccusing(r *domain.Record, undecided []envelope.OpID) map[string]bool {
	own := b.Ledger.ID.Origin()
	since, granted := envelope.OpID{Origin: own}, map[string]bool{}
	for _, e := range r.Steps {
		if e.Op.Origin == own && slices.Contains(e.Changed, domain.FieldAccused) {
			since = e.Op
		}
	}
	for _, op := range undecided {
		if op.Origin == own && op.Compare(since) > 0 {
			since = op
		}
	}
	for _, e := range r.Appended {
		if e.Effect == domain.GrantContent && e.Op.Origin == own && e.Op.Compare(since) > 0 {
			granted[e.Target] = true
		}
	}
	return granted
}
