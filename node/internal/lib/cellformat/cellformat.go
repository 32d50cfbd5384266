// Package cellformat says how Excel displays a number in a number format. Imports and search both read cells through it.
package cellformat

import (
	"cmp"
	"math"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/xuri/nfp"
)

// Value is a number as its cell displays it.
type Value struct {
	// Shown is what the cell displays. The format General gives all digits, however narrow the column is.
	Shown string
	// Exact is the stored number with the 15 digits that Excel keeps.
	Exact string
	// Figure is the displayed number without rounding: 3.5123 for 35123 in the format 0\.0, and 12.5 for 12.5%.
	Figure string
	// Before and Behind are the words around the number.
	Before, Behind string

	// IsTime is set for the format of a date or a time of day. At is then zero if the number is no date.
	IsTime           bool
	At               time.Time // in UTC
	Year, Day, Clock bool      // which parts the format displays
}

// Formats holds the number formats of a workbook. Its zero value knows the built-in ones.
type Formats struct {
	From1904 bool
	codes    map[int]string
	parsed   map[int][]nfp.Section
	ofText   map[int][]nfp.Token
}

// longestCode is Excel's limit of 255 characters, in bytes.
const longestCode = 1024

// Define sets a workbook's own format. One that is too long counts as General.
func (f *Formats) Define(id int, code string) {
	if f.codes == nil {
		f.codes = map[int]string{}
	}
	if len(code) > longestCode {
		code = ""
	}
	f.codes[id] = code
}

// Len is the number of defined formats.
func (f *Formats) Len() int { return len(f.codes) }

// builtIn are the formats that a file names without a code (ECMA-376 part 1, 18.8.30), as a Chinese Excel displays them.
var builtIn = map[string][]int{
	"0": {1}, "0.00": {2}, "#,##0": {3, 5, 6, 37, 38, 41, 42}, "#,##0.00": {4, 7, 8, 39, 40, 43, 44}, "0%": {9}, "0.00%": {10},
	"yyyy/m/d": {14}, "d-mmm-yy": {15}, "d-mmm": {16}, "mmm-yy": {17}, "yyyy/m/d h:mm": {22}, "m-d-yy": {30},
	"yyyy年m月d日": {31}, "yyyy年m月": {27, 36, 50, 52, 57}, "m月d日": {28, 29, 51, 53, 54, 58},
	"h:mm": {18, 20, 32, 34, 55}, "h:mm:ss": {19, 21, 33, 35, 45, 46, 47, 56},
}

var (
	// chineseCodes rewrites what a Chinese Excel writes in its own way.
	chineseCodes = strings.NewReplacer("G/通用格式", "General", "!.", `\.`)
	// systemDate is the long date of the computer, whatever stands behind it.
	systemDate = regexp.MustCompile(`(?i)\[\$-(f800|x-sysdate)\]`)
)

func (f *Formats) sections(id int) []nfp.Section {
	if sections, done := f.parsed[id]; done {
		return sections
	}
	code, defined := f.codes[id]
	for usual, ids := range builtIn {
		if !defined && slices.Contains(ids, id) {
			code = usual
		}
	}
	if systemDate.MatchString(code) {
		code = "yyyy年m月d日"
	}
	parser := nfp.NumberFormatParser()
	sections := parser.Parse(chineseCodes.Replace(code))
	if f.parsed == nil {
		f.parsed, f.ofText = map[int][]nfp.Section{}, map[int][]nfp.Token{}
	}
	isText := func(s nfp.Section) bool { return s.Type == nfp.TokenSectionText }
	if at := slices.IndexFunc(sections, isText); at >= 0 {
		f.ofText[id] = sections[at].Items
	}
	f.parsed[id] = slices.DeleteFunc(sections, isText)
	return f.parsed[id]
}

// AroundText returns the words that the format with an id displays before and behind a text.
func (f *Formats) AroundText(id int) (before, behind string) {
	f.sections(id)
	for _, t := range f.ofText[id] {
		if t.TType == nfp.TokenTypeTextPlaceHolder {
			before, behind = before+behind, ""
		}
		behind += literalOf(t)
	}
	return strings.TrimSpace(before), strings.TrimSpace(behind)
}

// Read returns a number in the format with an id.
func (f *Formats) Read(x float64, id int) Value {
	v := Value{Exact: digitsOf(x)}
	tokens, signed := choose(f.sections(id), x)
	first := slices.IndexFunc(tokens, func(t nfp.Token) bool { return isTimeCode(t) || isDigit(t) || t.TType == nfp.TokenTypeGeneral })
	if first >= 0 && isTimeCode(tokens[first]) {
		v.showTime(x, tokens, f.From1904)
	} else {
		v.showNumber(x, tokens, signed)
	}
	return v
}

// choose returns the section that applies to a number, and whether the minus sign is still to be written.
func choose(sections []nfp.Section, x float64) (tokens []nfp.Token, signed bool) {
	conditional := false
	for _, s := range sections {
		at := slices.IndexFunc(s.Items, func(t nfp.Token) bool { return t.TType == nfp.TokenTypeCondition && len(t.Parts) == 2 })
		if at < 0 && conditional || at >= 0 && holds(s.Items[at], x) {
			return s.Items, true
		}
		if conditional = at >= 0; !conditional {
			break
		}
	}
	switch {
	case conditional || len(sections) == 0:
		return nil, true
	case x < 0 && len(sections) > 1:
		return sections[1].Items, false
	case x == 0 && len(sections) > 2:
		return sections[2].Items, false
	}
	return sections[0].Items, true
}

func holds(condition nfp.Token, x float64) bool {
	bound, err := strconv.ParseFloat(condition.Parts[1].Token.TValue, 64)
	return err == nil && strings.Contains(condition.Parts[0].Token.TValue, string("<=>"[cmp.Compare(x, bound)+1]))
}

// ExactDigits is how many decimal digits a number in Excel keeps.
const ExactDigits = 15

func digitsOf(x float64) string {
	if rounded, err := strconv.ParseFloat(strconv.FormatFloat(x, 'g', ExactDigits, 64), 64); err == nil && !math.IsInf(rounded, 0) {
		x = rounded
	}
	return strconv.FormatFloat(x, 'f', -1, 64)
}

// literalOf returns the text that a token displays as it stands.
func literalOf(t nfp.Token) string {
	switch t.TType {
	case nfp.TokenTypeLiteral, nfp.TokenTypeDateTimes, nfp.TokenTypePercent:
		return t.TValue
	case nfp.TokenTypeCurrencyLanguage:
		if at := slices.IndexFunc(t.Parts, func(p nfp.Part) bool { return p.Token.TType == nfp.TokenSubTypeCurrencyString }); at >= 0 {
			return t.Parts[at].Token.TValue
		}
	}
	return ""
}
