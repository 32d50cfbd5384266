package link

import (
	"crypto/tls"
	"errors"
	"fmt"
	"net"
	"time"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/cluster/internal/pki"
)

// Protocol is the link's name in the TLS handshake (ALPN).
const Protocol = "fengqiao-link/1"

// Hello is what boxes tell one another when they connect.
type Hello struct {
	_          struct{} `cbor:",toarray"`
	Cluster    [16]byte
	Generation uint32
	Build      string
	Level      uint16 // in force
	MaxLevel   uint16 // that this build can apply
	Applied    uint64
	Promises   []byte // what others promised to its engine; opaque here
	Recovery   []byte // by what the generation began; opaque here, none for the first
}

const (
	maxBuild    = 128
	maxPromises = 64 << 10
	maxHello    = maxPromises + maxRecovery + 1<<10

	maxRecovery = 2 << 10

	greetingFormat = 1
	greetingTime   = 15 * time.Second
)

func (h Hello) check() error {
	if len(h.Build) > maxBuild || len(h.Promises) > maxPromises || len(h.Recovery) > maxRecovery {
		return pki.Malformed
	}
	return nil
}

// greeting is each of the three messages with which a connection begins:
// the dialler's hello, the listener's, and the dialler's word that it
// stands. Any of them may refuse instead. Times are Unix microseconds by
// the sender's clock; from four of them the dialler knows offset and round
// trip (RFC 5905, 8) and tells the listener.
type greeting struct {
	_        struct{} `cbor:",toarray"`
	Format   uint8
	Reason   pki.Reason
	Hello    Hello
	Instance [16]byte // random for each start of the program
	Received int64    // when the message before came
	Sent     int64
	Offset   int64 // of the listener's clock against the dialler's, microseconds
	Trip     int64 // microseconds
}

// met is what a connection knows when it stands.
type met struct {
	peer     pki.Peer
	hello    Hello
	instance [16]byte
	offset   time.Duration // of the peer's clock against ours
	trip     time.Duration
}

// host is who greets: the local side of every connection.
type host struct {
	verifier *pki.Verifier
	cred     *pki.Credential
	instance [16]byte
	hello    func() Hello
	now      func() time.Time // the box's clock, right or wrong
	// admit judges what the greeting tells, beside the certificate; it may
	// ask an older connection whether it lives.
	admit func(m met) error
}

func (h *host) stamp(g greeting) greeting {
	g.Format, g.Sent = greetingFormat, h.now().UnixMicro()
	return g
}

// serverConfig is for one connection that comes in; the certificate's
// authority is asked here, the rest in words.
func (h *host) serverConfig() *tls.Config {
	c := h.tlsConfig()
	c.ClientAuth = tls.RequireAnyClientCert
	return c
}

func (h *host) tlsConfig() *tls.Config {
	return &tls.Config{MinVersion: tls.VersionTLS13, NextProtos: []string{Protocol}, SessionTicketsDisabled: true,
		Certificates: []tls.Certificate{*h.cred.TLS()}, InsecureSkipVerify: true,
		VerifyConnection: func(s tls.ConnectionState) error {
			if len(s.PeerCertificates) == 0 || s.NegotiatedProtocol != Protocol {
				return pki.Malformed
			}
			_, err := h.verifier.Root.Read(s.PeerCertificates[0].Raw)
			return err
		}}
}

// errOtherBox means that the address leads to another member.
var errOtherBox = errors.New("link: another box answers at this address")

// dial greets over a connection that this side opened; want is zero when
// any member will do.
func (h *host) dial(conn net.Conn, want envelope.Hash) (*tls.Conn, met, error) {
	t := tls.Client(conn, h.tlsConfig())
	m, err := h.dialled(t, want)
	if err != nil {
		t.Close()
		return nil, met{}, refusedByAlert(err)
	}
	return t, m, t.SetDeadline(time.Time{})
}

