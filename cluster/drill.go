package cluster

import (
	"bytes"
	"context"
	"errors"
	"io"
	"net"
	"sync"
	"time"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/cluster/internal/order"
	"github.com/fengqiao/fengqiao/cluster/internal/pki"
)

// A drill is a planned outage: one box keeps off its lines for a while, and
// nothing else of it is touched. The box that governs the county asks for it
// and watches. It ends by itself, by a word at the box, and by every restart:
// no file can keep a box away.

const (
	// serviceDrill begins a drill, and tells how it went.
	serviceDrill = "drill"
	// MaxDrill is the longest.
	MaxDrill = 72 * time.Hour

	maxDrillMessage = 4 << 10
	drillSamples    = 12
	drillEach       = time.Second      // between two looks at the other side
	drillPatience   = 10 * time.Minute // for the line, and then for the boxes to be equal
	drillAsk        = 10 * time.Second // for one answer
)

var (
	// ErrDrill means that the box is on a drill already.
	ErrDrill = errors.New("cluster: a planned outage is under way")
	// ErrNoDrill means that it is on none.
	ErrNoDrill = errors.New("cluster: no planned outage is under way")
	// ErrDrillLength means that a drill cannot last so long.
	ErrDrillLength = errors.New("cluster: no planned outage of that length")
)

// drillRequest begins a drill; without a length it only asks.
type drillRequest struct {
	_      struct{} `cbor:",toarray"`
	Length time.Duration
}

// drillRefusal tells why a drill does not begin. Numbers are never reused.
type drillRefusal uint8

const (
	drillNotAllowed drillRefusal = 1
	drillUnderWay   drillRefusal = 2
	drillNoLength   drillRefusal = 3
)

var drillRefusals = map[drillRefusal]error{drillNotAllowed: order.ReasonNotAllowed, drillUnderWay: ErrDrill, drillNoLength: ErrDrillLength}

// drillAccount is what a box tells of its newest drill since it started, and
// how it stands now.
type drillAccount struct {
	_       struct{} `cbor:",toarray"`
	Refused drillRefusal
	Number  uint32 // of the drill, counted since the box started; 0: there was none
	Running bool
	ByHand  bool
	Said    uint64   // operations meanwhile
	Waited  []uint64 // operations that waited, at even times
	Waits   uint64   // now
	Place   uint64   // of the base now
	Base    []byte
}

// outage is a box's own drill.
type outage struct {
	mu      sync.Mutex
	end     context.CancelFunc // nil when none is under way
	account drillAccount
}

// drilled answers the box that governs the county.
func (m *Member) drilled(ctx context.Context, from envelope.Hash, conn net.Conn) {
	var r drillRequest
	if pki.Receive(conn, &r, maxDrillMessage) != nil {
		return
	}
	refused := m.mayDrill(from, r.Length)
	a, err := m.drillAccount()
	if err != nil {
		m.log.Warn("a drill cannot be told of", "err", err)
		return
	}
	a.Refused = refused
	if pki.Send(conn, a) != nil || r.Length == 0 || refused != 0 {
		return
	}
	// Whoever asked has read the answer when it hangs up.
	if conn.SetReadDeadline(time.Now().Add(drillAsk)) == nil {
		_, _ = io.Copy(io.Discard, conn)
	}
	m.work.Go(func() { m.playOutage(ctx, r.Length) })
}

func (m *Member) mayDrill(from envelope.Hash, length time.Duration) drillRefusal {
	m.outage.mu.Lock()
	defer m.outage.mu.Unlock()
	switch {
	case !m.order.Governs(from):
		return drillNotAllowed
	case length < 0 || length > MaxDrill:
		return drillNoLength
	case length > 0 && m.outage.end != nil:
		return drillUnderWay
	}
	return 0
}

func (m *Member) drillAccount() (drillAccount, error) {
	m.outage.mu.Lock()
	a := m.outage.account
	a.Running = m.outage.end != nil
	m.outage.mu.Unlock()
	place, base, err := m.o.Machine.Digest()
	if err != nil {
		return a, err
	}
	a.Place, a.Base = place.Index.N, base
	a.Waits, err = m.outbox.waiting()
	return a, err
}

// playOutage keeps the box off its lines for a while.
func (m *Member) playOutage(ctx context.Context, length time.Duration) {
	limit, end := context.WithTimeout(ctx, length)
	defer end()
	m.outage.mu.Lock()
	if m.outage.end != nil {
		m.outage.mu.Unlock()
		return
	}
	m.outage.end, m.outage.account = end, drillAccount{Number: m.outage.account.Number + 1}
	m.outage.mu.Unlock()
	m.log.Warn("a planned outage begins: the box keeps off its lines", "for", length)
	begun := m.operations()
	m.link.Hold(true)
	waited := m.watchOutage(limit, length)
	m.link.Hold(false)
	m.log.Warn("the planned outage is over")
	m.outage.mu.Lock()
	defer m.outage.mu.Unlock()
	m.outage.end = nil
	m.outage.account.ByHand = errors.Is(limit.Err(), context.Canceled)
	m.outage.account.Said, m.outage.account.Waited = m.operations()-begun, waited
}

