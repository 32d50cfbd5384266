package assembly

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/fengqiao/fengqiao/node/internal/core/ledger"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/testkit/fixture"
)

// importPausing imports two events, and calls paused when the store has their rows and the job still runs.
func (b *testBox) importPausing(data string, paused func()) {
	b.t.Helper()
	lists, duty := b.System.Lists, b.people["duty"]
	job, err := lists.BeginImport(duty, "event", "old.csv", []byte(data))
	fixture.Must(b.t, err)
	_, err = lists.MapImport(duty, job.ID, nil)
	fixture.Must(b.t, err)
	func() {
		b.Ledger.Flow.Deriving.Lock() // An import takes it after its last row.
		defer b.Ledger.Flow.Deriving.Unlock()
		fixture.Until(b.t, "the rows are not written", func() bool {
			job, err = lists.CommitImport(b.t.Context(), duty, job.ID)
			fixture.Must(b.t, err)
			return job.Done == 2
		}, &job)
		fixture.Must(b.t, b.Ledger.Sync(b.t.Context()))
		paused()
	}()
	job, err = b.CommitImport(b.t.Context(), duty, job.ID)
	if err != nil || job.State != records.ImportDone {
		b.t.Fatalf("%+v %v", job, err)
	}
}

func (b *testBox) expectTwoEvents(when string) {
	b.t.Helper()
	if hits, err := b.Ledger.Store.Index(records.KeyOf("k", records.KindEvent)); err != nil || len(hits) != 2 {
		b.t.Fatalf("%s, %d of 2 imported events are listed: %v", when, len(hits), err)
	}
}

// The store has an import's rows, which do not count yet, and only the journal has its end.
func TestImportedRowsCountAfterAKillDuringTheReplay(t *testing.T) {
	t.Parallel()
	b := newTestBox(t)
	behind := filepath.Join(t.TempDir(), "store.db")
	b.importPausing(fixture.OldEvents, func() { fixture.Must(t, b.Ledger.Store.Copy(behind)) })
	b.close()
	fixture.Must(t, os.Rename(behind, filepath.Join(b.dir, "store.db")))

	// A check brings the store level, and does none of a start's other work.
	checked := &testBox{t: t, dir: b.copied(), clock: b.clock, people: b.people}
	t.Cleanup(checked.close)
	if report, err := Check(t.Context(), checked.dir, CheckOptions{Journals: testJournals{}}); err != nil || len(report.Problems) > 0 {
		t.Errorf("a check before the next start: %v %v", err, report.Problems)
	}
	checked.open()
	checked.expectTwoEvents("after that check")

	started, turns := make(chan struct{}, 1), make(chan bool)
	defer close(turns)
	b.openAs(ledger.Options{Part: 1, Carrying: func() { ledger.Signal(started); <-turns }})
	for through, staged := b.Ledger.Flow.Carrier.Counts(); through < staged; through, staged = b.Ledger.Flow.Carrier.Counts() {
		<-started
		killed := &testBox{t: t, dir: b.copied(), clock: b.clock, people: b.people}
		t.Cleanup(killed.close)
		killed.open()
		killed.expectTwoEvents("after a kill")
		killed.check()
		_, moved := b.Ledger.Flow.Overlay.Lag()
		turns <- true
		<-moved
	}
	b.expectTwoEvents("at last")
}

// The county's order brings an import's rows before its end: to other boxes, and to its own after a restore.
func TestImportedRowsCountWhereTheOrderBringsThem(t *testing.T) {
	t.Parallel()
	c, countyBox, a, _ := federation(t)
	image, seq := a.image(), a.Ledger.Flow.Overlay.Answered()
	a.importPausing(strings.ReplaceAll(fixture.OldEvents, "枫源村", township+"001"), c.heal)
	before := len(c.Batches)
	c.heal()
	end := len(c.Batches) - before

	countyBox.runNow("imports.reindex")
	if through, staged := countyBox.Ledger.Flow.Carrier.Counts(); through < staged {
		t.Error("the job has moved on, and a kill would lose the rows")
	}
	countyBox.expectTwoEvents("at the county")

	a.restore(image)
	c.reborn(a, a.Ledger.ID.Incarnation(), seq+1)
	for _, n := range []int{before - int(a.Ledger.County.Place.Load().Index.N), end} {
		c.apply(a, n)
		a.idle()
	}
	a.expectTwoEvents("after the restore")
	a.check()
}
