package link

import (
	"context"
	"crypto/tls"
	"errors"
	"math/rand/v2"
	"net"
	"slices"
	"strings"
	"time"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/cluster/internal/pki"
)

const (
	// A line that is back is found within five seconds; one that is down costs
	// a few packets in that time.
	dialTime    = 5 * time.Second
	firstPause  = 500 * time.Millisecond
	maxPause    = 3 * time.Second
	refusedRest = 30 * time.Second // whoever refuses in words goes on doing so
	steady      = 2 * time.Second  // a connection that held so long starts the pauses anew
	watchEach   = 5 * time.Second
	renewEach   = 30 * time.Second // between attempts
	renewRest   = 24 * time.Hour   // after one that succeeded: a clock that is ahead never sees a fresh certificate
)

// target is somebody whom this box dials.
type target struct {
	origin    envelope.Hash
	addresses []string
	stop      context.CancelFunc
	failed    error // of the last attempt
}

// Nudge tries all lines that are down at once: after a change of the
// network, or because somebody asks.
func (l *Link) Nudge() {
	l.mu.Lock()
	defer l.mu.Unlock()
	close(l.nudged)
	l.nudged = make(chan struct{})
}

func (l *Link) nudge() <-chan struct{} {
	l.mu.Lock()
	defer l.mu.Unlock()
	return l.nudged
}

// systemNetwork lists the addresses of the machine.
func systemNetwork() string {
	addresses, err := net.InterfaceAddrs()
	if err != nil {
		return err.Error()
	}
	names := make([]string, len(addresses))
	for i, a := range addresses {
		names[i] = a.String()
	}
	slices.Sort(names)
	return strings.Join(names, " ")
}

// watch follows targets and network.
func (l *Link) watch() {
	network := l.o.Network()
	tick := time.NewTicker(watchEach)
	defer tick.Stop()
	for {
		l.retarget()
		select {
		case <-tick.C:
		case <-l.nudge():
		case <-l.ctx.Done():
			return
		}
		if now := l.o.Network(); now != network {
			network = now
			l.o.Log.Info("the network changed; lines are tried again")
			l.probeAll()
			l.Nudge()
		}
	}
}

// probeAll finds lines that died with the old network.
func (l *Link) probeAll() {
	l.mu.Lock()
	defer l.mu.Unlock()
	for c := range l.all {
		l.tasks.Go(func() { c.probe(l.ctx) })
	}
}

// retarget dials whom it should and nobody else.
func (l *Link) retarget() {
	now := map[envelope.Hash][]string{}
	var hubs []envelope.Hash
	for _, t := range l.o.Targets() {
		if t.Hub {
			hubs = append(hubs, t.Origin)
		}
		if len(t.Addresses) > 0 && t.Origin != l.self {
			now[t.Origin] = t.Addresses
		}
	}
	l.mu.Lock()
	defer l.mu.Unlock()
	l.hubs = hubs
	for origin, t := range l.targets {
		if !slices.Equal(t.addresses, now[origin]) {
			t.stop()
			delete(l.targets, origin)
		}
	}
	for origin, addresses := range now {
		if l.targets[origin] == nil && !l.closed {
			ctx, cancel := context.WithCancel(l.ctx)
			t := &target{origin: origin, addresses: slices.Clone(addresses), stop: cancel}
			l.targets[origin] = t
			l.tasks.Go(func() { l.dialAlways(ctx, t) })
		}
	}
}

// dialAlways keeps a direct connection to t: it dials with pauses that
// double and vary, and waits while one stands, whoever dialled it.
func (l *Link) dialAlways(ctx context.Context, t *target) {
	defer t.stop()
	pause := firstPause
	for ctx.Err() == nil {
		nudged := l.nudge()
		if c := l.direct(t.origin); c != nil {
			select {
			case <-c.mux.done:
			case <-ctx.Done():
			}
			continue
		}
		held, err := l.dialOnce(ctx, t)
		if held > steady {
			pause = firstPause
			continue
		}
		l.dialFailed(t, err)
		longest := maxPause
		if _, refused := errors.AsType[pki.Reason](err); refused {
			longest = refusedRest
		}
		select {
		case <-time.After(pause/2 + rand.N(pause/2)):
			pause = min(2*pause, longest)
		case <-nudged:
			pause = firstPause
		case <-ctx.Done():
		}
	}
}

// direct is the connection to a box that does not go through a hub.
func (l *Link) direct(origin envelope.Hash) *connection {
	l.mu.Lock()
	defer l.mu.Unlock()
	if p := l.peers[origin]; p != nil && p.conn != nil && !p.conn.hub {
		return p.conn
	}
	return nil
}

// dialFailed keeps why; a certificate that others call expired is renewed
// even when the own clock sees nothing wrong.
func (l *Link) dialFailed(t *target, err error) {
	if errors.Is(err, pki.Expired) {
		select {
		case l.expired <- struct{}{}:
		default:
		}
	}
	l.mu.Lock()
	t.failed = err
	l.mu.Unlock()
	if err != nil {
		l.o.Log.Debug("a line could not be opened", "peer", t.origin, "error", err)
	}
}

// dialOnce tries the addresses in turn and serves the first that answers;
// it gives how long that held.
func (l *Link) dialOnce(ctx context.Context, t *target) (held time.Duration, err error) {
	var failed []error
	for _, address := range t.addresses {
		c, err := l.dialAndGreet(ctx, address, t.origin)
		if err == nil {
			start := time.Now()
			l.run(c, func(e error) { err = e })
			return time.Since(start), err
		}
		failed = append(failed, err)
	}
	return 0, errors.Join(failed...)
}

