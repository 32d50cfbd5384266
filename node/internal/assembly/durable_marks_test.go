package assembly

import (
	"os"
	"path/filepath"
	"testing"
	"time"

	"github.com/fengqiao/fengqiao/node/internal/core/matter"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/testkit/fixture"
)

// loseLocal restarts the box without local.db, as a box that replaces it begins.
func (b *testBox) loseLocal() {
	b.t.Helper()
	b.close()
	fixture.Must(b.t, os.Remove(filepath.Join(b.dir, "local.db")))
	b.open()
}

// TestCardStaysAside puts a card aside in the form of de1ca4a5, or at level 3. Either way it ends up in the journal.
func TestCardStaysAside(t *testing.T) {
	t.Parallel()
	for _, earlier := range []bool{true, false} {
		c, _, a, b := federation(t)
		r := c.offered(a, other)
		accept := quoting(r)
		accept.Note = "我镇接收"
		b.step("duty", r, "take_over", accept)
		a.step("duty", r, "withdraw_offer", quoting(r))
		c.live(a)
		c.live(b)
		c.everywhere()
		card := b.decision("duty", r.ID)
		if c.raise(); earlier {
			fixture.Must(t, b.Ledger.Local.Put("box", []byte(records.AsidePrefix+card.Steps[0].Said.Op), []byte{1}, time.Time{}))
			b.close()
			b.open()
			c.raise()
		} else {
			b.choose("duty", card, 0, "知道了", "")
		}
		if b.loseLocal(); b.decision("duty", r.ID) != nil {
			t.Errorf("the card is back; earlier form: %t", earlier)
		}
		c.heal()
		c.converged()
	}
}

// TestLaterDeliveryKeepsTheReading: a stand-in that has not heard of a reading lists the matter, and notes its delivery.
func TestLaterDeliveryKeepsTheReading(t *testing.T) {
	t.Parallel()
	c, top, a, _ := federation(t)
	c.raise()
	r := a.step("duty", a.step("duty", a.reportHere("路灯不亮"), "accept", matter.Input{}), "dispatch",
		matter.Input{Inputs: map[string]any{"to": township + "001"}})
	c.heal()
	def, _ := a.Ledger.Policy.Load().Definition(r.Definition)
	fixture.Must(t, a.Views.MarkDelivered(a.people["grid"], def, r, true))
	c.seat(township, top, 2)
	c.apply(top, len(c.Batches))
	top.clock.advance(time.Hour)
	fixture.Must(t, top.Views.MarkDelivered(a.people["grid"], def, r, false))
	c.heal()
	v, err := a.Views.Page(a.people["duty"], r.ID)
	if err != nil || v.Dispatch.ReadBy == "" || v.Dispatch.DeliveredAt != v.Dispatch.ReadAt {
		t.Errorf("%+v, %v", v.Dispatch, err)
	}
}
