package dossier

import (
	"fmt"
	"regexp"
	"strconv"
	"strings"
	"time"

	"github.com/fengqiao/fengqiao/search/numerals"
)

const (
	firstYear = 1949
	numeral   = `[\d〇○◯零OoQ口一二三四五六七八九十廿卅lI—-]`
	someDate  = `(?:(` + numeral + `{2,4})年(` + numeral + `{1,2})月(` + numeral + `{1,3})[日号曰]?|(\d{4})[-./](\d\d?)[-./](\d\d?))`
)

var (
	acceptedDate = regexp.MustCompile(`(?:受理|受案|立案|收案|登记)(?:日期|时间):?` + someDate)
	appliedDate  = regexp.MustCompile(`申请(?:日期|时间):?` + someDate)
	laterDate    = regexp.MustCompile(`(?:调解|协议|签订|结案|立卷|归档)(?:日期|时间):?` + someDate)
	signedDate   = regexp.MustCompile(`^(?:日期:?|时间:?)?` + someDate + `$`)
	anyDate      = regexp.MustCompile(someDate)
	// misread replaces what OCR makes of 〇 and 一, and the short forms of 20 and 30.
	misread = strings.NewReplacer("◯", "0", "O", "0", "o", "0", "Q", "0", "口", "0", "—", "1", "-", "1", "l", "1", "I", "1",
		"廿", "2十", "卅", "3十")
)

// date finds the day of acceptance. Failing that it takes the day of the application, of the first signed paper, or of a later
// stage. A date inside a sentence is never taken, since it may be a birthday or the day of the quarrel.
func date(rows []row, file row, numbered int, today string) Value {
	var signed []Value
	for _, pattern := range []*regexp.Regexp{acceptedDate, appliedDate, signedDate, laterDate} {
		var found []Value
		for _, r := range rows {
			if v := dateIn(r, pattern, numbered, today); v.Text != "" {
				found = append(found, v)
			}
		}
		if pattern == acceptedDate && len(found) > 0 {
			return agreed(found)
		}
		signed = append(signed, found...)
	}
	if len(signed) > 0 {
		return signed[0].doubted(OtherDay)
	}
	return dateIn(file, anyDate, numbered, today)
}

// Day reads a date that a person typed, such as 2019.3.5, 20190305 or 2019年3月5日. It returns "" for anything else, and after today.
func Day(typed, today string) string {
	typed = squeeze(tidy(typed))
	if day, err := time.Parse("20060102", typed); err == nil {
		typed = day.Format(time.DateOnly)
	}
	if v := dateIn(row{text: typed, page: 1}, signedDate, 0, today); v.Doubt == "" {
		return v.Text
	}
	return ""
}

func dateIn(r row, pattern *regexp.Regexp, numbered int, today string) Value {
	m := pattern.FindStringSubmatch(squeeze(r.text))
	if m == nil {
		return Value{}
	}
	year, mended := wholeYear(inFigures(m[1]+m[4]), numbered)
	text := fmt.Sprintf("%04d-%02d-%02d", year, count(m[2]+m[5]), count(m[3]+m[6]))
	if _, err := time.Parse(time.DateOnly, text); err != nil || year < firstYear || text > today {
		return Value{}
	}
	switch v := r.value(text, m[0]); {
	case numbered != 0 && year != numbered:
		return v.doubted(Differs)
	case mended && numbered == 0:
		return v.doubted(Unclear)
	default:
		return v
	}
}

// wholeYear mends a year that lost a digit, as 二〇一九 often loses its 〇. The year of the dossier's number helps.
func wholeYear(digits string, numbered int) (year int, mended bool) {
	year, _ = strconv.Atoi(digits) // 0 is no year.
	switch {
	case len(digits) == 4:
		return year, false
	case numbered != 0 && regexp.MustCompile(strings.Join(strings.Split(digits, ""), ".*")).MatchString(strconv.Itoa(numbered)):
		return numbered, true
	case len(digits) == 3 && year/100 == 2 && year%100 >= 10:
		return 2000 + year%100, true
	}
	return 0, false
}

// count reads a month or a day, such as 03, 十 or 二十一. It returns 0 for anything else.
func count(text string) int {
	value, rest := numerals.Cut(inFigures(text))
	if rest != "" {
		return 0
	}
	return int(value)
}

func inFigures(text string) string { return numerals.ReplaceDigits(misread.Replace(text)) }
