package cellformat

import (
	"fmt"
	"math"
	"slices"
	"strings"
	"time"

	"github.com/xuri/nfp"
)

// Serial numbers of Excel. Before 61 the 1900 system counts a 29 February that never was; such cells are empty or misread figures.
const (
	firstSerial = 61
	lastSerial  = 2958465 // 9999-12-31
)

// FromSerial turns a serial number of Excel into a time in UTC, to the second.
func FromSerial(x float64, from1904 bool) (time.Time, bool) {
	epoch, first := time.Date(1899, 12, 30, 0, 0, 0, 0, time.UTC), float64(firstSerial)
	if from1904 {
		epoch, first = time.Date(1904, 1, 1, 0, 0, 0, 0, time.UTC), 0
	}
	if !(x >= first && x <= lastSerial) {
		return time.Time{}, false
	}
	days, part := math.Modf(x)
	return epoch.AddDate(0, 0, int(days)).Add(time.Duration(math.Round(part*86400)) * time.Second), true
}

func isTimeCode(t nfp.Token) bool {
	return t.TType == nfp.TokenTypeDateTimes || t.TType == nfp.TokenTypeElapsedDateTimes
}

var layouts = map[string]string{
	"y": "06", "yy": "06", "yyy": "2006", "yyyy": "2006", "e": "2006", "m": "1", "mm": "01", "mmm": "Jan", "mmmm": "January",
	"d": "2", "dd": "02", "ddd": "Mon", "dddd": "Monday", "hh": "15", "s": "5", "ss": "05",
}

// showTime writes hours from 0 to 23, also where the format has AM and PM.
func (v *Value) showTime(x float64, tokens []nfp.Token, from1904 bool) {
	var codes []string
	for _, t := range tokens {
		if isTimeCode(t) {
			codes = append(codes, strings.ToLower(t.TValue))
		}
	}
	has := func(some ...string) bool {
		return slices.ContainsFunc(codes, func(c string) bool { return slices.Contains(some, c) })
	}
	v.IsTime, v.Year, v.Day, v.Clock = true, has("y", "yy", "yyy", "yyyy", "e"), has("d", "dd"), has("h", "hh", "s", "ss")
	at, isDate := FromSerial(x, from1904 || x < 1 && v.Clock && !v.Day)
	if v.Shown = v.Exact; !isDate {
		return
	}
	var out strings.Builder
	next := 0
	for _, t := range tokens {
		if !isTimeCode(t) {
			out.WriteString(literalOf(t))
			continue
		}
		code := codes[next]
		next++
		isMinute := next > 1 && strings.HasPrefix(codes[next-2], "h") || next < len(codes) && strings.HasPrefix(codes[next], "s")
		switch {
		case isMinute && (code == "m" || code == "mm"):
			fmt.Fprintf(&out, "%0*d", len(code), at.Minute())
		case code == "h":
			fmt.Fprint(&out, at.Hour())
		case strings.HasPrefix(code, "aaa"):
			out.WriteString("星期" + string([]rune("日一二三四五六")[at.Weekday()]))
		default:
			out.WriteString(at.Format(layouts[code]))
		}
	}
	v.At, v.Shown = at, strings.TrimSpace(out.String())
}