func (h *host) dialled(t *tls.Conn, want envelope.Hash) (m met, err error) {
	if err = errors.Join(t.SetDeadline(time.Now().Add(greetingTime)), t.Handshake()); err != nil {
		return m, err
	}
	if m.peer, err = h.check(t); err != nil {
		return m, h.refuse(t, err)
	}
	if want != (envelope.Hash{}) && m.peer.Origin != want {
		return m, errOtherBox
	}
	first := h.stamp(greeting{Hello: h.hello(), Instance: h.instance})
	if err := pki.Send(t, first); err != nil {
		return m, err
	}
	second, err := receiveGreeting(t)
	if err != nil {
		return m, err
	}
	m.hello, m.instance = second.Hello, second.Instance
	m.offset, m.trip = offsetOf(first.Sent, second.Received, second.Sent, h.now().UnixMicro())
	if err := h.judge(m); err != nil {
		return m, h.refuse(t, err)
	}
	return m, pki.Send(t, h.stamp(greeting{Instance: h.instance, Offset: m.offset.Microseconds(), Trip: m.trip.Microseconds()}))
}

// offsetOf gives how far the other clock is ahead and how long a round trip
// takes: a message left here, came and left there, and came here.
func offsetOf(left, came, returned, back int64) (offset, trip time.Duration) {
	return micros(((came - left) + (returned - back)) / 2), max(0, micros((back-left)-(returned-came)))
}

func micros(n int64) time.Duration {
	const most = int64(1<<63-1) / int64(time.Microsecond)
	return time.Duration(min(max(n, -most), most)) * time.Microsecond
}

// listen greets over a connection that came in and whose TLS handshake is
// done.
func (h *host) listen(t *tls.Conn) (m met, err error) {
	if m.peer, err = h.check(t); err != nil {
		return m, h.refuse(t, err)
	}
	first, err := receiveGreeting(t)
	if err != nil {
		return m, err
	}
	received := h.now().UnixMicro()
	m.hello, m.instance = first.Hello, first.Instance
	if err := h.judge(m); err != nil {
		return m, h.refuse(t, err)
	}
	if err := pki.Send(t, h.stamp(greeting{Hello: h.hello(), Instance: h.instance, Received: received})); err != nil {
		return m, err
	}
	third, err := receiveGreeting(t)
	if err != nil {
		return m, err
	}
	m.offset, m.trip = -micros(third.Offset), max(0, micros(third.Trip))
	return m, t.SetDeadline(time.Time{})
}

func (h *host) check(t *tls.Conn) (pki.Peer, error) {
	p, err := h.verifier.Check(t.ConnectionState().PeerCertificates[0].Raw)
	if err == nil && p.Origin == h.cred.Own().Origin {
		err = pki.Self
	}
	return p, err
}

// judge asks for one county before it asks the rest.
func (h *host) judge(m met) error {
	if m.hello.Cluster != h.verifier.Root.Cluster() {
		return pki.OtherCounty
	}
	return h.admit(m)
}

// refuse tells the other side why, and gives the reason back.
func (h *host) refuse(t *tls.Conn, err error) error {
	if pki.Send(t, h.stamp(greeting{Reason: reasonOf(err)})) == nil {
		// What the dialler sent and nobody read would else reset the
		// connection before it can read this.
		t.CloseWrite()
		t.SetReadDeadline(time.Now().Add(flushTime))
		receiveGreeting(t)
	}
	return err
}

// refusal is a reason that came from the other side.
type refusal struct{ pki.Reason }

func (r refusal) Error() string { return "link: refused by the other side: " + r.Reason.Error() }
func (r refusal) Unwrap() error { return r.Reason }

func receiveGreeting(t *tls.Conn) (greeting, error) {
	var g greeting
	if err := pki.Receive(t, &g, maxHello); err != nil {
		return g, err
	}
	return g, g.check()
}

func (g greeting) check() error {
	if g.Reason != 0 {
		return refusal{g.Reason}
	}
	if g.Format != greetingFormat {
		return pki.OtherVersion
	}
	return g.Hello.check()
}

// refusedByAlert gives the alert of a side that does not know our authority
// its reason.
func refusedByAlert(err error) error {
	if op, ok := errors.AsType[*net.OpError](err); ok && op.Op == "remote error" {
		return fmt.Errorf("%w: %w", refusal{pki.OtherCounty}, err)
	}
	return err
}
