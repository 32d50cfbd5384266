package assembly

import (
	"context"
	"fmt"
	"math/rand/v2"
	"sync"
	"testing"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/custody"
	"github.com/fengqiao/fengqiao/node/internal/core/lookup"
	"github.com/fengqiao/fengqiao/node/internal/core/matter"
	"github.com/fengqiao/fengqiao/node/internal/testkit/fixture"
	"github.com/fengqiao/fengqiao/packaging/test/scale"
)

// county is a set of boxes that share a model of the county's log.
type county struct {
	*fixture.Log
	lines sync.RWMutex // held by a box that asks another for attachments
	down  []*testBox   // that nobody reaches
	t     testing.TB
	boxes []*testBox
}

func newCounty(t testing.TB) *county {
	return &county{Log: fixture.NewLog(t), t: t}
}

func (c *county) join(b *testBox) {
	c.t.Helper()
	c.Join(c.members(), b.Custody)
	c.boxes = append(c.boxes, b)
}

func (c *county) members() (all []*custody.Custody) {
	for _, b := range c.boxes {
		all = append(all, b.Custody)
	}
	return all
}

func (c *county) propose(b *testBox, incarnation uint32, n int) int {
	return c.Propose(b.Custody, incarnation, n)
}

// live proposes all that a box said as a member.
func (c *county) live(b *testBox) {
	c.t.Helper()
	for c.propose(b, b.Ledger.ID.Incarnation(), 50) > 0 {
	}
}

// seat moves a custodian's seat.
func (c *county) seat(custodian string, to *testBox, term uint64) {
	c.Control(
		envelope.Control{Kind: envelope.ControlSeat, Seat: &envelope.Seating{Custodian: custodian, Origin: to.Ledger.ID.Origin(), Term: term}},
	)
}

// decide has a box draft a decision and puts it into the log.
func (c *county) decide(b *testBox, who string, r *domain.Record, step string, in matter.Input) {
	c.t.Helper()
	command, err := b.Matters.DraftDecision(context.Background(), b.people[who], r.ID, step, "", in)
	if err != nil {
		c.t.Fatal(err)
	}
	c.Agree(command)
}

// everywhere applies the whole log on every box.
func (c *county) everywhere() {
	c.t.Helper()
	for _, b := range c.boxes {
		c.apply(b, len(c.Batches))
	}
}

func (c *county) apply(b *testBox, n int) { c.Apply(b.Custody, n) }

func (c *county) heal() { c.Exchange(c.members()) }

// idle heals the county and runs the jobs of its boxes, until none has more to write.
func (c *county) idle() {
	c.t.Helper()
	c.Settle(c.members(), func() {
		for _, b := range c.boxes {
			b.idle()
		}
	})
}

// attends has boxes do what they do by themselves when something came.
func (c *county) attends(boxes ...*testBox) {
	c.t.Helper()
	for _, b := range boxes {
		c.Attend(b.Matters)
	}
	c.heal()
}

// converged ends every scenario: equal bases, nothing pending, every view
// its base, and every answered operation with one place (checkOrder). A box
// may yet say something by itself, such as an alarm for what came last.
func (c *county) converged() {
	c.t.Helper()
	c.idle()
	for _, problem := range c.Unsettled(c.members()) {
		c.t.Error(problem)
	}
	for _, b := range c.boxes {
		b.check()
	}
}

func (c *county) verdicts(b *testBox) map[string]int {
	out := map[string]int{}
	for _, batch := range c.Batches {
		for _, e := range batch.Entries {
			if e.Op != nil {
				v, _, _ := b.Ledger.Store.Verdict(e.Op.ID())
				if v.Verdict.Code != envelope.Applied {
					out[fmt.Sprintf("%s %s: %s/%s inc %d %v", v.Verdict.Code, v.Verdict.Reason, e.Op.Definition.ID, e.Op.Step,
						e.Op.Incarnation, e.Op.Open["code"])]++
				}
			}
		}
	}
	return out
}

// newBoxOf is a founded box of one organisation, with people of its own.
func newBoxOf(t testing.TB, org, level string) *testBox { return newBoxNamed(t, org, org, level) }

// newBoxNamed is one of several boxes of an organisation.
func newBoxNamed(t testing.TB, name, org, level string) *testBox {
	t.Helper()
	return newMember(t, name, org, level, fixture.CountyMember(org))
}