func (l *Link) dialAndGreet(ctx context.Context, address string, to envelope.Hash) (*connection, error) {
	conn, err := l.dialAddress(ctx, address)
	if err != nil {
		return nil, err
	}
	return l.greeted(ctx, conn, to, false)
}

func (l *Link) dialAddress(ctx context.Context, address string) (net.Conn, error) {
	if err := l.holds(); err != nil {
		return nil, err
	}
	ctx, cancel := context.WithTimeout(ctx, dialTime)
	defer cancel()
	conn, err := l.o.Dial(ctx, address)
	if err != nil {
		return nil, err
	}
	if err := tune(conn); err != nil {
		return nil, errors.Join(err, conn.Close())
	}
	return conn, nil
}

// greeted greets over a connection that this side opened.
func (l *Link) greeted(ctx context.Context, conn net.Conn, to envelope.Hash, hub bool) (*connection, error) {
	defer context.AfterFunc(ctx, func() { conn.Close() })()
	raw := &meter{Conn: conn}
	t, m, err := l.host.dial(raw, to)
	if err != nil {
		conn.Close()
		return nil, err
	}
	return l.connection(t, raw, m, true, hub), nil
}

// listen serves whoever dials.
func (l *Link) listen() {
	for {
		conn, err := l.o.Listener.Accept()
		if l.ctx.Err() != nil {
			if err == nil {
				conn.Close()
			}
			return
		}
		if err != nil {
			l.o.Log.Warn("cannot accept connections", "error", err)
			select {
			case <-time.After(time.Second):
				continue
			case <-l.ctx.Done():
				return
			}
		}
		if l.holds() != nil || tune(conn) != nil || !l.enter() {
			conn.Close()
			continue
		}
		l.tasks.Go(func() { l.greet(conn, false) })
	}
}

// enter counts who greets, so that strangers cannot fill the memory.
func (l *Link) enter() bool {
	l.mu.Lock()
	defer l.mu.Unlock()
	if l.incoming >= greetingsAtOnce {
		return false
	}
	l.incoming++
	return true
}

func (l *Link) leave() {
	l.mu.Lock()
	defer l.mu.Unlock()
	l.incoming--
}

// greet answers a connection that came in, directly or through a hub, by
// the protocol that it asks for.
func (l *Link) greet(conn net.Conn, hub bool) {
	raw := &meter{Conn: conn}
	c, err := l.greeting(raw, hub)
	if !hub {
		l.leave()
	}
	if err != nil {
		conn.Close()
		l.o.Log.Info("a connection was not taken", "remote", conn.RemoteAddr().String(), "error", err)
		return
	}
	if c != nil {
		l.run(c, func(err error) {
			if err != nil {
				l.o.Log.Info("a connection was not taken", "peer", c.peer.Origin, "error", err)
			}
		})
	}
}

// greeting is nil without an error when the desk served the connection.
func (l *Link) greeting(raw *meter, hub bool) (*connection, error) {
	defer context.AfterFunc(l.ctx, func() { raw.Conn.Close() })()
	if err := raw.SetDeadline(time.Now().Add(greetingTime + probeTime)); err != nil {
		return nil, err
	}
	t := tls.Server(raw, l.serverConfig(hub))
	if err := t.Handshake(); err != nil {
		return nil, refusedByAlert(err)
	}
	if t.ConnectionState().NegotiatedProtocol != Protocol {
		l.o.Desk.Serve(l.ctx, t)
		return nil, nil
	}
	m, err := l.host.listen(t)
	if err != nil {
		return nil, err
	}
	return l.connection(t, raw, m, false, hub), nil
}

// serverConfig picks by the protocol that the dialler asks for.
func (l *Link) serverConfig(hub bool) *tls.Config {
	return &tls.Config{MinVersion: tls.VersionTLS13, GetConfigForClient: func(hello *tls.ClientHelloInfo) (*tls.Config, error) {
		for _, protocol := range []string{pki.JoinProtocol, pki.RenewProtocol, pki.LevelProtocol} {
			if slices.Contains(hello.SupportedProtos, protocol) && l.o.Desk != nil && !hub {
				return l.o.Desk.Config(protocol, l.o.Credential), nil
			}
		}
		return l.host.serverConfig(), nil
	}}
}

// renew keeps the box's certificate young. The county's box gives itself
// one, others ask the hub, over a connection that an expired certificate
// may open.
func (l *Link) renew() {
	pause := time.Duration(0)
	for {
		asked := false
		select {
		case <-time.After(pause):
		case <-l.expired:
			asked = true
		case <-l.ctx.Done():
			return
		}
		pause = renewEach
		if !asked && !l.o.Credential.Own().Due(l.o.Clock.At()) {
			continue
		}
		err := l.renewOnce()
		if err != nil {
			l.o.Log.Warn("the certificate could not be renewed", "error", err)
			continue
		}
		l.o.Log.Info("the certificate was renewed", "expires", l.o.Credential.Own().Expires)
		pause = renewRest
		l.Nudge()
	}
}

func (l *Link) renewOnce() error {
	if l.o.Desk != nil {
		return l.o.Desk.RenewOwn(l.o.Credential)
	}
	var failed []error
	for _, t := range l.o.Targets() {
		for _, address := range t.Addresses {
			if !t.Hub {
				continue
			}
			conn, err := l.dialAddress(l.ctx, address)
			if err == nil {
				_, err = pki.Renew(l.ctx, conn, l.o.Credential, l.o.Admit)
			}
			if err == nil {
				return nil
			}
			failed = append(failed, err)
		}
	}
	return errors.Join(append(failed, pki.NoRoute)...)
}
