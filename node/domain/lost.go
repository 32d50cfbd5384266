package domain

import (
	"encoding/hex"
	"slices"

	"github.com/fengqiao/fengqiao/cluster/envelope"
)

// StepLost declares that something will never come: an operation for which
// others on the record wait, or an attachment that no box has any more. It
// belongs to the engine; whoever may adopt late steps on the record may take
// it.
const StepLost = "declare_lost"

// DeclareLost is the effect of StepLost.
const DeclareLost Effect = "declare_lost"

func declaresLost(op *envelope.Operation) bool {
	return op.Step == StepLost && op.Class == envelope.ClassB
}

// Lost gives the operation that op declares lost.
func Lost(op *envelope.Operation) (envelope.OpID, bool) {
	if !declaresLost(op) {
		return envelope.OpID{}, false
	}
	return ParseOpText(input(op, InQuote))
}

func (f *folding) lost(r *Record) (*Record, envelope.Verdict) {
	known := false
	if f.def, known = f.rules.Definition(f.op.Definition); !known {
		return r, *verdict(envelope.Invalid, ReasonDefinition)
	}
	_, operation := Lost(f.op)
	_, file := fileHash(f.op)
	var refused *envelope.Verdict
	switch {
	case r == nil:
		refused = verdict(envelope.Invalid, ReasonNoRecord)
	case !f.rules.Authority(f.op):
		refused = verdict(envelope.Unauthorised, ReasonAuthority)
	case !MayDeclareLostAt(f.op.Level, f.rules, f.op.Actor, f.def, r):
		refused = verdict(envelope.Unauthorised, ReasonPermission)
	case operation == file || len(f.op.Open) != 1 || len(f.op.Sealed) > 0:
		refused = verdict(envelope.Invalid, ReasonInput)
	}
	if refused != nil {
		return r, *refused
	}
	f.r = r.Clone()
	f.entry = Entry{Op: f.op.ID(), Step: StepLost, Effect: DeclareLost, Actor: f.op.Actor, At: f.op.At, Time: f.op.Time, After: f.closed()}
	keepInputs(f.op, &f.entry)
	f.append()
	return f.r, applied
}

// FileLost reports whether a person declared an attachment lost. It stands
// for no document any more, so that what asks for one asks again.
func (r *Record) FileLost(file envelope.Hash) bool {
	name := hex.EncodeToString(file[:])
	return slices.ContainsFunc(r.Appended, func(e Entry) bool { return e.Effect == DeclareLost && e.Inputs["file"] == name })
}

// MayDeclareLostAt is MayDeclareLost for an operation of a level.
func MayDeclareLostAt(level uint16, rules Rules, a envelope.Actor, def *Definition, r *Record) bool {
	step, own := AdoptStep(def)
	return (own || level >= LevelWords) && MayStepAt(level, rules, a, def, step, r)
}
