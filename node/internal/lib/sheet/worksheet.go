package sheet

import (
	"archive/zip"
	"errors"
	"fmt"
	"math"
	"strconv"
	"strings"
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
	case err != nil || cell.Text == "" && cell.Err == nil:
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
	text, inline := cellText{limit: p.limits.Chars}, cellText{limit: p.limits.Chars}
	formula, valued := false, false
	written := cellText{limit: p.limits.Chars}
	err := x.inside(func(child element) error {
		if child.kind != startElement {
			return nil
		}
		switch child.name {
		case "v":
			valued = true
			return x.plainText(&text)
		case "is":
			return x.richText(&inline)
		case "f":
			formula = true
			return x.plainText(&written)
		}
		return nil
	})
	if err != nil {
		return Cell{}, err
	}
	if formula && !valued {
		return Cell{Err: noResult(row, column)}, nil
	}
	if e.attr("t") == "inlineStr" {
		text = inline // some exporters write the value a second time
	}
	cell, err := p.typed(e, text, row, column)
	if m := hyperlink.FindStringSubmatch(written.b.String()); m != nil {
		cell.Link = fileOf(m[1])
	}
	return cell, err
}

func (p *sheetPass) typed(e element, text cellText, row, column int) (Cell, error) {
	v := text.b.String()
	switch e.attr("t") {
	case "s":
		n, err := strconv.Atoi(v)
		if v == "" {
			return Cell{}, nil
		}
		if err != nil || n < 0 || n >= len(p.src.book.strings) {
			return Cell{}, errDamaged()
		}
		shared := cellText{limit: p.limits.Chars}
		shared.addString(p.src.book.strings[n])
		return shared.cell(row, column), nil
	case "inlineStr":
		return text.cell(row, column), nil
	case "str":
		plain := cellText{limit: p.limits.Chars}
		plain.addString(unescape(v))
		return plain.cell(row, column), nil
	case "b":
		return Cell{Text: strings.ToUpper(strconv.FormatBool(isTrue(v))), Kind: Bool}, nil
	case "e":
		return Cell{Text: v, Err: excelError(row, column, v)}, nil
	case "d":
		return isoDate(v), nil
	}
	if v = strings.TrimSpace(v); v == "" {
		return Cell{}, nil
	}
	return p.number(v, p.src.book.format(e.attr("s")), row, column)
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

// exactDigits is how many decimal digits a figure in Excel keeps.
const exactDigits = 15

func (p *sheetPass) number(v string, f format, row, column int) (Cell, error) {
	x, err := strconv.ParseFloat(v, 64)
	if err != nil || math.IsInf(x, 0) || math.IsNaN(x) {
		return Cell{}, errDamaged()
	}
	if f.kind != Number {
		return serialCell(x, f, p.src.book.date1904, row, column), nil
	}
	text := strconv.FormatFloat(x, 'g', exactDigits, 64)
	if rounded, err := strconv.ParseFloat(text, 64); err == nil {
		text = strconv.FormatFloat(rounded, 'f', -1, 64)
	}
	digits := strings.TrimPrefix(text, "-")
	if whole, _, _ := strings.Cut(digits, "."); len(whole) > exactDigits {
		return Cell{Text: text, Kind: Number, Err: digitsLost(row, column, text)}, nil
	}
	// A code shown with leading zeros by its format, as in 000000.
	if pad := f.zeros - len(digits); pad > 0 && !strings.ContainsAny(text, "-.") {
		text = strings.Repeat("0", pad) + text
	}
	return Cell{Text: text, Kind: Number, Shown: f.show(x), withUnit: f.withUnit(x, text)}, nil
}

func serialCell(x float64, f format, date1904 bool, row, column int) Cell {
	if f.kind == Clock && x >= 0 && x < 1 {
		t, _ := fromSerial(x, true)
		return Cell{Text: t.Format("15:04:05"), Kind: Clock}
	}
	t, ok := fromSerial(x, date1904)
	if !ok {
		text := strconv.FormatFloat(x, 'f', -1, 64)
		return Cell{Text: text, Kind: Number, Err: badSerial(row, column, text)}
	}
	switch {
	case f.short:
		return Cell{Text: t.Format(dayForm), Kind: Date, Short: true, Shown: fmt.Sprintf("%d月%d日", t.Month(), t.Day())}
	case f.kind == Date && t.Hour()+t.Minute()+t.Second() == 0:
		return Cell{Text: t.Format(dayForm), Kind: Date}
	}
	return Cell{Text: t.Format(momentForm), Kind: Moment}
}
