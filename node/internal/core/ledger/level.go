package ledger

import (
	"strconv"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/policy"
	"github.com/fengqiao/fengqiao/node/internal/lib/errs"
)

// The rules level in force says by which rules everybody who reads an operation can judge it. Until a release's own level is in
// force, its kinds wait and its operations are those of the previous release. So an upgrade can be taken back, and boxes of two
// releases share a county.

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

// NextLevel returns the level that comes into force next, or 0 if the newest is in force. The baseline's comes first and by
// itself, so that the upgrade can still be taken back.
func (b *Ledger) NextLevel() uint16 {
	switch level := b.Level(); {
	case level < envelope.BaselineLevel:
		return envelope.BaselineLevel
	case level < envelope.Level:
		return envelope.Level
	}
	return 0
}

// extraHeld is where a box that was set up to share a county with the previous release keeps the level at which it waits.
const extraHeld = "level_held"

// BeginLevel gives a new box its first level. Below the newest, it waits for its county.
func (b *Ledger) BeginLevel(level uint16) error {
	extra := map[string]string{ExtraLevel: strconv.Itoa(int(level)), extraHeld: ""}
	if level < envelope.Level {
		extra[extraHeld] = extra[ExtraLevel]
	}
	return b.ID.SetExtra(extra)
}

// AwaitsOlderCounty reports whether the box is still at the level that it was given for such a county.
func (b *Ledger) AwaitsOlderCounty() bool {
	return b.ID.Extra(extraHeld) == strconv.Itoa(int(b.Level()))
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

// levelTo returns the level at which an operation is written. In a county that is the level in force. A standalone box goes
// beyond the baseline only for a kind or step that needs it, so that it can still join a county of the previous release.
//
// A fact is written even below the level that brought facts, since alarms depend on them. The county then takes none of this
// box's later work until it has been raised, as if the line were cut.
func (t *Turn) levelTo(op *envelope.Operation) uint16 {
	inForce, p := t.Box.Level(), t.Policy()
	level := inForce
	if !t.Box.InCounty() {
		level = min(inForce, envelope.BaselineLevel)
	}
	def, known := p.Definition(op.Definition)
	if !known {
		return level
	}
	if step, known := p.StepNamed(def, op.Step); known {
		level = max(level, min(step.Level, inForce))
	}
	return max(level, def.Level)
}

// Refusal returns the error for an operation that the fold did not apply. It is the one gate for rules levels: what the newest
// rules would apply waits for them.
func (t *Turn) Refusal(before *domain.Record, op *envelope.Operation, rules domain.Rules, v envelope.Verdict) error {
	if t.Box.Level() < envelope.Level && !domain.IsRestatement(op) {
		newest := *op
		newest.Level = envelope.Level
		if _, then := domain.Fold(before, &newest, rules); then.Code == envelope.Applied {
			return policy.ErrNewerRules()
		}
	}
	return &errs.Refusal{Verdict: v, Record: before}
}
