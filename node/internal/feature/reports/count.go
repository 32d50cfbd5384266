package reports

import (
	"context"
	"fmt"
	"strings"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/internal/core/figure"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/core/tally"
	"github.com/fengqiao/fengqiao/node/internal/core/view"
	"github.com/fengqiao/fengqiao/node/internal/lib/clock"
	"github.com/fengqiao/fengqiao/node/internal/lib/errs"
	"github.com/fengqiao/fengqiao/node/internal/lib/report"
)

// figureEvents are the events about disputes.
const figureEvents = "quarrels"

// counter reads the figures of one period.
type counter struct {
	*tally.Reader
	period report.Period
	since  report.Month   // the first month on record; zero for a monthly report
	notDue []*report.Case // would be overdue at the end of a running period, and are not yet
}

// count fills in the tables of a period from the catalogue's figures. The places have a row even if nothing happened there.
func (v *viewer) count(m *monthly, places []string, rows bool) (err error) {
	c := counter{period: m.month}
	if m.month.Months() > 1 {
		if c.since, err = v.firstMonth(m.org); err != nil {
			return err
		}
	}
	return v.view.ReadFigures(context.Background(), m.org, func(r *tally.Reader, _ []view.Tenant) (err error) {
		if c.Reader = r; !m.over(v.view.Now) {
			if c.notDue, err = v.notDue(r, m.month); err != nil {
				return err
			}
		}
		by, place := figure.ByVillage, tally.Code
		if m.county {
			by, place = figure.Total, tally.Tenant
		}
		firstLevel := func(c tally.Cell) string { return report.ByType(&report.Case{Type: c.Code}) }
		m.now = Frozen{
			Format: 1, Organisation: m.org, Month: m.month.String(), CountedAt: r.AsOf,
			Places:     c.sums(by, place, m.group("places")).Table(places),
			Types:      c.sums(figure.ByType, firstLevel, report.ByType).Table(nil),
			Statistics: new(c.sums(figure.ByStatistics, tally.Code, report.ByStatistics).Table(v.statisticsCodes())),
			Sources:    new(c.sums(figure.BySource, tally.Code, report.BySource).Table(report.Sources)),
			Prevention: new(c.prevention()),
			Remarks:    c.remarks(),
			Notes:      c.notes(),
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

// firstMonth returns the month in which the organisation was set up, or that of an earlier case, such as an imported one.
func (v *viewer) firstMonth(org string) (report.Month, error) {
	since := v.view.Now
	if o := v.view.Policy.ByCode[org]; o != nil {
		r, err := v.app.Records.Record(o.Record)
		if err != nil {
			return report.Month{}, err
		}
		since = r.CreatedAt
	}
	earlier, err := v.feature.countedMonths(v.view.Policy, since)
	return append(earlier, report.MonthOf(since))[0], err
}

// notDue returns the cases that the sums count as overdue at the end of a period, and whose deadline is still ahead.
func (v *viewer) notDue(r *tally.Reader, period report.Period) (out []*report.Case, err error) {
	for row := range r.Rows(r.Over(figure.OfColumn("overdue"), figure.PeriodOf(period))) {
		rounds, err := v.roundsOf(row.ID)
		if err != nil {
			return nil, err
		}
		if last := len(rounds) - 1; last >= 0 && row.N > 0 && rounds[last].Due == 0 {
			out = append(out, &rounds[last])
		}
	}
	return out, nil
}

// roundsOf reads the rounds of a case, without a deadline that is still ahead. It is empty for a case that does not count.
func (v *viewer) roundsOf(id envelope.RecordID) ([]report.Case, error) {
	record, err := v.app.Records.Record(id)
	if err != nil {
		return nil, err
	}
	rounds, err := v.app.Views.Metrics().Cases(record)
	for i := range rounds {
		if rounds[i].Due > v.view.Now {
			rounds[i].Due = 0
		}
	}
	return rounds, err
}

// comparable returns the days of an earlier period with which this one is compared.
func (c counter) comparable(with report.Period) figure.Period {
	return figure.Comparable(c.period, with, clock.DayOf(c.AsOf))
}

// onRecord reports whether all months of a period are known. A year compared with two months would seem to have exploded.
func (c counter) onRecord(p report.Period) bool { return c.since.From() <= p.From() }

func (c counter) sums(by figure.By, row func(tally.Cell) string, group report.Group) report.Rows {
	of := func(id string, days figure.Period) map[string]figure.Value {
		q := c.Over(id, days).Part(by)
		if by != figure.Total { // else its rows are the townships
			q = q.Pooled()
		}
		return tally.Sums(c.Reader, q, row)
	}
	out := report.Rows{}
	for _, column := range report.Columns {
		if !column.Counts() {
			continue
		}
		period := c.period
		if column.Key == "carried" { // It is counted by months, and a period takes over what its first month does.
			period = report.MonthOf(period.From())
		}
		for code, v := range of(figure.OfColumn(column.Key), figure.PeriodOf(period)) {
			out.At(code).Of[column.Key] = v.N
		}
	}
	for _, gap := range tally.Gaps {
		for code, v := range of(gap.Figure, figure.PeriodOf(c.period)) {
			out.At(code).Unknown[gap.Column] = v.N
		}
	}
	for _, open := range c.notDue {
		out.At(group(open)).Of["overdue"]--
	}
	if earlier := c.period.Add(-1); c.onRecord(earlier) && !c.period.IsYear() {
		for code, v := range of(figure.OfColumn("new"), c.comparable(earlier)) {
			out.At(code).Earlier = v.N
		}
	}
	if lastYear := c.period.YearBefore(); c.onRecord(lastYear) {
		for code, v := range of(figure.OfColumn("new"), c.comparable(lastYear)) {
			out.At(code).LastYear = v.N
		}
	}
	return out
}

// notes say which cases the columns could not place.
func (c counter) notes() (lines []string) {
	for _, column := range report.Columns {
		q := tally.Query{Figure: figure.OfColumn(column.Key), Kind: records.KindMediation, Period: figure.PeriodOf(c.period)}
		if note := c.Note(q, "zh"); note != "" {
			lines = append(lines, column.Title.ZH+"："+note)
		}
	}
	return lines
}

// remarks gives a longer period month by month, and the figures of the year before or the reason why there are none.
func (c counter) remarks() (lines []string) {
	if c.period.Months() == 1 {
		return nil
	}
	total := func(column string, days figure.Period) int64 { return c.Sum(c.Over(figure.OfColumn(column), days)).N }
	var months []string
	for m := report.MonthOf(max(c.period.From(), c.since.From())); m.From() < c.period.To() && m.From() <= c.AsOf; m = m.Add(1) {
		_, name, _ := strings.Cut(m.Title(), "年")
		months = append(months, fmt.Sprintf("%s %d 件", name, total("new", figure.PeriodOf(m))))
	}
	if len(months) > 1 {
		lines = append(lines, "各月受理："+strings.Join(months, "，")+"。")
	}
	if !c.onRecord(c.period.YearBefore()) {
		return append(lines, "本系统的记录自"+c.since.Title()+"起，没有上年同期的完整数据，不作同比。")
	}
	days := c.comparable(c.period.YearBefore())
	return append(lines, fmt.Sprintf("上年同期受理 %d 件，调解结束 %d 件，其中成功 %d 件。",
		total("new", days), total("mediated", days), total("success", days)))
}

func (c counter) prevention() report.Prevention {
	now, before := c.Over(figureEvents, figure.PeriodOf(c.period)), c.Over(figureEvents, c.comparable(c.period.Add(-1)))
	hours := c.Counts(now.Part(figure.ByHour))
	out := report.PreventionOf(figure.Hours(hours), c.Counts(now.Part(figure.ByVillage)), c.Counts(before.Part(figure.ByVillage)))
	out.Untimed, out.Uncompared = hours[""], !c.onRecord(c.period.Add(-1))
	return out
}

// gather adds the cases and events behind the tables, which a signature keeps.
func (v *viewer) gather(r *tally.Reader, m *monthly) error {
	if !r.Current {
		return errs.ErrBehind
	}
	days, seen := figure.PeriodOf(m.month), map[envelope.RecordID]bool{}
	for _, column := range []string{"open", "mediated", "performed", "confirmed", "prevented"} { // every other counts some of these
		for row := range r.Rows(r.Over(figure.OfColumn(column), days)) {
			rounds, err := v.roundsOf(row.ID)
			if err != nil {
				return err
			}
			if !seen[row.ID] {
				m.now.Cases, seen[row.ID] = append(m.now.Cases, rounds...), true
			}
		}
	}
	for row := range r.Rows(r.Over(figureEvents, days)) {
		mark := row.Marks[0]
		m.now.Events = append(m.now.Events, report.Event{ID: row.ID.String(), Of: mark.Tenant, Village: row.Village, At: mark.At})
	}
	return nil
}
