package assembly

import (
	"testing"
	"time"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/internal/core/files"
)

// TestQueue: what is new goes before what was tried, pauses grow and end
// when a line comes up or somebody fetches it, a change meanwhile is not forgotten, and a box that
// gives enough is waited for and not asked.
func TestQueue(t *testing.T) {
	t.Parallel()
	a, now := files.NewQueue(), time.Now()
	old, fresh, box := envelope.RecordID{1}, envelope.RecordID{2}, envelope.Sum([]byte("box"))
	next := func(want envelope.RecordID, after time.Duration) {
		t.Helper()
		if id, ok := a.Take(now.Add(after)); ok != !want.IsZero() || ok && id != want {
			t.Errorf("%v after %s, want %v", id, after, want)
		}
	}
	a.Add(old)
	next(old, 0)
	a.Done(old, files.Outcome{Cut: true}, now)
	a.Add(fresh)
	next(fresh, time.Hour)
	next(old, time.Hour)
	next(envelope.RecordID{}, time.Hour)
	a.Add(fresh) // it changes while it is tended
	a.Done(fresh, files.Outcome{Finished: true}, now)
	next(fresh, 0)
	a.Done(fresh, files.Outcome{Finished: true}, now)
	a.Done(old, files.Outcome{Cut: true}, now)
	next(envelope.RecordID{}, files.PauseLeast)
	a.Hurry()
	next(old, 0)
	for range 10 { // the county's box is asked, and does not have it yet
		a.Done(old, files.Outcome{}, now)
		next(old, time.Hour)
	}
	a.Done(old, files.Outcome{}, now)
	next(envelope.RecordID{}, time.Minute)
	a.Lent(old, now)
	next(old, files.PauseLeast)
	a.Done(old, files.Outcome{}, now)
	next(old, files.PauseLeast)

	for range files.PerLine {
		if !a.Enter(box) {
			t.Fatal("an idle box has no time")
		}
	}
	if a.Enter(box) {
		t.Error("a box gives to any number at once")
	}
	a.Done(old, files.Outcome{Queued: box}, now)
	next(envelope.RecordID{}, 0)
	if a.Leave(box); !a.Enter(box) {
		t.Error("a place is lost")
	}
	next(old, 0)
	a.Done(old, files.Outcome{Finished: true}, now)
	if a.Size() != 0 {
		t.Errorf("%d are left", a.Size())
	}
	for i := range files.QueueMost + 1 {
		if a.Add(envelope.RecordID{byte(i), byte(i >> 8), 1}) != (i < files.QueueMost) {
			t.Fatalf("%d records are remembered", i)
		}
	}
}
