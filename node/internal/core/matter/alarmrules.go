package matter

import (
	"context"
	"errors"
	"time"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/marks"
	"github.com/fengqiao/fengqiao/node/internal/core/policy"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/core/status"
	"github.com/fengqiao/fengqiao/node/internal/lib/errs"
)

// This file decides when an alarm repeats and when it ends. The rule of its reason only says how its cause stands.

// Cause says how the cause of an alarm stands.
type Cause int

const (
	CauseWaits      Cause = iota // The alarm stays as it is.
	CauseUnattended              // An acknowledged alarm of the highest level rings again after a rest.
	CauseInHand                  // The alarm stays in view, acknowledged by whoever took up its matter.
	CauseHandled                 // This and the following end the alarm.
	CauseGone
	CauseFalse
)

// clearReasons are codes of the table alarm_clear_reason.
var clearReasons = map[Cause]string{CauseHandled: "handled", CauseGone: "source_closed", CauseFalse: "false_alarm"}

// AlarmRest is how long an acknowledged alarm stays quiet, unless its matter's kind has its own time.
const AlarmRest = 5 * time.Minute

// OpenAlarm is what a rule judges.
type OpenAlarm struct {
	Alarm  *domain.Record
	Matter *domain.Record     // nil if there is none, or it has not reached this box
	Def    *domain.Definition // of Matter
	Now    int64
}

// Closed reports whether the alarm's matter is closed.
func (a OpenAlarm) Closed() bool { return !status.IsOpen(a.Def, a.Matter) }

// Rested returns the time since the alarm was last acknowledged.
func (a OpenAlarm) Rested() time.Duration {
	return time.Duration(a.Now-records.LastStep(a.Alarm, "acknowledge").At) * time.Millisecond
}

// AlarmRule is declared for each reason of an alarm.
type AlarmRule struct {
	// Cause judges an alarm. Its answer counts also beside an error, so that what cannot be read goes on ringing.
	Cause func(OpenAlarm) (Cause, error)
	// WithoutMatter has Cause asked about an alarm that has no matter here. Otherwise that alarm waits.
	WithoutMatter bool
	// Rest is the time between acknowledging and ringing again. Zero takes the kind's shortest deadline for an emergency.
	Rest time.Duration
	// Raised returns the alarms about a matter that follow a step on it at once. Others follow within superviseEvery. It may be nil.
	Raised func(*domain.Definition, *domain.Record) ([]envelope.RecordID, error)
}

// ruleOf returns the rule of an alarm's reason, or else that of the code under which it is stored.
func (b *Matters) ruleOf(alarm *domain.Record) AlarmRule {
	for _, reason := range []string{marks.AlarmReason(alarm), alarm.Text("reason")} {
		if rule, ok := b.StepHooks.Alarms[reason]; ok {
			return rule
		}
	}
	return AlarmRule{Cause: untilCleared}
}

// followAlarms applies the rules to all open alarms of a tenant. One that fails keeps no other from its turn.
func (b *Matters) followAlarms(ctx context.Context, tenant string) (failed error) {
	for alarm, err := range b.Lookup.Alarms([]string{tenant}, "", records.AlarmRanks...) {
		if err == nil {
			err = b.followAsBox(ctx, alarm)
		}
		failed = errors.Join(failed, err)
	}
	return failed
}

func (b *Matters) followAsBox(ctx context.Context, alarm *domain.Record) error {
	source, _ := envelope.ParseRecordID(alarm.Text("source")) // What is no ID finds no matter.
	r, err := b.Ledger.Record(source)
	switch {
	case errors.Is(err, errs.ErrNotFound):
		return b.followAlarm(ctx, policy.Caller{}, alarm.ID, nil, nil)
	case err != nil: // A cry must repeat all the same.
		return errors.Join(err, b.followAlarm(ctx, policy.Caller{}, alarm.ID, nil, nil))
	case b.underway.has(source): // Whoever is taking a step has the alarm follow, in their own name.
		return nil
	}
	def, known := b.Ledger.Policy.Load().Definition(r.Definition)
	if !known {
		r = nil
	}
	return b.followAlarm(ctx, policy.Caller{}, alarm.ID, def, r)
}

