package printing

import (
	"slices"
	"strconv"
	"strings"

	"github.com/fengqiao/fengqiao/node/internal/lib/pdf"
)

// strip is a piece of a form as wide as the type area. A page can break only between strips.
type strip struct {
	height float64
	keep   bool // It stays on the sheet of the next strip.
	texts  []pdf.Text
	lines  [][4]float64
	head   []strip // the head of its table, which is repeated on a new sheet
}

// setter turns a form into strips. It follows ui/public/paper.css, so it also predicts what a browser prints.
type setter struct {
	medium
	typeSize
	cover bool
}

const (
	left, centre, right = 0, 0.5, 1
	indent              = "　　"
)

func (s setter) form(f Form, parts []Part) []strip {
	out := s.header(f)
	for _, part := range parts {
		from := len(out)
		for _, b := range part.Blocks {
			if len(out) > 0 && (isSigned(b) || isSmall(b) || b.Kind == "end") {
				out[len(out)-1].keep = true
			}
			out = append(out, s.block(b)...)
		}
		if part.Together && from < len(out) {
			kept(out[from : len(out)-1])
		}
	}
	return out
}

// masthead is the head of a bulletin: its title and number, and above a rule who issues it and when.
func (s setter) masthead(f Form) []strip {
	in := style{size: 12, line: 18}
	issuer := strip{height: in.line + 9, lines: [][4]float64{{0, in.line + 3, typeWidth, in.line + 3}},
		texts: []pdf.Text{in.at(0, 0, f.Organisation), in.at(typeWidth-s.width(f.Issued, in.size), 0, f.Issued)}}
	return kept(slices.Concat(s.paragraph(f.Title, style{28, 39, true}, centre), s.paragraph(f.Number, in, centre), []strip{issuer}))
}

func (s setter) header(f Form) (out []strip) {
	if f.Issued != "" {
		return s.masthead(f)
	}
	align := float64(right)
	if f.Cover {
		align = centre
		out = slices.Concat(gap(18*mm), s.paragraph(f.Organisation, style{size: 18, line: 30}, centre), gap(12),
			s.paragraph(f.Title, style{36, 54, true}, centre), gap(6))
	} else {
		out = slices.Concat(s.paragraph(f.Title, style{22, 33, true}, centre), gap(6))
	}
	for _, line := range f.Subtitles() {
		out = append(out, s.paragraph(line, s.text, align)...)
	}
	if f.Draft && !s.browser {
		out = append(out, s.paragraph("（草稿）", s.text, align)...)
	}
	if f.Cover {
		out = append(out, gap(12*mm)...)
	}
	return kept(out)
}

func (s setter) block(b Block) []strip {
	switch b.Kind {
	case "pairs":
		return s.pairs(b.Pairs)
	case "grid", "figures":
		return append(s.heading(b.Text), s.grid(b)...)
	case "heading", "value":
		out := s.heading(b.Text)
		for _, line := range b.Lines {
			out = append(out, s.paragraph(indent+line, s.text, left)...)
		}
		return out
	case "chart":
		var out []strip
		for _, bar := range b.Bars() {
			out = append(out, s.paragraph(bar.Name+"："+strconv.FormatInt(bar.N, 10), style{size: 9, line: 12}, left)...)
		}
		return append(kept(out), strip{height: 6})
	case "right":
		return append(gap(6), s.paragraph(b.Text, s.text, right)...)
	case "seal":
		return s.seal(b)
	case "sign":
		return s.sign(b.Lines, b.SignColumns())
	case "small":
		return append(gap(6), s.paragraph(b.Text, s.small, left)...)
	case "trace":
		return append(gap(12), s.paragraph(b.Text, style{size: 9, line: 13.5}, left)...)
	case "text", "end":
		return s.paragraph(indent+b.Text, s.text, left)
	}
	out := s.paragraph(b.Text, s.text, left)
	out[len(out)-1].keep = true // An addressee and the words 此致 belong to what follows.
	return out
}

