package ledger

import (
	"bytes"
	"context"
	"encoding/binary"
	"slices"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/policy"
	"github.com/fengqiao/fengqiao/node/internal/lib/errs"
)

// An operation that was made on what an island saw names it: until all of
// that has its place the operation waits, and so do later ones of its box on
// that record. What waits is part of the order's state, hashed with it. It
// is decided when the last of what it waits for is; where that does not
// count it is a conflict.

// waitingRow is an operation that waits, as it is kept.
type waitingRow struct {
	_      struct{} `cbor:",toarray"`
	Index  envelope.Index
	Bytes  []byte
	Author envelope.Hash
	Deps   []envelope.OpID // still open
}

type waiting struct {
	key   []byte
	entry envelope.Entry
	deps  []envelope.OpID
}

// waitingPrefix keeps these rows apart from those of the order itself.
const waitingPrefix = "waiting\x00"

// waitingKey sorts by place.
func waitingKey(e *envelope.Entry) []byte {
	key := binary.BigEndian.AppendUint32([]byte(waitingPrefix), e.Index.Generation)
	key = binary.BigEndian.AppendUint64(key, e.Index.N)
	return binary.BigEndian.AppendUint64(key, e.Op.Seq)
}

func isWaitingKey(key []byte) bool { return bytes.HasPrefix(key, []byte(waitingPrefix)) }

// loadWaiting reads what waits, in order of its places.
func (b *Ledger) loadWaiting() (all []waiting, err error) {
	err = b.Store.Order(func(row envelope.Row) error {
		if !isWaitingKey(row.Key) {
			return nil
		}
		var v waitingRow
		if err := envelope.Unmarshal(row.Value, &v); err != nil {
			return err
		}
		op, err := envelope.Decode(v.Bytes)
		all = append(all, waiting{key: bytes.Clone(row.Key), deps: v.Deps,
			entry: envelope.Entry{Index: v.Index, Op: op, Bytes: v.Bytes, Author: v.Author}})
		return err
	})
	return all, err
}

// await keeps an operation until its dependencies are decided.
func (t *orderTurn) await(w waiting) error {
	raw, err := envelope.Marshal(waitingRow{Index: w.entry.Index, Bytes: w.entry.Bytes, Author: w.entry.Author, Deps: w.deps})
	if err != nil {
		return err
	}
	t.Own.county.Rows = append(t.Own.county.Rows, envelope.Row{Key: w.key, Value: raw})
	at, found := slices.BinarySearchFunc(t.waiting, w.key, func(x waiting, key []byte) int { return bytes.Compare(x.key, key) })
	t.waiting = slices.Clone(t.waiting)
	if found {
		t.waiting[at] = w
		return nil
	}
	t.waiting = slices.Insert(t.waiting, at, w)
	return nil
}

// release takes an operation out of those that wait.
func (t *orderTurn) release(w waiting) {
	t.Own.county.Rows = append(t.Own.county.Rows, envelope.Row{Key: w.key})
	t.waiting = slices.DeleteFunc(slices.Clone(t.waiting), func(x waiting) bool { return bytes.Equal(x.key, w.key) })
}

// openDeps lists what an operation waits for: the one before it of the same
// box on the record, if that waits, else what it names itself. refused is
// one of those that does not count.
func (t *orderTurn) openDeps(op *envelope.Operation) (open []envelope.OpID, refused envelope.OpID, err error) {
	_, ends := domain.Lost(op) // or nobody could end the waiting
	for i := len(t.waiting) - 1; i >= 0 && !ends; i-- {
		before := t.waiting[i].entry.Op
		if before.Origin == op.Origin && before.Record == op.Record && before.Incarnation == op.Incarnation && before.Seq < op.Seq {
			return []envelope.OpID{before.ID()}, refused, nil
		}
	}
	for _, dep := range op.Deps {
		code, err := t.codeOf(dep)
		switch {
		case err != nil:
			return nil, refused, err
		case code == 0 || code == envelope.Waiting:
			open = append(open, dep)
		case code != envelope.Applied:
			return nil, dep, nil
		}
	}
	return open, refused, nil
}

