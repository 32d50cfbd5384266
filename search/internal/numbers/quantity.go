package numbers

import (
	"math"
	"strconv"
	"strings"

	"github.com/fengqiao/fengqiao/search/numerals"
)

const leastSum = 100 // A smaller sum keeps its 元, or 5元 would find every 5.

// quantityAt reads the number that a text begins with, and its unit. An ordinal stands after 第.
func quantityAt(s string, ordinal bool) (n Number, ok bool) {
	value, rest := numerals.Cut(s)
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
	if figure, _ := numerals.CutFigure(s); inFigures && figure != value { // 1.2 finds 1.2万.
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

// centsAt reads the 角 and 分 that follow a 元.
func centsAt(s string) (value float64, rest string) {
	rest = s
	for i, name := range []string{"角", "分"} {
		digit, after := numerals.CutFigure(strings.TrimPrefix(rest, "零"))
		if after, is := strings.CutPrefix(after, name); is && digit > 0 && digit < 10 {
			value, rest = value+digit/math.Pow10(i+1), after
		}
	}
	return value, rest
}
