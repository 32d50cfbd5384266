package app

import (
	"context"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/ledger"
	"github.com/fengqiao/fengqiao/node/internal/core/matter"
	"github.com/fengqiao/fengqiao/node/internal/core/policy"
	"github.com/fengqiao/fengqiao/node/internal/core/view"
)

// Commands writes records. A write is durable when it returns. Methods that take a caller or a draft check
// that caller's rights; Transact, Merge and RaiseAlarm write as the box itself.
type Commands struct {
	commandsFromLedger
	commandsFromMatters
	core *view.Views
}

type commandsFromLedger interface {
	// SystemCaller returns the caller under which the box itself writes for a tenant.
	SystemCaller(tenant string) policy.Caller
	// OwnCaller is SystemCaller for the organisation that owns the box.
	OwnCaller() policy.Caller
}

type commandsFromMatters interface {
	// CreateWith makes a record with a given ID and with values that only the box may set. An empty step is the first creating step.
	CreateWith(
		ctx context.Context, caller policy.Caller, id envelope.RecordID, kind, step string, in matter.Input, system map[string]any,
	) (*domain.Record, error)
	// Step takes a step on a record. It is refused if version is given and the record has changed since.
	Step(
		ctx context.Context, caller policy.Caller, id envelope.RecordID, step, version string, in matter.Input,
	) (*domain.Record, error)
	// StepWith is Step with values that only the box may set.
	StepWith(
		ctx context.Context, caller policy.Caller, id envelope.RecordID, step, version string, in matter.Input, system map[string]any,
	) (*domain.Record, error)
	// DraftCreate checks and prepares a creation for Submit.
	DraftCreate(caller policy.Caller, id envelope.RecordID, kind, step string, in matter.Input) (*matter.Draft, error)
	// DraftStep checks and prepares a step for Submit.
	DraftStep(caller policy.Caller, id envelope.RecordID, step, version string, in matter.Input) (*matter.Draft, error)
	// Submit writes all drafts or none.
	Submit(ctx context.Context, drafts ...*matter.Draft) ([]*domain.Record, error)
	// Transact runs a function in the writer's turn. The function must not block.
	Transact(ctx context.Context, run func(*matter.Turn) error) error
	// Merge merges one record into another.
	Merge(ctx context.Context, child, parent envelope.RecordID) error
	// RaiseAlarm raises an alarm, unless it has been raised already.
	RaiseAlarm(ctx context.Context, alarm matter.Alarm) error
	// EndAlarm clears an alarm if it is open. A feature calls it when it learns that the cause is over.
	EndAlarm(ctx context.Context, id envelope.RecordID, cause matter.Cause, note string) error
	// AcknowledgeAlarms acknowledges the alarms raised until a time, except emergencies.
	AcknowledgeAlarms(ctx context.Context, caller policy.Caller, until int64) error
	// CheckDeadlinesSoon has the cards that are due issued now instead of with the next round. It does not wait for them.
	CheckDeadlinesSoon()
	// CheckDefinition parses and checks the YAML of a record type.
	CheckDefinition(yaml []byte) (*domain.Definition, error)
	// AdoptDefinition puts a record type in force.
	AdoptDefinition(ctx context.Context, caller policy.Caller, yaml []byte) (*domain.Definition, error)
	// SubmitForm takes several steps on one record, all or none.
	SubmitForm(ctx context.Context, caller policy.Caller, form matter.Form) (*domain.Record, error)
	// PlanForm drafts a form for a hook that takes a step.
	PlanForm(q matter.Request, form matter.Form) (matter.Plan, error)
	// DraftInForce prepares a step of the kind's version in force, for a record that the same request restates first.
	// The writer checks the caller's right.
	DraftInForce(caller policy.Caller, r *domain.Record, stepID string, in matter.Input) (*matter.Draft, error)
	// DraftAfter prepares a step on a record that is created in the same request. The writer checks the caller's right.
	DraftAfter(caller policy.Caller, create *matter.Draft, stepID string, in matter.Input) (*matter.Draft, error)
	// ExtendCreation adds fields, also sealed ones, to the draft that creates a matter.
	ExtendCreation(d *matter.Draft, fields map[string]any) error
}

// CheckErasure says why a caller may not ask for a record to be erased on a person's request.
func (c Commands) CheckErasure(caller policy.Caller, def *domain.Definition, r *domain.Record) error {
	return c.core.Matters.GuardConsent(caller, def, r, "request")
}

// Write describes a write that was made under an idempotency key.
type Write struct {
	Record envelope.RecordID
	At     int64
}

// Applied finds the write that was made with the caller's idempotency key.
func (c Commands) Applied(caller policy.Caller) (write Write, found bool, err error) {
	claim, found, err := c.core.Ledger.Claim(ledger.RequestKey(caller))
	return Write{Record: claim.Record, At: claim.At}, found, err
}
