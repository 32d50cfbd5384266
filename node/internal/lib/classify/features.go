package classify

import (
	"math"
	"slices"
	"strings"
	"unicode"

	"github.com/fengqiao/fengqiao/node/internal/lib/deidentify"
	"github.com/fengqiao/fengqiao/search/fold"
)

const (
	// mostCharacters of a report are read.
	mostCharacters = 500
	// guessedCharacters at the beginning of a report are searched for the names of people whom its fields do not list.
	// That is slow, and a report names its people first.
	guessedCharacters = 40
	// leastRarity is what a gram weighs that every text has.
	leastRarity = 0.5
)

// Report is what somebody reported.
type Report struct {
	Subject, Details string
	Names            []string // of its people, as far as they are known
}

// A gram is one character, or two adjacent ones with the first in the upper half.
type gram uint64

func (g gram) isPair() bool { return g>>32 != 0 }

// impersonal returns the folded text of a report without people's names and numbers.
// Places stay, because many units answer for an area.
func (r Report) impersonal() []rune {
	runes := []rune(r.Subject + "\n" + r.Details)
	text := strings.Map(fold.Rune, string(runes[:min(len(runes), mostCharacters)]))
	for _, name := range r.Names {
		if name = strings.Map(fold.Rune, name); len([]rune(name)) > 1 {
			text = strings.ReplaceAll(text, name, " ")
		}
	}
	runes = []rune(text)
	copy(runes, deidentify.Impersonal(string(runes[:min(len(runes), guessedCharacters)])))
	return runes
}

func (r Report) grams() []gram { return gramsOf(r.impersonal()) }

// gramsOf returns the letters of a text and their pairs, sorted and with repeats. Digits and marks only part them.
func gramsOf(text []rune) []gram {
	out := make([]gram, 0, 2*len(text))
	var before gram
	for _, c := range text {
		if !unicode.IsLetter(c) {
			before = 0
			continue
		}
		if out = append(out, gram(c)); before != 0 {
			out = append(out, before<<32|gram(c))
		}
		before = gram(c)
	}
	slices.Sort(out)
	return out
}

// term is one gram of a text, by its number in a vocabulary.
type term struct {
	id     int32
	weight float32
}

// vocabulary numbers grams. Number 0 stands for every gram that it does not have.
type vocabulary struct {
	ids  map[gram]int32
	pair []bool // by number
}

func newVocabulary() *vocabulary { return &vocabulary{ids: map[gram]int32{}, pair: []bool{false}} }

// count weighs each gram by the logarithm of how often it occurs. With add, new grams enter the vocabulary.
func (v *vocabulary) count(grams []gram, add bool) []term {
	terms := make([]term, 0, len(grams))
	for from, to := 0, 0; from < len(grams); from = to {
		g := grams[from]
		for to < len(grams) && grams[to] == g {
			to++
		}
		id := v.ids[g]
		if id == 0 && add {
			id = int32(len(v.pair))
			v.ids[g], v.pair = id, append(v.pair, g.isPair())
		}
		terms = append(terms, term{id, 1 + float32(math.Log(float64(to-from)))})
	}
	return terms
}

// rarities returns the inverse document frequency of each gram in some texts. It is always above 0.
func rarities(texts [][]term, grams int) []float32 {
	out := make([]float32, grams)
	for _, text := range texts {
		for _, t := range text {
			out[t.id]++
		}
	}
	for id, n := range out {
		out[id] = leastRarity + float32(math.Log(float64(2+len(texts))/float64(1+n)))
	}
	return out
}

// unitVector applies the rarities and scales a text to length 1. Unknown grams count towards the length,
// so a text that is mostly new gets low scores.
func unitVector(text []term, rarity []float32) []term {
	out, sum := make([]term, len(text)), float32(0)
	for i, t := range text {
		out[i] = term{t.id, t.weight * rarity[t.id]}
		sum += out[i].weight * out[i].weight
	}
	length := float32(math.Sqrt(float64(sum)))
	for i := range out {
		out[i].weight /= length
	}
	return out
}
