package topic

import (
	"slices"
	"strings"
	"sync"
	"unicode/utf8"
)

const (
	mostRead = 600 // characters of a title or description
	nearGap  = 4   // characters between the two words of a pair that count in full
	mostGap  = 18

	telling, farPair, hinting, halfPair = 16, 10, 5, 2 // what a rule counts; a topic needs as much as a hint
	typeEmergency                       = "07"

	alike       = 3 * telling // what it counts to be just like a topic's examples
	leastAlike  = hinting     // what a topic needs of that without any word
	leastLength = 12          // characters; a shorter text resembles examples only by chance
)

// landmarks follow a thing that is named only to say where something else is.
var landmarks = strings.Fields("旁 边上 附近 对面 门口 底下 下面 后面 前面 隔壁 那边")

// A rule counts for its topic if one of its words occurs, near one of the partners if it has any.
type rule struct {
	topic           int
	weight          int
	words, partners []string
}

// vocabulary is the list of topics, prepared so that a text is read once.
type vocabulary struct {
	byFirst map[rune][][]rune  // every word, by its first character
	rules   map[string][]*rule // by each of their words
	// owners has the telling words and their topics. No other topic finds a shorter word inside one.
	owners map[string]int
}

const nobody = -1 // owns the misleading words

var prepared = sync.OnceValue(func() *vocabulary {
	v := &vocabulary{byFirst: map[rune][][]rune{}, rules: map[string][]*rule{}, owners: map[string]int{}}
	words := strings.Fields(list().Misleading)
	for _, word := range words {
		v.owners[word] = nobody
	}
	for i, t := range All() {
		own := append(v.add(i, telling, t.Tells), v.add(i, hinting, t.Hints)...)
		v.addHalves(i, own)
		words = append(words, own...)
	}
	slices.Sort(words)
	for _, word := range slices.Compact(words) {
		letters := []rune(word)
		v.byFirst[letters[0]] = append(v.byFirst[letters[0]], letters)
	}
	return v
})

// add enters rules as topics.yaml writes them, and returns their words.
func (v *vocabulary) add(topic, weight int, rules string) (words []string) {
	for written := range strings.FieldsSeq(rules) {
		first, second, isPair := strings.Cut(written, "+")
		r := &rule{topic: topic, weight: weight, words: strings.Split(first, "/")}
		if isPair {
			r.partners = strings.Split(second, "/")
		} else if weight == telling {
			v.owners[first] = topic
		}
		for _, word := range r.words {
			v.rules[word] = append(v.rules[word], r)
		}
		words = slices.Concat(words, r.words, r.partners)
	}
	return words
}

// addHalves lets the words of a topic's pairs count a little by themselves, so that several add up where no pair is complete.
func (v *vocabulary) addHalves(topic int, words []string) {
	for _, word := range words {
		counts := slices.ContainsFunc(v.rules[word], func(r *rule) bool { return r.topic == topic && r.partners == nil })
		if !counts && utf8.RuneCountInString(word) > 1 {
			v.rules[word] = append(v.rules[word], &rule{topic: topic, weight: halfPair})
		}
	}
}

// hit is a word in a text.
type hit struct {
	word     string
	from, to int
	inside   []int // the owners of the longer words around it
}

func (h hit) countsFor(topic int) bool {
	return !slices.ContainsFunc(h.inside, func(owner int) bool { return owner != topic })
}

// hitsIn returns the words of a text in the order of their beginnings.
func (v *vocabulary) hitsIn(text []rune) (hits []hit) {
	for at, first := range text {
		for _, word := range v.byFirst[first] {
			if end := at + len(word); end <= len(text) && slices.Equal(text[at:end], word) {
				hits = append(hits, hit{word: string(word), from: at, to: end})
			}
		}
	}
	for i, h := range hits {
		for _, longer := range around(hits, i) {
			if owner, owned := v.owners[longer.word]; owned && longer.word != h.word && longer.from <= h.from && h.to <= longer.to {
				hits[i].inside = append(hits[i].inside, owner)
			}
		}
	}
	return hits
}

// around returns the hits that may be near one of them.
func around(hits []hit, i int) []hit {
	const reach = 2 * mostGap
	byBeginning := func(h hit, at int) int { return h.from - at }
	from, _ := slices.BinarySearchFunc(hits, hits[i].from-reach, byBeginning)
	to, _ := slices.BinarySearchFunc(hits, hits[i].to+reach, byBeginning)
	return hits[from:to]
}

// evidence is what a rule found.
type evidence struct {
	weight int
	words  string
}

// weigh returns what a rule counts at one hit.
func (r *rule) weigh(text []rune, h hit, near []hit) (best evidence) {
	if r.partners == nil {
		after := string(text[h.to:min(h.to+3, len(text))])
		if slices.ContainsFunc(landmarks, func(word string) bool { return strings.Contains(after, word) }) {
			return evidence{r.weight / 3, h.word}
		}
		return evidence{r.weight, h.word}
	}
	for _, partner := range near {
		first, second := h, partner
		if second.from < first.from {
			first, second = second, first
		}
		gap := second.from - first.to
		if gap < 0 || gap > mostGap || !slices.Contains(r.partners, partner.word) || !partner.countsFor(r.topic) {
			continue
		}
		if gap <= nearGap {
			return evidence{telling, string(text[first.from:second.to])}
		}
		best = evidence{farPair, first.word + "…" + second.word}
	}
	return best
}

// Match is the topic of a text.
type Match struct {
	*Topic
	Words string // those of the text that speak most for it, if any
	Weak  bool   // hardly more than one hint speaks for it
}

// Of returns the topic for which the words of an event and its likeness to the examples speak most.
// Words of the title count more, and those of an emergency most.
// The name of the event's village is left out, since it may hold a word such as 桥.
func Of(title, description, village string) Match {
	v, all := prepared(), All()
	counted := map[*rule]int{}
	scores, best := make([]int, len(all)), make([]evidence, len(all))
	var whole []rune
	for part, said := range []string{title, description} {
		if village != "" {
			said = strings.ReplaceAll(said, village, "村")
		}
		text := []rune(strings.ToLower(said))
		text = text[:min(len(text), mostRead)]
		whole = append(append(whole, text...), ' ')
		hits := v.hitsIn(text)
		for i, h := range hits {
			for _, r := range v.rules[h.word] {
				if !h.countsFor(r.topic) {
					continue
				}
				found := r.weigh(text, h, around(hits, i))
				if part == 0 {
					found.weight += found.weight / 2
				}
				if all[r.topic].Type == typeEmergency && found.weight >= telling {
					found.weight *= 3
				}
				if found.weight > counted[r] { // A rule counts once.
					scores[r.topic] += found.weight - counted[r]
					counted[r] = found.weight
				}
				if found.weight > best[r.topic].weight {
					best[r.topic] = found
				}
			}
		}
	}
	byWords := slices.Clone(scores)
	for at, score := range learned().Scores(whole) {
		likeness := 0
		if len(whole) >= leastLength {
			likeness = int(alike * score)
		}
		switch emergency := all[at].Type == typeEmergency; {
		case emergency && best[at].weight >= telling:
			scores[at] += alike // Its examples are few, and must not lose to those of the thing that burns.
		case emergency, byWords[at] == 0 && likeness < leastAlike:
			scores[at] = 0 // Nothing is called an emergency on a hint.
		default:
			scores[at] += likeness
		}
	}
	if most := slices.Max(scores); most >= hinting {
		at := slices.Index(scores, most)
		return Match{all[at], best[at].words, byWords[at] < farPair}
	}
	return Match{Topic: ByCode(Other)}
}
