package sheet

import (
	"cmp"
	"regexp"
	"slices"
	"strconv"
	"strings"
)

const (
	headerWindow = 10 // first rows among which a header is looked for
	headerDepth  = 3  // rows that one header may take
)

// merge is a range of merged cells, all bounds inclusive and from 1.
type merge struct{ top, bottom, left, right int }

// findHeader settles which rows are the header. Above it often stands a
// title over all columns, or a line with unit and period. A cell merged
// downwards from the header makes a block of several rows, as in 当事人 over
// 姓名 and 电话.
func (t *Table) findHeader(head []Row, fixed, width int, known headings) error {
	at := pickHeader(head, fixed, known)
	if at < 0 {
		return noHeader(fixed)
	}
	for _, r := range head[:at] {
		t.Above = append(t.Above, joined(r))
	}
	first := head[at].Number
	t.headerEnd = first
	for _, m := range t.merges {
		if m.top == first && m.bottom > first && m.right > 0 {
			t.headerEnd = max(t.headerEnd, min(m.bottom, first+headerDepth-1))
		}
	}
	if t.headerEnd == first && at+1 < len(head) {
		switch under := head[at+1]; {
		case known.below(head[at], under):
			t.spread(head[at], under)
		case isUnits(under):
			t.headerEnd = under.Number
		case isNumbering(under):
			t.headerSums = append(t.headerSums, shapeOf(under).sum)
		}
	}
	t.Header = make([]string, width)
	for _, r := range head[at:] {
		if r.Number <= t.headerEnd {
			t.addHeader(r, first)
			t.headerSums = append(t.headerSums, shapeOf(r).sum)
		}
	}
	flat := Row{} // A header of two rows is often repeated in one.
	for _, h := range t.Header {
		flat.Cells = append(flat.Cells, Cell{Text: lastName(h)})
	}
	t.headerSums = append(t.headerSums, shapeOf(flat).sum)
	if !slices.ContainsFunc(t.Header, func(s string) bool { return s != "" }) {
		return noHeader(first)
	}
	return nil
}

// pickHeader finds the row with most of the names that are expected, and
// without any the first that is at least half as full as the fullest near it.
func pickHeader(head []Row, fixed int, known headings) int {
	if fixed > 0 {
		return slices.IndexFunc(head, func(r Row) bool { return r.Number == fixed })
	}
	head = head[:min(len(head), headerWindow)]
	best, at := 1, -1 // one alone may be chance
	for i, r := range head {
		if n := known.count(r); n > best {
			best, at = n, i
		}
	}
	if at >= 0 {
		return at
	}
	most := 0
	for _, r := range head {
		most = max(most, filled(r))
	}
	return slices.IndexFunc(head, func(r Row) bool { return 2*filled(r) >= most && (filled(r) > 1 || most == 1) })
}

var (
	unitAlone   = regexp.MustCompile(`^\(?(单位:?)?[亿万千百]*(元|人|户|件|次|亩|岁|个|名|家|公顷|平方米|[毫厘分]?米|[mcd]?m|小时|分钟)\)?$`)
	columnNames = []string{"栏次", "甲", "乙", "丙", "丁", "戊"}
)

// isUnits reports a row below the header that has nothing but units: 万元 is that
// of the amounts in its column.
func isUnits(r Row) bool {
	for _, c := range r.Cells {
		if !isBlank(c.Text) && !unitAlone.MatchString(trim(fold(c.Text))) {
			return false
		}
	}
	return filled(r) > 0
}

// isNumbering reports the row of official forms that numbers the columns: 甲 乙 1 2 3.
func isNumbering(r Row) bool {
	next := 1
	for _, c := range r.Cells {
		switch s := trim(fold(c.Text)); {
		case s == strconv.Itoa(next):
			next++
		case isBlank(s), next == 1 && slices.Contains(columnNames, s):
		default:
			return false
		}
	}
	return next > 3
}

