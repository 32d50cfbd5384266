// Package docx writes papers as word-processing documents (ECMA-376,
// transitional), A4 in the layout of official papers: what staff open in WPS,
// Word or LibreOffice to change or to print with page numbers from any PC.
// It writes paragraphs, tables and bar charts in fixed styles, and nothing else.
package docx

import (
	"archive/zip"
	"encoding/xml"
	"fmt"
	"io"
	"slices"
	"strings"

	"github.com/fengqiao/fengqiao/node/internal/lib/chart"
)

// Width is that of the text on the page, in twentieths of a point: A4 less
// margins of 28 and 26 mm.
const Width = 8845

// Across is that of a page that lies across, with margins of 20 mm.
const Across = 14570

// Style names the looks that a paragraph may have.
type Style string

// Styles after GB/T 9704: body 16 pt on lines of 28 pt, title 22 pt.
const (
	Text     Style = "Text"    // indented by two characters
	Plain    Style = "Plain"   // from the margin
	Right    Style = "Right"   // date, number
	Center   Style = "Center"  // between lines that stand in the middle
	Heading  Style = "Heading" // of a part
	Title    Style = "Title"   // of a paper
	Cover    Style = "Cover"   // title of a dossier's cover
	Sign     Style = "Sign"    // with a line to sign on below it
	CellText Style = "Cell"    // inside tables
	Small    Style = "Small"   // inside tables of figures
	Figure   Style = "Figure"  // a number there
)

// Styles of the head of a bulletin.
const (
	Masthead Style = "Masthead" // its red title
	Issue    Style = "Issue"    // its number
	Issuer   Style = "Issuer"   // who issues it and when, above a red rule
)

// Type is a type size in half points, with its line height in twentieths of a point.
type Type struct{ Size, Line int }

// Compact sets a document in other type than that of official papers, on pages with margins of 25 mm at the top and the foot.
type Compact struct{ Text, Table, Small Type }

// Document is what becomes one file.
type Document struct {
	Title  string
	Header string // on every page; "" for none
	Footer string // below the page numbers
	Blocks []Block

	Compact *Compact
}

// Block is a Paragraph, a Table or a Chart.
type Block interface{ write(*writer) }

// Turn ends the upright pages: all that follows lies across.
type Turn struct{}

func (Turn) write(w *writer) {
	w.f(`<w:p><w:pPr><w:pStyle w:val="%s"/>%s</w:pPr></w:p>`, Small, upright)
}

// Paragraph is text in one style; line breaks in it are kept.
type Paragraph struct {
	Style   Style
	Text    string
	Right   string // stands at the right margin, in the style Issuer
	NewPage bool   // begins one
	Keep    bool   // on the page of what follows
}

// Table is a grid with lines. Widths are in twentieths of a point and one
// for each column; Head repeats the first row on every page.
type Table struct {
	Widths []int
	Head   bool
	Open   bool // without lines, to place things side by side
	Whole  bool // on one page, where it fits
	Rows   [][]Cell
}

// Cell spans Span columns; 0 is one.
type Cell struct {
	Text  string
	Style Style // CellText when empty
	Span  int
}

// Write writes the document; the same document gives the same bytes.
func Write(w io.Writer, d Document) error {
	archive := zip.NewWriter(w)
	charts := chart.Pack("word", d.charts())
	for _, part := range append([][2]string{
		{"[Content_Types].xml", charts.Types(contentTypes)}, {"_rels/.rels", packageRelations}, {"docProps/core.xml", core(d)},
		{"word/document.xml", body(d)}, {"word/_rels/document.xml.rels", charts.Relations(documentRelations, "")},
		{"word/styles.xml", styles(d.Compact)},
		{"word/settings.xml", settings}, {"word/header1.xml", header(d)}, {"word/footer1.xml", footer(d)},
	}, charts...) {
		f, err := archive.Create(part[0])
		if err != nil {
			return err
		}
		if _, err := io.WriteString(f, xml.Header+part[1]); err != nil {
			return err
		}
	}
	return archive.Close()
}

type writer struct {
	strings.Builder
	charts int // written so far
}

func (w *writer) f(format string, a ...any) { fmt.Fprintf(w, format, a...) }

// text writes a run. What XML cannot carry becomes U+FFFD.
func (w *writer) text(s string) {
	for i, line := range strings.Split(s, "\n") {
		if i > 0 {
			w.WriteString(`<w:r><w:br/></w:r>`)
		}
		if line != "" {
			w.WriteString(`<w:r><w:t xml:space="preserve">`)
			_ = xml.EscapeText(w, []byte(line)) // a Builder takes everything
			w.WriteString(`</w:t></w:r>`)
		}
	}
}

