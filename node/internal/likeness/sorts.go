package likeness

import (
	"cmp"
	_ "embed"
	"slices"
	"strings"
	"sync"

	"github.com/fengqiao/fengqiao/search/fold"
)

//go:embed sorts.txt
var sortsFile string

// disputeSort is a line of sorts.txt.
type disputeSort struct {
	name                              string
	types, telling, hinting, articles []string
}

var sorts = sync.OnceValue(func() (all []disputeSort) {
	for line := range strings.Lines(sortsFile) {
		if !strings.HasPrefix(line, "#") {
			c := strings.Split(line, "|")
			all = append(all, disputeSort{c[0], strings.Fields(c[1]), strings.Fields(c[2]), strings.Fields(c[3]), strings.Fields(c[4])})
		}
	}
	return all
})

// Points of evidence for a sort. A hinting word gives one.
const (
	forTelling = 2.5
	forType    = 2
	clearly    = 4.5
)

// sortsOf weighs the sorts that a case may be of, and returns the best one if the evidence for it is clear.
func sortsOf(c Case) (_ vector, best *disputeSort) {
	text := beginning(c.Title+"。"+c.Facts) + "。" + beginning(c.Terms)
	words, weights, most := fold.SplitWords(text), map[string]float64{}, 0.0
	meant := map[string][]string{} // the text's words for each synonym
	for _, word := range words {
		for _, other := range word.Others {
			meant[other] = append(meant[other], word.Text)
		}
	}
	for i, s := range sorts() {
		points := forTelling*countCues(text, meant, s.telling) + countCues(text, meant, s.hinting)
		if points == 0 {
			continue
		}
		if slices.Contains(s.types, c.Type) {
			points += forType
		}
		weights[s.name] = points * points
		if points >= clearly && points > most {
			best, most = &sorts()[i], points
		}
	}
	weights[""] = clearly * clearly / 2 // Weak evidence must stay weak when the vector is normalised.
	return normalised(weights)[1:], best
}

// countCues counts the cues that a text has, and half of those for which it has only another word.
func countCues(text string, meant map[string][]string, cues []string) (n float64) {
	var counted []string
	for _, cue := range cues {
		if strings.Contains(text, cue) {
			n++
		} else if words := meant[cue]; len(words) > 0 && !slices.Contains(cues, words[0]) && !slices.Contains(counted, words[0]) {
			n, counted = n+0.5, append(counted, words[0])
		}
	}
	return n
}

// Articles cites the law on a dispute's sort, as in 民法典第1245条. It cites nothing if the sort is not clear.
func Articles(c Case) (cited []string) {
	if _, s := sortsOf(c); s != nil {
		for _, article := range s.articles {
			law := strings.TrimRight(article, "0123456789")
			cited = append(cited, cmp.Or(law, "民法典")+"第"+article[len(law):]+"条")
		}
	}
	return cited
}
