// Package custody is what goes with a seat: keys lent and given back, content owed
// to other tenants, the level of rules in force, archives and their end.
package custody

import (
	"slices"
	"sync"
	"sync/atomic"

	"github.com/fengqiao/fengqiao/node/internal/core/jobs"
	"github.com/fengqiao/fengqiao/node/internal/core/ledger"
	"github.com/fengqiao/fengqiao/node/internal/core/lookup"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/core/store"
)

// Custody is the box's duty towards its tenants.
type Custody struct {
	*lookup.Lookup

	Followed atomic.Uint32 // level whose kinds were adopted
	Adopting sync.Mutex    // one after the other
}

// New wraps the lookup layer and registers the jobs that reindex and migrate records.
func New(below *lookup.Lookup) *Custody {
	b := &Custody{Lookup: below}
	b.prepare()
	return b
}

func (b *Custody) prepare() {
	ledger.Signal(b.Lifecycle.Renamed) // what a crash left
	rulesCame := make(chan struct{}, 1)
	b.Added.Carried = append(b.Added.Carried, func(l *ledger.Load) {
		isRule := func(row store.Row) bool {
			return row.Record.Definition.ID == records.KindCalendar || row.Record.Definition.ID == records.KindDefinition
		}
		if l.Batch.County != nil && slices.ContainsFunc(l.Batch.Rows, isRule) {
			ledger.Signal(rulesCame)
		}
	})
	b.Added.Jobs.Add(
		jobs.Job{Name: "organisations.reindex", InTrial: true, Every: renameEvery, Wake: b.Lifecycle.Renamed, Run: b.listRenamed},
		jobs.Job{Name: "records.migrate", InTrial: true, Every: newerEvery, Wake: rulesCame, Run: b.KeepNewer},
	)
}
