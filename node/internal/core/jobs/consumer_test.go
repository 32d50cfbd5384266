package jobs

import (
	"context"
	"errors"
	"path/filepath"
	"slices"
	"testing"
	"time"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/localdb"
	"github.com/fengqiao/fengqiao/node/internal/core/store"
)

// world is a change feed, a local.db and a manual scheduler with one consumer of the kind "event".
type world struct {
	*Scheduler
	t          *testing.T
	local      *store.Local
	now        time.Time
	generation string
	head       uint64
	feed       []store.Change
	kinds      map[byte]string
	consumer   Consumer
	fail       func(id byte) error
	seen       []byte
}

func newWorld(t *testing.T) *world {
	t.Parallel()
	local, err := store.OpenLocal(filepath.Join(t.TempDir(), "local.db"))
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() {
		if err := local.Close(); err != nil {
			t.Error(err)
		}
	})
	w := &world{t: t, local: local, now: time.Unix(1e9, 0), generation: "first", kinds: map[byte]string{}}
	w.fail = func(byte) error { return nil }
	w.consumer = Consumer{Name: "test", Kinds: []string{"event"}, Handle: func(_ context.Context, r *domain.Record) error {
		w.seen = append(w.seen, r.ID[0])
		return w.fail(r.ID[0])
	}}
	w.crash()
	return w
}

// crash replaces the scheduler without letting it save anything.
func (w *world) crash() {
	w.Scheduler = &Scheduler{Manual: func() time.Time { return w.now }, Source: Source{Feed: w, State: localdb.New(w.local),
		Flush: func(context.Context) error { return nil },
		Record: func(id envelope.RecordID) (*domain.Record, error) {
			r := &domain.Record{ID: id}
			r.Definition.ID = w.kinds[id[0]]
			return r, nil
		}}}
	w.AddConsumer(w.consumer)
}

func (w *world) restart() {
	stop := make(chan struct{})
	w.Start(stop)
	close(stop)
	w.Wait()
	w.crash()
}

func (w *world) Generation() (string, error) { return w.generation, nil }
func (w *world) Head() (uint64, error)       { return w.head, nil }

func (w *world) Changes(after uint64, limit int) ([]store.Change, error) {
	later := slices.DeleteFunc(slices.Clone(w.feed), func(c store.Change) bool { return c.N <= after })
	return later[:min(limit, len(later))], nil
}

func (w *world) write(kind string, ids ...byte) {
	for _, id := range ids {
		w.head++
		w.feed = slices.DeleteFunc(w.feed, func(c store.Change) bool { return c.Record[0] == id })
		w.feed, w.kinds[id] = append(w.feed, store.Change{N: w.head, Record: envelope.RecordID{id}}), kind
	}
	w.Changed()
}

// expect advances the clock, runs until idle and compares the records that were handled.
func (w *world) expect(after time.Duration, want ...byte) {
	w.t.Helper()
	w.now, w.seen = w.now.Add(after), nil
	err := w.RunUntilIdle(w.t.Context())
	failing := slices.ContainsFunc(want, func(id byte) bool {
		err := Safely(func() error { return w.fail(id) })
		return err != nil && !errors.Is(err, ErrNotYet)
	})
	if !slices.Equal(w.seen, want) || (err != nil) != failing {
		w.t.Fatalf("it handled %v instead of %v, with the error %v", w.seen, want, err)
	}
}

func TestConsumerResumesAtItsCursor(t *testing.T) {
	w := newWorld(t)
	w.write("event", 1, 2)
	w.write("account", 3)
	w.expect(0, 1, 2)
	w.write("event", 1)
	if lag := w.Status()[0].Lag; lag != 1 {
		t.Errorf("one change gives a lag of %d", lag)
	}
	w.expect(0, 1)
	w.restart()
	w.write("event", 4)
	w.expect(0, 4)
	w.expect(time.Second)
	w.crash()
	w.expect(0)
}

