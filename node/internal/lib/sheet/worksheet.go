package sheet

import (
	"archive/zip"
	"errors"
	"math"
	"strconv"
	"strings"
	"time"

	"github.com/fengqiao/fengqiao/node/internal/lib/cellformat"
)

const maxMerges = 20000

// sheetSource streams one worksheet. Merged ranges stand behind the rows,
// so they are known after the first pass.
type sheetSource struct {
	book     *workbook
	part     *zip.File
	ranges   []merge
	embedded map[int][]string  // pictures in cells by row
	links    map[[2]int]string // files that cells lead to, by row and column
	outside  map[string]string // targets of links by their id
	passed   bool
}

var errStop = errors.New("sheet: enough rows")

func (s *sheetSource) rows(yield func(Row) bool) error {
	p := sheetPass{src: s, limits: s.book.limits}
	err := s.book.walk(s.part, func(x *xmlReader, e element) error {
		switch e.name {
		case "row":
			r, err := p.row(x, e)
			if err != nil || blank(r.Cells) {
				return err
			}
			if !yield(r) {
				return errStop
			}
		case "mergeCell":
			return s.addMerge(e.attr("ref"))
		case "hyperlink":
			return s.addLink(e)
		}
		return nil
	})
	if errors.Is(err, errStop) {
		return nil
	}
	s.passed = s.passed || err == nil
	return err
}

func (s *sheetSource) addMerge(ref string) error {
	if s.passed {
		return nil
	}
	from, to, ok := strings.Cut(ref, ":")
	left, top := position(from)
	right, bottom := position(to)
	if !ok || top == 0 || bottom < top || left == 0 || right < left || len(s.ranges) >= maxMerges {
		return errDamaged()
	}
	if left <= s.book.limits.Columns {
		s.ranges = append(s.ranges, merge{top, bottom, left, right})
	}
	return nil
}

// Limits of the format itself (ECMA-376).
const (
	formatRows    = 1 << 20
	formatColumns = 1 << 14
)

// position parses C12; a part that is missing or beyond the format is 0.
func position(ref string) (column, row int) {
	i := 0
	for ; i < len(ref) && i < 4 && ref[i]|0x20 >= 'a' && ref[i]|0x20 <= 'z'; i++ {
		column = column*26 + int(ref[i]|0x20-'a') + 1
	}
	row, err := strconv.Atoi(ref[i:])
	if err != nil || row < 0 || row > formatRows || column > formatColumns {
		return 0, 0
	}
	return column, row
}

// sheetPass is one reading of a worksheet.
type sheetPass struct {
	src    *sheetSource
	limits Limits
	last   int // row
}

func (p *sheetPass) row(x *xmlReader, e element) (Row, error) {
	r := Row{Number: p.last + 1}
	if at := e.attr("r"); at != "" {
		n, err := strconv.Atoi(at)
		if err != nil || n <= p.last || n > formatRows {
			return r, errDamaged()
		}
		r.Number = n
	}
	p.last = r.Number
	r.Hidden = isTrue(e.attr("hidden"))
	column := 0
	err := x.inside(func(e element) error {
		if e.kind != startElement || e.name != "c" {
			return nil
		}
		column++
		if ref := e.attr("r"); ref != "" {
			if column, _ = position(ref); column == 0 {
				return errDamaged()
			}
		}
		return p.put(x, e, &r, column)
	})
	r.Cells = cutTail(r.Cells)
	return r, err
}

// pictureCell is what stands in a cell into which WPS put a picture.
const pictureCell = "=DISPIMG("

func (p *sheetPass) put(x *xmlReader, e element, r *Row, column int) error {
	cell, err := p.cell(x, e, r.Number, column)
	if strings.HasPrefix(cell.Text, pictureCell) {
		if !p.src.passed {
			p.src.embedded[r.Number] = append(p.src.embedded[r.Number], pictureID(cell.Text))
		}
		cell = Cell{}
	}
	switch {
	case err != nil || cell.Text == "" && cell.Err == nil && cell.Struck == "":
		return err
	case column > p.limits.Columns:
		return tooManyColumns(r.Number, p.limits.Columns)
	}
	if file := p.src.links[[2]int{r.Number, column}]; file != "" {
		cell.Link = file
	}
	for len(r.Cells) < column {
		r.Cells = append(r.Cells, Cell{})
	}
	r.Cells[column-1] = cell
	return nil
}

// cell reads one cell by its type (ECMA-376 part 1, 18.18.11).
func (p *sheetPass) cell(x *xmlReader, e element, row, column int) (Cell, error) {
	text, written := cellText{limit: p.limits.Chars}, cellText{limit: p.limits.Chars}
	var inline []run
	formula, valued := false, false
	err := x.inside(func(child element) (err error) {
		if child.kind != startElement {
			return nil
		}
		switch child.name {
		case "v":
			valued = true
			return x.plainText(&text)
		case "is":
			inline, err = x.richText(p.limits.Chars + 2)
		case "f":
			formula = true
			return x.plainText(&written)
		}
		return err
	})
	if err != nil {
		return Cell{}, err
	}
	if formula && (!valued || text.units == 0 && e.attr("t") != "str") {
		return Cell{Err: noResult(row, column)}, nil
	}
	cell, err := p.typed(e, text.b.String(), inline, row, column)
	if m := hyperlink.FindStringSubmatch(written.b.String()); m != nil {
		cell.Link = fileOf(m[1])
	}
	return cell, err
}

