package tickets

import (
	"cmp"
	"regexp"
	"strconv"
	"strings"
	"time"

	"golang.org/x/text/unicode/norm"

	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/lib/clock"
	"github.com/fengqiao/fengqiao/node/internal/lib/sheet"
	"github.com/fengqiao/fengqiao/search/numerals"
)

// This file reads when a ticket began and when it is due.

// period is a deadline such as 48小时. Its zero value is none.
type period struct {
	length   time.Duration
	workdays int
}

// end returns when a period ends. Working days count from the next day, and the last lasts to its end.
func (p period) end(from int64, calendar *clock.Calendar) int64 {
	if p.workdays == 0 {
		return from + p.length.Milliseconds()
	}
	day := clock.DayOf(from)
	for left := p.workdays; left > 0; {
		if day++; calendar.Works(day) {
			left--
		}
	}
	return day.End() - time.Minute.Milliseconds()
}

// begin completes the deadline of a ticket that gives a period. start counts where the ticket names no beginning.
func (t *ticket) begin(start int64, calendar *clock.Calendar) {
	if t.period != (period{}) {
		t.due = t.period.end(cmp.Or(t.at, start), calendar)
	}
}

var (
	periodForm = regexp.MustCompile(
		`(?i)^限?(\d{1,4}(?:\.\d+)?|[一二两三四五六七八九十]{1,3})个?(分钟|小时|h|工作日|工作天|自然日|天|日|d|周)(?:以?内|之内)?(?:办结)?$`)
	unitInHeading = regexp.MustCompile(`\((?:单位:)?个?(分钟|小时|工作日|自然日|天|日)\)$`)
	bareNumber    = regexp.MustCompile(`^\d{1,4}(\.\d+)?$`)
	yearLast      = regexp.MustCompile(`^(\d{1,2})[-/.](\d{1,2})[-/.](\d{4})\b`)
	digits        = regexp.MustCompile(`\d+`)
	unitLengths   = map[string]time.Duration{"分钟": time.Minute, "小时": time.Hour, "h": time.Hour, "周": 7 * 24 * time.Hour}
)

func periodOf(value string) (period, bool) {
	m := periodForm.FindStringSubmatch(strings.ReplaceAll(value, " ", ""))
	if m == nil {
		return period{}, false
	}
	n, err := strconv.ParseFloat(m[1], 64)
	if err != nil {
		whole, ok := numerals.Parse(m[1])
		if !ok {
			return period{}, false
		}
		n = float64(whole)
	}
	if strings.HasPrefix(m[2], "工作") {
		return period{workdays: int(n)}, n >= 1 && n == float64(int(n))
	}
	return period{length: time.Duration(n * float64(cmp.Or(unitLengths[strings.ToLower(m[2])], 24*time.Hour)))}, n > 0
}

// Shapes of times about which the administrator can say more than that they are none.
const (
	shapeNumber   = "#"
	shapeYearLast = "#/#/#"
)

// shapeOf names a way to write times, so that one answer serves all that are written so.
func shapeOf(value string) string {
	switch {
	case bareNumber.MatchString(value):
		return shapeNumber
	case yearLast.MatchString(value):
		return shapeYearLast
	}
	return shortWord(digits.ReplaceAllString(value, "#"))
}

// spelledOut returns a time with what its heading or the administrator says of it: a unit, or the order of day and month.
func (r *reader) spelledOut(key, heading, value string) string {
	shape := shapeOf(value)
	meaning := r.meaning(key, shape)
	switch unit := unitInHeading.FindStringSubmatch(norm.NFKC.String(heading)); {
	case shape == shapeNumber && meaning == "" && unit != nil:
		return value + unit[1]
	case meaning == "" || meaning == meansNothing:
		return value
	case shape == shapeNumber:
		return value + meaning
	case meaning == meansDayFirst:
		return yearLast.ReplaceAllString(value, "$3-$2-$1")
	case meaning == meansMonthFirst:
		return yearLast.ReplaceAllString(value, "$3-$1-$2")
	}
	return meaning
}

