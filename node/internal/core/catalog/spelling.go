package catalog

import (
	_ "embed"
	"slices"
	"strings"
	"unicode/utf8"

	"github.com/mozillazg/go-pinyin"
)

//go:embed readings.txt
var readingsFile string

// wordReadings holds the syllables of the words that are not read character by character.
var wordReadings, longestWord = readReadings(readingsFile)

func readReadings(file string) (words map[string][]string, longest int) {
	words = map[string][]string{}
	for line := range strings.Lines(file) {
		if parts := strings.Fields(line); len(parts) > 1 && parts[0] != "#" {
			words[parts[0]], longest = parts[1:], max(longest, utf8.RuneCountInString(parts[0]))
		}
	}
	return words, longest
}

// surnameReadings holds the surnames that are read differently than in other words.
var surnameReadings = map[string][]string{
	"尉迟": {"yu", "chi"}, "长孙": {"zhang", "sun"}, "万俟": {"mo", "qi"}, "澹台": {"tan", "tai"},
	"单": {"shan"}, "曾": {"zeng"}, "解": {"xie"}, "仇": {"qiu"}, "区": {"ou"}, "查": {"zha"}, "朴": {"piao"}, "翟": {"zhai"},
	"缪": {"miao"}, "覃": {"qin"}, "沈": {"shen"}, "乐": {"yue"}, "盖": {"ge"}, "员": {"yun"}, "折": {"she"}, "秘": {"bi"},
	"种": {"chong"}, "召": {"shao"}, "薄": {"bo"}, "隗": {"wei"}, "郇": {"xun"}, "卜": {"bu"},
}

const longestSurname = 2

// Spell returns the pinyin of a label without tones, and its initials. A character is read as its word
// requires: 调解 is tiaojie and 调查 is diaocha. Latin letters and digits stay, and everything else is dropped.
func Spell(s string) (full, initials string) {
	return joinSyllables(syllables([]rune(strings.ToLower(s))))
}

// SpellName is Spell for the name of a person, which begins with a surname: 曾 is zeng and 单 is shan.
func SpellName(name string) (full, initials string) {
	runes := []rune(strings.ToLower(strings.TrimSpace(name)))
	surname := longestReading(surnameReadings, runes, longestSurname)
	if len(longestReading(wordReadings, runes, longestWord)) > len(surname) { // Lists of people name offices too.
		surname = nil
	}
	return joinSyllables(slices.Concat(surname, syllables(runes[len(surname):])))
}

// longestReading returns the syllables of the longest word with which a text begins, one for each character.
func longestReading(words map[string][]string, text []rune, longest int) []string {
	for n := min(longest, len(text)); n > 0; n-- {
		if reading, ok := words[string(text[:n])]; ok {
			return reading
		}
	}
	return nil
}

func syllables(text []rune) (out []string) {
	args := pinyin.NewArgs()
	for len(text) > 0 {
		if word := longestReading(wordReadings, text, longestWord); word != nil {
			out, text = append(out, word...), text[len(word):]
			continue
		}
		switch r, readings := text[0], pinyin.SinglePinyin(text[0], args); {
		case len(readings) > 0:
			out = append(out, readings[0])
		case r >= 'a' && r <= 'z' || r >= '0' && r <= '9':
			out = append(out, string(r))
		}
		text = text[1:]
	}
	return out
}

func joinSyllables(all []string) (full, initials string) {
	first := make([]byte, len(all))
	for i, syllable := range all {
		first[i] = syllable[0]
	}
	return strings.Join(all, ""), string(first)
}
