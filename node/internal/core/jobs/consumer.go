package jobs

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"maps"
	"math"
	"slices"
	"sync"
	"time"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/localdb"
	"github.com/fengqiao/fengqiao/node/internal/core/store"
)

// Consumer is a job that handles every record that changed, including those that changed while it was not running.
// The feed has one entry per record, not per change, and a record may be handled again after a crash.
// Handle must therefore look at the record's present state and be idempotent.
type Consumer struct {
	Name  string
	Kinds []string // nil for all kinds
	// Handle gets the newest state of a record, which it must not modify. If it fails, the record is retried with back-off and
	// finally parked. If it panics, the record is parked at once. Other records do not wait in either case.
	Handle func(context.Context, *domain.Record) error
	// Rescan is called when there is no valid cursor: at the first start, with a rebuilt or restored store, and when the scope
	// changed. It calls visit for each record that may need handling. If it is nil, the feed is read from its beginning.
	Rescan func(ctx context.Context, visit func(envelope.RecordID) error) error
	// Scope, if set, is asked before each run. While active is false the consumer pauses and keeps its cursor.
	// A cursor is valid only for the scope under which it was written.
	Scope func() (scope string, active bool, err error)
	// Unchecked is as in Job. Otherwise Handle is called again if a write is refused because the record changed meanwhile.
	Unchecked bool
	// InTrial is as in Job.
	InTrial bool
}

// ErrNotYet is returned by a handler that waits for something which the feed does not show. The record is
// tried again in every run, also after a restart. That does not count as a failure, and it is never parked.
var ErrNotYet = errors.New("jobs: the record cannot be handled yet")

// Source connects a scheduler to a box.
type Source struct {
	Feed interface { // the store
		Generation() (string, error)
		Head() (uint64, error)
		Changes(after uint64, limit int) ([]store.Change, error)
	}
	State  localdb.DB
	Record func(envelope.RecordID) (*domain.Record, error) // nil for a record that does not exist
	Flush  func(context.Context) error                     // waits until the feed has every answered write
	// Snapshot returns a context whose writes are refused if they rest on what has changed since this call.
	// Calling end lifts that check, and reports whether it refused a write.
	Snapshot func(context.Context) (checked context.Context, end func() (refused bool))
}

var (
	cursorBucket = localdb.Cache("job_cursors") // consumer name → cursor
	retryBucket  = localdb.Cache("job_retries") // consumer name, 0, record id → number of failures
)

const (
	batchSize = 500
	// maxFailures parks a record after about eight minutes of back-off, so that a short outage parks nothing.
	maxFailures = 10
	parkedPause = time.Hour
	// Each write to local.db is synced, so a cursor is saved at most once a second, and
	// once a minute if it only passed records of other kinds.
	saveHandled = time.Second
	saveSkipped = time.Minute
)

// cursor is how far a consumer has read the feed of one store.
type cursor struct {
	Generation string `json:"generation"`
	Scope      string `json:"scope,omitempty"`
	N          uint64 `json:"n"`
}

// retry is a record that failed. Only the count is stored, so every such record is tried again at a start.
type retry struct {
	failures int // 0 after ErrNotYet
	at       time.Time
}

func (r retry) due(now time.Time) bool {
	if r.failures >= maxFailures {
		return now.Sub(r.at).Abs() >= parkedPause
	}
	return r.failures == 0 || now.Sub(r.at).Abs() >= firstPause<<(r.failures-1)
}

// consumer is the state of a registered Consumer. Only a run changes it.
type consumer struct {
	Consumer
	s       *Scheduler
	wake    chan struct{}
	saved   cursor
	savedAt time.Time
	handled bool // a record was handled since the cursor was saved

	mu       sync.Mutex // guards the following fields against readers outside a run
	at       cursor
	retries  map[envelope.RecordID]retry // nil until the state is loaded
	active   bool
	caughtUp time.Time
	failure  error // the newest error of Handle
}

// AddConsumer registers consumers before the scheduler starts. They share their names with the jobs.
func (s *Scheduler) AddConsumer(consumers ...Consumer) {
	for _, each := range consumers {
		c := &consumer{Consumer: each, s: s, wake: make(chan struct{}, 1)}
		s.add(Job{Name: c.Name, Every: firstPause, Wake: c.wake, Run: c.run, Unchecked: true, InTrial: c.InTrial}, c)
	}
}

