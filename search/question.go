package search

import (
	_ "embed"
	"iter"
	"maps"
	"math"
	"slices"
	"strings"
	"sync"
	"unicode/utf8"

	"github.com/fengqiao/fengqiao/search/fold"
	"github.com/fengqiao/fengqiao/search/internal/numbers"
	"github.com/fengqiao/fengqiao/search/internal/synonyms"
)

// A question is a query whose words no document has in full. It is answered by the documents that resemble it.

var (
	//go:embed official.txt
	officialTable string
	//go:embed spoken.txt
	spokenTable string
)

// Both tables link a typed word to words that a text about it probably has: official to those of laws, spoken to those of case files.
var (
	official = sync.OnceValue(func() links { return readLinks(officialTable) })
	spoken   = sync.OnceValue(func() links { return readLinks(spokenTable) })
)

type links struct {
	to      map[string]string
	longest int
}

func readLinks(table string) links {
	l := links{to: map[string]string{}}
	for line := range strings.Lines(fold.String(table)) {
		if words := strings.Fields(line); len(words) > 0 && words[0] != "#" {
			l.to[words[0]] += strings.Join(words[1:], " ") + " "
			l.longest = max(l.longest, len(words[0]))
		}
	}
	return l
}

// from returns the words that those of a folded text link to, separated by blanks.
func (l links) from(folded string) string {
	var out strings.Builder
	for word := range partsUpTo(folded, l.longest) {
		out.WriteString(l.to[word])
	}
	return out.String()
}

// partsUpTo visits every run of characters of a text that has at most so many bytes.
func partsUpTo(text string, size int) iter.Seq[string] {
	return func(yield func(string) bool) {
		for start := range text {
			rest := text[start:min(start+size, len(text))]
			for at, r := range rest {
				if !yield(rest[:min(at+utf8.RuneLen(r), len(rest))]) {
					return
				}
			}
		}
	}
}

// linkedWords returns what both tables give for a folded text.
func linkedWords(folded string) string { return official().from(folded) + spoken().from(folded) }

// withoutFillers blanks the words that make a sentence a question without saying what it is about.
// Many of them are rare in laws and files, so rarity alone would give them great weight.
var withoutFillers = func() *strings.Replacer {
	var blanks []string
	for word := range strings.FieldsSeq(`怎么办 怎么样 为什么 是不是 能不能 可不可以 有没有 要不要 该不该 会不会 请问 如何 怎么 怎样 什么
		是否 能否 可否 应否 哪些 哪个 哪里 哪种 多少 多久 多长 如果 哪 谁 吗 呢 吧 啊 咋 啥
		区别 认定 需要 可以 别人 东西 自己 处理 情况 我们 属于 构成 应该 要求 判断 注意 问题 存在 进行`) {
		blanks = append(blanks, word, " ")
	}
	return strings.NewReplacer(blanks...)
}()

// Weights of terms, where a pair that was typed has 1. They were chosen on tuning questions, never on held-out ones.
const (
	ofSingle       = 0.65
	ofFiller       = 0.05 // still finds something where nothing else does
	ofMeaning      = 0.9  // a word or any of its synonyms
	ofSynonymPart  = 0.25 // a pair or a character of a synonym
	ofOfficial     = 0.7  // a pair of a linked word, in a long question
	ofLinked       = 0.5  // the same in a short one
	ofLinkedSingle = 0.2
	ofSubject      = 0.35 // a word of the subject that fits best
)

// Lengths of a query, in characters.
const (
	fewestKeys    = 3
	shortQuestion = 8
	longestPhrase = 10 // A longer question has enough words of its own, and needs none of its subject.
	longQuestion  = 13
)

// question has the weights of the terms by which documents resemble a query.
type question struct {
	pairs, singles map[string]float64
	meanings       []weighted
	related        map[string]float64 // terms of its subjects, which are looked for in case texts only
	// keys are the characters that may bring in a document by themselves, where pairs and synonyms find too few.
	keys map[string]float64
}

// questionOf reports false for a query that describes nothing and has fewer than two pairs of characters.
func questionOf(words []Word) (question, bool) {
	folded := textOf(words)
	q := question{pairs: map[string]float64{}, singles: map[string]float64{}, related: map[string]float64{}, keys: keysOf(folded)}
	scan(folded, func(term string, _, _ int) {
		if isPair(term) {
			q.pairs[term] = ofFiller
		}
	})
	if len(q.pairs) < 2 && !describes(folded) {
		return q, false
	}
	q.addOtherWords(folded)
	q.add(withoutFillers.Replace(folded), 1, ofSingle)
	maps.DeleteFunc(q.related, func(term string, weight float64) bool { return q.pairs[term] >= weight })
	return q, true
}

