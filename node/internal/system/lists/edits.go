package lists

import (
	"slices"

	"github.com/fengqiao/fengqiao/node/api"
	"github.com/fengqiao/fengqiao/node/internal/lib/errs"
	"github.com/fengqiao/fengqiao/node/internal/lib/sheet"
)

// edits lie over the file, which stays as it is. Rows are named by their index in the grid.
type edits struct {
	cells map[cellPlace]string
	rows  map[int]bool // that have had such a cell
	equal map[columnText]string
	taken map[int]bool // false skips a row, and true takes one that the box would leave out
}

type cellPlace struct{ index, column int }

type columnText struct {
	column int
	text   string
}

func newEdits() edits {
	return edits{map[cellPlace]string{}, map[int]bool{}, map[columnText]string{}, map[int]bool{}}
}

// edit notes what a person has changed in the grid.
func (j *ImportJob) edit(changes []api.ImportEdit) error {
	for _, e := range changes {
		isOfRow := e.Do == "skip" || e.Do == "take"
		if e.Index >= len(j.grid.rows) || !isOfRow && (e.Column < 1 || e.Column > len(j.mapping)) {
			return errs.Wrong("edits", "no_cell", "表中没有这一格，请刷新页面", "The table has no such cell. Reload the page.")
		}
	}
	for _, e := range changes {
		place := cellPlace{e.Index, e.Column - 1}
		switch e.Do {
		case "skip", "take":
			j.edits.take(e.Index, e.Do == "take")
		case "correct":
			j.edits.cells[place], j.edits.rows[e.Index] = e.Value, true
		case "correct_equal":
			delete(j.edits.cells, place)
			j.edits.equal[columnText{place.column, j.grid.rows[e.Index].displayed(place.column)}] = e.Value
		case "restore":
			delete(j.edits.cells, place)
			delete(j.edits.equal, columnText{place.column, j.grid.rows[e.Index].displayed(place.column)})
		}
	}
	return nil
}

// take with the opposite of what was said before leaves the row to the box again.
func (e edits) take(index int, taken bool) {
	if was, said := e.taken[index]; said && was != taken {
		delete(e.taken, index)
	} else {
		e.taken[index] = taken
	}
}

// touch reports whether any edit concerns a row.
func (e edits) touch(index int, r *gridRow) bool {
	if _, said := e.taken[index]; said || e.rows[index] {
		return true
	}
	for equal := range e.equal {
		if r.displayed(equal.column) == equal.text {
			return true
		}
	}
	return false
}

// apply returns a row with its corrections, and whether it has any.
func (e edits) apply(index int, r sheet.Row) (_ sheet.Row, corrected bool) {
	for i, cell := range r.Cells {
		value, has := e.cells[cellPlace{index, i}]
		if !has && len(e.equal) > 0 {
			value, has = e.equal[columnText{i, cell.Display()}]
		}
		if has && !corrected {
			r.Cells, corrected = slices.Clone(r.Cells), true
		}
		if has {
			r.Cells[i] = sheet.Cell{Text: value, Corrected: true}
		}
	}
	if corrected {
		r.Doubt = nil
	}
	if taken, said := e.taken[index]; said && taken {
		r.Aside, r.Doubt, r.Hidden = "", nil, false
	} else if said {
		r.Aside = asideSkipped
	}
	return r, corrected
}
