package link

import (
	"context"
	"encoding/hex"
	"fmt"
	"net"
	"sync"
	"time"

	"github.com/fengqiao/fengqiao/cluster/envelope"
)

const raftService = "raft"

// StreamLayer is the engine's transport: a listener, and a Dial whose
// address is the peer's origin in hexadecimal. A is the engine's type of
// address, which this package need not know.
type StreamLayer[A ~string] struct {
	link *Link
	in   chan net.Conn
	done chan struct{}
	once sync.Once
}

// Raft gives the stream layer of a link; there is one.
func Raft[A ~string](l *Link) *StreamLayer[A] {
	s := &StreamLayer[A]{link: l, in: make(chan net.Conn), done: make(chan struct{})}
	l.Handle(raftService, s.handle)
	return s
}

// handle hands a stream over and stays with it: it is closed when handle
// returns, and the engine closes it itself.
func (s *StreamLayer[A]) handle(_ envelope.Hash, conn net.Conn) {
	held := &heldConn{Conn: conn, closed: make(chan struct{})}
	select {
	case s.in <- held:
	case <-s.done:
		return
	case <-s.link.ctx.Done():
		return
	}
	select {
	case <-held.closed:
	case <-conn.(*Stream).m.done:
	}
}

type heldConn struct {
	net.Conn
	closed chan struct{}
	once   sync.Once
}

func (h *heldConn) Close() error {
	h.once.Do(func() { close(h.closed) })
	return h.Conn.Close()
}

// Accept implements net.Listener.
func (s *StreamLayer[A]) Accept() (net.Conn, error) {
	select {
	case c := <-s.in:
		return c, nil
	case <-s.done:
		return nil, net.ErrClosed
	case <-s.link.ctx.Done():
		return nil, net.ErrClosed
	}
}

// Close implements net.Listener. The link stays.
func (s *StreamLayer[A]) Close() error {
	s.once.Do(func() { close(s.done) })
	return nil
}

// Addr implements net.Listener: this box's origin.
func (s *StreamLayer[A]) Addr() net.Addr { return Addr(s.link.self) }

// Dial opens a stream to the engine of a box.
func (s *StreamLayer[A]) Dial(address A, timeout time.Duration) (net.Conn, error) {
	b, err := hex.DecodeString(string(address))
	if err != nil || len(b) != len(envelope.Hash{}) {
		return nil, fmt.Errorf("link: %q is not the origin of a box", address)
	}
	ctx := s.link.ctx
	if timeout > 0 {
		var cancel context.CancelFunc
		ctx, cancel = context.WithTimeout(ctx, timeout)
		defer cancel()
	}
	return s.link.Open(ctx, envelope.Hash(b), raftService)
}
