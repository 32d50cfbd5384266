package search

import (
	"maps"
	"slices"
	"strings"
	"sync"

	"github.com/fengqiao/fengqiao/search/fold"
	"github.com/fengqiao/fengqiao/search/internal/numbers"
)

// Mark finds the phrases of a query in a text, as typed or in other words. It returns spans of characters, in the order of
// the phrases. In a text that is merely alike, it also marks parts of phrases, or else the official words for them.
func Mark(text, query string, alike bool) [][2]int { return Marker(query, alike)(text) }

// Marker is Mark for many texts. It reads the query once.
func Marker(query string, alike bool) func(text string) [][2]int {
	var phrases []phrase
	meanings, paperNumber := map[string][]piece{}, !alike && isPaperNumber(query)
	for _, typed := range Phrases(query) {
		if phrases = append(phrases, phraseIn(typed, paperNumber)); alike {
			meanings[typed] = meaningsOf(typed)
		}
	}
	findHints := sync.OnceValue(func() func(joined) [][2]int { return hintFinder(fold.String(query)) })
	return func(text string) [][2]int {
		j, spans := join(text), [][2]int{}
		for _, p := range phrases {
			found := j.findPhrase(p)
			if len(found) == 0 && alike {
				found = j.findPairs(p.text)
				for _, meaning := range meanings[p.text] {
					found = append(found, j.findPiece(meaning)...)
				}
			}
			spans = append(spans, merged(found)...)
		}
		if len(spans) == 0 && alike {
			return append(spans, merged(findHints()(j))...)
		}
		return spans
	}
}

// hintFinder finds the official words for a question and both ends of long synonyms, or else its telling characters.
func hintFinder(folded string) func(joined) [][2]int {
	hints, keys := hintsOf(folded), slices.Collect(maps.Keys(keysOf(folded)))
	var synonyms [][]string
	for _, p := range meaningsOf(folded) {
		synonyms = append(synonyms, termsOfEach(p.others)...)
	}
	return func(j joined) [][2]int {
		spans := j.find(hints...)
		for _, pairs := range synonyms {
			if first, last := j.find(pairs[0]), j.find(pairs[len(pairs)-1]); len(first) > 0 && len(last) > 0 {
				spans = slices.Concat(spans, first, last) // 欠薪 is 拖欠工资, and so near 拖欠三个月工资.
			}
		}
		if len(spans) > 0 {
			return spans
		}
		return j.find(keys...)
	}
}

func (j joined) findPhrase(p phrase) (spans [][2]int) {
	if p.literal {
		if spans = j.find(p.text); len(spans) == 0 && strings.ContainsRune(j.text, placeholder) {
			spans = j.find(withPlaceholders(p.text)...)
		}
		if len(spans) == 0 && p.code {
			spans = joinAt(j.source, true).find(p.text)
		}
	}
	if len(spans) > 0 && (len(p.pieces) != 1 || p.pieces[0].number == "") {
		return spans
	}
	var ofPieces [][2]int
	for _, piece := range p.pieces {
		found := j.findPiece(piece)
		if len(found) == 0 {
			return spans
		}
		ofPieces = append(ofPieces, found...)
	}
	return append(spans, ofPieces...)
}

// findPiece marks synonyms only in a text that lacks the typed word.
func (j joined) findPiece(p piece) (spans [][2]int) {
	if p.number == "" {
		if spans = j.find(p.text); len(spans) == 0 {
			spans = j.find(p.others...)
		}
		return spans
	}
	j.eachNumber(func(n numbers.Number, in *locator) {
		if n.Term == p.number || slices.Contains(n.Wider, p.number) {
			spans = append(spans, in.span(n.Start, n.End))
		}
	})
	return spans
}

func (j joined) findPairs(folded string) (spans [][2]int) {
	scan(folded, func(term string, _, _ int) {
		if isPair(term) {
			spans = append(spans, j.find(term)...)
		}
	})
	return spans
}

// merged sorts spans and joins those that overlap.
func merged(spans [][2]int) [][2]int {
	slices.SortFunc(spans, func(a, b [2]int) int { return a[0] - b[0] })
	out := spans[:0]
	for _, span := range spans {
		if last := len(out) - 1; last >= 0 && span[0] < out[last][1] {
			out[last][1] = max(out[last][1], span[1])
		} else {
			out = append(out, span)
		}
	}
	return out
}

// OtherWords returns the words that a query looks for beside its own. A search for what is alike uses more of them.
func OtherWords(words []Word, alike bool) (out []string) {
	typed := textOf(words)
	var pieces []piece
	for _, text := range Phrases(typed) {
		pieces = append(pieces, phraseOf(text).pieces...)
	}
	if alike {
		pieces = append(meaningsOf(typed), piece{others: hintsOf(typed)})
	}
	for _, p := range pieces {
		for _, other := range p.others {
			if !strings.Contains(typed, other) && !slices.Contains(out, other) {
				out = append(out, other)
			}
		}
	}
	return out
}
