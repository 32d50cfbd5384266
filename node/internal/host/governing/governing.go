// Package governing carries out an administrator's commands to a working county: removals, votes, the lead, the rules level and drills.
package governing

import (
	"context"
	"encoding/hex"
	"errors"
	"time"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/api"
	"github.com/fengqiao/fengqiao/node/internal/assembly"
	"github.com/fengqiao/fengqiao/node/internal/core/policy"
	"github.com/fengqiao/fengqiao/node/internal/host/membership"
	"github.com/fengqiao/fengqiao/node/internal/host/words"
	"github.com/fengqiao/fengqiao/node/internal/lib/errs"
)

// Governor gives those commands in the name of one box.
type Governor struct {
	box    *assembly.Box
	county *membership.County
}

// New returns the governor of a box.
func New(box *assembly.Box, county *membership.County) *Governor {
	return &Governor{box: box, county: county}
}

// Remove ends a membership.
func (g *Governor) Remove(ctx context.Context, box string, revoked bool) error {
	m, origin, err := g.county.FindBox(box)
	if err != nil {
		return err
	}
	err = words.Explain(m.Remove(ctx, envelope.Remove{Origin: origin, Revoked: revoked}, g.county.Actor()))
	if known := new(policy.CountyError); errors.As(err, &known) && known.Code == "refused_seat_held" {
		county, _ := m.Order().County()
		return &policy.CountyError{Code: known.Code, Text: words.Format(
			"这一台持有县席位，不能移出：先在接替它的一台上执行 fengqiao county seat take %s，再移出这一台",
			"this box has the county's seat and cannot be taken out: "+
				"first run \"fengqiao county seat take %s\" on the box that takes its place",
			county.Organisation,
		)}
	}
	return err
}

// Vote lets a box vote on the county's order, or takes its vote.
func (g *Governor) Vote(ctx context.Context, box string, votes bool) error {
	m, origin, err := g.county.FindBox(box)
	if err != nil {
		return err
	}
	return words.Explain(m.Vote(ctx, origin, votes))
}

// Transfer hands the lead to another voter.
func (g *Governor) Transfer(ctx context.Context, box string) error {
	m, origin, err := g.county.FindBox(box)
	if err != nil {
		return err
	}
	return words.Explain(m.Transfer(ctx, origin))
}

// RaiseLevel brings the rules of a newer release into force: in the county, or
// on a box that lives alone.
func (g *Governor) RaiseLevel(ctx context.Context, level uint16, insist bool) error {
	if g.county.Standalone() {
		if g.box.Ledger.SetupNeeded() { // its founder says whether it will join an older county
			return errs.ErrNotSetUp
		}
		return words.Explain(g.box.Matters.RaiseLevel(ctx, level))
	}
	m, err := g.county.Active()
	if err != nil {
		return err
	}
	if err := m.RaiseLevel(ctx, level, insist, g.county.Actor()); err != nil {
		return words.Explain(err)
	}
	if err := g.box.Matters.FollowLevel(ctx); err != nil { // The level is in force, and a background job tries this again.
		g.box.Ledger.Log.Warn("the kinds of the new rules level are adopted later", "err", err)
	}
	return nil
}

// Drill has a box play a planned outage. What went wrong on the way stands in
// the report, when there is one.
func (g *Governor) Drill(
	ctx context.Context,
	box string,
	length time.Duration,
	progress func(back bool, lasts time.Duration),
) (api.CountyDrill, error) {
	m, origin, err := g.county.FindBox(box)
	if err != nil {
		return api.CountyDrill{}, err
	}
	d, err := m.Drill(ctx, origin, length, progress)
	if d == nil {
		return api.CountyDrill{}, words.Explain(err)
	}
	member, _ := m.Order().Member(origin)
	organisation := member.Box.Organisation
	county, _ := m.Order().County()
	return api.CountyDrill{
		County:           g.box.Lookup.NameOf(county.Organisation),
		Organisation:     organisation,
		OrganisationName: g.box.Lookup.NameOf(organisation),
		Origin:           words.Origin(origin),
		Build:            member.Box.Build,
		Begun:            d.Begun.UnixMilli(),
		Planned:          d.Planned.Milliseconds(),
		Away:             d.Away.Milliseconds(),
		Equal:            d.Equal.Milliseconds(),
		ByHand:           d.ByHand,
		Restarted:        d.Restarted,
		Said:             d.Said,
		Waited:           d.Waited,
		Agreed:           d.Agreed,
		Place:            d.Place,
		Base:             hex.EncodeToString(d.Base),
		Problem:          words.Describe(err, ""),
	}, nil
}

// EndDrill ends this box's own.
func (g *Governor) EndDrill() error {
	m, err := g.county.Joined()
	if err != nil {
		return err
	}
	return words.Explain(m.EndDrill())
}
