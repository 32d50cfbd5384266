package search

import (
	"sort"
	"strings"
	"unicode"
	"unicode/utf8"

	"github.com/fengqiao/fengqiao/search/fold"
	"github.com/fengqiao/fengqiao/search/internal/numbers"
)

// joined is a folded text without the white space beside its Chinese characters. Word processors, scanners and line ends
// put such space inside words.
type joined struct {
	text   string
	source string
	gaps   []gap
}

// gap says how many characters were dropped before a byte of the joined text, in all.
type gap struct{ at, dropped int }

func isBlank(r rune) bool {
	return r <= ' ' || r >= utf8.RuneSelf && (r < '、' || r > '鿿') && (unicode.IsSpace(r) || unicode.Is(unicode.Cf, r))
}

func join(source string) joined { return joinAt(source, false) }

// joinAt also drops all separators of codes, if tight is set.
func joinAt(source string, tight bool) joined {
	j, out := joined{source: source}, make([]byte, 0, len(source))
	before, blanks, dropped := ' ', 0, 0
	for _, r := range source {
		if r = fold.Rune(r); isBlank(r) || tight && fold.IsSeparator(r) {
			out, blanks = append(out, ' '), blanks+1
			continue
		}
		if blanks > 0 && (tight || isHan(before) || isHan(r)) {
			out, dropped = out[:len(out)-blanks], dropped+blanks
			j.gaps = append(j.gaps, gap{len(out), dropped})
		}
		out, before, blanks = utf8.AppendRune(out, r), r, 0
	}
	j.text = string(out)
	return j
}

// eachNumber visits the numbers of a text, each with the form of the text that its offsets belong to. White space may lie
// within a number (1.2 万) or between two (the cells 一万 and 五千), so both forms are read.
func (j joined) eachNumber(visit func(numbers.Number, *locator)) {
	forms := []joined{j}
	if len(j.gaps) > 0 {
		forms = append(forms, joined{text: fold.String(j.source)})
	}
	for _, form := range forms {
		in := &locator{joined: form}
		for n := range numbers.All(form.text) {
			visit(n, in)
		}
	}
}

// locator turns bytes of a joined text into characters of its source. It is asked in ascending order.
type locator struct {
	joined
	bytes, runes int
}

func (l *locator) span(start, end int) [2]int {
	l.bytes, l.runes = start, l.runes+utf8.RuneCountInString(l.text[l.bytes:start])
	return [2]int{l.runes + l.droppedBefore(start), l.runes + utf8.RuneCountInString(l.text[start:end]) + l.droppedBefore(end-1)}
}

func (j joined) droppedBefore(at int) int {
	if i := sort.Search(len(j.gaps), func(i int) bool { return j.gaps[i].at > at }); i > 0 {
		return j.gaps[i-1].dropped
	}
	return 0
}

// find returns where any of the words stand in the source.
func (j joined) find(words ...string) (spans [][2]int) {
	for _, word := range words {
		in := locator{joined: j}
		for from := 0; ; {
			at := strings.Index(j.text[from:], word)
			if at < 0 {
				break
			}
			from += at + len(word)
			spans = append(spans, in.span(from-len(word), from))
		}
	}
	return spans
}
