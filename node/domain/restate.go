package domain

import (
	"cmp"
	"encoding/base64"
	"errors"
	"slices"
	"strings"

	"github.com/fengqiao/fengqiao/cluster/envelope"
)

// A box that joins a county brings records whose history comes in at low
// priority. So that the county can work on one at once, its box restates it:
// one operation that carries the folded state. What the box said about the
// record before is contained in it and has no further effect.

// StepRestate is the step of a restatement. It belongs to the engine, not
// to a kind, and only the box itself takes it.
const StepRestate = "restate"

// maxFolded bounds the folded state of one restatement, in bytes. What is
// larger waits for its history.
const maxFolded = 150 << 10

const foldedPart = 1000 // characters of one part; below envelope.MaxOpenText

// ErrTooLarge means that a record is too large to be restated.
var ErrTooLarge = errors.New("domain: the record is too large to be restated")

// Restatement gives the open fields and the step of an operation that
// restates r.
func Restatement(r *Record) (map[string]any, error) {
	raw, err := envelope.Marshal(r)
	if err != nil {
		return nil, err
	}
	if len(raw) > maxFolded {
		return nil, ErrTooLarge
	}
	text := base64.StdEncoding.EncodeToString(raw)
	var parts []string
	for part := range slices.Chunk([]byte(text), foldedPart) {
		parts = append(parts, string(part))
	}
	return map[string]any{InFolded: parts}, nil
}

// IsRestatement reports whether op carries a folded record.
func IsRestatement(op *envelope.Operation) bool {
	_, ok := op.Open[InFolded]
	return ok && op.Step == StepRestate && op.Class == envelope.ClassA
}

// Halves reports whether two operations are what one step does to two
// records, a merge or its undoing: they count together or not at all.
func Halves(a, b *envelope.Operation, first, second Effect) bool {
	return (first == MergeInto && second == MergeFrom || first == UnmergeFrom && second == UnmergeChild) &&
		a.Origin == b.Origin && a.Incarnation == b.Incarnation && a.Seq+1 == b.Seq &&
		input(b, InRecord) == a.Record.String()
}

// IsHalf reports whether an effect is one half of a step.
func IsHalf(e Effect) bool {
	return e == MergeInto || e == MergeFrom || e == UnmergeFrom || e == UnmergeChild
}

// restated reports whether op was made by the box that restated the record,
// in an earlier life: then its effect is there already.
func (r *Record) restated(op *envelope.Operation) bool {
	return r.Restated != nil && r.Restated.Origin == op.Origin && op.Incarnation < r.Restated.Incarnation
}

// saysTheSame: a kind or a calendar that several boxes took up alone is one
// record, named by what it says. Saying it again changes nothing.
func (f *folding) saysTheSame(r *Record, open map[string]any) bool {
	if r == nil || f.def == nil || f.def.Family != FamilySettings || r.Definition != f.op.Definition {
		return false
	}
	facts := map[string]any{}
	for path, v := range open {
		if !reserved(path) && v != nil {
			facts[path] = v
		}
	}
	have, err := envelope.Marshal(r.Open)
	if err != nil {
		return false
	}
	said, err := envelope.Marshal(facts)
	return err == nil && slices.Equal(have, said)
}

func (f *folding) restatement(r *Record) (*Record, envelope.Verdict) {
	folded, v := f.folded(r)
	if v != nil {
		return f.refused(r, *v), *v
	}
	if f.saysTheSame(r, folded.Open) {
		return r, applied
	}
	id := f.op.ID()
	folded.Steps = append(folded.Steps, Entry{Op: id, Step: StepRestate, Effect: Restate, Actor: f.op.Actor,
		At: f.op.At, Time: f.op.Time, From: folded.State, To: folded.State})
	folded.Restated, folded.LastA, folded.Term = &id, id, f.rules.Term(f.op)
	if r != nil {
		folded.keepAppended(r, f.op.Origin)
	}
	return folded, applied
}

