package reports

import (
	"slices"

	"github.com/fengqiao/fengqiao/node/api"
	"github.com/fengqiao/fengqiao/node/internal/core/matter"
	"github.com/fengqiao/fengqiao/node/internal/core/route"
	"github.com/fengqiao/fengqiao/node/internal/lib/errs"
	"github.com/fengqiao/fengqiao/node/internal/lib/report"
)

// announce drafts a notice with the figures of a month that was signed. Small ones are
// left out, so that nobody can be found in them. Longer periods are refused, since subtracting their months would show those.
func (b *Reports) announce(c *route.Call, _ route.None) (out api.Drafted, err error) {
	reader := c.Caller
	reader.Lang = "zh" // the notice is for the people here
	r, err := b.Report(reader, c.Param("month"))
	if err != nil {
		return out, err
	}
	m, ok := report.ParseMonth(r.Month)
	if !ok || r.State != StateSigned {
		return out, errs.ErrState
	}
	accepted, agreed := columnOf(r.Columns, "new"), columnOf(r.Columns, "success")
	var types []report.Counted
	for _, row := range r.Types.Rows {
		types = append(types, report.Counted{Name: row.Title, Cases: figureOf(row, accepted)})
	}
	text := report.ForPublic(m, r.Organisation, figureOf(r.Types.Total, accepted), figureOf(r.Types.Total, agreed), types)
	fields := map[string]any{"title": m.Title() + "矛盾纠纷调解情况", "content": text, "class": "information", "stage": "progress"}
	notice, err := b.app.Commands.CreateWith(c.Context, c.Caller, matter.NewRecordID(), "notice", "announce",
		matter.Input{Fields: fields}, nil)
	if err == nil {
		out.Record = notice.ID.String()
	}
	return out, err
}

func columnOf(columns []api.ReportColumn, key string) int {
	return slices.IndexFunc(columns, func(c api.ReportColumn) bool { return c.Key == key })
}

// figureOf reads one figure of a row; a signed report of an earlier release may lack it.
func figureOf(row api.ReportRow, column int) int64 {
	if column < 0 || column >= len(row.Figures) || row.Figures[column] == nil {
		return 0
	}
	return *row.Figures[column]
}
