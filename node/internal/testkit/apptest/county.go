package apptest

import (
	"testing"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/custody"
	"github.com/fengqiao/fengqiao/node/internal/core/matter"
	"github.com/fengqiao/fengqiao/node/internal/testkit/fixture"
)

// County is a set of boxes that share a model of the county's log. Nothing passes between them until the test says so.
type County struct {
	*fixture.Log
	t     testing.TB
	boxes []*Box
}

// NewCounty returns the boxes of a county and its two townships, which have joined and have nothing to tell one another.
func NewCounty(t testing.TB) (c *County, county, fengqiao, diankou *Box) {
	t.Helper()
	c = &County{Log: fixture.NewLog(t), t: t}
	county = c.join(fixture.County, domain.LevelCounty)
	fengqiao, diankou = c.join(fixture.Fengqiao, domain.LevelTownship), c.join(fixture.Diankou, domain.LevelTownship)
	c.Heal()
	return c, county, fengqiao, diankou
}

func (c *County) join(organisation, level string) *Box {
	c.t.Helper()
	spec := fixture.CountyMember(organisation)
	spec.Accounts = fixture.MemberAccounts(organisation, level)
	b := clone(c.t, "apptest "+organisation, spec)
	c.Join(c.members(), b.Custody)
	c.boxes = append(c.boxes, b)
	return b
}

func (c *County) members() (all []*custody.Custody) {
	for _, b := range c.boxes {
		all = append(all, b.Custody)
	}
	return all
}

// RaiseLevel brings the newest rules level into force.
func (c *County) RaiseLevel() {
	for _, b := range c.boxes {
		b.Ledger.ConnectLevel(func() uint16 { return envelope.Level })
	}
}

// Send puts all that one box wrote as a member into the log. No box applies it yet.
func (c *County) Send(b *Box) {
	c.t.Helper()
	for c.Propose(b.Custody, b.Ledger.ID.Incarnation(), 50) > 0 {
	}
}

// Heal brings everything that any box wrote to every box.
func (c *County) Heal() { c.Exchange(c.members()) }

// HandOver has a township accept a matter and offer it to another, which takes it.
func (c *County) HandOver(from, to *Box, r *domain.Record) {
	c.t.Helper()
	r = from.Take("duty", r, "accept", matter.Input{})
	r = from.Take("duty", r, "offer", matter.Input{Inputs: map[string]any{"to": to.Organisation(), "reason": "place"}})
	c.Heal()
	to.Take("duty", r, "take_over", matter.Input{Inputs: map[string]any{"offer": domain.OpText(r.Offer.Op)}})
	c.Heal()
}

// RunUntilIdle heals the county and runs the jobs of its boxes, until none has more to write.
func (c *County) RunUntilIdle() {
	c.t.Helper()
	c.Settle(c.members(), func() {
		for _, b := range c.boxes {
			b.RunUntilIdle()
		}
	})
}

// Verify brings the county to rest, and checks that its boxes are equal and each is consistent.
func (c *County) Verify() {
	c.t.Helper()
	c.RunUntilIdle()
	for _, problem := range c.Unsettled(c.members()) {
		c.t.Error(problem)
	}
	for _, b := range c.boxes {
		b.Verify()
	}
}
