package app

import (
	"context"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/api"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/countywide"
	"github.com/fengqiao/fengqiao/node/internal/core/facts"
	"github.com/fengqiao/fengqiao/node/internal/core/health"
	"github.com/fengqiao/fengqiao/node/internal/core/jobs"
	"github.com/fengqiao/fengqiao/node/internal/core/ledger"
	"github.com/fengqiao/fengqiao/node/internal/core/matter"
	"github.com/fengqiao/fengqiao/node/internal/core/policy"
	"github.com/fengqiao/fengqiao/node/internal/core/route"
	"github.com/fengqiao/fengqiao/node/internal/core/store"
	"github.com/fengqiao/fengqiao/node/internal/core/view"
)

// Registry takes what features add to a box. Hooks run in the order in which they were added.
// The core reads them without a lock, so the registry closes before the box opens.
type Registry struct{ core *view.Views }

// NewRegistry returns the registry of a core that has not opened yet.
func NewRegistry(core *view.Views) *Registry { return &Registry{core} }

// Close makes every later registration panic.
func (r *Registry) Close() { r.core = nil }

func (r *Registry) open() *view.Views {
	if r.core == nil {
		panic("app: features register only while they are constructed")
	}
	return r.core
}

// StepHook takes part in every step on every record.
type StepHook = matter.StepHook

// Routes adds HTTP routes. They also enter the OpenAPI document and the test of every role's rights.
func (r *Registry) Routes(routes ...route.Route) {
	core := r.open()
	core.Routes = append(core.Routes, routes...)
}

// Index adds a versioned index.
func (r *Registry) Index(index ledger.Lists) {
	core := r.open()
	core.Ledger.Added.Lists = append(core.Ledger.Added.Lists, index)
}

// Job adds background jobs.
func (r *Registry) Job(list ...jobs.Job) {
	r.open().Ledger.Added.Jobs.Add(list...)
}

// Consumer adds consumers of the change feed. Unlike OnCommit, they miss nothing after a crash.
func (r *Registry) Consumer(list ...jobs.Consumer) {
	r.open().Ledger.Added.Jobs.AddConsumer(list...)
}

// Facts declares a set of facts, which survive a restore. The name is stored and must never change; legacy may be nil.
func (r *Registry) Facts(name string, legacy *facts.Legacy) *facts.Set {
	return facts.New(r.open().Ledger, name, legacy)
}

// CountyWide declares a setting that a county may set once for its townships, and adds its routes.
func (r *Registry) CountyWide(def countywide.Definition) *countywide.Setting {
	setting := r.open().Shared.Add(def)
	r.Routes(setting.Routes()...)
	return setting
}

// Health adds lines to the health of the box.
func (r *Registry) Health(check func() []health.Check) {
	core := r.open()
	core.Ledger.Added.Health = append(core.Ledger.Added.Health, check)
}

// OnOpen runs when the box opens, before the journal is read.
func (r *Registry) OnOpen(load func() error) {
	core := r.open()
	core.Ledger.Added.Loads = append(core.Ledger.Added.Loads, load)
}

// OnCommit runs when the store has committed changed records. It must not block, and a crash skips it:
// use it to wake a job or clear a cache, never to queue work.
func (r *Registry) OnCommit(committed func([]store.Row)) {
	core := r.open()
	core.Ledger.Added.Carried = append(core.Ledger.Added.Carried, func(l *ledger.Load) { committed(l.Batch.Rows) })
}

// OnErase runs when the keys of an erased record are destroyed.
func (r *Registry) OnErase(forget func(envelope.RecordID) error) {
	core := r.open()
	core.Ledger.Added.Erasing = append(core.Ledger.Added.Erasing, forget)
}

// OnErasePeople says whom an erasure is for. The reasons in the audit that name them are erased with the records.
func (r *Registry) OnErasePeople(people func(erased map[envelope.RecordID]bool) (names func(text string) bool, err error)) {
	core := r.open()
	core.Matters.StepHooks.ErasedPeople = append(core.Matters.StepHooks.ErasedPeople, people)
}

// OnDeadlineCheck runs for each tenant of the box whenever the core checks deadlines.
func (r *Registry) OnDeadlineCheck(run func(ctx context.Context, tenant string, now int64) error) {
	hooks := &r.open().Matters.StepHooks
	hooks.Due = append(hooks.Due, run)
}

// OnArrival runs whenever the core has processed what came from other boxes.
func (r *Registry) OnArrival(run func(context.Context) error) {
	hooks := &r.open().Matters.StepHooks
	hooks.Arrived = append(hooks.Arrived, run)
}

// StepHook adds a hook to every step.
func (r *Registry) StepHook(hook StepHook) {
	hooks := &r.open().Matters.StepHooks
	hooks.Steps = append(hooks.Steps, hook)
}

// Answers sets the hook that decides what each step tells outsiders.
func (r *Registry) Answers(hook matter.AnswerHook) { r.open().Matters.StepHooks.Answer = hook }

// Codes accepts further codes in a code table.
func (r *Registry) Codes(table string, accepts func(def *domain.Definition, code string) (bool, error)) {
	r.open().Matters.StepHooks.Codes[table] = accepts
}

// AlarmRule has the core end and repeat the alarms of one reason.
func (r *Registry) AlarmRule(reason string, rule matter.AlarmRule) {
	r.open().Matters.StepHooks.Alarms[reason] = rule
}

// Roster provides the shift on duty, which reads held matters, the person who is called after the desk, and the role that a
// shift lends its staff.
func (r *Registry) Roster(
	current func(tenant string) (*domain.Record, error), second func(*view.Viewer) (*api.User, error),
	lent func(*policy.Account) (domain.Grant, bool, error),
) {
	core := r.open()
	core.Matters.StepHooks.CurrentShift, core.ViewHooks.SecondOnCall, core.ViewHooks.DeskGrant = current, second, lent
}
