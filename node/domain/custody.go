package domain

import (
	"slices"

	"github.com/fengqiao/fengqiao/cluster/envelope"
)

// LevelWords is the level from which words follow their matter. What people
// append is judged by the custody that they wrote it under, and what another
// box than the custodian's wrote and the order did not apply stands on the
// record, for whoever has it now.
const LevelWords = 2

// MayStepAt is MayStep as it holds for operations of a level.
func MayStepAt(level uint16, rules Rules, a envelope.Actor, def *Definition, step *Step, r *Record) bool {
	if level < LevelWords {
		return mayStep1(rules, a, def, step, r)
	}
	return MayStep(rules, a, def, step, r)
}

// may reports whether the step is its actor's to take.
func (f *folding) may(r *Record) bool {
	if IsUnitAnswer(f.op.Actor) && f.op.Level < LevelUnitAnswers {
		return false
	}
	return MayStepAt(f.op.Level, f.rules, f.op.Actor, f.def, f.step, r) ||
		f.op.Level >= LevelWords && f.op.Class == envelope.ClassB && MightStep(f.rules, f.op, f.def, f.step, r)
}

// MightStep reports whether the author of an operation could take the step at
// some moment of the custody that it names: before the matter went on, the
// offer was withdrawn, or the turn passed to others.
func MightStep(rules Rules, op *envelope.Operation, def *Definition, step *Step, r *Record) bool {
	return r.everStood(rules, op.Epoch, func(past *Record) bool { return MayStep(rules, op.Actor, def, step, past) })
}

// SightThen is the most that the subject saw of a record under the custody
// that an epoch names.
func SightThen(rules Rules, s Subject, def *Definition, r *Record, epoch uint64) (best Sight) {
	r.everStood(rules, epoch, func(past *Record) bool {
		best = max(best, SightOf(rules, s, def, past))
		return false
	})
	return best
}

// everStood goes through the moments of an epoch, until one passes: who had
// the record, whose turn it was, to whom it was offered. The steps of the
// record tell that; its values are those of now. An epoch that did not come
// about, since the acceptance that began it does not stand, is the present one.
func (r *Record) everStood(rules Rules, epoch uint64, pass func(past *Record) bool) bool {
	epoch = min(epoch, r.Epoch)
	past := *r
	past.Custodian = CustodianOf(rules, r.Reporter)
	past.Epoch, past.Holder, past.Sender, past.Offer = 1, past.Custodian, "", nil
	for i := range r.Steps {
		past.Steps = r.Steps[:i+1]
		changed := past.follow(&r.Steps[i])
		if past.Epoch > epoch {
			return false
		}
		if past.Epoch == epoch && (changed || i == 0) && pass(&past) {
			return true
		}
	}
	return false
}

// turn is whose turn it was under the custody that the operation names.
func (f *folding) turn() (holder string) {
	if f.op.Level < LevelWords || f.op.Epoch >= f.r.Epoch {
		return f.r.Holder
	}
	f.r.everStood(f.rules, f.op.Epoch, func(past *Record) bool {
		holder = past.Holder
		return false
	})
	return holder
}

// follow moves custody, turn and offer as a step did, and tells whether it
// did.
func (r *Record) follow(e *Entry) bool {
	switch e.Effect {
	case TakeOver, Recall:
		r.Custodian, r.Holder, r.Offer = e.Target, e.Target, nil
		r.Epoch++
	case OfferTo:
		r.Offer = &Offer{Op: e.Op, To: e.Target}
	case ReturnOffer, WithdrawOffer:
		r.Offer = nil
	case AskAssist: // its target helps, and has no turn
		return false
	default:
		if e.Target == "" || e.Target == r.Holder {
			return false
		}
		r.Sender, r.Holder = r.Holder, e.Target
	}
	return true
}

// Carries reports whether an operation says more than that it happened: a mere
// receipt that has no effect asks nothing of anybody.
func Carries(op *envelope.Operation) bool {
	return op.Definition != FactKind && (op.Class != envelope.ClassB || len(op.Open)+len(op.Sealed) > 0)
}

// lender is what rules may know beside Rules: a box that stands in for a tenant
// writes on until it hears that the seat has moved.
type lender interface {
	// Lent reports whether the operation was written under an earlier term of
	// its tenant's seat, by a person who may act.
	Lent(op *envelope.Operation) bool
}

// lent: what a box wrote for a tenant whose seat has moved since is late, like
// all that a seat said before it moved.
func (f *folding) lent() bool {
	rules, ok := f.rules.(lender)
	return ok && f.op.Level >= LevelWords && f.op.Class != envelope.ClassC && rules.Lent(f.op)
}

// refuse leaves a record without the operation's effect. What another box
// wrote is not left to its author alone.
func (f *folding) refuse(r *Record, v envelope.Verdict) (*Record, envelope.Verdict) {
	if f.op.Level >= LevelWords && f.astray(r) {
		v.Code = envelope.Late
		if v.Reason == ReasonAuthority { // its box had the seat
			v.Reason = ReasonTerm
		}
	}
	return f.refused(r, v), v
}

// astray: a person's step came from another box than the one that has the
// record now, whose people can take it up.
func (f *folding) astray(r *Record) bool {
	if r == nil || r.Erased || f.def == nil || r.Definition.ID != f.def.ID || f.op.Actor.User.IsZero() {
		return false
	}
	step, ok := f.def.StepOrCustom(f.op.Step)
	ok = ok && step.Level <= f.op.Level
	return ok && step.Effect != Create && f.op.Class != envelope.ClassC && Carries(f.op) && !slices.Contains(handsOver, step.Effect) &&
		f.op.Origin != f.rules.Seat(r.Custodian).Origin && (f.rules.Authority(f.op) || f.lent())
}