// folded reads the carried state and checks that it is the box's to give.
func (f *folding) folded(r *Record) (*Record, *envelope.Verdict) {
	parts, ok := f.op.Open[InFolded].([]string)
	if !ok || len(f.op.Open) != 1 || len(f.op.Sealed) > 0 || f.op.Actor.Role != RoleBox {
		return nil, verdict(envelope.Invalid, ReasonInput)
	}
	raw, err := base64.StdEncoding.Strict().DecodeString(strings.Join(parts, ""))
	folded := new(Record)
	if err != nil || len(raw) > maxFolded || envelope.Unmarshal(raw, folded) != nil || folded.Normalise() != nil {
		return nil, verdict(envelope.Invalid, ReasonInput)
	}
	var known bool
	f.def, known = f.rules.Definition(f.op.Definition)
	switch {
	case !known:
		return nil, verdict(envelope.Invalid, ReasonDefinition)
	case !f.rules.Authority(f.op):
		return nil, verdict(envelope.Unauthorised, ReasonAuthority)
	case folded.ID != f.op.Record || folded.Definition != f.op.Definition || folded.Epoch != f.op.Epoch || folded.Epoch == 0:
		return nil, verdict(envelope.Invalid, ReasonInput)
	}
	if _, ok := f.def.State(folded.State); !ok {
		return nil, verdict(envelope.Invalid, ReasonState)
	}
	if grants, _ := ParseGrants(folded.Open[FieldGrants]); f.def.Family == FamilyAccount && !MayHold(f.op.Level, grants) {
		return nil, verdict(envelope.Unauthorised, ReasonDuties)
	}
	if v := f.checkSeat(folded.Custodian); v != nil {
		return nil, v
	}
	if r == nil || f.saysTheSame(r, folded.Open) {
		return folded, nil
	}
	switch { // some of its history stands already
	case r.Custodian != folded.Custodian || r.Epoch != folded.Epoch:
		return nil, verdict(envelope.Late, ReasonEpoch)
	case r.LastA.Origin != f.op.Origin || r.LastA.Incarnation >= f.op.Incarnation:
		return nil, &envelope.Verdict{Code: envelope.Conflict, Reason: ReasonOrder, With: r.LastA}
	}
	return folded, nil
}

// keepAppended takes over what others appended to the part of the history
// that stood before the restatement.
func (r *Record) keepAppended(before *Record, origin envelope.Hash) {
	r.Appended = insertOf(r.Appended, before.Appended, origin, compareEntries, func(e Entry) envelope.OpID { return e.Op })
	r.Files = insertOf(r.Files, before.Files, origin, compareFiles, func(f File) envelope.OpID { return f.Op })
	r.WithdrawnFiles = insertOf(r.WithdrawnFiles, before.WithdrawnFiles, origin, compareFiles, func(f File) envelope.OpID { return f.Op })
	r.Links = insertOf(r.Links, before.Links, origin, compareLinks, func(l Link) envelope.OpID { return l.Op })
	r.Cards = insertOf(r.Cards, before.Cards, origin, compareCards, func(c Card) envelope.OpID { return c.Issued })
	r.Copies = insertOf(r.Copies, before.Copies, origin, compareCopies, func(c Copy) envelope.OpID { return c.Op })
	r.applyWithdrawals()
}

// insertOf adds to a sorted list what others than origin put into another.
func insertOf[T any](list, from []T, origin envelope.Hash, compare func(a, b T) int, by func(T) envelope.OpID) []T {
	for _, item := range from {
		if at, found := slices.BinarySearchFunc(list, item, compare); !found && by(item).Origin != origin {
			list = slices.Insert(list, at, item)
		}
	}
	return list
}

func compareEntries(a, b Entry) int { return a.Op.Compare(b.Op) }

func compareFiles(a, b File) int {
	return cmp.Or(slices.Compare(a.Hash[:], b.Hash[:]), a.Op.Compare(b.Op))
}

func compareLinks(a, b Link) int {
	return cmp.Or(slices.Compare(a.Record[:], b.Record[:]), cmp.Compare(a.Relation, b.Relation))
}

func compareCopies(a, b Copy) int { return cmp.Compare(a.Target, b.Target) }
