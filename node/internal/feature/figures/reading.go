package figures

import (
	"cmp"
	"context"
	"maps"
	"slices"

	"github.com/fengqiao/fengqiao/node/api"
	"github.com/fengqiao/fengqiao/node/internal/app"
	"github.com/fengqiao/fengqiao/node/internal/core/figure"
	"github.com/fengqiao/fengqiao/node/internal/core/policy"
	"github.com/fengqiao/fengqiao/node/internal/core/route"
	"github.com/fengqiao/fengqiao/node/internal/core/tally"
	"github.com/fengqiao/fengqiao/node/internal/core/view"
	"github.com/fengqiao/fengqiao/node/internal/lib/clock"
	"github.com/fengqiao/fengqiao/node/internal/lib/errs"
	"github.com/fengqiao/fengqiao/node/internal/lib/report"
)

// reading is one person's look at the figures of an organisation.
type reading struct {
	app  *app.App
	view *view.Viewer
	*tally.Reader
	of      string
	tenants []view.Tenant
	today   figure.Day
	whole   bool // their sight covers the whole place
}

// read looks at the caller's own tenant, or at one below it.
func (b *Figures) read(c *route.Call, of string, look func(*reading) error) error {
	return b.readAs(c.Context, c.Caller, of, look)
}

func (b *Figures) readAs(ctx context.Context, c policy.Caller, of string, look func(*reading) error) error {
	v := b.app.Views.For(c)
	home := v.Policy.HomeOf(c, b.app.Node.Organisation())
	if of = cmp.Or(of, home); !slices.Contains(v.Policy.Tenants(home), of) {
		return errs.ErrNotFound
	}
	whole := v.MayReport() || v.Policy.Runs(c, home)
	return v.ReadFigures(ctx, of, func(r *tally.Reader, tenants []view.Tenant) error {
		return look(&reading{b.app, v, r, of, tenants, clock.DayOf(v.Now), whole})
	})
}

// readWhole is read for what counts a whole place.
func (b *Figures) readWhole(c *route.Call, of string, look func(*reading) error) error {
	return b.read(c, of, func(r *reading) error {
		if !r.whole {
			return errs.ErrForbidden
		}
		return look(r)
	})
}

// FigureScope says whose figures these are, and of when.
type FigureScope struct {
	Of     string    `json:"of"`
	Name   string    `json:"name"`
	County bool      `json:"county"`
	AsOf   int64     `json:"as_of"`
	Behind bool      `json:"behind"` // the box is still counting what came later
	Cover  api.Cover `json:"cover"`
}

func (r *reading) scope(until figure.Day) FigureScope {
	r = r.on(until)
	return FigureScope{r.of, r.view.Policy.Name(r.of), r.county(), r.AsOf, !r.Current, r.view.Cover(r.tenants, min(r.view.Now, until.End()))}
}

// on returns a reading that calls organisations by the names that they had at the end of a day.
func (r *reading) on(day figure.Day) *reading {
	then, viewer := *r, *r.view
	viewer.Policy, then.view = policy.At(viewer.Policy, day.End()), &viewer
	return &then
}

func (r *reading) county() bool { return len(r.tenants) > 1 }

// FigureValue is a figure, or a part of one, as people read it.
type FigureValue struct {
	Code   string `json:"code"`
	Title  string `json:"title"`
	Says   string `json:"says,omitempty"`
	Note   string `json:"note,omitempty"` // what it could not place
	Text   string `json:"text"`
	N      int64  `json:"n"`
	Of     *int64 `json:"of,omitempty"`     // what a rate is divided by
	Whole  string `json:"whole,omitempty"`  // what Of counts, in words
	Before *int64 `json:"before,omitempty"` // in the period before
	Change string `json:"change,omitempty"`
	Rows   string `json:"rows"` // the query that lists its matters
}

func (r *reading) show(q tally.Query, code, title string, v figure.Value) FigureValue {
	f := r.Figure(q.Figure)
	out := FigureValue{Code: code, Title: title, Text: f.Text(v), N: v.N, Rows: q.Link(r.of)}
	if f.IsRate() {
		out.Of, out.Whole = &v.Of, r.Figure(f.Whole).Title.In(r.view.Lang)
	}
	return out
}

