package fold

import (
	"regexp"
	"strings"
	"unicode"
)

// numbered is the number of a matter: its year, and last its place in the year's series.
var numbered = regexp.MustCompile(`^((?:.*\D)?(?:19|20)\d{2}\D+)0*(\d{1,6})号?$`)

// NumberSpellings returns the ways in which the number of a matter may be stored that somebody typed with too few or too
// many leading zeros, or without its 号. The text itself comes first.
func NumberSpellings(typed string) []string {
	const mostDigits = 6
	spellings := []string{typed}
	m := numbered.FindStringSubmatch(strings.Map(func(r rune) rune {
		if unicode.IsDigit(r) {
			return Rune(r)
		}
		return r
	}, strings.TrimSpace(typed)))
	if m == nil {
		return spellings
	}
	for digits := m[2]; len(digits) <= mostDigits; digits = "0" + digits {
		spellings = append(spellings, m[1]+digits+"号", m[1]+digits)
	}
	return spellings
}