func gap(height float64) []strip { return []strip{{height: height, keep: true}} }

func kept(strips []strip) []strip {
	for i := range strips {
		strips[i].keep = true
	}
	return strips
}

func (s setter) heading(text string) []strip {
	if text == "" {
		return nil
	}
	return kept(append(gap(3), s.paragraph(text, style{s.text.size, s.text.line, true}, left)...))
}

// paragraph leaves no single line of its own at the foot or at the top of a sheet.
func (s setter) paragraph(text string, in style, align float64) (out []strip) {
	lines := s.wrap(text, in.size, typeWidth)
	for i, line := range lines {
		x := align * (typeWidth - s.width(line, in.size))
		out = append(out, strip{height: in.line, keep: i+1 < len(lines) && (i == 0 || i+2 == len(lines)), texts: []pdf.Text{in.at(x, 0, line)}})
	}
	return out
}

// at places a text in the middle of a line whose top is at y.
func (in style) at(x, y float64, text string) pdf.Text {
	return pdf.Text{X: x, Y: y + in.line/2 + 0.38*in.size, Size: in.size, Bold: in.bold, Text: text}
}

// seal centres the date under the name, near the right margin.
func (s setter) seal(b Block) []strip {
	const margin = 8 * mm
	lines, widest := s.wrap(b.Text+"（印章）\n"+b.Date, s.text.size, typeWidth-margin), 0.0
	for _, line := range lines {
		widest = max(widest, s.width(line, s.text.size))
	}
	out := strip{height: 15}
	for _, line := range lines {
		out.texts = append(out.texts, s.text.at(typeWidth-margin-(widest+s.width(line, s.text.size))/2, out.height, line))
		out.height += s.text.line
	}
	return []strip{out}
}

// sign sets the places to sign in columns, each with its label above a line.
func (s setter) sign(labels []string, columns int) (out []strip) {
	const between, room = 4 * mm, 27
	width := (typeWidth+between)/float64(columns) - between
	in := style{size: 10.5, line: 15}
	for pair := range slices.Chunk(labels, columns) {
		var row strip
		for i, label := range pair {
			y := 6.0
			for _, line := range s.wrap(label+"：", in.size, width) {
				row.texts = append(row.texts, in.at(float64(i)*(width+between), y, line))
				y += in.line
			}
			row.height = max(row.height, y+room)
		}
		for i := range pair {
			x := float64(i) * (width + between)
			row.lines = append(row.lines, [4]float64{x, row.height, x + width, row.height})
		}
		out = append(out, row)
	}
	return out
}

func (m medium) width(text string, size float64) (width float64) {
	for _, r := range text {
		width += size * m.advance(r)
	}
	return width
}

// wrap breaks a text into lines. It divides a number or a Latin word only if that is longer than a line.
func (m medium) wrap(text string, size, width float64) (out []string) {
	for paragraph := range strings.SplitSeq(text, "\n") {
		line := []rune(paragraph)
		for {
			n, taken := 0, 0.0
			for ; n < len(line) && (n == 0 || taken+size*m.advance(line[n]) <= width+0.01); n++ {
				taken += size * m.advance(line[n])
			}
			if n == len(line) {
				break
			}
			cut := n
			for cut > 0 && !mayBreak(line[cut-1], line[cut]) {
				cut--
			}
			if cut == 0 {
				cut = n
			}
			out, line = append(out, string(line[:cut])), line[cut:]
		}
		out = append(out, string(line))
	}
	return out
}

func mayBreak(before, after rune) bool {
	inWord := func(r rune) bool { return r > ' ' && r <= '~' }
	return (!inWord(before) || !inWord(after)) && before != '　' &&
		!strings.ContainsRune("，。、；：！？）》”’", after) && !strings.ContainsRune("（《“‘", before)
}
