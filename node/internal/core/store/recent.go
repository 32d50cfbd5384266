package store

import (
	"sync"
	"time"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/domain"
)

// recentRecords keeps the records of the last commits. Every follower of the change feed reads them
// a moment later, and would otherwise decode each one again.
//
// Every commit adds all that it wrote, and older entries are always dropped first. An entry is therefore
// the record's newest state in the file.
type recentRecords struct {
	mu         sync.RWMutex
	young, old map[envelope.RecordID]*domain.Record
	size       int // encoded bytes in young
	idle       *time.Timer
}

const (
	// Limits of young. When it reaches one, it replaces old.
	halfRecent      = 4096
	halfRecentBytes = 4 << 20
	// recentLife is how long after the last commit the memory is given back.
	recentLife = 5 * time.Second
)

// written is a record that a transaction wrote, with its encoded size.
type written struct {
	record *domain.Record
	size   int
}

func (c *recentRecords) get(id envelope.RecordID) (*domain.Record, bool) {
	c.mu.RLock()
	defer c.mu.RUnlock()
	r, ok := c.young[id]
	if !ok {
		r, ok = c.old[id]
	}
	return r, ok
}

func (c *recentRecords) add(all []written) {
	c.mu.Lock()
	defer c.mu.Unlock()
	for _, w := range all {
		if c.young == nil || len(c.young) >= halfRecent || c.size >= halfRecentBytes {
			c.young, c.old, c.size = make(map[envelope.RecordID]*domain.Record, len(c.young)), c.young, 0
		}
		c.young[w.record.ID] = w.record
		c.size += w.size
	}
	if c.idle == nil {
		c.idle = time.AfterFunc(recentLife, c.forget)
	}
	c.idle.Reset(recentLife)
}

func (c *recentRecords) forget() {
	c.mu.Lock()
	defer c.mu.Unlock()
	if c.idle != nil {
		c.idle.Stop()
	}
	c.young, c.old, c.size, c.idle = nil, nil, 0, nil
}
