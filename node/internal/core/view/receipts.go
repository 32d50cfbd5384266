package view

import (
	"cmp"
	"context"
	"errors"
	"slices"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/api"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/facts"
	"github.com/fengqiao/fengqiao/node/internal/core/localdb"
	"github.com/fengqiao/fengqiao/node/internal/core/policy"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/core/status"
	"github.com/fengqiao/fengqiao/node/internal/lib/errs"
)

var bucketShown = localdb.Kept("shown")

const (
	// readSuffix marks a second copy of a receipt that says "read". A restored box may note the delivery again
	// before it has heard the county, and that later write must not replace the reading.
	readSuffix = "/read"

	stateDispatched = "dispatched"
)

// shown is what the addressee's screens said of one dispatch.
type shown struct {
	Delivered int64             `json:"delivered"`
	Read      int64             `json:"read,omitempty"`
	By        envelope.RecordID `json:"by,omitzero"` // who read it first
}

// SentOut finds the newest dispatch of an open matter; nil when it lies where
// it was, or the dispatch was taken back or returned.
func SentOut(def *domain.Definition, r *domain.Record) *domain.Entry {
	if !status.IsOpen(def, r) {
		return nil
	}
	successor := ""
	for _, e := range slices.Backward(records.StandingSteps(r)) {
		if e.Step == records.StepSucceed {
			successor = cmp.Or(successor, e.Target)
			continue
		}
		if e.Step == "return" || e.Step == records.StepTakeBack {
			return nil
		}
		if e.To == stateDispatched && e.Target != "" {
			sent := e
			sent.Target = cmp.Or(successor, e.Target)
			return &sent
		}
	}
	return nil
}

// MarkDelivered notes that a screen of the addressee lists a matter, or that
// somebody there opened it.
func (b *Views) MarkDelivered(c policy.Caller, def *domain.Definition, r *domain.Record, read bool) error {
	sent := SentOut(def, r)
	if c.Away || sent == nil || sent.Actor.User == c.User || !slices.Contains(OwnOrganisations(c), sent.Target) {
		return nil
	}
	s, err := b.shownOf(sent)
	if err != nil || s.Delivered > 0 && (!read || s.Read > 0) {
		return err
	}
	now, _ := b.Ledger.Clock.Now()
	if s.Delivered == 0 {
		s.Delivered = now
	}
	if read {
		s.Read, s.By = now, c.User
	}
	tenant, key := b.Ledger.Policy.Load().TenantOf(sent.Target), domain.OpText(sent.Op)
	if !b.receipts.Writable(tenant) {
		return nil // The seat has left this box, and the reader's session ends with it.
	}
	entries := []facts.Entry{{Key: key, Value: s}}
	if read {
		entries = append(entries, facts.Entry{Key: key + readSuffix, Value: s})
	}
	err = b.receipts.PutAll(context.Background(), tenant, entries)
	if errors.Is(err, errs.ErrFull) {
		return nil // a full disk is read all the same
	}
	return err
}

func (b *Views) shownOf(sent *domain.Entry) (s shown, err error) {
	tenant, key := b.Ledger.Policy.Load().TenantOf(sent.Target), domain.OpText(sent.Op)
	read, err := b.receipts.Get(tenant, key+readSuffix, &s)
	if err == nil && !read {
		_, err = b.receipts.Get(tenant, key, &s)
	}
	return s, err
}

// receiptTenant finds the tenant of a receipt in local.db, whose key names only the dispatch.
func (b *Views) receiptTenant(key string) (string, error) {
	op, _ := domain.ParseOpText(key) // A malformed key finds no verdict.
	row, found, err := b.Ledger.Store.Verdict(op)
	if err != nil || !found {
		return "", err
	}
	r, err := b.Ledger.Record(row.Record)
	if errors.Is(err, errs.ErrNotFound) {
		return "", nil
	}
	if err != nil {
		return "", err
	}
	if at := slices.IndexFunc(r.Steps, func(e domain.Entry) bool { return e.Op == op }); at >= 0 {
		return b.Ledger.Policy.Load().TenantOf(r.Steps[at].Target), nil
	}
	return "", nil
}

// Responder returns the unit that reached the latest stage of a dispatch. After a merger that need not be the holder.
func (v *Viewer) Responder(def *domain.Definition, r *domain.Record) string {
	unit, arrived := r.Holder, false
	for _, e := range records.StandingSteps(r) {
		switch {
		case e.To == stateDispatched && e.Target != "" && e.Step != records.StepSucceed:
			unit, arrived = e.Target, false
		case !arrived && (e.Step == records.StepSign || e.Step == records.StepArrive):
			arrived = e.Step == records.StepArrive
			by := cmp.Or(records.ActedFor(def, r, e), e.Actor.Organisation)
			if e.At >= policy.ClosedAt(v.Policy, unit) && !domain.Within(v.Policy, by, unit) {
				unit = cmp.Or(policy.Successor(v.Policy, unit), unit)
			}
		}
	}
	return unit
}

// Dispatch says how far the newest dispatch of a matter has got.
func (v *Viewer) Dispatch(def *domain.Definition, r *domain.Record) (*api.Dispatch, error) {
	sent := SentOut(def, r)
	if sent == nil {
		return nil, nil
	}
	s, err := v.Box.shownOf(sent)
	out := &api.Dispatch{To: v.Policy.Name(sent.Target), SentAt: sent.At, DeliveredAt: s.Delivered, ReadAt: s.Read}
	if sent.Target == r.Holder {
		out.To = v.HolderName(def, r)
	}
	if s.Read > 0 {
		out.ReadBy = v.Box.Lookup.StaffName(s.By)
	}
	for _, e := range slices.Concat(records.StandingSteps(r), r.Appended) {
		switch {
		case e.At < sent.At:
		case e.Step == records.StepSign:
			out.SignedAt = records.Happened(e)
		case e.Step == records.StepArrive && out.ArrivedAt == 0:
			out.ArrivedAt, out.ArrivedBy = records.Happened(e), v.ActorName(e.Actor)
			if unit := records.ActedFor(def, r, e); unit != "" {
				out.ArrivedBy = v.Policy.Name(unit)
			}
		}
	}
	called := policy.Telephoned(v.Policy, def, r)
	out.ByTelephone, out.Told = called.Used, called.Told
	if called.CalledAt > 0 && out.SignedAt == 0 {
		out.To = v.ToldAt(out.To, called.CalledAt)
	}
	return out, err
}
