package cluster

import (
	"bytes"
	"context"
	"errors"
	"net"
	"slices"
	"time"

	"github.com/fengqiao/fengqiao/cluster/engine"
	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/cluster/history"
	"github.com/fengqiao/fengqiao/cluster/internal/link"
	"github.com/fengqiao/fengqiao/cluster/internal/order"
	"github.com/fengqiao/fengqiao/cluster/internal/pki"
)

// When the majority of voters is lost for good, the authority begins a new
// generation on one survivor. Everybody who hears of it moves over; engines of
// different generations never meet. Two recoveries at once begin the same
// generation: then the one that knew more counts, and the other moves over.

// generation of the county as one recovery began it; zero is how counties begin.
type generation struct {
	number  uint32
	applied uint64
	control envelope.Hash
}

func (g generation) before(o generation) bool {
	switch {
	case g.number != o.number:
		return g.number < o.number
	case g.applied != o.applied:
		return g.applied < o.applied
	}
	return bytes.Compare(g.control[:], o.control[:]) < 0
}

// readRecovery checks the signed control by which a generation began; none
// stands for the first.
func readRecovery(raw []byte, root *pki.Root) (generation, *envelope.Recover, error) {
	if len(raw) == 0 {
		return generation{number: 1}, nil, nil
	}
	var signed envelope.SignedControl
	if err := envelope.Unmarshal(raw, &signed); err != nil {
		return generation{}, nil, err
	}
	c, err := envelope.DecodeControl(signed.Control)
	if err != nil {
		return generation{}, nil, err
	}
	if c.Recover == nil || c.Cluster != root.Cluster() || !root.Signed(&signed) {
		return generation{}, nil, errForged
	}
	return generation{c.Recover.Generation, c.Recover.Applied, envelope.Sum(signed.Control)}, c.Recover, nil
}

var errForged = errors.New("cluster: a recovery that the county's authority did not sign")

// met takes what a box says when it connects.
func (m *Member) met(peer envelope.Hash, h link.Hello) {
	theirs, begins, err := readRecovery(h.Recovery, m.root)
	if err != nil {
		m.log.Warn("a box tells of a recovery that is none", "box", peer, "err", err)
	}
	if _, again := m.generations.Load(peer); !again && theirs == m.generation {
		m.remind(peer, h.Promises)
	}
	m.generations.Store(peer, theirs)
	if known := m.heard.Load(); err == nil && m.generation.before(theirs) && (known == nil || known.generation.before(theirs)) {
		m.heard.Store(&heard{theirs, begins, h.Recovery, peer})
	}
	m.outbox.wake()
	m.reach.Lock()
	defer m.reach.Unlock()
	close(m.someMet)
	m.someMet = make(chan struct{})
}

// heard is a later generation than this member's own.
type heard struct {
	generation generation
	begins     *envelope.Recover
	signed     []byte
	from       envelope.Hash // a box of that generation
}

// fits reports whether a box is of the same generation: only then may the
// engines and their answers meet. One that forgot its promises meets nobody.
func (m *Member) fits(peer envelope.Hash) bool {
	theirs, known := m.generations.Load(peer)
	return known && theirs == m.generation && !m.forgot()
}

// moveOver has the box go on in another generation: its engine's promises are
// forgotten, and so is what the new order may not have. What the box said
// itself is kept and comes in again.
func (m *Member) moveOver(ctx context.Context, to *heard) {
	forget := !m.within(ctx, to)
	m.log.Warn("the county goes on in a new generation; this box moves over", "generation", to.generation.number, "from the beginning", forget)
	var lost [][]byte
	var err error
	if forget {
		if lost, err = m.agreedAfter(to.begins.Applied); err != nil {
			m.log.Warn("what the county agreed on at this box's word is not known any more; people have to look at it", "err", err)
		}
	}
	err = m.update(func(f *membership) {
		f.Recovery, f.Generation, f.Pending, f.Survives = to.signed, to.generation.number, nil, false
		f.Lost = append(slices.Clip(f.Lost), lost...)
		f.Server, f.Started, f.Founder = newServer(), false, false
		f.Forget, f.Over = f.Forget || forget, f.Over || forget
	})
	if err != nil {
		m.config.Fatal(err)
		return
	}
	m.config.Again(forget)
}

