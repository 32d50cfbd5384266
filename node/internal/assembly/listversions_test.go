package assembly

import (
	"context"
	"errors"
	"slices"
	"sync"
	"testing"
	"time"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/ledger"
	"github.com/fengqiao/fengqiao/node/internal/core/lookup"
	"github.com/fengqiao/fengqiao/node/internal/core/matter"
	"github.com/fengqiao/fengqiao/node/internal/core/policy"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/core/store"
	"github.com/fengqiao/fengqiao/node/internal/testkit/fixture"
)

// TestRaisedListsAreDerivedAgain: an ability learns to list more, and records
// of before stand there too, without a new store.
func TestRaisedListsAreDerivedAgain(t *testing.T) {
	t.Parallel()
	b := newTestBox(t)
	r := b.report("grid", "两家争水")
	key := records.KeyOf("zz-test")
	listed := func() int {
		t.Helper()
		if err := b.Ledger.Sync(context.Background()); err != nil {
			t.Fatal(err)
		}
		page, err := b.Ledger.Store.Scan(key, nil, false, 10)
		if err != nil {
			t.Fatal(err)
		}
		return len(page)
	}
	if listed() != 0 { // and carried in by the lists of before
		t.Fatal("listed before there is such a list")
	}
	b.lists = []ledger.Lists{{Part: "test", Version: 1, Feeds: func(r *domain.Record) bool { return r.Definition.ID == "event" },
		Of: func(d *ledger.Deriver, _ *policy.Policy, _ string) {
			if d.R.ID == r.ID {
				d.Key(key, 0)
			}
		}}}
	reopen := func(version, want int) {
		t.Helper()
		b.close()
		b.lists[0].Version = version
		b.open()
		if err := b.Lookup.RebuildStaleLists(context.Background()); err != nil || listed() != want {
			t.Fatalf("version %d: %v, listed %d times, want %d", version, err, listed(), want)
		}
	}
	reopen(1, 0)
	reopen(2, 1)
	reopen(2, 1)
	b.check()
}

// TestListsOfAnEarlierReleaseAreDerivedAgain: it counted a matter's time otherwise, and no ability
// feeds on that matter. Its due time is today's without a step on it, and no check calls it damage.
func TestListsOfAnEarlierReleaseAreDerivedAgain(t *testing.T) {
	t.Parallel()
	b := newTestBox(t)
	r := b.report("grid", "两家争水")
	if err := b.Ledger.Sync(context.Background()); err != nil {
		t.Fatal(err)
	}
	then := store.Derived{Index: [][]byte{records.At(records.KeyOf("h", r.Holder), 1, r.ID)}}
	batch := store.Batch{Rederive: true, Rows: []store.Row{{Record: r, Derived: then}}}
	if err := errors.Join(b.Ledger.Store.Stage(batch), b.Ledger.Store.Commit(1), b.Ledger.Store.HoldLists(nil)); err != nil {
		t.Fatal(err)
	}
	b.close()
	b.open()
	if err := b.Lookup.RebuildStaleLists(context.Background()); err != nil { // which the start has begun, and a check waits for
		t.Fatal(err)
	}
	b.check()
}

// A box may stop while it derives due times for a new calendar. A check finishes that work, and reports the same rows otherwise.
func TestCheckFinishesDerivingDueTimes(t *testing.T) {
	t.Parallel()
	for _, running := range []bool{true, false} {
		b := newTestBox(t)
		r := b.report("grid", "两家争水")
		b.runNow("records.migrate")
		b.idle()
		before := store.Derived{Index: [][]byte{records.At(records.KeyOf("h", r.Holder), 1, r.ID)}}
		batch := store.Batch{Rederive: true, Rows: []store.Row{{Record: r, Derived: before}}}
		if err := errors.Join(b.Ledger.Sync(t.Context()), b.Ledger.Store.Stage(batch), b.Ledger.Store.Commit(1)); err != nil {
			t.Fatal(err)
		}
		o := CheckOptions{Journals: b.Ledger.Opts.Journals, Progress: func(string, int64, int64) {}}
		report, err := b.Check(t.Context(), o)
		if err != nil || len(report.Problems) != 1 {
			t.Fatalf("a wrong due time gives %q, %v", report.Problems, err)
		}
		if err := b.Ledger.Local.Delete("box", []byte(lookup.KeyDeadlines)); err != nil {
			t.Fatal(err)
		}
		if running {
			report, err = b.Check(t.Context(), o)
		} else {
			dir := b.Ledger.Opts.Dir
			b.close()
			report, err = Check(t.Context(), dir, o)
			b.open()
		}
		if err != nil || len(report.Problems) > 0 {
			t.Errorf("running %t: a due time that waits to be derived gives %q, %v", running, report.Problems, err)
		}
	}
}

// After an upgrade the desk waits for the lists of open matters, and the archive is large.
func TestAnUpgradeDerivesOpenMattersFirstAndTheArchiveOnce(t *testing.T) {
	t.Parallel()
	b := newTestBox(t)
	closed := b.step("duty", b.report("grid", "旧事"), "reject",
		matter.Input{Inputs: map[string]any{"reason": firstCode(t, b, "reject_reason")}, Note: "不属实"})
	open := b.report("grid", "新事")
	b.idle()
	if err := b.Ledger.Local.Delete("box", []byte(lookup.KeyDeadlines)); err != nil { // Due times are outdated too.
		t.Fatal(err)
	}
	b.close()
	var mu sync.Mutex
	var derived []envelope.RecordID
	b.lists = []ledger.Lists{{Part: "test", Version: 2, Of: func(d *ledger.Deriver, _ *policy.Policy, _ string) {
		mu.Lock()
		defer mu.Unlock()
		if d.R.ID == open.ID || d.R.ID == closed.ID {
			derived = append(derived, d.R.ID)
		}
	}}}
	b.open()
	b.runNow("records.migrate")
	b.runNow("migrations")
	mu.Lock()
	got := slices.Clone(derived)
	mu.Unlock()
	if len(got) != 3 || got[0] != open.ID || !slices.Contains(got, closed.ID) {
		t.Errorf("derived %v, want the open matter %v first, and then each of it and %v once", got, open.ID, closed.ID)
	}
	b.check()
}

// Renewing the indexes of a large store takes minutes, and an import must not wait for its end.
func TestAnImportFinishesWhileIndexesAreRenewed(t *testing.T) {
	t.Parallel()
	b := newTestBox(t)
	open := b.report("grid", "新事")
	b.idle()
	b.close()
	reached, imported := make(chan struct{}), make(chan struct{})
	pause := sync.OnceFunc(func() {
		close(reached)
		select {
		case <-imported:
		case <-time.After(time.Minute):
			t.Error("the import waits for the renewal")
		}
	})
	b.lists = []ledger.Lists{{Part: "test", Version: 2, Of: func(*ledger.Deriver, *policy.Policy, string) {},
		Feeds: func(r *domain.Record) bool {
			if r.ID == open.ID {
				pause()
			}
			return true
		}}}
	b.freeJobs = true
	b.open()
	<-reached
	b.importFile("event", fixture.OldEvents)
	close(imported)
	if err := b.Lookup.RebuildStaleLists(t.Context()); err != nil { // This waits for the job.
		t.Fatal(err)
	}
	b.check()
}
