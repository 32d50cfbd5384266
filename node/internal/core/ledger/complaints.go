package ledger

import (
	"maps"
	"slices"
	"sync/atomic"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/complaint"
	"github.com/fengqiao/fengqiao/node/internal/core/policy"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
)

// lastComplaint remembers one complaint until anything changes. A page that lists many duplicates then gathers them only once.
type lastComplaint struct {
	changes  atomic.Uint64
	gathered atomic.Pointer[gathered]
	standIns atomic.Pointer[map[string]string]
}

type gathered struct {
	complaint *complaint.Complaint
	changes   uint64
	policy    *policy.Policy
}

// Protect returns a record with what it inherits from its complaint. Ledger.Record does this for every reader.
func (b *Ledger) Protect(r *domain.Record) (*domain.Record, error) {
	r = r.Bare()
	last := &b.Flow.Overlay.complaint
	changes, p := last.changes.Load(), b.Policy.Load()
	if g := last.gathered.Load(); g != nil && g.changes == changes && g.policy == p && g.complaint.Has(r) {
		return g.complaint.Protect(r), nil
	}
	c, err := complaint.Of(complaintReader{b}, p, r)
	if err != nil {
		return nil, err
	}
	if c != nil && r.Merged() {
		// The caller's record may be older or newer than what everybody else reads.
		if now, err := b.bareRecord(r.ID); err == nil && c.Has(now) {
			last.gathered.Store(&gathered{c, changes, p})
		}
	}
	return c.Protect(r), nil
}

// SetStandIns replaces the map from those who are away today to their stand-ins, and reports whether that changed it.
func (b *Ledger) SetStandIns(standIns map[string]string) bool {
	if maps.Equal(complaintReader{b}.StandIns(), standIns) {
		return false
	}
	last := &b.Flow.Overlay.complaint
	last.standIns.Store(&standIns)
	last.changes.Add(1)
	return true
}

// Relatives returns the other records of a record's complaint.
func (b *Ledger) Relatives(r *domain.Record) ([]*domain.Record, error) {
	c, err := complaint.Of(complaintReader{b}, b.Policy.Load(), r.Bare())
	if err != nil || c == nil {
		return nil, err
	}
	others := c.Records()[1:]
	for i := range others {
		others[i] = c.Protect(others[i])
	}
	return others, nil
}

// complaintReader implements complaint.Box.
type complaintReader struct{ *Ledger }

func (b complaintReader) Record(id envelope.RecordID) (*domain.Record, error) {
	return b.bareRecord(id)
}

func (b complaintReader) ReportMayAccuse(r *domain.Record) (func(string) bool, error) {
	return b.Added.Reporters.ReportMayAccuse(r)
}

func (b complaintReader) StandIns() map[string]string {
	if standIns := b.Flow.Overlay.complaint.standIns.Load(); standIns != nil {
		return *standIns
	}
	return nil
}

func (b complaintReader) Sources(id envelope.RecordID) (ids []envelope.RecordID, err error) {
	hits, err := b.Store.Index(records.SourcesKey(id))
	for _, hit := range hits {
		ids = append(ids, hit.ID)
	}
	return ids, err
}

// Conflicts returns the steps of people on a record that lost against another box's step. It includes pending steps that have
// lost their effect and have no verdict yet. That happens when the county returns an offer while the township works on.
func (b *Ledger) Conflicts(r *domain.Record) (steps []domain.LateStep, err error) {
	if r.Erased || !complaint.Returned(r) && !b.County.Undecided.Has(r.ID) {
		return nil, nil
	}
	s, err := b.PendingOn(r.ID)
	if err != nil || s == nil {
		return nil, err
	}
	var said [][]byte
	for _, x := range s.Refused {
		said = append(said, x.Bytes)
	}
	for _, raw := range append(said, s.Pending...) {
		op, err := envelope.Decode(raw)
		if err != nil {
			return nil, err
		}
		id := op.ID()
		stands := slices.ContainsFunc(r.Steps, func(e domain.Entry) bool { return e.Op == id })
		step := domain.Said(op, envelope.Verdict{})
		if op.Class == envelope.ClassA && !b.Policy.Load().Author(step).User.IsZero() && !stands && !r.KeepsLate(id) && !r.Quotes(id) {
			steps = append(steps, step)
		}
	}
	return steps, nil
}
