// Package custody is what goes with a seat: keys lent and given back, content owed
// to other tenants, the level of rules in force, archives and their end.
package custody

import (
	"sync"
	"sync/atomic"

	"github.com/fengqiao/fengqiao/node/internal/jobs"
	"github.com/fengqiao/fengqiao/node/internal/ledger"
	"github.com/fengqiao/fengqiao/node/internal/lookup"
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
	b.Added.Jobs.Add(
		jobs.Job{Name: "organisations.reindex", Every: renameEvery, Wake: b.Lifecycle.Renamed, Run: b.listRenamed},
		jobs.Job{Name: "records.migrate", Every: newerEvery, Run: b.KeepNewer},
	)
}
