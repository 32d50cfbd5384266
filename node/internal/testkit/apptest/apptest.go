// Package apptest opens a box for the tests of one feature. Only tests import it.
//
// It imports node/service and so every feature, which is why its users are external test packages, such as wall_test.
// The box has a clock that stands still, and no job runs until the test calls Advance or RunUntilIdle.
package apptest

import (
	"context"
	"errors"
	"log/slog"
	"runtime/debug"
	"slices"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/intake"
	"github.com/fengqiao/fengqiao/node/internal/core/ledger"
	"github.com/fengqiao/fengqiao/node/internal/core/matter"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/core/route"
	"github.com/fengqiao/fengqiao/node/internal/lib/passwords"
	"github.com/fengqiao/fengqiao/node/internal/testkit/fixture"
	"github.com/fengqiao/fengqiao/node/internal/testkit/whole"
	"github.com/fengqiao/fengqiao/node/service"
)

func init() { passwords.NewHashes = passwords.ArgonCost{Time: 1, Memory: 8} }

// Clock is a synchronised clock that only the test moves.
type Clock struct {
	millis atomic.Int64
	trap   atomic.Pointer[string]
}

// PanicIn plants a program error: the clock panics once, when it is next read below a function whose name contains the text.
func (c *Clock) PanicIn(function string) { c.trap.Store(&function) }

// Now implements the box's clock.
func (c *Clock) Now() (int64, envelope.TimeQuality) {
	if trap := c.trap.Load(); trap != nil && strings.Contains(string(debug.Stack()), *trap) && c.trap.CompareAndSwap(trap, nil) {
		panic("planted")
	}
	return c.Millis(), envelope.TimeSynced
}

// Millis returns the time in Unix milliseconds.
func (c *Clock) Millis() int64 { return c.millis.Load() }

// Add moves the clock without running any job.
func (c *Clock) Add(d time.Duration) { c.millis.Add(d.Milliseconds()) }

// Box is an open box, with methods that act as its people.
type Box struct {
	*whole.Box
	fixture.Staff
	Dir  string
	Time *Clock

	log     *slog.Logger
	running context.Context // ends at Stop, and with it the connections that jobs have opened
	stop    context.CancelFunc
}

// monday is when the clock of New begins.
var monday = time.Date(2026, 3, 2, 9, 0, 0, 0, records.Local)

// New opens a copy of fixture.Township, which is set up once per test binary. The box closes when the test ends.
func New(t testing.TB) *Box {
	t.Helper()
	return clone(t, "apptest", fixture.Township())
}

// clone opens a copy of the named box, which is set up once from spec.
func clone(t testing.TB, name string, spec fixture.Spec) *Box {
	t.Helper()
	dir, people := fixture.Clone(t, name, func(dir string) fixture.People {
		original := Found(t, dir, monday, spec)
		original.Stop()
		return original.People
	})
	return Open(t, dir, monday, people)
}

// NewEmpty opens a box that has not been set up.
func NewEmpty(t testing.TB) *Box {
	t.Helper()
	dir := t.TempDir()
	fixture.Must(t, ledger.Init(dir))
	return Open(t, dir, monday, fixture.People{})
}

// NewFrom sets up another box than the usual township. That is slower than New.
func NewFrom(t testing.TB, now time.Time, spec fixture.Spec) *Box {
	t.Helper()
	return Found(t, t.TempDir(), now, spec)
}

// Found sets up a box in a directory of the caller's choice.
func Found(t testing.TB, dir string, now time.Time, spec fixture.Spec) *Box {
	t.Helper()
	if err := ledger.Init(dir); err != nil {
		t.Fatal(err)
	}
	b := Open(t, dir, now, nil)
	b.People = fixture.Found(t, b.Box, spec)
	return b
}

// Open opens a box that was set up before.
func Open(t testing.TB, dir string, now time.Time, people fixture.People) *Box {
	t.Helper()
	return OpenWithLog(t, dir, now, people, nil)
}

// OpenWithLog is Open for a test that reads what the box logs.
func OpenWithLog(t testing.TB, dir string, now time.Time, people fixture.People, log *slog.Logger) *Box {
	t.Helper()
	b := &Box{Dir: dir, Time: &Clock{}, log: log}
	b.Time.millis.Store(now.UnixMilli())
	b.Staff = fixture.Staff{T: t, People: people, Time: b.Time}
	t.Cleanup(b.Stop)
	b.Start()
	return b
}

// Start opens the box again after Stop, and runs every job once, as a start does.
func (b *Box) Start() {
	b.T.Helper()
	b.Reopen()
	b.RunUntilIdle()
}

