package calendar_test

import (
	"slices"
	"testing"

	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/testkit/apptest"
	"github.com/fengqiao/fengqiao/node/internal/testkit/fixture"
)

func TestShippedHolidaysLeaveAnOwnYear(t *testing.T) {
	t.Parallel()
	b, ctx := apptest.New(t), t.Context()
	admin := b.Admin(domain.RoleSystemAdmin)
	own := `{"year":2026,"papers":[],"days":[{"name":"三月三","date":"2026-04-20","isOffDay":true}]}`
	fixture.Must(t, b.ImportCalendar(ctx, admin, []byte(own)))
	if shipped := b.Features.Calendar.CalendarYears().Shipped; !slices.Contains(shipped, 2025) || slices.Contains(shipped, 2026) {
		t.Errorf("offered: %v", shipped)
	}
	fixture.Must(t, b.Features.Calendar.AdoptHolidays(ctx, admin))
	if list := b.Features.Calendar.CalendarYears(); len(list.Shipped) > 0 || list.Items[0].Off != 28 || list.Items[1].Off != 1 {
		t.Errorf("%+v", list)
	}
}

func TestUpgradeBringsNewHolidays(t *testing.T) {
	t.Parallel()
	const own = `{"year":2027,"papers":[],"days":[{"name":"三月三","date":"2027-04-09","isOffDay":true}]}`
	for name, c := range map[string]struct {
		upgraded, imported bool
		daysOff            int
	}{
		"founded without holidays": {},
		"upgraded":                 {upgraded: true, daysOff: 29},
		"imported by the office":   {upgraded: true, imported: true, daysOff: 1},
	} {
		t.Run(name, func(t *testing.T) {
			b, ctx := apptest.New(t), t.Context()
			if c.imported {
				fixture.Must(t, b.ImportCalendar(ctx, b.Technician(), []byte(own)))
			}
			if c.upgraded {
				fixture.Must(t, b.Ledger.ID.SetExtra(map[string]string{"holidays_until": ""}))
			}
			fixture.Must(t, b.Ledger.Added.Jobs.RunNow(ctx, "calendar.extend"))
			daysOff := map[int]int{}
			for _, year := range b.Features.Calendar.CalendarYears().Items {
				daysOff[year.Year] = year.Off
			}
			if daysOff[2027] != c.daysOff || daysOff[2026] != 0 {
				t.Errorf("the days off by year are %v; want %d in 2027, and earlier years unchanged", daysOff, c.daysOff)
			}
		})
	}
}
