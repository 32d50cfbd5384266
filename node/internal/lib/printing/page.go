package printing

import (
	"bytes"
	_ "embed"
	"fmt"
	"html/template"
	"slices"
	"strings"
	"unicode"

	"github.com/fengqiao/fengqiao/node/internal/lib/pdf"
)

//go:embed paper.html
var paperHTML string

var paperTemplate = template.Must(template.New("paper").Parse(paperHTML))

// inBrowser leaves a line of the sheet free, because the fonts of the computer that prints are not known.
var inBrowser = medium{advance: pdf.UsualAdvance, height: typeHeight - 18, browser: true}

// acrossLetters of figures fit beside the names of the rows on a sheet that lies across.
const acrossLetters = 150

// article is a form as the template shows it.
type article struct {
	Form
	Parts  []Part
	setter setter
}

// Size is the type size in points.
func (a article) Size() float64 { return a.setter.text.size }

// Widths gives the columns of a grid in per cent.
func (a article) Widths(b Block) (out []string) {
	for _, width := range a.setter.columns(b) {
		out = append(out, percent(width))
	}
	return out
}

// Label gives the width of the labels in a table of pairs in per cent.
func (a article) Label(b Block) string { return percent(a.setter.labelWidth(b.Pairs)) }

func percent(width float64) string { return fmt.Sprintf("%.2f%%", 100*width/typeWidth) }

func (p Printout) traced(f Form) []Block {
	return slices.Concat(f.Blocks, rareNote(f), []Block{{Kind: "trace", Text: p.Trace()}})
}

// fitted sets a form as a browser prints it.
func (p Printout) fitted(f Form) fitted {
	f.Blocks = p.traced(f)
	return fit(f, inBrowser)
}

// FitsOneSheet reports whether each form of the print needs no more than one sheet.
func (p Printout) FitsOneSheet() bool {
	return !slices.ContainsFunc(p.Sheets, func(f Form) bool { return len(p.fitted(f).sheets) > 1 })
}

// Page returns the print as HTML. Each form ends with the trace, since the forms of one print go to different people.
func (p Printout) Page() ([]byte, error) {
	var articles []article
	for _, f := range p.Sheets {
		if f.Across {
			parts := []Part{{Blocks: splitFigures(p.traced(f), acrossLetters, 1)}}
			articles = append(articles, article{f, parts, setter{inBrowser, typeSizes[len(typeSizes)-1], false}})
			continue
		}
		set := p.fitted(f)
		articles = append(articles, article{f, set.parts, setter{inBrowser, set.typeSize, f.Cover}})
	}
	var page bytes.Buffer
	err := paperTemplate.Execute(&page, map[string]any{"Title": p.Title, "Loose": p.Loose, "Articles": articles})
	return page.Bytes(), err
}

// rareNote names the Chinese characters outside the basic plane. Many computers have no font for them and print a box.
func rareNote(f Form) []Block {
	var rare []string
	f.withTexts(func(text string) string {
		for _, r := range text {
			if r <= 0xFFFF || !unicode.Is(unicode.Han, r) {
				continue
			}
			if named := fmt.Sprintf("%c（%[1]U）", r); !slices.Contains(rare, named) {
				rare = append(rare, named)
			}
		}
		return text
	})
	if len(rare) == 0 {
		return nil
	}
	return []Block{{Kind: "small", Text: "注：文中的生僻字及其 Unicode 编码为" + strings.Join(rare, "、") + "。印不出来的，请手写补上。"}}
}
