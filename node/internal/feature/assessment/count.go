package assessment

import (
	"cmp"
	"math"
	"reflect"
	"slices"

	"github.com/fengqiao/fengqiao/node/api"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/figure"
	"github.com/fengqiao/fengqiao/node/internal/core/lookup"
	"github.com/fengqiao/fengqiao/node/internal/core/policy"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/core/route"
	"github.com/fengqiao/fengqiao/node/internal/core/tally"
	"github.com/fengqiao/fengqiao/node/internal/core/view"
	"github.com/fengqiao/fengqiao/node/internal/lib/clock"
	"github.com/fengqiao/fengqiao/node/internal/lib/sheet"
)

// AssessmentResult is the scores at one time. Freezing keeps it as it is.
type AssessmentResult struct {
	AsOf   int64     `json:"as_of"`
	Cover  api.Cover `json:"cover"`
	Scores []Score   `json:"scores"` // the best first
}

// Assessment is one of them as the caller may see it.
type Assessment struct {
	Head    AssessmentHead    `json:"head"`
	Scheme  Scheme            `json:"scheme"`
	Version string            `json:"version"`
	Revised int64             `json:"revised"` // when the scheme last was, 0 if never
	Frozen  bool              `json:"frozen"`
	Judges  bool              `json:"judges"`
	Result  AssessmentResult  `json:"result"`
	Units   []AssessedUnit    `json:"units"` // in the order of the scores
	Entries []AssessmentEntry `json:"entries"`
}

// AssessedUnit is what stands beside a score.
type AssessedUnit struct {
	Own     bool   `json:"own"`             // the caller pledges and objects for it
	Today   *int64 `json:"today,omitempty"` // its points, where a count of today differs from the frozen one
	Excused string `json:"excused"`         // the query that lists what counts for nobody
}

// days are those of the year up to a moment.
func (a *assessment) days(until int64) figure.Period {
	first := a.scheme.january()
	return figure.Period{From: figure.PeriodOf(first).From, To: min(figure.PeriodOf(first.Add(11)).To, clock.DayOf(until))}
}

// query asks for a figure of one unit, with all below it.
func (a *assessment) query(id, unit string, days figure.Period) tally.Query {
	q := tally.Query{Figure: id, Period: days, Tenant: a.view.Policy.TenantOf(unit)}
	if a.scheme.Level != domain.LevelTownship {
		q = q.Below(a.view.Policy, figure.ByUnit, unit)
	}
	return q
}

func (a *assessment) workOf(unit string, months int) *work {
	w := &work{entries: slices.DeleteFunc(slices.Clone(a.entries), func(e AssessmentEntry) bool { return e.Said.Unit != unit })}
	for range months {
		w.months = append(w.months, map[string]figure.Value{})
	}
	return w
}

// spread asks for all units at once, and tells to which of them a tenant's office belonged on a day.
func (a *assessment) spread(days figure.Period) (tally.Query, func(tenant, office string, day figure.Day) string) {
	if a.scheme.Level == domain.LevelTownship {
		return tally.Query{Period: days}, func(tenant, _ string, _ figure.Day) string { return tenant }
	}
	return tally.Query{Period: days, Tenant: a.record.Custodian, By: figure.ByUnit}, func(_, office string, day figure.Day) string {
		return policy.UnitAt(a.view.Policy, office, a.scheme.Level, day.Start())
	}
}

// monthOf counts from 1; a day before the year is in none.
func (a *assessment) monthOf(day figure.Day) int {
	if year, month, _ := day.Date(); year == a.scheme.Year {
		return int(month)
	}
	return 0
}

func (a *assessment) count(r *tally.Reader, tenants []view.Tenant, days figure.Period) AssessmentResult {
	figures, works := scorable(a.view, r.Catalogue), map[string]*work{}
	for _, unit := range a.units {
		works[unit] = a.workOf(unit, a.monthOf(days.To))
	}
	q, owner := a.spread(days)
	for _, q.Figure = range a.scheme.figures(figures) {
		r.Each(q, func(c tally.Cell) {
			if w := works[owner(c.Tenant, c.Code, c.Day)]; w != nil {
				month := w.months[a.monthOf(c.Day)-1]
				month[q.Figure] = month[q.Figure].Plus(c.Value)
			}
		})
	}
	if a.scheme.Level != domain.LevelTownship {
		tenants = tenants[:1]
	}
	out := AssessmentResult{AsOf: r.AsOf, Cover: a.view.Cover(tenants, min(a.view.Now, days.To.End())), Scores: []Score{}}
	var unrated []Score
	for _, unit := range a.units {
		s := a.scheme.score(figures, works[unit])
		s.Unit, s.Name = unit, policy.At(a.view.Policy, days.To.End()).Name(unit)
		if s.Unrated || slices.Contains(out.Cover.Missing, a.view.Policy.Name(unit)) {
			s.Unrated = true
			unrated = append(unrated, s)
		} else {
			out.Scores = append(out.Scores, s)
		}
	}
	slices.SortStableFunc(out.Scores, func(x, y Score) int { return cmp.Compare(y.Points, x.Points) })
	out.Scores = append(out.Scores, unrated...)
	return out
}

