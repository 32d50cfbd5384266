package wall

import (
	"slices"

	"github.com/fengqiao/fengqiao/node/api"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/figure"
	"github.com/fengqiao/fengqiao/node/internal/core/policy"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/core/tally"
	"github.com/fengqiao/fengqiao/node/internal/lib/clock"
	"github.com/fengqiao/fengqiao/node/internal/lib/report"
)

// Every period ends today and has a fixed length, so that neither a Monday nor a January is empty.

// fewestColumns make a trend. With fewer, it goes by a shorter step.
const fewestColumns = 6

func (v *wallView) addFigures(out *api.WallOutlook, r *tally.Reader) {
	today, month := clock.DayOf(v.view.Now), report.MonthOf(v.view.Now)
	var months []figure.Day
	for back := 11; back >= 0; back-- {
		months = append(months, figure.PeriodOf(month.Add(-back)).From)
	}
	year := figure.Period{From: months[0], To: today}
	out.Rates = v.figures(r, figure.Period{From: today - 27, To: today}, "on_time", "reply_rate", "satisfaction")
	out.Mediation = v.figures(r, year, figure.OfColumn("new"), figure.OfColumn("success"), figure.OfColumn("performed"),
		figure.OfColumn("confirmed"), "mediation_success", figure.OfColumn("amount"))
	out.Week = v.trend(r, starts(today, 1, 14))
	out.Year = &api.WallYear{
		Figures:  append(v.figures(r, year, "reported", "closed", "satisfaction"), v.inVillage(r, year)),
		Closed:   map[string]int64{},
		Events:   v.types(r, tally.Query{Figure: "reported", Period: year, Kind: records.KindEvent}),
		Disputes: v.types(r, tally.Query{Figure: figure.OfColumn("new"), Period: year, Kind: records.KindMediation}),
	}
	closed, place := r.Over("closed", year).Part(figure.ByVillage), tally.Code
	if len(v.tenants) > 1 {
		closed, place = r.Over("closed", year), tally.Tenant
	}
	for code, sum := range tally.Sums(r, closed, place) {
		out.Year.Closed[code] = sum.N
	}
	for i, columns := range [][]figure.Day{months, starts(today, 7, 12), starts(today, 1, 42)} {
		trend := v.trend(r, columns)
		first := slices.IndexFunc(trend, func(d api.WallDay) bool { return d.Reported+d.Closed > 0 })
		out.Year.Step, out.Year.Trend = []string{"month", "week", "day"}[i], trend[max(0, min(first, len(trend)-fewestColumns)):]
		if len(trend)-first >= fewestColumns {
			break
		}
	}
}

// starts returns the first days of n periods of some length, of which the last ends today.
func starts(today, length, n figure.Day) (days []figure.Day) {
	for day := today + 1 - n*length; day <= today; day += length {
		days = append(days, day)
	}
	return days
}

func (v *wallView) figures(r *tally.Reader, days figure.Period, ids ...string) []api.WallFigure {
	return mapped(ids, func(id string) api.WallFigure {
		q := r.Over(id, days)
		sum := r.Sum(q)
		return api.WallFigure{ID: id, Title: r.Figure(id).Title.In(v.view.Lang), Text: r.Text(q, sum), N: sum.N, Of: sum.Of,
			Note: r.Note(q, v.view.Lang)}
	})
}

// trend counts from each of some days up to the next, and from the last up to today.
func (v *wallView) trend(r *tally.Reader, from []figure.Day) (out []api.WallDay) {
	ends := append(slices.Clone(from[1:]), clock.DayOf(v.view.Now)+1)
	for i, day := range from {
		days := figure.Period{From: day, To: ends[i] - 1}
		out = append(out, api.WallDay{Date: day.String()[len("2026-"):], Unknown: v.unknown(records.DayOf(day.Start())),
			Reported: r.Sum(r.Over("reported", days)).N, Closed: r.Sum(r.Over("closed", days)).N})
	}
	return out
}

// inVillage is the share of closed matters whose result came from a village, or from its grids and committees.
func (v *wallView) inVillage(r *tally.Reader, days figure.Period) api.WallFigure {
	var share figure.Value
	for unit, n := range r.Counts(r.Over("closed", days).Part(figure.ByUnit)) {
		if share.Of += n; policy.UnitAt(v.view.Policy, unit, domain.LevelVillage, v.view.Now) != "" {
			share.N += n
		}
	}
	return api.WallFigure{ID: "in_village", Title: v.view.Say("村级办结占比", "Settled in the village"), N: share.N, Of: share.Of,
		Text: r.Figure("satisfaction").Text(share)} // It is written like any rate.
}

// types adds a figure up by the first level of a kind's types.
func (v *wallView) types(r *tally.Reader, q tally.Query) []api.FacetCount {
	out := []api.FacetCount{}
	def, _, known := v.view.Policy.Kind(q.Kind)
	if !known {
		return out
	}
	for code, sum := range tally.Sums(r, q.Part(figure.ByType).Pooled(), func(c tally.Cell) string { return c.Code[:min(len(c.Code), 2)] }) {
		out = append(out, api.FacetCount{Code: code, Text: v.view.FieldText(def, def.Search.Type, code), Count: sum.N})
	}
	slices.SortFunc(out, mostFirst)
	return out
}
