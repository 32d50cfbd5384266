package scan

import (
	"regexp"
	"slices"
	"strings"
	"unicode"

	"golang.org/x/text/encoding/simplifiedchinese"
	"golang.org/x/text/encoding/traditionalchinese"

	"github.com/fengqiao/fengqiao/search/fold"
)

// quality is how far a text layer can be trusted.
type quality int

const (
	language quality = iota
	doubtful         // It is kept, and the page is read by OCR too.
	nonsense         // Only OCR counts.
)

// frequent characters make up far more than a tenth of any Chinese prose, and about a thirtieth of shuffled characters.
const frequent = "的一是不了在人有中大为上个国我以要他时来用们生到作地于出就分对成会可主发年动同工也能下过子说产种面而方后多定行学法所民得经" +
	"十三之进着等部度家电力里如水化高自二理起小物现实加量都两体制机当使点从业本去把性好应开合还因由其些然前外天政四日事月号元村名第条和与或"

var (
	latinWord = regexp.MustCompile(`[A-Za-z]+`)
	oddWord   = regexp.MustCompile(`[a-z][A-Z]|(?i:^[^aeiouy]+$|[^aeiouy]{6})`)
)

// judge tells a text from what a font without a true character map gives, or a scanner that took Chinese for English.
// It doubts readily, since that costs only time.
func judge(text string) quality {
	var good, bad, digits, han, often int
	for _, word := range latinWord.FindAllString(text, -1) {
		if len(word) == 1 || oddWord.MatchString(word) {
			bad += len(word)
		} else {
			good += len(word)
		}
	}
	var before rune
	for _, r := range text {
		switch r = fold.Ideograph(r); {
		case unicode.IsDigit(r):
			digits++
		case unicode.Is(unicode.Han, r) && isCommon(r):
			good, han = good+2, han+1
			if strings.ContainsRune(frequent, r) {
				often++
			}
		case unicode.Is(unicode.Han, r):
			bad += 2
		case isNeutral(r):
		case unicode.In(r, unicode.Hangul, unicode.Yi), r >= 0x370 && r>>8 == before>>8 && unicode.In(r, unicode.L, unicode.M):
			good++ // Other scripts stay in their block, and glyph numbers do not.
		default:
			bad++
		}
		if unicode.IsLetter(r) {
			before = r
		}
	}
	switch {
	case bad >= 8 && bad > good+digits:
		return nonsense
	case bad >= 4 && 4*bad > good, han >= 40 && 10*often < han:
		return doubtful
	}
	return language
}

// isGarbled reports whether much of a page's exact text is private-use characters, which mean something only in the file's own font,
// and OCR has not read the page instead. The bullets and boxes of Office's symbol fonts count once each.
func (p Page) isGarbled() bool {
	private, letters, symbols := 0, 0, map[rune]bool{}
	for _, r := range p.Exact {
		switch {
		case r>>8 == 0xf0:
			symbols[r] = true
		case unicode.Is(unicode.Co, r):
			private++
		case unicode.IsLetter(r):
			letters++
		}
	}
	private += len(symbols)
	return private >= 8 && 2*private > letters && len(p.Lines) == 0
}

// legible returns the words that stand between the private-use characters of a text.
func legible(text string) string {
	words := strings.FieldsFunc(text, func(r rune) bool { return unicode.Is(unicode.Co, r) })
	isWord := func(r rune) bool { return unicode.In(r, unicode.L, unicode.N) }
	return strings.Join(slices.DeleteFunc(words, func(w string) bool { return !strings.ContainsFunc(w, isWord) }), "…")
}

// isNeutral is true of white space, usual punctuation and signs, and the Latin letters that count by their words.
func isNeutral(r rune) bool {
	if r <= unicode.MaxASCII {
		return unicode.IsSpace(r) || unicode.IsLetter(r) || strings.ContainsRune(".,:;-_/()[]%*=+|", r)
	}
	const fullWidthFirst, fullWidthLast = 0xff01, 0xffe6
	return unicode.IsSpace(r) || unicode.IsPunct(r) || r >= fullWidthFirst && r <= fullWidthLast || strings.ContainsRune("□■☐☑√×○〇●★─│¥", r)
}

// isCommon reports whether a character is in the first level of GB 2312 or of Big5.
func isCommon(r rune) bool {
	gb, err := simplifiedchinese.GBK.NewEncoder().String(string(r))
	if err == nil && len(gb) == 2 && gb[0] >= 0xb0 && gb[0] <= 0xd7 && gb[1] >= 0xa1 {
		return true
	}
	big, err := traditionalchinese.Big5.NewEncoder().String(string(r))
	return err == nil && big >= "\xa4\x40" && big <= "\xc6\x7e"
}
