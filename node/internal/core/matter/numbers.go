package matter

import (
	"bytes"
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/custody"
	"github.com/fengqiao/fengqiao/node/internal/core/jobs"
	"github.com/fengqiao/fengqiao/node/internal/core/ledger"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/core/store"
	"github.com/fengqiao/fengqiao/node/internal/lib/errs"
)

// keepFormerName has a place go on being found by the name that it had.
func keepFormerName(old *domain.Record, v *Values) {
	name, renamed := v.Open["name"].(string)
	was := old.Text("name")
	nameless := was == "" || was == old.Text("code") // it had been listed by its code alone
	if _, given := v.Open["aliases"]; given || !renamed || nameless || name == was {
		return
	}
	aliases := slices.DeleteFunc(slices.Clone(old.List("aliases")), func(a string) bool { return a == name || a == was })
	aliases = append(aliases, was)
	v.Open["aliases"] = aliases[max(0, len(aliases)-custody.MaxAliases):]
}

// mayShare reports whether a matter's number may stand on another one, and
// this box has to see to it: it gave numbers that it does not know, or the
// matter came with the number of a tenant that may have.
func (b *Matters) mayShare(r *domain.Record) bool {
	if r == nil || r.Number == "" {
		return false
	}
	has, by := b.Ledger.HoldsSeat(r.Custodian), b.Ledger.Policy.Load().TenantOf(numbering(r).Actor.Organisation)
	return has && by != r.Custodian || (has || b.Ledger.HoldsSeat(by)) && b.Ledger.MayRepeat()
}

// RenumberDuplicates gives a new number to each changed matter that turns out to share its number with an earlier one.
func (b *Matters) RenumberDuplicates(ctx context.Context) error {
	return b.Ledger.Added.Jobs.RunNow(ctx, numbersJob)
}

// numberScope has all numbers compared again after a restore and when the box's seats change.
// Nothing is compared while the clock is unsure, because a number names its year.
func (b *Matters) numberScope() (scope string, active bool, err error) {
	if _, quality := b.Ledger.Clock.Now(); !b.Ledger.InCounty() || records.Unsure(quality) {
		return "", false, nil
	}
	p := b.Ledger.Policy.Load()
	scope = fmt.Sprint(b.Ledger.ID.Incarnation())
	for _, tenant := range p.SeatsOf(b.Ledger.ID.Origin(), b.Ledger.Organisation()) {
		scope += fmt.Sprintf(" %s/%d", tenant, p.Seat(tenant).Term)
	}
	return scope, true, nil
}

// eachSharedNumber visits the records that are found by the same number as another one.
func (b *Matters) eachSharedNumber(ctx context.Context, visit func(envelope.RecordID) error) error {
	const tail = 8 + len(envelope.RecordID{})
	var last store.Hit
	for ctx.Err() == nil {
		hits, err := b.Ledger.Store.Scan(records.KeyOf("n"), last.Key, false, 1000)
		if err != nil || len(hits) == 0 {
			return err
		}
		for _, h := range hits {
			if last.Key != nil && bytes.Equal(h.Key[:len(h.Key)-tail], last.Key[:len(last.Key)-tail]) {
				if err := errors.Join(visit(last.ID), visit(h.ID)); err != nil {
					return err
				}
			}
			last = h
		}
	}
	return ctx.Err()
}

// awaitsJoining reports whether two matters answer one request and are still to be merged, which makes a new number needless.
func (b *Matters) awaitsJoining(one, other envelope.RecordID) (bool, error) {
	for _, pair := range []string{one.String() + "/" + other.String(), other.String() + "/" + one.String()} {
		if _, found, err := b.Ledger.KV.Get(records.BucketBox, []byte(ledger.TwicePrefix+pair)); found || err != nil {
			return found, err
		}
	}
	return false, nil
}

// renumber compares a record with all others of its number.
func (b *Matters) renumber(ctx context.Context, r *domain.Record) (waiting error) {
	if !b.mayShare(r) {
		return nil
	}
	hits, err := b.Ledger.Store.Scan(records.KeyOf("n", records.FoldNumber(r.Number)), nil, false, 100)
	if err != nil {
		return err
	}
	for _, h := range hits {
		other, err := b.Ledger.Record(h.ID)
		if err != nil {
			return err
		}
		if !b.twice(r, other) {
			continue
		}
		second, err := b.later(r, other)
		if err != nil {
			return err
		}
		if second != nil && !b.Ledger.HoldsSeat(second.Custodian) {
			continue // its box gives the number
		}
		joining, err := b.awaitsJoining(r.ID, other.ID)
		if err != nil {
			return err
		}
		now, quality := b.Ledger.Clock.Now()
		if second == nil || joining || records.Unsure(quality) {
			waiting = jobs.ErrNotYet // A place in the county's order, for one, changes no record.
			continue
		}
		first := r
		if second == r {
			first = other
		}
		if err := b.numberAnew(ctx, first, second, now); err != nil {
			return err
		}
	}
	return waiting
}