func (m *Member) watchOutage(ctx context.Context, length time.Duration) (waited []uint64) {
	tick := time.NewTicker(length/drillSamples + 1)
	defer tick.Stop()
	for {
		select {
		case <-tick.C:
		case <-ctx.Done():
			return waited
		}
		n, err := m.outbox.waiting()
		if err != nil {
			m.log.Warn("what waits cannot be counted", "err", err)
		}
		waited = append(waited, n)
	}
}

// operations counts those of all incarnations of the box.
func (m *Member) operations() (n uint64) {
	lives, err := m.o.Journal.Lives()
	if err != nil {
		m.log.Warn("what was said cannot be counted", "err", err)
	}
	for _, life := range lives {
		n += life.Last
	}
	return n
}

func (m *Member) onDrill() bool {
	m.outage.mu.Lock()
	defer m.outage.mu.Unlock()
	return m.outage.end != nil
}

// EndDrill brings the box back before its time.
func (m *Member) EndDrill() error {
	m.outage.mu.Lock()
	defer m.outage.mu.Unlock()
	if m.outage.end == nil {
		return ErrNoDrill
	}
	m.outage.end()
	return nil
}

// Drill is how a planned outage went, as the county's box saw it.
type Drill struct {
	Begun     time.Time
	Planned   time.Duration
	Away      time.Duration // until the box answered again
	Equal     time.Duration // from then until both had the same; zero when they never did
	ByHand    bool          // ended at the box
	Restarted bool          // it was started anew meanwhile, and tells nothing
	Said      uint64        // operations of the box meanwhile
	Waited    []uint64      // that waited at the box, at even times
	Agreed    []uint64      // entries of the county since the beginning, at the same times
	Place     uint64        // where both were equal
	Base      []byte
}

// DrillProgress hears how long a box has been away, or back.
type DrillProgress func(back bool, lasts time.Duration)

// Drill has a box play a planned outage, watches both sides, and returns
// when they are equal again. When ctx ends, the box comes back by itself all the same.
func (m *Member) Drill(ctx context.Context, box envelope.Hash, length time.Duration, progress DrillProgress) (*Drill, error) {
	if length <= 0 {
		return nil, ErrDrillLength
	}
	first, err := m.askDrill(ctx, box, length)
	if err == nil {
		err = drillRefusals[first.Refused]
	}
	if err != nil {
		return nil, err
	}
	d := &Drill{Begun: m.clock.At(), Planned: length}
	begun := time.Now()
	account, err := m.awaitReturn(ctx, box, d, first.Number, progress)
	if err != nil {
		return d, err
	}
	d.Away = time.Since(begun)
	d.Restarted, d.ByHand, d.Said, d.Waited = account.Number != first.Number+1, account.ByHand, account.Said, account.Waited
	return d, m.awaitEqual(ctx, box, d, progress)
}

// awaitReturn looks until the box answers from the other side of its outage.
func (m *Member) awaitReturn(
	ctx context.Context,
	box envelope.Hash,
	d *Drill,
	before uint32,
	progress DrillProgress,
) (a drillAccount, err error) {
	ctx, cancel := context.WithTimeout(ctx, d.Planned+drillPatience)
	defer cancel()
	begun, place := time.Now(), m.applier.Place().Index.N
	for gone := false; ; {
		if due := time.Duration(len(d.Agreed)+1) * (d.Planned/drillSamples + 1); time.Since(begun) >= due && due <= d.Planned {
			d.Agreed = append(d.Agreed, m.applier.Place().Index.N-place)
		}
		a, err = m.askDrill(ctx, box, 0)
		gone = gone || err != nil || a.Running
		if err == nil && !a.Running && (gone || a.Number != before) {
			return a, nil
		}
		progress(false, time.Since(begun))
		select {
		case <-time.After(min(drillEach, d.Planned/drillSamples+1)):
		case <-ctx.Done():
			return a, errors.Join(err, ctx.Err())
		}
	}
}

// awaitEqual looks until nothing waits at the box and both have the same
// base at the same place.
func (m *Member) awaitEqual(ctx context.Context, box envelope.Hash, d *Drill, progress DrillProgress) error {
	ctx, cancel := context.WithTimeout(ctx, drillPatience)
	defer cancel()
	for start := time.Now(); ; {
		a, err := m.askDrill(ctx, box, 0)
		place, base, derr := m.o.Machine.Digest()
		switch {
		case derr != nil:
			return derr
		case err == nil && a.Place == place.Index.N && !bytes.Equal(a.Base, base):
			return ErrDiverged
		case err == nil && a.Place == place.Index.N && a.Waits == 0:
			d.Equal, d.Place, d.Base = time.Since(start), a.Place, a.Base
			return nil
		}
		progress(true, time.Since(start))
		select {
		case <-time.After(drillEach / 4):
		case <-ctx.Done():
			return errors.Join(err, ctx.Err())
		}
	}
}

func (m *Member) askDrill(ctx context.Context, box envelope.Hash, length time.Duration) (a drillAccount, err error) {
	ctx, cancel := context.WithTimeout(ctx, drillAsk)
	defer cancel()
	conn, err := m.link.Open(ctx, box, serviceDrill)
	if err != nil {
		return a, err
	}
	defer conn.Close()
	defer context.AfterFunc(ctx, func() { _ = conn.Close() })() // reading ends, and says so
	if err := pki.Send(conn, drillRequest{Length: length}); err != nil {
		return a, err
	}
	return a, pki.Receive(conn, &a, maxDrillMessage)
}
