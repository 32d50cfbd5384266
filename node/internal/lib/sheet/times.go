package sheet

import (
	"cmp"
	"regexp"
	"strconv"
	"strings"
	"time"

	"github.com/fengqiao/fengqiao/node/internal/lib/cellformat"
)

// Time is a date or a moment that was read from a cell or from a value of a request.
type Time struct {
	At time.Time // in China's time zone
	// Clock says that a time of day was given. Without one, At is the midnight at which the day begins.
	Clock bool
}

// ReadTime reads a date or a moment as people and programs write it: 2026年12月25日 下午8点, 2026-12-25 20:00:00.0,
// ISO 8601 with any offset, 20261225200000, Unix time in seconds or their thousandths, or Excel's serial number.
// A time without a zone is China's. What is ambiguous, such as 01/02/2026, is not read.
func ReadTime(text string) (Time, bool) { return new(Table).TimeOf(Cell{Text: text}) }

// TimeOf reads a cell as ReadTime does. It also knows the year in the table's title, and the workbook's date system.
func (t *Table) TimeOf(c Cell) (Time, bool) {
	if c.Err != nil {
		return Time{}, false
	}
	m, why := t.moment(trim(fold(c.Text)), c.Kind, cmp.Or(t.year(), t.madeIn()))
	return Time{At: m.t, Clock: m.clock}, why == ""
}

// ReadClock reads a time of day without a day, such as 9:30, 下午3点 or 093000, as the time since midnight.
// A fraction such as 0.375 is Excel's way to write 9:00.
func ReadClock(text string) (time.Duration, bool) {
	s := trim(fold(text))
	if x, err := strconv.ParseFloat(s, 64); err == nil && dayFraction.MatchString(s) {
		return time.Duration(x * float64(24*time.Hour)).Round(time.Second), true
	}
	return parseClock(packedClock.ReplaceAllString(s, "$1:$2:$3"))
}

var (
	packedClock = regexp.MustCompile(`^(\d{2})(\d{2})(\d{2})$`)
	dayFraction = regexp.MustCompile(`^0\.\d{3,}$|^0\.(25|5|75)$`)
	// serialForm is a date that lost its format: five digits, perhaps a part of
	// a day. typedYear is what a person typed instead: 20241 for January 2024.
	serialForm = regexp.MustCompile(`^\d{5}(\.\d+)?$`)
	typedYear  = regexp.MustCompile(`^(19|20)\d{3}$`)
	// unixForm is a time from September 2001 on, in seconds down to nanoseconds.
	unixForm = regexp.MustCompile(`^(?:/Date\()?([1-9]\d{9})(?:((?:\d{3}){1,3})|\.(\d{1,9}))?(?:(?:[+-]\d{4})?\)/)?$`)
	// packedForm is a day with its time and no separators. It begins with the century, which Unix times of today do not.
	packedForm = regexp.MustCompile(`^((?:19|20)\d{6})[ T_-]?(\d{2})(\d{2})(?:(\d{2})(?:\.?(\d{3}))?)?(Z|[+-]\d{2}:?\d{2})?$`)
	// zoneForm is the zone behind a time. 9:00-11:00 is a period, so an offset to the west needs ISO's T or four bare digits.
	zoneForm = regexp.MustCompile(
		`^(.*\d:\d{2}(?:[.,]\d+)?) ?(?:(Z|UTC|GMT)|(CST)|(?:UTC|GMT)?([+-])(\d{1,2})(?:(:?)(\d{2}))?(?: (?:CST|UTC))?)$`)
)

// englishLayouts are how Java, HTTP and JavaScript print a time.
var englishLayouts = []string{time.UnixDate, time.RFC1123Z, time.RFC1123, "Mon Jan 2 2006 15:04:05 GMT-0700", "Jan 2, 2006 3:04:05 PM"}

// moment reads every form of a time, or says why it cannot. year completes a date without one.
func (t *Table) moment(s string, kind Kind, year int) (moment, string) {
	if serialForm.MatchString(s) && (kind == Number || kind == Text && !typedYear.MatchString(s)) {
		x, err := strconv.ParseFloat(s, 64)
		if at, ok := cellformat.FromSerial(x, t.date1904); ok && err == nil {
			return moment{t: at.Add(-8 * time.Hour).In(local), clock: x != float64(int(x))}, ""
		}
	}
	if m := packedForm.FindStringSubmatch(s); m != nil {
		s = m[1] + "T" + m[2] + ":" + m[3] + ":" + cmp.Or(m[4], "00") + "." + cmp.Or(m[5], "0") + m[6]
	} else if m := unixForm.FindStringSubmatch(s); m != nil && isUnixTime(s, int64(number(m[1]))) {
		return moment{t: time.Unix(int64(number(m[1])), 0).Add(milliseconds(m[2] + m[3])).In(local), clock: true}, ""
	}
	if at, ok := englishTime(s); ok {
		return moment{t: at, clock: true}, ""
	}
	s, ahead, ok := cutZone(s)
	if !ok {
		return moment{}, dateUnknown
	}
	m, why := parseMoment(s, year)
	if why == "" {
		m.t = m.t.Add(ahead)
	}
	return m, why
}

// isUnixTime tells a Unix time from a number of the same length. From May 2033 on it no longer begins with 1, and looks like
// a ticket's number (2612250001) or a day with its hour (2034061512). It then counts only up to a year ahead, and if it is no such day.
func isUnixTime(text string, seconds int64) bool {
	if seconds < 2e9 {
		return true
	}
	_, err := time.Parse("2006010215", text)
	dayWithHour := err == nil && strings.HasPrefix(text, "20")
	return !dayWithHour && seconds < time.Now().AddDate(1, 0, 0).Unix()
}

// cutZone removes the zone from a time, and says how far China is ahead of that zone.
func cutZone(s string) (rest string, ahead time.Duration, ok bool) {
	const china = 8 * time.Hour
	m := zoneForm.FindStringSubmatch(s)
	switch {
	case m == nil:
		return s, 0, true
	case m[2] != "":
		return m[1], china, true
	case m[3] != "":
		return m[1], 0, true
	}
	offset := time.Duration(number(m[5]))*time.Hour + time.Duration(number(m[7]))*time.Minute
	if m[4] == "+" {
		return m[1], china - offset, offset <= 14*time.Hour
	}
	noPeriod := strings.Contains(s, "T") || m[6] == "" && m[7] != "" && strings.Count(m[1], ":") == 2
	return m[1], china + offset, noPeriod && offset <= 12*time.Hour
}

// englishTime reads a time with the name of its month. CST is China Standard Time; other names of zones are ambiguous.
func englishTime(s string) (time.Time, bool) {
	if s == "" || s[0] < 'A' || s[0] > 'Z' {
		return time.Time{}, false
	}
	s, _, _ = strings.Cut(s, " (")
	for _, layout := range englishLayouts {
		at, err := time.ParseInLocation(layout, s, time.FixedZone("CST", 8*3600))
		if zone, _ := at.Zone(); err == nil && (zone == "CST" || zone == "GMT" || zone == "UTC" || zone == "") {
			return at.In(local), true
		}
	}
	return time.Time{}, false
}

// milliseconds reads the digits behind the point of a second.
func milliseconds(digits string) time.Duration {
	return time.Duration(number((digits + "000")[:3])) * time.Millisecond
}
