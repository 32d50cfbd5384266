package printing

import (
	"slices"
	"strings"
)

// The space around the text of a cell, and the width of the lines between cells, in points.
const cellSide, cellTop, cellBorder = 4.5, 3, 0.75

// cellMargins is the part of a cell's width that its text cannot use.
const cellMargins = 2*cellSide + 2*cellBorder

// pairs sets rows of one or two labelled values.
func (s setter) pairs(rows [][]Pair) []strip {
	in, label := s.pairStyle(), s.labelWidth(rows)
	out := gap(3)
	for _, row := range rows {
		var cells []cell
		for _, p := range row {
			cells = append(cells, cell{p.Title, label, centre}, cell{p.Value, typeWidth/float64(len(row)) - label, left})
		}
		out = append(out, s.row(cells, in)...)
	}
	return endTable(out)
}

func (s setter) pairStyle() style {
	if s.cover {
		return s.text
	}
	return s.table
}

// labelWidth has room for the longest label, from four to seven characters.
func (s setter) labelWidth(rows [][]Pair) float64 {
	characters := 4.0
	for _, p := range slices.Concat(rows...) {
		characters = max(characters, min(7, s.width(p.Title, 1)))
	}
	return characters*s.pairStyle().size + cellMargins
}

func (s setter) grid(b Block) []strip {
	widths := s.columns(b)
	row := func(texts []string, align float64) []strip {
		cells := make([]cell, len(widths))
		for i := range cells {
			if cells[i] = (cell{"", widths[i], align}); i < len(texts) {
				cells[i].text = texts[i]
			}
		}
		return s.row(cells, s.table)
	}
	var head []strip
	if len(b.Head) > 0 {
		head = kept(row(b.Head, centre))
	}
	out := append(gap(3), head...)
	if b.Continues() {
		out = nil
	}
	for _, texts := range b.Rows {
		for _, one := range row(texts, left) {
			one.head = head
			out = append(out, one)
		}
	}
	if b.whole != nil && !b.Continues() {
		return out
	}
	return endTable(out)
}

// endTable adds the space below a table to its last row, so that whatever keeps with the table keeps with that row.
func endTable(strips []strip) []strip {
	strips[len(strips)-1].height += 3 + cellBorder
	return strips
}

// columns shares the type area among the columns of a grid. As far as the room goes, each first gets the width of its longest
// number, then that of four characters, and then that of its longest text.
func (s setter) columns(b Block) []float64 {
	if b.whole != nil {
		b = *b.whole
	}
	var words, short, whole []float64
	for _, row := range append([][]string{b.Head}, b.Rows...) {
		for i, text := range row {
			if i == len(whole) {
				words, short, whole = append(words, 0), append(short, 0), append(whole, 0)
			}
			whole[i] = max(whole[i], min(s.width(text, s.table.size), typeWidth))
			words[i] = max(words[i], min(whole[i], 2*s.table.size))
			for _, word := range strings.FieldsFunc(text, func(r rune) bool { return r <= ' ' || r > '~' }) {
				words[i] = max(words[i], min(s.width(word, s.table.size), typeWidth/3))
			}
			short[i] = max(words[i], min(whole[i], 4*s.table.size))
		}
	}
	widths, room := words, typeWidth-cellMargins*float64(len(whole))
	for _, wanted := range [][]float64{short, whole} {
		share := min(1, max(0, room-sum(widths))/max(1, sum(wanted)-sum(widths)))
		for i := range widths {
			widths[i] += share * (wanted[i] - widths[i])
		}
	}
	scale := typeWidth / (sum(widths) + typeWidth - room)
	return mapped(widths, func(width float64) float64 { return scale * (width + cellMargins) })
}

func sum(values []float64) (all float64) {
	for _, v := range values {
		all += v
	}
	return all
}

type cell struct {
	text         string
	width, align float64
}

// row gives a strip for each line of a table's row, so that a row that is higher than a sheet can go on over the next.
func (s setter) row(cells []cell, in style) []strip {
	columns, n, space := make([][]string, len(cells)), 1, float64(cellTop)
	if s.typeSize == bulletinSize {
		space = cellTop / 2.0
	}
	for i, c := range cells {
		columns[i] = s.wrap(c.text, in.size, c.width-2*cellSide-cellBorder)
		n = max(n, len(columns[i]))
	}
	out := make([]strip, n)
	for line := range out {
		one, top, x := strip{height: in.line, keep: line+1 < n}, 0.0, 0.0
		if line == 0 {
			top, one.lines = space+cellBorder, [][4]float64{{0, 0, typeWidth, 0}}
		}
		if one.height += top; line+1 == n {
			one.height += space
			one.lines = append(one.lines, [4]float64{0, one.height, typeWidth, one.height})
		}
		for i, c := range cells {
			if at := line - (n-len(columns[i]))/2; at >= 0 && at < len(columns[i]) {
				text := columns[i][at]
				one.texts = append(one.texts, in.at(x+cellSide+c.align*(c.width-2*cellSide-s.width(text, in.size)), top, text))
			}
			one.lines = append(one.lines, [4]float64{x, 0, x, one.height})
			x += c.width
		}
		one.lines = append(one.lines, [4]float64{typeWidth, 0, typeWidth, one.height})
		out[line] = one
	}
	return out
}

// splitFigures divides each table of figures into as many tables as its columns need. Each repeats the names of the rows.
// The columns of one table may take a number of Latin letters, of which each has some as its margins.
func splitFigures(blocks []Block, letters, margins int) (out []Block) {
	for _, b := range blocks {
		if b.Kind != "figures" || len(b.Head) < 2 {
			out = append(out, b)
			continue
		}
		for from, to := 1, 1; from < len(b.Head); from = to {
			for used := 0; to < len(b.Head); to++ {
				widest := 4 // two characters of the column's title
				for _, row := range b.Rows {
					widest = max(widest, Breadth(row[to]))
				}
				if used += widest + margins; used > letters && to > from {
					break
				}
			}
			part := Block{Kind: b.Kind, Text: b.Text, Head: slices.Concat(b.Head[:1], b.Head[from:to])}
			for _, row := range b.Rows {
				part.Rows = append(part.Rows, slices.Concat(row[:1], row[from:to]))
			}
			out = append(out, part)
		}
	}
	return out
}
