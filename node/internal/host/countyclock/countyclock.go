// Package countyclock compares the clock of a township's box with the county's.
package countyclock

import (
	"context"
	"errors"
	"net"
	"sync"
	"time"

	"github.com/fengqiao/fengqiao/cluster"
	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/internal/assembly"
	"github.com/fengqiao/fengqiao/node/internal/host/membership"
)

// Comparer asks for the county's time, and tells its own.
type Comparer struct {
	box     *assembly.Box
	county  *membership.County
	offsets sync.Map // clockOffset by origin, from the last comparison
}

// New returns the comparer of a box, and lets other members ask it.
func New(box *assembly.Box, county *membership.County) *Comparer {
	c := &Comparer{box: box, county: county}
	county.Handle(serviceClock, c.tellTime)
	return c
}

const (
	// serviceClock is where a township compares its clock with the county's.
	serviceClock = "clock"
	compareWell  = time.Minute
	compareAgain = 5 * time.Second // while the clock's check fails, or the county does not answer
)

// toldTime is a box's time in Unix milliseconds, and whether others may go by it.
type toldTime struct {
	Now     int64
	Vouches bool
}

// clockOffset is how far another box's clock was ahead of this one's, and when, in milliseconds.
type clockOffset struct{ by, at int64 }

func (c *Comparer) tellTime(_ context.Context, from envelope.Hash, conn net.Conn) {
	var theirs toldTime
	c.county.Answer(conn, &theirs, func() any {
		now, vouches := c.box.Ledger.Clock.Vouches()
		c.offsets.Store(from, clockOffset{theirs.Now - now, now})
		return toldTime{now, vouches}
	})
}

// Run holds the box's clock against the county's for as long as it runs.
// The time that the county tells when the line comes up is a first estimate, and vouches for nothing.
func (c *Comparer) Run(ctx context.Context) {
	var asked time.Time
	var greeted, answered bool
	for tick := time.Tick(time.Second); ; {
		select {
		case <-ctx.Done():
			return
		case <-tick:
		}
		m := c.county.Member()
		if m == nil {
			continue
		}
		if !greeted {
			var offset time.Duration
			if offset, greeted = m.CountyClock(); greeted {
				c.box.Ledger.Clock.HeardCounty(offset)
			}
		}
		pause := compareAgain
		if answered && c.box.Ledger.Clock.Check(c.box.Ledger.Clock.Now()).OK {
			pause = compareWell
		}
		if time.Since(asked) >= pause {
			asked, answered = time.Now(), c.askTime(ctx, m)
		}
	}
}

func (c *Comparer) askTime(ctx context.Context, m *cluster.Member) (answered bool) {
	county, founded := m.Order().County()
	seat := m.Order().Seat(county.Organisation).Origin
	if !founded || seat == m.Self() {
		return false
	}
	var theirs toldTime
	began := time.Now()
	before, _ := c.box.Ledger.Clock.Now()
	if err := membership.Ask(ctx, m, seat, serviceClock, toldTime{Now: before}, &theirs); err != nil {
		c.box.Ledger.Log.Debug("the county does not tell its time", "err", err)
		return errors.Is(err, cluster.ErrNotServed)
	}
	now, _ := c.box.Ledger.Clock.Now()
	offset := time.UnixMilli(theirs.Now).Add(time.Since(began) / 2).Sub(time.UnixMilli(now))
	c.offsets.Store(seat, clockOffset{offset.Milliseconds(), now})
	if err := c.box.Ledger.Clock.FollowCounty(offset, theirs.Vouches, c.box.Ledger.ID.SetExtra); err != nil {
		c.box.Ledger.Log.Warn("the comparison with the county's clock is not saved", "err", err)
	}
	return true
}

// Offset is the newest that is known of a box's clock. The line itself measures only when it comes up.
func (c *Comparer) Offset(b cluster.BoxStatus) (ms int64) {
	kept, _ := c.offsets.Load(b.Box.Origin())
	if o, ok := kept.(clockOffset); ok && b.Line.Heard.Sub(time.UnixMilli(o.at)).Abs() < 2*compareWell {
		return o.by
	}
	return b.Line.Offset.Milliseconds()
}