func (p *sheetPass) typed(e element, v string, runs []run, row, column int) (cell Cell, err error) {
	book := p.src.book
	style := book.style(e)
	switch kind := e.attr("t"); {
	case kind == "inlineStr": // some exporters write the value a second time
		return p.text(runs, style, row, column), nil
	case kind == "str":
		return p.text([]run{{text: unescape(v)}}, style, row, column), nil
	case strings.TrimSpace(v) == "":
		return Cell{}, nil
	case kind == "s":
		n, err := strconv.Atoi(v)
		if err != nil || n < 0 || n >= len(book.strings) {
			return Cell{}, errDamaged()
		}
		if runs = book.runs[n]; runs == nil {
			runs = []run{{text: book.strings[n]}}
		}
		return p.text(runs, style, row, column), nil
	case kind == "b":
		cell = Cell{Text: strings.ToUpper(strconv.FormatBool(isTrue(v))), Kind: Bool}
	case kind == "e":
		cell = Cell{Text: v, Err: excelError(row, column, v)}
	case kind == "d":
		cell = isoDate(v)
	default:
		cell, err = p.number(strings.TrimSpace(v), style.format, row, column)
	}
	if style.struck {
		cell.Text, cell.Shown, cell.Struck, cell.Err = "", "", cell.Text, nil
	}
	return cell, err
}

// text joins the runs of a cell, and keeps apart those that are struck through.
func (p *sheetPass) text(runs []run, of style, row, column int) Cell {
	kept, struck := cellText{limit: p.limits.Chars}, cellText{limit: p.limits.Chars}
	for _, r := range runs {
		if r.struck || !r.ownFont && of.struck {
			struck.addString(r.text)
		} else {
			kept.addString(r.text)
		}
	}
	cell := kept.cell(row, column)
	cell.Struck = trim(struck.b.String())
	return cell
}

// isoDate splits the date cells of strict workbooks: 2024-01-02T15:04:05.
func isoDate(v string) Cell {
	day, clock, has := strings.Cut(strings.TrimSuffix(v, "Z"), "T")
	clock, _, _ = strings.Cut(clock, ".")
	if !has || clock == "00:00:00" {
		return Cell{Text: day, Kind: Date}
	}
	return Cell{Text: day + " " + clock, Kind: Moment}
}

func (p *sheetPass) number(text string, format, row, column int) (Cell, error) {
	x, err := strconv.ParseFloat(text, 64)
	if err != nil || math.IsInf(x, 0) || math.IsNaN(x) {
		return Cell{}, errDamaged()
	}
	v := p.src.book.formats.Read(x, format)
	cell := Cell{Text: v.Exact, Kind: Number}
	whole, _, _ := strings.Cut(strings.TrimPrefix(v.Exact, "-"), ".")
	switch {
	case v.IsTime && v.At.IsZero():
		cell.Err = badSerial(row, column, v.Exact)
	case v.IsTime:
		return timeCell(x, v), nil
	case len(whole) > cellformat.ExactDigits:
		cell.Err = digitsLost(row, column, v.Exact)
	case strings.TrimLeft(v.Shown, "0") == v.Exact: // A code shown with leading zeros by its format, as in 000000.
		cell.Text = v.Shown
	case ungroup(v.Shown) != v.Exact:
		cell.Shown = v.Shown
		unit, _, _ := strings.Cut(strings.Trim(fold(v.Behind), " ()"), "/") // 万元/年
		if _, measured := unitNamed(unit); unit != "%" && measured || unit != "" && countedUnit.FindString(unit) == unit {
			cell.unit = unit
		}
		if cell.unit != "" || v.Figure != v.Exact {
			cell.figure = v.Figure
		}
	}
	return cell, nil
}

func timeCell(x float64, v cellformat.Value) Cell {
	switch {
	case v.Clock && !v.Day && x < 1:
		return Cell{Text: v.At.Format(time.TimeOnly), Kind: Clock}
	case !v.Clock && (!v.Year || !v.Day):
		return Cell{Text: v.At.Format(dayForm), Kind: Date, Shown: v.Shown, noYear: !v.Year, noDay: !v.Day}
	case !v.Clock && x == math.Trunc(x):
		return Cell{Text: v.At.Format(dayForm), Kind: Date}
	case v.Day && !v.Year:
		return Cell{Text: v.At.Format(momentForm), Kind: Moment, Shown: v.Shown, noYear: true}
	}
	return Cell{Text: v.At.Format(momentForm), Kind: Moment}
}
