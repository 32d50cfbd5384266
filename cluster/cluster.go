// Package cluster makes one box a member of its county: it brings what the
// box said into the county's order, and what stands there to the box. It
// knows envelopes and never their meaning. DESIGN.md explains the whole.
//
// It is exported for the other folders of this module, and promises nothing to other programs.
package cluster

import (
	"context"
	"errors"
	"fmt"
	"log/slog"
	"net"
	"os"
	"sync"
	"sync/atomic"
	"time"

	"github.com/fengqiao/fengqiao/cluster/engine"
	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/cluster/history"
	"github.com/fengqiao/fengqiao/cluster/internal/blobs"
	"github.com/fengqiao/fengqiao/cluster/internal/link"
	"github.com/fengqiao/fengqiao/cluster/internal/order"
	"github.com/fengqiao/fengqiao/cluster/internal/pki"
)

// StateMachine is what a box makes of the county's order.
type StateMachine interface {
	// Rows gives the order's own state and its place, as the last Apply
	// left them.
	Rows(visit func(envelope.Row) error) (envelope.Place, error)
	// Row finds one of them, nil when there is none.
	Row(key []byte) ([]byte, error)
	// OperationHash finds the hash of an operation that was applied.
	OperationHash(id envelope.OpID) (envelope.Hash, bool, error)
	// Apply does batches, each in one transaction with its place, and gives
	// the verdicts on their operations. An error ends applying.
	Apply(ctx context.Context, batches []envelope.Batch) ([][]envelope.Verdict, error)
	// Digest is the hash of the base at its place.
	Digest() (envelope.Place, []byte, error)
	// Relay shows what another box said and the order does not have. What is
	// shown or ordered already is left out.
	Relay(ctx context.Context, r *envelope.Range) error
	// Withdraw takes back what is shown of an incarnation and has no place.
	Withdraw(ctx context.Context, origin envelope.Hash, incarnation uint32) error
	// Room fails where the disk has too little for n bytes more.
	Room(n int64) error
}

// Journal is what the box itself said.
type Journal interface {
	// Lives are the box's incarnations that the county can hear of, in the
	// order in which they are to be told: what was said to the county first,
	// and what was said alone last.
	Lives() ([]Life, error)
	// Follow reads an incarnation from the group that holds a sequence.
	Follow(incarnation uint32, from uint64) Follower
	// Hash finds an operation that the box said, zero when it said none under
	// the number.
	Hash(incarnation uint32, seq uint64) (envelope.Hash, error)
	// Forks lists what lost its places, none of it among Lives.
	Forks() ([]Fork, error)
	// Written is closed when more was answered than when it was asked for.
	Written() <-chan struct{}
}

// Life is how much an incarnation has said.
type Life struct {
	Incarnation uint32
	Last        uint64
}

// Follower reads groups in order; ok is false when nothing up to answered is
// left.
type Follower interface {
	Next(answered uint64) (g envelope.Replayed, ok bool, err error)
	Close() error
}

// Attachments is what a box keeps of sealed files.
type Attachments interface {
	// Holds gives the size of one, 0 when it is not here.
	Holds(a envelope.Attachment) (int64, error)
	// Lend opens one for a member; fs.ErrNotExist when it is not here, or not
	// for that one.
	Lend(to envelope.Hash, a envelope.Attachment) (*os.File, error)
	// Met is told that a line to a box is up.
	Met()
}

// Steward is Attachments that also take those for which their own boxes have no
// room.
type Steward interface {
	// Keep tells whether the box will have one too; it fetches it.
	Keep(a envelope.Attachment) (bool, error)
}

// readingLender is Attachments that also give the sealed text that was read of a scan.
type readingLender interface {
	LendReading(to envelope.Hash, a envelope.Attachment) (*os.File, error)
}

// Self is what the box is in the county.
type Self struct {
	Member envelope.Member
	// Sign signs as the box: algorithm number and 64 bytes.
	Sign func(message []byte) []byte
}

