package statute

import (
	"regexp"
	"strconv"
	"strings"
	"unicode"

	"golang.org/x/text/width"

	"github.com/fengqiao/fengqiao/search/numerals"
)

const numeral = `[〇零一二三四五六七八九十百千0-9０-９]{1,8}`

// number reads 二百八十八, 一千零四十二, 二八八 or 288.
func number(text string) int {
	text = width.Narrow.String(text)
	if n, err := strconv.Atoi(numerals.ReplaceDigits(text)); err == nil {
		return n
	}
	value, _ := numerals.Cut(text)
	return int(value)
}

var citation = regexp.MustCompile(`[》\s]*第(` + numeral + `)条`)

// InFigures writes a title's article numbers as people type them: 《民法典》第二百八十八条 becomes 民法典第288条.
// It returns "" where that changes nothing.
func InFigures(title string) string {
	out := citation.ReplaceAllStringFunc(title, func(cited string) string {
		return "第" + strconv.Itoa(number(citation.FindStringSubmatch(cited)[1])) + "条"
	})
	if out == title {
		return ""
	}
	return strings.ReplaceAll(out, "《", "")
}

// isBlank also takes the invisible characters that web pages leave in a text.
func isBlank(r rune) bool { return unicode.IsSpace(r) || unicode.Is(unicode.Cf, r) }

func withoutBlanks(text string) string { return strings.Join(strings.FieldsFunc(text, isBlank), "") }
