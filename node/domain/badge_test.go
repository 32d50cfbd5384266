package domain_test

import (
	"testing"

	"github.com/fengqiao/fengqiao/node/domain"
)

func TestBadges(t *testing.T) {
	for want, d := range map[domain.Badge]domain.Delivery{
		domain.BadgeDecide:   {Decide: true, Late: true, Offered: true},
		domain.BadgeLate:     {Late: true, Ordered: true, Returned: true},
		domain.BadgeSaved:    {Boxes: 1, Offered: true}, // nobody has heard of the offer
		domain.BadgeBoxes:    {Boxes: 2, Returned: true},
		domain.BadgeReturned: {Ordered: true, Returned: true, Applied: true},
		domain.BadgeOffered:  {Ordered: true, Offered: true, Applied: true},
		domain.BadgeApplied:  {Ordered: true, Applied: true},
		domain.BadgeLogged:   {Ordered: true},
	} {
		if got := domain.BadgeOf(d); got != want {
			t.Errorf("%+v: %s, want %s", d, got, want)
		}
	}
	if got := domain.BadgeOf(domain.Delivery{Ordered: true, Relayed: true, Boxes: 2}); got != domain.BadgeBoxes {
		t.Errorf("relayed: %s", got)
	}
	if got := domain.BadgeOf(domain.Delivery{Ordered: true, Relayed: true, Offered: true}); got != domain.BadgeOffered {
		t.Errorf("offered on an island: %s", got)
	}
	if got := domain.BadgeOf(domain.Delivery{Alone: true, Boxes: 3}); got != domain.BadgeSaved {
		t.Errorf("alone: %s", got)
	}
	if got := domain.BadgeOf(domain.Delivery{Alone: true, Offered: true}); got != domain.BadgeOffered {
		t.Errorf("alone and offered: %s", got)
	}
}
