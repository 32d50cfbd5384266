package printing

import (
	"slices"
	"strings"

	"github.com/fengqiao/fengqiao/node/internal/pdf"
)

// The type area of a page, in points.
const (
	Margin         = 64.0
	breadth        = pdf.Width - 2*Margin
	foot           = pdf.Height - Margin
	letter, leaded = 11.0, 18.0
	padding        = 4.0
)

// setter sets forms line by line, and turns the page.
type setter struct {
	doc  *pdf.Document
	page *pdf.Page
	y    float64
}

// Set adds a form to a document, from a new page on.
func (f Form) Set(doc *pdf.Document) {
	s := &setter{doc: doc}
	s.turn()
	s.lines(f.Organisation, 13, 0.5)
	s.y += 6
	s.lines(f.Title, 18, 0.5)
	if f.Draft {
		s.lines("（草稿）", letter, 0.5)
	}
	if f.Number != "" {
		s.lines(f.Number, letter, 1)
	}
	if f.Corrected != "" {
		s.lines(f.Corrected+"更正", letter, 1)
	}
	s.y += 8
	for _, b := range f.Blocks {
		s.block(b)
	}
}

func (s *setter) turn() { s.page, s.y = s.doc.Add(), Margin }

func (s *setter) block(b Block) {
	switch b.Kind {
	case "pairs":
		for _, row := range b.Pairs {
			var cells []string
			var widths []float64
			for _, p := range row {
				cells, widths = append(cells, p.Title, p.Value), append(widths, 84, breadth/float64(len(row))-84)
			}
			s.row(cells, widths)
		}
	case "grid", "figures":
		s.heading(b.Text)
		rows := slices.DeleteFunc(append([][]string{b.Head}, b.Rows...), func(row []string) bool { return len(row) == 0 })
		for _, row := range rows {
			s.row(row, widthsOf(rows, len(row)))
		}
	case "heading", "value":
		s.heading(b.Text)
		for _, line := range b.Lines {
			s.lines("　　"+line, letter, 0)
		}
	case "right":
		s.lines(b.Text, letter, 1)
	case "seal":
		s.y += leaded
		s.lines(b.Text+"（印章）\n"+b.Date, letter, 1)
	case "sign":
		for _, who := range b.Lines {
			s.y += letter
			s.lines(who+"："+Unfilled, letter, 0)
		}
	case "small":
		s.lines(b.Text, 9, 0)
	case "text":
		s.lines("　　"+b.Text, letter, 0)
	default:
		s.lines(b.Text, letter, 0)
	}
	s.y += 6
}

func (s *setter) heading(text string) {
	if text == "" {
		return
	}
	if s.y += 6; s.y > foot-3*leaded { // it stays with what follows
		s.turn()
	}
	s.lines(text, 13, 0)
	s.y += 4
}

// widthsOf shares the page among columns by what they hold.
func widthsOf(rows [][]string, columns int) []float64 {
	widths, sum := make([]float64, columns), 0.0
	for i := range widths {
		for _, row := range rows {
			if i < len(row) {
				widths[i] = max(widths[i], min(pdf.Breadth(row[i], letter), 20*letter), 2*letter)
			}
		}
		widths[i] += 2*padding + 1
		sum += widths[i]
	}
	for i := range widths {
		widths[i] *= breadth / sum
	}
	return widths
}

// lines sets a text to the left (0), in the middle (0.5) or to the right (1).
func (s *setter) lines(text string, size, align float64) {
	for _, line := range wrap(text, size, breadth) {
		if s.y += size + 7; s.y > foot {
			s.turn()
			s.y += size + 7
		}
		s.page.Text(Margin+align*(breadth-pdf.Breadth(line, size)), s.y, size, line)
	}
}

// row frames cells side by side; a long one goes on over the next page.
func (s *setter) row(cells []string, widths []float64) {
	columns, left := make([][]string, len(cells)), 0
	for i, cell := range cells {
		columns[i] = wrap(cell, letter, widths[i]-2*padding)
		left = max(left, len(columns[i]))
	}
	for done := 0; left > 0; {
		fit := min(left, int((foot-s.y-2*padding)/leaded))
		if fit < min(left, 2) {
			s.turn()
			continue
		}
		x, height := Margin, float64(fit)*leaded+2*padding
		for i, lines := range columns {
			s.page.Frame(x, s.y, widths[i], height)
			for n := done; n < min(done+fit, len(lines)); n++ {
				s.page.Text(x+padding, s.y+float64(n-done+1)*leaded-1, letter, lines[n])
			}
			x += widths[i]
		}
		s.y, done, left = s.y+height, done+fit, left-fit
	}
}

// wrap breaks a text into lines, none of which begins with a closing mark.
func wrap(text string, size, width float64) (out []string) {
	for paragraph := range strings.SplitSeq(strings.NewReplacer("\r", "", "\t", " ").Replace(text), "\n") {
		var line []rune
		taken := 0.0
		for _, r := range paragraph {
			more := pdf.Breadth(string(r), size)
			if taken+more > width && len(line) > 0 {
				keep := len(line)
				if strings.ContainsRune("，。、；：！？）》”", r) && keep > 1 {
					keep--
				}
				out, line = append(out, string(line[:keep])), line[keep:]
				taken = pdf.Breadth(string(line), size)
			}
			line, taken = append(line, r), taken+more
		}
		out = append(out, string(line))
	}
	return out
}
