package scan

import (
	"strings"
	"unicode"
	"unicode/utf8"

	"github.com/fengqiao/fengqiao/search/fold"
)

// pageBytes is the most text on one page of a format that has no pages.
const pageBytes = 12 << 10

// tidy makes all line ends alike and drops what is no character.
func tidy(text string) string {
	return strings.TrimSpace(strings.Map(func(r rune) rune {
		switch {
		case r == '\n', r == '\r', r == '\f', r == '\v':
			return '\n'
		case r != '\t' && unicode.IsControl(r), r == '\ufeff', r == '\ufffe', r == '\uffff':
			return -1
		}
		return fold.Ideograph(r)
	}, strings.ReplaceAll(text, "\r\n", "\n")))
}

// paginate cuts a text into pages, where a word is least likely to be split.
func paginate(text string) (pages []string) {
	for len(text) > pageBytes {
		end := pageBytes
		for end > pageBytes-utf8.UTFMax && !utf8.RuneStart(text[end]) {
			end--
		}
		for _, gap := range []string{"\n\n", "。\n", "。", "\n", "\t", "，", " "} {
			if i := strings.LastIndex(text[:end], gap); i > pageBytes/2 {
				end = i + len(gap)
				break
			}
		}
		pages, text = append(pages, text[:end]), text[end:]
	}
	return append(pages, text)
}

func (c *child) walkText(p place, text string) {
	pages := paginate(text)
	c.each(p, len(pages), func(i int, p place) { c.give(p, reply{Page: Page{Exact: tidy(pages[i])}}) })
}
