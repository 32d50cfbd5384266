package cluster

import (
	"context"
	"encoding/json"
	"errors"
	"io/fs"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"sync"
	"time"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/cluster/envelope/disk"
	"github.com/fengqiao/fengqiao/cluster/internal/link"
)

// What was last heard of each box outlasts a restart, so that a dead box does not look as if it had just gone.
// It is only shown. Nothing is decided by it, and a lost or damaged file costs only the memory.

const (
	lastHeardFile = "heard.json"
	// keepHeardEvery is how often the file is written while no line comes or goes.
	keepHeardEvery = 5 * time.Minute
	// redialWithin is how long a box may take to find this one after a start.
	redialWithin = time.Minute
)

// heardOf is what is remembered of one box.
type heardOf struct {
	Origin                 envelope.Hash
	Lost                   bool
	Since, Heard, Reported time.Time
	Expires                time.Time
	Offset                 time.Duration
	Vitals                 Vitals
}

// lastHeard is the memory of all boxes.
type lastHeard struct {
	mu    sync.Mutex
	began time.Time
	boxes map[envelope.Hash]heardOf
}

func (l *lastHeard) load(path string) error {
	l.mu.Lock()
	defer l.mu.Unlock()
	raw, err := os.ReadFile(path)
	if err != nil {
		return err
	}
	var list []heardOf
	if err := json.Unmarshal(raw, &list); err != nil {
		return err
	}
	for _, h := range list {
		l.boxes[h.Origin] = h
	}
	return nil
}

func (l *lastHeard) save(path string) error {
	l.mu.Lock()
	raw, err := json.Marshal(slices.Collect(maps.Values(l.boxes)))
	l.mu.Unlock()
	if err != nil {
		return err
	}
	return disk.WriteFile(path, raw)
}

// note takes in how a box stands, and reports whether that should be saved at once.
// A box that was in reach when this one stopped gets time to dial again.
func (l *lastHeard) note(line link.Status, told Told) (news bool) {
	l.mu.Lock()
	defer l.mu.Unlock()
	was, lost := l.boxes[line.Origin], line.Route == link.Lost
	h := was
	h.Origin = line.Origin
	if !told.At.IsZero() {
		h.Reported, h.Vitals = told.At, told.Vitals
	}
	if !line.Heard.IsZero() {
		h.Heard, h.Expires, h.Offset = line.Heard, line.Expires, line.Offset
	}
	if lost != h.Lost && (!lost || !line.Heard.IsZero() || time.Since(l.began) > redialWithin) {
		h.Lost, h.Since = lost, line.Since
	}
	l.boxes[line.Origin] = h
	return h.Lost != was.Lost || h.Reported.IsZero() != was.Reported.IsZero()
}

// recall fills in what was not heard since this box started.
func (l *lastHeard) recall(b *BoxStatus) {
	l.mu.Lock()
	defer l.mu.Unlock()
	h := l.boxes[b.Box.Origin()]
	if b.Vitals.At.IsZero() {
		b.Vitals = Told{h.Vitals, h.Reported}
	}
	if h.Lost && b.Line.Route == link.Lost && b.Line.Heard.IsZero() {
		b.Line.Since, b.Line.Heard, b.Line.Expires, b.Line.Offset = h.Since, h.Heard, h.Expires, h.Offset
	}
}

func (m *Member) loadHeard() {
	if err := m.lastHeard.load(filepath.Join(m.config.Dir, lastHeardFile)); err != nil && !errors.Is(err, fs.ErrNotExist) {
		m.log.Warn("what was last heard of the other boxes is forgotten", "err", err)
	}
}

// keepHeard keeps the memory current until the member closes.
func (m *Member) keepHeard(ctx context.Context) {
	if m.config == nil {
		return
	}
	path := filepath.Join(m.config.Dir, lastHeardFile)
	saved := time.Now()
	save := func() {
		saved = time.Now()
		if err := m.lastHeard.save(path); err != nil {
			m.log.Warn("what was last heard of the other boxes is not saved", "err", err)
		}
	}
	defer save()
	for tick := time.Tick(time.Second); ; {
		select {
		case <-tick:
		case <-ctx.Done():
		}
		lines, due := m.link.Peers(), time.Since(saved) >= keepHeardEvery
		if ctx.Err() != nil {
			return // A line that this box closes says nothing of the other one.
		}
		for _, line := range lines {
			due = m.lastHeard.note(line, m.vitals.of(line.Origin)) || due
		}
		if due {
			save()
		}
	}
}
