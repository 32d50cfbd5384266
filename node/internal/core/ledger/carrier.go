package ledger

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"path/filepath"
	"slices"
	"sync"
	"time"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/countylink"
	"github.com/fengqiao/fengqiao/node/internal/core/store"
	"github.com/fengqiao/fengqiao/node/internal/lib/errs"
)

// What is answered reaches the store in two steps. Staging derives lists and
// figures and puts them before every read; it costs a moment, and whoever
// lists does it for what is answered and not staged yet. The carrier commits
// behind that, as much as waits in one transaction.

// Limits of what is answered and not yet in the store's file.
const (
	MaxLagOps    = 8192 // of a running box; beyond it writers wait
	maxCommitOps = MaxLagOps / 2
	maxStageOps  = 2048
	maxLayers    = 16 // staged batches before the carrier's rest ends
	// carryRest is how long answered groups gather before the next store
	// transaction while nobody waits for them: each transaction syncs twice,
	// on the disk that the journal wants.
	carryRest = 250 * time.Millisecond
	// PeopleFirst and countyFirst are how long what may come later waits at most.
	PeopleFirst = time.Second
	CountyFirst = 30 * time.Second
	// countyPause without a commit means that the line limits catching up, and the processor is free.
	countyPause = time.Second
	// fullRetry is how often a store that found no room is asked again.
	fullRetry = time.Second
	// A start serves with so much outside the file, and carries in what is
	// more before it serves.
	maxStartOps   = 1 << 16
	maxStartBytes = 128 << 20
)

// overlay holds what is answered and not yet in the store's file.
type overlay struct {
	mu       sync.RWMutex
	Records  map[envelope.RecordID]pending
	shadows  map[envelope.RecordID]shadowed
	Claims   map[string]Claim
	Keys     map[envelope.KeyID]*envelope.KeyFrame
	Series   map[string]int64
	Queue    []*Group // not staged yet, oldest first
	last     uint64   // newest answered sequence
	issued   uint64   // ticket of the newest group
	Waiting  uint64   // operations that the file does not have
	moved    chan struct{}
	answered chan struct{} // closed when the box answered something
	recent   recentChanges // used by the writer's goroutine alone

	complaint lastComplaint
}

type pending struct {
	record *domain.Record
	ticket uint64
}

type shadowed struct {
	shadow *store.Shadow // nil: nothing of the record is pending any more
	ticket uint64
}

func NewOverlay(at uint64) *overlay {
	return &overlay{Records: map[envelope.RecordID]pending{}, shadows: map[envelope.RecordID]shadowed{}, Claims: map[string]Claim{},
		Keys: map[envelope.KeyID]*envelope.KeyFrame{}, Series: map[string]int64{}, last: at, moved: make(chan struct{}),
		answered: make(chan struct{})}
}

// begin starts the sequences of a new incarnation together with it.
func (o *overlay) begin(rebirth func() error) error {
	o.mu.Lock()
	defer o.mu.Unlock()
	if err := rebirth(); err != nil {
		return err
	}
	o.last = 0
	return nil
}

func (o *overlay) add(g *Group) {
	o.mu.Lock()
	defer o.mu.Unlock()
	o.complaint.changes.Add(1)
	o.issued++
	g.ticket = o.issued
	o.Queue = append(o.Queue, g)
	o.Waiting += g.weight()
	if g.county == nil {
		o.last = g.Ops[len(g.Ops)-1].op.Seq
		close(o.answered)
		o.answered = make(chan struct{})
	}
	for id, r := range g.Records {
		o.Records[id] = pending{r, g.ticket}
		o.recent.note(id, lastChange{g.ticket, g.writers[id]})
	}
	for id, s := range g.shadows {
		o.shadows[id] = shadowed{s, g.ticket}
	}
	for _, f := range g.frames {
		o.Keys[f.Key] = f
	}
	maps.Copy(o.Claims, g.claims)
	maps.Copy(o.Series, g.series)
}

// unstaged gives the groups that lists do not show yet.
func (o *overlay) unstaged() []*Group {
	o.mu.RLock()
	defer o.mu.RUnlock()
	return o.Queue
}

// noteStaged: lists show so many of the oldest groups now.
func (o *overlay) noteStaged(n int) {
	o.mu.Lock()
	defer o.mu.Unlock()
	o.complaint.changes.Add(1)
	o.Queue = slices.Clone(o.Queue[n:])
}

