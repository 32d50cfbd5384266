package policy

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/lib/clock"
	"github.com/fengqiao/fengqiao/node/internal/lib/holidays"
)

// Calendars are the variants of the work calendar. Deadlines follow Policy.Calendar, which assumes the holidays of unknown years.
type Calendars struct {
	// Strictest works on every day on which any version of the calendar did. No deadline was ever earlier than under it.
	Strictest *clock.Calendar
	// Edition changes with every day that is entered.
	Edition string

	versions []yearVersion // of every year, the oldest first
}

// yearVersion is a year as it was entered at one time.
type yearVersion struct {
	at           int64
	days, worked clock.Year // all special days, and the make-up days alone
}

// noteVersions remembers all versions of a calendar record.
func (p *Policy) noteVersions(r *domain.Record) error {
	all, lines := slices.Clone(p.Calendars.versions), r.List("days")
	for _, e := range slices.Backward(r.Steps) {
		if e.Effect != domain.Create && !slices.Contains(e.Changed, "days") {
			continue
		}
		days, err := clock.ParseLines(int(r.Int("year")), lines, nil)
		if err != nil {
			return err
		}
		isOff := func(line string) bool { return strings.Contains(line, " off") }
		worked, err := clock.ParseLines(days.Number(), slices.DeleteFunc(slices.Clone(lines), isOff), nil)
		if err != nil {
			return err
		}
		if !slices.ContainsFunc(all, func(v yearVersion) bool { return v.at == e.At && slices.Equal(v.days.Lines(), days.Lines()) }) {
			all = append(all, yearVersion{e.At, days, worked})
		}
		lines, _ = e.Was["days"].([]string)
	}
	slices.SortStableFunc(all, func(a, b yearVersion) int { return cmp.Compare(a.at, b.at) })
	p.Calendars.versions = all
	return nil
}

// WithCalendarOf returns a policy whose calendar has only what had been entered by a time, and assumes no holidays.
// A date that it gives on a letter stays the same after corrections, and so remains the one that was printed.
func WithCalendarOf(p *Policy, millis int64) *Policy {
	years := map[int]clock.Year{}
	for _, v := range p.Calendars.versions {
		if v.at <= millis {
			years[v.days.Number()] = v.days
		}
	}
	then := *p
	then.Calendar = clock.NewCalendar(slices.Collect(maps.Values(years)), clock.OfficeHours)
	return &then
}

// joinYears makes the calendars from the yearly lists.
func (p *Policy) joinYears() {
	var worked []clock.Year
	for _, v := range p.Calendars.versions {
		worked = append(worked, v.worked)
	}
	p.Calendars.Strictest = clock.NewCalendar(worked, clock.OfficeHours)
	p.Calendars.Edition = fmt.Sprint(envelope.Sum(fmt.Append(nil, p.Years)))
	p.Calendar = clock.NewCalendar(slices.Collect(maps.Values(p.Years)), clock.OfficeHours).Assuming(holidays.IsStatutory)
}

// KeeperOfYear returns the tenant that maintains a year. One that nobody has entered is left to the county, if there is one.
func (p *Policy) KeeperOfYear(year int) string {
	if p.yearsBy[year] == "" && p.Members != nil {
		return p.Members.County
	}
	return p.yearsBy[year]
}
