// Package fold gives the form in which text is compared: half width, lower case and simplified characters.
//
// It is exported for the other folders of this module, and promises nothing to other programs.
package fold

import (
	_ "embed"
	"slices"
	"strings"
	"unicode"
)

//go:embed traditional.txt
var traditionalTable string

// folds holds the folded form of each character of the first plane.
var folds = readFolds(traditionalTable)

func readFolds(traditional string) *[1 << 16]rune {
	var out [1 << 16]rune
	for i := range out {
		r := rune(i)
		if r >= '！' && r <= '～' {
			r += '!' - '！'
		}
		out[i] = unicode.ToLower(r)
	}
	out['　'] = ' '
	for line := range strings.Lines(traditional) {
		if strings.HasPrefix(line, "#") {
			continue
		}
		for pair := range slices.Chunk([]rune(strings.TrimSpace(line)), 2) {
			if int(pair[0]) < len(out) {
				out[pair[0]] = pair[1]
			}
		}
	}
	return &out
}

// Rune folds one character into one character, so that offsets in a folded text hold in the text.
func Rune(r rune) rune {
	if r >= 0 && int(r) < len(folds) {
		return folds[r]
	}
	return unicode.ToLower(r)
}

// Compact folds a text and drops all but its letters and digits. Names are compared in this form,
// because people write them with blanks and with different dots.
func Compact(s string) string {
	return strings.Map(func(r rune) rune {
		if r = Rune(r); unicode.IsLetter(r) || unicode.IsNumber(r) {
			return r
		}
		return -1
	}, s)
}
