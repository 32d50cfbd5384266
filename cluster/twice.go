package cluster

import (
	"context"
	"net"
	"time"

	"github.com/fengqiao/fengqiao/cluster/envelope"
)

// Of two boxes with one key the second that calls is refused, and knows why. The
// first is told by whoever refused the other: it may be the one that has to go,
// and its people would not find out.

// serviceTwice says so by being opened: nothing is sent.
const serviceTwice = "twice"

func (m *Member) tellTwice(first envelope.Hash) {
	ctx, cancel := context.WithTimeout(m.ctx, askLimit)
	defer cancel()
	conn, err := m.link.Open(ctx, first, serviceTwice)
	if err != nil {
		m.log.Debug("a box that runs twice could not be told", "box", first, "err", err)
		return
	}
	_ = conn.Close() // opening the stream is the whole message
}

func (m *Member) hearTwice(envelope.Hash, net.Conn) {
	m.reach.Lock()
	defer m.reach.Unlock()
	m.copied = time.Now()
}
