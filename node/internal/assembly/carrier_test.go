package assembly

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"runtime"
	"runtime/debug"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"github.com/fengqiao/fengqiao/node/api"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/countylink"
	"github.com/fengqiao/fengqiao/node/internal/core/ledger"
	"github.com/fengqiao/fengqiao/node/internal/core/lookup"
	"github.com/fengqiao/fengqiao/node/internal/core/matter"
	"github.com/fengqiao/fengqiao/node/internal/core/view"
	"github.com/fengqiao/fengqiao/node/internal/lib/errs"
	"github.com/fengqiao/fengqiao/node/internal/testkit/fixture"
)

// TestLaterWorkYields: to people for a moment, and to the county's order as
// long as that takes all that the box can do.
func TestLaterWorkYields(t *testing.T) {
	t.Parallel()
	for _, c := range []struct {
		in, lag uint64
		want    time.Duration
	}{{0, 0, 0}, {0, 1, ledger.PeopleFirst}, {5000, 0, 0}, {5000, 1, ledger.CountyFirst}} {
		synctest.Test(t, func(t *testing.T) {
			b := newBox(ledger.Options{})
			b.Ledger.Flow.Overlay = ledger.NewOverlay(0)
			b.Ledger.Flow.Overlay.Waiting = c.lag
			b.Files.ConnectCounty(func() (countylink.CountyLink, bool) { return countylink.CountyLink{In: c.in}, true })
			start := time.Now()
			if b.Ledger.Yield(t.Context()); time.Since(start) != c.want {
				t.Errorf("%d to come, %d not in the store: it waits %s", c.in, c.lag, time.Since(start))
			}
		})
	}
}

// While the county's order comes in, the store is level after each part. Later work must not take that for the end.
func TestLaterWorkWaitsBetweenPartsOfTheOrder(t *testing.T) {
	t.Parallel()
	synctest.Test(t, func(t *testing.T) {
		b := newBox(ledger.Options{})
		b.Ledger.Flow.Overlay = ledger.NewOverlay(0)
		b.Files.ConnectCounty(func() (countylink.CountyLink, bool) { return countylink.CountyLink{In: 5000, Left: time.Minute}, true })
		start := time.Now()
		if b.Ledger.Yield(t.Context()); time.Since(start) != time.Second {
			t.Errorf("it waits %s for a part that does not come", time.Since(start))
		}
	})
}

// shown is what lists, figures and wall say, page by page.
func (b *testBox) shown() string {
	b.t.Helper()
	var out []any
	for _, q := range []view.Query{{Queue: "mine", Open: true}, {Queue: "incoming"}, {Queue: "overdue"}, {Queue: "reported"},
		{Queue: "reported", Open: true},
		{Queue: "copied"}, {Queue: "unread"}, {Queue: "assigned"}, {Queue: "all"}, {Kinds: []string{"event"}},
		{Kinds: []string{"event"}, Village: village},
		{State: "closed"}, {Open: true}, {From: 1, Open: true}} {
		for _, who := range []string{"duty", "station", "cadre"} {
			for q.Limit, q.Cursor = 7, ""; ; {
				page, err := b.Views.Query(context.Background(), b.people[who], q)
				if err != nil {
					b.t.Fatal(err)
				}
				for _, f := range page.Items {
					out = append(out, fmt.Sprint(who, q.Queue, f.Record.ID, lookup.Version(f.Record)))
				}
				if q.Cursor = page.Next; q.Cursor == "" {
					break
				}
			}
		}
	}
	for _, counter := range []string{"s", "d", "y", "x", "xo", "ho", "vo", "vd", "due"} {
		err := b.Ledger.Store.EachPrefix([]byte(counter+"\x00"), func(key []byte, n int64) error {
			out = append(out, fmt.Sprintf("%x %d", key, n))
			return nil
		})
		if err != nil {
			b.t.Fatal(err)
		}
	}
	wall := b.wall()
	wall.Seq = 0       // of the file, by which streams resume
	wall.Outlook = nil // counted beside the snapshots, some moments later
	similar, err := b.System.Search.Similar(context.Background(), b.people["duty"], "event", map[string]any{"people/0/phone": "13800001234"},
		"")
	if err != nil {
		b.t.Fatal(err)
	}
	text, err := json.Marshal(append(out, wall, similar, b.Ledger.Metrics().Records))
	if err != nil {
		b.t.Fatal(err)
	}
	return string(text)
}

