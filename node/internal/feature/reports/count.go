package reports

import (
	"context"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/internal/errs"
	"github.com/fengqiao/fengqiao/node/internal/figure"
	"github.com/fengqiao/fengqiao/node/internal/tally"
	"github.com/fengqiao/fengqiao/node/internal/view"
	"github.com/fengqiao/fengqiao/node/report"
)

// figureEvents are the events about disputes.
const figureEvents = "quarrels"

// count fills in the tables of a month from the catalogue's figures. places stand there
// also with nothing to say.
func (v *viewer) count(m *monthly, places []string, rows bool) error {
	return v.view.ReadFigures(context.Background(), m.org, func(r *tally.Reader, _ []view.Tenant) error {
		by, place := figure.ByVillage, tally.Code
		if m.county {
			by, place = figure.Total, tally.Tenant
		}
		firstLevel := func(c tally.Cell) string { return report.ByType(&report.Case{Type: c.Code}) }
		m.now = Frozen{
			Format: 1, Organisation: m.org, Month: m.month.String(), CountedAt: r.AsOf,
			Places:     sums(r, m.month, by, place).Table(places),
			Types:      sums(r, m.month, figure.ByType, firstLevel).Table(nil),
			Statistics: new(sums(r, m.month, figure.ByStatistics, tally.Code).Table(v.statisticsCodes())),
			Sources:    new(sums(r, m.month, figure.BySource, tally.Code).Table(report.Sources)),
			Prevention: new(prevention(r, m.month)),
		}
		for _, c := range report.Columns {
			m.now.Columns = append(m.now.Columns, c.Key)
		}
		if !rows {
			return nil
		}
		return v.gather(r, m)
	})
}

func sums(r *tally.Reader, m report.Month, by figure.By, row func(tally.Cell) string) report.Rows {
	of := func(column string, m report.Month) map[string]figure.Value {
		q := r.Over(figure.OfColumn(column), figure.PeriodOf(m)).Part(by)
		if by != figure.Total { // else its rows are the townships
			q = q.Pooled()
		}
		return tally.Sums(r, q, row)
	}
	out := report.Rows{}
	for _, column := range report.Columns {
		if !column.Counts() {
			continue
		}
		for code, v := range of(column.Key, m) {
			out.At(code).Of[column.Key] = v.N
		}
	}
	for code, v := range of("new", m.Add(-1)) {
		out.At(code).Earlier = v.N
	}
	for code, v := range of("new", m.Add(-12)) {
		out.At(code).LastYear = v.N
	}
	return out
}

func prevention(r *tally.Reader, m report.Month) report.Prevention {
	now, before := r.Over(figureEvents, figure.PeriodOf(m)), r.Over(figureEvents, figure.PeriodOf(m.Add(-1)))
	hours := figure.Hours(r.Counts(now.Part(figure.ByHour)))
	return report.PreventionOf(hours, r.Counts(now.Part(figure.ByVillage)), r.Counts(before.Part(figure.ByVillage)))
}

// gather adds the cases and events behind the tables, which a signature keeps.
func (v *viewer) gather(r *tally.Reader, m *monthly) error {
	if !r.Current {
		return errs.ErrBehind
	}
	days, seen := figure.PeriodOf(m.month), map[envelope.RecordID]bool{}
	for _, column := range []string{"open", "mediated", "performed", "confirmed"} { // every other counts some of these
		for row := range r.Rows(r.Over(figure.OfColumn(column), days)) {
			record, err := v.app.Records.Get(row.ID)
			if err != nil {
				return err
			}
			c, err := v.app.Views.Metrics().Case(record)
			if err != nil {
				return err
			}
			if c != nil && !seen[row.ID] {
				m.now.Cases, seen[row.ID] = append(m.now.Cases, *c), true
			}
		}
	}
	for row := range r.Rows(r.Over(figureEvents, days)) {
		mark := row.Marks[0]
		m.now.Events = append(m.now.Events, report.Event{ID: row.ID.String(), Of: mark.Tenant, Village: row.Village, At: mark.At})
	}
	return nil
}
