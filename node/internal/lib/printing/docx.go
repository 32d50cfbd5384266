package printing

import (
	"bytes"
	"cmp"
	"slices"
	"strings"
	"unicode"

	"github.com/fengqiao/fengqiao/node/internal/lib/docx"
)

func (p Printout) Word() ([]byte, error) {
	d := docx.Document{Title: p.Title, Footer: p.Trace()}
	for i, s := range p.Sheets {
		if s.Draft {
			d.Header = "草稿"
		}
		if s.Issued != "" {
			size := p.fitted(s).typeSize
			d.Compact = &docx.Compact{Text: size.text.word(), Table: size.table.word(), Small: size.small.word()}
		}
		turns := s.Across && (i == 0 || !p.Sheets[i-1].Across)
		if turns && i > 0 {
			d.Blocks = append(d.Blocks, docx.Turn{})
		}
		d.Blocks = append(d.Blocks, s.word(i > 0 && !turns)...)
	}
	var file bytes.Buffer
	err := docx.Write(&file, d)
	return file.Bytes(), err
}

func (in style) word() docx.Type { return docx.Type{Size: int(2 * in.size), Line: int(20 * in.line)} }

// Trace tells where and when a copy comes from.
func (p Printout) Trace() string {
	parts := []string{p.By + " 打印于 " + p.At}
	if p.State != "" {
		parts = append([]string{p.State}, parts...)
	}
	if p.Hash != "" {
		parts = append(parts, "版本 "+p.Hash)
	}
	if p.Masked {
		parts = append([]string{"脱敏件"}, parts...)
	}
	return strings.Join(parts, " · ")
}

func (s Form) wordHeader(newPage bool) (out []docx.Block) {
	if s.Issued != "" {
		return []docx.Block{
			docx.Paragraph{Style: docx.Masthead, Text: s.Title, NewPage: newPage}, docx.Paragraph{Style: docx.Issue, Text: s.Number},
			docx.Paragraph{Style: docx.Issuer, Text: s.Organisation, Right: s.Issued},
		}
	}
	title, number := docx.Title, docx.Right
	if s.Cover {
		out = append(out, docx.Paragraph{Style: docx.Center, Text: s.Organisation, NewPage: newPage})
		title, number, newPage = docx.Cover, docx.Center, false
	}
	out = append(out, docx.Paragraph{Style: title, Text: s.Title, NewPage: newPage, Keep: true})
	if s.Number != "" {
		out = append(out, docx.Paragraph{Style: number, Text: s.Number, Keep: true})
	}
	if s.Corrected != "" {
		out = append(out, docx.Paragraph{Style: number, Text: "内容已于" + s.Corrected + "更正", Keep: true})
	}
	return out
}

func (s Form) word(newPage bool) []docx.Block {
	out := s.wordHeader(newPage)
	s.Blocks = splitFigures(slices.Concat(s.Blocks, rareNote(s)), wordLetters, CellMargins)
	for i, b := range s.Blocks {
		signed := i+1 < len(s.Blocks) && (s.Blocks[i+1].Kind == "sign" || s.Blocks[i+1].Kind == "seal")
		out = append(out, b.word(signed)...) // signatures stand on a page with text
	}
	return out
}

func (b Block) word(keep bool) (out []docx.Block) {
	heading := func() {
		if b.Text != "" {
			out = append(out, docx.Paragraph{Style: docx.Heading, Text: b.Text, Keep: true})
		}
	}
	switch b.Kind {
	case "text":
		out = append(out, docx.Paragraph{Style: docx.Text, Text: b.Text, Keep: keep})
	case "plain":
		out = append(out, docx.Paragraph{Style: docx.Plain, Text: b.Text, Keep: keep})
	case "small":
		out = append(out, docx.Paragraph{Style: docx.Small, Text: b.Text})
	case "right":
		out = append(out, docx.Paragraph{Style: docx.Right, Text: b.Text})
	case "heading":
		heading()
	case "value":
		heading()
		for _, line := range b.Lines {
			out = append(out, docx.Paragraph{Style: docx.Text, Text: line, Keep: keep})
		}
	case "pairs":
		out = append(out, b.pairsTable())
	case "grid", "figures":
		heading()
		out = append(out, b.GridTable())
	case "chart":
		out = append(out, docx.Chart(b.Chart))
	case "sign":
		out = append(out, b.signTable())
	case "seal":
		out = append(
			out,
			docx.Paragraph{Style: docx.Right, Text: b.Text + "（印章）", Keep: true},
			docx.Paragraph{Style: docx.Right, Text: b.Date},
		)
	}
	return out
}

