package upkeep

import (
	"context"
	"slices"

	"github.com/fengqiao/fengqiao/node/api"
	"github.com/fengqiao/fengqiao/node/domain/clock"
	"github.com/fengqiao/fengqiao/node/internal/policy"
	"github.com/fengqiao/fengqiao/node/internal/route"
)

func (b *Upkeep) holidayRoute() route.Route {
	return route.New(route.Route{Right: route.System, Method: route.Post, Path: "/calendar/shipped", ID: "adoptShippedHolidays",
		Repeat: route.Harmless, Summary: "Add the years that ship with the release and that the calendar lacks"},
		func(c *route.Call, _ route.None) (api.CalendarList, error) {
			caller := c.Caller
			caller.Key = "" // Each year is a write of its own, and a repeated request finds none missing.
			err := b.AdoptHolidays(c.Context, caller)
			return b.CalendarYears(), err
		})
}

// shippedYears returns the years of the release that the calendar lacks.
func (b *Upkeep) shippedYears() ([]clock.Year, error) {
	years, err := clock.Published()
	return slices.DeleteFunc(years, func(y clock.Year) bool {
		_, has := b.Policy.Load().Years[y.Number()]
		return has
	}), err
}

// AdoptHolidays adds the years that ship with the release. A year that the office has imported stays as it is.
func (b *Upkeep) AdoptHolidays(ctx context.Context, c policy.Caller) error {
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
