package assembly

import (
	"errors"
	"io/fs"
	"os"
	"path/filepath"
	"strings"
	"sync"
	"testing"

	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/ledger"
	"github.com/fengqiao/fengqiao/node/internal/core/matter"
	"github.com/fengqiao/fengqiao/node/internal/core/policy"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/testkit/fixture"
)

// eventIndex is an index as two releases have it: version 2 lists nothing, and version 3 lists every event.
func eventIndex(version int) []ledger.Lists {
	return []ledger.Lists{{Part: "test", Version: version, Of: func(d *ledger.Deriver, _ *policy.Policy, _ string) {
		if version == 3 && d.Def.ID == records.KindEvent {
			d.Key(records.KeyOf("zz-test"), 0)
		}
	}}}
}

// restartWith starts the box with other indexes, and runs no job.
func (b *testBox) restartWith(lists []ledger.Lists) {
	b.t.Helper()
	b.close()
	b.lists = lists
	b.openAs(ledger.Options{Carrying: func() {}})
}

func (b *testBox) expectIndexed(want int) {
	b.t.Helper()
	fixture.Must(b.t, b.Ledger.Sync(b.t.Context()))
	if hits, err := b.Ledger.Store.Scan(records.KeyOf("zz-test"), nil, false, 10); err != nil || len(hits) != want {
		b.t.Fatalf("%d events are listed, want %d: %v", len(hits), want, err)
	}
}

func TestFailingMigrationIsNamedAndHoldsUpNoOther(t *testing.T) {
	t.Parallel()
	b := newTestBox(t)
	b.report("grid", "两家争水")
	b.idle()
	leftover := filepath.Join(b.dir, "store.db.check")
	obstacle := filepath.Join(leftover, "obstacle")
	fixture.Must(t, os.MkdirAll(obstacle, 0o700))
	b.restartWith(eventIndex(3))
	for range failuresShown {
		if err := b.Ledger.Added.Jobs.RunNow(t.Context(), "migrations"); !errors.Is(err, fs.ErrExist) {
			t.Fatalf("removing a full directory gives %v", err)
		}
	}
	if line := b.healthLine("jobs"); line.OK || !strings.Contains(line.Text, "migrations (store_copy)") {
		t.Errorf("health says %+v", line)
	}
	b.expectIndexed(1)

	fixture.Must(t, os.Remove(obstacle))
	b.runNow("migrations")
	if _, err := os.Stat(leftover); !errors.Is(err, fs.ErrNotExist) || b.healthLine("jobs").Name != "" {
		t.Errorf("after the next run the copy gives %v, and health says %+v", err, b.healthLine("jobs"))
	}
}

// The installer takes an upgrade back within seconds, when some records are derived by the new versions and others are not.
func TestUpgradeIsTakenBackBeforeItsMigrationHasRun(t *testing.T) {
	t.Parallel()
	b := newTestBox(t)
	b.restartWith(eventIndex(2))
	b.runNow("migrations")
	b.restartWith(eventIndex(3))
	b.report("grid", "两家争水")
	b.expectIndexed(1)
	b.restartWith(eventIndex(2))
	b.runNow("migrations")
	b.expectIndexed(0)
	b.check()
}

// The box takes work while a long migration runs. A copy of its disk from that moment is what a kill leaves.
func TestLongMigrationRunsBesideWorkAndSurvivesAKill(t *testing.T) {
	t.Parallel()
	b := newTestBox(t)
	closed := b.step("duty", b.report("grid", "旧事"), "reject",
		matter.Input{Inputs: map[string]any{"reason": firstCode(t, b, "reject_reason")}, Note: "不属实"})
	b.report("grid", "两家争水")
	b.idle()
	reached, copied, ended := make(chan struct{}), make(chan struct{}), make(chan error, 1)
	pause, resume := sync.OnceFunc(func() { close(reached); <-copied }), sync.OnceFunc(func() { close(copied) })
	defer resume()
	lists := eventIndex(3)
	lists[0].Feeds = func(r *domain.Record) bool {
		if r.ID == closed.ID { // The open matter is done by now.
			pause()
		}
		return true
	}
	b.restartWith(lists)
	go func() { ended <- b.Ledger.Added.Jobs.RunNow(t.Context(), "migrations") }()
	<-reached
	b.report("grid", "路灯不亮")
	b.expectIndexed(2)
	killed := t.TempDir()
	fixture.Must(t, os.CopyFS(killed, os.DirFS(b.dir)))
	resume()
	fixture.Must(t, <-ended)

	b.dir = killed
	b.restartWith(eventIndex(3))
	b.expectIndexed(2)
	b.runNow("migrations")
	b.expectIndexed(3)
	b.check()
}