// within reports whether all that was applied here is in the order from which
// a recovery goes on.
func (m *Member) within(ctx context.Context, to *heard) bool {
	county, known := m.order.County()
	place, at := m.applier.both()
	switch {
	case place.Index.N > to.begins.Applied:
		return false
	case !known:
		return true
	case county.Generation+1 == to.begins.Generation:
		return county.Recovery.Control == to.begins.Before
	}
	// The recoveries in between are unknown here, as after a restore from an old backup.
	next, err := m.entryAfter(ctx, to.from, at)
	if err != nil {
		m.log.Warn("cannot compare this box's history with the new generation's", "err", err)
	}
	return next > place.Index.N
}

// entryAfter returns the index of the entry that follows a position in another box's history.
// It is zero if that history does not go through the position, or ends there.
func (m *Member) entryAfter(ctx context.Context, box envelope.Hash, at history.Position) (index uint64, err error) {
	ctx, cancel := context.WithTimeout(ctx, surveyLimit)
	defer cancel()
	err = m.withHistoryOf(ctx, box, func(conn net.Conn) error {
		p, err := ask(conn, wish{After: at})
		if err == nil && len(p.Records) > 0 {
			index = p.Records[0].Index.N
		}
		return err
	})
	return index, err
}

// streams are those of the engine, to and from boxes of its generation alone.
type streams struct {
	*link.StreamLayer[engine.Address]
	m *Member
}

var errOtherGeneration = errors.New("cluster: the box is of another generation")

// Dial implements engine.StreamLayer.
func (s streams) Dial(address engine.Address, timeout time.Duration) (net.Conn, error) {
	conn, err := s.StreamLayer.Dial(address, timeout)
	if err == nil && !s.m.fits(originOf(address)) { // known once there is a connection
		return nil, errors.Join(errOtherGeneration, conn.Close())
	}
	return conn, err
}

// dialAgain is how soon a way through others is looked for again.
const dialAgain = 5 * time.Second

// await waits, after a leader's entries found no way to a box, until there may
// be one. Raft itself would pause for up to ten seconds, and a box whose line
// is back wait for that.
func (m *Member) await(failed error) (again bool) {
	e := m.running()
	if e == nil || !errors.Is(failed, pki.NoRoute) {
		return false
	}
	changed := e.LeaderChange()
	if !e.Leads() {
		return false
	}
	m.reach.Lock()
	met := m.someMet
	m.reach.Unlock()
	select {
	case <-met:
	case <-time.After(dialAgain):
	case <-changed:
	case <-m.ctx.Done():
		return false
	}
	return e.Leads()
}

// Accept implements net.Listener.
func (s streams) Accept() (net.Conn, error) {
	for {
		conn, err := s.StreamLayer.Accept()
		if err != nil || s.m.fits(originOf(engine.Address(conn.RemoteAddr().String()))) {
			return conn, err
		}
		if err := conn.Close(); err != nil {
			s.m.log.Debug("a stream of another generation", "err", err)
		}
	}
}

// conclude puts what a recovery decided into the order, once this box leads.
func (m *Member) conclude(ctx context.Context) error {
	if len(m.pending) == 0 || !m.sequencer.Leads() {
		return nil
	}
	for _, command := range m.pending {
		_, err := m.Agree(ctx, command)
		var refused order.Reason
		if errors.As(err, &refused) {
			m.log.Warn("the county did not take a part of the recovery", "reason", refused)
			continue
		}
		if err != nil {
			return err
		}
	}
	m.pending = nil
	return m.update(func(f *membership) { f.Pending = nil })
}
