package cluster

import (
	"context"
	"net"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/cluster/internal/pki"
)

// Service answers a stream that another member opened. The line has proved who
// that is; whether it may ask is for the service to decide. The stream is closed
// when the service returns, and ctx ends when the member closes.
type Service func(ctx context.Context, from envelope.Hash, conn net.Conn)

// handleServices offers those of Config.Services.
func (m *Member) handleServices() {
	if m.config == nil {
		return
	}
	for name, serve := range m.config.Services {
		m.o.Link.Handle(name, func(from envelope.Hash, conn net.Conn) { serve(m.ctx, from, conn) })
	}
}

// Call opens a stream to a service of another box, over the line that exists,
// and closes it when talk returns or ctx ends.
func (m *Member) Call(ctx context.Context, box envelope.Hash, service string, talk func(net.Conn) error) error {
	conn, err := m.o.Link.Open(ctx, box, service)
	if err != nil {
		return err
	}
	defer conn.Close()
	defer context.AfterFunc(ctx, func() { _ = conn.Close() })() // talk then fails
	if err = talk(conn); err != nil && ctx.Err() != nil {
		return ctx.Err()
	}
	return err
}

// ErrNotServed says that the other box does not offer a service.
var ErrNotServed error = pki.NoService
