package cluster

import (
	"context"
	"net"
	"sync"
	"time"
)

// pipes join members without sockets, so that a test can run in virtual time.
type pipes struct{ listeners sync.Map }

// lineDelay is how long bytes are under way. Without it, clients that never rest would keep virtual time from passing.
const lineDelay = 5 * time.Millisecond

type pipeListener struct {
	conns chan net.Conn
	done  <-chan struct{}
	stop  func()
}

func (p *pipes) listen(address string) (net.Listener, error) {
	open, stop := context.WithCancel(context.Background())
	l := &pipeListener{conns: make(chan net.Conn), done: open.Done(), stop: stop}
	p.listeners.Store(address, l)
	return l, nil
}

func (l *pipeListener) Addr() net.Addr { return &net.TCPAddr{} }
func (l *pipeListener) Close() error   { l.stop(); return nil }

func (l *pipeListener) Accept() (net.Conn, error) {
	select {
	case conn := <-l.conns:
		return conn, nil
	case <-l.done:
		return nil, net.ErrClosed
	}
}

func (p *pipes) dial(ctx context.Context, address string) (net.Conn, error) {
	found, ok := p.listeners.Load(address)
	if !ok {
		return nil, net.ErrClosed
	}
	l := found.(*pipeListener)
	near, nearWire := net.Pipe()
	far, farWire := net.Pipe()
	select {
	case l.conns <- far:
		go carry(nearWire, farWire)
		go carry(farWire, nearWire)
		return near, nil
	case <-l.done:
		return nil, net.ErrClosed
	case <-ctx.Done():
		return nil, ctx.Err()
	}
}

// carry delays one direction of a line. As with a socket, a writer does not wait for the reader.
func carry(from, to net.Conn) {
	type parcel struct {
		data []byte
		due  time.Time
	}
	flying := make(chan parcel, 4096)
	defer close(flying)
	go func() {
		defer to.Close()
		for p := range flying {
			time.Sleep(time.Until(p.due))
			if _, err := to.Write(p.data); err != nil {
				from.Close()
			}
		}
	}()
	for {
		data := make([]byte, 4096)
		n, err := from.Read(data)
		if err != nil {
			return
		}
		flying <- parcel{data[:n], time.Now().Add(lineDelay)}
	}
}
