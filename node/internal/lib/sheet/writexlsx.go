package sheet

import (
	"archive/zip"
	"bufio"
	"bytes"
	"encoding/xml"
	"fmt"
	"io"
	"slices"
	"strings"
	"unicode/utf8"

	"github.com/fengqiao/fengqiao/node/internal/lib/chart"
)

// A workbook of one sheet is six small parts. They are written here and not
// by excelize, which loses text such as _xD83D_ and keeps a whole sheet in
// memory or in temporary files outside the data directory.
const (
	xmlHead    = `<?xml version="1.0" encoding="UTF-8" standalone="yes"?>` + "\n"
	mainSpace  = `xmlns="http://schemas.openxmlformats.org/spreadsheetml/2006/main"`
	relSpace   = "http://schemas.openxmlformats.org/officeDocument/2006/relationships"
	relPackage = `<Relationships xmlns="http://schemas.openxmlformats.org/package/2006/relationships">`
	mediaSheet = "application/vnd.openxmlformats-officedocument.spreadsheetml."

	contentTypes = `<Types xmlns="http://schemas.openxmlformats.org/package/2006/content-types">` +
		`<Default Extension="rels" ContentType="application/vnd.openxmlformats-package.relationships+xml"/>` +
		`<Override PartName="/xl/workbook.xml" ContentType="` + mediaSheet + `sheet.main+xml"/>` +
		`<Override PartName="/xl/worksheets/sheet1.xml" ContentType="` + mediaSheet + `worksheet+xml"/>` +
		`<Override PartName="/xl/styles.xml" ContentType="` + mediaSheet + `styles+xml"/></Types>`
	packageRels  = relPackage + `<Relationship Id="rId1" Type="` + relSpace + `/officeDocument" Target="xl/workbook.xml"/></Relationships>`
	workbookRels = relPackage + `<Relationship Id="rId1" Type="` + relSpace + `/worksheet" Target="worksheets/sheet1.xml"/>` +
		`<Relationship Id="rId2" Type="` + relSpace + `/styles" Target="styles.xml"/></Relationships>`

	// Cell styles: 0 to 5 are those of Style, then texts, texts of the header,
	// and cells that are wrong. Texts have the format "@" (49), so that Excel leaves numbers of
	// identity cards alone when they are edited.
	styleSheet = `<styleSheet ` + mainSpace + `><numFmts count="3"><numFmt numFmtId="164" formatCode="0.0%"/>` +
		`<numFmt numFmtId="165" formatCode="+0;-0;0"/><numFmt numFmtId="166" formatCode="+0.0%;-0.0%;0.0%"/></numFmts><fonts count="2">` +
		`<font><sz val="11"/><name val="等线"/></font><font><b/><sz val="11"/><name val="等线"/></font></fonts>` +
		`<fills count="3"><fill><patternFill patternType="none"/></fill><fill><patternFill patternType="gray125"/></fill><fill>` +
		`<patternFill patternType="solid"><fgColor rgb="FFFFE08A"/></patternFill></fill></fills>` +
		`<borders count="1"><border><left/><right/><top/><bottom/><diagonal/></border></borders>` +
		`<cellStyleXfs count="1"><xf numFmtId="0" fontId="0" fillId="0" borderId="0"/></cellStyleXfs>` +
		`<cellXfs count="9"><xf numFmtId="0" fontId="0" fillId="0" borderId="0" xfId="0"/>` +
		`<xf numFmtId="1" fontId="0" fillId="0" borderId="0" xfId="0" applyNumberFormat="1"/>` +
		`<xf numFmtId="4" fontId="0" fillId="0" borderId="0" xfId="0" applyNumberFormat="1"/>` +
		`<xf numFmtId="164" fontId="0" fillId="0" borderId="0" xfId="0" applyNumberFormat="1"/>` +
		`<xf numFmtId="165" fontId="0" fillId="0" borderId="0" xfId="0" applyNumberFormat="1"/>` +
		`<xf numFmtId="166" fontId="0" fillId="0" borderId="0" xfId="0" applyNumberFormat="1"/>` +
		`<xf numFmtId="49" fontId="0" fillId="0" borderId="0" xfId="0" applyNumberFormat="1"/>` +
		`<xf numFmtId="49" fontId="1" fillId="0" borderId="0" xfId="0" applyNumberFormat="1" applyFont="1"/>` +
		`<xf numFmtId="49" fontId="0" fillId="2" borderId="0" xfId="0" applyNumberFormat="1" applyFill="1"/></cellXfs></styleSheet>`

	sheetHead = `<worksheet ` + mainSpace + `>%s<sheetViews><sheetView workbookViewId="0">` +
		`<pane ySplit="%d" topLeftCell="A%d" activePane="bottomLeft" state="frozen"/></sheetView></sheetViews>` +
		`<sheetFormatPr defaultColWidth="16" defaultRowHeight="15"/>`
)

