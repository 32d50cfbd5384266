package search

import (
	"slices"
	"strings"
	"unicode"
	"unicode/utf8"

	"github.com/fengqiao/fengqiao/search/fold"
	"github.com/fengqiao/fengqiao/search/internal/numbers"
)

func isHan(r rune) bool {
	return r >= '一' && r <= '鿿' || r > '鿿' && unicode.Is(unicode.Han, r) || r == '〇' || r == '々' || r == placeholder
}

func isWord(r rune) bool { return !isHan(r) && (unicode.IsLetter(r) || unicode.IsDigit(r)) }

// FoldNumber is the form of case numbers: any bracket style, any width.
func FoldNumber(s string) string {
	return strings.Map(func(r rune) rune {
		if f := fold.Rune(r); isHan(f) || isWord(f) {
			return f
		}
		return -1
	}, s)
}

// scan gives the terms of a folded text with their bytes in it: every
// character and every pair of a run of Chinese, and every run of letters and
// digits. Queries of one character use the single ones, longer ones the
// pairs.
func scan(folded string, emit func(term string, start, end int)) {
	last := -1 // where the Chinese character just before begins
	for at := 0; at < len(folded); {
		r, n := utf8.DecodeRuneInString(folded[at:])
		switch {
		case isHan(r):
			emit(folded[at:at+n], at, at+n)
			if last >= 0 {
				emit(folded[last:at+n], last, at+n)
			}
			last = at
		case isWord(r):
			n = wordLength(folded[at:])
			emit(folded[at:at+n], at, at+n)
			last = -1
		default:
			last = -1
		}
		at += n
	}
}

// isSingle: one Chinese character.
func isSingle(term string) bool {
	first, size := utf8.DecodeRuneInString(term)
	return size == len(term) && isHan(first)
}

// countTerms says how often each term stands in a text.
func countTerms(text string) map[string]int {
	j := join(text)
	out := make(map[string]int, len(j.text)/3)
	scan(j.text, func(term string, _, _ int) { out[term]++ })
	j.eachNumber(func(n numbers.Number, _ *locator) {
		for _, term := range append(n.Wider, n.Term) {
			out[term] = max(out[term], 1)
		}
	})
	return out
}

// wordLength is how many bytes of letters and digits the text begins with.
func wordLength(folded string) int {
	n := strings.IndexFunc(folded, func(r rune) bool { return !isWord(r) })
	if n < 0 {
		return len(folded)
	}
	return n
}

// Words splits a query at everything that is neither a character nor a
// letter nor a digit, so that brackets and commas never matter.
func Words(text string) []string {
	return strings.FieldsFunc(strings.ReplaceAll(strings.Join(Phrases(text), " "), ",", ""), isSign)
}

func isSign(r rune) bool { return !isHan(r) && !isWord(r) }

// termsOf are the terms that a text with the word in it must have: pairs,
// runs of letters and digits, and characters that have no pair.
func termsOf(w string) []string {
	var terms []string
	scan(w, func(term string, start, end int) {
		before, _ := utf8.DecodeLastRuneInString(w[:start])
		after, _ := utf8.DecodeRuneInString(w[end:])
		paired := isSingle(term) && (start > 0 && isHan(before) || end < len(w) && isHan(after))
		if !paired && !slices.Contains(terms, term) {
			terms = append(terms, term)
		}
	})
	return terms
}
