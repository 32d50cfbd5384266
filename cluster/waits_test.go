package cluster

import (
	"context"
	"testing"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/cluster/internal/relay"
)

// muted is a journal of a box that still has to say something again.
type muted struct {
	Journal
	left uint64
}

func (j *muted) Lives() ([]Life, error) { return nil, nil }
func (j *muted) Forks() ([]Fork, error) {
	return []Fork{{Incarnation: 1, From: 3, Through: 9, Left: j.left}}, nil
}

// TestWhatLostItsPlaceWaits: it is counted, asked for again, and people read
// why it cannot be said; what a recovery lost waits too.
func TestWhatLostItsPlaceWaits(t *testing.T) {
	shelf, err := relay.Open(t.TempDir(), relay.UsualLimits)
	if err != nil {
		t.Fatal(err)
	}
	j := &muted{left: 4}
	m := &Member{kept: &membership{Lost: make([][]byte, 2)}, o: Options{Journal: j}}
	m.courier = &courier{member: m, shelf: shelf}
	m.outbox = &outbox{member: m}
	m.o.SayAgain = func(context.Context) error {
		if j.left--; j.left > 0 {
			return envelope.ErrFull
		}
		return nil
	}
	for _, want := range []uint64{6, 5, 4, 3} {
		if n, err := m.waits(); n != want || err != nil {
			t.Fatalf("%d wait, want %d: %v", n, want, err)
		}
		if err := m.outbox.sayRest(t.Context()); err != nil {
			t.Fatal(err)
		}
		since, why := m.outbox.trouble()
		if full := j.left > 0; full == since.IsZero() || full == (why == nil) {
			t.Errorf("%d left: since %s, %v", j.left, since, why)
		}
	}
	if n, err := m.waits(); n != 2 || err != nil {
		t.Errorf("%d wait in the end: %v", n, err)
	}
}