// drop forgets what the store's file now has.
func (o *overlay) drop(loads []*Load) {
	o.mu.Lock()
	defer o.mu.Unlock()
	for _, l := range loads {
		o.forget(l)
		o.Waiting -= l.weight
	}
	close(o.moved)
	o.moved = make(chan struct{})
}

func (o *overlay) forget(l *Load) {
	for _, r := range l.Batch.Rows {
		if o.Records[r.Record.ID].ticket <= l.ticket {
			delete(o.Records, r.Record.ID)
		}
	}
	for id := range l.Batch.Shadows {
		if o.shadows[id].ticket <= l.ticket {
			delete(o.shadows, id)
		}
	}
	for _, k := range l.Batch.Keys {
		delete(o.Keys, k.Key)
	}
	for _, r := range l.Batch.Requests {
		if o.Claims[r.Key].Op == r.Op { // else another answer came since
			delete(o.Claims, r.Key)
		}
	}
	for name, n := range l.Batch.Series {
		if o.Series[name] <= n {
			delete(o.Series, name)
		}
	}
}

// Lag counts operations that are answered and not in the store; moved is
// closed when some more are.
func (o *overlay) Lag() (n uint64, moved <-chan struct{}) {
	o.mu.RLock()
	defer o.mu.RUnlock()
	return o.Waiting, o.moved
}

// Answered is the newest sequence that is durable.
func (o *overlay) Answered() uint64 {
	o.mu.RLock()
	defer o.mu.RUnlock()
	return o.last
}

func (o *overlay) record(id envelope.RecordID) (*domain.Record, bool) {
	o.mu.RLock()
	defer o.mu.RUnlock()
	p, ok := o.Records[id]
	return p.record, ok
}

// carrier takes what is answered to the store.
type carrier struct {
	staged  uint64     // operations of one batch at a start
	commit  uint64     // operations of one transaction
	Staging sync.Mutex // one stages at a time
	mu      sync.Mutex
	loads   []*Load       // staged, oldest first
	through uint64        // how many the file has had
	wake    chan struct{} // something waits
	hurried chan struct{} // somebody waits for the file
	refused chan struct{} // closed when the next transaction finds no room

	committing sync.Mutex // held until everyone who follows a commit has been told of it
}

// Load is a staged batch.
type Load struct {
	Batch  store.Batch
	ticket uint64 // of its newest group; 0 for what is only derived again
	weight uint64 // operations
	size   int    // bytes of them
	events []Event
	County []*ordered
}

// work is what a load costs in memory and in a transaction, in operations. A row that is only derived again counts as one.
func (l *Load) work() uint64 { return max(l.weight, uint64(len(l.Batch.Rows))) }

func newCarrier(o Options) *carrier {
	c := &carrier{staged: maxStageOps, commit: maxCommitOps, wake: make(chan struct{}, 1), hurried: make(chan struct{}, 1)}
	c.refused = make(chan struct{})
	if o.Part > 0 {
		c.staged, c.commit = uint64(o.Part), uint64(o.Part)
	}
	return c
}

// Signal wakes who waits on a channel of one.
func Signal(c chan struct{}) {
	select {
	case c <- struct{}{}:
	default:
	}
}

// Add queues a staged batch for the file.
func (c *carrier) Add(l *Load) {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.loads = append(c.loads, l)
	Signal(c.wake)
	if len(c.loads) > maxLayers {
		Signal(c.hurried)
	}
}

// Many: what is staged makes reads slower.
func (c *carrier) Many() bool {
	c.mu.Lock()
	defer c.mu.Unlock()
	return len(c.loads) > maxLayers
}

// next gives the oldest loads that fit into one transaction.
func (c *carrier) next() []*Load {
	c.mu.Lock()
	defer c.mu.Unlock()
	n, ops := 0, uint64(0)
	for n < len(c.loads) && (n == 0 || ops+c.loads[n].work() <= c.commit) {
		ops += c.loads[n].work()
		n++
	}
	return c.loads[:n:n]
}

func (c *carrier) remove(n int) {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.loads, c.through = slices.Clone(c.loads[n:]), c.through+uint64(n)
}

// Counts tells how many loads the file has, and how many it will have.
func (c *carrier) Counts() (through, staged uint64) {
	c.mu.Lock()
	defer c.mu.Unlock()
	return c.through, c.through + uint64(len(c.loads))
}

// nextRefusal returns a channel that is closed when a transaction next finds the disk full.
func (c *carrier) nextRefusal() <-chan struct{} {
	c.mu.Lock()
	defer c.mu.Unlock()
	return c.refused
}