// Reopen is Start before any job has run.
func (b *Box) Reopen() {
	b.T.Helper()
	box, err := service.Open(service.Options{Dir: b.Dir, Clock: b.Time, Log: b.log, Marks: &fixture.SmallDisk,
		ManualJobs: true, Fatal: func(err error) { b.T.Error(err) }})
	if err != nil {
		b.T.Fatal(err)
	}
	b.Box = whole.Of(box)
	b.Staff.Box = b.Box
	b.running, b.stop = context.WithCancel(context.Background())
}

// Stop closes the box if it is open.
func (b *Box) Stop() {
	if b.Box == nil {
		return
	}
	b.stop()
	if err := b.Close(); err != nil {
		b.T.Error(err)
	}
	b.Box, b.Staff.Box = nil, nil
}

// Advance moves the clock and runs the jobs that have become due.
func (b *Box) Advance(d time.Duration) {
	b.T.Helper()
	b.Time.Add(d)
	b.RunUntilIdle()
}

// RunUntilIdle runs the jobs that are due or were woken, until none is. An error of any job fails the test.
func (b *Box) RunUntilIdle() {
	b.T.Helper()
	if err := b.Ledger.Added.Jobs.RunUntilIdle(b.running); err != nil {
		b.T.Fatal(err)
	}
}

// TakeIn enters an event as if it came from the portal or another system.
func (b *Box) TakeIn(c service.Caller, fields map[string]any) (*domain.Record, error) {
	report := intake.Report{ID: matter.NewRecordID(), Kind: "event", Step: "take_in", Fields: fields}
	return intake.Of(b.Matters).TakeIn(b.T.Context(), c, report)
}

// Verify checks that the store's indexes and counters fit its records, and that every operation has its place.
func (b *Box) Verify() {
	b.T.Helper()
	ctx := context.Background()
	b.Ledger.Flow.Deriving.Lock()
	defer b.Ledger.Flow.Deriving.Unlock()
	if err := b.Ledger.Sync(ctx); err != nil {
		b.T.Fatal(err)
	}
	report, err := b.Ledger.Store.Check(ctx, b.Ledger.Derive, nil)
	if err := errors.Join(err, b.System.Upkeep.CheckOrder(ctx)); err != nil || len(report.Problems) > 0 {
		b.T.Fatalf("the store is inconsistent: %v %v", err, report.Problems)
	}
}

// Call calls a route as Try does and returns its answer. An error fails the test.
func Call[Out any](b *Box, who, operation, query string, in any) (out Out) {
	b.T.Helper()
	if err := b.Try(who, operation, query, in, &out); err != nil {
		b.T.Fatalf("%s %s as %s: %v", operation, query, who, err)
	}
	return out
}

// ExpectSameReads fails the test if a route reads more records after grow than before. The routes are given by their ids, with a query.
func (b *Box) ExpectSameReads(who string, routes map[string]string, grow func()) {
	b.T.Helper()
	reads := func() map[string]uint64 {
		fixture.Must(b.T, b.Ledger.Sync(b.running))
		counts := map[string]uint64{}
		for operation, query := range routes {
			fixture.Must(b.T, b.Try(who, operation, query, nil, nil)) // The first call may fill a cache.
			before := b.Ledger.Flow.Reads.Load()
			fixture.Must(b.T, b.Try(who, operation, query, nil, nil))
			counts[operation] = b.Ledger.Flow.Reads.Load() - before
		}
		return counts
	}
	before := reads()
	grow()
	for operation, after := range reads() {
		if after > before[operation] {
			b.T.Errorf("%s read %d records, and now reads %d", operation, before[operation], after)
		}
	}
}

// Route returns the route with an operation id, for a test that builds the call itself.
func (b *Box) Route(operation string) route.Route {
	b.T.Helper()
	at := slices.IndexFunc(b.Routes(), func(r route.Route) bool { return r.ID == operation })
	if at < 0 {
		b.T.Fatalf("there is no route %s", operation)
	}
	return b.Routes()[at]
}

// Query is a request that has nothing but query parameters.
type Query struct {
	route.Request
	Values map[string]string
}

// Query returns one parameter.
func (q Query) Query(name string) string { return q.Values[name] }

// Read calls the handler of a route that takes no body. Unlike Call it leaves the check of rights to the handler.
func Read[Out any](b *Box, who, operation string, query map[string]string) (Out, error) {
	b.T.Helper()
	got, err := b.Route(operation).Take(&route.Call{Context: b.T.Context(), Caller: b.People[who], Request: Query{Values: query}}, nil)
	out, _ := got.(Out)
	return out, err
}
