package sheet

import (
	"regexp"
	"strconv"
	"strings"
)

// Numerals of everyday writing and of receipts.
var (
	numerals = map[rune]int64{
		'零': 0,
		'〇': 0,
		'○': 0,
		'一': 1,
		'二': 2,
		'两': 2,
		'三': 3,
		'四': 4,
		'五': 5,
		'六': 6,
		'七': 7,
		'八': 8,
		'九': 9,
		'壹': 1,
		'贰': 2,
		'叁': 3,
		'肆': 4,
		'伍': 5,
		'陆': 6,
		'柒': 7,
		'捌': 8,
		'玖': 9,
	}
	powers  = map[rune]int64{'十': 10, '拾': 10, '百': 100, '佰': 100, '千': 1000, '仟': 1000}
	myriads = map[rune]int64{'万': 10_000, '萬': 10_000, '亿': 100_000_000, '億': 100_000_000}
)

// countOf reads a whole number in digits or words: 15, 十五, 贰佰. 一万二 and 五百一
// mean 12,000 and 510 to most people and something else to others, so they are none.
func countOf(s string) (int64, bool) {
	if n, err := strconv.ParseInt(s, 10, 64); err == nil {
		return n, true
	}
	if s == "" || len(s) > 60 {
		return 0, false
	}
	total, section, digit, unit := int64(0), int64(0), int64(0), int64(10)
	for i, r := range s {
		if n, ok := numerals[r]; ok {
			if digit != 0 {
				return 0, false // 二四 is no number
			}
			if digit = n; n == 0 {
				unit = 10
			}
			continue
		}
		if p, ok := powers[r]; ok {
			if digit == 0 && i > 0 {
				return 0, false
			}
			section += max(digit, 1) * p
			digit, unit = 0, p
			continue
		}
		p, ok := myriads[r]
		if !ok || section+digit == 0 {
			return 0, false
		}
		total, section, digit, unit = total+(section+digit)*p, 0, 0, p
	}
	return total + section + digit, digit == 0 || unit == 10
}

// yuanInWords is an amount as receipts have it: 伍仟元整, 壹佰元伍角.
var yuanInWords = regexp.MustCompile(`^([^\d\s元圆角分整正]+)[元圆](?:([^\d元圆角分]+)角)?(?:零?([^\d元圆角分]+)分)?[整正]?$`)

// fenOf reads an amount in words.
func fenOf(s string) (int64, bool) {
	m := yuanInWords.FindStringSubmatch(strings.TrimPrefix(s, "人民币"))
	if m == nil {
		return 0, false
	}
	sum := int64(0)
	for i, unit := range []int64{100, 10, 1} {
		if m[i+1] == "" {
			continue
		}
		n, ok := countOf(m[i+1])
		if !ok || i > 0 && n > 9 {
			return 0, false
		}
		sum += n * unit
	}
	return sum, true
}