// codeOf finds what became of an operation in the order; 0 while it has no
// place.
func (t *orderTurn) codeOf(id envelope.OpID) (envelope.Code, error) {
	row, err := t.VerdictOf(id)
	return row.Verdict.Code, err
}

// hold judges by dependencies alone: the verdict is nil when they are all
// met.
func (t *orderTurn) hold(e *envelope.Entry) (*envelope.Verdict, error) {
	if e.Op.Class == envelope.ClassC || len(e.Op.Deps) == 0 && len(t.waiting) == 0 {
		return nil, nil
	}
	open, refused, err := t.openDeps(e.Op)
	switch {
	case err != nil:
		return nil, err
	case !refused.IsZero():
		return &envelope.Verdict{Code: envelope.Conflict, Reason: domain.ReasonDependency, With: refused}, nil
	case len(open) > 0:
		return &envelope.Verdict{
			Code:   envelope.Waiting,
			Reason: domain.ReasonDependency,
			Deps:   open,
		}, t.await(waiting{key: waitingKey(e), entry: *e, deps: open})
	}
	return nil, nil
}

// decided lets those that waited for an operation go on: each at this
// place, in the order of their own.
func (t *orderTurn) decided(id envelope.OpID, v envelope.Verdict) error {
	if v.Code == envelope.Waiting {
		return nil
	}
	for _, w := range t.waiting {
		if !slices.Contains(w.deps, id) {
			continue
		}
		if v.Code != envelope.Applied {
			if err := t.conclude(w, id, domain.ReasonDependency); err != nil {
				return err
			}
			continue
		}
		w.deps = slices.DeleteFunc(slices.Clone(w.deps), func(d envelope.OpID) bool { return d == id })
		if len(w.deps) > 0 {
			if err := t.await(w); err != nil {
				return err
			}
			continue
		}
		if err := t.conclude(w, envelope.OpID{}, ""); err != nil {
			return err
		}
	}
	return nil
}

// conclude decides an operation that waited: it is folded, or in conflict
// with the one that did not count.
func (t *orderTurn) conclude(w waiting, with envelope.OpID, reason string) error {
	t.release(w)
	j, err := t.judge(&w.entry)
	if err != nil {
		return err
	}
	if reason != "" {
		j.base, j.verdict = j.before, envelope.Verdict{Code: envelope.Conflict, Reason: reason, With: with}
	}
	return t.enter(j, true)
}

// lose ends the waiting for an operation that a person declared lost, on
// the record that they declared it on.
func (t *orderTurn) lose(op *envelope.Operation) error {
	lost, ok := domain.Lost(op)
	if !ok {
		return nil
	}
	for _, w := range t.waiting {
		if w.entry.Op.Record == op.Record && slices.Contains(w.deps, lost) {
			if err := t.conclude(w, lost, domain.ReasonLost); err != nil {
				return err
			}
		}
	}
	return nil
}

// DeclareOpLost takes the step for what an input names.
func (b *Ledger) DeclareOpLost(ctx context.Context, c policy.Caller, id envelope.RecordID, input, name string) error {
	return b.Do(ctx, func(t *Turn) error {
		r, err := t.Record(id)
		if err != nil {
			return err
		}
		def, _ := t.Policy().Definition(r.Definition)
		for _, g := range c.Grants {
			a := envelope.Actor{User: c.User, Organisation: g.Organisation, Role: g.Role}
			if !t.Policy().Granted(a) || !domain.MayDeclareLostAt(envelope.Level, t.Policy(), a, def, r) {
				continue
			}
			_, err := t.Stage(&envelope.Operation{Record: id, Class: envelope.ClassB, Step: domain.StepLost, Definition: r.Definition,
				Actor: a, Open: map[string]any{input: name}}, nil)
			return err
		}
		return errs.ErrForbidden
	})
}
