package link

import (
	"bytes"
	"context"
	"crypto/tls"
	"errors"
	"net"
	"sync/atomic"
	"time"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/cluster/internal/pki"
)

const (
	// pingEach keeps the line open in every router that forgets after half
	// a minute, and costs less than a megabyte a day.
	pingEach = 25 * time.Second
	pongTime = 20 * time.Second
	// hush is when a line on which somebody spoke is asked whether it lives,
	// and how long it may take to answer before it is called silent: the
	// engine speaks every two seconds.
	hush = 3 * time.Second
	// spliceIdle ends a connection through the hub that carries nothing:
	// 435 pairs of townships would ping all day.
	spliceIdle = 2 * time.Minute
	spareIdle  = 10 * time.Second
)

var errSilent = errors.New("link: the other side does not answer")

// connection is one that stands.
type connection struct {
	met
	mux     *mux
	meter   *meter
	dialled bool
	hub     bool // spliced through a hub
	since   time.Time
	own     []byte // certificate of this side
	rtt     atomic.Int64
	asked   atomic.Pointer[time.Time] // when the ping went that is not answered yet
	spare   atomic.Bool               // its streams live on, new ones take another
}

// meter counts what goes over a connection, TLS included.
type meter struct {
	net.Conn
	in, out atomic.Uint64
}

func (m *meter) Read(b []byte) (int, error) {
	n, err := m.Conn.Read(b)
	m.in.Add(uint64(n))
	return n, err
}

func (m *meter) Write(b []byte) (int, error) {
	n, err := m.Conn.Write(b)
	m.out.Add(uint64(n))
	return n, err
}

func (l *Link) connection(t *tls.Conn, raw *meter, m met, dialled, hub bool) *connection {
	c := &connection{met: m, meter: raw, dialled: dialled, hub: hub, since: time.Now(), own: l.o.Credential.Own().DER}
	c.rtt.Store(int64(m.trip))
	c.mux = newMux(t, dialled, m.trip, func(s *Stream) { l.accept(c, s) })
	return c
}

// replaces reports whether a new connection between the same two instances
// takes the place of an old one. Both sides must come to the same answer:
// direct before spliced, then the newer of one dialler, then the one that
// the lesser origin dialled.
func (c *connection) replaces(old *connection, self envelope.Hash) bool {
	if c.hub != old.hub {
		return old.hub
	}
	if c.dialled == old.dialled {
		return true
	}
	lesser := bytes.Compare(self[:], c.peer.Origin[:]) < 0
	return c.dialled == lesser
}

// open begins a stream.
func (c *connection) open(self envelope.Hash, service string) (*Stream, error) {
	s, err := c.mux.open(service)
	if err != nil {
		return nil, err
	}
	s.local, s.peer = Addr(self), Addr(c.peer.Origin)
	return s, nil
}

// probe asks whether the other side lives, and ends the connection when it
// does not.
func (c *connection) probe(ctx context.Context) bool { return c.pinged(ctx, probeTime) }

func (c *connection) pinged(ctx context.Context, limit time.Duration) bool {
	ctx, cancel := context.WithTimeout(ctx, limit)
	defer cancel()
	now := time.Now()
	c.asked.Store(&now)
	rtt, err := c.mux.ping(ctx)
	c.asked.Store(nil)
	if err != nil {
		c.mux.fail(errSilent)
		return false
	}
	c.rtt.Store(int64(rtt))
	return true
}

// keep pings until the connection ends: because the other side is silent,
// because this side has another certificate to show, or because nobody
// needs it.
func (c *connection) keep(ctx context.Context, cred *pki.Credential) {
	for pinged := time.Now(); ; pinged = time.Now() {
		if !c.await(pinged.Add(pingEach)) {
			return
		}
		if !c.pinged(ctx, pongTime) {
			return
		}
		if !bytes.Equal(c.own, cred.Own().DER) || c.hub && c.mux.idle() > spliceIdle || c.spare.Load() && c.mux.idle() > spareIdle {
			c.mux.bye(0)
			return
		}
	}
}

// await returns when it is time to ping: at the latest at due, earlier when
// somebody spoke and fell silent. It is false when the connection ended.
func (c *connection) await(due time.Time) bool {
	for {
		rest := time.Until(due)
		silent, in := c.mux.fellSilent(hush)
		if silent || rest <= 0 {
			return true
		}
		if in > 0 {
			rest = min(rest, in)
		}
		select {
		case <-c.mux.done:
			return false
		case <-c.mux.speech:
		case <-time.After(rest):
		}
	}
}

// silent reports whether the other side should have answered by now: nothing
// came since it was asked, and the kernel hears nothing either. The
// connection stays for a while; the line may come back.
func (c *connection) silent() bool {
	asked := c.asked.Load()
	return asked != nil && time.Since(*asked) > hush && c.mux.lastHeard().Before(*asked) && !acknowledged(c.meter.Conn, hush)
}

func (c *connection) status() Status {
	return Status{Origin: c.peer.Origin, RTT: time.Duration(c.rtt.Load()), In: c.meter.in.Load(), Out: c.meter.out.Load(),
		Expires: c.peer.Expires, Organisation: c.peer.Organisation, Offset: c.offset, Hello: c.hello, Dialled: c.dialled,
		Since: c.since, Heard: c.mux.lastHeard()}
}