// Sequencer puts commands into the county's order: the engine.
type Sequencer interface {
	// Propose appends a command where this member leads, and gives what
	// applying it answered. ErrNotLeader when it does not lead; ErrUnknown
	// when it lost the lead meanwhile: the command may yet come to stand.
	Propose(ctx context.Context, command []byte) (order.Answer, error)
	// Leader is the origin of the member that leads, zero when nobody does
	// as far as known.
	Leader() envelope.Hash
	// Leads reports whether this member leads.
	Leads() bool
	// Servers gives the engine's members as it has them now.
	Servers() []Server
	// Keep makes the engine's members what they should be, one change at a
	// time; only where this member leads.
	Keep(ctx context.Context, want []Server) error
}

// Server is a member of the engine.
type Server struct {
	Name   string // envelope.Member.Server
	Origin envelope.Hash
	Voter  bool
}

var (
	// ErrNotLeader means that another member leads, or nobody.
	ErrNotLeader = errors.New("cluster: this member does not lead")
	// ErrNobodyLeads means that nobody who leads is known here.
	ErrNobodyLeads = errors.New("cluster: nobody who leads is known here")
	// ErrUnknown means that a command may or may not have come to stand.
	ErrUnknown = errors.New("cluster: the outcome is not known; the same command may be sent again")
)

// NoQuorumError means that nobody could order a command in time. Nothing of
// it is kept.
type NoQuorumError struct {
	Since  time.Time // nobody led; zero when somebody does but could not be reached
	Leader envelope.Hash
}

func (e *NoQuorumError) Error() string {
	if e.Leader.IsZero() {
		return fmt.Sprintf("cluster: the county cannot agree on anything since %s", e.Since.Format(time.DateTime))
	}
	return "cluster: the county's leader cannot be reached"
}

// Options make a member.
type Options struct {
	Self    Self
	Cluster [16]byte
	History string // directory of what the county agreed on
	Machine StateMachine
	Journal Journal
	Link    *link.Link
	Log     *slog.Logger
	// Reborn has the box begin a new incarnation above the newest that anybody
	// heard of, in place of the present one, and say again there what that
	// said from foreign on: the first number under which the order has
	// something else, or more than the box knows; 0 when there is none.
	Reborn func(ctx context.Context, present, newest uint32, foreign uint64) error
	// ReissueEarlier is Reborn for operations of an incarnation that has ended.
	ReissueEarlier func(ctx context.Context, present, newest uint32, lost Fork) error
	// SayAgain has it go on with that, where a full disk stopped it.
	SayAgain func(context.Context) error
	// Repeats reports whether the present incarnation has a step that stands in
	// the order already, taken under the same request.
	Repeats func(context.Context) (bool, error)
}

// Member is a running member.
type Member struct {
	o         Options
	log       *slog.Logger
	order     *order.Machine
	applier   *Applier
	history   *history.History
	outbox    *outbox
	courier   *courier
	sequencer Sequencer
	ctx       context.Context
	stop      context.CancelFunc
	rising    sync.WaitGroup // until it is ready
	work      sync.WaitGroup

	credential *pki.Credential // nil where the link was given

	// What Open adds.
	config    *Config
	file      *membership // as it was when this member began
	desk      *pki.Desk   // the county's own box alone
	clock     pki.Clock
	link      *link.Link
	engine    *engine.Engine // once it is ready
	disk      func() (free, total uint64, err error)
	vitals    vitals
	lastHeard lastHeard
	blobs     *blobs.Exchange

	ahead atomic.Uint64 // entry up to which the county's history is fetched

	root        *pki.Root
	generation  generation
	generations sync.Map // of others, by origin
	heard       atomic.Pointer[heard]
	turning     sync.Once // a member moves over to one other generation
	pending     [][]byte  // see membership
	lost        [][]byte  // see membership
	filing      sync.Mutex
	kept        *membership // as it was written last

	reminder reminder

	ready   chan struct{} // closed when it can propose
	keeping sync.Mutex    // the engine's members are changed by one at a time

	outage outage

	reach   sync.Mutex
	cutOff  time.Time     // since when nobody who leads can be reached
	copied  time.Time     // see Brief
	someMet chan struct{} // closed when a box is met
}

