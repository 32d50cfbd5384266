package cluster

import (
	"context"
	"time"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/cluster/internal/order"
)

// Where a tenant stands in for another, a new box of that one ends it: once the
// newcomer knows what was done meanwhile, the county's box gives it the seat.

const (
	homeEvery = time.Second
	// homePatience is how often work of the box that stands in is waited for
	// first; what has no place when the seat moves comes late.
	homePatience = 10
)

// homecoming is a box that is to have its tenant's seat.
type homecoming struct {
	needs uint64 // place in the order that it must have reached
	tries int
}

// bringHome looks for such boxes as long as the member runs.
func (m *Member) bringHome(ctx context.Context) {
	awaited := map[envelope.Hash]*homecoming{}
	tick := time.NewTicker(homeEvery)
	defer tick.Stop()
	for {
		select {
		case <-tick.C:
		case <-ctx.Done():
			return
		}
		for custodian, box := range m.newcomers() {
			h := awaited[box]
			if h == nil {
				h = &homecoming{needs: m.applier.Place().Index.N}
				awaited[box] = h
			}
			if !m.caughtUp(ctx, box, h) {
				continue
			}
			if err := m.MoveSeat(ctx, custodian, box, envelope.Actor{}); err != nil {
				m.log.Info("a new box does not have its seat yet", "organisation", custodian, "err", err)
				continue
			}
			delete(awaited, box)
			m.log.Info("a new box has its organisation's seat back", "organisation", custodian, "box", box)
		}
	}
}

// newcomers are the boxes that came in for their tenant after another one took
// its seat, by custodian. The county's own seat asks for its authority too, which
// takes the printed code.
func (m *Member) newcomers() map[string]envelope.Hash {
	own := m.o.Self.Member.Origin()
	if !m.order.Governs(own) {
		return nil
	}
	county, _ := m.order.County()
	var out map[string]envelope.Hash
	for _, seat := range m.order.Seats() {
		if holder, _ := m.order.Member(seat.Origin); holder.Box.Organisation == seat.Custodian || seat.Custodian == county.Organisation {
			continue
		}
		first := uint64(0)
		for _, b := range m.order.Members() {
			if b.Standing != order.Active || b.Box.Organisation != seat.Custodian || b.Joined < seat.Index ||
				first > 0 && b.Joined > first || outdated(b.Box) {
				continue
			}
			if out == nil {
				out = map[string]envelope.Hash{}
			}
			first, out[seat.Custodian] = b.Joined, b.Box.Origin()
		}
	}
	return out
}

func (m *Member) caughtUp(ctx context.Context, box envelope.Hash, h *homecoming) bool {
	limit, cancel := context.WithTimeout(ctx, surveyLimit)
	defer cancel()
	r, err := m.askReach(limit, box)
	if err != nil || r.Applied < h.needs {
		return false
	}
	waits, err := m.outbox.waiting()
	h.tries++
	return err == nil && (waits == 0 || h.tries > homePatience)
}
