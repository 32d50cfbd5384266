package sheet

import (
	"regexp"
	"strconv"
	"strings"

	"github.com/fengqiao/fengqiao/search/numerals"
)

// countOf reads a whole number in digits or words: 15, 十五, 贰佰.
func countOf(s string) (int64, bool) {
	if n, err := strconv.ParseInt(s, 10, 64); err == nil {
		return n, true
	}
	return numerals.Parse(s)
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
