package search

import (
	"slices"

	"github.com/fengqiao/fengqiao/node/api"
	"github.com/fengqiao/fengqiao/node/domain"
)

// A telephone is also found by its last four digits. They are indexed as a keyed hash beside that of the whole number,
// so the same people find them: those who may search a matter's persons.
const (
	endDigits = 4
	endPrefix = "end:"
	maxPhone  = 12 // digits; ID cards and credit codes are longer
)

// withEnds returns the numbers, followed by the end of each one that is a telephone.
func withEnds(numbers []string) []string {
	out := slices.Clone(numbers)
	for _, n := range numbers {
		if len(n) >= minPhone && len(n) <= maxPhone {
			out = append(out, endPrefix+n[len(n)-endDigits:])
		}
	}
	return out
}

// askedEnd returns what withEnds gives for a telephone that ends in the word, if the word is four digits.
func askedEnd(word string) (string, bool) {
	digits := domain.NormalNumber(word)
	isOther := func(c byte) bool { return c < '0' || c > '9' }
	return endPrefix + digits, len(digits) == endDigits && !slices.ContainsFunc([]byte(digits), isOther)
}

// endSnippets say that a record was found by the end of a telephone. They repeat only what was typed.
func (s *searching) endSnippets(m match) (out []api.Snippet) {
	for _, w := range s.words {
		if end, ok := askedEnd(w.Text); ok && len(out) < maxSnippets && s.hasNumber(m, w) {
			out = append(out, api.Snippet{Field: s.Say("电话尾号", "Telephone ends in"), Text: end[len(endPrefix):], Marks: [][2]int{{0, endDigits}}})
		}
	}
	return out
}