// Changed wakes the consumers after a commit.
func (s *Scheduler) Changed() {
	for _, e := range s.all() {
		if e.consumer != nil {
			select {
			case e.consumer.wake <- struct{}{}:
			default:
			}
		}
	}
}

func (c *consumer) update(change func()) {
	c.mu.Lock()
	defer c.mu.Unlock()
	change()
}

func (c *consumer) run(ctx context.Context) (err error) {
	scope, active := "", true
	if c.Scope != nil {
		if scope, active, err = c.Scope(); err != nil {
			return err
		}
	}
	if active != c.active {
		c.update(func() { c.active, c.caughtUp = active, c.s.Now() })
	}
	if !active {
		return nil
	}
	if err := c.load(); err != nil {
		return err
	}
	if err := c.seek(ctx, scope); err != nil {
		return err
	}
	for _, id := range slices.Collect(maps.Keys(c.retries)) {
		if c.retries[id].due(c.s.Now()) {
			if err := c.visit(ctx, id); err != nil {
				return err
			}
		}
	}
	return c.follow(ctx)
}

func (c *consumer) retryKey(id []byte) []byte { return slices.Concat([]byte(c.Name), []byte{0}, id) }

// load reads the cursor and the failed records once.
func (c *consumer) load() error {
	if c.retries != nil {
		return nil
	}
	raw, found, err := c.s.Source.State.Get(cursorBucket, []byte(c.Name))
	if err == nil && found {
		err = json.Unmarshal(raw, &c.saved)
	}
	if err != nil {
		return err
	}
	prefix := c.retryKey(nil)
	rows, err := c.s.Source.State.Scan(retryBucket, prefix, math.MaxInt)
	if err != nil {
		return err
	}
	retries := map[envelope.RecordID]retry{}
	for _, row := range rows {
		var r retry
		if err := json.Unmarshal(row.Value, &r.failures); err != nil {
			return err
		}
		retries[envelope.RecordID(row.Key[len(prefix):])] = r
	}
	c.update(func() { c.at, c.retries = c.saved, retries })
	return nil
}

// seek replaces a cursor that is not valid for this store and scope. A cursor beyond the
// head means that the store's file was replaced by an older copy of itself.
func (c *consumer) seek(ctx context.Context, scope string) error {
	generation, err := c.s.Source.Feed.Generation()
	if err != nil {
		return err
	}
	head, err := c.s.Source.Feed.Head()
	if err != nil || c.at.Generation == generation && c.at.Scope == scope && c.at.N <= head {
		return err
	}
	start := cursor{Generation: generation, Scope: scope}
	if c.Rescan != nil {
		if err := c.Rescan(ctx, func(id envelope.RecordID) error { return c.visit(ctx, id) }); err != nil {
			return err
		}
		start.N = head // Whatever changed during the rescan comes after it.
	}
	c.update(func() { c.at = start })
	return c.save(0)
}

// follow handles changes until it reaches the end of the feed.
func (c *consumer) follow(ctx context.Context) error {
	for {
		changes, err := c.s.Source.Feed.Changes(c.at.N, batchSize)
		if err != nil {
			return err
		}
		for _, change := range changes {
			if err := c.pass(ctx, change); err != nil {
				return err
			}
			c.update(func() { c.at.N = change.N })
		}
		pause := saveSkipped
		if c.handled {
			pause = saveHandled
		}
		if err := c.save(pause); err != nil {
			return err
		}
		if len(changes) < batchSize {
			c.update(func() { c.caughtUp = c.s.Now() })
			return nil
		}
	}
}

// save writes the cursor if it moved and was last written at least pause ago.
func (c *consumer) save(pause time.Duration) error {
	now := c.s.Now()
	if c.at == c.saved || now.Sub(c.savedAt).Abs() < pause {
		return nil
	}
	raw, err := json.Marshal(c.at)
	if err == nil {
		err = c.s.Source.State.Put(cursorBucket, []byte(c.Name), raw, time.Time{})
	}
	if err == nil {
		c.saved, c.savedAt, c.handled = c.at, now, false
	}
	return err
}

