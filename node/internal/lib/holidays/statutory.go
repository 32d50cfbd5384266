// Package holidays knows China's statutory holidays, and reads the State Council's yearly notice about them.
package holidays

import (
	"sync"
	"time"

	"github.com/6tail/lunar-go/calendar"

	"github.com/fengqiao/fengqiao/node/internal/lib/clock"
)

// The present list of holidays (全国年节及纪念日放假办法) applies from firstYear. A calendar record holds no year after lastYear.
const firstYear, lastYear = 2025, 2100

// assumed caches the result of Statutory for each year, because lunar dates are costly.
var assumed sync.Map

// IsStatutory reports whether a day is off by law.
func IsStatutory(d clock.Day) bool {
	year, _, _ := d.Date()
	return statutory(year)[d] != ""
}

// Statutory returns the days that are off by law, as the lines of a calendar record.
func Statutory(year int) []string {
	days := map[clock.Day]string{}
	for d, name := range statutory(year) {
		days[d] = off + " " + name
	}
	return linesOf(days)
}

// statutory names a year's days off. One that falls on a weekend or on another holiday is made up on the next working day.
func statutory(year int) map[clock.Day]string {
	if year < firstYear || year > lastYear {
		return nil
	}
	if days, known := assumed.Load(year); known {
		return days.(map[clock.Day]string)
	}
	solar := func(s *calendar.Solar) clock.Day { return dayOf(s.GetYear(), s.GetMonth(), s.GetDay()) }
	lunar := func(month, day int) *calendar.Lunar { return calendar.NewLunarFromYmd(year, month, day) }
	days := map[clock.Day]string{}
	for _, h := range []struct {
		name   string
		first  clock.Day
		length int
	}{
		{"元旦", dayOf(year, 1, 1), 1},
		{"春节", solar(lunar(1, 1).GetSolar()) - 1, 4},
		{"清明节", solar(lunar(3, 1).GetJieQiTable()["清明"]), 1},
		{"劳动节", dayOf(year, 5, 1), 2},
		{"端午节", solar(lunar(5, 5).GetSolar()), 1},
		{"国庆节", dayOf(year, 10, 1), 3},
		{"中秋节", solar(lunar(8, 15).GetSolar()), 1},
	} {
		for d := h.first; h.length > 0; d++ {
			if days[d] != "" {
				continue
			}
			if days[d] = h.name; !isWeekend(d) {
				h.length--
			}
		}
	}
	assumed.Store(year, days)
	return days
}

func dayOf(year, month, day int) clock.Day {
	return clock.DayOf(time.Date(year, time.Month(month), day, 0, 0, 0, 0, time.UTC).UnixMilli())
}

// weekdayOf counts from 1 January 1970, which was a Thursday.
func weekdayOf(d clock.Day) time.Weekday { return (time.Weekday(d) + time.Thursday) % 7 }

func isWeekend(d clock.Day) bool { return weekdayOf(d) == time.Saturday || weekdayOf(d) == time.Sunday }