// work is a day of a township: what stands from before is worked on, new
// matters come, some are closed, an old list is imported.
func (b *testBox) work(before []*domain.Record) {
	b.t.Helper()
	for i, r := range before {
		r = b.step("duty", r, "accept", matter.Input{})
		if i%2 == 0 {
			r = b.step("duty", r, "resolve", matter.Input{Fields: map[string]any{"result": "已处理"}})
			r = b.step("duty", r, "verify", matter.Input{})
			b.step("duty", r, "close", matter.Input{})
		}
	}
	for i := range 20 {
		r := b.report("duty", fmt.Sprint("新事 ", i))
		b.clock.advance(time.Minute)
		switch i % 4 {
		case 0:
			r = b.step("duty", r, "accept", matter.Input{})
			b.step("duty", r, "dispatch", matter.Input{Inputs: map[string]any{"to": township + "-S01"}})
		case 1:
			b.step("duty", r, "copy", matter.Input{Inputs: map[string]any{"targets": []string{village}}})
		}
	}
	b.emergency()
	b.importFile("event", fixture.OldEvents)
	b.clock.advance(30 * 24 * time.Hour) // much is overdue now
}

// TestStartServesWhatTheStoreLacks: a store far behind the journal is no
// reason to wait. Lists, counters and wall are whole from the first moment,
// stay so with every transaction of the carrier, and after a kill between
// any two of them.
//
//test:race
func TestStartServesWhatTheStoreLacks(t *testing.T) {
	t.Parallel()
	b := newTestBox(t)
	var before []*domain.Record
	for i := range 10 {
		before = append(before, b.report("duty", fmt.Sprint("旧事 ", i)))
	}
	b.check()
	behind := filepath.Join(t.TempDir(), "store.db")
	if err := b.Ledger.Store.Copy(behind); err != nil {
		t.Fatal(err)
	}
	b.work(before)
	if err := b.Matters.IssueDueCards(context.Background()); err != nil {
		t.Fatal(err)
	}
	want := b.shown()
	b.check()
	records, audited := b.journalAndStore(), b.Ledger.Storage.Audit.Head()
	b.close()
	if err := os.Rename(behind, filepath.Join(b.dir, "store.db")); err != nil {
		t.Fatal(err)
	}

	turns := make(chan bool) // one for each transaction
	release := sync.OnceFunc(func() { close(turns) })
	defer release()
	started := make(chan struct{}, 1)
	b.openAs(ledger.Options{Part: 12, Carrying: func() { ledger.Signal(started); <-turns }})
	transactions := 0
	for through, staged := b.Ledger.Flow.Carrier.Counts(); through < staged; through, staged = b.Ledger.Flow.Carrier.Counts() {
		select {
		case <-started:
			transactions++
		case <-time.After(time.Millisecond): // the last one is under way
			continue
		}
		if got := b.shown(); got != want {
			t.Fatalf("before transaction %d:\n%s\ninstead of\n%s", transactions, got, want)
		}
		killed := &testBox{t: t, dir: b.copied(), clock: b.clock, people: b.people}
		killed.open()
		if got := killed.shown(); got != want {
			t.Errorf("killed before transaction %d:\n%s\ninstead of\n%s", transactions, got, want)
		}
		killed.check()
		killed.close()
		turns <- true
	}
	if transactions < 5 {
		t.Fatalf("%d transactions", transactions)
	}
	release()
	b.check()
	if b.journalAndStore() != records {
		t.Error("what was carried in differs")
	}
	// The one new entry is the first look-up of the telephone after the start.
	if kept, err := b.Ledger.Storage.Audit.Has(audited); !kept || b.Ledger.Storage.Audit.Head().Seq != audited.Seq+1 {
		t.Errorf("the audit went from %v to %v (%v)", audited, b.Ledger.Storage.Audit.Head(), err)
	}
}