// below reports a second row of headings whose merged cells a CSV has lost:
// 姓名 and 电话 under 申请人, with nothing beside it.
func (known headings) below(upper, lower Row) bool {
	gaps := 0
	for i, c := range lower.Cells {
		if isBlank(c.Text) {
			continue
		}
		if !known[plainName(c.Text)] {
			return false
		}
		if i >= len(upper.Cells) || isBlank(upper.Cells[i].Text) {
			gaps++
		}
	}
	return gaps > 0
}

// spread makes the upper of two header rows reach over the gaps that the
// lower one fills, as its merged cells did.
func (t *Table) spread(upper, lower Row) {
	t.headerEnd = lower.Number
	left := 0
	for i, c := range lower.Cells {
		switch {
		case i < len(upper.Cells) && !isBlank(upper.Cells[i].Text):
			left = i + 1
		case !isBlank(c.Text) && left > 0:
			t.merges = append(t.merges, merge{top: upper.Number, bottom: upper.Number, left: left, right: i + 1})
		}
	}
}

// joined is what a row above the header says.
func joined(r Row) string {
	var out []string
	for _, c := range r.Cells {
		if s := trim(c.Text); s != "" {
			out = append(out, s)
		}
	}
	return strings.Join(out, " ")
}

func filled(r Row) int {
	n := 0
	for _, c := range r.Cells {
		if !isBlank(c.Text) {
			n++
		}
	}
	return n
}

// addHeader joins one row of the header block to the names above it.
func (t *Table) addHeader(r Row, first int) {
	for i := range t.Header {
		text := ""
		if i < len(r.Cells) {
			text = r.Cells[i].Text
		}
		if r.Number < t.headerEnd && isBlank(text) {
			text = t.parent(r, i+1)
		}
		text = strings.Join(strings.Fields(text), " ")
		if r.Number > first && unitAlone.MatchString(fold(text)) {
			text = strings.Trim(text, "()（）")
		}
		switch {
		case text == "" || text == t.Header[i]:
		case t.Header[i] == "" || r.Number == first:
			t.Header[i] = text
		default:
			t.Header[i] += "/" + text
		}
	}
}

// parent is the text of the cell merged over a column of the row.
func (t *Table) parent(r Row, column int) string {
	for _, m := range t.merges {
		if m.top == r.Number && m.left < column && column <= m.right && m.left <= len(r.Cells) {
			return r.Cells[m.left-1].Text
		}
	}
	return ""
}

// mergeFill repeats the value of a range merged over several rows in each of
// them, in its first column: merging 村 over ten rows means ten times the
// village.
type mergeFill struct {
	waiting []merge
	active  []activeMerge
}

type activeMerge struct {
	merge
	cell Cell
}

func newMergeFill(merges []merge) *mergeFill {
	f := &mergeFill{}
	for _, m := range merges {
		if m.bottom > m.top {
			f.waiting = append(f.waiting, m)
		}
	}
	slices.SortFunc(f.waiting, func(a, b merge) int { return cmp.Or(cmp.Compare(a.top, b.top), cmp.Compare(a.left, b.left)) })
	return f
}

func (f *mergeFill) apply(r Row) Row {
	f.active = slices.DeleteFunc(f.active, func(a activeMerge) bool { return a.bottom < r.Number })
	for _, a := range f.active {
		for len(r.Cells) < a.left {
			r.Cells = append(r.Cells, Cell{})
		}
		if c := &r.Cells[a.left-1]; c.Err == nil && c.Text == "" {
			*c = a.cell
		}
	}
	for len(f.waiting) > 0 && f.waiting[0].top <= r.Number {
		m := f.waiting[0]
		f.waiting = f.waiting[1:]
		// A top row without content has no value to repeat.
		if m.top < r.Number || m.left > len(r.Cells) || isBlank(r.Cells[m.left-1].Text) {
			continue
		}
		cell := r.Cells[m.left-1]
		cell.Merged = true
		f.active = append(f.active, activeMerge{m, cell})
	}
	return r
}
