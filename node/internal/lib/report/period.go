package report

import (
	"fmt"
	"strconv"
	"strings"
	"time"

	"github.com/fengqiao/fengqiao/node/domain"
)

var china = time.FixedZone("UTC+8", 8*3600)

// Period is a calendar month, quarter, half-year or year of China.
type Period struct {
	first time.Time
	span  span
}

// Month is a period where only a month makes sense.
type Month = Period

// span is the length of a period.
type span int

const (
	month span = iota
	quarter
	halfYear
	year
)

var spans = [...]struct {
	months       int
	this, before domain.Text
}{
	month:    {1, domain.Text{ZH: "本月", EN: "this month"}, domain.Text{ZH: "上月", EN: "last month"}},
	quarter:  {3, domain.Text{ZH: "本季度", EN: "this quarter"}, domain.Text{ZH: "上季度", EN: "last quarter"}},
	halfYear: {6, domain.Text{ZH: "本期", EN: "this half-year"}, domain.Text{ZH: "上个半年", EN: "the previous half-year"}},
	year:     {12, domain.Text{ZH: "本年度", EN: "this year"}, domain.Text{ZH: "上年", EN: "last year"}},
}

func (s span) at(ms int64) Period {
	t, n := time.UnixMilli(ms).In(china), time.Month(spans[s].months)
	return Period{time.Date(t.Year(), t.Month()-(t.Month()-1)%n, 1, 0, 0, 0, 0, china), s}
}

// MonthOf is the month in which a moment lies.
func MonthOf(ms int64) Month { return month.at(ms) }

// PeriodsOf returns the month, quarter, half-year and year in which a moment lies.
func PeriodsOf(ms int64) []Period {
	return []Period{month.at(ms), quarter.at(ms), halfYear.at(ms), year.at(ms)}
}

// ParseMonth reads 2026-11.
func ParseMonth(s string) (Month, bool) {
	t, err := time.ParseInLocation("2006-01", s, china)
	return Month{first: t}, err == nil
}

// ParsePeriod reads 2026-11, 2026-Q4, 2026-H2 or 2026.
func ParsePeriod(s string) (Period, bool) {
	digits, _, _ := strings.Cut(s, "-")
	january, ok := ParseMonth(digits + "-01")
	for n := 0; ok && n < 12; n++ {
		for _, p := range PeriodsOf(january.Add(n).From()) {
			if p.String() == s {
				return p, true
			}
		}
	}
	return Period{}, false
}

// String is the form that ParsePeriod reads.
func (p Period) String() string {
	digits, n := p.first.Format("2006"), strconv.Itoa(p.index()+1)
	return [...]string{month: p.first.Format("2006-01"), quarter: digits + "-Q" + n, halfYear: digits + "-H" + n, year: digits}[p.span]
}

// Title is how papers name it.
func (p Period) Title() string {
	switch p.span {
	case quarter:
		return fmt.Sprintf("%d年第%c季度", p.first.Year(), []rune("一二三四")[p.index()])
	case halfYear:
		return fmt.Sprintf("%d年%c半年", p.first.Year(), []rune("上下")[p.index()])
	case year:
		return p.first.Format("2006年度")
	default:
		return p.first.Format("2006年1月")
	}
}

// index is its place within its year, from zero.
func (p Period) index() int { return int(p.first.Month()-1) / p.Months() }

// This is how its own report refers to it, such as 本月.
func (p Period) This() domain.Text { return spans[p.span].this }

// Previous is how its report refers to the period before it, such as 上月.
func (p Period) Previous() domain.Text { return spans[p.span].before }

// Months is its length.
func (p Period) Months() int { return spans[p.span].months }

// IsYear reports whether the period before it is also the same period of last year.
func (p Period) IsYear() bool { return p.span == year }

// Date is its first day.
func (p Period) Date() string { return p.first.Format(time.DateOnly) }

// Add moves it by n times its own length.
func (p Period) Add(n int) Period { return Period{p.first.AddDate(0, n*p.Months(), 0), p.span} }

// YearBefore is the same period of the previous year.
func (p Period) YearBefore() Period { return Period{p.first.AddDate(-1, 0, 0), p.span} }

// From is when it begins, in Unix ms.
func (p Period) From() int64 { return p.first.UnixMilli() }

// To is when the next one begins.
func (p Period) To() int64 { return p.Add(1).From() }

func (p Period) has(at int64) bool { return p.From() <= at && at < p.To() }
