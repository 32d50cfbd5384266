// Package numbers finds sums, dates and serial numbers in a folded text, and gives each one term for all its spellings.
package numbers

import (
	"iter"
	"strings"
	"unicode/utf8"

	"github.com/fengqiao/fengqiao/search/numerals"
)

// Number is a sum, a date, or a number with 号 or 条.
type Number struct {
	Start, End int      // in bytes, with its unit
	Term       string   // such as 12000, 2018年9月17日 or 288条
	Wider      []string // terms that find it too, such as the month of a date
}

// All visits the numbers of a text. It passes over Chinese numerals below 100 that have no unit, since those are mostly words.
func All(folded string) iter.Seq[Number] {
	return func(yield func(Number) bool) {
		before := ' '
		for at := 0; at < len(folded); {
			r, size := utf8.DecodeRuneInString(folded[at:])
			if isDigit(r) && !isLatin(before) || numerals.Digit(r) > 0 || numerals.Unit(r) == 10 {
				n, ok := dateAt(folded[at:])
				if !ok {
					n, ok = quantityAt(folded[at:], before == '第')
				}
				if ok {
					size = n.End
					r, _ = utf8.DecodeLastRuneInString(folded[:at+size])
					if n.Start, n.End = at, at+size; !yield(n) {
						return
					}
				}
			}
			at, before = at+size, r
		}
	}
}

func isDigit(r rune) bool { return r >= '0' && r <= '9' }

func isLatin(r rune) bool { return isDigit(r) || r >= 'a' && r <= 'z' }

func first(s string) rune {
	r, _ := utf8.DecodeRuneInString(s)
	return r
}

// cutDigits cuts the digits off the beginning of a text.
func cutDigits(s string) (digits, rest string) {
	rest = strings.TrimLeftFunc(s, isDigit)
	return s[:len(s)-len(rest)], rest
}

// cutAny cuts off the first of the words that a text begins with.
func cutAny(s string, words ...string) (rest string, ok bool) {
	for _, word := range words {
		if rest, ok = strings.CutPrefix(s, word); ok {
			break
		}
	}
	return rest, ok
}

// hanBytes is the length of every Chinese numeral.
const hanBytes = 3
