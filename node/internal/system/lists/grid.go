package lists

import (
	"cmp"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"github.com/fengqiao/fengqiao/node/api"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/policy"
	"github.com/fengqiao/fengqiao/node/internal/lib/errs"
	"github.com/fengqiao/fengqiao/node/internal/lib/sheet"
)

// States of a row and of a cell.
const (
	stateRight     = "right"
	stateDoubtful  = "doubtful"
	stateWrong     = "wrong"
	stateLeftOut   = "left_out"
	stateCorrected = "corrected"
)

// grid is what a trial shows: every row of the file with the values that will be stored.
type grid struct {
	rows        []*gridRow  // in the file's order
	order       []int       // as they are shown; nil until all rows are there
	least, most []extreme   // by column
	ranks       [][]extreme // by column, in the file's order
}

// gridRow keeps its texts in two strings, since a grid may have a million cells.
type gridRow struct {
	source         sheet.Row // without its cells, which shown, kinds and special describe
	kinds          []sheet.Kind
	special        []placedCell
	passed         *passed // nil unless the next trial may reuse it
	state          string
	aside          sheet.Aside
	edited, urgent bool
	values, shown  string // of all cells, joined by cellEnd
	marks          []cellMark
	why, added     []string
}

const cellEnd = "\x00"

type cellMark struct {
	column             int
	state, why, struck string
}

// extreme is the smallest or largest value of a column.
type extreme struct {
	rank  int64
	index int
	text  string
}

func newGrid(columns int) grid {
	return grid{least: make([]extreme, columns), most: make([]extreme, columns), ranks: make([][]extreme, columns)}
}

// add appends a row of the file. corrected is the same row with a person's edits.
func (g *grid) add(written, corrected sheet.Row, edited bool) *gridRow {
	r := &gridRow{source: written, kinds: make([]sheet.Kind, len(written.Cells)), state: stateRight, edited: edited}
	r.source.Cells = nil
	shown, values := make([]string, len(written.Cells)), make([]string, len(written.Cells))
	for i, cell := range written.Cells {
		if shown[i], values[i] = cell.Display(), corrected.Cells[i].Display(); cell.Struck != "" {
			r.mark(i).struck = cell.Struck
		}
		if corrected.Cells[i].Corrected {
			r.mark(i).state = stateCorrected
		}
		if r.kinds[i] = cell.Kind; cell != (sheet.Cell{Text: cell.Text, Kind: cell.Kind}) || strings.Contains(cell.Text, cellEnd) {
			r.special = append(r.special, placedCell{i, cell})
		}
	}
	r.shown = joinCells(shown)
	r.store(values)
	g.rows = append(g.rows, r)
	return r
}

func joinCells(cells []string) string {
	for i, cell := range cells {
		cells[i] = strings.ReplaceAll(cell, cellEnd, "")
	}
	return strings.Join(cells, cellEnd)
}

func splitCells(joined string) []string { return strings.Split(joined, cellEnd) }

func (r *gridRow) store(values []string) {
	if r.values = joinCells(values); r.values == r.shown {
		r.values = r.shown // They share their memory.
	}
}

func (r *gridRow) displayed(column int) (text string) {
	for rest := r.shown; column >= 0; column-- {
		text, rest, _ = strings.Cut(rest, cellEnd)
	}
	return text
}

func (r *gridRow) mark(column int) *cellMark {
	at := slices.IndexFunc(r.marks, func(m cellMark) bool { return m.column == column })
	if at < 0 {
		at, r.marks = len(r.marks), append(r.marks, cellMark{column: column})
	}
	return &r.marks[at]
}

// holds reports whether any record has something in a column.
func (g *grid) holds(column int) bool {
	return slices.ContainsFunc(g.rows, func(r *gridRow) bool { return r.state != stateLeftOut && r.displayed(column) != "" })
}

// flag marks a cell as doubtful or wrong, or the whole row if column is 0.
func (r *gridRow) flag(state string, column int, why string) {
	if r.state != stateWrong {
		r.state = state
	}
	if column == 0 {
		r.why = append(r.why, why)
	} else if m := r.mark(column - 1); m.state != stateWrong {
		m.state, m.why = state, why
	}
}

// rank counts a number or a time among its column's extremes.
func (g *grid) rank(index, column int, rank int64, text string) {
	g.ranks[column] = append(g.ranks[column], extreme{rank: rank, index: index})
	if least := &g.least[column]; least.text == "" || rank < least.rank {
		*least = extreme{rank, index, text}
	}
	if most := &g.most[column]; most.text == "" || rank > most.rank {
		*most = extreme{rank, index, text}
	}
}

// doubtStrayDays marks a date that lies about a year from those above and below it, which lie close together.
func (g *grid) doubtStrayDays(column int, why string) {
	const day = 24 * 60 * 60 * 1000
	apart := func(a, b extreme) int64 { return max(a.rank-b.rank, b.rank-a.rank) / day }
	for i, ranks := 1, g.ranks[column]; i+1 < len(ranks); i++ {
		if r := g.rows[ranks[i].index]; apart(ranks[i-1], ranks[i+1]) < 30 && apart(ranks[i-1], ranks[i]) > 330 && !r.edited {
			r.flag(stateDoubtful, column+1, why)
			r.passed = nil
		}
	}
}

