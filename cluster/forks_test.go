package cluster

import (
	"context"
	"testing"
	"time"

	"github.com/fengqiao/fengqiao/cluster/internal/relay"
)

// TestHearing: a box waits for what it forgot as long as it hears more of the
// order or no line is up, and goes on without it when nothing comes.
func TestHearing(t *testing.T) {
	type look struct {
		after   time.Duration
		at      uint64
		reached bool
		ended   bool
	}
	const limit, second = hearLimit, time.Second
	for name, looks := range map[string][]look{
		"nothing comes":       {{0, 7, true, false}, {limit, 7, true, false}, {limit + 1, 7, true, true}},
		"it gets further":     {{0, 7, true, false}, {limit, 8, true, false}, {2 * limit, 8, true, false}, {2*limit + 1, 8, true, true}},
		"the line is down":    {{0, 7, true, false}, {second, 7, false, false}, {limit * 9, 7, false, false}, {limit * 10, 7, true, false}},
		"the line comes back": {{0, 7, false, false}, {limit * 9, 7, false, false}, {limit*10 + 1, 7, true, true}},
	} {
		var h hearing
		begun := time.Now()
		for i, l := range looks {
			if ended := h.ended(begun.Add(l.after), l.at, l.reached); ended != l.ended {
				t.Errorf("%s: look %d after %v: ended is %v", name, i+1, l.after, ended)
			}
		}
	}
}

// restored is the journal of a box that began a second life after a backup.
type restored struct{ Journal }

func (restored) Lives() ([]Life, error) {
	return []Life{{Incarnation: 1, Last: 1}, {Incarnation: 2, Last: 3}}, nil
}

// TestNeighboursHearNoRepetition: what people did again after a backup was
// restored reaches no neighbour before the box knows what it repeats. A stick
// takes it: its box may have no line for long.
func TestNeighboursHearNoRepetition(t *testing.T) {
	s := newScript(t)
	s.span(s.say(1, "before the backup"))
	n := s.node()
	n.apply(s.log)
	shelf, err := relay.Open(t.TempDir(), relay.UsualLimits)
	if err != nil {
		t.Fatal(err)
	}
	m := &Member{order: n.order, o: Options{Self: s.self, Journal: restored{}}}
	m.o.Repeats = func(context.Context) (bool, error) { return true, nil }
	m.outbox, m.courier = &outbox{member: m}, &courier{member: m, shelf: shelf}
	for _, told := range []int{0, 1} {
		waits, _, err := m.courier.said()
		if len(waits) != 1 || err != nil {
			t.Fatalf("a stick would take %v: %v", waits, err)
		}
		if lives, err := m.courier.tellable(waits); len(lives) != told || err != nil {
			t.Errorf("neighbours hear of %v, want %d: %v", lives, told, err)
		}
		m.outbox.whole.Store(2)
	}
}
