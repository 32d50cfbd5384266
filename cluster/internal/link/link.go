// Package link connects the boxes of a county: one TLS 1.3 connection
// between two of them, opened by whichever can reach the other, and on it
// as many streams as they need. Boxes that cannot reach each other talk
// through a hub, under a TLS connection of their own that the hub only
// carries. DESIGN.md says why and fixes the bytes.
package link

import (
	"context"
	"crypto/rand"
	"errors"
	"fmt"
	"log/slog"
	"maps"
	"net"
	"slices"
	"sync"
	"time"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/cluster/internal/pki"
)

// Target is another member of the county.
type Target struct {
	Origin    envelope.Hash
	Addresses []string // host:port to dial, in order; none when it cannot be dialled
	Hub       bool     // carries streams to others, and gives certificates
}

// Options say what a box is and whom it may meet.
type Options struct {
	Credential *pki.Credential
	Clock      pki.Clock
	// Admit is nil for a member, else pki.Removed or pki.Unknown. Recheck
	// asks again for those who are connected. It must not call the link.
	Admit func(origin envelope.Hash) error
	// Targets are all other members, as they are now.
	Targets func() []Target
	// Listener is the port of a box that can be dialled, nil for others.
	// The link closes it.
	Listener net.Listener
	// Desk gives certificates at the listener; nil for all but the county.
	Desk *pki.Desk
	// Forward lets members who cannot reach each other speak through this
	// box.
	Forward bool
	// Hello is what this box says of itself whenever it connects.
	Hello func() Hello
	// Met is told what a peer said, before a stream comes from it.
	Met func(peer envelope.Hash, h Hello)
	// Lost is told when no connection to a peer is left; may be nil.
	Lost func(peer envelope.Hash)
	// Twice is told when another box with a peer's key was refused; may be nil.
	Twice func(peer envelope.Hash)
	// Dial opens connections; nil is TCP.
	Dial func(ctx context.Context, address string) (net.Conn, error)
	// Network describes the machine's addresses: when it changes, lines are
	// tried at once. Nil asks the system.
	Network func() string
	Log     *slog.Logger
}

// Handler serves one stream, which is closed when it returns. It must
// return when the stream fails.
type Handler func(peer envelope.Hash, conn net.Conn)

// Link is the box's side of all its connections.
type Link struct {
	o     Options
	self  envelope.Hash
	host  *host
	ctx   context.Context
	stop  context.CancelFunc
	tasks sync.WaitGroup

	born    time.Time
	expired chan struct{} // somebody said so of our certificate

	mu       sync.Mutex
	closed   bool
	held     bool // see Hold
	handlers map[string]Handler
	peers    map[envelope.Hash]*peer
	all      map[*connection]bool // those of peers, and spares
	targets  map[envelope.Hash]*target
	nudged   chan struct{} // closed when lines shall be tried now
	incoming int           // connections that are greeting
	splices  int           // that this box carries
	hubs     []envelope.Hash
}

// peer is a box that is connected, or was.
type peer struct {
	conn    *connection // nil when there is none
	since   time.Time   // of the present state
	last    Status      // of the last connection
	reason  error       // why there is none
	splice  chan struct{}
	spliced error     // of the last attempt through the hub
	twin    time.Time // see Status
}

const (
	greetingsAtOnce = 64
	splicesAtOnce   = 512
	probeTime       = 5 * time.Second
)

// New starts to listen and to dial. Handlers are added before or after;
// streams for services that nobody handles are refused.
func New(o Options) (*Link, error) {
	if o.Log == nil || o.Credential == nil || o.Admit == nil || o.Targets == nil || o.Hello == nil {
		return nil, errors.New("link: options are missing")
	}
	if o.Dial == nil {
		o.Dial = dialTCP
	}
	if o.Clock.Now == nil {
		o.Clock.Now = time.Now
	}
	if o.Network == nil {
		o.Network = systemNetwork
	}
	l := &Link{
		o:        o,
		self:     o.Credential.Own().Origin,
		handlers: map[string]Handler{},
		peers:    map[envelope.Hash]*peer{},
		all:      map[*connection]bool{},
		targets:  map[envelope.Hash]*target{},
		nudged:   make(chan struct{}),
		expired:  make(chan struct{}, 1),
	}
	l.born = time.Now()
	l.ctx, l.stop = context.WithCancel(context.Background())
	l.host = &host{
		cred:  o.Credential,
		hello: o.Hello,
		now:   o.Clock.Now,
		admit: l.admit,
		verifier: &pki.Verifier{Root: o.Credential.Root(), Clock: o.Clock,
			Admit: o.Admit, Own: func() (pki.Peer, bool) { return o.Credential.Own(), true }},
	}
	rand.Read(l.host.instance[:])
	if o.Listener != nil {
		l.tasks.Go(l.listen)
	}
	l.tasks.Go(l.watch)
	l.tasks.Go(l.renew)
	return l, nil
}

