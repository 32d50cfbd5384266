package sheet

import (
	"regexp"
	"slices"
)

// Some programs write CSV without quotes. A line break in a text then splits its row, and a comma adds a cell.

// Codes of Row.Doubt.
const (
	LoneCell     = "lone_cell"
	JoinedLines  = "joined_lines"
	SurplusCells = "surplus_cells"
	OpenQuote    = "open_quote"
	CutOff       = "cut_off"
)

// mendLines joins split rows from now on, and returns the shapes of the rows that result. It leaves a file alone
// in which no row has as many cells as the header, since people type such files.
func (t *Table) mendLines(all []shape) ([]shape, error) {
	header := slices.IndexFunc(all, func(s shape) bool { return s.number == t.headerEnd })
	if t.Format != CSV || !t.list || header < 0 {
		return all, nil
	}
	fits := func(s shape) bool { return s.fields == all[header].fields }
	if body := all[header+1:]; !slices.ContainsFunc(body, fits) || !slices.ContainsFunc(body, func(s shape) bool { return !fits(s) }) {
		return all, nil
	}
	t.src, all = raggedLines{t.src, t.headerEnd, all[header].fields}, nil
	err := t.src.rows(func(r Row) bool {
		all = append(all, shapeOf(r))
		return true
	})
	return all, err
}

type raggedLines struct {
	lines            source
	headerEnd, width int
}

// mostJoined is how many lines one row may be split into.
const mostJoined = 50

func (s raggedLines) rows(yield func(Row) bool) error {
	var held []Row
	more := true
	pass := func(rows ...Row) {
		for _, r := range rows {
			more = more && yield(r)
		}
	}
	err := s.lines.rows(func(r Row) bool {
		isShort := r.Number > s.headerEnd && r.fields < s.width && (r.Doubt == nil || r.Doubt.Code == CutOff) && shapeOf(r).why == ""
		if len(held) > 0 && (!isShort || len(held) == mostJoined || beginAlike(held[0], r) || widthOf(held)+r.fields-1 > s.width) {
			pass(held...)
			held = nil
		}
		if r.Number > s.headerEnd && len(r.Cells) > s.width {
			r.Doubt = wrong(SurplusCells, "这一行比表头多出几格，多半是文字里有逗号，请核对各列",
				"The row has more cells than the header, probably for commas in a text. Check its columns.")
		}
		if !isShort {
			pass(r)
		} else if held = append(held, r); widthOf(held) == s.width {
			pass(joinLines(held))
			held = nil
		}
		return more
	})
	pass(held...)
	return err
}

var identifier = regexp.MustCompile(`^[\w./: -]+$`)

// beginAlike reports whether two lines both begin with a number or a code, as two records do.
func beginAlike(a, b Row) bool {
	return identifier.MatchString(a.Cells[0].Text) && identifier.MatchString(b.Cells[0].Text)
}

func widthOf(lines []Row) int {
	width := 1
	for _, r := range lines {
		width += r.fields - 1
	}
	return width
}

func joinLines(lines []Row) Row {
	out := Row{Number: lines[0].Number, Cells: []Cell{{}}, fields: widthOf(lines),
		Doubt: wrong(JoinedLines, "文字里的换行把这一行断开了，已接起来，请核对", "A line break in a text had split this row. It was joined; check it.")}
	for i, r := range lines {
		last := &out.Cells[len(out.Cells)-1]
		if i > 0 {
			last.Text += "\n"
		}
		last.Text += r.Cells[0].Text
		out.Cells = slices.Concat(out.Cells, r.Cells[1:], make([]Cell, r.fields-len(r.Cells)))
	}
	return out
}
