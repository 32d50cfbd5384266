package link

import (
	"errors"
	"maps"
	"slices"

	"github.com/fengqiao/fengqiao/cluster/internal/pki"
)

// ErrHeld means that this box keeps off its lines.
var ErrHeld = errors.New("link: the lines are held")

// Hold takes the box off all its lines, or lets it back: what stands ends,
// nobody is dialled, and whoever dials is not let in. To everything else in
// the box that is an outage like any other.
func (l *Link) Hold(on bool) {
	l.mu.Lock()
	l.held = on
	conns := slices.Collect(maps.Keys(l.all))
	l.mu.Unlock()
	if !on {
		l.Nudge()
		return
	}
	for _, c := range conns {
		c.mux.bye(pki.Unavailable)
	}
}

// holds is ErrHeld while the lines are held.
func (l *Link) holds() error {
	l.mu.Lock()
	defer l.mu.Unlock()
	if l.held {
		return ErrHeld
	}
	return nil
}
