package link

import (
	"bytes"
	"errors"
	"slices"
	"time"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/cluster/internal/pki"
)

// Route is how a box is reached.
type Route string

// The routes.
const (
	Direct       Route = "direct"
	ThroughHub   Route = "hub"  // connected through it, or at any time that it is needed
	NoneByDesign Route = "none" // nobody dials and no hub carries: not a fault
	Lost         Route = "lost"
)

// Status is what this box knows of its way to another. Where there is no
// connection, the figures are those of the last one.
type Status struct {
	Origin       envelope.Hash
	Organisation string // by its certificate
	Route        Route
	Since        time.Time // of this route, by this box's clock
	Heard        time.Time // the last that came; zero when nothing ever did
	Dialled      bool      // by this box
	RTT          time.Duration
	In, Out      uint64        // bytes on the wire, TLS included, of this connection
	Expires      time.Time     // of the peer's certificate
	Offset       time.Duration // of the peer's clock against ours when it connected
	Hello        Hello
	Err          error // why there is no way, as far as known
	// Twin is when another box with the peer's key was refused last, since the
	// peer is connected; zero when none ever was.
	Twin time.Time
}

// SecondInstance reports whether the peer refuses this box because another one
// with its key is connected there.
func (s Status) SecondInstance() bool {
	r, refused := errors.AsType[refusal](s.Err)
	return s.Route == Lost && refused && r.Reason == pki.SecondInstance
}

// Peers tells of all targets and whoever else is connected, by origin.
func (l *Link) Peers() []Status {
	targets := map[envelope.Hash]Target{}
	for _, t := range l.o.Targets() {
		if t.Origin != l.self {
			targets[t.Origin] = t
		}
	}
	l.mu.Lock()
	defer l.mu.Unlock()
	var all []Status
	for origin, t := range targets {
		all = append(all, l.status(origin, t, targets))
	}
	for origin, p := range l.peers {
		if _, listed := targets[origin]; !listed && p.conn != nil {
			all = append(all, l.status(origin, Target{}, targets))
		}
	}
	slices.SortFunc(all, func(a, b Status) int { return bytes.Compare(a.Origin[:], b.Origin[:]) })
	return all
}

func (l *Link) status(origin envelope.Hash, t Target, targets map[envelope.Hash]Target) Status {
	p := l.peers[origin]
	if p != nil && p.conn != nil {
		s := p.conn.status()
		s.Route, s.Since, s.Twin = Direct, p.since, p.twin
		switch {
		case p.conn.silent():
			s.Route, s.Since, s.Err = Lost, s.Heard, errSilent
		case p.conn.hub:
			s.Route = ThroughHub
		}
		return s
	}
	s := Status{Origin: origin, Since: l.born}
	if p != nil {
		s = p.last
		s.Origin, s.Since, s.Err = origin, p.since, p.reason
	}
	switch {
	case l.hub(origin) != nil && (p == nil || p.spliced == nil):
		s.Route, s.Err = ThroughHub, nil
	case len(t.Addresses) == 0 && l.o.Listener == nil && !anyHub(targets):
		s.Route = NoneByDesign
	default:
		s.Route = Lost
		if d := l.targets[origin]; d != nil && d.failed != nil {
			s.Err = d.failed
		} else if p != nil && p.spliced != nil {
			s.Err = p.spliced
		}
	}
	return s
}

func anyHub(targets map[envelope.Hash]Target) bool {
	for _, t := range targets {
		if t.Hub {
			return true
		}
	}
	return false
}
