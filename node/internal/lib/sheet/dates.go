package sheet

import (
	"regexp"
	"strconv"
	"strings"
	"time"

	"github.com/fengqiao/fengqiao/search/numerals"
)

// Forms in which dates leave this package.
const (
	dayForm    = "2006-01-02"
	momentForm = "2006-01-02 15:04:05"
)

// local is the one zone that the country uses.
var local = time.FixedZone("UTC+8", 8*3600)

func badSerial(row, column int, value string) *CellError {
	return cellError(row, column, value, "bad_serial",
		"这一格被 Excel 当成 1900 年前后的日期，多半是空值或数字误设为日期格式，请核对后重新填写",
		"Excel shows this cell as a date around 1900, which is usually a blank or a number in date format. Check it and type it again.")
}

// dateForm: 2024-01-02, 2024/1/2, 2024.1.2, 2024年1月2日, 20240102, 24.1.2,
// and 1月2日 for tables that name the year elsewhere, each with an optional
// time of day.
var (
	dateForm = regexp.MustCompile(
		`^(?:(\d{4})(\d{2})(\d{2})|(\d{4}|\d{2})[-/.、年](\d{1,2})[-/.、月](\d{1,2})[日号]?|(\d{1,2})月(\d{1,2})[日号]?)(?:[ T,]*(\S.*))?$`,
	)
	monthForm   = regexp.MustCompile(`(?i)^(?:19|20)\d{2}(?:[-/.年](\d{1,2})月?)?$|^` + months + `-\d{2}$`)
	yearLast    = regexp.MustCompile(`^\d{1,2}[-/.]\d{1,2}[-/.](19|20)\d{2}\b`)
	excelMonth  = regexp.MustCompile(`(?i)^(\d{1,2})-(` + months + `)$`)
	weekday     = regexp.MustCompile(`\(?(星期|周|礼拜)[一二三四五六日天]\)?|\s*\((元旦|除夕|春节|清明|五一|端午|中秋|国庆)节?\)`)
	monthAndDay = regexp.MustCompile(`^(\d{1,2})[./](\d{1,2})$`)
	halfDay     = regexp.MustCompile(`(?is)^(凌晨|清晨|早上|早晨|上午|中午|下午|傍晚|晚上?|夜[里间]|[深半午]夜|am|pm)?(.*?)(am|pm)?$`)
	timeForm    = regexp.MustCompile(`^(\d{1,2})(?::|时|点)(?:(\d{1,2})(?::(\d{1,2})(?:[.,](\d{1,9}))?|分(?:(\d{1,2})秒)?)?|(半|整))?$`)
)

// moment is a parsed date with what it said of the time.
type moment struct {
	t     time.Time
	clock bool // a time of day was given
}

// Why a text is no date. Each has its own sentence, since the way out differs.
const (
	dateUnknown = "bad_date"
	dateNoYear  = "no_year"
	dateNoDay   = "no_day"
	dateOrder   = "date_order"
)

// parseMoment reads a date as people write it. year is that of the table,
// for cells that name none; 0 when it is not known.
func parseMoment(s string, year int) (moment, string) {
	s = strings.TrimSpace(weekday.ReplaceAllString(chineseDate(s), " "))
	if m := monthAndDay.FindStringSubmatch(s); m != nil {
		s = m[1] + "月" + m[2] + "日"
	}
	if m := excelMonth.FindStringSubmatch(s); m != nil {
		s = strconv.Itoa(1+strings.Index("janfebmaraprmayjunjulaugsepoctnovdec", strings.ToLower(m[2]))/3) + "月" + m[1] + "日"
	}
	m := dateForm.FindStringSubmatch(s)
	switch {
	case yearLast.MatchString(s):
		return moment{}, dateOrder
	case m == nil && monthForm.MatchString(s):
		return moment{}, dateNoDay
	case m == nil:
		return moment{}, dateUnknown
	case m[7] != "" && year == 0:
		return moment{}, dateNoYear
	case m[7] == "":
		year = number(m[1] + m[4])
	}
	if len(m[4]) == 2 {
		if year < 13 { // 08.3.5 may begin with a day
			return moment{}, dateNoYear
		}
		year = century(year)
	}
	month, day := number(m[2]+m[5]+m[7]), number(m[3]+m[6]+m[8])
	t := time.Date(year, time.Month(month), day, 0, 0, 0, 0, local)
	if int(t.Month()) != month || t.Day() != day {
		return moment{}, dateUnknown
	}
	if m[9] == "" {
		return moment{t: t}, ""
	}
	past, ok := parseClock(m[9])
	if !ok {
		return moment{}, dateUnknown
	}
	return moment{t: t.Add(past), clock: true}, ""
}

