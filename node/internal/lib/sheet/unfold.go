package sheet

import "slices"

// Unfold turns a table with a column for each of several things into one with
// a row for each: 白班 and 夜班 side by side become two shifts. name is the
// heading for what the columns were called, value that for what they held.
func (t *Table) Unfold(columns []int, name, value string) *Table {
	out := &Table{
		Format:   t.Format,
		Encoding: t.Encoding,
		Sheet:    t.Sheet,
		Sheets:   t.Sheets,
		Hidden:   t.Hidden,
		Above:    t.Above,
		Unread:   t.Unread,
		Unseen:   t.Unseen,
		file:     t.file,
		date1904: t.date1904,
		list:     true,
		asides:   t.Asides,
	}
	kept := func(i int) bool { return !slices.Contains(columns, i) }
	for i, h := range t.Header {
		if kept(i) {
			out.Header = append(out.Header, h)
		}
	}
	out.Header = append(out.Header, name, value)
	out.src = unfolded{t, columns}
	out.RowCount = t.RowCount * len(columns)
	return out
}

// Stacked returns a table whose right half repeats the headings of its left as one long table, and any other as it is.
func (t *Table) Stacked() (*Table, error) {
	header := cutNames(t.Header)
	begin := slices.IndexFunc(header, func(h string) bool { return h != "" })
	right := begin + 1 + slices.Index(header[begin+1:], header[begin])
	width := len(header) - right
	if right == begin || width < 2 || !slices.Equal(cutNames(header[begin:right]), header[right:]) {
		return t, nil
	}
	var halves [2][]Row
	for r, err := range t.Rows() {
		if err != nil {
			return nil, err
		}
		for i, from := range []int{begin, right} {
			half := r
			half.Cells, half.Doubt = r.Cells[from:from+width], nil
			if slices.ContainsFunc(half.Cells, func(c Cell) bool { return !isBlank(c.Text) && !c.Merged }) {
				halves[i] = append(halves[i], half)
			}
		}
	}
	return t.Rearranged(header[right:], slices.Concat(halves[:]...)), nil
}

// unfolded gives the rows of such a table; a blank cell is nothing planned.
type unfolded struct {
	table   *Table
	columns []int
}

func (u unfolded) rows(yield func(Row) bool) error {
	for r, err := range u.table.Rows() {
		if err != nil {
			return err
		}
		var same []Cell
		for i, c := range r.Cells {
			if !slices.Contains(u.columns, i) {
				same = append(same, c)
			}
		}
		for _, i := range u.columns {
			if isBlank(r.Cells[i].Text) || isDash(trim(fold(r.Cells[i].Text))) {
				continue
			}
			one := r
			one.Cells = append(slices.Clone(same), Cell{Text: u.table.Header[i]}, r.Cells[i])
			if !yield(one) {
				return nil
			}
		}
	}
	return nil
}