// twice: one tenant gave the number to two matters, and they are still two.
func (b *Matters) twice(r, other *domain.Record) bool {
	p := b.Ledger.Policy.Load()
	one := r.Parent == other.ID || other.Parent == r.ID || r.Merged() && r.Parent == other.Parent
	return other.ID != r.ID && other.Number == r.Number && other.Definition.ID == r.Definition.ID && !one &&
		p.TenantOf(numbering(r).Actor.Organisation) == p.TenantOf(numbering(other).Actor.Organisation)
}

// later is the one of two records that got its number behind the other in the
// order. What has no place yet comes behind all that has; nil while that holds
// for both, and one is another box's.
func (b *Matters) later(r, other *domain.Record) (*domain.Record, error) {
	at, err := b.numberedAt(r)
	if err != nil {
		return nil, err
	}
	than, err := b.numberedAt(other)
	if err != nil {
		return nil, err
	}
	x, y := numberedBy(r), numberedBy(other)
	behind := cmp.Or(cmp.Compare(at.Generation, than.Generation), cmp.Compare(at.N, than.N), x.Compare(y))
	switch none := (envelope.Index{}); {
	case at == none && than == none && (x.Origin != b.Ledger.ID.Origin() || y.Origin != b.Ledger.ID.Origin()):
		return nil, nil
	case at == none && than != none, (at == none) == (than == none) && behind > 0:
		return r, nil
	}
	return other, nil
}

// numberedAt is the place at which the county heard of a record's number, zero
// before it did. A box that came in tells it with the record.
func (b *Matters) numberedAt(r *domain.Record) (envelope.Index, error) {
	by := numberedBy(r)
	if told := r.Restated; told != nil && told.Origin == by.Origin && by.Incarnation < told.Incarnation {
		by = *told
	}
	row, _, err := b.Ledger.Store.Verdict(by)
	if err != nil || row.Hash.IsZero() || row.Record != r.ID { // a lost disk said something else under that name
		return envelope.Index{}, err
	}
	return row.Index, nil
}

// numbering is the step that gave the record its number.
func numbering(r *domain.Record) domain.Entry {
	for i := len(r.Steps) - 1; i >= 0; i-- {
		if n, ok := r.Steps[i].Inputs["number"].(string); ok && n == r.Number {
			return r.Steps[i]
		}
	}
	return domain.Entry{Op: r.LastA, Actor: envelope.Actor{Organisation: r.Custodian}}
}

func numberedBy(r *domain.Record) envelope.OpID { return numbering(r).Op }

// numberAnew gives a record the next number of its series; the old one goes
// on to find it. The alarm stands with the new number, or neither does.
func (b *Matters) numberAnew(ctx context.Context, first, second *domain.Record, now int64) error {
	tell := Alarm{
		Reason: "renumbered",
		Level:  3,
		Record: second.ID,
		Round:  ledger.OpRound(numberedBy(second)),
		Target: second.Holder,
		For:    second.Custodian,
	}
	return b.telling(ctx, tell, func(t *Turn) error {
		r, err := t.Record(second.ID)
		if err != nil || r.Number != second.Number || r.Erased {
			return err
		}
		return t.Renumber(r, "", now, map[string]any{domain.InReason: records.ReasonTwice,
			domain.InRecord: first.ID.String(), domain.InQuote: domain.OpText(numberedBy(first))})
	})
}

// Renumber stages the box's step that gives a record a number, or the next of its series if that is empty. The inputs say why.
// It does nothing for a kind without that step, or without a series to take the number from.
func (t *Turn) Renumber(r *domain.Record, number string, now int64, inputs map[string]any) (err error) {
	def, known := t.Policy().Definition(r.Definition)
	if !known {
		return errs.ErrUnknownKind
	}
	step, can := records.StepOf(def, domain.Renumber)
	if !can || number == "" && def.Number == nil {
		return nil
	}
	op := &envelope.Operation{Record: r.ID, Class: envelope.ClassA, Step: step, Definition: r.Definition,
		Actor: envelope.Actor{Organisation: r.Custodian, Role: domain.RoleBox}, Open: inputs}
	if number == "" {
		if number, err = t.NextNumber(def, r, op, now); err != nil {
			return err
		}
	}
	op.Open[domain.InNumber] = number
	_, err = t.Stage(op, nil)
	return err
}
