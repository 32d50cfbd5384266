package sheet

import (
	"cmp"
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

	AsideStruck  Aside = "struck"  // most of its cells are struck through
	AsideExample Aside = "example" // 示例, as templates have one
	AsideEmpty   Aside = "empty"   // nothing but its running number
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
	totalRow = regexp.MustCompile(`^((本?[页月季年期次]?|全年|[上下]半年|[第本]?[一二三四1-4]?季度)(合|总|小|共|累)计|总数|(?i:(grand |sub)?total))([(:\d].*)?$|` +
		`^(本\p{Han}{1,2})?共\d+[件条起]`)
	noteRow = regexp.MustCompile(`^(备?注|说明|填表说明|填表人|填报人|填报单位|填报日期|制表人?|审核人?|审批人|负责人|单位负责人|经办人|联系人|联系电话|统计负责人|报出日期|` +
		`分管领导|填表)[:\d]`)
	groupRow = regexp.MustCompile(`^\(?[一二三四五六七八九十]{1,3}\)?[、.,]|^\([一二三四五六七八九十]{1,3}\)`)
	// exampleCell may stand in any column. A bare 例 counts only in the first.
	exampleCell  = regexp.MustCompile(`^[(\[【]?([此本]行)?[为是]?(填[写报表])?[示样范]例(行|数据|\d)?($|[)\]】:,])`)
	exampleFirst = regexp.MustCompile(`^[(\[【]?(例\d?|例如|例子|举例)($|[)\]】:])`)
	runningCount = regexp.MustCompile(`^\d{1,4}$`)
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
	fields int
}

func shapeOf(r Row) shape {
	s := shape{number: r.Number, hidden: r.Hidden, dashes: true, fields: r.fields}
	hash := fnv.New64a()
	first, struck, example := "", 0, false
	for i, c := range r.Cells {
		s.dashes = s.dashes && c.Err == nil && c.Struck == "" && isDash(trim(fold(c.Text)))
		if isBlank(c.Text) {
			struck += min(len(c.Struck), 1)
			continue
		}
		if s.filled++; s.filled == 1 {
			first = strings.Join(strings.Fields(fold(c.Text)), "")
		}
		example = example || strings.Contains(c.Text, "例") && exampleCell.MatchString(trim(fold(c.Text)))
		_, _ = hash.Write([]byte{byte(i >> 8), byte(i)}) // never fails
		_, _ = hash.Write([]byte(strings.Join(strings.Fields(c.Text), "")))
	}
	s.sum = hash.Sum64()
	switch {
	case struck > 0 && struck >= s.filled:
		s.why = AsideStruck
	case example || exampleFirst.MatchString(first):
		s.why = AsideExample
	case totalRow.MatchString(first):
		s.why = AsideTotal
	case noteRow.MatchString(first):
		s.why = AsideNote
	case s.filled == 1 && groupRow.MatchString(first):
		s.why = AsideGroup
	case s.filled == 1 && len(r.Cells) == 1 && runningCount.MatchString(first):
		s.why = AsideEmpty
	}
	return s
}

// has reports whether a row belongs to the table. One of nothing but dashes was left empty.
func (t *Table) has(s shape) bool {
	return s.number > t.headerEnd && !(t.list && s.dashes) && (t.only == nil || t.only(t.Sheet, s.number))
}

// aside judges a row now that the header is known.
func (t *Table) aside(s shape) Aside {
	switch {
	case s.hidden && t.skipHidden:
		return AsideHidden
	case !t.list:
		return ""
	case s.filled > 1 && slices.Contains(t.headerSums, s.sum):
		return AsideHeader
	case s.filled == 1 && s.why == "" && t.banners[s.number]:
		return AsideNote
	case s.why == AsideStruck, s.why != "" && t.named() > 2: // in a list of two columns a row may say anything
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
func (t *Table) walk(yield func(Row) bool) error {
	fill := newMergeFill(t.merges)
	var above []Cell
	return t.src.rows(func(r Row) bool {
		s := shapeOf(r)
		r = fill.apply(r)
		if !t.has(s) {
			return true
		}
		r.Cells, r.Sheet, r.Aside = t.fit(r.Cells), cmp.Or(r.Sheet, t.sheetName()), t.aside(s)
		if r.Aside == "" && r.Doubt == nil && t.list && s.filled == 1 && t.named() > 3 {
			r.Doubt = wrong(LoneCell, "这一行只有一格有内容，可能是说明文字", "Only one cell of the row is filled. It may be a remark.")
		}
		if r.Aside == "" && t.list {
			repeatAbove(r.Cells, above)
			above = r.Cells
		}
		for i, c := range r.Cells { // Somebody may take such a row in after all.
			if s.why == AsideStruck && isBlank(c.Text) {
				r.Cells[i].Text, r.Cells[i].Struck = c.Struck, ""
			}
		}
		return yield(r)
	})
}

// sheetName names the sheet of a row only where there are several.
func (t *Table) sheetName() string {
	if t.several {
		return t.Sheet
	}
	return ""
}

// AllRows gives the rows below the header that have content, also those that are no records. The error, if any, comes last.
func (t *Table) AllRows() iter.Seq2[Row, error] {
	return func(yield func(Row, error) bool) {
		for _, part := range t.parts() {
			stopped := false
			err := part.walk(func(r Row) bool {
				stopped = !yield(r, nil)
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

// Rows gives those of AllRows that are records.
func (t *Table) Rows() iter.Seq2[Row, error] {
	return func(yield func(Row, error) bool) {
		for r, err := range t.AllRows() {
			if r.Aside == "" && !yield(r, err) {
				return
			}
		}
	}
}

// AsAside describes a row that is left out.
func (r Row) AsAside(why Aside) AsideRow {
	a := AsideRow{Sheet: r.Sheet, Number: r.Number, Why: why, whole: joined(r)}
	if first := slices.IndexFunc(r.Cells, func(c Cell) bool { return !isBlank(c.Text) }); first >= 0 {
		a.Text = shorten(trim(r.Cells[first].Text))
	}
	return a
}

// Asides lists the rows below the header that are no records.
func (t *Table) Asides() (out []AsideRow, err error) {
	if t.asides != nil {
		return t.asides()
	}
	for r, err := range t.AllRows() {
		if err != nil {
			return out, err
		}
		if r.Aside != "" {
			out = append(out, r.AsAside(r.Aside))
		}
	}
	return out, nil
}

// IsRearranged reports whether the table was made from another, whose rows Asides lists.
func (t *Table) IsRearranged() bool { return t.asides != nil }

// parts are the sheets that the table was read from.
func (t *Table) parts() []*Table { return append([]*Table{t}, t.also...) }

// dittos are how people write "as above".
var dittos = []string{"同上", "同前", "上同", "〃", "″", "\"", "”", "''"}

// repeatAbove puts the value above in place of a ditto mark.
func repeatAbove(cells, above []Cell) {
	for i := range cells {
		if i < len(above) && slices.Contains(dittos, trim(cells[i].Text)) {
			cells[i] = above[i]
			cells[i].ditto, cells[i].Merged = true, false // a record of its own, unlike a row beside merged cells
		}
	}
}