// newMember loads the order's state from the machine.
func newMember(o Options) (*Member, error) {
	m := &Member{o: o, log: o.Log, ready: make(chan struct{}), vitals: newVitals(), someMet: make(chan struct{})}
	if m.log == nil {
		m.log = slog.New(slog.DiscardHandler)
	}
	m.sequencer = sequencer{m}
	m.lastHeard.began, m.lastHeard.boxes = time.Now(), map[envelope.Hash]heardOf{}
	var place envelope.Place
	var err error
	m.order, err = order.New(func(visit func(envelope.Row) error) (err error) {
		place, err = o.Machine.Rows(visit)
		return err
	})
	if err != nil {
		return nil, err
	}
	behind, err := o.Machine.Row([]byte(envelope.HistoryRow))
	if err != nil {
		return nil, err
	}
	at, err := history.ParsePosition(behind)
	if err != nil {
		return nil, err
	}
	if m.history, err = history.Open(history.Options{Dir: o.History, Cluster: o.Cluster, At: at}); err != nil {
		return nil, err
	}
	m.applier = newApplier(o, m.order, m.history, place, at)
	m.outbox = &outbox{
		member: m,
		met:    make(chan struct{}, 1),
		sent:   map[uint32]uint64{},
		ended:  map[uint32]order.Chain{},
		heads:  map[envelope.Hash]bool{},
		aside:  map[uint32]uint64{},
	}
	m.ctx, m.stop = context.WithCancel(context.Background())
	return m, nil
}

// Blobs brings attachments from other boxes.
func (m *Member) Blobs() *blobs.Exchange { return m.blobs }

// Order is the state of the order as it was applied here.
func (m *Member) Order() *order.Machine { return m.order }

// Applied is how far the order was applied here, and why no further.
func (m *Member) Applied() (envelope.Place, error) { return m.applier.Place(), m.applier.Err() }

// begin proposes, answers those who propose, and, where this member leads,
// keeps the engine's members in step with the county's.
func (m *Member) begin() {
	close(m.ready)
	m.o.Link.Handle(serviceOrder, m.answer)
	m.o.Link.Handle(serviceHistory, m.tell)
	m.o.Link.Handle(serviceDrill, func(from envelope.Hash, conn net.Conn) { m.drilled(m.ctx, from, conn) })
	m.o.Link.Handle(serviceVitals, m.tellVitals)
	m.o.Link.Handle(serviceSurvey, m.survey)
	m.o.Link.Handle(serviceRecover, m.recovered)
	m.o.Link.Handle(serviceRelay, m.courier.serve)
	m.o.Link.Handle(serviceTwice, m.hearTwice)
	if m.config != nil && m.config.Window != nil {
		m.o.Link.Handle(serviceWindow, m.config.Window)
	}
	m.handleServices()
	m.work.Go(m.settle)
	m.work.Go(func() { m.outbox.run(m.ctx) })
	m.work.Go(func() { m.courier.run(m.ctx) })
	m.work.Go(func() { m.lead(m.ctx) })
	m.work.Go(func() { m.followVitals(m.ctx) })
	m.work.Go(func() { m.keepHeard(m.ctx) })
	m.work.Go(func() { m.bringHome(m.ctx) })
}

// serviceWindow leads to the public window of another box.
const serviceWindow = "window"

// ThroughWindow opens a stream to the public window that another box reaches.
func (m *Member) ThroughWindow(ctx context.Context, box envelope.Hash) (net.Conn, error) {
	return m.o.Link.Open(ctx, box, serviceWindow)
}

// settle has what was agreed on reach history and store.
func (m *Member) settle() {
	if err := m.applier.keep(m.ctx); err != nil && m.ctx.Err() == nil {
		m.failed(m.config, err)
	}
}

// running is the engine, nil while it is not up: a box whose store was lost
// makes it up first, and one that votes hears the others.
func (m *Member) running() *engine.Engine {
	select {
	case <-m.ready:
		return m.engine
	default:
		return nil
	}
}