func newMember(t testing.TB, name, org, level string, spec fixture.Spec) *testBox {
	t.Helper()
	spec.Accounts = fixture.MemberAccounts(org, level)
	return cloneBox(t, name, spec)
}

func newTestCounty(t testing.TB) (c *county, countyBox, a, b *testBox) {
	c = newCounty(t)
	countyBox, a, b = newBoxOf(t, "330681", domain.LevelCounty), newBoxOf(
		t,
		township,
		domain.LevelTownship,
	), newBoxOf(t, other, domain.LevelTownship)
	return c, countyBox, a, b
}

// TestBoxesThatWorkedAloneConverge: three boxes with work of their own
// come together, go on, and have equal bases.
//
//test:race
func TestBoxesThatWorkedAloneConverge(t *testing.T) {
	t.Parallel()
	c, countyBox, a, b := newTestCounty(t)
	old := a.reportHere("联网前的事")
	older := b.reportHere("店口旧事")
	c.join(countyBox)
	c.join(a)
	live := a.reportHere("联网中的事")
	c.join(b)
	old = a.step("duty", old, "accept", matter.Input{}) // before its history is in the order
	c.heal()
	c.converged()
	t.Log(c.verdicts(a))
	for _, r := range []*domain.Record{old, live, older} {
		for i, box := range c.boxes {
			if have, err := box.Ledger.Record(r.ID); err != nil || have.State != r.State {
				t.Errorf("box %d: %v, %v", i, have, err)
			}
		}
	}
	a.step("duty", live, "accept", matter.Input{})
	b.reportHere("又一件")
	c.heal()
	c.converged()
}

// TestI12ViewsAreMadeAgain: boxes work, hand over, propose and apply in any
// order and are killed at any moment; each comes back with the views that it
// had, and in the end all are equal.
func TestI12ViewsAreMadeAgain(t *testing.T) {
	t.Parallel()
	for _, raised := range []bool{false, true} {
		t.Run(fmt.Sprint("level raised ", raised), func(t *testing.T) { viewsAreMadeAgain(t, raised) })
	}
}

func viewsAreMadeAgain(t *testing.T, raised bool) {
	r := scale.Rand(t)
	c, countyBox, a, b := newTestCounty(t)
	var open []*domain.Record
	for range 5 {
		open = append(open, a.reportHere("旧"), b.reportHere("旧"))
	}
	c.join(countyBox)
	c.join(a)
	c.join(b)
	if raised { // a box that was killed goes by the first level again
		c.raise()
	}
	kills := 0
	for range 150 {
		box := c.boxes[r.IntN(3)]
		switch r.IntN(8) {
		case 0, 1:
			if box != countyBox {
				open = append(open, box.reportHere("新"))
			}
		case 2, 3:
			c.anyStep(r, box, open[r.IntN(len(open))].ID)
		case 4:
			c.propose(box, box.Ledger.ID.Incarnation(), 1+r.IntN(5))
		case 5:
			c.propose(box, box.Ledger.ID.Federated()-1, 1+r.IntN(5))
		case 6:
			c.apply(box, 1+r.IntN(5))
		case 7:
			if kills < 4 && r.IntN(3) == 0 {
				kills++
				if box != countyBox { // the store has hardly kept it
					open = append(open, box.reportHere("最后一件"))
				}
				c.checkKilled(box)
			}
		}
	}
	c.heal()
	c.converged()
	t.Log(c.verdicts(a))
}

// anyStep takes a step that may well be refused.
func (c *county) anyStep(r *rand.Rand, box *testBox, id envelope.RecordID) {
	now, err := box.Ledger.Record(id)
	if err != nil {
		return
	}
	step, in := "accept", matter.Input{}
	switch {
	case now.Offer != nil && now.Offer.To == box.Ledger.Organisation():
		step, in = "take_over", quoting(now)
	case now.State == "accepted" && r.IntN(2) == 0:
		step, in = "offer", offerTo(c.boxes[r.IntN(3)].Ledger.Organisation())
	case r.IntN(4) == 0:
		step, in = "note", matter.Input{Note: "在办"}
	}
	_, _ = box.Matters.Step(context.Background(), box.people["duty"], id, step, lookup.Version(now), in)
}
