package lists

import (
	"slices"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/lib/sheet"
)

// A correction must not cost a whole trial. So the next trial reuses what was found for each right matter whose row has no edit,
// as long as nothing but edits has changed and no earlier row has come to share its values or its number.

// passed is what a right record adds to its trial.
type passed struct {
	row     importRow
	figures figures
	remark  remark
	ranks   []extreme // with the column in place of the index
	twin    envelope.RecordID
}

// count adds a right record, which begins in a row of the grid.
func (t *trial) count(index int, p *passed) {
	j := t.job
	j.Rows = append(j.Rows, p.row)
	j.totals.add(p.figures)
	j.remarks.add(p.remark)
	for _, r := range p.ranks {
		j.grid.rank(index, r.index, r.rank, r.text)
	}
}

// reuse takes a row over from the last trial, and reports whether it could.
func (t *trial) reuse(index int, last []*gridRow) bool {
	j, r := t.job, last[index]
	if r.passed == nil || r.edited || j.edits.touch(index, r) || index+1 < len(last) && last[index+1].hasMerged() {
		return false
	}
	number := numberColumn + "\x00" + records.FoldNumber(r.passed.row.number)
	if _, met := j.met[r.passed.twin]; met || r.passed.row.number != "" && t.in.seen[number] != 0 {
		return false
	}
	t.in.seen[number] = r.source.Number
	t.twins.meet(r.source, r.passed.twin)
	j.grid.rows, j.tried = append(j.grid.rows, r), j.tried+1
	t.count(index, r.passed)
	return true
}

// mayReuse reports whether a record's result depends on its own row alone.
func (t *trial) mayReuse(group []*line, p *passed) bool {
	return t.twins != nil && len(group) == 1 && !group[0].shown.hasMerged() && !p.twin.IsZero() &&
		t.job.Bundle == nil && t.job.drawn.total == 0
}

func (r *gridRow) hasMerged() bool {
	return slices.ContainsFunc(r.special, func(c placedCell) bool { return c.Merged })
}

// placedCell is a cell that its text and kind do not describe.
type placedCell struct {
	column int
	sheet.Cell
}

// written returns the row as the file has it, so that only the first trial parses the file.
func (r *gridRow) written() sheet.Row {
	row := r.source
	for i, text := range splitCells(r.shown) {
		row.Cells = append(row.Cells, sheet.Cell{Text: text, Kind: r.kinds[i]})
	}
	for _, c := range r.special {
		row.Cells[c.column] = c.Cell
	}
	return row
}
