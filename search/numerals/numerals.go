// Package numerals parses numbers that are written in Chinese numerals, in figures or in both.
//
// It is exported for the other folders of this module, and promises nothing to other programs.
package numerals

import (
	"math"
	"strconv"
	"strings"
	"unicode"
	"unicode/utf8"
)

const (
	hanBytes   = 3 // the length of every Chinese numeral in UTF-8
	mostDigits = 12
)

// Parse reads a whole number that is written in Chinese numerals alone, such as 十五 or 贰佰.
// It refuses 一万二 and 五百一, which mean 12,000 and 510 to most people and something else to others.
func Parse(s string) (n int64, ok bool) {
	if s == "" || strings.ContainsFunc(s, isFigure) {
		return 0, false
	}
	s = strings.Trim(strings.ReplaceAll(s, "○", "〇"), "零〇")
	value, rest := Cut(s)
	last, _ := utf8.DecodeLastRuneInString(s)
	if rest != "" || Digit(last) > 0 && int64(value)%10 != int64(Digit(last)) {
		return 0, false
	}
	return int64(value), true
}

// ReplaceDigits writes each Chinese digit as a figure and keeps the rest: 二〇二四年 becomes 2024年.
func ReplaceDigits(s string) string {
	return strings.Map(func(r rune) rune {
		if digit := Digit(r); digit >= 0 {
			return '0' + rune(digit)
		}
		return r
	}, s)
}

// Cut reads the number that s begins with: 12000, 12,000.00, 1.2万, 1万2千, 一万二 or 壹万贰仟.
// It stops where the number no longer makes sense, so rest is s if there is none.
func Cut(s string) (value float64, rest string) {
	var section float64 // what has been read since the last 万 or 亿
	last, lastLarge := math.Inf(1), math.Inf(1)
	for rest = s; ; {
		begun, next, gap := len(rest) < len(s), rest, false
		if r := first(rest); begun && (r == '零' || r == '〇') {
			next, gap = rest[hanBytes:], true
		}
		figure, after := CutFigure(next)
		given, unit := len(after) < len(next), Unit(first(after))
		if !given && unit == 10 {
			figure, given = 1, true
		}
		switch {
		case !begun && given && isFigure(first(s)) && after == "w":
			return figure * 1e4, ""
		case unit >= 1e4 && unit < lastLarge && figure < last && (given || section > 0):
			value, section, lastLarge = value+(section+figure)*unit, 0, unit
		case unit > 0 && unit < 1e4 && given && figure*unit < last:
			section += figure * unit
		case !given || figure >= last || begun && unit > 0:
			return value + section, rest
		case !begun || gap || last == 10 || figure >= 10:
			return value + section + figure, after
		case endsSpokenSum(first(next), first(after)):
			return value + section + figure*last/10, after
		default:
			return value + section, rest
		}
		last, rest = unit, after[hanBytes:]
	}
}

// endsSpokenSum tells the last digit of 三万一 from the first of 三万一次付清, 三万五天内 or an item "2、".
func endsSpokenSum(digit, next rune) bool {
	if digit == '一' || digit == '两' {
		return !unicode.Is(unicode.Han, next) || strings.ContainsRune("元块的", next)
	}
	return !strings.ContainsRune("、.)次天日月年个期", next)
}

// CutFigure reads one Chinese digit, or a number in figures with its separators and decimals.
func CutFigure(s string) (value float64, rest string) {
	if digit := Digit(first(s)); digit > 0 {
		return float64(digit), s[hanBytes:]
	}
	digits, rest := cutFigures(s)
	if digits == "" {
		return 0, s
	}
	for grouped := len(digits) <= 3; grouped && first(rest) == ',' && len(digits) <= mostDigits; {
		group, after := cutFigures(rest[1:])
		if grouped = len(group) == 3; grouped {
			digits, rest = digits+group, after
		}
	}
	if len(digits) > mostDigits {
		return 0, s
	}
	if first(rest) == '.' {
		if decimals, after := cutFigures(rest[1:]); decimals != "" && len(decimals) <= 4 {
			digits, rest = digits+"."+decimals, after
		}
	}
	value, err := strconv.ParseFloat(digits, 64)
	if err != nil {
		return 0, s
	}
	return value, rest
}

// Digit returns the value of a Chinese digit, or -1.
func Digit(r rune) int {
	switch r {
	case '零', '〇', '○':
		return 0
	case '一', '壹':
		return 1
	case '二', '两', '贰':
		return 2
	case '三', '叁':
		return 3
	case '四', '肆':
		return 4
	case '五', '伍':
		return 5
	case '六', '陆':
		return 6
	case '七', '柒':
		return 7
	case '八', '捌':
		return 8
	case '九', '玖':
		return 9
	}
	return -1
}

// Unit returns what a character multiplies by, or 0.
func Unit(r rune) float64 {
	switch r {
	case '十', '拾':
		return 10
	case '百', '佰':
		return 100
	case '千', '仟':
		return 1000
	case '万', '萬':
		return 1e4
	case '亿', '億':
		return 1e8
	}
	return 0
}

func isFigure(r rune) bool { return r >= '0' && r <= '9' }

func cutFigures(s string) (figures, rest string) {
	rest = strings.TrimLeftFunc(s, isFigure)
	return s[:len(s)-len(rest)], rest
}

func first(s string) rune {
	r, _ := utf8.DecodeRuneInString(s)
	return r
}