// pairsTable has two labelled values a row, or one that spans it.
func (b Block) pairsTable() docx.Table {
	const label = 1474 // 26 mm
	value := docx.Width/2 - label
	t := docx.Table{Widths: []int{label, value, label, value}}
	for _, pairs := range b.Pairs {
		var row []docx.Cell
		for _, p := range pairs {
			row = append(row, docx.Cell{Text: p.Title}, docx.Cell{Text: p.Value, Span: 1})
		}
		if len(pairs) == 1 {
			row[1].Span = 3
		}
		t.Rows = append(t.Rows, row)
	}
	return t
}

// wordLetters of figures fit beside the names of the rows on a page that lies across.
const wordLetters = 128

// wholeRows of figures stand on a page that lies across.
const wholeRows = 20

// GridTable shares the page among the columns: each gets its longest text where
// there is room, and never less than its longest word or number.
func (b Block) GridTable() docx.Table {
	page, letters, head, first, rest := docx.Width, 73, docx.CellText, docx.CellText, docx.CellText // of Latin, at 12 pt
	if b.Kind == "figures" {
		page, letters, head, first, rest = docx.Across, 145, docx.Small, docx.Small, docx.Figure // at 10 pt
	}
	t := docx.Table{Head: true, Whole: b.Kind == "figures" && len(b.Rows) <= wholeRows}
	for _, n := range Shares(b.Head, b.Rows, letters, b.Kind == "figures") {
		t.Widths = append(t.Widths, page*n/letters)
	}
	t.Rows = append(t.Rows, wordRow(b.Head, head, head))
	for _, texts := range b.Rows {
		t.Rows = append(t.Rows, wordRow(texts, first, rest))
	}
	return t
}

func wordRow(texts []string, first, rest docx.Style) []docx.Cell {
	row := make([]docx.Cell, len(texts))
	for i, text := range texts {
		row[i] = docx.Cell{Text: text, Style: rest}
	}
	row[0].Style = first
	return row
}

// CellMargins are those at both sides of a text, in letters.
const CellMargins = 3

// Shares gives the widths of columns, which add up to letters. What is too much
// the widest lack, but none as long as another has more than its longest word.
// Headings that wrap leave their room to the names of the rows.
func Shares(head []string, rows [][]string, letters int, wrap bool) []int {
	width, least, all := make([]int, len(head)), make([]int, len(head)), 0
	for i := range width {
		least[i] = LongestWord(head[i]) + CellMargins
		if width[i] = least[i]; !wrap {
			width[i] = min(letters, Breadth(head[i])+CellMargins)
		}
		for _, row := range rows {
			width[i] = max(width[i], min(letters, Breadth(row[i])+CellMargins))
			least[i] = max(least[i], min(width[i], LongestWord(row[i])+CellMargins))
		}
		all += width[i]
	}
	for ; all > letters; all-- {
		spare := slices.Clone(width)
		for i := range spare {
			if width[i] <= least[i] {
				spare[i] = 0
			}
		}
		if slices.Max(spare) == 0 {
			spare = width
		}
		width[slices.Index(spare, slices.Max(spare))]--
	}
	for i := 0; all < letters; i++ {
		width[i%len(width)]++
		all++
	}
	return width
}

// isWide tells a character of Chinese, which is two Latin letters wide and
// after which a line may end.
func isWide(r rune) bool { return r > 0x2e80 }

// Breadth is how wide a text is, in Latin letters.
func Breadth(s string) (n int) {
	for _, r := range s {
		if n++; isWide(r) || r == '%' {
			n++
		}
	}
	return n
}

// LongestWord is the breadth of the longest part that no line may break:
// a number with its sign, a word of Latin, two characters of Chinese.
func LongestWord(s string) int {
	longest := min(Breadth(s), 4)
	for _, word := range strings.FieldsFunc(s, func(r rune) bool { return isWide(r) || unicode.IsSpace(r) }) {
		longest = max(longest, Breadth(word))
	}
	return longest
}

func (b Block) signTable() docx.Table {
	t := docx.Table{Open: true, Widths: []int{docx.Width / 2, docx.Width / 2}}
	for i := 0; i < len(b.Lines); i += 2 {
		row := []docx.Cell{signed(b.Lines[i]), {}}
		if i+1 < len(b.Lines) {
			row[1] = signed(b.Lines[i+1])
		}
		t.Rows = append(t.Rows, row)
	}
	return t
}

func signed(who string) docx.Cell {
	return docx.Cell{Style: docx.Sign, Text: cmp.Or(who, "签名") + "：\n" + Unfilled + Unfilled}
}
