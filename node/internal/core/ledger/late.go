package ledger

import (
	"bytes"
	"errors"
	"maps"
	"slices"
	"sync"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/policy"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/core/store"
	"github.com/fengqiao/fengqiao/node/internal/lib/errs"
)

// Unapplied is a step without effect and why.
type Unapplied struct {
	domain.LateStep
	Code   envelope.Code
	Epoch  uint64 // that its author saw; 0 where the record alone keeps it
	Tenant string // whose person took it
}

// astray keeps what another box said and the order did not apply. What carries
// nothing asks nothing of anybody.
func (t *orderTurn) astray(j *judgement) bool {
	op, r := j.entry.Op, j.base
	def, known := t.base.Definition(op.Definition)
	// What a box does by itself concerns nobody, except that it took in a matter from outside.
	tookIn := j.verdict.Code == envelope.Late && r != nil && r.Refused && r.LastA == op.ID() &&
		(op.Definition.ID == records.KindEvent || op.Definition.ID == records.KindPetition)
	box, _ := t.base.Members.Box(op.Origin)
	alone := op.Incarnation < box.Incarnation
	said := domain.Said(op, j.verdict)
	author := t.base.Author(said)
	if !known || r != nil && r.Erased || j.entry.Revoked || op.Class == envelope.ClassC || author.User.IsZero() && !tookIn ||
		j.verdict.Code == envelope.Waiting || alone || !domain.Carries(op) || !t.base.Authority(op) && !t.base.Lent(op) {
		return false
	}
	step, known := def.StepOrCustom(op.Step)
	switch {
	case !known:
		return false
	case r == nil: // else it stands on nothing that anybody could look at
		return step.Effect == domain.Create
	case author != op.Actor: // The kind's rules say nothing about a correction. Its own box has checked the right.
		return true
	}
	if !domain.Adoptable(def, said) && len(op.Sealed) == 0 {
		return false // an answer to an offer, say, of which nobody else can make anything
	}
	return j.verdict.Code == envelope.Late || domain.MightStep(t.base, op, def, step, r)
}

// oweNews notes the keys that an operation of this box brings to a record whose readers it did not know when it sealed them.
// Custody has changed since, or another tenant created the same record during a cut. If the operation is a takeover that lost,
// the same holds for everything that the box wrote afterwards, since it took the record for its own.
func (t *orderTurn) oweNews(j *judgement) (err error) {
	op, r := j.entry.Op, j.base
	if j.entry.Author != t.Box.ID.Origin() || op.Class == envelope.ClassC || r == nil || r.Custodian == t.Box.Organisation() {
		return nil
	}
	createdTwice := j.before != nil && t.effectOf(op) == domain.Create && t.base.TenantOf(op.Actor.Organisation) != r.Custodian
	said := op.Sealed
	if t.effectOf(op) == domain.TakeOver && j.verdict.Code != envelope.Applied {
		if said, err = wordsBeside(j.shadow); err != nil {
			return err
		}
	} else if op.Epoch >= r.Epoch && !createdTwice {
		return nil
	}
	given := AllSealed(j.before)
	if slices.ContainsFunc(said, func(s envelope.SealedField) bool {
		return !slices.ContainsFunc(given, func(g envelope.SealedField) bool { return g.Key == s.Key })
	}) {
		t.Box.County.Debts.Add(Debt{r.ID, r.Custodian})
		if r.Offer != nil { // The offer went out without these keys.
			t.Box.County.Debts.Add(Debt{r.ID, r.Offer.To})
		}
	}
	return nil
}

// wordsBeside lists what is sealed in operations beside a record.
func wordsBeside(s *store.Shadow) (sealed []envelope.SealedField, err error) {
	if s == nil {
		return nil, nil
	}
	said := slices.Clone(s.Pending)
	for _, x := range s.Refused {
		said = append(said, x.Bytes)
	}
	for _, raw := range said {
		op, err := envelope.Decode(raw)
		if err != nil {
			return nil, err
		}
		sealed = append(sealed, op.Sealed...)
	}
	return sealed, nil
}

