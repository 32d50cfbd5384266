package printing

import (
	"slices"

	"github.com/fengqiao/fengqiao/node/internal/lib/chart"
)

// Printout is one print: a form, or every document of one type.
type Printout struct {
	Title, By, At, State, Hash string
	Masked                     bool
	Loose                      bool // The forms are separate papers, so the pages of the print are not numbered.
	Sheets                     []Form
}

// Form is one filled form, beginning on a page of its own.
type Form struct {
	Title, Organisation, Number string
	Corrected                   string // when, if it was after the matter was closed or the letter issued
	Draft, Cover, Masked        bool
	Across                      bool // on pages that lie across, for tables of figures; the last forms of a print
	Blocks                      []Block
	// Issued is the date of a bulletin (简报). It has a red masthead, and its Word file takes the type size of its print.
	Issued string
}

// Block is a part of a form; Kind says which of the values it shows.
type Block struct {
	Kind       string // plain, text, small, right, heading, value, pairs, grid, chart, sign, seal
	Text, Date string
	Lines      []string
	Head       []string
	Rows       [][]string
	Pairs      [][]Pair
	Chart      chart.Bars
	whole      *Block // the grid of which this is a part, and whose columns it shares
}

// Continues reports whether the block holds the last rows of the grid before it.
func (b Block) Continues() bool { return b.whole != nil && len(b.Head) == 0 }

// FewSigners is how many places to sign are set in two columns.
const FewSigners = 12

// SignColumns is the number of places to sign in a row. Many short labels are set closer, so that they share a sheet with the text.
func (b Block) SignColumns() int {
	const shortLabel, mostLong = 20, 2 // in Latin letters; labels, such as those of firms
	long := slices.DeleteFunc(slices.Clone(b.Lines), func(label string) bool { return Breadth(label) <= shortLabel })
	if len(b.Lines) > FewSigners && len(long) <= mostLong {
		return 4
	}
	return 2
}

// Bar is one of a chart, with its length in per cent of the longest.
type Bar struct {
	Name      string
	N, Length int64
}

// Bars are those of the block's chart.
func (b Block) Bars() (out []Bar) {
	for i, n := range b.Chart.Values {
		out = append(out, Bar{b.Chart.Names[i], n, 100 * n / max(1, slices.Max(b.Chart.Values))})
	}
	return out
}

type Pair struct{ Title, Value string }

// Subtitles are the lines under the title. A cover that lists the number in its table does not repeat it.
func (f Form) Subtitles() (lines []string) {
	listed := f.Cover && slices.ContainsFunc(f.Blocks, func(b Block) bool {
		return slices.ContainsFunc(slices.Concat(b.Pairs...), func(p Pair) bool { return p.Value == f.Number })
	})
	if f.Number != "" && !listed {
		lines = append(lines, f.Number)
	}
	if f.Corrected != "" {
		lines = append(lines, "内容已于"+f.Corrected+"更正")
	}
	return lines
}

// withTexts returns a copy of the form in which every text has gone through change.
func (f Form) withTexts(change func(string) string) Form {
	f.Title, f.Organisation, f.Number = change(f.Title), change(f.Organisation), change(f.Number)
	f.Blocks = mapped(f.Blocks, func(b Block) Block { return b.withTexts(change) })
	return f
}

func (b Block) withTexts(change func(string) string) Block {
	b.Text, b.Date, b.Lines, b.Head = change(b.Text), change(b.Date), mapped(b.Lines, change), mapped(b.Head, change)
	b.Rows = mapped(b.Rows, func(row []string) []string { return mapped(row, change) })
	b.Pairs = mapped(b.Pairs, func(row []Pair) []Pair {
		return mapped(row, func(p Pair) Pair { return Pair{change(p.Title), change(p.Value)} })
	})
	b.Chart.Names = mapped(b.Chart.Names, change)
	return b
}

func mapped[T any](values []T, change func(T) T) []T {
	out := make([]T, len(values))
	for i, v := range values {
		out[i] = change(v)
	}
	return out
}

const Unfilled = "＿＿＿＿＿＿"
