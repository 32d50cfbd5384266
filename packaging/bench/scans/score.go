package main

import (
	"fmt"
	"slices"
	"strings"
	"unicode"

	"golang.org/x/text/unicode/norm"
)

// share is a count out of a total.
type share struct{ count, of int }

func (s *share) add(count, of int) { s.count, s.of = s.count+count, s.of+of }
func (s share) percent() float64   { return 100 * float64(s.count) / float64(s.of) }
func (s share) String() string     { return fmt.Sprintf("%.1f %% (%d of %d)", s.percent(), s.count, s.of) }

// score sums up pages.
type score struct {
	errors, names, numbers, upright share
	seconds                         float64
}

// add counts the edit distance of the whole page, so a wrong order and the stray characters of a seal are errors too.
// Each occurrence of a name or a number counts, and only if it stands unbroken in the text that the search index gets.
func (s *score) add(p page, r result) {
	truth, read := searchable(strings.Join(p.Lines, "")), searchable(r.Text)
	s.errors.add(distance([]rune(truth), []rune(read)), len([]rune(truth)))
	indexed := strings.ToUpper(norm.NFKC.String(r.Prose))
	find := func(found *share, values []string) {
		for _, value := range slices.Compact(slices.Sorted(slices.Values(values))) {
			found.add(min(strings.Count(indexed, value), strings.Count(truth, value)), strings.Count(truth, value))
		}
	}
	find(&s.names, p.Names)
	find(&s.numbers, p.Numbers)
	s.upright.add(0, 1)
	if r.Turn == p.Turn {
		s.upright.add(1, 0)
	}
	s.seconds += r.Seconds
}

// searchable keeps letters and digits, without regard to case and width.
func searchable(text string) string {
	return strings.Map(func(r rune) rune {
		if unicode.IsLetter(r) || unicode.IsDigit(r) {
			return unicode.ToUpper(r)
		}
		return -1
	}, norm.NFKC.String(text))
}

// distance is Levenshtein's.
func distance(a, b []rune) int {
	row := make([]int, len(b)+1)
	for j := range row {
		row[j] = j
	}
	for i := range a {
		diagonal := row[0]
		row[0] = i + 1
		for j := range b {
			if a[i] != b[j] {
				diagonal++
			}
			diagonal, row[j+1] = row[j+1], min(diagonal, row[j]+1, row[j+1]+1)
		}
	}
	return row[len(b)]
}
