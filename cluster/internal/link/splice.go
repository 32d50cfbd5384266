package link

import (
	"context"
	"encoding/hex"
	"io"
	"strings"
	"sync"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/cluster/internal/pki"
)

// Services by which a hub carries a connection between two boxes that
// cannot reach each other; the other box's origin in hexadecimal follows.
// The two speak TLS inside, so the hub can neither read nor write as one of
// them.
const (
	spliceService  = "splice/"  // to the hub: whom to reach
	splicedService = "spliced/" // by the hub: who wants to
)

func spliceTarget(service, prefix string) (h envelope.Hash, ok bool) {
	text, ok := strings.CutPrefix(service, prefix)
	if !ok {
		return h, false
	}
	b, err := hex.DecodeString(text)
	if err != nil || len(b) != len(h) {
		return h, false
	}
	return envelope.Hash(b), true
}

// hub is the connection over which a box can be reached that is not
// connected itself; nil when there is none. l.mu is held.
func (l *Link) hub(to envelope.Hash) *connection {
	for _, h := range l.hubs {
		if p := l.peers[h]; h != to && p != nil && p.conn != nil && !p.conn.hub && !p.conn.mux.ended() {
			return p.conn
		}
	}
	return nil
}

// splice opens a connection through the hub and serves it; added is told
// whether it came to stand.
func (l *Link) splice(hub *connection, to envelope.Hash, added func(error)) {
	c, err := l.throughHub(hub, to)
	if err != nil {
		added(err)
		return
	}
	l.run(c, added)
}

func (l *Link) throughHub(hub *connection, to envelope.Hash) (*connection, error) {
	s, err := hub.open(l.self, spliceService+Addr(to).String())
	if err != nil {
		return nil, err
	}
	ctx, cancel := context.WithTimeout(l.ctx, greetingTime)
	defer cancel()
	return l.greeted(ctx, s, to, true)
}

// forward carries a stream on to a box that is connected here.
func (l *Link) forward(from *connection, s *Stream, to envelope.Hash) {
	if !l.o.Forward {
		s.refuse(pki.NoService)
		return
	}
	if !l.carry() {
		s.refuse(pki.TooMany)
		return
	}
	defer l.uncarry()
	c := l.direct(to)
	if c == nil {
		s.refuse(pki.NoRoute)
		return
	}
	out, err := c.open(l.self, splicedService+Addr(from.peer.Origin).String())
	if err != nil {
		s.refuse(pki.NoRoute)
		return
	}
	var both sync.WaitGroup
	both.Go(func() { pour(out, s) })
	pour(s, out)
	both.Wait()
	s.Close()
	out.Close()
}

// pour copies until the end and passes that on; a failure ends both
// directions.
func pour(to, from *Stream) {
	if _, err := io.Copy(to, from); err != nil {
		from.refuse(pki.NoRoute)
		to.refuse(pki.NoRoute)
		return
	}
	to.CloseWrite()
}

func (l *Link) carry() bool {
	l.mu.Lock()
	defer l.mu.Unlock()
	if l.splices >= splicesAtOnce {
		return false
	}
	l.splices++
	return true
}

func (l *Link) uncarry() {
	l.mu.Lock()
	defer l.mu.Unlock()
	l.splices--
}
