package deidentify

import (
	"cmp"
	"slices"
	"strings"
	"unicode"
)

// Unknown people are found by cutting a text into the likeliest sequence of words and names. A word costs by its rarity,
// and a name by its characters and its neighbours. The costs favour names: it is better to mark a word than to miss a person.

// These costs were tuned on one half of the texts that core/intake/DESIGN.md names. Measure again after changing one.
const (
	// What each form of name costs beside its characters.
	fullName, shortName, soundedName, familiarName, givenOnly, titled = 0.75, 4, 4.5, 4.75, 6.25, 3
	// What the neighbours of a name take off.
	besideCue, besideSign, besideSmallWord = 3.75, 1.5, 1
	// What the unusual costs in a name.
	noSurname, oddSound, blank = 13, 11.5, 1

	unknownCharacter, singleCharacter, aloneCost = 15, -1, 6.5
	// rareWord is added for each step of rarity above 9, since the dictionary's rare entries are often names.
	rareWord = 2
	// famous is the least rarity of a dictionary entry that has the form of a full name.
	famous = 13
)

const longestSounded = 9

// token is a word or a name, by the places of its characters.
type token struct {
	from, to int
	name     bool
}

func isHan(r rune) bool { return r >= '一' && r <= '鿿' || r > '⺀' && unicode.Is(unicode.Han, r) }

func isDot(r rune) bool { return strings.ContainsRune("·•・‧∙･.", r) }

// segment cuts a folded text into its cheapest sequence of tokens.
func (l *lexicon) segment(text []rune) []token {
	best, last := make([]float64, len(text)+1), make([]token, len(text)+1)
	after := make([]cost, len(text)+1)
	for i := range after {
		after[i] = l.cueAfter(text[i:])
	}
	for i := range text {
		offer := func(to int, c cost, name bool) {
			if sum := best[i] + float64(c); c < never && (last[to].to == 0 || sum < best[to]) {
				best[to], last[to] = sum, token{i, to, name}
			}
		}
		if !isHan(text[i]) {
			offer(i+1, 0, false)
			continue
		}
		for to := i + 1; to <= min(len(text), i+longestWord) && isHan(text[to-1]); to++ {
			offer(to, l.wordCost(text[i:to]), false)
		}
		before := l.cueBefore(text[:i])
		name := func(to int, c cost) { offer(to, c-before-after[to], true) }
		l.hanNames(text, i, name)
		l.soundedNames(text, i, name)
	}
	var tokens []token
	for at := len(text); at > 0; at = last[at].from {
		tokens = append(tokens, last[at])
	}
	slices.Reverse(tokens)
	return tokens
}

func (l *lexicon) wordCost(word []rune) cost {
	rarity, known := l.rarity(word)
	switch {
	case len(word) == 1:
		c := min(cmp.Or(l.alone[word[0]], never), unknownCharacter)
		if known {
			c = min(c, rarity+rarityToCost+singleCharacter)
		}
		return c
	case !known:
		return never
	case len(word) == 3 && cmp.Or(l.surname[word[0]], never) < 6 && !l.everyday(word[:2]) && !l.lists["usual"][string(word)]:
		rarity = max(rarity, famous) // A neighbour may have a famous name.
	}
	return rarity + rarityToCost + rareWord*max(0, rarity-9)
}

func (l *lexicon) cueBefore(text []rune) cost {
	switch {
	case len(text) == 0 || !isHan(text[len(text)-1]):
		return besideSign
	case l.ending("before", text) > 0:
		return besideCue
	case l.ending("nearby", text) > 0:
		return besideSmallWord
	}
	return 0
}

func (l *lexicon) cueAfter(text []rune) cost {
	switch {
	case len(text) == 0 || !isHan(text[0]):
		return besideSign
	case l.starting("after", text) > 0:
		return besideCue
	case l.starting("nearby", text) > 0:
		return besideSmallWord
	}
	return 0
}

// givenCost is the cost of the character at a place as one of a given name.
func (l *lexicon) givenCost(text []rune, at int) cost {
	if at >= len(text) || !isHan(text[at]) || l.plain[text[at]] > 0 {
		return never
	}
	if c, ok := l.given[text[at]]; ok {
		return c
	}
	if rarity, known := l.rarity(text[at : at+1]); known && rarity < 7 {
		return unusualGiven + 3 // A usual character that no name of the dictionary has.
	}
	return unusualGiven
}

// hanNames offers the names that may begin at a place: 王国栋, 马 强, 欧阳明, 老王, 阿毛, 王师傅, and a given name alone.
func (l *lexicon) hanNames(text []rune, at int, offer func(to int, c cost)) {
	withGiven := func(next int, surname cost) {
		if n := l.starting("titles", text[next:]); n > 0 && surname < noSurname {
			offer(next, titled+surname+cost(4/n))
		}
		if next < len(text) && text[next] == ' ' {
			next, surname = next+1, surname+blank
		}
		if first := l.givenCost(text, next); first < never {
			offer(next+1, shortName+surname+first)
			if second := l.givenCost(text, next+1); second < never {
				offer(next+2, fullName+surname+first+second)
			}
		}
	}
	if l.starting("compound", text[at:]) > 0 {
		withGiven(at+2, 5)
	}
	withGiven(at+1, cmp.Or(l.surname[text[at]], l.plain[text[at]], noSurname))
	second := l.givenCost(text, at+1)
	if second == never {
		return
	}
	offer(at+2, givenOnly+l.givenCost(text, at)+second)
	if surname, ok := l.surname[text[at+1]]; ok && (text[at] == '老' || text[at] == '小') {
		offer(at+2, familiarName+surname+3)
	}
	if text[at] == '阿' || text[at] == '小' {
		offer(at+2, familiarName+second+3)
	}
}

// soundedNames offers names that are written by their sound: 扎西顿珠, 吐尔逊·卡德尔.
func (l *lexicon) soundedNames(text []rune, at int, offer func(to int, c cost)) {
	sum, length, dots := cost(soundedName), 0, 0
	for i := at; i < len(text) && length < longestSounded; {
		if isDot(text[i]) && length > 0 && dots < 2 && i+1 < len(text) && isHan(text[i+1]) {
			if text[i] != '.' {
				sum -= 6 // Little else has such a dot.
			}
			i, length, dots = i+1, 0, dots+1
		}
		if !isHan(text[i]) || sum > 60 {
			return
		}
		size := l.starting("parts", text[i:])
		c := cost(5)
		if size == 0 {
			var usual bool
			if c, usual = l.sounds[text[i]]; !usual {
				c = cmp.Or(l.plain[text[i]], oddSound)
			}
			size = 1
		}
		i, length, sum = i+size, length+size, sum+c
		if length > 1 {
			offer(i, sum)
		}
	}
}

// people marks the names among the tokens, and the same name wherever else it stands.
func (l *lexicon) people(text []rune, tokens []token) (out []found) {
	seen := map[string]bool{}
	for _, t := range tokens {
		name := text[t.from:t.to]
		if !t.name {
			continue
		}
		out = append(out, found{t.from, t.to, Someone, false})
		if _, isWord := l.rarity(name); !seen[string(name)] && (len(name) > 2 || len(name) == 2 && !isWord) {
			seen[string(name)] = true
			for _, at := range occurrences(text, name) {
				out = append(out, found{at[0], at[1], Someone, false})
			}
		}
	}
	return out
}