// takeAlarms has the alarms of a matter follow the step that a person took on it.
func (b *Matters) takeAlarms(ctx context.Context, c policy.Caller, def *domain.Definition, r *domain.Record) (failed error) {
	if c.User.IsZero() || len(r.Steps) < 2 {
		return nil // nobody's step, or the one that made the matter
	}
	var ids []envelope.RecordID
	for _, rule := range b.StepHooks.Alarms {
		if rule.Raised != nil {
			more, err := rule.Raised(def, r)
			ids, failed = append(ids, more...), errors.Join(failed, err)
		}
	}
	for _, a := range raisedBy(def, r) {
		ids = append(ids, a.ID())
	}
	for _, id := range ids {
		failed = errors.Join(failed, b.followAlarm(ctx, c, id, def, r))
	}
	return failed
}

// followAlarm applies its rule to an alarm about r, which may be nil. The caller is the person who took a step on r, or empty.
func (b *Matters) followAlarm(ctx context.Context, c policy.Caller, id envelope.RecordID, def *domain.Definition, r *domain.Record) error {
	alarm, err := b.openAlarm(id)
	if alarm == nil {
		return err
	}
	rule := b.ruleOf(alarm)
	if r == nil && !rule.WithoutMatter {
		return nil
	}
	if r != nil && hushes(def, r, alarm.Int("level")) {
		return b.EndAlarm(ctx, id, CauseGone, "")
	}
	a := OpenAlarm{Alarm: alarm, Matter: r, Def: def}
	a.Now, _ = b.Ledger.Clock.Now()
	cause, unread := rule.Cause(a)
	switch cause {
	case CauseWaits:
	case CauseUnattended:
		if c.User.IsZero() { // Only the box's own check knows that its clock is sure.
			err = b.ringAgain(ctx, a, rule.Rest)
		}
	case CauseInHand:
		err = b.keepInView(ctx, c, alarm)
	default:
		err = b.EndAlarm(ctx, id, cause, "")
	}
	return errors.Join(unread, err)
}

// openAlarm returns nil unless the alarm exists, is not cleared, and rings at this box.
func (b *Matters) openAlarm(id envelope.RecordID) (*domain.Record, error) {
	alarm, err := b.Ledger.Record(id)
	switch {
	case errors.Is(err, errs.ErrNotFound):
		return nil, nil
	case err != nil || alarm.State == "cleared" || !b.Ledger.HoldsSeat(alarm.Custodian):
		return nil, err
	}
	return alarm, nil
}

func (b *Matters) ringAgain(ctx context.Context, a OpenAlarm, rest time.Duration) error {
	if a.Alarm.State != "acknowledged" || a.Alarm.Int("level") != 1 {
		return nil
	}
	if rest == 0 {
		profiles, err := b.Ledger.ProfilesOf(a.Def)
		if err != nil {
			return err
		}
		rest = restOver(a.Def, profiles)
	}
	if a.Rested() < rest {
		return nil
	}
	return b.stepOnAlarm(ctx, a.Alarm, records.StepRaiseAgain, Input{})
}

// keepInView acknowledges an alarm in the caller's name. For somebody who may not, such as a station that signs, the box ends it.
func (b *Matters) keepInView(ctx context.Context, c policy.Caller, alarm *domain.Record) error {
	if alarm.State == "acknowledged" {
		return nil
	}
	c.Key, c.Whole = "", "" // of the request, which took the step
	if _, err := b.StepWith(ctx, c, alarm.ID, "acknowledge", "", Input{}, nil); !outrun(err) {
		return err
	}
	if now, err := b.Ledger.Record(alarm.ID); err != nil || now.State != "raised" { // a colleague was quicker
		return err
	}
	return b.EndAlarm(ctx, alarm.ID, CauseHandled, "")
}

// EndAlarm clears an alarm whose cause is handled, gone or false. It leaves alone one that is not open at this box.
func (b *Matters) EndAlarm(ctx context.Context, id envelope.RecordID, cause Cause, note string) error {
	alarm, err := b.openAlarm(id)
	if alarm == nil {
		return err
	}
	return b.stepOnAlarm(ctx, alarm, "clear", Input{Inputs: map[string]any{"reason": clearReasons[cause]}, Note: note})
}

func (b *Matters) stepOnAlarm(ctx context.Context, alarm *domain.Record, step string, in Input) error {
	_, err := b.StepWith(ctx, b.Ledger.SystemCaller(alarm.Custodian), alarm.ID, step, "", in, nil)
	if outrun(err) {
		return nil
	}
	b.Ledger.FlushSoon()
	return err
}

// outrun: the alarm is not there for this step, or not for this person.
func outrun(err error) bool {
	var refusal *errs.Refusal
	return errors.As(err, &refusal) || errors.Is(err, errs.ErrForbidden) || errors.Is(err, errs.ErrNotFound)
}