// TestListsShowWhatIsAnswered, though the store's file lags behind for as
// long as it likes.
//
//test:race
func TestListsShowWhatIsAnswered(t *testing.T) {
	t.Parallel()
	b := newTestBox(t)
	b.check()
	b.close()
	held := make(chan bool)
	release := sync.OnceFunc(func() { close(held) })
	defer release()
	b.openAs(ledger.Options{Carrying: func() { <-held }})
	for n := range 40 { // each list stages one batch
		b.clock.advance(time.Second)
		r := b.report("duty", "刚报的事")
		page, err := b.Views.Query(context.Background(), b.people["duty"], view.Query{Queue: "incoming", Limit: 50})
		if err != nil || len(page.Items) != n+1 || page.Items[0].Record.ID != r.ID {
			t.Fatalf("%d of %d records, first %v (%v)", len(page.Items), n+1, page.Items, err)
		}
		if today := b.wall().Sections[0].Today; today.Reported != int64(n+1) {
			t.Fatalf("the wall counts %d of %d", today.Reported, n+1)
		}
	}
	ctx, cancel := context.WithTimeout(context.Background(), 50*time.Millisecond)
	defer cancel()
	if b.Ledger.Sync(ctx) == nil {
		t.Fatal("the file had everything: nothing was tried")
	}
	release()
	b.check()
}

// A slow store is no failure, whether a job, a check or a person waits for it. Only the end of the box ends the wait.
func TestWaitingForASlowStoreDoesNotGiveUp(t *testing.T) {
	t.Parallel()
	synctest.Test(t, func(t *testing.T) {
		l := newBox(ledger.Options{}).Ledger
		l.Flow.Overlay = ledger.NewOverlay(0)
		l.Flow.Carrier.Add(&ledger.Load{})
		time.AfterFunc(time.Hour, func() { close(l.Lifecycle.Carried) })
		start := time.Now()
		if err := l.Sync(t.Context()); !errors.Is(err, errs.ErrStopping) || time.Since(start) != time.Hour {
			t.Errorf("after %s: %v", time.Since(start), err)
		}
	})
}

// TestCarrierForgetsNothingNewer: of a record that changed while an earlier
// state was carried in, the newer one is read; when all is carried in,
// memory holds none of it.
//
//test:race
func TestCarrierForgetsNothingNewer(t *testing.T) {
	t.Parallel()
	b := newTestBox(t)
	b.check()
	b.close()
	started, turns := make(chan bool), make(chan bool)
	release := sync.OnceFunc(func() {
		close(turns)
		go func() { // lets all others pass
			for range started {
			}
		}()
	})
	defer release()
	b.openAs(ledger.Options{Carrying: func() { started <- true; <-turns }})
	r := b.report("duty", "刚报的事")
	<-started
	_, moved := b.Ledger.Flow.Overlay.Lag()
	after := b.step("duty", r, "accept", matter.Input{})
	turns <- true
	<-moved
	if got, err := b.Ledger.Record(r.ID); err != nil || lookup.Version(got) != lookup.Version(after) {
		t.Fatalf("%s instead of %s (%v)", lookup.Version(got), lookup.Version(after), err)
	}
	release()
	b.check()
	if o := b.Ledger.Flow.Overlay; len(o.Records)+len(o.Claims)+len(o.Keys)+len(o.Series)+len(o.Queue) > 0 {
		t.Errorf(
			"left in memory: %d records, %d claims, %d keys, %d series, %d groups",
			len(o.Records),
			len(o.Claims),
			len(o.Keys),
			len(o.Series),
			len(o.Queue),
		)
	}
}

// TestQuietBoxGivesMemoryBack, whatever left it over.
func TestQuietBoxGivesMemoryBack(t *testing.T) {
	b := newTestBox(t)
	b.check()
	look := b.Ledger.ReleaseMemory(debug.FreeOSMemory)
	for range 3 {
		if err := look(context.Background()); err != nil {
			t.Fatal(err)
		}
	}
	for range 100 { // the runtime gives some back by itself
		left := make([]byte, ledger.Ample+32<<20)
		left[0] = 1
		runtime.KeepAlive(left)
		left = nil
		if runtime.GC(); ledger.Slack() > ledger.Ample { // as some collection will leave it
			break
		}
	}
	if ledger.Slack() <= ledger.Ample {
		t.Fatalf("only %d MiB are left over", ledger.Slack()>>20)
	}
	if err := look(context.Background()); err != nil {
		t.Fatal(err)
	}
	if ledger.Slack() > ledger.Ample {
		t.Errorf("a quiet box holds %d MiB for nothing", ledger.Slack()>>20)
	}
}

func (b *testBox) wall() api.WallSnapshot {
	b.t.Helper()
	w, err := b.Features.Wall.Wall("zh", "")
	fixture.Must(b.t, err)
	return w
}
