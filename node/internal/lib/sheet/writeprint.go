package sheet

import (
	"fmt"
	"strings"
	"unicode/utf8"
)

// Positions in cellXfs of the styles that only a printable book has. The ruled ones repeat those of Style and the text style.
const (
	ruledStyles      = wrongStyle + 1
	ruledHeaderStyle = ruledStyles + textStyle + 1
	titleStyle       = ruledHeaderStyle + 1
)

const (
	lineHeight   = 15  // points
	titleHeight  = 36  // points
	tallestRow   = 409 // points, the limit of Excel
	widestPage   = 260 // characters that can still be read when they are fitted to one page
	defaultWidth = 16  // characters
)

func (b Book) styles() string {
	if !b.Printable {
		return styleSheet
	}
	style := func(format, font, border int, alignment string) string {
		return fmt.Sprintf(`<xf numFmtId="%d" fontId="%d" fillId="0" borderId="%d" xfId="0" applyNumberFormat="1" applyFont="1" `+
			`applyBorder="1" applyAlignment="1"><alignment vertical="center" %s/></xf>`, format, font, border, alignment)
	}
	var added strings.Builder
	for _, format := range []int{0, 1, 4, 164, 165, 166, 49} {
		added.WriteString(style(format, 0, 1, `wrapText="1"`))
	}
	added.WriteString(style(49, 1, 1, `horizontal="center" wrapText="1"`) + style(49, 2, 0, `horizontal="centerContinuous"`))
	return strings.NewReplacer(
		`<fonts count="2">`, `<fonts count="3">`,
		`</fonts>`, `<font><b/><sz val="20"/><name val="等线"/></font></fonts>`,
		`<borders count="1">`, `<borders count="2">`,
		`</borders>`, `<border><left style="thin"/><right style="thin"/><top style="thin"/><bottom style="thin"/><diagonal/></border></borders>`,
		`<cellXfs count="`+itoa(ruledStyles)+`">`, `<cellXfs count="`+itoa(titleStyle+1)+`">`,
		`</cellXfs>`, added.String()+`</cellXfs>`,
	).Replace(styleSheet)
}

// repeatedHeader has the header printed on every page.
func (b Book) repeatedHeader() string {
	if !b.Printable {
		return ""
	}
	return fmt.Sprintf(`<definedNames><definedName name="_xlnm.Print_Titles" localSheetId="0">'%s'!$%d:$%[2]d</definedName></definedNames>`,
		escape(strings.ReplaceAll(b.Sheet, "'", "''")), len(b.Above)+1)
}

func (w *sheetWriter) width(column int) int {
	if column < len(w.widths) {
		return w.widths[column]
	}
	return defaultWidth
}

// title centres a line over the table. It merges no cells, so that the sheet can be sorted and imported.
func (w *sheetWriter) title(text string) {
	fmt.Fprintf(w, `<row r="1" ht="%d" customHeight="1">%s`, titleHeight, styledCell("A1", Cell{Text: text}, titleStyle))
	for column := 2; column <= w.columns; column++ {
		fmt.Fprintf(w, `<c r="%s1" s="%d"/>`, columnName(column), titleStyle)
	}
	w.WriteString(`</row>`)
}

// ruledRow writes a row with borders and wrapped text. It estimates the height for programs that do not fit rows on opening.
func (w *sheetWriter) ruledRow(row int, cells []Cell) error {
	lines := 1
	for i, c := range cells {
		lines = max(lines, wrappedLines(c.Text, w.width(i)))
	}
	fmt.Fprintf(w, `<row r="%d" ht="%d">`, row, min(lines*lineHeight+4, tallestRow))
	for i, c := range cells {
		ref, style := columnName(i+1)+itoa(row), styleOf(c)
		if style != wrongStyle {
			style += ruledStyles
		}
		if c.Merged {
			w.merge(row, i+1)
		}
		if c.Merged || c.Text == "" {
			fmt.Fprintf(w, `<c r="%s" s="%d"/>`, ref, style)
		} else {
			w.WriteString(styledCell(ref, c, style))
		}
	}
	_, err := w.WriteString(`</row>`)
	return err
}

// wrappedLines estimates how many lines a text takes in a column. A Chinese character is two wide.
func wrappedLines(text string, width int) (lines int) {
	room := max((width-1)/2*2, 2)
	for line := range strings.SplitSeq(text, "\n") {
		lines += max(((len(line)+utf8.RuneCountInString(line))/2+room-1)/room, 1)
	}
	return lines
}

// pageSetup fits the columns to A4 landscape, and numbers the pages.
func (w *sheetWriter) pageSetup() {
	width := 0
	for column := range w.columns {
		width += w.width(column)
	}
	fmt.Fprintf(w, `<printOptions horizontalCentered="1"/>`+
		`<pageMargins left="0.3" right="0.3" top="0.6" bottom="0.6" header="0.3" footer="0.3"/>`+
		`<pageSetup paperSize="9" orientation="landscape" fitToWidth="%d" fitToHeight="0"/>`+
		`<headerFooter><oddFooter>&amp;C&amp;P / &amp;N</oddFooter></headerFooter>`, width/widestPage+1)
}