// A store that was lost is made again from the box's own journal first; the
// kinds that the county agreed on come after that, by its order. What was
// done with them is pending without effect until then.

// awaitedKinds are kinds that are still to come, each with the records to
// fold again then.
type awaitedKinds map[envelope.DefinitionRef]map[envelope.RecordID]bool

// kindMayCome tells whether the order may still bring the kind of an
// operation of the box's own.
func (b *Ledger) kindMayCome(op *envelope.Operation) bool {
	return b.InCounty() && op.Incarnation >= b.ID.Federated() && !isPolicyKind(op.Definition.ID)
}

// noteAwaited remembers the record of an operation whose kind is not known
// yet, to fold it again when that has come.
func (b *Ledger) noteAwaited(p *policy.Policy, op *envelope.Operation) {
	if _, known := p.Definition(op.Definition); known {
		return
	}
	if b.County.Awaited[op.Definition] == nil {
		b.County.Awaited[op.Definition] = map[envelope.RecordID]bool{}
	}
	b.County.Awaited[op.Definition][op.Record] = true
}

// loadAwaited finds what a start before this one left waiting.
func (b *Ledger) loadAwaited() error {
	b.County.Awaited = awaitedKinds{}
	return b.Store.Shadows(func(_ envelope.RecordID, s *store.Shadow) error {
		for _, raw := range s.Pending {
			op, err := envelope.Decode(raw)
			if err != nil {
				return err
			}
			b.noteAwaited(b.Policy.Load(), op)
		}
		return nil
	})
}

// foldAwaited gives their effect to operations whose kind this batch brought.
func (t *orderTurn) foldAwaited() error {
	for ref, records := range t.Box.County.Awaited {
		if _, known := t.Policy().Definition(ref); !known {
			continue
		}
		delete(t.Box.County.Awaited, ref)
		for id := range records {
			if err := t.foldAgain(id); err != nil {
				return err
			}
		}
	}
	return nil
}

func (t *orderTurn) foldAgain(id envelope.RecordID) error {
	s, _, err := t.shadow(id)
	if err != nil || s == nil || len(s.Pending) == 0 {
		return err
	}
	for _, raw := range s.Pending { // their numbers are given
		op, err := envelope.Decode(raw)
		if err == nil {
			err = t.followSeries(
				&judgement{entry: &envelope.Entry{Op: op}, before: s.Base, verdict: envelope.Verdict{Code: envelope.Applied}},
			)
		}
		if err != nil {
			return err
		}
	}
	t.Own.county.relayed += len(s.Pending)
	view, err := t.Record(id)
	if err != nil && !errors.Is(err, errs.ErrNotFound) {
		return err
	}
	after, err := t.foldPending(*s)
	if err != nil {
		return err
	}
	return t.keep(id, view, after, *s)
}

// undecided are the records on which the county did not apply something. They
// lie among all that is pending, and lists ask for them often.
type undecided struct {
	mu  sync.Mutex
	ids map[envelope.RecordID]bool
}

// note takes a record's shadow, and tells whether there is one more or less.
func (u *undecided) note(id envelope.RecordID, s *store.Shadow) (changed bool) {
	u.mu.Lock()
	defer u.mu.Unlock()
	before := u.ids[id]
	if s == nil || len(s.Refused) == 0 {
		delete(u.ids, id)
		return before
	}
	if u.ids == nil {
		u.ids = map[envelope.RecordID]bool{}
	}
	u.ids[id] = true
	return !before
}

func (u *undecided) Has(id envelope.RecordID) bool {
	u.mu.Lock()
	defer u.mu.Unlock()
	return u.ids[id]
}

func (u *undecided) List() []envelope.RecordID {
	u.mu.Lock()
	defer u.mu.Unlock()
	return slices.SortedFunc(maps.Keys(u.ids), func(a, b envelope.RecordID) int { return bytes.Compare(a[:], b[:]) })
}

// loadUndecided finds them at the start; from then on each transaction tells.
func (b *Ledger) loadUndecided() error {
	return b.Store.Shadows(func(id envelope.RecordID, s *store.Shadow) error {
		b.County.Undecided.note(id, s)
		return nil
	})
}