// heading marks the cells of a header on their way out.
const heading Kind = 0xff

// Positions in cellXfs behind those of Style.
const (
	textStyle   = int(Growth) + 1
	headerStyle = textStyle + 1
	wrongStyle  = headerStyle + 1
)

// WriteXLSX writes a workbook of one sheet. Equal input gives equal bytes:
// the workbook carries no time of writing.
func WriteXLSX(w io.Writer, sheet string, header []string, rows Output) error {
	return Book{Sheet: sheet, Header: header, Rows: rows}.Write(w)
}

// Book is a workbook of one sheet. Cells that are Merged are written as one with
// the cell above.
type Book struct {
	Sheet  string
	Above  []string // lines over the header: title, unit, period
	Header []string
	Rows   Output
	Charts []chart.Bars // stand below the rows
	Widths []int        // of the first columns, in characters; the others have 16
	// Printable makes the first line a heading, rules and wraps the cells, and sets the pages up for A4 landscape.
	Printable bool
}

// Write writes the workbook.
func (b Book) Write(w io.Writer) error {
	if !goodSheetName(b.Sheet) {
		return errSheetName()
	}
	z := zip.NewWriter(w)
	b.Charts = slices.DeleteFunc(slices.Clone(b.Charts), func(c chart.Bars) bool { return len(c.Names) == 0 })
	book := `<workbook ` + mainSpace + ` xmlns:r="` + relSpace + `"><sheets><sheet name="` + escape(
		b.Sheet,
	) + `" sheetId="1" r:id="rId1"/></sheets>` + b.repeatedHeader() + `</workbook>`
	err := writeParts(z, [][2]string{{"[Content_Types].xml", b.types()}, {"_rels/.rels", packageRels}, {"xl/workbook.xml", book},
		{"xl/_rels/workbook.xml.rels", workbookRels}, {"xl/styles.xml", b.styles()}})
	if err != nil {
		return err
	}
	if err := b.writeSheet(z); err != nil {
		return err
	}
	return z.Close()
}

// Bytes is the workbook of a few rows.
func (b Book) Bytes(rows [][]Cell) ([]byte, error) {
	b.Rows = func(yield func([]Cell, error) bool) {
		for _, row := range rows {
			if !yield(row, nil) {
				return
			}
		}
	}
	var file bytes.Buffer
	err := b.Write(&file)
	return file.Bytes(), err
}

// Figure is the cell of a number that is kept in units of its last decimal place.
func Figure(n int64, places int, style Style) Cell {
	return Cell{Text: Decimal(n, places), Kind: Number, Style: style}
}

func writeParts(z *zip.Writer, parts [][2]string) error {
	for _, part := range parts {
		out, err := z.Create(part[0])
		if err != nil {
			return err
		}
		if _, err := io.WriteString(out, xmlHead+part[1]); err != nil {
			return err
		}
	}
	return nil
}

// Name makes a name for a sheet, which may not be any text.
func Name(s string) string {
	s = strings.Map(func(r rune) rune {
		if unwritable(r) || strings.ContainsRune(`:\/?*[]'`, r) {
			return '-'
		}
		return r
	}, s)
	for !goodSheetName(s) && s != "" {
		_, last := utf8.DecodeLastRuneInString(s)
		s = s[:len(s)-last]
	}
	return s
}

// goodSheetName: what Excel accepts.
func goodSheetName(s string) bool {
	text := cellText{limit: 31}
	text.addString(s)
	return text.units > 0 && text.units <= text.limit && !strings.ContainsAny(s, `:\/?*[]`) &&
		!strings.HasPrefix(s, "'") && !strings.HasSuffix(s, "'") && !strings.ContainsFunc(s, unwritable)
}

func (b Book) writeSheet(z *zip.Writer) error {
	part, err := z.Create("xl/worksheets/sheet1.xml")
	if err != nil {
		return err
	}
	out := sheetWriter{Writer: bufio.NewWriterSize(part, 64<<10), above: b.Above, widths: b.Widths, last: map[int]int{}}
	out.columns, out.printable = len(b.Header), b.Printable
	properties := ""
	if b.Printable {
		properties = `<sheetPr><pageSetUpPr fitToPage="1"/></sheetPr>`
	}
	fmt.Fprintf(out, xmlHead+sheetHead, properties, len(b.Above)+1, len(b.Above)+2)
	if err := eachRow(b.Header, b.Rows, out.row); err != nil {
		return err
	}
	out.begin(nil)
	out.end(len(b.Charts) > 0)
	if err := out.Flush(); err != nil {
		return err
	}
	return writeParts(z, b.drawing(out.rows))
}

