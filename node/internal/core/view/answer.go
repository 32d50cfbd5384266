package view

import (
	"context"
	"errors"
	"slices"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/api"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/ledger"
	"github.com/fengqiao/fengqiao/node/internal/core/lookup"
	"github.com/fengqiao/fengqiao/node/internal/core/matter"
	"github.com/fengqiao/fengqiao/node/internal/core/policy"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/core/status"
)

// The county urges its townships, shows them cards and instructs them. Each rings
// where the matter is, and stands on it until that tenant has answered: by a copy
// to who asked, which lets them read what was done.

// reasonInstructed is why all of it rings, as a code.
const reasonInstructed = "instructed"

// pressing are the effects by which a tenant above asks for an answer.
var pressing = []domain.Effect{domain.Urge, domain.IssueCard, domain.Instruct}

// pressedBy lists what people of tenants above said of a matter.
func pressedBy(p *policy.Policy, r *domain.Record) (entries []domain.Entry) {
	for _, e := range records.AllEntries(r) {
		tenant := p.TenantOf(e.Actor.Organisation)
		if slices.Contains(pressing, e.Effect) && !e.Actor.User.IsZero() && tenant != r.Custodian && domain.Within(p, r.Custodian, tenant) {
			entries = append(entries, e)
		}
	}
	return entries
}

// answered: the tenant of the matter has written to who asked since.
func answered(p *policy.Policy, r *domain.Record, ask domain.Entry) bool {
	to := p.TenantOf(ask.Actor.Organisation)
	return slices.ContainsFunc(records.AllEntries(r), func(e domain.Entry) bool {
		targets, _ := e.Inputs["targets"].([]string)
		return e.Effect == domain.CopyTo && e.At >= ask.At && slices.Contains(targets, to)
	})
}

// unanswered are those of each tenant that wait for an answer, the newest of one.
func (v *Viewer) unanswered(f lookup.Found) (out []api.Pressed, err error) {
	if !status.IsOpen(f.Def, f.Record) ||
		!slices.ContainsFunc(v.Caller.Grants, func(g domain.Grant) bool {
			return v.Policy.TenantOf(g.Organisation) == f.Record.Custodian
		}) {
		return nil, nil
	}
	for _, e := range slices.Backward(pressedBy(v.Policy, f.Record)) {
		by := v.Policy.TenantOf(e.Actor.Organisation)
		if answered(v.Policy, f.Record, e) || slices.ContainsFunc(out, func(p api.Pressed) bool { return p.Organisation == by }) {
			continue
		}
		p, err := v.Pressing(f, e)
		if err != nil {
			return nil, err
		}
		out = append(out, p)
	}
	return out, nil
}

// Pressing describes an entry that waits for an answer.
func (v *Viewer) Pressing(f lookup.Found, e domain.Entry) (api.Pressed, error) {
	told, err := v.Entry(f, e)
	by, due := v.Policy.TenantOf(e.Actor.Organisation), records.AnswerDue(v.Policy.Calendar, e)
	p := api.Pressed{Organisation: by, OrganisationName: v.Policy.Name(by), At: e.At, Title: v.StepTitle(f.Def, e.Step),
		DueAt: due, Late: due > 0 && v.Now > due}
	if told.Note != nil {
		p.Note, _ = told.Note.V.(string)
	}
	return p, err
}

// ringPressed raises an alarm for what the county asks of this tenant.
func (b *Views) ringPressed(ctx context.Context) error {
	if !b.Ledger.StraysRest() {
		return nil // it comes again in seconds
	}
	p, own := b.Ledger.Policy.Load(), b.Ledger.Organisation()
	ids, err := b.For(b.Ledger.OwnCaller()).markedOf(own, func(m ledger.Mark) bool { return m.Urged || m.Card != "" })
	for _, id := range ids {
		r, rerr := b.Ledger.Record(id)
		if err = errors.Join(err, rerr); rerr != nil {
			continue
		}
		for _, e := range pressedBy(p, r) {
			if e.Effect == domain.Instruct || answered(p, r, e) {
				continue // see ringFor
			}
			err = errors.Join(
				err,
				b.Matters.RaiseAlarm(ctx, matter.Alarm{Reason: reasonInstructed, Level: 2, Record: id, Round: ledger.OpRound(e.Op), Target: own}),
			)
		}
	}
	return err
}

// Supervised returns a tenant's open matters on which a card has demanded an answer, oldest first. It checks no rights.
func (v *Viewer) Supervised(tenant string) ([]envelope.RecordID, error) {
	ids, err := v.markedOf(tenant, func(m ledger.Mark) bool { return m.Supervised })
	slices.SortFunc(ids, func(a, b envelope.RecordID) int { return slices.Compare(a[:], b[:]) })
	return ids, err
}

// markedOf returns the open matters of a tenant whose mark passes a test.
func (v *Viewer) markedOf(tenant string, passes func(ledger.Mark) bool) (ids []envelope.RecordID, err error) {
	s := &v.Box.Ledger.Flow.Strays
	s.Mu.Lock()
	defer s.Mu.Unlock()
	if err := v.knowStrays(); err != nil {
		return nil, err
	}
	for id, m := range s.Marks {
		if m.Tenant == tenant && passes(m) {
			ids = append(ids, id)
		}
	}
	return ids, nil
}