func (a *assessment) show(route.None) (Assessment, error) {
	out := Assessment{
		Head: a.head(), Scheme: a.scheme, Version: lookup.Version(a.record), Revised: records.LastStep(a.record, "revise").At,
		Frozen: a.record.State == stateFrozen, Judges: judges(a.view, a.record.Custodian), Entries: a.entries, Units: []AssessedUnit{},
	}
	if out.Frozen {
		if err := a.app.Files.ReadJSON(a.record, "scores", &out.Result); err != nil {
			return out, err
		}
	}
	days := a.days(cmp.Or(out.Result.AsOf, a.view.Now))
	var today AssessmentResult
	err := a.view.ReadFigures(a.call.Context, a.home, func(r *tally.Reader, tenants []view.Tenant) error {
		today = a.count(r, tenants, days)
		return nil
	})
	if !out.Frozen {
		out.Result = today
	} else if !a.view.Policy.Runs(a.view.Caller, a.record.Custodian) {
		out.Result.Cover = today.Cover
		out.Result.Scores = slices.DeleteFunc(out.Result.Scores, func(s Score) bool { return !slices.Contains(a.units, s.Unit) })
	}
	slices.SortFunc(out.Result.Scores, func(x, y Score) int {
		return cmp.Or(cmp.Compare(y.merit(), x.merit()), a.view.Policy.Compare(x.Unit, y.Unit))
	})
	days.To = max(days.From, days.To) // of a year to come
	for _, s := range out.Result.Scores {
		out.Units = append(out.Units, a.beside(s, today.Scores, days))
	}
	return out, err
}

// merit ranks a score. The unrated stand last, whatever their points.
func (s Score) merit() int64 {
	if s.Unrated {
		return math.MinInt64
	}
	return s.Points
}

// beside compares a score with today's, and has its lines open their rows.
func (a *assessment) beside(s Score, today []Score, days figure.Period) AssessedUnit {
	out := AssessedUnit{Own: a.speaksFor(s.Unit), Excused: a.query("excused", s.Unit, days).Link(a.home)}
	if i := slices.IndexFunc(today, func(t Score) bool { return t.Unit == s.Unit }); i >= 0 && !reflect.DeepEqual(today[i].Items, s.Items) {
		out.Today = &today[i].Points
	}
	for _, item := range s.Items {
		for i, l := range item.Lines {
			if l.Value != "" {
				item.Lines[i].Rows = a.query(l.Rule.Figure, s.Unit, days).Link(a.home)
			}
		}
	}
	return out
}

func (a *assessment) workbook(route.None) (f route.File, err error) {
	all, err := a.show(route.None{})
	if err != nil {
		return f, err
	}
	amount := func(n int64) sheet.Cell { return sheet.Figure(n, 2, sheet.Amount) }
	var rows [][]sheet.Cell
	for _, s := range all.Result.Scores {
		if s.Unrated {
			rows = append(rows, []sheet.Cell{{Text: s.Name}, {Text: "基数不足，未评分"}})
			continue
		}
		rows = append(rows, []sheet.Cell{{Text: s.Name}, {Text: "总分"}, amount(s.Points)})
		for _, item := range s.Items {
			rows = append(rows, []sheet.Cell{{Text: s.Name}, {Text: item.Title}, amount(item.Points)})
			for _, l := range item.Lines {
				rows = append(rows, []sheet.Cell{{Text: s.Name}, {Text: item.Title}, {}, {Text: l.Title.ZH}, amount(l.Points), {Text: l.Why.ZH}})
			}
		}
	}
	state := map[bool]string{true: "冻结于 ", false: "未冻结，统计时间 "}[all.Frozen] + records.ClockTime(all.Result.AsOf)
	f.Name = a.scheme.Title + ".xlsx"
	f.Body, err = sheet.Book{Sheet: "考核", Above: append([]string{a.scheme.Title, state}, view.Gaps(&all.Result.Cover)...),
		Header: []string{"单位", "项目", "得分", "规则", "加扣分", "说明"}}.Bytes(rows)
	return f, err
}
