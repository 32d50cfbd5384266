// Package matter writes records. Every write passes the stages that pipeline.go lists.
// The package also runs the jobs that follow from writes: alarms, deadlines and erasures.
package matter

import (
	"errors"
	"sync"
	"sync/atomic"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/custody"
	"github.com/fengqiao/fengqiao/node/internal/core/files"
	"github.com/fengqiao/fengqiao/node/internal/core/jobs"
	"github.com/fengqiao/fengqiao/node/internal/core/ledger"
	"github.com/fengqiao/fengqiao/node/internal/core/lookup"
	"github.com/fengqiao/fengqiao/node/internal/core/protection"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
)

// Matters writes records.
type Matters struct {
	Ledger     *ledger.Ledger
	Lookup     *lookup.Lookup
	Custody    *custody.Custody
	Files      *files.Files
	Protection *protection.Rules

	Orphans   atomic.Int64 // accusations that nobody may handle
	StepHooks Hooks
	SetupMu   sync.Mutex
	Setup     Setup
	FoundMu   sync.Mutex
	Notified  atomic.Uint32 // incarnation of which people were told

	declaredCopies []Copy

	running   sync.Map // idempotency keys whose request is being done
	underway  underway
	startedAt int64         // Unix ms
	caughtUp  atomic.Bool   // with the county, since the start
	arrived   chan struct{} // something of other boxes came
	overdue   chan struct{} // matters came in whose deadlines may have passed already
	unhandled chan struct{} // a step left an accusation with nobody who can move it on

	// erasingDue is held while due records are erased. Their destruction reads the whole journal and store, so it waits for the last.
	erasingDue sync.Mutex
}

// Names of the jobs that public methods run on demand.
const (
	deadlinesJob = "deadlines.check"
	erasuresJob  = "erasing.due"
	inboxJob     = "inbox.process"
	importsJob   = "imports.reindex"
	numbersJob   = "numbers.compare"
)

// New registers the core's own hooks, and the jobs that follow from writes.
func New(l *ledger.Ledger, find *lookup.Lookup, keys *custody.Custody, attachments *files.Files) *Matters {
	b := &Matters{Ledger: l, Lookup: find, Custody: keys, Files: attachments, Protection: attachments.Protection}
	b.prepare()
	return b
}

func (b *Matters) prepare() {
	b.StepHooks.Steps = []StepHook{{Take: b.planErasureStop}, {Take: b.planCorrection}, {Take: b.planSecondConsent}, {Take: b.planWithdrawal}}
	b.StepHooks.Alarms = b.coreAlarmRules()
	b.StepHooks.Codes = map[string]func(*domain.Definition, string) (bool, error){}
	b.StepHooks.Entries = map[string]EntryType{}
	b.arrived, b.overdue, b.unhandled = make(chan struct{}, 1), make(chan struct{}, 1), make(chan struct{}, 1)
	b.Ledger.Added.Loads = append(b.Ledger.Added.Loads, b.noteStart)
	b.Ledger.Added.Lists = append(b.Ledger.Added.Lists, originIndex)
	b.Ledger.Added.Carried = append(b.Ledger.Added.Carried, b.arrive)
	b.Ledger.Added.Guards = append(b.Ledger.Added.Guards, b.guardSent)
	b.Ledger.Added.Health = append(b.Ledger.Added.Health, b.ErasingCheck, b.namedCheck)
	b.Ledger.Added.Jobs.Add(
		jobs.Job{Name: deadlinesJob, InTrial: true, Every: superviseEvery, Wake: b.overdue, Run: b.checkDeadlines},
		jobs.Job{Name: erasuresJob, InTrial: true, Every: superviseEvery, Run: b.eraseDue},
		jobs.Job{Name: "erasing.catch_up", Every: superviseEvery, Run: b.catchUpForErasures},
		jobs.Job{Name: "erasing.destroy", InTrial: true, Every: eraseEvery, Wake: b.Ledger.Lifecycle.Erased, Run: b.DestroyErased},
		jobs.Job{Name: inboxJob, InTrial: true, Every: attendEvery, Wake: b.arrived, Run: b.processInbox},
		jobs.Job{Name: "accusations.readers", InTrial: true, Every: namedEvery, Wake: b.unhandled, Run: b.EnsureReaders},
	)
	b.Ledger.Added.Jobs.AddConsumer(
		jobs.Consumer{Name: importsJob, InTrial: true, Kinds: []string{records.KindImport}, Handle: b.reindexImport,
			Rescan: b.eachImport, Scope: b.countyScope},
		jobs.Consumer{Name: "cards.lift", InTrial: true, Handle: b.liftFalseCards, Scope: b.calendarScope},
		jobs.Consumer{Name: "complaints.announce", InTrial: true, Handle: b.announceProtection},
		jobs.Consumer{Name: "withdrawals.copies", InTrial: true, Handle: b.withdrawCopies},
		jobs.Consumer{Name: recalledJob, InTrial: true, Handle: b.followRecall, Rescan: b.eachOpenElsewhere, Scope: b.countyScope},
		jobs.Consumer{Name: numbersJob, InTrial: true, Handle: b.renumber, Rescan: b.eachSharedNumber, Scope: b.numberScope},
		jobs.Consumer{Name: "numbers.taken_over", InTrial: true, Handle: b.numberTakenOver, Scope: b.numberScope},
	)
}

// guardSent refuses to send a matter to those whom it accuses or who cannot read it, and to take it out of the hold undecided.
func (b *Matters) guardSent(t *ledger.Turn, op *envelope.Operation, before, after *domain.Record) error {
	if after.IsFact() {
		return nil
	}
	mine, by := &Turn{t, b}, answerable(t.Policy(), op, before, after)
	return errors.Join(mine.guardAccused(by, before, after), mine.guardReach(by, before, after, t.Policy().Staffed),
		mine.guardHold(before, after))
}
