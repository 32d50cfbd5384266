// Package files keeps attachments: sealed on this box, and on as many others as
// the county promises.
package files

import (
	"os"
	"sync"
	"sync/atomic"
	"time"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/internal/core/custody"
	"github.com/fengqiao/fengqiao/node/internal/core/jobs"
	"github.com/fengqiao/fengqiao/node/internal/core/ledger"
)

// Files are the attachments of the box.
type Files struct {
	*custody.Custody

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

// New wraps the custody layer and registers the jobs and the health check for attachments.
func New(below *custody.Custody) *Files {
	b := &Files{Custody: below}
	b.prepare()
	return b
}

func (b *Files) prepare() {
	b.Unread, b.Patrols = make(chan struct{}, 1), make(chan struct{}, 1)
	b.Queue, b.tending = NewQueue(), make(chan struct{}, tenders)
	b.duties.boxes, b.fetching.files = map[envelope.Hash]duty{}, map[envelope.Hash]chan struct{}{}
	b.Added.Loads = append(b.Added.Loads, func() error { return os.RemoveAll(b.Spool()) }, b.loadLone) // uploads that a crash cut off
	b.Added.Carried = append(b.Added.Carried, b.noteFiles)
	b.Added.Health = append(b.Added.Health, b.attachmentsCheck)
	b.Added.Jobs.Add(
		jobs.Job{Name: "attachments.transfer", InTrial: true, Every: time.Second, Wake: b.Queue.wake, Run: b.tendDue},
		jobs.Job{Name: "attachments.scan", InTrial: true, Every: time.Hour, Wake: b.Patrols, Run: b.Patrol},
		jobs.Job{Name: "attachments.county", InTrial: true, Every: ledger.TendEvery, Run: b.watchHome},
		jobs.Job{Name: "attachments.verify", InTrial: true, Every: tourEvery, Run: b.Tour},
	)
}
