package numbers

import (
	"strconv"
	"strings"

	"github.com/fengqiao/fengqiao/search/numerals"
)

// dateAt reads 2018年9月17日, 二〇一八年九月十七日, 2018-09-17, 2018.9.17 or 20180917, also without the day or, in words, the year.
func dateAt(s string) (Number, bool) {
	year, rest := yearAt(s)
	var month, day int
	switch sign := first(rest); {
	case year == 0:
		if month, day, rest = monthAt(s); day == 0 {
			return Number{}, false
		}
	case sign == '年':
		if month, day, rest = monthAt(rest[hanBytes:]); month == 0 {
			return Number{End: len(s) - len(rest), Term: strconv.Itoa(year) + "年", Wider: []string{strconv.Itoa(year)}}, true
		}
	case strings.ContainsRune("-/.", sign):
		if month, rest = smallAt(rest[1:], 12); first(rest) == sign {
			if d, after := smallAt(rest[1:], 31); d > 0 {
				day, rest = d, after
			}
		}
		if day == 0 && sign == '.' { // 2018.9 may be a sum.
			return Number{}, false
		}
	default:
		digits, after := cutDigits(rest)
		if len(digits) != 4 || first(after) == '元' {
			return Number{}, false
		}
		month, _ = smallAt(digits[:2], 12)
		if day, _ = smallAt(digits[2:], 31); day == 0 {
			return Number{}, false
		}
		rest = after
	}
	n := dateTerms(year, month, day)
	n.End = len(s) - len(rest)
	return n, month > 0
}

func dateTerms(year, month, day int) Number {
	y, m, d := strconv.Itoa(year), strconv.Itoa(month), strconv.Itoa(day)
	ofYear := []string{y, y + "年", y + "." + strings.TrimSuffix(m, "0"), y + ".0" + m}
	switch {
	case year == 0:
		return Number{Term: m + "月" + d + "日"}
	case day == 0:
		return Number{Term: y + "年" + m + "月", Wider: ofYear}
	}
	return Number{Term: y + "年" + m + "月" + d + "日", Wider: append(ofYear, y+"年"+m+"月", m+"月"+d+"日")}
}

// yearAt reads four digits from 1900 to 2099, or returns 0. Typists write the 〇 also as a letter or a figure.
func yearAt(s string) (year int, rest string) {
	rest = s
	for range 4 {
		switch r := first(rest); {
		case isDigit(r):
			year, rest = year*10+int(r-'0'), rest[1:]
		case r == 'o':
			year, rest = year*10, rest[1:]
		case numerals.Digit(r) >= 0:
			year, rest = year*10+numerals.Digit(r), rest[hanBytes:]
		default:
			return 0, s
		}
	}
	if year < 1900 || year > 2099 {
		return 0, s
	}
	return year, rest
}

// monthAt reads 9月17日, 9月17号, 9月17 or 9月. What is missing is 0.
func monthAt(s string) (month, day int, rest string) {
	month, rest = smallAt(s, 12)
	rest, ok := cutAny(rest, "月")
	if !ok || month == 0 {
		return 0, 0, s
	}
	day, after := smallAt(rest, 31)
	if after, ok = cutAny(after, "日", "号"); day > 0 && (ok || after == "") {
		return month, day, after
	}
	return month, 0, rest
}

// smallAt reads a number from 1 to most, or returns 0.
func smallAt(s string, most int) (n int, rest string) {
	digits, rest := cutDigits(s)
	value, _ := numerals.CutFigure(digits)
	if digits == "" {
		value, rest = numerals.Cut(s)
	}
	if len(digits) > 2 || value < 1 || value > float64(most) {
		return 0, s
	}
	return int(value), rest
}
