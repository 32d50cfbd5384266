package search

import (
	"cmp"
	"context"
	"maps"
	"slices"
	"strings"
	"sync"

	"github.com/fengqiao/fengqiao/search/fold"
	"github.com/fengqiao/fengqiao/search/internal/synonyms"
)

const (
	longestCorrected = 12 // characters of a phrase
	maxCorrections   = 5
	nameLength       = 3 // Two characters of such a word are not changed into a word that only rhymes.
)

// Corrections returns the query with one character changed so that it finds something for the asker, the likeliest first.
func (x *Index) Corrections(ctx context.Context, q Query) (out []string, err error) {
	err = x.read(ctx, func(s *search) error {
		found, err := s.open(&q)
		if err != nil {
			return err
		}
		count := func(words ...Word) (uint64, error) {
			parts, _ := partsOf(words)
			return s.match(found, parts)
		}
		for i, w := range q.Words {
			if n, err := count(w); err != nil {
				return err
			} else if n > 0 {
				continue
			}
			all, words := guesses(fold.String(w.Text)), slices.Clone(q.Words)
			for g := range all {
				words[i] = Word{Text: all[g].text}
				if all[g].hits, err = count(words...); err != nil {
					return err
				}
			}
			all = slices.DeleteFunc(all, func(g guess) bool { return g.hits == 0 })
			slices.SortStableFunc(all, func(a, b guess) int { return cmp.Or(b.likelihood-a.likelihood, cmp.Compare(b.hits, a.hits)) })
			for _, g := range all[:min(len(all), maxCorrections)] {
				words[i] = Word{Text: g.text}
				out = append(out, textOf(words))
			}
			break // With a second wrong word, no guess finds anything.
		}
		return nil
	})
	return out, err
}

type guess struct {
	text       string
	likelihood int
	hits       uint64
}

// guesses changes one character of a word: to any that sounds the same, or to one that makes a word of the list of synonyms.
// If that word has only two characters, the two must at least rhyme, as most that look alike do (瞻 and 赡).
func guesses(word string) (out []guess) {
	runes, known := []rune(word), synonyms.Split(word)
	if len(runes) < 2 || len(runes) > longestCorrected || len(known) == 1 && known[0].Known {
		return nil
	}
	likelihoods := map[string]int{}
	var within []int // by character, the length of the listed word that it stands in
	for _, p := range known {
		for range p.Text {
			if within = append(within, 0); p.Known {
				within[len(within)-1] = len([]rune(p.Text))
			}
		}
	}
	add := func(at int, r rune, length, likelihood int) {
		if length <= within[at] { // A good word is changed only into a longer one.
			return
		}
		text := string(runes[:at]) + string(r) + string(runes[at+1:])
		likelihoods[text] = max(likelihoods[text], likelihood)
	}
	for at, typed := range runes {
		for _, r := range homophones()[soundOf(typed)] {
			add(at, r, 2, 0)
		}
	}
	for text := range synonyms.Words() {
		listed := []rune(text)
		for start := 0; len(listed) > 1 && start+len(listed) <= len(runes); start++ {
			if at, ok := onlyDifference(listed, runes[start:]); ok && isHan(runes[start+at]) {
				if like := soundsLike(listed[at], runes[start+at]); like > 0 && len(runes) != nameLength || len(listed) > 2 {
					add(start+at, listed[at], len(listed), len(listed)+2*like)
				}
			}
		}
	}
	for _, text := range slices.Sorted(maps.Keys(likelihoods)) {
		out = append(out, guess{text: text, likelihood: likelihoods[text]})
	}
	return out
}

// onlyDifference returns the place at which a word differs from the beginning of a text, if there is just one.
func onlyDifference(word, text []rune) (at int, ok bool) {
	differences := 0
	for i, r := range word {
		if r != text[i] {
			at, differences = i, differences+1
		}
	}
	return at, differences == 1
}

// soundsLike returns 2 for characters that sound the same, 1 for those that rhyme, and otherwise 0.
func soundsLike(a, b rune) int {
	const initials = "bpmfdtnlgkhjqxrzcsyw"
	switch x, y := soundOf(a), soundOf(b); {
	case x == y:
		return 2
	case strings.TrimLeft(x, initials) == strings.TrimLeft(y, initials):
		return 1
	}
	return 0
}

var southern = strings.NewReplacer("zh", "z", "ch", "c", "sh", "s", "ing", "in", "eng", "en")

// soundOf returns a character's pinyin without the differences that many speakers do not make.
func soundOf(r rune) string { return southern.Replace(readingsOf(r, false)[0]) }

var homophones = sync.OnceValue(func() map[string][]rune {
	out := map[string][]rune{}
	for r := range commonCharacters() {
		out[soundOf(r)] = append(out[soundOf(r)], r)
	}
	return out
})
