package assembly

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"runtime/debug"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/diskspace"
	"github.com/fengqiao/fengqiao/node/internal/core/jobs"
	"github.com/fengqiao/fengqiao/node/internal/core/ledger"
	"github.com/fengqiao/fengqiao/node/internal/core/lookup"
	"github.com/fengqiao/fengqiao/node/internal/core/matter"
	"github.com/fengqiao/fengqiao/node/internal/core/policy"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/core/view"
	"github.com/fengqiao/fengqiao/node/internal/host/journals"
	"github.com/fengqiao/fengqiao/node/internal/lib/errs"
	"github.com/fengqiao/fengqiao/node/internal/testkit/fixture"
)

const (
	township = "330681109"
	village  = "330681109290"
	other    = "330681104"
)

type testJournals = journals.OnDisk

// testClock is a clock that a test moves.
type testClock struct {
	now     atomic.Int64
	quality atomic.Uint32
}

func newTestClock() *testClock {
	c := &testClock{}
	c.now.Store(time.Date(2026, 3, 2, 9, 0, 0, 0, records.Local).UnixMilli()) // a Monday
	c.quality.Store(uint32(envelope.TimeSynced))
	return c
}

func (c *testClock) Now() (int64, envelope.TimeQuality) {
	return c.now.Load(), envelope.TimeQuality(c.quality.Load())
}

func (c *testClock) advance(d time.Duration) { c.now.Add(d.Milliseconds()) }

func (c *testClock) Add(d time.Duration) { c.advance(d) }

// testBox is a founded box with a village and people.
type testBox struct {
	*Box
	t      testing.TB
	dir    string
	clock  *testClock
	people map[string]policy.Caller
	lists  []ledger.Lists // beside those of its abilities
	lines  *sync.RWMutex  // to the other boxes of a county
	away   bool           // and no box behind them

	jobs     []jobs.Job // of the test, added when the box opens
	freeJobs bool       // jobs start by themselves, as they do outside tests
}

func newTestBox(t testing.TB) *testBox {
	t.Helper()
	return newTestBoxAt(t, envelope.Level)
}

// newTestBoxAt returns a box with the given rules level in force.
func newTestBoxAt(t testing.TB, level uint16) *testBox {
	t.Helper()
	spec := fixture.Township()
	spec.Level = level
	return cloneBox(t, fmt.Sprint("level ", level), spec)
}

// cloneBox opens a copy of the named box, which is set up once from spec.
func cloneBox(t testing.TB, name string, spec fixture.Spec) *testBox {
	t.Helper()
	b := &testBox{t: t, clock: newTestClock()}
	b.dir, b.people = fixture.Clone(t, name, func(dir string) fixture.People {
		original := unfoundedIn(t, dir)
		defer original.close()
		return fixture.Found(t, original.Box, spec)
	})
	b.open()
	t.Cleanup(b.close)
	return b
}

// newTestBoxIn sets a box up in dir itself, for tests that watch or harm that directory.
func newTestBoxIn(t testing.TB, dir string) *testBox {
	t.Helper()
	b := unfoundedIn(t, dir)
	b.people = fixture.Found(t, b.Box, fixture.Township())
	return b
}

func unfoundedIn(t testing.TB, dir string) *testBox {
	t.Helper()
	b := &testBox{t: t, dir: dir, clock: newTestClock(), people: fixture.People{}}
	if err := ledger.Init(b.dir); err != nil {
		t.Fatal(err)
	}
	b.open()
	t.Cleanup(b.close)
	return b
}

// staff acts as the people of the box.
func (b *testBox) staff() fixture.Staff {
	return fixture.Staff{T: b.t, Box: b.Box, People: b.people, Time: b.clock}
}

func (b *testBox) open() {
	b.t.Helper()
	b.openAs(ledger.Options{})
}

func (b *testBox) openAs(o ledger.Options) {
	b.t.Helper()
	if o.Journals == nil {
		o.Journals = testJournals{}
	}
	o.Dir, o.Clock, o.Fatal, o.Marks = b.dir, b.clock, func(err error) { b.t.Error(err) }, cmp.Or(o.Marks, &smallMarks)
	o.ManualJobs = !b.freeJobs
	box := newBox(o)
	box.Ledger.Added.Lists = append(box.Ledger.Added.Lists, b.lists...)
	box.Ledger.Added.Jobs.Add(b.jobs...)
	box, err := start(box)
	if err != nil {
		b.t.Fatal(err)
	}
	b.reach(func() { b.Box, b.away = box, false })
	// A test that holds back the committer, or stops an erasure, runs the jobs that it needs itself.
	if o.ManualJobs && o.Carrying == nil && o.Erasing == nil {
		b.idle()
	}
}

// idle runs the jobs that are due by the test's clock, until none is.
func (b *testBox) idle() {
	b.t.Helper()
	if err := b.Ledger.Added.Jobs.RunUntilIdle(context.Background()); err != nil {
		b.t.Fatal(err)
	}
}