func (c *consumer) wants(kind string) bool { return c.Kinds == nil || slices.Contains(c.Kinds, kind) }

// pass handles one entry of the feed. It does not read a record that another consumer found to be of an unwanted kind.
func (c *consumer) pass(ctx context.Context, change store.Change) error {
	if kind, known := c.s.kinds.get(change); known && !c.wants(kind) {
		return ctx.Err()
	}
	return c.attempt(ctx, change.Record, func(kind string) { c.s.kinds.put(change, kind) })
}

func (c *consumer) visit(ctx context.Context, id envelope.RecordID) error {
	return c.attempt(ctx, id, func(string) {})
}

// attempt handles a record and stores whether it has to be retried. An error means that the cursor must not pass it.
func (c *consumer) attempt(ctx context.Context, id envelope.RecordID, found func(kind string)) error {
	if err := ctx.Err(); err != nil {
		return err
	}
	failure := c.s.attempt(ctx, c.Unchecked, func(ctx context.Context) error {
		r, err := c.s.Source.Record(id)
		if err != nil || r == nil {
			return err
		}
		if found(r.Definition.ID); !c.wants(r.Definition.ID) {
			return nil
		}
		c.handled = true
		return c.Handle(ctx, r)
	})
	if failure != nil {
		return c.postpone(ctx, id, failure)
	}
	if _, failedBefore := c.retries[id]; !failedBefore {
		return nil
	}
	if err := c.s.Source.State.Delete(retryBucket, c.retryKey(id[:])); err != nil {
		return err
	}
	c.update(func() { delete(c.retries, id) })
	return nil
}

// postpone stores that a record failed.
func (c *consumer) postpone(ctx context.Context, id envelope.RecordID, failure error) error {
	if err := ctx.Err(); err != nil {
		return err
	}
	last, stored := c.retries[id]
	next := retry{failures: min(last.failures+1, maxFailures), at: c.s.Now()}
	if errors.As(failure, new(*Panic)) {
		next.failures = maxFailures
	} else if errors.Is(failure, ErrNotYet) {
		next.failures = 0
	}
	if !stored || next.failures != last.failures {
		if err := c.s.Source.State.Put(retryBucket, c.retryKey(id[:]), fmt.Append(nil, next.failures), time.Time{}); err != nil {
			return errors.Join(failure, err)
		}
	}
	c.update(func() { c.retries[id] = next })
	if next.failures > 0 {
		c.s.report(failure, "job", c.Name, "record", id, "parked", next.failures == maxFailures)
		c.update(func() { c.failure = fmt.Errorf("record %s: %w", id, failure) })
	}
	return nil
}

// describe reads the head of the feed itself, so that the lag grows while a handler hangs.
func (c *consumer) describe(status *Status) {
	c.mu.Lock()
	defer c.mu.Unlock()
	if !c.active {
		return
	}
	head, err := c.s.Source.Feed.Head()
	if err != nil {
		status.Err = errors.Join(status.Err, err)
	} else if head > c.at.N {
		status.Lag, status.Behind = head-c.at.N, c.s.Now().Sub(c.caughtUp)
	}
	for _, r := range c.retries {
		if r.failures >= maxFailures {
			status.Parked++
		} else {
			status.Lag++
		}
	}
}

// kindCache remembers the kinds of the newest changes, so that a record is decoded once and not by every consumer.
type kindCache struct {
	mu    sync.Mutex
	slots []cachedKind
}

type cachedKind struct {
	change store.Change
	kind   string
}

const cachedKinds = 4096

func (k *kindCache) get(change store.Change) (kind string, known bool) {
	k.mu.Lock()
	defer k.mu.Unlock()
	if k.slots == nil {
		return "", false
	}
	slot := k.slots[change.N%cachedKinds]
	return slot.kind, slot.change == change
}

func (k *kindCache) put(change store.Change, kind string) {
	k.mu.Lock()
	defer k.mu.Unlock()
	if k.slots == nil {
		k.slots = make([]cachedKind, cachedKinds)
	}
	k.slots[change.N%cachedKinds] = cachedKind{change, kind}
}
