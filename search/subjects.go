package search

import (
	_ "embed"
	"math"
	"slices"
	"strings"
	"sync"
	"unicode/utf8"

	"github.com/fengqiao/fengqiao/search/fold"
)

// A few everyday words seldom stand in the file that they mean, but they tell its subject, and files of one subject share their words.

//go:embed subjects.txt
var subjectTable string

// subjectList has the words of each subject's files, and the subjects that a word or a character tells.
type subjectList struct {
	words   [][]string
	telling map[string][]int
	ofRune  map[rune][]int
	longest int
}

var subjects = sync.OnceValue(func() subjectList {
	l := subjectList{telling: map[string][]int{}, ofRune: map[rune][]int{}}
	for line := range strings.Lines(fold.String(subjectTable)) {
		said, written, ok := strings.Cut(line, " > ")
		if !ok {
			continue
		}
		n := len(l.words)
		l.words = append(l.words, strings.Fields(written))
		for word := range strings.FieldsSeq(said + " " + written) {
			l.telling[word], l.longest = slices.Compact(append(l.telling[word], n)), max(l.longest, len(word))
			for _, r := range word {
				l.ofRune[r] = slices.Compact(append(l.ofRune[r], n))
			}
		}
	}
	return l
})

const (
	mostSubjects = 3
	leastFit     = 0.5 // of a further subject, as a share of the best
	ofCharacter  = 0.4 // against a typed word, in telling a subject
	ofOtherWord  = 0.7 // the same for all synonyms of the typed words together
)

// subjectWords returns the words of the subjects that fit a short description best, each with a weight of at most 1.
// Characters count too, so the words may come in any order and with others between them. Who also types a name or a number means that,
// and gets no subject.
func subjectWords(folded string) map[string]float64 {
	isName := func(word string) bool { return !describes(word) && len(keysOf(word)) == 0 }
	if utf8.RuneCountInString(folded) > longestPhrase || slices.ContainsFunc(strings.Fields(folded), isName) {
		return nil
	}
	l, fit := subjects(), subjects().fit(withoutFillers.Replace(folded))
	top, out := best{keep: mostSubjects}, map[string]float64{}
	for subject, score := range fit {
		if score > 0 {
			top.add(hit{score: float32(score), doc: uint32(subject)})
		}
	}
	for _, h := range top.sort() {
		if share := float64(h.score / top.hits[0].score); share >= leastFit {
			for _, word := range l.words[h.doc] {
				out[word] = max(out[word], share*share)
			}
		}
	}
	return out
}

// fit scores each subject by the words and characters that it shares with a folded text, the rare ones most.
func (l subjectList) fit(folded string) []float64 {
	out := make([]float64, len(l.words))
	tell := func(told []int, weight float64) {
		for _, subject := range told {
			out[subject] += weight * math.Log(float64(len(l.words))/float64(len(told)))
		}
	}
	for word := range partsUpTo(folded, l.longest) {
		tell(l.telling[word], 1)
	}
	for _, r := range slices.Compact(slices.Sorted(slices.Values([]rune(folded)))) {
		tell(l.ofRune[r], ofCharacter)
	}
	for _, p := range meaningsOf(folded) {
		var told []int
		for _, other := range p.others {
			told = append(told, l.telling[other]...)
		}
		slices.Sort(told)
		tell(slices.Compact(told), ofOtherWord)
	}
	return out
}

// commonSurnames begin the names of about four people in five.
const commonSurnames = "王李张刘陈杨黄赵吴周徐孙马朱胡郭何高林罗郑梁谢宋唐许韩冯邓曹彭曾肖田董袁潘于蒋蔡余杜叶程苏魏吕丁任沈姚卢姜崔钟谭陆汪范金石廖贾夏韦付方白邹孟熊秦邱江尹薛闫段雷侯龙史陶黎贺顾毛郝龚邵万钱严武戴莫孔向汤楼"

// tells reports whether a folded text has a word of some subject, or consists of characters of one subject and is no name.
func (l subjectList) tells(folded string) bool {
	for word := range partsUpTo(folded, l.longest) {
		if l.telling[word] != nil {
			return true
		}
	}
	runes := []rune(folded)
	if len(runes) < 2 || len(runes) < longestName && strings.ContainsRune(commonSurnames, runes[0]) {
		return false
	}
	return slices.ContainsFunc(l.ofRune[runes[0]], func(subject int) bool {
		return !slices.ContainsFunc(runes[1:], func(r rune) bool { return !slices.Contains(l.ofRune[r], subject) })
	})
}
