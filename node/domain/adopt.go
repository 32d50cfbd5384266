package domain

import (
	"slices"

	"github.com/fengqiao/fengqiao/cluster/envelope"
)

// What a former custodian did unseen is late: it has no effect, and whoever
// has the record now decides on it. To adopt is to take the quoted step
// oneself, checked like any step; without a step it is left, and both stand
// in the timeline.

// handsOver are effects that nobody takes in another's place: they are
// between custodians, or name what is gone.
var handsOver = []Effect{OfferTo, TakeOver, ReturnOffer, WithdrawOffer, Adopt, Restate, Renumber, Erase,
	MergeInto, MergeFrom, UnmergeFrom, UnmergeChild}

// StepAdopt is the step by which late work is decided on where a kind has none
// of its own. It belongs to the engine, and to operations of LevelWords.
const StepAdopt = "adopt_late"

// AdoptStep gives the step by which late work of a kind is decided on: its own,
// or the engine's, for those who move its matters.
func AdoptStep(def *Definition) (step *Step, own bool) {
	for i := range def.Steps {
		if def.Steps[i].Effect == Adopt {
			return &def.Steps[i], true
		}
	}
	return &Step{ID: StepAdopt, Title: Text{ZH: "采纳迟到操作", EN: "Adopt a late step"}, Effect: Adopt, Class: envelope.ClassA,
		From: []string{"*"}, Roles: movers(def), Where: []Relation{RelCustodian}, Note: "optional"}, false
}

// AdoptStepAt is AdoptStep under the rules of a level. From LevelFacts on, the
// duty officer also decides on late entries of the registers that they may write.
func AdoptStepAt(def *Definition, level uint16) (step *Step, own bool) {
	step, own = AdoptStep(def)
	writes := func(s Step) bool { return s.Effect == Create && slices.Contains(s.Roles, RoleDutyOfficer) }
	if !own && level >= LevelFacts && def.Family == FamilyRegister && slices.ContainsFunc(def.Steps, writes) &&
		!slices.Contains(step.Roles, RoleDutyOfficer) {
		step.Roles = append(step.Roles, RoleDutyOfficer)
	}
	return step, own
}

// movers are the people's roles whose steps are the custodian's alone; where a
// kind has no such step, all that change its records.
func movers(def *Definition) (roles []string) {
	for _, alone := range []bool{true, false} {
		for i := range def.Steps {
			s := &def.Steps[i]
			class, _ := ClassOf(s.Effect)
			if class == envelope.ClassA && (!alone || len(s.Where) == 1 && s.Where[0] == RelCustodian) {
				roles = append(roles, s.Roles...)
			}
		}
		roles = slices.DeleteFunc(roles, func(role string) bool { return role == RoleBox || role == RoleTechnician })
		if len(roles) > 0 {
			break
		}
	}
	slices.Sort(roles)
	return slices.Compact(roles)
}

// named finds the step that the operation names.
func (f *folding) named() (*Step, bool) {
	if f.op.Step == StepTakeBack && f.op.Actor.Role == RoleBox && f.op.Level >= LevelBoxTakesBack {
		return TakeBackForBox(f.def)
	}
	if f.op.Step == StepAdopt && f.op.Level >= LevelWords {
		if step, own := AdoptStepAt(f.def, f.op.Level); !own {
			return step, true
		}
	}
	if f.op.Level >= LevelWithdraw {
		return f.def.StepOrWithdrawal(f.op.Step)
	}
	return f.def.Step(f.op.Step)
}

// Adoptable reports whether the late step may be taken again by adopting it.
func Adoptable(def *Definition, l LateStep) bool {
	step, ok := def.StepOrCustom(l.Step)
	return ok && !slices.Contains(handsOver, step.Effect)
}

// guardedFamilies have guards at the writer that look at each step by itself:
// what came late is left there, and done anew.
var guardedFamilies = []Family{FamilyMaster, FamilyAccount, FamilySettings}

// TakesLate reports whether the late step may be adopted by the step that
// AdoptStep gives.
func TakesLate(def *Definition, l LateStep) bool {
	_, own := AdoptStep(def)
	return Adoptable(def, l) && (own || !slices.Contains(guardedFamilies, def.Family))
}

// takesWords: late words are taken up in whatever state the matter is by now.
func (f *folding) takesWords() bool {
	class, _ := ClassOf(f.step.Effect)
	return f.quote != nil && f.op.Level >= LevelWords && class == envelope.ClassB
}