func dialTCP(ctx context.Context, address string) (net.Conn, error) {
	d := net.Dialer{Timeout: dialTime, KeepAlive: -1}
	return d.DialContext(ctx, "tcp", address)
}

// Handle has a service's streams served. A service is handled once.
func (l *Link) Handle(service string, h Handler) {
	l.mu.Lock()
	defer l.mu.Unlock()
	l.handlers[service] = h
}

// Close ends all connections and returns when nothing of the link runs any
// more, handlers included.
func (l *Link) Close() error {
	l.mu.Lock()
	if l.closed {
		l.mu.Unlock()
		return nil
	}
	l.closed = true
	conns := slices.Collect(maps.Keys(l.all))
	l.mu.Unlock()
	l.stop()
	var err error
	if l.o.Listener != nil {
		err = l.o.Listener.Close()
	}
	for _, c := range conns {
		c.mux.bye(0)
	}
	l.tasks.Wait()
	return err
}

// Recheck asks Admit for everybody who is connected and drops whom it
// refuses.
func (l *Link) Recheck() {
	l.mu.Lock()
	conns := slices.Collect(maps.Keys(l.all))
	l.mu.Unlock()
	for _, c := range conns {
		if err := l.o.Admit(c.peer.Origin); err != nil {
			c.mux.bye(reasonOf(err))
		}
	}
	l.Nudge()
}

// admit judges who greets. Whoever is connected already under another
// instance is a second one, unless the first is gone without a word.
func (l *Link) admit(m met) error {
	l.mu.Lock()
	var old *connection
	if p := l.peers[m.peer.Origin]; p != nil {
		old = p.conn
	}
	l.mu.Unlock()
	if old == nil || old.instance == m.instance {
		return nil
	}
	if old.probe(l.ctx) {
		l.mu.Lock()
		defer l.mu.Unlock()
		return l.second(m.peer.Origin)
	}
	return nil
}

// second notes that a box greeted whose key another one has that is connected.
// It is called with the lock.
func (l *Link) second(origin envelope.Hash) error {
	if p := l.peers[origin]; p != nil {
		p.twin = time.Now()
		if l.o.Twice != nil {
			l.tasks.Go(func() { l.o.Twice(origin) })
		}
	}
	return pki.SecondInstance
}

// add makes a connection that was greeted the one to its peer, or a spare:
// of two that boxes opened to each other at once, or of an old way and a
// better one, the streams of both live on and new ones take one.
func (l *Link) add(c *connection) error {
	l.mu.Lock()
	defer l.mu.Unlock()
	switch {
	case l.closed:
		return net.ErrClosed
	case l.held:
		return pki.Unavailable
	}
	if err := l.o.Admit(c.peer.Origin); err != nil { // it may have changed while they greeted
		return err
	}
	p := l.peers[c.peer.Origin]
	if p == nil {
		p = &peer{}
		l.peers[c.peer.Origin] = p
	}
	if old := p.conn; old != nil && !old.mux.ended() {
		if old.instance != c.instance {
			return l.second(c.peer.Origin)
		}
		if !c.replaces(old, l.self) {
			l.tasks.Go(func() { old.probe(l.ctx) }) // the other side may know that it is dead
			c.spare.Store(true)
			l.all[c] = true
			return nil
		}
		old.spare.Store(true)
	}
	l.all[c] = true
	p.conn, p.reason, p.since = c, nil, time.Now()
	return nil
}