// runNow runs one job, whether it is due or not.
func (b *testBox) runNow(job string) {
	b.t.Helper()
	if err := b.Ledger.Added.Jobs.RunNow(context.Background(), job); err != nil {
		b.t.Fatal(err)
	}
}

// reach changes whether others find the box, while none of them asks it.
func (b *testBox) reach(change func()) {
	if b.lines != nil {
		b.lines.Lock()
		defer b.lines.Unlock()
	}
	change()
}

func (b *testBox) close() {
	if b.Box == nil {
		return
	}
	b.reach(func() { b.away = true })
	if err := b.Box.Ledger.Close(); err != nil {
		b.t.Error(err)
	}
	b.Box = nil
}

func (b *testBox) check() {
	b.t.Helper()
	if err := b.Ledger.Sync(context.Background()); err != nil {
		b.t.Fatal(err)
	}
	b.Ledger.Flow.Deriving.Lock() // what is erased is written over meanwhile
	defer b.Ledger.Flow.Deriving.Unlock()
	report, err := b.Ledger.Store.Check(context.Background(), b.Ledger.Derive, nil)
	if err := errors.Join(err, b.System.Upkeep.CheckOrder(context.Background())); err != nil || len(report.Problems) > 0 {
		b.t.Fatalf("check: %v %v", err, report.Problems)
	}
}

func TestEventWalksFromVillageToClose(t *testing.T) {
	t.Parallel()
	b := newTestBox(t)
	r := b.report("duty", "村口路灯不亮")
	if r.Number == "" || r.State != "reported" && r.State != "accepted" {
		t.Fatalf("number %q, state %s", r.Number, r.State)
	}
	view, err := b.Views.Page(b.people["duty"], r.ID)
	if err != nil {
		t.Fatal(err)
	}
	if view.Title != "村口路灯不亮" || !view.Fields["people/0/name"].Masked || view.Fields["people/0/name"].V != "张**" {
		t.Fatalf("title %q, person %+v", view.Title, view.Fields["people/0/name"])
	}
	for _, a := range view.Actions {
		t.Log(a.Step, a.Title, a.Allowed, a.Why)
	}
	b.check()
}

func TestRestartKeepsEverything(t *testing.T) {
	t.Parallel()
	b := newTestBox(t)
	var ids []envelope.RecordID
	for range 20 {
		ids = append(ids, b.report("duty", "占道经营").ID)
	}
	b.close()
	b.open()
	for _, id := range ids {
		view, err := b.Views.Page(b.people["duty"], id)
		if err != nil || view.Title != "占道经营" {
			t.Fatalf("%s: %q %v", id, view.Title, err)
		}
	}
	b.check()
	last := b.report("duty", "再报一件")
	if last.Number == "" {
		t.Fatal("no number")
	}
}

// TestLostStoreIsRebuilt: history and journal hold everything.
func TestLostStoreIsRebuilt(t *testing.T) {
	t.Parallel()
	b := newTestBox(t)
	r := b.report("duty", "河道垃圾")
	number := r.Number
	b.check()
	digest, err := b.Ledger.Store.Digest()
	if err != nil {
		t.Fatal(err)
	}
	b.close()
	file := filepath.Join(b.dir, "store.db")
	if err := os.Rename(file, file+".old"); err != nil { // as a store of an earlier format is set aside
		t.Fatal(err)
	}
	b.open()
	b.check()
	fixture.Until(t, "the store that was set aside is still there", func() bool { // It goes once the carrier is through.
		_, err := os.Stat(file + ".old")
		return errors.Is(err, fs.ErrNotExist)
	})
	again, err := b.Ledger.Store.Digest()
	if err != nil || string(again) != string(digest) {
		t.Fatalf("the rebuilt store differs (%v)", err)
	}
	found, err := b.Ledger.Record(r.ID)
	if err != nil || found.Number != number {
		t.Fatalf("number %q, want %q (%v)", found.Number, number, err)
	}
}

func TestIdempotencyKey(t *testing.T) {
	t.Parallel()
	b := newTestBox(t)
	c := b.people["duty"]
	c.Key = "key-1"
	in := matter.Input{Fields: map[string]any{"title": "一件事", "type": "01", "village": village}}
	first, err := b.Matters.Create(context.Background(), c, "event", "", in)
	if err != nil {
		t.Fatal(err)
	}
	second, err := b.Matters.Create(context.Background(), c, "event", "", in)
	if err != nil || second.ID != first.ID {
		t.Fatalf("replay gave %v, %v", second, err)
	}
	in.Fields["title"] = "另一件事"
	if _, err := b.Matters.Create(context.Background(), c, "event", "", in); !errors.Is(err, errs.ErrKeyReused) {
		t.Fatalf("another body under the same key: %v", err)
	}
	b.close()
	b.open()
	in.Fields["title"] = "一件事"
	third, err := b.Matters.Create(context.Background(), c, "event", "", in)
	if err != nil || third.ID != first.ID {
		t.Fatalf("after a restart: %v, %v", third, err)
	}
}

