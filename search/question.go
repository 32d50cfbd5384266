package search

import (
	_ "embed"
	"math"
	"slices"
	"strings"
	"unicode/utf8"

	"github.com/fengqiao/fengqiao/search/internal/numbers"
	"github.com/fengqiao/fengqiao/search/internal/synonyms"
)

// A question is a query whose words no document has in full. It is answered by the documents that resemble it.

//go:embed official.txt
var officialTable string

// official maps everyday words to the words that laws and files have for the same thing.
var official, longestEveryday = readOfficial(officialTable)

func readOfficial(table string) (out map[string]string, longest int) {
	out = map[string]string{}
	for line := range strings.Lines(table) {
		if words := strings.Fields(line); len(words) > 0 && words[0] != "#" {
			out[words[0]] += strings.Join(words[1:], " ") + " "
			longest = max(longest, len(words[0]))
		}
	}
	return out, longest
}

// officialWords returns the official words for the everyday ones in a folded text, separated by blanks.
func officialWords(folded string) string {
	var out strings.Builder
	for start := range folded {
		rest := folded[start:min(start+longestEveryday, len(folded))]
		for at, r := range rest {
			out.WriteString(official[rest[:min(at+utf8.RuneLen(r), len(rest))]])
		}
	}
	return out.String()
}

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

// Weights of terms, where a pair that was typed has 1. They were chosen on the tuning questions of the benchmark.
const (
	ofOfficial    = 0.7
	ofFiller      = 0.05 // still finds something where nothing else does
	ofSingle      = 0.65
	ofMeaning     = 1.2  // a word or any of its synonyms
	ofSynonymPart = 0.25 // a pair or a character of a synonym
)

const (
	shortQuestion = 8 // characters
	fewestKeys    = 3
)

// question has the weights of the terms by which documents resemble a query.
type question struct {
	pairs, singles map[string]float64
	meanings       []weighted
	// keys are the characters that may bring in a document by themselves, where pairs and synonyms find too few.
	keys map[string]float64
}

// questionOf reports false for a query that describes nothing and has fewer than two pairs of characters.
func questionOf(words []Word) (question, bool) {
	folded := textOf(words)
	q := question{pairs: map[string]float64{}, singles: map[string]float64{}, keys: keysOf(folded)}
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
	return q, true
}

// addOtherWords adds synonyms and official words. A long question has enough words of its own, so synonyms count for less there.
func (q *question) addOtherWords(folded string) {
	brevity := min(1, math.Pow(shortQuestion/float64(len(q.pairs)+1), 2))
	meanings := meaningsOf(folded)
	for _, p := range meanings {
		overlaps := 0.0 // 狗咬, 狗 and 咬 must not count as three words.
		for _, other := range meanings {
			if strings.Contains(p.text, other.text) || strings.Contains(other.text, p.text) {
				overlaps++
			}
		}
		q.meanings = append(q.meanings, weightsOfPieces([]piece{p}, ofMeaning*brevity/overlaps)...)
		if brevity == 1 {
			q.add(strings.Join(p.others, " "), ofSynonymPart, ofSynonymPart)
		}
	}
	q.add(officialWords(folded), ofOfficial-0.2*brevity, ofSingle-0.45*brevity)
}

// spread is how many times lower than the best a score may be, for the hit in some place. One lucky hit of a
// description must not empty the first page.
func (q question) spread(place int) float32 {
	if len(q.keys) > 0 && place <= 20 {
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

func tune(k string, d float64) float64 {
	if v, err := strconv.ParseFloat(os.Getenv("T"+k), 64); err == nil {
		return v
	}
	return d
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
		} else if officialWords(p.Text) != "" {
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