// finish orders and counts the rows. An edited row stays among the first, so that it does not vanish under the person's hands.
func (g *grid) finish(columns []api.ImportColumn) *api.ImportCounts {
	extremes := map[int]bool{}
	for i := range columns {
		if g.least[i].rank != g.most[i].rank {
			columns[i].Least, columns[i].Most = g.least[i].text, g.most[i].text
			extremes[g.least[i].index], extremes[g.most[i].index] = true, true
		}
	}
	var wrong, first, edge, left, right, known []int
	counts := map[string]int{}
	for i, r := range g.rows {
		switch counts[r.state]++; {
		case r.state == stateWrong:
			wrong = append(wrong, i)
		case r.edited || r.state == stateDoubtful:
			first = append(first, i)
		case extremes[i]:
			edge = append(edge, i)
		case r.aside == asideRepeated || r.aside == asideImported:
			known = append(known, i)
		case r.state == stateLeftOut:
			left = append(left, i)
		default:
			right = append(right, i)
		}
	}
	g.order = slices.Concat([]int{}, wrong, first, edge, left, right, known)
	return &api.ImportCounts{Right: counts[stateRight], Doubtful: counts[stateDoubtful], Wrong: counts[stateWrong],
		LeftOut: counts[stateLeftOut]}
}

// doubtNotes name each kind of doubt with its rows, for those who do not see the grid.
func (g *grid) doubtNotes() (notes []domain.Text) {
	const mostKinds = 20
	var kinds []string
	rows := map[string][]string{}
	for _, r := range g.rows {
		if r.state != stateDoubtful {
			continue
		}
		whys := slices.Clone(r.why)
		for _, m := range r.marks {
			whys = append(whys, m.why)
		}
		for _, why := range slices.Compact(whys) {
			if why != "" && rows[why] == nil && len(kinds) < mostKinds {
				kinds = append(kinds, why)
			}
			rows[why] = append(rows[why], strings.TrimSpace(r.source.Sheet+" "+strconv.Itoa(r.source.Number)))
		}
	}
	for _, why := range kinds {
		some := firstRows(rows[why])
		notes = append(notes, domain.Text{ZH: fmt.Sprintf("第 %s 行：%s", some, why), EN: fmt.Sprintf("Rows %s: %s", some, why)})
	}
	return notes
}

const mostInPage = 200

// ImportRows returns a page of a trial's grid, of one state or of all. Only who uploaded the file sees its numbers unmasked.
func (b *Lists) ImportRows(c policy.Caller, id, state string, offset, limit int) (api.ImportRows, error) {
	j, err := b.Job(c, id)
	if err != nil {
		return api.ImportRows{}, err
	}
	j.mu.Lock()
	defer j.mu.Unlock()
	if j.table == nil {
		return api.ImportRows{}, errs.ErrState
	}
	isOwn := c.User == j.owner && j.only == nil
	out, limit := api.ImportRows{Trial: j.view.Trial, Items: []api.ImportRow{}}, min(cmp.Or(limit, 50), mostInPage)
	for _, index := range j.grid.order {
		if r := j.grid.rows[index]; state == "" || r.state == state {
			if out.Total++; out.Total > offset && len(out.Items) < limit {
				out.Items = append(out.Items, r.view(index, isOwn || r.urgent && j.list.may(c)))
			}
		}
	}
	return out, nil
}

func (r *gridRow) view(index int, unmasked bool) api.ImportRow {
	show := domain.MaskText
	if unmasked {
		show = func(text string) string { return text }
	}
	out := api.ImportRow{Index: index, Sheet: r.source.Sheet, Row: r.source.Number, State: r.state, Why: r.why}
	for _, added := range r.added {
		out.Added = append(out.Added, show(added))
	}
	shown := splitCells(r.shown)
	for i, value := range splitCells(r.values) {
		cell := api.ImportCell{Value: show(value)}
		if at := slices.IndexFunc(r.marks, func(m cellMark) bool { return m.column == i }); at >= 0 {
			cell.State, cell.Why, cell.Struck = r.marks[at].state, show(r.marks[at].why), show(r.marks[at].struck)
		}
		if withoutForm(shown[i]) != withoutForm(value) || cell.State != "" && cell.Value == "" {
			cell.Shown = show(shown[i])
		}
		out.Cells = append(out.Cells, cell)
	}
	return out
}

// withoutForm removes what only the way of writing adds to a value: blanks, separators of thousands, and a time of 0:00.
func withoutForm(text string) string {
	return strings.ReplaceAll(shortTime(strings.TrimSpace(text)), ",", "")
}

// shortTime drops the seconds of a moment, and then its time of day, if they are zero.
func shortTime(text string) string {
	if len(text) == len("2006-01-02 15:04:05") && text[10] == ' ' {
		return strings.TrimSuffix(strings.TrimSuffix(text, ":00"), " 00:00")
	}
	return text
}
