package ledger

import (
	"sync"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
)

// Event tells that a record changed. It carries no content: whoever hears
// it reads the record under their own rights.
type Event struct {
	N      uint64 // change number of the store
	Record envelope.RecordID
	Kind   string
	New    bool
	Alarm  bool
	Badge  bool // the record stands as it did; how far it got is otherwise
}

// hub hands events to the live streams of this box. A subscriber that
// does not keep up loses its channel and begins again from the store.
type hub struct {
	mu     sync.Mutex
	subs   map[chan []Event]struct{}
	closed bool
}

const hubBuffer = 64 // groups that a slow subscriber may lag

func newHub() *hub { return &hub{subs: map[chan []Event]struct{}{}} }

// Subscribe gives a channel of events in the order of the store; it is
// closed when the subscriber lags or the box stops.
func (h *hub) subscribe() (<-chan []Event, func()) {
	h.mu.Lock()
	defer h.mu.Unlock()
	ch := make(chan []Event, hubBuffer)
	if h.closed {
		close(ch)
		return ch, func() {}
	}
	h.subs[ch] = struct{}{}
	return ch, func() { h.remove(ch) }
}

func (h *hub) remove(ch chan []Event) {
	h.mu.Lock()
	defer h.mu.Unlock()
	if _, ok := h.subs[ch]; ok {
		delete(h.subs, ch)
		close(ch)
	}
}

// Heard reports whether anybody listens.
func (h *hub) Heard() bool {
	h.mu.Lock()
	defer h.mu.Unlock()
	return len(h.subs) > 0
}

func (h *hub) Publish(events []Event) {
	if len(events) == 0 {
		return
	}
	h.mu.Lock()
	defer h.mu.Unlock()
	for ch := range h.subs {
		select {
		case ch <- events:
		default:
			delete(h.subs, ch)
			close(ch)
		}
	}
}

func (h *hub) close() {
	h.mu.Lock()
	defer h.mu.Unlock()
	h.closed = true
	for ch := range h.subs {
		delete(h.subs, ch)
		close(ch)
	}
}

// IsLine reports whether an event says that Line has changed.
func (e Event) IsLine() bool { return e.Kind == records.KindLine }

// Subscribe follows the box's changes. The caller must call the returned
// function when done.
func (b *Ledger) Subscribe() (<-chan []Event, func()) { return b.Flow.Hub.subscribe() }

// Head is the number of the newest change in the store.
func (b *Ledger) Head() (uint64, error) { return b.Store.Head() }

// EventsAfter lists changes after n, at most limit, for a stream that
// resumes. ok is false when n lies in the future: another store.
func (b *Ledger) EventsAfter(n uint64, limit int) (events []Event, ok bool, err error) {
	head, err := b.Store.Head()
	if err != nil || n > head {
		return nil, false, err
	}
	changes, err := b.Store.Changes(n, limit)
	if err != nil {
		return nil, false, err
	}
	for _, c := range changes {
		r, err := b.bareRecord(c.Record)
		if err != nil {
			return nil, false, err
		}
		events = append(events, b.eventOf(c.N, r, false))
	}
	return events, true, nil
}

// eventOf: an alarm rings where its custodian's seat is, and nowhere else.
func (b *Ledger) eventOf(n uint64, r *domain.Record, created bool) Event {
	return Event{
		N:      n,
		Record: r.ID,
		Kind:   r.Definition.ID,
		New:    created,
		Alarm:  r.Definition.ID == records.KindAlarm && b.HoldsSeat(r.Custodian),
	}
}

// events tells what groups change, once for each record; their number comes
// with announce.
func (b *Ledger) events(groups []*Group) []Event {
	final := map[envelope.RecordID]Event{}
	var order []envelope.RecordID
	note := func(r *domain.Record, created bool) {
		if r.IsFact() {
			return
		}
		e, seen := final[r.ID]
		if !seen {
			order = append(order, r.ID)
		}
		final[r.ID] = b.eventOf(0, r, e.New || created)
	}
	for _, g := range groups {
		for _, s := range g.Ops {
			if r := g.Records[s.op.Record]; r != nil {
				note(r, len(r.Steps) == 1 && r.LastA == s.op.ID())
			}
		}
		if g.county == nil {
			continue
		}
		for _, id := range g.order {
			note(g.Records[id], g.county.brought[id])
		}
	}
	out := make([]Event, len(order))
	for i, id := range order {
		out[i] = final[id]
	}
	return out
}

// announce publishes what a transaction changed.
func (b *Ledger) announce(loads []*Load) error {
	head, err := b.Store.Head()
	if err != nil {
		return err
	}
	var all []Event
	for _, l := range loads {
		for _, e := range l.events {
			e.N = head
			all = append(all, e)
		}
	}
	b.Flow.Hub.Publish(all)
	return nil
}
