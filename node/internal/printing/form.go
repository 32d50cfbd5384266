package printing

import (
	"bytes"
	_ "embed"
	"html/template"
	"slices"

	"github.com/fengqiao/fengqiao/node/chart"
)

//go:embed paper.html
var paperHTML string

var paperTemplate = template.Must(template.New("paper").Parse(paperHTML))

// Printout is one print: a form, or every document of one type.
type Printout struct {
	Title, By, At, State, Hash string
	Masked                     bool
	Sheets                     []Form
}

// Form is one filled form, beginning on a page of its own.
type Form struct {
	Title, Organisation, Number string
	Corrected                   string // when, if it was after the matter had been closed
	Draft, Cover, Masked        bool
	Across                      bool // on pages that lie across, for tables of figures; the last forms of a print
	Blocks                      []Block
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

func (p Printout) Page() ([]byte, error) {
	var page bytes.Buffer
	err := paperTemplate.Execute(&page, p)
	return page.Bytes(), err
}

const Unfilled = "＿＿＿＿＿＿"
