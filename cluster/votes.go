package cluster

import (
	"context"
	"slices"
	"sync"
	"time"

	"github.com/fengqiao/fengqiao/cluster/engine"
	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/cluster/internal/link"
)

// A voter whose disk was put back to an older state has forgotten votes that
// it gave and entries that it said it has. So others tell it in their greeting
// what its engine promised them. Where that is more than its disk knows, it
// comes in again under a new name, as if the engine's state were lost.

// promise is what a server of the engine promised to the box that greets.
type promise struct {
	_           struct{} `cbor:",toarray"`
	Server      string
	Term, Index uint64
}

const (
	// greetLimit is how long a start waits for others: by then whoever can
	// dial this box has done it. Who greets later is heard all the same.
	greetLimit = 10 * time.Second
	greetEvery = 50 * time.Millisecond
)

// reminder is the most that others knew of this box's engine before it
// started.
type reminder struct {
	server string // its name then

	mu   sync.Mutex
	most engine.Position
}

func (r *reminder) of(server string) engine.Position {
	r.mu.Lock()
	defer r.mu.Unlock()
	if server != r.server {
		return engine.Position{}
	}
	return r.most
}

// promises are what other servers promised to this one, for its greeting.
func (m *Member) promises() []byte {
	e := m.running()
	if e == nil {
		return nil
	}
	heard := e.Heard()
	var all []promise
	for _, s := range e.Servers() {
		if p, known := heard[s.ID]; known {
			all = append(all, promise{Server: string(s.ID), Term: p.Term, Index: p.Index})
		}
	}
	b, err := envelope.Marshal(all)
	if err != nil {
		m.log.Error("others are not told what they promised", "err", err)
	}
	return b
}

// remind takes what a box says in its first greeting: it has heard nothing
// yet of the engine that runs here now.
func (m *Member) remind(peer envelope.Hash, promises []byte) {
	if len(promises) == 0 || !m.votes() {
		return
	}
	var all []promise
	if err := envelope.Unmarshal(promises, &all); err != nil {
		m.log.Warn("a box tells of promises that are none", "box", peer, "err", err)
		return
	}
	m.reminder.mu.Lock()
	defer m.reminder.mu.Unlock()
	for _, p := range all {
		if said := (engine.Position{Term: p.Term, Index: p.Index}); p.Server == m.reminder.server && m.reminder.most.Before(said) {
			m.reminder.most = said
		}
	}
}

// votes reports whether this box may have a vote: nobody without an address
// has one.
func (m *Member) votes() bool { return len(m.file.Addresses) > 0 }

// bound reports whether others may know more of this box's promises than its
// disk. In a generation that begins here nobody was promised anything.
func (m *Member) bound() bool {
	return m.file.Started && !m.file.Survives && m.votes() && len(m.targets()) > 0
}

// hearOut waits until all others have greeted, or cannot be reached.
func (m *Member) hearOut(ctx context.Context) {
	ctx, cancel := context.WithTimeout(ctx, greetLimit)
	defer cancel()
	tick := time.NewTicker(greetEvery)
	defer tick.Stop()
	silent := func(t link.Target) bool { _, met := m.generations.Load(t.Origin); return !met }
	for slices.ContainsFunc(m.targets(), silent) {
		select {
		case <-tick.C:
		case <-ctx.Done():
			return
		}
	}
}

// forgot reports whether the engine runs on a disk that forgot its promises.
func (m *Member) forgot() bool {
	e := m.running()
	return e != nil && e.Forgot(m.reminder.of(m.o.Self.Member.Server))
}

// rename has the box come in again under a new name in the engine.
func (m *Member) rename() {
	m.log.Warn("others know more of what this box's engine promised than its disk does; it comes in again under a new name")
	if err := m.update(renamed(newServer())); err != nil {
		m.config.Fatal(err)
		return
	}
	m.config.Again(false)
}