func (p Paragraph) write(w *writer) {
	w.f(`<w:p><w:pPr><w:pStyle w:val="%s"/>`, p.Style)
	if p.Keep {
		w.WriteString(`<w:keepNext/>`)
	}
	if p.NewPage {
		w.WriteString(`<w:pageBreakBefore/>`)
	}
	w.WriteString(`</w:pPr>`)
	w.text(p.Text)
	if p.Right != "" {
		w.WriteString(`<w:r><w:tab/></w:r>`)
		w.text(p.Right)
	}
	w.WriteString(`</w:p>`)
}

func (t Table) write(w *writer) {
	border := "single"
	if t.Open {
		border = "nil"
	}
	w.f(`<w:tbl><w:tblPr><w:tblW w:w="%d" w:type="dxa"/><w:tblBorders>`, sum(t.Widths))
	for _, side := range []string{"top", "left", "bottom", "right", "insideH", "insideV"} {
		w.f(`<w:%s w:val="%s" w:sz="6" w:space="0" w:color="000000"/>`, side, border)
	}
	w.WriteString(`</w:tblBorders><w:tblLayout w:type="fixed"/></w:tblPr><w:tblGrid>`)
	for _, width := range t.Widths {
		w.f(`<w:gridCol w:w="%d"/>`, width)
	}
	w.WriteString(`</w:tblGrid>`)
	for i, row := range t.Rows {
		w.WriteString(`<w:tr><w:trPr><w:cantSplit/>`)
		if t.Head && i == 0 {
			w.WriteString(`<w:tblHeader/>`)
		}
		w.WriteString(`</w:trPr>`)
		t.row(w, row, t.Open || t.Whole && i+1 < len(t.Rows))
		w.WriteString(`</w:tr>`)
	}
	w.WriteString(`</w:tbl>`)
}

func (t Table) row(w *writer, row []Cell, keep bool) {
	column := 0
	for _, c := range row {
		span := min(max(c.Span, 1), len(t.Widths)-column)
		w.f(
			`<w:tc><w:tcPr><w:tcW w:w="%d" w:type="dxa"/><w:gridSpan w:val="%d"/><w:vAlign w:val="center"/></w:tcPr>`,
			sum(t.Widths[column:column+span]),
			span,
		)
		column += span
		style := c.Style
		if style == "" {
			style = CellText
		}
		Paragraph{Style: style, Text: c.Text, Keep: keep}.write(w)
		w.WriteString(`</w:tc>`)
	}
}

func sum(list []int) (n int) {
	for _, v := range list {
		n += v
	}
	return n
}

func body(d Document) string {
	w := &writer{}
	w.f(`<w:document %s><w:body>`, namespaces)
	for i, b := range d.Blocks {
		b.write(w)
		if _, table := b.(Table); table && i+1 < len(d.Blocks) {
			if _, again := d.Blocks[i+1].(Table); again { // two tables in a row would become one
				Paragraph{Style: CellText}.write(w)
			}
		}
	}
	// A body ends with a paragraph; one of a full line could begin an empty page.
	w.WriteString(`<w:p><w:pPr><w:spacing w:line="20" w:lineRule="exact"/></w:pPr></w:p>`)
	switch {
	case slices.Contains(d.Blocks, Block(Turn{})):
		w.WriteString(across)
	case d.Compact != nil:
		w.WriteString(compact)
	default:
		w.WriteString(upright)
	}
	w.WriteString(`</w:body></w:document>`)
	return w.String()
}

func header(d Document) string {
	w := &writer{}
	w.f(`<w:hdr %s>`, namespaces)
	Paragraph{Style: "Header", Text: d.Header}.write(w)
	w.WriteString(`</w:hdr>`)
	return w.String()
}

func footer(d Document) string {
	w := &writer{}
	w.f(`<w:ftr %s><w:p><w:pPr><w:pStyle w:val="Footer"/></w:pPr>`, namespaces)
	w.text("— ")
	w.WriteString(`<w:fldSimple w:instr=" PAGE "><w:r><w:t>1</w:t></w:r></w:fldSimple>`)
	w.text(" / ")
	w.WriteString(`<w:fldSimple w:instr=" NUMPAGES "><w:r><w:t>1</w:t></w:r></w:fldSimple>`)
	w.text(" —")
	w.WriteString(`</w:p>`)
	Paragraph{Style: "Trace", Text: d.Footer}.write(w)
	w.WriteString(`</w:ftr>`)
	return w.String()
}

func core(d Document) string {
	w := &writer{}
	w.WriteString(
		`<cp:coreProperties xmlns:cp="http://schemas.openxmlformats.org/package/2006/metadata/core-properties" ` +
			`xmlns:dc="http://purl.org/dc/elements/1.1/"><dc:title>`,
	)
	_ = xml.EscapeText(w, []byte(d.Title))
	w.WriteString(`</dc:title></cp:coreProperties>`)
	return w.String()
}