// century: 24 is 2024, 65 is 1965.
func century(year int) int {
	if year < 50 {
		return 2000 + year
	}
	return 1900 + year
}

// parseClock reads a time of day: 9:30, 9时30分, 下午3点, 3:30 PM, 24:00.
func parseClock(s string) (time.Duration, bool) {
	half := halfDay.FindStringSubmatch(strings.ReplaceAll(s, " ", ""))
	m := timeForm.FindStringSubmatch(half[2])
	if m == nil {
		return 0, false
	}
	hour, minute, second := number(m[1]), number(m[2]), number(m[3]+m[5])
	if m[6] == "半" {
		minute = 30
	}
	if hour > 24 || hour == 24 && minute+second > 0 || minute > 59 || second > 59 {
		return 0, false
	}
	hour = in24(hour, half[1]+half[3])
	past := time.Duration(hour)*time.Hour + time.Duration(minute)*time.Minute +
		time.Duration(second)*time.Second + milliseconds(m[4])
	return past, true
}

// in24 applies the half of the day that stands beside an hour.
func in24(hour int, half string) int {
	switch strings.ToLower(half) {
	case "晚上", "晚", "夜里", "夜间", "深夜", "半夜", "午夜": // 晚上12点 ends its day, and 夜里1点 is early.
		if hour > 4 && hour <= 12 {
			return hour + 12
		}
	case "下午", "傍晚", "pm":
		if hour < 12 {
			return hour + 12
		}
	case "中午":
		if hour < 3 {
			return hour + 12
		}
	case "凌晨", "am":
		if hour == 12 {
			return 0
		}
	}
	return hour
}

// chineseDay is a date in words: 二〇二四年三月五日.
var chineseDay = regexp.MustCompile(`^([〇零○Oo0一二三四五六七八九\d]{4}年)?([一二三四五六七八九十\d]{1,3})月([一二三四五六七八九十\d]{1,3})([日号]?.*)$`)

// chineseDate turns a date in words into one in digits.
func chineseDate(s string) string {
	m := chineseDay.FindStringSubmatch(s)
	if m == nil {
		return s
	}
	month, okMonth := countOf(m[2])
	day, okDay := countOf(m[3])
	if !okMonth || !okDay {
		return s
	}
	year := strings.NewReplacer("O", "0", "o", "0").Replace(numerals.ReplaceDigits(m[1]))
	return year + strconv.FormatInt(month, 10) + "月" + strconv.FormatInt(day, 10) + m[4]
}

// yearForm is how titles, sheets and files name a year.
var yearForm = regexp.MustCompile(`((?:19|20)\d{2})\s*年`)

// yearOf is the only year that the texts name, or 0.
func yearOf(texts ...string) int {
	year := 0
	for _, s := range texts {
		for _, m := range yearForm.FindAllStringSubmatch(fold(s), -1) {
			if n := number(m[1]); year == 0 || year == n {
				year = n
			} else {
				return 0
			}
		}
	}
	return year
}

// matterYear is the year in the number of a matter: 枫人调〔2024〕0101号.
var matterYear = regexp.MustCompile(`[〔\[(（]((?:19|20)\d{2})[〕\])）]`)

// numberYear is the year that the numbers of a row name.
func numberYear(r Row) int {
	for _, c := range r.Cells {
		if m := matterYear.FindStringSubmatch(c.Text); m != nil {
			return number(m[1])
		}
	}
	return 0
}

// number parses digits that a pattern has matched; none are 0.
func number(digits string) int {
	n, err := strconv.Atoi(digits)
	if err != nil {
		return 0
	}
	return n
}
