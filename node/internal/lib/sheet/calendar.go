package sheet

import (
	"cmp"
	"path"
	"regexp"
	"slices"
	"strings"
	"time"
)

// A plan of a month often has a row for each person and a column for each day.

// DayCell is a cell with content in the column of a day.
type DayCell struct {
	Row    Row
	Column int    // from 0
	Day    string // 2006-01-02
}

// fewestDays is how many columns of days make a calendar: a working week.
const fewestDays = 5

var (
	dayHeading = regexp.MustCompile(`^(?:(\d{1,2})月/?)?(\d{1,2})[日号]?$`)
	monthNamed = regexp.MustCompile(`(\d{1,2}|十[一二]?|[一二三四五六七八九])\s*月|(?:^|\D)20\d{2}[-./](\d{1,2})(?:$|[^-./\d])`)
	yearNamed  = regexp.MustCompile(`(?:^|\D)(20\d{2})[-./]\d`)
	// dayRemark is what stands around the day in its heading: 日期/1/周五.
	dayRemark = regexp.MustCompile(`^(值班)?日期/|[/ ]*\(?(星期|周)?[一二三四五六日天]\)?$`)
)

// DayColumns returns the columns whose headings are days, or nil if the table is no calendar.
func (t *Table) DayColumns() (columns []int) {
	for i, h := range t.Header {
		if _, why := t.dayOfHeading(h, 2000, 1); why == "" {
			columns = append(columns, i)
		}
	}
	if len(columns) < fewestDays {
		return nil
	}
	return columns
}

func (t *Table) dayOfHeading(heading string, year, month int) (day time.Time, why string) {
	heading = dayRemark.ReplaceAllString(trim(fold(heading)), "")
	heading = titled.ReplaceAllString(heading, "$1")
	if m := dayHeading.FindStringSubmatch(heading); m != nil {
		if month = cmp.Or(number(m[1]), month); month == 0 {
			return day, dateNoYear
		}
		heading = itoa(month) + "月" + m[2] + "日"
	}
	m, why := t.moment(heading, Text, year)
	return m.t, why
}

// titled is a day below a heading that is merged over all days, and names their month: 2027年1月/5.
var titled = regexp.MustCompile(`^\d{4}年(\d{1,2}月/\d{1,2}[日号]?)$`)

// month returns the only year and the only month that a sheet names, each 0 if there is none.
func (t *Table) month(file string) (year, month int) {
	for _, texts := range [][]string{append(slices.Clone(t.Header), t.Sheet), t.Above, {file}} {
		text := fold(strings.Join(texts, " "))
		var named []int
		for _, m := range monthNamed.FindAllStringSubmatch(madeOn.ReplaceAllString(text, ""), -1) {
			n, _ := countOf(m[1] + m[2])
			named = append(named, int(n))
		}
		if slices.Sort(named); month == 0 && len(slices.Compact(named)) == 1 {
			month = named[0]
		}
		year = cmp.Or(year, yearOf(madeOn.ReplaceAllString(text, "")))
		if m := yearNamed.FindStringSubmatch(madeOn.ReplaceAllString(text, "")); m != nil {
			year = cmp.Or(year, number(m[1]))
		}
	}
	return year, month
}

// madeOn is the day on which a table was written, which often lies in another month or year than its rows.
var madeOn = regexp.MustCompile(`(制表|填表|填报|报送|上报|导出|编制|打印|印发)(日期|时间)?[: ]*([\d年月日./-]+)`)

// DayCells returns the cells with content in the columns of days. The error is a *FileError if a day has no certain date.
func (t *Table) DayCells(columns []int) (cells []DayCell, err error) {
	for _, part := range t.parts() {
		year, month := part.month(strings.TrimSuffix(t.file, path.Ext(t.file)))
		days, last := map[int]string{}, time.Time{}
		for _, i := range columns {
			day, why := t.dayOfHeading(t.Header[i], year, month)
			switch {
			case why == dateNoYear || why == "" && !day.After(last):
				return nil, refuse("calendar_month",
					"这是一人一行、一天一列的表，但看不出每一列是哪年哪月。请在表题里写明，如“2027年1月值班表”；跨月的，请把表头写成完整日期",
					"The table has a row for each person and a column for each day, but its year and month are unclear. "+
						"Name them in the title, such as 2027年1月, or write whole dates as headings if it spans months.")
			case why == "":
				days[i], last = day.Format(dayForm), day
			}
		}
		var beyond error
		err := part.walk(func(r Row) bool {
			for _, i := range columns {
				if text := trim(fold(r.Cells[i].Text)); r.Aside != "" || isDash(text) || isWeekdays(r, columns) {
					continue
				}
				if days[i] == "" {
					beyond = refuseAt(r.Number, "calendar_day", "这个月没有“"+t.Header[i]+"”这一天，请核对月份",
						"The month has no day "+t.Header[i]+". Check the month.")
					return false
				}
				cells = append(cells, DayCell{r, i, days[i]})
			}
			return true
		})
		if err = cmp.Or(err, beyond); err != nil {
			return nil, err
		}
	}
	return cells, nil
}

var weekdayAlone = regexp.MustCompile(`^(星期|周)?[一二三四五六日天]$`)

// isWeekdays reports the row below the days that names their weekdays.
func isWeekdays(r Row, columns []int) bool {
	return !slices.ContainsFunc(columns[:fewestDays], func(i int) bool { return !weekdayAlone.MatchString(trim(r.Cells[i].Text)) })
}

// Rearranged returns a table of other rows that were made from this one's. Its notes and unread sheets stay.
func (t *Table) Rearranged(header []string, rows []Row) *Table {
	out := t.Unfold(nil, "", "")
	out.Header, out.src, out.RowCount = header, rowList(rows), len(rows)
	return out
}

type rowList []Row

func (l rowList) rows(yield func(Row) bool) error {
	for _, r := range l {
		if r.Cells = slices.Clone(r.Cells); !yield(r) {
			break
		}
	}
	return nil
}
