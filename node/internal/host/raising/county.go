package raising

import (
	"context"
	"net"
	"time"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/internal/core/ledger"
	"github.com/fengqiao/fengqiao/node/internal/host/governing"
	"github.com/fengqiao/fengqiao/node/internal/host/membership"
)

// serviceLevel is where the county's box asks another for its Report.
const serviceLevel = "level"

// Connect returns the raiser of a running node, and lets the county's box reach it.
func Connect(box *ledger.Ledger, county *membership.County, governor *governing.Governor, upgrading func() bool) *Raiser {
	r := New(box, nodeCounty{county, governor, upgrading})
	county.Handle(serviceLevel, func(_ context.Context, from envelope.Hash, conn net.Conn) {
		var q Question
		county.Answer(conn, &q, func() any { return r.Answer(from, q) })
	})
	return r
}

// nodeCounty implements County with the cluster.
type nodeCounty struct {
	membership *membership.County
	governor   *governing.Governor
	upgrading  func() bool
}

func (c nodeCounty) Members(next uint16) (all []Member) {
	m := c.membership.Member()
	if m == nil || m.Removed() {
		return nil
	}
	order := m.Order()
	county, _ := order.County()
	for _, member := range order.Members() {
		if origin := member.Box.Origin(); member.Ended == 0 {
			all = append(all, Member{Origin: origin, Organisation: member.Box.Organisation, Upgraded: member.Box.MaxLevel >= next,
				Decides: order.Seat(county.Organisation).Origin == origin, Governs: order.Governs(origin)})
		}
	}
	return all
}

func (c nodeCounty) Ask(ctx context.Context, box envelope.Hash, q Question) (report Report, err error) {
	m, err := c.membership.Active()
	if err == nil {
		err = membership.Ask(ctx, m, box, serviceLevel, q, &report)
	}
	return report, err
}

// catchUpLimit keeps the answers of a round from growing old.
const catchUpLimit = 10 * time.Second

func (c nodeCounty) CatchUp(ctx context.Context) error {
	m, err := c.membership.Active()
	if err != nil {
		return err
	}
	ctx, cancel := context.WithTimeout(ctx, catchUpLimit)
	defer cancel()
	return m.CatchUp(ctx)
}

func (c nodeCounty) Raise(ctx context.Context, level uint16) error {
	return c.governor.RaiseLevel(ctx, level, false)
}

func (c nodeCounty) Upgrading() bool { return c.upgrading() }