// remove forgets a connection that ended.
func (l *Link) remove(c *connection) {
	l.mu.Lock()
	delete(l.all, c)
	p := l.peers[c.peer.Origin]
	gone := p.conn == c
	if gone {
		p.conn, p.since, p.reason, p.last = nil, time.Now(), c.mux.err, c.status()
		p.twin = time.Time{} // if there are two still, one is refused again
	}
	l.mu.Unlock()
	if gone && l.o.Lost != nil {
		l.o.Lost(c.peer.Origin)
	}
}

// run serves a connection until it ends; added is told whether it came to
// stand.
func (l *Link) run(c *connection, added func(error)) {
	err := l.add(c)
	added(err)
	if err != nil {
		c.mux.start()
		c.mux.bye(reasonOf(err))
		c.mux.wait()
		return
	}
	l.o.Log.Info("connected", "peer", c.peer.Origin, "hub", c.hub, "dialled", c.dialled, "rtt", c.trip)
	if l.o.Met != nil && !c.spare.Load() {
		l.o.Met(c.peer.Origin, c.hello)
	}
	c.mux.start()
	c.keep(l.ctx, l.host.cred)
	c.mux.wait()
	l.remove(c)
	l.o.Log.Info("disconnected", "peer", c.peer.Origin, "hub", c.hub, "error", c.mux.err)
}

// reasonOf is what the other side may be told of an error.
func reasonOf(err error) pki.Reason {
	if r, ok := errors.AsType[pki.Reason](err); ok {
		return r
	}
	return pki.Unavailable
}

// accept serves a stream; the connection's lock is held.
func (l *Link) accept(c *connection, s *Stream) {
	s.local, s.peer = Addr(l.self), Addr(c.peer.Origin)
	l.tasks.Go(func() { l.serve(c, s) })
}

func (l *Link) serve(c *connection, s *Stream) {
	l.mu.Lock()
	h := l.handlers[s.service]
	l.mu.Unlock()
	if h != nil {
		defer s.Close()
		h(c.peer.Origin, s)
	} else if to, ok := spliceTarget(s.service, spliceService); ok {
		l.forward(c, s, to)
	} else if _, ok := spliceTarget(s.service, splicedService); ok {
		l.greet(s, true)
	} else {
		s.refuse(pki.NoService)
	}
}

// Open begins a stream to a box, over the connection that exists or through
// the hub. pki.NoRoute when there is neither now; a refusal by the other
// side comes with the first Read.
func (l *Link) Open(ctx context.Context, to envelope.Hash, service string) (net.Conn, error) {
	if to == l.self {
		return nil, pki.Self
	}
	c, err := l.reach(ctx, to)
	if err != nil {
		return nil, err
	}
	return c.open(l.self, service)
}

func (l *Link) reach(ctx context.Context, to envelope.Hash) (*connection, error) {
	for range 2 { // a connection may end while we look
		c, attempt := l.connected(to)
		if c != nil {
			return c, nil
		}
		if attempt == nil {
			return nil, pki.NoRoute
		}
		select {
		case <-attempt:
		case <-ctx.Done():
			return nil, ctx.Err()
		case <-l.ctx.Done():
			return nil, net.ErrClosed
		}
	}
	l.mu.Lock()
	defer l.mu.Unlock()
	return nil, errors.Join(pki.NoRoute, l.peers[to].spliced)
}

// connected gives the connection to a box, or the attempt to reach it
// through the hub, or neither.
func (l *Link) connected(to envelope.Hash) (*connection, chan struct{}) {
	l.mu.Lock()
	defer l.mu.Unlock()
	p := l.peers[to]
	if p != nil && p.conn != nil && !p.conn.mux.ended() {
		return p.conn, nil
	}
	hub := l.hub(to)
	if hub == nil || l.closed {
		return nil, nil
	}
	if p == nil {
		p = &peer{since: time.Now()}
		l.peers[to] = p
	}
	if p.splice == nil {
		done := make(chan struct{})
		p.splice = done
		l.tasks.Go(func() {
			l.splice(hub, to, func(err error) {
				l.mu.Lock()
				defer l.mu.Unlock()
				p.splice, p.spliced = nil, err
				close(done)
			})
		})
	}
	return nil, p.splice
}

// Addr is the address of a box: its origin in hexadecimal.
type Addr envelope.Hash

// Network implements net.Addr.
func (Addr) Network() string { return "fengqiao" }

func (a Addr) String() string { return fmt.Sprintf("%x", a[:]) }
