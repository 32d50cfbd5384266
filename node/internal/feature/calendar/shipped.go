package calendar

import (
	"cmp"
	"context"
	"errors"
	"slices"
	"strconv"

	"github.com/fengqiao/fengqiao/node/api"
	"github.com/fengqiao/fengqiao/node/internal/core/policy"
	"github.com/fengqiao/fengqiao/node/internal/core/route"
	"github.com/fengqiao/fengqiao/node/internal/lib/clock"
	"github.com/fengqiao/fengqiao/node/internal/lib/errs"
)

func (b *Calendar) holidayRoute() route.Route {
	return route.New(route.Route{Right: route.System, Method: route.Post, Path: "/calendar/shipped", ID: "adoptShippedHolidays",
		Repeat: route.Harmless, Summary: "Add the years that ship with the release and that the calendar lacks"},
		func(c *route.Call, _ route.None) (api.CalendarList, error) {
			caller := c.Caller
			caller.Key = "" // Each year is a write of its own, and a repeated request finds none missing.
			err := b.AdoptHolidays(c.Context, caller)
			return b.CalendarYears(), err
		})
}

// maintains reports whether this box works alone or has the county's seat.
func (b *Calendar) maintains() bool {
	node := b.app.Node
	members := node.Policy().Members
	return node.Organisation() != "" && (!node.InCounty() || members != nil && members.Seat(members.County).Origin == node.Origin())
}

// shippedYears returns the years of the release that the calendar lacks. In a county they are
// offered at the county's box alone, because whoever stores a year maintains it for all.
func (b *Calendar) shippedYears() ([]clock.Year, error) {
	if !b.maintains() {
		return nil, nil
	}
	years, err := clock.Published()
	return slices.DeleteFunc(years, func(y clock.Year) bool {
		_, has := b.app.Node.Policy().Years[y.Number()]
		return has
	}), err
}

// AdoptHolidays adds the years that ship with the release. A year that the office has imported stays as it is.
func (b *Calendar) AdoptHolidays(ctx context.Context, c policy.Caller) error {
	if p := b.app.Node.Policy(); p.Members != nil && !b.maintains() {
		return calendarElsewhere(p.Name(p.Members.County))
	}
	years, err := b.shippedYears()
	if err != nil {
		return err
	}
	for _, year := range years {
		if err := b.storeYear(ctx, c, year); err != nil {
			return err
		}
	}
	return nil
}

const (
	// extraHolidaysUntil is the last year that shipped with the release that founded the box.
	extraHolidaysUntil = "holidays_until"
	// earlierHolidaysUntil applies to a box.json that lacks that year.
	earlierHolidaysUntil = "2026"
)

// NoteShippedHolidays is part of founding. The years that ship at that time are the founder's choice,
// because a township that is about to join a county must not store a calendar of its own.
func (b *Calendar) NoteShippedHolidays() error {
	years, err := clock.Published()
	if err != nil {
		return err
	}
	return b.app.Node.SaveSettings(map[string]string{extraHolidaysUntil: strconv.Itoa(years[len(years)-1].Number())})
}

// addNewHolidays stores the years that an upgrade has brought. A year that the office imported stays as it is.
// The county's box needs a quorum for that, and tries again until it has one.
func (b *Calendar) addNewHolidays(ctx context.Context) error {
	years, err := b.shippedYears()
	if err != nil {
		return err
	}
	until, err := strconv.Atoi(cmp.Or(b.app.Node.Setting(extraHolidaysUntil), earlierHolidaysUntil))
	if err != nil {
		return err
	}
	for _, year := range years {
		if year.Number() <= until {
			continue
		}
		if err := b.storeYear(ctx, b.app.Commands.OwnCaller(), year); err != nil && !errors.Is(err, errs.ErrNoQuorum) {
			return err
		}
	}
	return nil
}
