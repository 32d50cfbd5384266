package deidentify

import (
	"slices"
	"strings"
)

// People returns the words of a text that are likely to be people's names. Rewrite would rather mark a word than miss a person,
// but here a wrong guess costs a question. So a name must begin with a usual surname, and must not end like a place.
func People(text string) (names []string) {
	const usualSurname = 5 // its highest cost
	l, original, runes := loadLexicon(), []rune(text), folded(text)
	for _, t := range l.segment(runes) {
		word := runes[t.from:t.to]
		if !t.name || len(word) < 2 || strings.ContainsRune("路街巷弄桥岭塘苑园村坞湾滨", word[len(word)-1]) {
			continue
		}
		if len(word) == 3 && l.everyday(word[:2]) { // as in 白天亮
			continue
		}
		if strings.ContainsRune("老小阿", word[0]) {
			word = word[1:]
		}
		if c, known := l.surname[word[0]]; known && c < usualSurname || len(word) > 3 {
			names = append(names, string(original[t.from:t.to]))
		}
	}
	return slices.Compact(names)
}

// IsUsedAsName reports whether a given name, which stands between two bytes of a text, speaks of a person there.
// It does not in 建国路, in 周建国, or in 建设新农村.
func IsUsedAsName(text string, from, to int) bool {
	const around = 8 // characters that are read on each side
	l, before, word, after := loadLexicon(), folded(text[:from]), folded(text[from:to]), folded(text[to:])
	before, after = before[max(0, len(before)-around):], after[:min(len(after), around)]
	follows := func(words string) bool {
		return slices.ContainsFunc(strings.Fields(words), func(w string) bool { return strings.HasPrefix(string(after), w) })
	}
	if follows("路 街 巷 弄 村 桥 小区 小学 超市 饭店 公司") {
		return false
	}
	for _, t := range l.segment(slices.Concat(before, word, after)) {
		if t.from < len(before) && t.to > len(before) && (t.to >= len(before)+len(word) || !t.name) {
			return false // It begins inside another name or word.
		}
		if t.from == len(before) && t.to == len(before)+len(word) && t.name {
			return true
		}
	}
	return !l.everyday(word) || l.starting("titles", after) > 0 || follows("哥 姐 叔 伯 婶 嫂 说 把 他 她")
}