// addOtherWords adds synonyms and official words. A long question has enough words of its own, so synonyms count for less there.
func (q *question) addOtherWords(folded string) {
	length := len(q.pairs) + 1
	brevity := min(1, math.Pow(shortQuestion/float64(length), 2))
	meanings := meaningsOf(folded)
	for _, p := range meanings {
		overlaps := 0.0 // 狗咬, 狗 and 咬 must not count as three words.
		for _, other := range meanings {
			if strings.Contains(p.text, other.text) || strings.Contains(other.text, p.text) {
				overlaps++
			}
		}
		q.meanings = append(q.meanings, weightsOfPieces([]piece{p}, ofMeaning*brevity/overlaps)...)
		if length <= shortQuestion {
			q.add(strings.Join(p.others, " "), ofSynonymPart, ofSynonymPart)
		}
	}
	if length < longQuestion {
		q.add(spoken().from(folded), ofLinked*brevity, ofLinkedSingle*brevity)
	}
	for word, share := range subjectWords(folded) {
		terms := termsOf(word)
		for _, term := range terms {
			q.related[term] = max(q.related[term], ofSubject*share/math.Sqrt(float64(len(terms))))
		}
	}
	q.add(official().from(folded), ofOfficial+(ofLinked-ofOfficial)*brevity, ofSingle+(ofLinkedSingle-ofSingle)*brevity)
}

// hintsOf returns all words that the lists have for a folded query without being its synonyms.
func hintsOf(folded string) []string {
	return append(strings.Fields(linkedWords(folded)), slices.Sorted(maps.Keys(subjectWords(folded)))...)
}

// spread is how many times lower than the best a score may be, for the hit in some place. One lucky hit of a
// description must not empty the first page.
func (q question) spread(place int) float32 {
	if len(q.keys)+len(q.related) > 0 && place <= 20 {
		return 3 * leastAlike
	}
	return leastAlike
}

// keysOf returns the telling characters of a description or a spoken phrase. One word has none: 彩礼 must not find 赔礼.
func keysOf(folded string) map[string]float64 {
	if !describes(folded) && !strings.ContainsAny(folded, "了的没不把被") {
		return nil
	}
	if words := synonyms.Split(folded); utf8.RuneCountInString(folded) < fewestKeys || len(words) == 1 && words[0].Known {
		return nil
	}
	out := map[string]float64{}
	for _, r := range withoutFillers.Replace(folded) {
		if isHan(r) && !strings.ContainsRune(particles+"不没有是我你他她人一个来去上下", r) {
			out[string(r)] = ofSingle
		}
	}
	return out
}

// meaningsOf returns the words of a text that have synonyms, and its sums and dates.
func meaningsOf(folded string) (out []piece) {
	for _, word := range synonyms.Within(withoutFillers.Replace(folded)) {
		if len(word.Others) > 0 && !slices.ContainsFunc(out, func(p piece) bool { return p.text == word.Text }) {
			out = append(out, piece{text: word.Text, others: word.Others})
		}
	}
	for _, text := range Phrases(folded) {
		for n := range numbers.All(text) {
			if standsAlone(n, text) {
				out = append(out, piece{text: text[n.Start:n.End], number: n.Term})
			}
		}
	}
	return out
}

// describes tells a description from a name or a number: listed words make up more than a third of it.
func describes(folded string) bool {
	listed, all := 0, 0
	for _, p := range synonyms.Split(withoutFillers.Replace(folded)) {
		n := 0
		for _, r := range p.Text {
			if isHan(r) && !strings.ContainsRune(particles, r) {
				n++
			}
		}
		if all += n; p.Known {
			listed += n
		} else if linkedWords(p.Text) != "" || subjects().tells(p.Text) {
			listed += min(n, 2)
		}
	}
	return 3*listed > all
}

// add gives the pairs and the single characters of a text at least these weights.
func (q question) add(folded string, ofPair, ofSingle float64) {
	scan(folded, func(term string, _, _ int) {
		if isPair(term) {
			q.pairs[term] = max(q.pairs[term], ofPair)
		} else if isSingle(term) {
			q.singles[term] = max(q.singles[term], ofSingle)
		}
	})
}
