package office

import (
	"regexp"
	"strings"
	"unicode"

	"github.com/fengqiao/fengqiao/node/internal/lib/cellformat"
)

// workbook holds what the cells of XLS and XLSX files refer to.
type workbook struct {
	shared  []string
	styles  []int // The number format of each style.
	formats cellformat.Formats
}

// headerCodes are the fonts, colours and placeholders of a printed header or footer.
var headerCodes = regexp.MustCompile(`&("[^"]*"|K\S{6}|\d+|[A-Z])`)

func (r *reader) header(text string) {
	if text = strings.TrimSpace(headerCodes.ReplaceAllString(text, " ")); text != "" {
		r.write("\n" + text)
	}
}

func (w *workbook) sharedText(i int) string {
	if i < 0 || i >= len(w.shared) {
		return unknown
	}
	return w.shared[i]
}

func (w *workbook) formatOf(style int) int {
	if style < 0 || style >= len(w.styles) {
		return 0
	}
	return w.styles[style]
}

// text writes a text with the words that its cell's format adds.
func (w *workbook) text(text string, style int) string {
	before, behind := w.formats.AroundText(w.formatOf(style))
	return before + text + behind
}

// number writes a number as its cell displays it, but without rounding or separators. A date that lacks a part is written in full.
func (w *workbook) number(x float64, style int) string {
	switch v := w.formats.Read(x, w.formatOf(style)); {
	case v.IsTime && v.At.IsZero():
		return v.Exact
	case v.IsTime && x < 1:
		return v.At.Format("15:04")
	case v.IsTime && strings.ContainsAny(v.Shown, "年月"):
		return strings.TrimSuffix(v.At.Format("2006年1月2日 15:04"), " 00:00")
	case v.IsTime:
		return strings.TrimSuffix(v.At.Format("2006-01-02 15:04"), " 00:00")
	case v.Behind == "%":
		return v.Figure + "%"
	case v.Figure != v.Exact:
		return v.Shown + " " + v.Exact
	case strings.ContainsFunc(v.Before+v.Behind, unicode.IsLetter) || strings.HasPrefix(v.Shown, "0") && x >= 1:
		return v.Shown
	default:
		return v.Exact
	}
}
