// Package dial makes the outward connections of a box. It applies the address rule of each kind of peer and the
// certificates that an administrator pasted, and it refuses everything in a trial copy. Code whose library takes no
// dialler asks Refusal first; TestOnlyTheDiallerConnects lists those exceptions.
package dial

import (
	"context"
	"crypto/tls"
	"net"
	"net/http"
	"syscall"
	"time"

	"golang.org/x/net/proxy"

	"github.com/fengqiao/fengqiao/node/internal/lib/errs"
	"github.com/fengqiao/fengqiao/node/internal/lib/tlstrust"
)

// Dialer connects for one box. The zero value cannot be used, so a forgotten one never connects from a trial copy.
type Dialer struct{ isTrial func() bool }

// New returns the dialler of a box. isTrial is asked before each connection.
func New(isTrial func() bool) Dialer { return Dialer{isTrial} }

// WithoutBox returns a dialler for a program that has no box, and so is no trial copy.
func WithoutBox() Dialer { return New(func() bool { return false }) }

// Refusal returns errs.ErrTrial in a trial copy, and nil otherwise. Every other method asks it first.
// A caller needs it only if it would store something, such as an attempt or a server's address, before it connects.
func (d Dialer) Refusal() error {
	if d.isTrial() {
		return errs.ErrTrial
	}
	return nil
}

// Connect opens a connection to host:port.
func (d Dialer) Connect(ctx context.Context, r Rule, address string) (net.Conn, error) {
	if err := d.Refusal(); err != nil {
		return nil, err
	}
	ctx, cancel := context.WithTimeout(ctx, r.timeout)
	defer cancel()
	direct := &net.Dialer{Control: func(_, resolved string, _ syscall.RawConn) error { return r.check(resolved) }}
	switch {
	case r.udp:
		return direct.DialContext(ctx, "udp", address)
	case r.socks: // Every dialler of that package takes a context.
		return proxy.FromEnvironmentUsing(direct).(proxy.ContextDialer).DialContext(ctx, "tcp", address)
	}
	return direct.DialContext(ctx, "tcp", address)
}

// ConnectTLS connects to host:port and completes the handshake. The result is a *tls.Conn.
func (d Dialer) ConnectTLS(ctx context.Context, r Rule, address string, trust tlstrust.Pasted) (net.Conn, error) {
	host, _, err := net.SplitHostPort(address)
	if err != nil {
		return nil, err
	}
	ctx, cancel := context.WithTimeout(ctx, r.timeout)
	defer cancel()
	plain, err := d.Connect(ctx, r, address)
	if err != nil {
		return nil, err
	}
	secure := tls.Client(plain, trust.Config(host))
	if err := secure.HandshakeContext(ctx); err != nil {
		_ = plain.Close() // The handshake's error says what went wrong.
		return nil, err
	}
	return secure, nil
}

// Transport makes single HTTP requests. It uses no HTTP proxy.
func (d Dialer) Transport(r Rule, trust tlstrust.Pasted) http.RoundTripper {
	return &http.Transport{
		DisableKeepAlives: r.idle == 0, IdleConnTimeout: r.idle, MaxResponseHeaderBytes: r.maxHeader,
		DialContext: func(ctx context.Context, _, address string) (net.Conn, error) { return d.Connect(ctx, r, address) },
		DialTLSContext: func(ctx context.Context, _, address string) (net.Conn, error) {
			return d.ConnectTLS(ctx, r, address, trust)
		},
	}
}

// Client limits the time of each whole request. It follows no redirect, which would carry a secret elsewhere.
func (d Dialer) Client(r Rule, trust tlstrust.Pasted, limit time.Duration) *http.Client {
	return &http.Client{Transport: d.Transport(r, trust), Timeout: limit,
		CheckRedirect: func(*http.Request, []*http.Request) error { return http.ErrUseLastResponse }}
}

// ListenUDP opens a socket for a protocol that sends and receives on the same port, as SIP does.
func (d Dialer) ListenUDP(address string) (net.PacketConn, error) {
	if err := d.Refusal(); err != nil {
		return nil, err
	}
	return net.ListenPacket("udp", address)
}

// Func opens a connection to host:port.
type Func = func(ctx context.Context, address string) (net.Conn, error)

// County returns the way to the other boxes of the county. An embedding program may bring its own; nil means TCP.
func (d Dialer) County(own Func) Func {
	return func(ctx context.Context, address string) (net.Conn, error) {
		if own == nil {
			return d.Connect(ctx, county, address)
		}
		if err := d.Refusal(); err != nil {
			return nil, err
		}
		return own(ctx, address)
	}
}
