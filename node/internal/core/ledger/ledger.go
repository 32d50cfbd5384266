// Package ledger makes what people do durable: one writer decides, one sync a
// group keeps it, and a carrier brings it into the store's file. In a county it
// also follows the order that all boxes agree on.
package ledger

import (
	"log/slog"
	"runtime/debug"
	"sync"
	"sync/atomic"
	"time"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/audit"
	"github.com/fengqiao/fengqiao/node/internal/core/catalog"
	"github.com/fengqiao/fengqiao/node/internal/core/countylink"
	"github.com/fengqiao/fengqiao/node/internal/core/diskspace"
	"github.com/fengqiao/fengqiao/node/internal/core/jobs"
	"github.com/fengqiao/fengqiao/node/internal/core/localdb"
	"github.com/fengqiao/fengqiao/node/internal/core/policy"
	"github.com/fengqiao/fengqiao/node/internal/core/store"
	"github.com/fengqiao/fengqiao/node/internal/core/timesource"
	"github.com/fengqiao/fengqiao/node/internal/lib/clock"
	"github.com/fengqiao/fengqiao/node/internal/lib/seal"
	"github.com/fengqiao/fengqiao/node/unstable/identity"
)

// Ledger holds the journal, the store and the policy in force. Every other part of the core uses it.
type Ledger struct {
	Opts      Options
	Log       *slog.Logger
	ID        *identity.Identity
	Clock     *timesource.Timekeeper
	Storage   Storage
	Kinds     Kinds
	County    County
	Flow      Flow
	Lifecycle Lifecycle
	Policy    atomic.Pointer[policy.Policy]
	Added     additions // the hooks of other parts; set before the box opens
	Keys      *keyring
	Writer    *Writer
	Store     *store.Store
	Local     *store.Local

	KV localdb.DB // the buckets of Local

	attendance attendance
}

// New prepares a ledger; Load reads what the disk has.
func New(o Options) *Ledger {
	b := &Ledger{}
	b.prepare(o)
	return b
}

// Storage is where the box writes, and the room for it.
type Storage struct {
	Journal  Journal
	Mirror   string // second directory of the journal, "" for none
	Audit    *audit.Log
	Space    diskspace.Watch
	Segments sync.Mutex   // journal segments stay where they are
	Archives sync.RWMutex // held for reading while a snapshot is written
}

// Kinds are those of this release.
type Kinds struct {
	Embedded *catalog.Catalogue
	Profiles map[string]clock.Profile
	Own      sync.Map // *domain.Definition → map[string]clock.Profile, of kinds that bring their own
}

// Flow takes what is answered to the store and to those who listen.
type Flow struct {
	Strays   strays
	Overlay  *overlay
	Carrier  *carrier
	Hub      *hub
	Deriving sync.Mutex    // what records derive from changes for many at once
	Reads    atomic.Uint64 // Calls of Record, by which tests measure the work of a page.
}

// County is what the box knows of the county's order, and its way there.
type County struct {
	Undecided undecided
	Base      *policy.Policy                 // of what the county agreed on; the writer's, nil alone
	Place     atomic.Pointer[envelope.Place] // in the county's order
	Link      atomic.Pointer[func() (countylink.CountyLink, bool)]
	Debts     debts
	Log       atomic.Pointer[CountyLog]
	Joining   atomic.Pointer[func() domain.Text] // says that joining has not finished, or nothing
	Level     atomic.Pointer[func() uint16]
	Reach     atomic.Pointer[CountyReach]
	Held      []waiting                       // in the order, for operations that have no place yet; the writer's
	Reissued  map[envelope.Hash]envelope.OpID // see issuedBefore; the writer's
	Awaited   awaitedKinds                    // see noteAwaited; the writer's
}

// Lifecycle is this run of the process, and what it still has to do.
type Lifecycle struct {
	Unsettled atomic.Bool // definitions and imports wait for room on the disk
	Started   time.Time
	Erased    chan struct{} // an erased record came into the store
	KeysCame  sync.Map      // erased records whose keys came once more
	Renamed   chan struct{} // an organisation has another name
	Closing   chan struct{}
	Carried   chan struct{}
	Stop      sync.Once
}

func (b *Ledger) prepare(o Options) {
	b.Opts, b.Log = o, o.Log
	if b.Log == nil {
		b.Log = slog.New(slog.DiscardHandler)
	}
	if b.Opts.Clock == nil {
		b.Opts.Clock = timesource.SystemClock()
	}
	b.Flow.Carrier, b.Flow.Hub = newCarrier(o), newHub()
	b.Keys = &keyring{known: map[envelope.KeyID]seal.ContentKey{}}
	b.Lifecycle.Erased, b.Lifecycle.Renamed = make(chan struct{}, 1), make(chan struct{}, 1)
	b.Lifecycle.Closing, b.Lifecycle.Carried = make(chan struct{}), make(chan struct{})
	b.Added.Jobs.Add(jobs.Job{Name: "memory.release", InTrial: true, Every: quietEvery, Run: b.ReleaseMemory(func() {
		if !b.Opts.ManualJobs { // A test would collect all garbage whenever it moves its clock.
			debug.FreeOSMemory()
		}
	})})
}