// takeLate finds the late step that the operation quotes, and goes on as
// that step. What began a record is adopted before anything else of it.
func (f *folding) takeLate(r *Record) *envelope.Verdict {
	quote, step := input(f.op, InQuote), input(f.op, InStep)
	at := slices.IndexFunc(r.Late, func(l LateStep) bool { return l.Decided.IsZero() && OpText(l.Op) == quote })
	if at < 0 {
		return verdict(envelope.Invalid, ReasonNothing)
	}
	f.quote = &r.Late[at]
	if step == "" {
		return nil
	}
	if step != f.quote.Step || !TakesLate(f.def, *f.quote) {
		return verdict(envelope.Invalid, ReasonInput)
	}
	f.step, _ = f.def.StepOrCustom(step)
	if begins := f.step.Effect == Create; begins != r.Refused {
		return verdict(envelope.Invalid, ReasonState)
	}
	return nil
}

// decideLate: the quoted step is adopted, or left, by this operation.
func (f *folding) decideLate() {
	if f.quote == nil {
		return
	}
	at := slices.IndexFunc(f.r.Late, func(l LateStep) bool { return l.Op == f.quote.Op })
	f.r.Late[at].Decided = f.op.ID()
	if f.step.Effect == Create {
		f.r.Refused = false
	}
}

// Said keeps what an operation said that had no effect.
func Said(op *envelope.Operation, v envelope.Verdict) LateStep {
	return LateStep{
		Op:     op.ID(),
		Step:   op.Step,
		Reason: v.Reason,
		Actor:  op.Actor,
		At:     op.At,
		Time:   op.Time,
		Open:   op.Open,
		Sealed: op.Sealed,
		Seen:   op.LastA,
	}
}

// Entry is the line that it would be in the timeline.
func (l LateStep) Entry(def *Definition) Entry {
	e := Entry{Op: l.Op, Step: l.Step, Actor: l.Actor, At: l.At, Time: l.Time}
	if step, ok := def.StepOrCustom(l.Step); ok {
		e.Effect, e.To = step.Effect, step.To
	}
	e.Target, _ = l.Open[InTo].(string)
	if _, whole := l.Open[InFolded]; whole {
		return e
	}
	keepInputs(&envelope.Operation{Open: l.Open, Sealed: l.Sealed}, &e)
	return e
}

// Adopted returns the late step that an entry adopted. The entry itself names whoever adopted it.
func (r *Record) Adopted(e Entry) (LateStep, bool) {
	for _, l := range r.Late {
		if l.Decided == e.Op && !e.Op.IsZero() && l.Step == e.Step {
			return l, true
		}
	}
	return LateStep{}, false
}

// AuthorOf returns who did the work that an entry stands for, even if somebody else adopted it.
func (r *Record) AuthorOf(e Entry) envelope.Actor {
	if l, adopted := r.Adopted(e); adopted {
		return l.Actor
	}
	return e.Actor
}

// Author returns who began the record, or the zero actor if it has no step.
func (r *Record) Author() envelope.Actor {
	if len(r.Steps) == 0 {
		return envelope.Actor{}
	}
	return r.AuthorOf(r.Steps[0])
}

// OpenLate lists the late steps that nobody has decided on.
func (r *Record) OpenLate() (open []LateStep) {
	for _, l := range r.Late {
		if l.Decided.IsZero() {
			open = append(open, l)
		}
	}
	return open
}

// Undecided lists the late steps that somebody has still to decide on. Below
// LevelWords some kinds have no step for that; there whoever quotes one in an
// ordinary step has decided.
func (r *Record) Undecided() []LateStep {
	return slices.DeleteFunc(r.OpenLate(), func(l LateStep) bool { return r.Quotes(l.Op) })
}

// Quotes reports whether a step that stands on the record quotes an operation.
func (r *Record) Quotes(op envelope.OpID) bool {
	quote := OpText(op)
	in := func(e Entry) bool { return e.Inputs["quote"] == quote }
	return slices.ContainsFunc(r.Appended, in) || slices.ContainsFunc(r.Steps, in)
}

// KeepsLate reports whether an operation stands among the record's late steps.
func (r *Record) KeepsLate(op envelope.OpID) bool {
	return slices.ContainsFunc(r.Late, func(l LateStep) bool { return l.Op == op })
}
