package ledger

import (
	"slices"
	"strconv"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/lib/errs"
)

// The level in force says by which rules everybody who reads an operation can
// judge it. What a release brings beyond that stays in the release: kinds
// wait, and operations are written as the older one would. So an upgrade can
// be taken back until the next level comes into force, and boxes of
// two releases live in one county.

// ExtraLevel is where a box that lives alone keeps its level.
const ExtraLevel = "level"

// ConnectLevel gives the box the level that its county has in force; 0 while
// that is not known.
func (b *Ledger) ConnectLevel(level func() uint16) { b.County.Level.Store(&level) }

// Level is the level in force.
func (b *Ledger) Level() uint16 {
	if !b.InCounty() {
		return b.OwnLevel()
	}
	level := uint16(FirstLevel)
	if p := b.Policy.Load(); p != nil && p.Members == nil { // The order has not come as far as this box's joining.
		level = b.keptLevel(extraJoined)
	}
	if of := b.County.Level.Load(); of != nil {
		return max((*of)(), level)
	}
	return level
}

// extraJoined is where the box keeps the level that its county had when it joined.
const extraJoined = "level_joined"

// ExpectLevel notes the level of the county that the box is about to join, so that its first steps there are judged like later ones.
func (b *Ledger) ExpectLevel(level uint16) error {
	return b.ID.SetExtra(map[string]string{extraJoined: strconv.Itoa(int(min(max(level, FirstLevel), envelope.Level)))})
}

const FirstLevel = 1

// extraSpoken is where the box keeps the highest level at which it wrote alone,
// beyond what its kinds need.
const extraSpoken = "level_spoken"

// OwnLevel returns the rules level that the identity file holds.
func (b *Ledger) OwnLevel() uint16 { return b.keptLevel(ExtraLevel) }

func (b *Ledger) keptLevel(extra string) uint16 {
	n, err := strconv.ParseUint(b.ID.Extra(extra), 10, 16)
	if err != nil {
		return FirstLevel // a release that knew one level kept none
	}
	return uint16(n)
}

// WrittenLevel returns the highest rules level of the operations that this box has written.
func (b *Ledger) WrittenLevel() uint16 { return b.keptLevel(extraSpoken) }

// speak notes at which level the box writes, before the first such step.
func (b *Ledger) speak(level uint16) error {
	if level <= FirstLevel || b.InCounty() || level <= b.WrittenLevel() {
		return nil
	}
	return b.ID.SetExtra(map[string]string{extraSpoken: strconv.Itoa(int(level))})
}

// levelOf is the level of an operation on a record that follows a definition.
func (t *Turn) levelOf(ref envelope.DefinitionRef) uint16 {
	def, ok := t.Policy().Definition(ref)
	if !ok {
		def = &domain.Definition{}
	}
	return t.Box.levelFor(def)
}

// levelTo is the level at which an operation is written on a record: that of its
// kind, or where its rules forbid the step and newer ones in force do not, theirs.
func (t *Turn) levelTo(op *envelope.Operation, r *domain.Record) uint16 {
	level, p := t.levelOf(op.Definition), t.Policy()
	def, known := p.Definition(op.Definition)
	if known && def.Family == domain.FamilyAccount && t.Box.Level() >= domain.LevelSoleAdmin && concernsSoleAdmin(op, r) {
		return max(level, domain.LevelSoleAdmin)
	}
	if op.Open[domain.InShift] != nil && t.Box.Level() >= domain.LevelShiftDesk {
		return max(level, domain.LevelShiftDesk)
	}
	if (domain.IsUnitAnswer(op.Actor) || records.FullValue(op.Sealed, domain.InSigner) != nil) && t.Box.Level() >= domain.LevelUnitAnswers {
		return max(level, domain.LevelUnitAnswers)
	}
	if r == nil || !known {
		return level
	}
	step, ok := p.StepNamed(def, op.Step)
	switch {
	case !ok:
		return level
	case step.Effect == domain.WithdrawEntry && t.Box.Level() >= domain.LevelWithdraw:
		return max(level, domain.LevelWithdraw)
	case r.Merged() && domain.ServesErasure(step, op.Open) && t.Box.Level() >= domain.LevelEraseMerged:
		return max(level, domain.LevelEraseMerged)
	case step.Effect == domain.UnmergeChild && !domain.StepFits(def, step, r) && t.Box.Level() >= domain.LevelUnmergeClosed:
		return max(level, domain.LevelUnmergeClosed)
	case op.Step == domain.StepTakeBack && op.Actor.Role == domain.RoleBox && t.Box.Level() >= domain.LevelBoxTakesBack:
		return max(level, domain.LevelBoxTakesBack)
	case domain.BoxCopies(t.Box.Level(), op.Actor.Role, step):
		return max(level, domain.LevelBoxCopies)
	case level >= domain.LevelWords || t.Box.Level() < domain.LevelWords || domain.MayStepAt(level, p, op.Actor, def, step, r):
		return level
	}
	return domain.LevelWords
}

// concernsSoleAdmin reports whether an operation makes a sole administrator or is on the account of one, as a restatement may be.
func concernsSoleAdmin(op *envelope.Operation, r *domain.Record) bool {
	grants, given := domain.ParseGrants(op.Open[domain.FieldGrants])
	if !given && r != nil {
		grants, _ = domain.ParseGrants(r.Open[domain.FieldGrants])
	}
	return domain.IsSoleAdmin(grants)
}

// levelFor is the level of operations on records of a kind: in a county that in
// force there, so that its newest rules hold for them. A box alone is judged by
// nobody else yet and writes at the least that the kind needs, so that any county
// can take it.
func (b *Ledger) levelFor(def *domain.Definition) uint16 {
	if !b.InCounty() {
		return max(FirstLevel, def.Level)
	}
	return max(b.Level(), def.Level)
}

// levelLoneUnmerge is the level from which a county lets a duplicate leave an erased matter, which cannot take its half of the step.
const levelLoneUnmerge = 4

// MayReleaseDuplicates refuses while the rules level does not let a duplicate leave a matter that was erased or has ended.
func (b *Ledger) MayReleaseDuplicates(lead *domain.Record) error {
	p := b.Policy.Load()
	def, known := p.Definition(lead.Definition)
	if !known {
		return errs.ErrUnknownKind
	}
	ended := func(s domain.Step) bool { return s.Effect == domain.UnmergeChild && !domain.StepFits(def, &s, lead) }
	switch {
	case lead.Erased && b.InCounty():
		return p.NeedLevel(levelLoneUnmerge)
	case !lead.Erased && slices.ContainsFunc(def.Steps, ended):
		return p.NeedLevel(domain.LevelUnmergeClosed)
	}
	return nil
}
