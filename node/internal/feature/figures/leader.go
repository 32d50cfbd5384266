package figures

import (
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/figure"
	"github.com/fengqiao/fengqiao/node/internal/core/policy"
	"github.com/fengqiao/fengqiao/node/internal/core/route"
	"github.com/fengqiao/fengqiao/node/internal/core/tally"
	"slices"
)

// LeaderPage is what a leader looks at.
type LeaderPage struct {
	Scope     FigureScope   `json:"scope"`
	Week      []LeaderWeek  `json:"week"`
	Now       []FigureValue `json:"now"` // open, overdue, emergencies, what waits for approval
	Places    []LeaderPlace `json:"places"`
	Late      []LeaderLate  `json:"late"`
	Rising    []FigureValue `json:"rising"` // these and the next two in the last four weeks
	Hours     FigureHours   `json:"hours"`
	Rates     []FigureValue `json:"rates"`
	Mediators []FigureValue `json:"mediators"` // in the last quarter; of a county by township
}

// LeaderWeek is a figure since Monday, against the same days of last week.
type LeaderWeek struct {
	Value FigureValue `json:"value"`
	Days  []int64     `json:"days"` // from last week's Monday to today
}

// LeaderPlace is a village, or in a county a township.
type LeaderPlace struct {
	Open    FigureValue `json:"open"`
	Overdue int64       `json:"overdue"`
	Lng     int64       `json:"lng"` // 1e-6 degree, 0 where nobody gave it
	Lat     int64       `json:"lat"`
	Unknown bool        `json:"unknown"` // nothing was ever heard of it
}

// LeaderLate is what one unit has overdue.
type LeaderLate struct {
	All  FigureValue   `json:"all"`
	Ages []FigureValue `json:"ages"` // up to three days, up to seven, longer
}

const (
	week, fourWeeks, quarter = 7, 28, 91
	mostBars                 = 6
)

func (b *Figures) leader(c *route.Call, _ route.None) (out LeaderPage, err error) {
	err = b.readWhole(c, c.Query("of"), func(r *reading) error {
		lately := r.last(fourWeeks)
		out = LeaderPage{
			Scope: r.scope(r.today), Week: []LeaderWeek{r.week("reported"), r.week("closed")},
			Places: r.load(), Late: r.late(), Rising: r.rising(lately), Hours: r.hours("", lately), Mediators: r.mediators(),
		}
		for _, id := range []string{"open", "overdue", "emergencies"} {
			out.Now = append(out.Now, r.total(r.Over(id, lately)))
		}
		mine := r.Over("awaiting", lately)
		mine.Tenant = r.of // townships approve for themselves
		out.Now = append(out.Now, r.total(mine))
		for _, id := range []string{"reply_rate", "implement_rate", "satisfaction", "on_time", "mediation_success"} {
			out.Rates = append(out.Rates, r.total(r.Over(id, lately)))
		}
		return nil
	})
	return out, err
}

func (r *reading) last(days figure.Day) figure.Period {
	return figure.Period{From: r.today - days + 1, To: r.today}
}

func (r *reading) week(id string) LeaderWeek {
	now := figure.Period{From: figure.Monday(r.today), To: r.today}
	first := now.From - week
	days, before := make([]int64, r.today-first+1), int64(0)
	r.Each(r.Over(id, figure.Period{From: first, To: r.today}).Pooled(), func(c tally.Cell) {
		if days[c.Day-first] += c.N; now.Back(week).Has(c.Day) {
			before += c.N
		}
	})
	return LeaderWeek{r.total(r.Over(id, now)).against(before), days}
}

// load is what each place has open.
func (r *reading) load() []LeaderPlace {
	q, by := r.Over("open", r.last(1)), r.places()
	open, overdue := r.sums(q, by), r.sums(r.Over("overdue", r.last(1)), by)
	out := []LeaderPlace{}
	add := func(code string, known bool) {
		o, p := r.view.Policy.ByCode[code], part{code: code}
		if o.Closed && open[p].N == 0 {
			return
		}
		shown := r.showPart(q, by, p, open[p])
		if o.Closed {
			shown.Title = policy.MarkedName(r.view.Policy, code).In(r.view.Lang)
		}
		out = append(out, LeaderPlace{shown, overdue[p].N, o.Lng, o.Lat, !known})
	}
	for _, h := range r.tenants[1:] {
		add(h.Code, h.Known())
	}
	if !r.county() {
		villages := policy.UnitsSince(r.view.Policy, r.of, domain.LevelVillage, 0)
		for _, code := range slices.SortedFunc(slices.Values(villages), r.view.Policy.Compare) {
			add(code, r.tenants[0].Known())
		}
	}
	return out
}

func (r *reading) late() []LeaderLate {
	q, by := r.Over("overdue", r.last(1)), figure.ByUnit
	if r.county() {
		by = byTownship
	}
	all := r.sums(q, by)
	units := r.largest(all, len(all), func(p part) int64 { return all[p].N })
	out := make([]LeaderLate, len(units))
	for i, p := range units {
		out[i].All = r.showPart(q, by, p, all[p])
	}
	for _, age := range []figure.Period{{From: r.today - 3, To: r.today}, {From: r.today - week, To: r.today - 4}, {To: r.today - week - 1}} {
		some := r.sums(during(q, age), by)
		for i, p := range units {
			out[i].Ages = append(out[i].Ages, r.showPart(during(q, age), by, p, some[p]))
		}
	}
	return out
}

func (r *reading) rising(days figure.Period) []FigureValue {
	q, out := r.Over("reported", days), []FigureValue{}
	now, was := r.sums(q, figure.ByType), r.sums(during(q, days.Back(fourWeeks)), figure.ByType)
	for _, p := range r.largest(now, mostBars, func(p part) int64 { return now[p].N - was[p].N - 1 }) { // one more is chance
		out = append(out, r.showPart(q, figure.ByType, p, now[p]).against(was[p].N))
	}
	return out
}

// mediators are known by name at their own box alone.
func (r *reading) mediators() []FigureValue {
	by := figure.ByUnit
	if r.county() {
		by = byTownship
	} else if r.of == r.app.Node.Organisation() {
		by = figure.ByPerson
	}
	return r.split(r.Over("mediation_success", r.last(quarter)), by, 2*mostBars, nil)
}
