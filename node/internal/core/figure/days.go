package figure

import (
	"github.com/fengqiao/fengqiao/node/internal/lib/clock"
	"github.com/fengqiao/fengqiao/node/internal/lib/report"
)

// Day is the smallest period of a figure.
type Day = clock.Day

// Monday begins the week of a day.
func Monday(d Day) Day { return d - (d+3)%7 }

// Period is some days, with the first and the last.
type Period struct{ From, To Day }

// PeriodOf returns the days of a month, quarter, half-year or year.
func PeriodOf(m report.Period) Period { return Period{clock.DayOf(m.From()), clock.DayOf(m.To()) - 1} }

// Comparable returns the days of another period with which one is compared. While it runs, these are as many as it has had.
func Comparable(period, with report.Period, today Day) Period {
	own, other := PeriodOf(period), PeriodOf(with)
	if today < own.To {
		other.To = min(other.To, other.From+today-own.From)
	}
	return other
}

// Has reports whether a day lies in it.
func (p Period) Has(d Day) bool { return p.From <= d && d <= p.To }

// Back is the period so many days earlier.
func (p Period) Back(days Day) Period { return Period{p.From - days, p.To - days} }