func (c *carrier) noteRefusal() {
	c.mu.Lock()
	defer c.mu.Unlock()
	close(c.refused)
	c.refused = make(chan struct{})
}

// waiting sums up what is staged and not in the file.
func (c *carrier) waiting() (ops uint64, size int) {
	c.mu.Lock()
	defer c.mu.Unlock()
	for _, l := range c.loads {
		ops, size = ops+l.work(), size+l.size
	}
	return ops, size
}

// Refresh makes every write that was committed before the call visible to lists and statistics.
func (b *Ledger) Refresh() error {
	if len(b.Flow.Overlay.unstaged()) == 0 {
		return nil
	}
	return b.stage()
}

// stage derives what is answered and not staged yet. What fails stays
// answered; the carrier meets it again and ends the box.
func (b *Ledger) stage() error {
	b.Flow.Carrier.Staging.Lock()
	defer b.Flow.Carrier.Staging.Unlock()
	return b.stageGroups(b.Flow.Overlay.unstaged())
}

// stageGroups stages the oldest groups that are not staged yet.
func (b *Ledger) stageGroups(groups []*Group) error {
	if len(groups) == 0 {
		return nil
	}
	batch, err := b.batch(groups)
	if err != nil {
		return err
	}
	if err := b.StageBatch(batch); err != nil {
		return err
	}
	l := &Load{Batch: batch, ticket: groups[len(groups)-1].ticket, events: b.events(groups)}
	for _, g := range groups {
		l.weight, l.size = l.weight+g.weight(), l.size+g.size
		if g.county != nil {
			l.County = append(l.County, g.county)
		}
	}
	b.Flow.Carrier.Add(l)
	b.Flow.Overlay.noteStaged(len(groups))
	return nil
}

// Sync waits until the store's file has everything answered or derived again before the call. It has no time limit,
// since a disk that does not answer ends the box. It returns errs.ErrBehind only while the disk is full.
func (b *Ledger) Sync(ctx context.Context) error {
	if err := b.Refresh(); err != nil {
		return err
	}
	_, want := b.Flow.Carrier.Counts()
	// The first refusal may be that of a transaction which began before the call, when there was less room.
	for refusals, stopped := 0, false; ; {
		_, moved := b.Flow.Overlay.Lag()
		switch through, _ := b.Flow.Carrier.Counts(); {
		case through >= want:
			return nil
		case stopped:
			return errs.ErrStopping
		case refusals > 1:
			return errs.ErrBehind
		}
		b.FlushSoon()
		select {
		case <-moved:
		case <-b.Flow.Carrier.nextRefusal():
			refusals++
		case <-b.Lifecycle.Carried:
			stopped = true
		case <-ctx.Done():
			return ctx.Err()
		}
	}
}

// FlushSoon wakes the goroutine that writes to the store, because somebody is waiting for it.
func (b *Ledger) FlushSoon() { Signal(b.Flow.Carrier.hurried) }

// Yield waits while people keep the writer busy, at most a second, or while the
// county's order comes in as fast as the box takes it. Work that may come later
// calls it between its parts.
func (b *Ledger) Yield(ctx context.Context) {
	longest := PeopleFirst
	if l, _ := b.LinkStatus(); l.In > countylink.InFlight {
		longest = CountyFirst
	}
	limit := time.NewTimer(longest)
	defer limit.Stop()
	for {
		lag, moved := b.Flow.Overlay.Lag()
		var paused <-chan time.Time
		if lag == 0 {
			// The store is also level for a moment after each part of the county's order.
			if l, _ := b.LinkStatus(); l.In <= countylink.InFlight || l.Left == 0 {
				return
			}
			paused = time.After(countyPause)
		}
		select {
		case <-moved:
		case <-paused:
			return
		case <-limit.C:
			return
		case <-ctx.Done():
			return
		}
	}
}

// RunFlusher writes committed operations to the store, until the writer has stopped and none is left.
func (b *Ledger) RunFlusher() {
	defer close(b.Lifecycle.Carried)
	older := !b.Opts.Still // what Open set aside is not needed once its successor is whole
	for stopped := false; !stopped; b.rest() {
		select {
		case <-b.Flow.Carrier.wake:
		case <-b.Writer.stopped:
			stopped = true
		}
		if err := b.stage(); err != nil {
			b.fatal(fmt.Errorf("store: %w", err))
			return
		}
		for loads := b.Flow.Carrier.next(); len(loads) > 0; loads = b.Flow.Carrier.next() {
			if !b.commitSoon(loads) {
				return
			}
		}
		if older {
			older = false
			if err := store.DropOlder(filepath.Join(b.Opts.Dir, "store.db")); err != nil {
				b.Log.Warn("an older store stays", "err", err)
			}
		}
	}
}

