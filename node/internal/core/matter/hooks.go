package matter

import (
	"cmp"
	"context"
	"errors"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/jobs"
	"github.com/fengqiao/fengqiao/node/internal/core/policy"
	"github.com/fengqiao/fengqiao/node/internal/lib/errs"
)

// Hooks are what features and shared models add to the core's handling of steps and alarms. app.Registry sets and documents them.
type Hooks struct {
	Alarms       map[string]AlarmRule                                               // by reason
	Codes        map[string]func(def *domain.Definition, code string) (bool, error) // by code table
	Entries      map[string]EntryType                                               // by name
	Steps        []StepHook
	Due          []func(ctx context.Context, tenant string, now int64) error
	Arrived      []func(context.Context) error
	Answer       AnswerHook
	Screen       Screener
	CurrentShift func(tenant string) (*domain.Record, error)
	// ErasedPeople each return a test of whether a text names a person for whose sake these records are erased.
	ErasedPeople []func(erased map[envelope.RecordID]bool) (names func(text string) bool, err error)
}

// StepHook lets a feature take part in the write pipeline. Its functions run in this order, and any may be nil.
// The first three do not run for a creation, and the others then get a nil record. Drafts that are submitted meet only Validate.
type StepHook struct {
	// Choose may replace the step that was asked for by another one. StepWith skips it.
	Choose func(id envelope.RecordID, step string, in Input) string
	// Take runs in the stage authorise, and may plan the request in place of the core. The first hook that does decides.
	Take Taker
	// Rewrite may change a request that no hook has taken.
	Rewrite func(*Request) error
	// Compute runs in the stage complete, and returns values that only the box may set. The first hook that returns any decides.
	Compute func(context.Context, *Draft, *domain.Record) (map[string]any, error)
	// Companions runs in the same stage, and returns further steps that are written together with this one.
	Companions func(policy.Caller, *Draft, *domain.Record) ([]*Draft, error)
	// Validate runs in the writer's turn, and refuses the step by adding to the error. It is not asked about accounts and
	// organisations, nor about the creation of anything but a register's entry: see guardByKind.
	Validate func(*Turn, *Draft, *domain.Record, *errs.InputError)
}

// runDue runs the hooks for a tenant's deadlines. A failure or panic in one stops no other.
func (b *Matters) runDue(ctx context.Context, tenant string, now int64) (failed error) {
	for _, run := range b.StepHooks.Due {
		failed = errors.Join(failed, jobs.Safely(func() error { return run(ctx, tenant, now) }))
	}
	return failed
}

// runArrived runs the hooks for what came from other boxes. A failure or panic in one stops no other.
func (b *Matters) runArrived(ctx context.Context) (failed error) {
	for _, run := range b.StepHooks.Arrived {
		failed = errors.Join(failed, jobs.Safely(func() error { return run(ctx) }))
	}
	return failed
}

func (b *Matters) chooseStep(id envelope.RecordID, step string, in Input) string {
	for _, hook := range b.StepHooks.Steps {
		if hook.Choose != nil {
			step = hook.Choose(id, step, in)
		}
	}
	return step
}

// isFeatureCode reports whether a feature accepts a code that the shipped table lacks.
func (rd *Reader) isFeatureCode(table, code string) bool {
	accepts := rd.Box.StepHooks.Codes[table]
	if accepts == nil {
		return false
	}
	accepted, err := accepts(rd.Def, code)
	rd.failed = cmp.Or(rd.failed, err)
	return accepted
}
