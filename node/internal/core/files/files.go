// Package files keeps attachments: sealed on this box, and on as many others as
// the county promises.
package files

import (
	"os"
	"sync"
	"sync/atomic"
	"time"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/internal/core/jobs"
	"github.com/fengqiao/fengqiao/node/internal/core/ledger"
	"github.com/fengqiao/fengqiao/node/internal/core/lookup"
	"github.com/fengqiao/fengqiao/node/internal/core/protection"
)

// Files are the attachments of the box.
type Files struct {
	Ledger     *ledger.Ledger
	Lookup     *lookup.Lookup
	Protection *protection.Rules

	Away    atomic.Pointer[Away]
	Unread  chan struct{} // the text of attachments is wanted
	Queue   *Queue        // of attachments
	Lone    Lone
	Patrols chan struct{} // all attachments are to be looked at
	Storing sync.Mutex    // attachments come and go

	homeGone int64 // since when the county's box is not in reach; of watchHome alone
	carriage atomic.Pointer[Carriage]
	duties   Duties
	fetching Fetching
	tending  chan struct{} // one for each record whose attachments are tended now
}

// New registers the jobs and the health check for attachments.
func New(l *ledger.Ledger, find *lookup.Lookup, rules *protection.Rules) *Files {
	b := &Files{Ledger: l, Lookup: find, Protection: rules}
	b.prepare()
	return b
}

func (b *Files) prepare() {
	b.Unread, b.Patrols = make(chan struct{}, 1), make(chan struct{}, 1)
	b.Queue, b.tending = NewQueue(), make(chan struct{}, tenders)
	b.duties.boxes, b.fetching.files = map[envelope.Hash]duty{}, map[envelope.Hash]chan struct{}{}
	// uploads that a crash cut off
	b.Ledger.Added.Loads = append(b.Ledger.Added.Loads, func() error { return os.RemoveAll(b.TempDir()) }, b.loadLone)
	b.Ledger.Added.Carried = append(b.Ledger.Added.Carried, b.noteFiles)
	b.Ledger.Added.Health = append(b.Ledger.Added.Health, b.attachmentsCheck)
	b.Ledger.Added.Jobs.Add(
		jobs.Job{Name: "attachments.transfer", InTrial: true, Every: time.Second, Wake: b.Queue.wake, Run: b.tendDue},
		jobs.Job{Name: "attachments.scan", InTrial: true, Every: time.Hour, Wake: b.Patrols, Run: b.FindUnreplicated},
		jobs.Job{Name: "attachments.county", InTrial: true, Every: ledger.TendEvery, Run: b.watchHome},
		jobs.Job{Name: "attachments.verify", InTrial: true, Every: tourEvery, Run: b.Scrub},
	)
}
