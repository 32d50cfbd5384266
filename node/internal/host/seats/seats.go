// Package seats moves an organisation's seat between boxes, and tells whether the box that has it serves the organisation.
package seats

import (
	"context"
	"errors"
	"net"
	"slices"
	"sync/atomic"
	"time"

	"github.com/fengqiao/fengqiao/cluster"
	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/assembly"
	"github.com/fengqiao/fengqiao/node/internal/host/membership"
	"github.com/fengqiao/fengqiao/node/internal/host/words"
)

// Keeper moves seats, and answers for those of one box.
type Keeper struct {
	box        *assembly.Box
	county     *membership.County
	restarting atomic.Bool // The box is about to rebuild its store.
}

// New returns the keeper of a box, and lets other members ask it.
func New(box *assembly.Box, county *membership.County) *Keeper {
	k := &Keeper{box: box, county: county}
	county.Handle(serviceSeat, k.tellServing)
	return k
}

// A seat moves in one entry of the county's order. Its new box serves the organisation's people and API keys only once
// it has that organisation's keys and has applied the order up to there.

const (
	serviceSeat  = "seat"
	catchUpLimit = 3 * time.Second
	moveLimit    = 10 * time.Second
)

// serving says why a box does not serve an organisation. The zero value means that it does.
type serving struct {
	Why  domain.Text
	Soon bool // That ends without anybody's help.
}

// MoveSeat gives a custodian's seat to another box, and waits a moment for that box to serve.
// What still keeps it from serving shows among its troubles.
func (k *Keeper) MoveSeat(ctx context.Context, custodian, box string) error {
	m, origin, err := k.county.FindBox(box)
	if err != nil {
		return err
	}
	if err := m.MoveSeat(ctx, custodian, origin, k.county.Actor()); err != nil {
		return words.Explain(err)
	}
	ctx, cancel := context.WithTimeout(ctx, moveLimit)
	defer cancel()
	for ctx.Err() == nil && k.servingAt(ctx, m, origin, custodian).Soon {
		time.Sleep(moveLimit / 100)
	}
	return nil
}

// Serves says why a box, or this one for "", does not serve an organisation, and whether waiting helps. why is "" if it serves.
func (k *Keeper) Serves(ctx context.Context, organisation, box string) (why string, soon bool, err error) {
	var s serving
	if box == "" {
		s = k.servingHere(ctx, organisation)
	} else {
		m, origin, err := k.county.FindBox(box)
		if err != nil {
			return "", false, err
		}
		s = k.servingAt(ctx, m, origin, organisation)
	}
	if s == (serving{}) {
		return "", false, nil
	}
	return words.In(s.Why, ""), s.Soon, nil
}

func (k *Keeper) servingAt(ctx context.Context, m *cluster.Member, box envelope.Hash, organisation string) (s serving) {
	if box == m.Self() {
		return k.servingHere(ctx, organisation)
	}
	away := serving{Why: words.Format("联系不到那台机器，它接通后才会接手", "that box cannot be reached, and takes over only when it is")}
	inReach := func(b cluster.BoxStatus) bool { return b.Box.Origin() == box && b.InReach() }
	if status, err := m.Status(); err == nil && !slices.ContainsFunc(status.Boxes, inReach) {
		return away
	}
	switch err := membership.Ask(ctx, m, box, serviceSeat, organisation, &s); {
	case errors.Is(err, cluster.ErrNotServed):
		return serving{Why: words.Format("那台机器正在启动，不知道它是否已接手，请在那里登录试一试",
			"that box is starting, and does not say whether it serves; try to sign in there")}
	case err != nil:
		return away
	}
	return s
}

func (k *Keeper) tellServing(ctx context.Context, _ envelope.Hash, conn net.Conn) {
	var organisation string
	k.county.Answer(conn, &organisation, func() any { return k.servingHere(ctx, organisation) })
}

func (k *Keeper) servingHere(ctx context.Context, organisation string) serving {
	m := k.county.Member()
	if m == nil || k.restarting.Load() {
		return serving{words.Format("服务正在重新启动", "the service is starting again"), true}
	}
	ctx, cancel := context.WithTimeout(ctx, catchUpLimit)
	defer cancel()
	if err := errors.Join(m.CatchUp(ctx), k.box.Ledger.Sync(ctx)); err != nil {
		link, _ := k.box.Ledger.CountyLink()
		switch {
		case link.Halted || link.Removed:
			return serving{Why: link.Words().State}
		case link.In > 0:
			return serving{words.Format("正在整理全县的数据，还有 %d 条", "it is reading the county's data, %d entries are left", link.In), true}
		}
		return serving{words.Format("正在向县里确认数据已收齐", "it waits for the county to confirm that it has all data"), true}
	}
	if !k.box.Ledger.HoldsSeat(organisation) {
		return serving{Why: words.Format("席位现在在另一台机器上", "another box has the seat now")}
	}
	return serving{Why: k.lackOfKeys(organisation)}
}

// lackOfKeys is empty if the box has an organisation's keys.
func (k *Keeper) lackOfKeys(organisation string) domain.Text {
	if _, has := k.box.Ledger.ID.Keys(organisation); has {
		return domain.Text{}
	}
	return words.Format("该机有%s的席位，但没有它的钥匙，它的人员和外部系统还用不了。请在该机执行 fengqiao county seat take %s",
		"the box has the seat of %s without its keys, so its people and other systems are not served. "+
			"Run \"fengqiao county seat take %s\" on that box", k.box.Lookup.NameOf(organisation), organisation)
}

// Unserved reports each seat that this box holds without the keys.
func (k *Keeper) Unserved() (failing []assembly.FailingCheck) {
	for _, organisation := range k.box.Ledger.Policy.Load().SeatsOf(k.box.Ledger.ID.Origin(), k.box.Ledger.Organisation()) {
		if why := k.lackOfKeys(organisation); why.ZH != "" {
			failing = append(failing, assembly.FailingCheck{Name: "seat", Title: CheckTitle, Text: why})
		}
	}
	return failing
}

// CheckTitle is the title of the checks that Unserved returns.
var CheckTitle = domain.Text{ZH: "席位", EN: "Seat"}
