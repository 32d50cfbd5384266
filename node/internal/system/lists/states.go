package lists

import (
	"fmt"
	"slices"
	"time"

	"github.com/fengqiao/fengqiao/node/api"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/ledger"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/lib/sheet"
	characters "github.com/fengqiao/fengqiao/search/fold"
)

// A table without a column of states is filed as history. So that no open matter is filed by mistake,
// that column is also found by its values, and the trial asks about recent rows if there is none.

const (
	recentSpan = 60 * 24 * time.Hour // A petition may take this long.
	recentRows = "≤60"               // The question about recent rows has this in place of a word.
)

// stagesByWord returns the stage that each word of a state stands for. Yes and no say nothing without their heading.
func stagesByWord(state *sheet.Field) map[string]string {
	stages := map[string]string{}
	for _, c := range state.Codes {
		stages[characters.Compact(c.ZH)], stages[characters.Compact(c.EN)] = c.Code, c.Code
	}
	for _, w := range state.Words {
		stages[characters.Compact(w.Text)] = w.Code
	}
	for _, word := range []string{"", "是", "否"} {
		delete(stages, word)
	}
	return stages
}

// findStates maps the column whose values are states, if no heading names one. Of several it takes that with most open matters.
func (j *ImportJob) findStates(table *sheet.Table) error {
	if len(j.list.Stages) == 0 || slices.Contains(j.mapping, columnState) {
		return nil
	}
	stages, rows := stagesByWord(j.list.field(columnState)), 0
	counts := make([]struct{ known, open, other int }, len(j.mapping))
	for row, err := range table.Rows() {
		if err != nil {
			return fileError(err)
		}
		rows++
		for i, cell := range row.Cells[:min(len(row.Cells), len(counts))] {
			if stage, known := stages[characters.Compact(cell.Text)]; known {
				if counts[i].known++; stage != stageEnded {
					counts[i].open++
				}
			} else if cell.Text != "" {
				counts[i].other++
			}
		}
	}
	best := -1
	for i, n := range counts {
		fits := n.open > 0 && n.known >= n.other || n.known > 0 && n.known == rows
		if f := j.list.field(j.mapping[i]); f != nil { // A heading such as 处理情况 was taken for free text.
			fits = n.open > 0 && n.other == 0 && !f.Required && len(f.Codes) == 0
		}
		if fits && (best < 0 || n.open > counts[best].open) {
			best = i
		}
	}
	if best >= 0 {
		j.mapping[best] = columnState
	}
	return nil
}

// stageInResult takes a state such as 处理中 out of the column of results.
func (l *List) stageInResult(values map[string]any) string {
	result := characters.Compact(records.Text(values["result"]))
	for _, w := range l.field(columnState).Words {
		if w.Text == result && w.Code != stageEnded && w.Text != "否" {
			delete(values, "result")
			return w.Code
		}
	}
	return ""
}

// stateOfRecent gives a recent row without a state the one that was answered for such rows, or reports that it is to be asked about.
func (j *ImportJob) stateOfRecent(values map[string]any, now int64) (ask bool) {
	if len(j.list.Stages) == 0 || slices.Contains(j.mapping, columnState) || values[columnState] != nil {
		return false
	}
	if stage := j.list.stageInResult(values); stage != "" {
		values[columnState] = stage
		return false
	}
	since, _ := values[columnSince].(int64)
	if max(since, ledger.CameUp(&domain.Record{Import: j.view.ID, Open: values})) < now-recentSpan.Milliseconds() ||
		slices.Contains([]any{"written", "oral", "failed"}, values["outcome"]) { // A case with such an outcome is over.
		return false
	}
	answer := j.answers[columnState][recentRows]
	if !slices.ContainsFunc(j.list.field(columnState).Codes, func(c domain.Code) bool { return c.Code == answer }) {
		return true
	}
	values[columnState] = answer
	return false
}

// askAboutRecent adds the question how recent rows stand. It is no error, so a program that does not know it can still commit.
func (j *ImportJob) askAboutRecent(lang string) {
	n := j.totals.recent
	if n == 0 {
		return
	}
	state := j.list.field(columnState)
	q := api.ImportQuestion{Field: columnState, Header: state.Title.In(lang), Value: recentRows, Rows: n}
	for _, c := range state.Codes {
		q.Choices = append(q.Choices, choice(c.Code, c.ZH, c.EN, lang))
	}
	j.view.Questions = append(j.view.Questions, q)
	j.view.Notes = append(j.view.Notes, domain.Text{
		ZH: fmt.Sprintf("近60天的 %d 件没有办理状态，作为历史存档后不再有人办理。有的办结、有的在办的，请指定或补上“办理状态”一列", n),
		EN: fmt.Sprintf("%d matters of the last 60 days have no state, and nobody works on what is filed as history. "+
			"If only some are over, choose or add the column of states.", n),
	}.In(lang))
}