// rest lets groups gather after a transaction.
func (b *Ledger) rest() {
	select {
	case <-time.After(carryRest):
	case <-b.Flow.Carrier.hurried:
	case <-b.Lifecycle.Closing:
	}
}

// commitSoon carries loads in, waiting for room on a full disk while reads
// go on; false when the box stops first.
func (b *Ledger) commitSoon(loads []*Load) bool {
	for {
		if b.Opts.Carrying != nil {
			b.Opts.Carrying()
		}
		err := b.commit(loads)
		if err == nil {
			return true
		}
		if !errors.Is(err, store.ErrFull) {
			b.fatal(fmt.Errorf("store: %w", err))
			return false
		}
		b.Log.Warn("the store waits for room on the disk", "err", errors.Join(err, b.Storage.Space.Spend()))
		b.Flow.Carrier.noteRefusal()
		select {
		case <-time.After(fullRetry):
		case <-b.Lifecycle.Closing:
			return false
		}
	}
}

// commit carries the oldest loads in, in one transaction.
func (b *Ledger) commit(loads []*Load) error {
	b.Flow.Carrier.committing.Lock()
	defer b.Flow.Carrier.committing.Unlock()
	ceiling := b.StallTimer("store")
	err := b.Store.Commit(len(loads))
	ceiling.Stop()
	if err != nil {
		return err
	}
	b.Flow.Carrier.remove(len(loads))
	b.Flow.Overlay.drop(loads)
	b.Added.Jobs.Changed()
	for _, l := range loads {
		for id, s := range l.Batch.Shadows {
			if b.County.Undecided.note(id, s) || b.Added.Shows(id) {
				l.events = append(l.events, Event{Record: id, Badge: true})
			}
		}
		b.Flow.Overlay.complaint.changes.Add(1)
		for _, follow := range b.Added.Carried {
			follow(l)
		}
		for _, o := range l.County {
			close(o.done)
		}
		if slices.ContainsFunc(l.Batch.Rows, func(r store.Row) bool { return r.Record.Erased }) ||
			l.Batch.County != nil && len(l.Batch.County.Erased) > 0 {
			Signal(b.Lifecycle.Erased)
		}
	}
	return b.announce(loads)
}

// batch builds the one transaction that carries groups into the store.
func (b *Ledger) batch(groups []*Group) (store.Batch, error) {
	batch := store.Batch{Series: map[string]int64{}, Shadows: map[envelope.RecordID]*store.Shadow{}}
	final := map[envelope.RecordID]*domain.Record{}
	var order []envelope.RecordID
	for _, g := range groups {
		for _, id := range g.order {
			if _, seen := final[id]; !seen {
				order = append(order, id)
			}
			final[id] = g.Records[id]
		}
		maps.Copy(batch.Shadows, g.shadows)
		if err := b.keyRows(&batch, g.frames); err != nil {
			return batch, err
		}
		maps.Copy(batch.Series, g.series)
		for key, c := range g.claims {
			batch.Requests = append(
				batch.Requests,
				store.RequestRow{Key: key, MAC: c.MAC, Record: c.Record, Op: c.Op, N: c.N, M: c.M, At: c.At},
			)
		}
		if g.county != nil {
			g.county.into(&batch)
			continue
		}
		b.ownInto(&batch, g)
	}
	for _, id := range order {
		derived, err := b.Derive(final[id])
		if err != nil {
			return batch, err
		}
		batch.Rows = append(batch.Rows, store.Row{Record: final[id], Derived: derived})
	}
	return batch, nil
}

// ownInto adds what only the box's own groups bring.
func (b *Ledger) ownInto(batch *store.Batch, g *Group) {
	for _, s := range g.Ops {
		batch.Verdicts = append(
			batch.Verdicts,
			store.VerdictRow{ID: s.op.ID(), Index: b.index(s.op.Seq), Verdict: s.verdict, Record: s.op.Record},
		)
	}
	batch.Position = g.at
	batch.Applied = b.index(g.Ops[len(g.Ops)-1].op.Seq)
}

// Uncommitted returns up to limit of the records whose last change is not in the store's file yet.
func (o *overlay) Uncommitted(limit int) (ids []envelope.RecordID) {
	o.mu.RLock()
	defer o.mu.RUnlock()
	for id := range o.Records {
		if len(ids) == limit {
			break
		}
		ids = append(ids, id)
	}
	return ids
}