func (r *reading) total(q tally.Query) FigureValue {
	f := r.Figure(q.Figure)
	sum := r.Sum(q)
	out := r.show(q, f.ID, f.Title.In(r.view.Lang), sum)
	out.Says, out.Note, out.Text = f.Says.In(r.view.Lang), r.Note(q, r.view.Lang), r.Text(q, sum)
	return out
}

func (v FigureValue) against(before int64) FigureValue {
	v.Before, v.Change = &before, figure.Change(v.N, before)
	return v
}

func during(q tally.Query, p figure.Period) tally.Query {
	q.Period = p
	return q
}

// byTownship is a part of every figure.
const byTownship figure.By = "township"

// places are the parts that a map of the organisation has.
func (r *reading) places() figure.By {
	if r.county() {
		return byTownship
	}
	return figure.ByVillage
}

// part is one of a figure; types and sources are codes of their kind.
type part struct{ kind, code string }

func (r *reading) sums(q tally.Query, by figure.By) map[part]figure.Value {
	switch by {
	case byTownship:
		return tally.Sums(r.Reader, q, func(c tally.Cell) part { return part{q.Kind, c.Tenant} })
	case figure.ByType, figure.BySource:
		return tally.Sums(r.Reader, q.Part(by).Pooled(), func(c tally.Cell) part { return part{c.Kind, c.Code} })
	}
	return tally.Sums(r.Reader, q.Part(by).Pooled(), func(c tally.Cell) part { return part{q.Kind, c.Code} })
}

func (r *reading) showPart(q tally.Query, by figure.By, p part, v figure.Value) FigureValue {
	title := r.on(q.To).title(by, p)
	if p.kind != q.Kind && len(r.Figure(q.Figure).Kinds) != 1 {
		title = r.view.KindTitle(p.kind) + " · " + title
	}
	if q.Kind = p.kind; by == byTownship {
		q.Tenant = p.code
	} else {
		q = q.Part(by, p.code)
	}
	return r.show(q, p.code, title, v)
}

// largest are the first parts by a weight; those of no weight are left out.
func (r *reading) largest(sums map[part]figure.Value, most int, weight func(part) int64) []part {
	parts := slices.DeleteFunc(slices.Collect(maps.Keys(sums)), func(p part) bool { return weight(p) <= 0 })
	slices.SortFunc(parts, func(a, b part) int {
		return cmp.Or(cmp.Compare(weight(b), weight(a)), r.view.Policy.Compare(a.code, b.code), cmp.Compare(a.kind, b.kind))
	})
	return parts[:min(len(parts), most)]
}

// split shows the largest parts of a figure, beside those of a period before if one is named.
func (r *reading) split(q tally.Query, by figure.By, most int, before *figure.Period) []FigureValue {
	out, now := []FigureValue{}, r.sums(q, by)
	var was map[part]figure.Value
	if before != nil {
		was = r.sums(during(q, *before), by)
	}
	for _, p := range r.largest(now, most, func(p part) int64 { return max(now[p].N, now[p].Of) }) {
		v := r.showPart(q, by, p, now[p])
		if before != nil {
			v = v.against(was[p].N)
		}
		out = append(out, v)
	}
	return out
}

// FigureHours are the days of a week, each in bands of three hours.
type FigureHours struct {
	Bands []string            `json:"bands"`
	Days  []api.PreventionDay `json:"days"`
	Rows  string              `json:"rows"`           // with code: day times the number of bands, plus band
	Note  string              `json:"note,omitempty"` // how many have a date and no time
}

func (r *reading) hours(kind string, days figure.Period) FigureHours {
	q := tally.Query{Figure: "happened", Kind: kind, Period: days, By: figure.ByHour}
	out := FigureHours{Rows: q.Link(r.of)}
	for band := range report.Bands {
		out.Bands = append(out.Bands, report.BandTitle(band).In(r.view.Lang))
	}
	sums := r.Counts(q)
	out.Note = report.UntimedNote(sums[""]).In(r.view.Lang)
	for day, counts := range figure.Hours(sums) {
		out.Days = append(out.Days, api.PreventionDay{Title: report.DayTitle(day).In(r.view.Lang), Counts: counts[:]})
	}
	return out
}