func TestConsumerRescansWithoutValidCursor(t *testing.T) {
	w := newWorld(t)
	scope, active := "a", true
	w.consumer.Scope = func() (string, bool, error) { return scope, active, nil }
	w.consumer.Rescan = func(_ context.Context, visit func(envelope.RecordID) error) error {
		w.write("event", 9)
		return visit(envelope.RecordID{2})
	}
	w.crash()
	w.write("event", 1, 2)
	w.expect(0, 2, 9)
	w.generation = "restored"
	w.expect(time.Second, 2, 9)
	scope = "b"
	w.expect(time.Second, 2, 9)
	w.head, w.feed = 0, nil
	w.expect(time.Second, 2, 9)
	active = false
	w.write("event", 5)
	w.expect(time.Hour)
	if status := w.Status()[0]; status.Lag != 0 || status.Behind != 0 {
		t.Errorf("a paused consumer reports %+v", status)
	}
	active = true
	w.expect(time.Second, 5)
}

func TestFailingRecordIsParkedAndBlocksNoOther(t *testing.T) {
	w := newWorld(t)
	w.fail = func(id byte) error { return map[byte]error{1: errTest}[id] }
	w.write("event", 1, 2)
	w.expect(0, 1, 2)
	for i := range maxFailures - 1 {
		if status := w.Status()[0]; status.Lag != 1 || status.Parked != 0 {
			t.Fatalf("after %d failures it reports %+v", i+1, status)
		}
		w.expect(time.Second<<i - time.Second)
		w.expect(time.Second, 1)
	}
	w.expect(59 * time.Minute)
	w.expect(time.Minute, 1)
	w.crash()
	w.expect(0, 1)
	if status := w.Status()[0]; status.Lag != 0 || status.Parked != 1 {
		t.Errorf("after a crash it reports %+v", status)
	}
	w.fail = func(byte) error { return nil }
	w.expect(time.Hour, 1)
	w.crash()
	w.expect(time.Hour)
}

func TestPanicParksRecordAtOnce(t *testing.T) {
	w := newWorld(t)
	w.fail = func(id byte) error {
		if id == 1 {
			panic("a broken record")
		}
		return nil
	}
	w.write("event", 1, 2)
	w.expect(0, 1, 2)
	if status := w.Status()[0]; status.Parked != 1 {
		t.Errorf("it reports %+v", status)
	}
	w.fail = func(byte) error { return nil }
	w.write("event", 1)
	w.expect(0, 1)
	if status := w.Status()[0]; status.Parked != 0 {
		t.Errorf("a record that changed and was handled leaves %+v", status)
	}
}

func TestManualSchedulerRunsOnlyWhatIsDue(t *testing.T) {
	w := newWorld(t)
	runs, again, wake := 0, false, make(chan struct{}, 1)
	w.Add(Job{Name: "hourly", Every: time.Hour, Wake: wake, Run: func(context.Context) error {
		if runs++; again {
			wake <- struct{}{}
		}
		return nil
	}})
	w.expect(0)
	w.expect(59 * time.Minute)
	w.expect(time.Minute)
	wake <- struct{}{}
	w.expect(0)
	if err := w.RunNow(t.Context(), "hourly"); err != nil || runs != 4 {
		t.Errorf("it ran %d times: %v", runs, err)
	}
	if w.RunNow(t.Context(), "unknown") == nil {
		t.Error("an unknown job gives no error")
	}
	again = true
	wake <- struct{}{}
	if w.RunUntilIdle(t.Context()) == nil {
		t.Error("a job that never rests gives no error")
	}
}

func TestWaitingRecordIsKeptAndNeverParked(t *testing.T) {
	w := newWorld(t)
	w.fail = func(byte) error { return ErrNotYet }
	w.write("event", 1)
	w.expect(0, 1)
	for range 2 * maxFailures {
		w.expect(time.Second, 1)
	}
	if status := w.Status()[0]; status.Lag != 1 || status.Parked != 0 {
		t.Errorf("it reports %+v", status)
	}
	w.crash()
	w.fail = func(byte) error { return nil }
	w.expect(0, 1)
	w.expect(time.Hour)
}