// timeCell is what one column says of a time.
type timeCell struct {
	heading, value string
	day            time.Time     // with its time of day if exact
	exact          bool          // a time of day was written
	clock          time.Duration // a time of day alone
	isClock        bool
	period         period
}

// earliest is the first time that a ticket can name. What lies before is a placeholder or a slip.
var earliest = time.Date(2000, 1, 1, 0, 0, 0, 0, records.Local)

func (r *reader) timeCellOf(key string, l layout, column int, cell sheet.Cell) timeCell {
	c := timeCell{heading: l.names[column], value: cell.Text}
	cell.Text = r.spelledOut(key, c.heading, norm.NFKC.String(cell.Text))
	if p, is := periodOf(cell.Text); is && key == keyDue {
		c.period = p
		return c
	}
	latest := r.now.AddDate(0, 0, 1)
	if key == keyDue {
		latest = r.now.AddDate(30, 0, 0)
	}
	if read, is := l.table.TimeOf(cell); !is {
		c.clock, c.isClock = sheet.ReadClock(cell.Text)
	} else if !read.At.Before(earliest) && read.At.Before(latest) {
		c.day, c.exact = read.At, read.Clock || strings.Contains(cell.Text, ":")
	}
	return c
}

// readTimes reads the beginning and the deadline. Each may stand in one column, or in one for the day and
// one for the time. A value that is not used stays in a note, and one that is not understood is asked about.
func (r *reader) readTimes(t *ticket, l layout, row sheet.Row) {
	for _, key := range []string{keyAt, keyDue} {
		var cells []timeCell
		for i := range l.keys {
			if l.keys[i] == key && !nothing.MatchString(row.Cells[i].Text) {
				cells = append(cells, r.timeCellOf(key, l, i, row.Cells[i]))
			}
		}
		for _, c := range t.takeTime(key, cells) {
			t.keep(c.heading, c.value)
			shape := shapeOf(norm.NFKC.String(c.value))
			if c.day.IsZero() && c.period == (period{}) && r.meaning(key, shape) != meansNothing {
				d := TicketDoubt{Kind: doubtTime, Field: key, Name: c.heading, Word: shape, Example: shortExample(c.value)}
				if r.meaning(key, shape) != "" { // the answer does not fit this value
					d = TicketDoubt{Kind: doubtValue, Field: key, Name: c.heading}
				}
				t.doubt(d)
			}
		}
	}
}

// takeTime sets a time from its cells, and returns those that it did not use.
func (t *ticket) takeTime(key string, cells []timeCell) (unused []timeCell) {
	var best, beside *timeCell
	for i := range cells {
		if c := &cells[i]; !c.day.IsZero() && (best == nil || c.exact && !best.exact) {
			best = c
		}
	}
	for i := range cells {
		switch c := &cells[i]; {
		case c == best:
		case best == nil && t.period == (period{}) && c.period != (period{}):
			t.period = c.period
		case best != nil && beside == nil && c.isClock && isMidnight(best.day):
			beside = c
		case best != nil && !c.exact && !c.day.IsZero() && clock.DayOf(c.day.UnixMilli()) == clock.DayOf(best.day.UnixMilli()):
		default:
			unused = append(unused, *c)
		}
	}
	if best == nil {
		return unused
	}
	at := best.day
	if beside != nil {
		at = at.Add(beside.clock)
	} else if key == keyDue && !best.exact { // a day lasts to its end
		at = at.Add(24*time.Hour - time.Minute)
	}
	if key == keyDue {
		t.due = at.UnixMilli()
	} else {
		t.at = at.UnixMilli()
	}
	return unused
}

func isMidnight(at time.Time) bool { return clock.DayOf(at.UnixMilli()).Start() == at.UnixMilli() }

func minute(ms int64) string { return time.UnixMilli(ms).In(records.Local).Format("2006-01-02 15:04") }
