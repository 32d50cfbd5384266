package figures

import (
	"fmt"
	"time"

	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/figure"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/lib/clock"
	"github.com/fengqiao/fengqiao/node/internal/lib/report"
)

// The lengths of a brief's period.
const (
	spanWeek     = "week"
	spanMonth    = "month"
	spanQuarter  = "quarter"
	spanHalfYear = "half_year"
	spanYear     = "year"
)

var spanOfMonths = map[int]string{1: spanMonth, 3: spanQuarter, 6: spanHalfYear, 12: spanYear}

// period is a week from Monday, or a period of the calendar.
type period struct {
	figure.Period
	span   string
	months report.Period // is not set for a week
}

func weekOf(day figure.Day) period {
	monday := figure.Monday(day)
	return period{Period: figure.Period{From: monday, To: monday + week - 1}, span: spanWeek}
}

func ofMonths(months report.Period) period {
	return period{figure.PeriodOf(months), spanOfMonths[months.Months()], months}
}

// parsePeriod reads any day of a week, or 2026-11, 2026-Q4, 2026-H2 or 2026.
func parsePeriod(name string) (period, bool) {
	if months, ok := report.ParsePeriod(name); ok {
		return ofMonths(months), months.From() > 0
	}
	day, err := clock.ParseDay(name)
	return weekOf(day), err == nil && day > week
}

// runningPeriod returns the period of some length in which a day lies.
func runningPeriod(span string, day figure.Day) (period, bool) {
	for _, months := range report.PeriodsOf(day.Start()) {
		if p := ofMonths(months); p.span == span {
			return p, true
		}
	}
	return weekOf(day), span == spanWeek
}

// String is the form that parsePeriod reads.
func (p period) String() string {
	if p.span == spanWeek {
		return p.From.String()
	}
	return p.months.String()
}

// add moves it by n times its own length.
func (p period) add(n int) period {
	if p.span == spanWeek {
		return weekOf(p.From + figure.Day(n)*week)
	}
	return ofMonths(p.months.Add(n))
}

// compared returns the days of the period before. While the period runs, these are as many as it has had.
func (p period) compared(today figure.Day) figure.Period {
	before := p.add(-1).Period
	if today < p.To {
		before.To = min(before.To, before.From+today-p.From)
	}
	return before
}

func timeOf(day figure.Day) time.Time { return time.UnixMilli(day.Start()).In(records.Local) }

func (p period) title() domain.Text {
	if p.span != spanWeek {
		return domain.Text{ZH: p.months.Title(), EN: p.months.String()}
	}
	from, to := timeOf(p.From), timeOf(p.To)
	year, n := from.ISOWeek()
	return domain.Text{
		ZH: fmt.Sprintf("%d年第%d周（%s至%s）", year, n, from.Format("1月2日"), to.Format("1月2日")),
		EN: fmt.Sprintf("Week %d of %d (%s to %s)", n, year, from.Format("2 Jan"), to.Format("2 Jan")),
	}
}

// previous is how a brief speaks of the period before its own.
func (p period) previous() domain.Text {
	return map[string]domain.Text{
		spanWeek:  {ZH: "前一周", EN: "the week before"},
		spanMonth: {ZH: "前一月", EN: "the month before"}, spanQuarter: {ZH: "前一季度", EN: "the quarter before"},
		spanHalfYear: {ZH: "前半年", EN: "the half-year before"}, spanYear: {ZH: "前一年", EN: "the year before"},
	}[p.span]
}
