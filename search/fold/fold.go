// Package fold gives the form in which text is compared: half width, lower case, simplified characters, and no radicals.
//
// It is exported for the other folders of this module, and promises nothing to other programs.
package fold

import (
	"cmp"
	_ "embed"
	"slices"
	"strings"
	"unicode"
	"unicode/utf8"

	"golang.org/x/text/unicode/norm"
	"golang.org/x/text/width"
)

var (
	//go:embed radicals.txt
	radicalTable string
	//go:embed traditional.txt
	traditionalTable string

	radicals = readPairs(radicalTable)
)

// folds holds the folded form of each character of the first plane.
var folds = func() *[1 << 16]rune {
	var out [1 << 16]rune
	simplified := readPairs(traditionalTable)
	for i := range out {
		r := Ideograph(rune(i))
		out[i] = unicode.ToLower(cmp.Or(simplified[r], width.LookupRune(r).Folded(), r))
	}
	return &out
}()

func readPairs(table string) map[rune]rune {
	out := map[rune]rune{}
	for line := range strings.Lines(table) {
		if strings.HasPrefix(line, "#") {
			continue
		}
		for pair := range slices.Chunk([]rune(strings.TrimSpace(line)), 2) {
			out[pair[0]] = pair[1]
		}
	}
	return out
}

// Ideograph returns the ordinary character for a radical or a compatibility ideograph of the same shape.
// Browsers write these into a PDF in its place, and they come along with copied text.
func Ideograph(r rune) rune {
	if r >= '\u2e80' && r <= '\u2fdf' || r >= '\uf900' && r <= '\ufaff' || r >= '\U0002f800' && r <= '\U0002fa1f' {
		r, _ = utf8.DecodeRuneInString(norm.NFKC.String(string(cmp.Or(radicals[r], r))))
	}
	return r
}

// Rune folds one character into one character, so that offsets in a folded text hold in the text.
func Rune(r rune) rune {
	if r >= 0 && int(r) < len(folds) {
		return folds[r]
	}
	if same := Ideograph(r); same != r {
		return Rune(same)
	}
	return unicode.ToLower(r)
}

// String folds every character of a text.
func String(s string) string { return strings.Map(Rune, s) }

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