// sheetWriter writes rows behind the formats of their columns, which the first
// record tells: what people type into an empty cell or a new row must be left
// as it is, unless it stands below numbers. The writer below it keeps the first
// error until the end.
type sheetWriter struct {
	*bufio.Writer
	above  []string
	widths []int
	header []Cell // until it is written
	merges []merge
	last   map[int]int // of them, by column
	rows   int         // written

	columns   int
	printable bool
}

func (w *sheetWriter) row(row int, cells []Cell) error {
	if row == 1 {
		w.header = cells
		return nil
	}
	w.begin(cells)
	return w.cells(row+len(w.above), cells)
}

// begin writes what stands before the first record.
func (w *sheetWriter) begin(first []Cell) {
	if w.header == nil {
		return
	}
	if len(w.header) > 0 {
		w.WriteString(`<cols>`)
		for i := range w.header {
			style := textStyle
			if i < len(first) && first[i].Kind == Number {
				style = int(first[i].Style)
			}
			fixed := ""
			if w.printable {
				fixed = ` customWidth="1"`
			}
			fmt.Fprintf(w, `<col min="%d" max="%[1]d" width="%d" style="%d"%s/>`, i+1, w.width(i), style, fixed)
		}
		w.WriteString(`</cols>`)
	}
	w.WriteString(`<sheetData>`)
	for i, line := range w.above {
		if i == 0 && w.printable {
			w.title(line)
			continue
		}
		_ = w.cells(i+1, []Cell{{Text: line}})
	}
	for i := range w.header {
		w.header[i].Kind = heading
	}
	_ = w.cells(len(w.above)+1, w.header)
	w.header = nil
}

func (w *sheetWriter) cells(row int, cells []Cell) error {
	w.rows = row
	if w.printable && row > len(w.above) {
		return w.ruledRow(row, cells)
	}
	w.WriteString(`<row r="` + itoa(row) + `">`)
	for i, c := range cells {
		switch {
		case c.Merged:
			w.merge(row, i+1)
		case c.Text != "" || c.Err != nil: // an empty one has the format of its column
			w.WriteString(styledCell(columnName(i+1)+itoa(row), c, styleOf(c)))
		}
	}
	_, err := w.WriteString(`</row>`)
	return err
}

// merge joins a cell with the one above.
func (w *sheetWriter) merge(row, column int) {
	if i, ok := w.last[column]; ok && w.merges[i].bottom == row-1 {
		w.merges[i].bottom = row
		return
	}
	w.last[column] = len(w.merges)
	w.merges = append(w.merges, merge{top: row - 1, bottom: row, left: column, right: column})
}

func (w *sheetWriter) end(drawing bool) {
	w.WriteString(`</sheetData>`)
	if len(w.merges) > 0 {
		w.WriteString(`<mergeCells count="` + itoa(len(w.merges)) + `">`)
		for _, m := range w.merges {
			w.WriteString(`<mergeCell ref="` + columnName(m.left) + itoa(m.top) + `:` + columnName(m.right) + itoa(m.bottom) + `"/>`)
		}
		w.WriteString(`</mergeCells>`)
	}
	if w.printable {
		w.pageSetup()
	}
	if drawing {
		w.WriteString(`<drawing xmlns:r="` + relSpace + `" r:id="rId1"/>`)
	}
	w.WriteString(`</worksheet>`)
}

func styleOf(c Cell) int {
	switch {
	case c.Kind == heading:
		return headerStyle
	case c.Err != nil:
		return wrongStyle
	case isFigure(c):
		return int(c.Style)
	}
	return textStyle
}

func styledCell(ref string, c Cell, style int) string {
	if c.Err == nil && isFigure(c) {
		return `<c r="` + ref + `" s="` + itoa(style) + `"><v>` + c.Text + `</v></c>`
	}
	return `<c r="` + ref + `" s="` + itoa(style) + `" t="inlineStr"><is><t xml:space="preserve">` + escape(
		escapeCodes(outgoing(c)),
	) + `</t></is></c>`
}

func escape(s string) string {
	var b strings.Builder
	// A strings.Builder never fails, and eachRow has replaced what
	// EscapeText would replace.
	xml.EscapeText(&b, []byte(s))
	return b.String()
}

// escapeCodes is the inverse of unescape: an underscore that would begin an
// escape is written as one.
func escapeCodes(s string) string {
	if !strings.Contains(s, "_x") {
		return s
	}
	var b strings.Builder
	for i := range len(s) {
		if s[i] == '_' && i+7 <= len(s) && s[i+1] == 'x' && s[i+6] == '_' && isHex(s[i+2:i+6]) {
			b.WriteString("_x005F")
		}
		b.WriteByte(s[i])
	}
	return b.String()
}

func isHex(s string) bool { return strings.Trim(s, "0123456789abcdefABCDEF") == "" }
