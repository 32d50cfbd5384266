package sheet

import (
	"cmp"
	"fmt"
	"regexp"
	"strings"
)

// epoch is how databases export an empty date. Without its time of day it may be a birthday.
var epoch = regexp.MustCompile(`^1970[-/]0?1[-/]0?1( 0?[08]:00(:00(\.0+)?)?)?$`)

func (c *Converter) date(f *Field, s string, cell Cell) (any, *CellError) {
	if m := epoch.FindStringSubmatch(s); m != nil && !cell.Corrected {
		c.doubt = wrong("empty_date", "1970年1月1日多半是系统导出的空值，请核对", "1 January 1970 is probably a database's empty date. Check it.")
		if m[1] != "" && !f.Required {
			return nil, nil
		}
	}
	if cell.noDay && strings.HasSuffix(s, "-01") { // Excel adds the first day to a month that was typed.
		return nil, f.noDate(dateNoDay, Date)
	}
	m, why := c.moment(f, s, cell)
	if why != "" && cutTime.MatchString(s) {
		return nil, hourLost(f.Title, s)
	}
	if why != "" {
		return nil, f.noDate(why, cell.Kind)
	}
	day := m.t.Format(dayForm)
	if err := c.within(f, day); err != nil {
		return nil, err
	}
	if f.Type == TypeDateTime {
		return m.t.UnixMilli(), nil
	}
	return day, nil
}

var tenthDay = regexp.MustCompile(`^\d{1,2}\.[123]$`)

// moment reads a date, and settles a year that its cell does not display. Excel gives such a cell the year in which it was typed.
func (c *Converter) moment(f *Field, s string, cell Cell) (moment, string) {
	written, why := c.table.moment(s, cell.Kind, 0)
	year, titled := c.rowYear, cmp.Or(c.sheetYear, c.Year)
	if year == 0 && !c.made.IsZero() {
		year = c.made.Year()
	}
	if why == "" && (!cell.noYear || year == 0) {
		if off := written.t.Year() - titled; titled != 0 && !cell.Corrected && !f.Old && !f.Future && (off > 1 || off < -1) {
			c.doubt = wrong("other_year", fmt.Sprintf("表题是 %d 年，请核对年份", titled), fmt.Sprintf("The table is of %d. Check the year.", titled))
		}
		return written, why
	}
	if cell.Kind == Number && tenthDay.MatchString(s) {
		c.doubt = wrong("zero_dropped", "Excel 会去掉末尾的 0，也可能是 "+s+"0", "Excel drops a last 0, so it may be "+s+"0.")
	}
	typedIn := 0
	if why == "" {
		s, typedIn = written.t.Format("1月2日 15:04:05"), written.t.Year()
	}
	m, why := c.table.moment(s, Text, year)
	if why == "" && c.rowYear == 0 && !f.Future && !m.t.Before(c.made.AddDate(0, 0, 1)) && !c.made.IsZero() {
		c.doubt = wrong("year_before", "没有写年份；当年的这一天晚于填报日期，所以按上一年",
			"It has no year. That day would lie after the table was made, so it counts as the year before.")
		return c.table.moment(s, Text, year-1)
	}
	if why == "" && typedIn != 0 && typedIn != year {
		c.doubt = wrong("year_typed", fmt.Sprintf("没有显示年份，按表题的 %d 年；Excel 里存的是 %d 年", year, typedIn),
			fmt.Sprintf("It displays no year, and counts as the table's %d. Excel holds %d.", year, typedIn))
	}
	return m, why
}

// noDate says what a date lacks.
func (f *Field) noDate(why string, kind Kind) *CellError {
	switch {
	case why == dateNoDay && kind == Number:
		return wrong(why, f.Title.ZH+"没有日：Excel 把 2024.10 这样的日期存成了数字。请把这一列设为“文本”，写成 2024-10-31",
			f.Title.EN+" has no day: Excel keeps dates such as 2024.10 as numbers. Format the column as Text and write 2024-10-31.")
	case why == dateOrder:
		return wrong(why, f.Title.ZH+"的日和月分不清先后，请把年写在最前面，如 2024-01-31",
			f.Title.EN+" may begin with the day or the month. Write the year first, as in 2024-01-31.")
	case why == dateNoDay:
		return wrong(why, f.Title.ZH+"没有写到日，请写成 2024-01-31 的形式", f.Title.EN+" has no day. Write it as 2024-01-31.")
	case why == dateNoYear:
		return wrong(
			why,
			f.Title.ZH+"没有写年份，表题里也没有，请写成 2024-01-31 的形式",
			f.Title.EN+" has no year, and the title of the table names none. Write it as 2024-01-31.",
		)
	case f.Type == TypeDateTime:
		return wrong(
			why,
			f.Title.ZH+"不是能识别的日期和时间，请写成 2024-01-31 14:30 的形式",
			f.Title.EN+" is not a known form of date and time. Write it as 2024-01-31 14:30.",
		)
	}
	return wrong(why, f.Title.ZH+"不是能识别的日期，请写成 2024-01-31 的形式（年份写四位）",
		f.Title.EN+" is not a known form of date. Write it as 2024-01-31, the year in four digits.")
}

// Earliest days: the first of the People's Republic for matters, and for
// dates of birth a bound that keeps out the 1900 of empty Excel cells.
const (
	earliestDay = "1949-10-01"
	oldestDay   = "1901-01-01"
)

func (c *Converter) within(f *Field, day string) *CellError {
	switch {
	case !f.Old && day < earliestDay:
		return wrong("too_early", f.Title.ZH+"早于 1949 年，请核对年份", f.Title.EN+" is before 1949. Check the year.")
	case day < oldestDay:
		return wrong("too_early", f.Title.ZH+"早于 1901 年，请核对年份", f.Title.EN+" is before 1901. Check the year.")
	case !f.Future && day > c.latest:
		return wrong("in_future", f.Title.ZH+"在将来，请核对日期", f.Title.EN+" is in the future. Check the date.")
	}
	return nil
}
