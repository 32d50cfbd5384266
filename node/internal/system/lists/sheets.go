package lists

import (
	"io"
	"slices"
	"strings"

	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/policy"
	"github.com/fengqiao/fengqiao/node/internal/lib/errs"
	"github.com/fengqiao/fengqiao/node/internal/lib/sheet"
)

// Workbooks around an import: the headings that a list knows, and a table
// with its mistakes marked, to be mended and brought again.

// TemplateName says which list a template is of: people fetch several.
func (b *Lists) TemplateName(c policy.Caller, id string) string {
	var title domain.Text
	if l, err := b.ListOf(b.Ledger.Policy.Load(), id, nil); err == nil {
		title = l.title
	}
	return domain.Text{ZH: title.ZH + "导入模板.xlsx", EN: strings.TrimSpace(title.EN + " template.xlsx")}.In(c.Lang)
}

// ImportTemplate writes an empty list with its headings.
func (b *Lists) ImportTemplate(w io.Writer, c policy.Caller, id string) error {
	l, err := b.ListOf(b.Ledger.Policy.Load(), id, nil)
	if err != nil {
		return err
	}
	if !l.may(c) {
		return errs.ErrForbidden
	}
	var header []string
	for _, f := range l.Fields {
		switch title := f.Title.In(c.Lang); {
		case f.Helper:
		case f.Required, f.Key == columnState: // a cell left empty there is asked about
			header = append(header, title+"*") // as forms on paper mark what must be filled
		default:
			header = append(header, title)
		}
	}
	return sheet.WriteXLSX(w, sheet.Name(l.title.In(c.Lang)), header, func(func([]sheet.Cell, error) bool) {})
}

// mistakesHeading stands over what is wrong. An import knows the column by it,
// and passes over it without a word; 问题 alone is often a list's own.
var mistakesHeading = domain.Text{ZH: "待改正的问题（不导入）", EN: "Mistakes (not imported)"}

func isMistakes(header string) bool {
	return header == mistakesHeading.ZH || header == mistakesHeading.EN
}

// ImportMistakes writes the table of an import with its wrong cells marked.
func (b *Lists) ImportMistakes(w io.Writer, c policy.Caller, id string) error {
	j, err := b.Job(c, id)
	if err != nil {
		return err
	}
	j.mu.Lock()
	defer j.mu.Unlock()
	if j.table == nil {
		return errs.ErrState
	}
	header := append([]string{}, j.table.Header...)
	if !slices.ContainsFunc(header, isMistakes) { // of a table that was marked before
		header = append(header, mistakesHeading.In(c.Lang))
	}
	rows := func(yield func([]sheet.Cell, error) bool) {
		index := 0
		for row, err := range j.table.AllRows() {
			row, _ = j.edits.apply(index, row)
			if index++; row.Aside == "" && !yield(j.marked(row), err) || err != nil {
				return
			}
		}
	}
	// A unit or a year over the header belongs to what stands below it.
	return sheet.Book{Sheet: sheet.Name(j.list.title.In(c.Lang)), Above: j.table.Lines(), Header: header, Rows: rows}.Write(w)
}

// marked is a row with its mistakes, and with what is said of them behind.
func (j *ImportJob) marked(row sheet.Row) []sheet.Cell {
	at := slices.IndexFunc(j.table.Header, isMistakes)
	cells := make([]sheet.Cell, len(row.Cells), len(row.Cells)+1)
	if at < 0 {
		at, cells = len(cells), append(cells, sheet.Cell{})
	}
	for i, cell := range row.Cells {
		cells[i] = j.table.Marked(j.list.field(j.mapping[i]), cell)
	}
	var said []string
	for _, e := range j.view.Errors {
		if e.Row != row.Number || e.Sheet != row.Sheet {
			continue
		}
		said = append(said, e.Message)
		if e.Column > 0 {
			cells[e.Column-1].Err = &sheet.CellError{}
		}
	}
	cells[at] = sheet.Cell{Text: strings.Join(said, "；")}
	return cells
}
