package numbers

import (
	"math"
	"strconv"
	"strings"
	"unicode"
)

const (
	leastSum   = 100 // A smaller sum keeps its 元, or 5元 would find every 5.
	mostDigits = 12
)

// quantityAt reads the number that a text begins with, and its unit. An ordinal stands after 第.
func quantityAt(s string, ordinal bool) (n Number, ok bool) {
	value, rest := valueAt(s)
	if len(rest) == len(s) {
		return n, false
	}
	inFigures, unit := isDigit(first(s)), ""
	if after, is := cutAny(rest, "元", "圆", "块钱"); is {
		cents, after := centsAt(after)
		value, unit, rest = value+cents, "元", strings.TrimPrefix(after, "整")
	} else if after, is := cutAny(rest, "块"); is && (inFigures || value >= 10) {
		unit, rest = "元", after
	} else if after, is := cutAny(rest, "号", "条"); is && (inFigures || ordinal || value >= 10) {
		unit, rest = rest[:hanBytes], after
	}
	if unit == "元" && value >= leastSum {
		unit = ""
	}
	counts := inFigures || value >= leastSum
	n = Number{End: len(s) - len(rest), Term: spell(value) + unit}
	if unit != "" && counts {
		n.Wider = append(n.Wider, spell(value))
	}
	if figure, _ := figureAt(s); inFigures && figure != value { // 1.2 finds 1.2万.
		n.Wider = append(n.Wider, spell(figure))
	}
	return n, counts || unit != ""
}

func spell(value float64) string {
	whole, part := math.Modf(value + 5e-5)
	if part < 1e-4 {
		return strconv.FormatInt(int64(whole), 10)
	}
	return strings.TrimRight(strconv.FormatFloat(value, 'f', 4, 64), "0")
}

// valueAt reads 12000, 12,000.00, 1.2万, 1万2千, 一万二 or 壹万贰仟. It stops where the number no longer makes sense.
func valueAt(s string) (value float64, rest string) {
	var section float64 // what has been read since the last 万 or 亿
	last, lastLarge := math.Inf(1), math.Inf(1)
	for rest = s; ; {
		begun, next, gap := len(rest) < len(s), rest, false
		if begun {
			next, gap = cutAny(rest, "零", "〇")
		}
		figure, after := figureAt(next)
		given, unit := len(after) < len(next), unitOf(first(after))
		if !given && unit == 10 {
			figure, given = 1, true
		}
		switch {
		case !begun && given && isDigit(first(s)) && after == "w":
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

// figureAt reads one Chinese digit, or a number in figures with its separators and decimals.
func figureAt(s string) (value float64, rest string) {
	if digit := digitOf(first(s)); digit > 0 {
		return float64(digit), s[hanBytes:]
	}
	digits, rest := cutDigits(s)
	if digits == "" {
		return 0, s
	}
	for grouped := len(digits) <= 3; grouped && first(rest) == ',' && len(digits) <= mostDigits; {
		group, after := cutDigits(rest[1:])
		if grouped = len(group) == 3; grouped {
			digits, rest = digits+group, after
		}
	}
	if len(digits) > mostDigits {
		return 0, s
	}
	if first(rest) == '.' {
		if decimals, after := cutDigits(rest[1:]); decimals != "" && len(decimals) <= 4 {
			digits, rest = digits+"."+decimals, after
		}
	}
	value, err := strconv.ParseFloat(digits, 64)
	if err != nil {
		return 0, s
	}
	return value, rest
}

// centsAt reads the 角 and 分 that follow a 元.
func centsAt(s string) (value float64, rest string) {
	rest = s
	for i, name := range []string{"角", "分"} {
		digit, after := figureAt(strings.TrimPrefix(rest, "零"))
		if after, is := strings.CutPrefix(after, name); is && digit > 0 && digit < 10 {
			value, rest = value+digit/math.Pow10(i+1), after
		}
	}
	return value, rest
}
