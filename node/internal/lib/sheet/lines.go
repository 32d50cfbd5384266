package sheet

import (
	"hash/fnv"
	"iter"
	"regexp"
	"slices"
	"strings"
)

// Aside says why a row below the header is no record.
type Aside string

const (
	AsideTotal  Aside = "total"  // 合计
	AsideNote   Aside = "note"   // 注：…, 填表人：…
	AsideHeader Aside = "header" // repeated, as on printed pages
	AsideGroup  Aside = "group"  // 一、枫源村
	AsideHidden Aside = "hidden" // filtered away, where hidden rows are left out
)

// AsideRow is a row that is no record.
type AsideRow struct {
	Sheet  string
	Number int
	Why    Aside
	Text   string // of its first cell
	whole  string // of all its cells
}

var (
	totalRow = regexp.MustCompile(`^(本?[页月季年期次]?(合|总|小|共|累)计|总数|(?i:(grand |sub)?total))([(:\d].*)?$`)
	noteRow  = regexp.MustCompile(`^(备?注|说明|填表说明|填表人|填报人|填报单位|填报日期|制表人?|审核人?|审批人|负责人|单位负责人|经办人|联系人|联系电话|统计负责人|报出日期)[:\d]`)
	groupRow = regexp.MustCompile(`^\(?[一二三四五六七八九十]{1,3}\)?[、.,]|^\([一二三四五六七八九十]{1,3}\)`)
)

// shape is what tells a record from the rest, short enough to keep of every
// row until the header is known.
type shape struct {
	number int
	filled int
	sum    uint64 // of all that is written
	why    Aside  // unless the header says otherwise
	dashes bool   // and nothing else
	hidden bool
}

func shapeOf(r Row) shape {
	s := shape{number: r.Number, hidden: r.Hidden, dashes: true}
	hash := fnv.New64a()
	first := ""
	for i, c := range r.Cells {
		s.dashes = s.dashes && c.Err == nil && isDash(trim(fold(c.Text)))
		if isBlank(c.Text) {
			continue
		}
		if s.filled++; s.filled == 1 {
			first = strings.Join(strings.Fields(fold(c.Text)), "")
		}
		_, _ = hash.Write([]byte{byte(i >> 8), byte(i)}) // never fails
		_, _ = hash.Write([]byte(strings.Join(strings.Fields(c.Text), "")))
	}
	s.sum = hash.Sum64()
	switch {
	case totalRow.MatchString(first):
		s.why = AsideTotal
	case noteRow.MatchString(first):
		s.why = AsideNote
	case s.filled == 1 && groupRow.MatchString(first):
		s.why = AsideGroup
	}
	return s
}

// void: a row of nothing but dashes is one that somebody left empty.
func (t *Table) void(s shape) bool { return t.list && s.dashes }

// aside judges a row now that the header is known.
func (t *Table) aside(s shape) Aside {
	switch {
	case s.hidden && t.skipHidden:
		return AsideHidden
	case !t.list:
		return ""
	case s.filled > 1 && slices.Contains(t.headerSums, s.sum):
		return AsideHeader
	case s.why != "" && t.named() > 2: // in a list of two columns a row may say anything
		return s.why
	}
	return ""
}

// named counts the columns that have a name.
func (t *Table) named() int {
	n := 0
	for _, h := range t.Header {
		if h != "" {
			n++
		}
	}
	return n
}

// walk gives the rows below the header of one sheet, records and others.
func (t *Table) walk(yield func(Row, Aside) bool) error {
	fill := newMergeFill(t.merges)
	var above []Cell
	return t.src.rows(func(r Row) bool {
		s := shapeOf(r)
		r = fill.apply(r)
		if r.Number <= t.headerEnd || t.void(s) {
			return true
		}
		why := t.aside(s)
		r.Cells, r.Sheet = t.fit(r.Cells), t.sheetName()
		if why == "" && t.list {
			repeatAbove(r.Cells, above)
			above = r.Cells
		}
		return yield(r, why)
	})
}

// sheetName names the sheet of a row only where there are several.
func (t *Table) sheetName() string {
	if t.several {
		return t.Sheet
	}
	return ""
}

// Rows gives the rows below the header that have content. Those of a list
// that are no records, such as totals, notes and group titles, are left to
// Asides. The error, if any, comes last.
func (t *Table) Rows() iter.Seq2[Row, error] {
	return func(yield func(Row, error) bool) {
		for _, part := range t.parts() {
			stopped := false
			err := part.walk(func(r Row, why Aside) bool {
				stopped = why == "" && !yield(r, nil)
				return !stopped
			})
			if err != nil && !stopped {
				yield(Row{}, err)
			}
			if stopped || err != nil {
				return
			}
		}
	}
}

// Asides lists the rows below the header that are no records.
func (t *Table) Asides() ([]AsideRow, error) {
	if t.asides != nil {
		return t.asides()
	}
	var out []AsideRow
	for _, part := range t.parts() {
		err := part.walk(func(r Row, why Aside) bool {
			if why != "" {
				first := slices.IndexFunc(r.Cells, func(c Cell) bool { return !isBlank(c.Text) })
				a := AsideRow{Sheet: r.Sheet, Number: r.Number, Why: why, whole: joined(r)}
				if first >= 0 {
					a.Text = shorten(trim(r.Cells[first].Text))
				}
				out = append(out, a)
			}
			return true
		})
		if err != nil {
			return out, err
		}
	}
	return out, nil
}

// parts are the sheets that the table was read from.
func (t *Table) parts() []*Table { return append([]*Table{t}, t.also...) }

// dittos are how people write "as above".
var dittos = []string{"同上", "同前", "上同", "〃", "″", "\"", "”", "''"}

// repeatAbove puts the value above in place of a ditto mark.
func repeatAbove(cells, above []Cell) {
	for i := range cells {
		if i < len(above) && slices.Contains(dittos, trim(cells[i].Text)) {
			cells[i] = above[i]
			cells[i].Merged = false // a record of its own, unlike a row beside merged cells
		}
	}
}