func TestTwoOfficersOnOneRecord(t *testing.T) {
	t.Parallel()
	b := newTestBox(t)
	r := b.report("duty", "噪音扰民")
	amend := matter.Input{
		Fields: map[string]any{"people_count": int64(3)},
		Inputs: map[string]any{"reason": firstCode(t, b, "amend_reason")},
	}
	b.step("duty", r, "amend", amend)
	_, err := b.Matters.Step(context.Background(), b.people["duty"], r.ID, "amend", lookup.Version(r), amend)
	var changed *errs.Changed
	if !errors.As(err, &changed) {
		t.Fatalf("second officer: %v", err)
	}
}

func firstCode(t *testing.T, b *testBox, table string) string {
	t.Helper()
	tab, ok := b.Ledger.Kinds.Embedded.Table(table)
	if !ok {
		t.Fatalf("no table %s", table)
	}
	return tab.Rows()[0].Code.Code
}

func TestBadInputIsNamed(t *testing.T) {
	t.Parallel()
	b := newTestBox(t)
	cases := map[string]any{
		"title": string(make([]rune, 61)), "type": "no-such", "village": "999", "people_count": int64(-1),
		"occurred_at": time.Date(1900, 1, 1, 0, 0, 0, 0, records.Local).UnixMilli(), "people/0/idcard": "330681199001011234",
		"people/0/phone": "12", "nothing": "x", "point": map[string]any{"lng": int64(0), "lat": int64(0)},
	}
	for path, v := range cases {
		fields := map[string]any{"title": "事", "type": "01", "village": village, path: v}
		_, err := b.Matters.Create(context.Background(), b.people["duty"], "event", "", matter.Input{Fields: fields})
		var wrong *errs.InputError
		if !errors.As(err, &wrong) || wrong.Fields[0].Path != path || wrong.Fields[0].Message.ZH == "" || wrong.Fields[0].Message.EN == "" {
			t.Errorf("%s: %v", path, err)
		}
	}
	future := map[string]any{"title": "事", "type": "01", "village": village, "occurred_at": b.clock.now.Load() + 3*86400_000}
	_, err := b.Matters.Create(context.Background(), b.people["duty"], "event", "", matter.Input{Fields: future})
	if !fixture.RefusedAs(err, "occurred_at: in_future") {
		t.Errorf("a date in the future was accepted: %v", err)
	}
}

func TestRecordOfAnotherTownshipIsUnknown(t *testing.T) {
	t.Parallel()
	b := newTestBox(t)
	r := b.report("duty", "秘密")
	foreign := policy.Caller{
		Subject: domain.Subject{User: matter.NewRecordID(), Grants: []domain.Grant{{Role: domain.RoleDutyOfficer, Organisation: other}}},
	}
	if _, err := b.Views.Page(foreign, r.ID); !errors.Is(err, errs.ErrNotFound) {
		t.Fatalf("foreign reader: %v", err)
	}
	page, err := b.Views.Query(context.Background(), foreign, view.Query{Limit: 50})
	if err != nil || len(page.Items) != 0 {
		t.Fatalf("foreign list: %v %v", page.Items, err)
	}
	page, err = b.Views.Query(context.Background(), b.people["duty"], view.Query{Limit: 50})
	if err != nil || len(page.Items) != 1 {
		t.Fatalf("own list: %d %v", len(page.Items), err)
	}
}

// TestMemoryIsGivenBackOnceAfterWork: never while something is written or
// waits for the store, and not again while nothing happens.
func TestMemoryIsGivenBackOnceAfterWork(t *testing.T) {
	b := newTestBox(t)
	debug.FreeOSMemory() // what other tests left is more than ample
	ctx := context.Background()
	given := 0
	look := b.Ledger.ReleaseMemory(func() { given++ })
	looked := func(what string, want int) {
		t.Helper()
		if err := b.Ledger.Sync(ctx); err != nil {
			t.Fatal(err)
		}
		if err := look(ctx); err != nil || given != want {
			t.Fatalf("%s: given back %d times, want %d (%v)", what, given, want, err)
		}
	}
	looked("work was done before the first look", 0)
	looked("quiet", 1)
	looked("quiet still", 1)
	b.report("duty", "一件")
	looked("work again", 1)
	b.report("duty", "又一件")
	looked("and more", 1)
	looked("quiet again", 2)
	looked("quiet still again", 2)
	b.report("duty", "第三件")
	looked("seen", 2)
	looked("quiet at last", 3)
}

// TestPausedProcessIsNoHangingDisk: however long the process was stopped, the
// disk has had one moment of its time.
func TestPausedProcessIsNoHangingDisk(t *testing.T) {
	t.Parallel()
	b := newBox(ledger.Options{Stall: time.Hour}) // no timer fires by itself
	c := b.Ledger.StallTimer("journal")
	for n := range diskspace.Moments {
		if last := n == diskspace.Moments-1; c.Passed(time.Hour) != last {
			t.Fatalf("moment %d of %d", n+1, diskspace.Moments)
		}
	}
	c = b.Ledger.StallTimer("journal")
	for range diskspace.Moments - 1 {
		c.Passed(time.Hour)
	}
	if c.Stop(); c.Passed(time.Hour) {
		t.Error("a write that ended in time stops the box")
	}
}
