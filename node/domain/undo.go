package domain

import (
	"slices"

	"github.com/fengqiao/fengqiao/cluster/envelope"
)

// StepUndo takes back the newest step on a record, as long as nobody has
// built on it. It belongs to the engine: every kind has it, for whoever took
// that step.
const StepUndo = "step_back"

// Undo is the effect of StepUndo.
const Undo Effect = "undo"

// Before is what a move changed that its entry does not tell. A record keeps
// it until the next step of class A.
type Before struct {
	Holder  string `cbor:"1,keyasint"`
	Sender  string `cbor:"2,keyasint,omitempty"`
	Returns int64  `cbor:"3,keyasint,omitempty"`
	Clocks  int    `cbor:"4,keyasint"` // how many events there were
}

func (r *Record) before() *Before {
	return &Before{Holder: r.Holder, Sender: r.Sender, Returns: r.Returns, Clocks: len(r.Clocks)}
}

func takesBack(op *envelope.Operation) bool {
	return op.Step == StepUndo && op.Class == envelope.ClassA
}

// undoFamilies are matters that people work on. Accounts and settings have
// guards of their own, and what was signed or acknowledged stays so.
var undoFamilies = []Family{FamilyEvent, FamilyMediation, FamilyPetition, FamilyNotice}

// Undoable gives the step that a may take back: their own, a move, and the
// newest that changed the record's state. What left the tenant or joined two
// records has counter-steps of its own.
func (r *Record) Undoable(def *Definition, a envelope.Actor) (*Entry, bool) {
	if !slices.Contains(undoFamilies, def.Family) || r.Before == nil || r.Erased || r.Merged() || r.Offer != nil || len(r.Steps) == 0 {
		return nil, false
	}
	last := &r.Steps[len(r.Steps)-1]
	step, known := def.Step(last.Step)
	return last, known && step.Effect == Move && step.Opens == nil && last.Op == r.LastA && last.Actor == a
}

func (f *folding) undo(r *Record) (*Record, envelope.Verdict) {
	if v := f.prepareUndo(r); v != nil {
		return f.refused(r, *v), *v
	}
	f.r = r.Clone()
	last := f.r.Steps[len(r.Steps)-1]
	f.entry = Entry{
		Op:     f.op.ID(),
		Step:   StepUndo,
		Effect: Undo,
		Actor:  f.op.Actor,
		At:     f.op.At,
		Time:   f.op.Time,
		From:   r.State,
		To:     last.From,
	}
	if r.Holder != r.Before.Holder {
		f.entry.Target = r.Before.Holder
	}
	f.r.State, f.r.Holder, f.r.Sender, f.r.Returns = last.From, r.Before.Holder, r.Before.Sender, r.Before.Returns
	f.r.Clocks = slices.Clip(f.r.Clocks[:r.Before.Clocks]) // they run as if they had never been stopped
	f.restoreFields(last)
	f.r.Steps = append(f.r.Steps, f.entry)
	f.r.Before, f.r.LastA, f.r.ChangedAt = nil, f.op.ID(), max(r.ChangedAt, f.op.At)
	return f.r, applied
}

func (f *folding) prepareUndo(r *Record) *envelope.Verdict {
	known := false
	if f.def, known = f.rules.Definition(f.op.Definition); !known {
		return verdict(envelope.Invalid, ReasonDefinition)
	}
	f.step = &Step{ID: StepUndo, Effect: Undo}
	switch {
	case r == nil:
		return verdict(envelope.Invalid, ReasonNoRecord)
	case r.Erased:
		return verdict(envelope.Invalid, ReasonErased)
	case !f.sameRules(r):
		return verdict(envelope.Invalid, ReasonDefinition)
	case !f.rules.Authority(f.op):
		return verdict(envelope.Unauthorised, ReasonAuthority)
	}
	if v := f.prepareClassA(r); v != nil {
		return v
	}
	if _, ok := r.Undoable(f.def, f.op.Actor); !ok {
		return verdict(envelope.Invalid, ReasonNothing)
	}
	if given := len(f.op.Open) + len(f.op.Sealed); given > 1 || given == 1 && ShiftOf(f.op) == "" {
		return verdict(envelope.Invalid, ReasonInput)
	}
	return nil
}

// restoreFields gives back the values that a step replaced and removes those
// that it brought. A number for people stays: it was given.
func (f *folding) restoreFields(last Entry) {
	for _, path := range last.Changed {
		delete(f.r.Open, path)
		f.r.Sealed = slices.DeleteFunc(f.r.Sealed, func(s envelope.SealedField) bool { return s.Path == path })
	}
	for path, v := range last.Was {
		f.r.Open = put(f.r.Open, path, v)
	}
	f.r.Sealed = append(f.r.Sealed, last.WasSealed...)
	envelope.SortSealed(f.r.Sealed)
	f.entry.Changed = last.Changed
}

// withoutUndone returns r as if no undone step had sent it anywhere, so that a wrong dispatch leaves its unit nothing to read.
// The fold still counts such a step, as every release does.
func (r *Record) withoutUndone() *Record {
	c := r
	for i := 1; i < len(r.Steps); i++ {
		if r.Steps[i].Effect == Undo && r.Steps[i-1].Target != "" {
			if c == r {
				c = new(*r)
				c.Steps = slices.Clone(r.Steps)
			}
			c.Steps[i-1].Target = ""
		}
	}
	return c
}
