package assembly

import (
	"testing"

	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/matter"
	"github.com/fengqiao/fengqiao/node/internal/testkit/fixture"
)

// badgeOf is the badge that a record has at a box.
func badgeOf(t *testing.T, b *testBox, r *domain.Record) string {
	t.Helper()
	badge, err := b.Views.For(b.people["duty"]).Badge(r)
	if err != nil {
		t.Fatal(err)
	}
	return badge.Code
}

// TestBadgeFollowsTheNewestWord: from this box alone to the boxes that it is
// for, and from the beginning with the next word.
func TestBadgeFollowsTheNewestWord(t *testing.T) {
	t.Parallel()
	c, _, a, b := federation(t)
	reach := &fixture.Reach{Copies: 1}
	b.Ledger.ConnectReach(reach)
	r := c.offered(a, other)
	badge := func(want string) {
		t.Helper()
		seen, err := b.Ledger.Record(r.ID)
		if err != nil {
			t.Fatal(err)
		}
		if got := badgeOf(t, b, seen); got != want {
			t.Errorf("%s, want %s", got, want)
		}
	}
	badge("offered")
	in := quoting(r)
	in.Inputs["reason"], in.Note = "not_ours", "不属本镇"
	b.step("duty", r, "return_offer", in)
	badge("saved")
	reach.Set(func() { reach.Copies = 2 })
	badge("on_n_boxes")
	reach.Order(b.Ledger.Flow.Overlay.Answered())
	badge("returned")
	c.live(b)
	c.everywhere()
	r = a.step("duty", c.same(r.ID, "accepted", township), "note", matter.Input{Note: "仍由本镇办理"})
	c.live(a)
	c.everywhere()
	badge("returned")
	r = a.step("duty", r, "dispatch", matter.Input{Inputs: map[string]any{"to": township + "001"}})
	c.live(a)
	c.everywhere()
	badge("county_log")
	reach.Set(func() { reach.AppliedTo = uint64(len(c.Batches)) })
	badge("applied")
	if got := badgeOf(t, a, a.step("duty", r, "note", matter.Input{Note: "又有新情况"})); got != "saved" {
		t.Errorf("with the next word: %s", got)
	}
}

// TestAnOfferSaysWhetherItArrived: while the other house is cut off it has nothing, and
// who offers has to telephone.
func TestAnOfferSaysWhetherItArrived(t *testing.T) {
	t.Parallel()
	c, _, a, _ := federation(t)
	reach := &fixture.Reach{Copies: 1}
	a.Ledger.ConnectReach(reach)
	r := c.offered(a, other)
	for _, applied := range []uint64{0, uint64(len(c.Batches))} {
		reach.Set(func() { reach.AppliedTo = applied })
		seen, err := a.Views.Page(a.people["duty"], r.ID)
		if err != nil || seen.OfferedTo == "" || seen.Badge.Code != "offered" || seen.Badge.Arrived != (applied > 0) {
			t.Errorf("applied up to %d: %+v %v", applied, seen.Badge, err)
		}
	}
}
