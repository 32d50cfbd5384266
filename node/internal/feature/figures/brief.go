package figures

import (
	"cmp"
	"errors"
	"slices"

	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/figure"
	"github.com/fengqiao/fengqiao/node/internal/core/ledger"
	"github.com/fengqiao/fengqiao/node/internal/core/policy"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/core/route"
	"github.com/fengqiao/fengqiao/node/internal/core/tally"
	"github.com/fengqiao/fengqiao/node/internal/lib/errs"
	"github.com/fengqiao/fengqiao/node/internal/lib/topic"
	"github.com/fengqiao/fengqiao/node/internal/model/meeting"
)

// Brief is all the work of a week, month, quarter or year (简报). Its page, its paper and the wall show this one value.
type Brief struct {
	Period    BriefPeriod   `json:"period"`
	Scope     FigureScope   `json:"scope"`
	Summary   []string      `json:"summary"`
	Totals    []BriefFigure `json:"totals"`
	Rates     []BriefFigure `json:"rates"`
	Channels  []BriefFigure `json:"channels"` // They add up to what was reported.
	Topics    []BriefFigure `json:"topics"`   // the commonest among events
	Places    []BriefPlace  `json:"places"`
	Recurring []FigureValue `json:"recurring"`
	// Overdue and Difficult say how things stand now, so they are empty in older briefs.
	Overdue    meeting.BriefList `json:"overdue"`
	Difficult  meeting.BriefList `json:"difficult"`
	Supervised meeting.BriefList `json:"supervised"`
	// The remarks have personal numbers masked, and the people of the matters that are named.
	Remarks        string       `json:"remarks"`
	EarlierRemarks string       `json:"earlier_remarks"` // those on the period before
	Own            bool         `json:"own"`             // It is the brief of the reader's organisation, who may add remarks and decisions.
	Wall           *BriefOnWall `json:"wall,omitempty"`  // is set if the meeting layout shows this brief
}

// BriefPeriod names a period and its neighbours.
type BriefPeriod struct {
	ID      string `json:"id"`
	Span    string `json:"span"` // week, month, quarter, half_year or year
	Title   string `json:"title"`
	Before  string `json:"before"`          // how the period before is called
	Earlier string `json:"earlier"`         // its ID
	Later   string `json:"later,omitempty"` // is empty while the period runs
}

// BriefFigure is a figure beside its value in the period before. That is missing if the records do not reach back so far.
type BriefFigure struct {
	Now    FigureValue  `json:"now"`
	Before *FigureValue `json:"before,omitempty"`
}

// BriefPlace is a village, or in a county a township. The place without a code has the matters that name no village.
type BriefPlace struct {
	Code    string `json:"code"`
	Name    string `json:"name"`
	Unknown bool   `json:"unknown,omitempty"` // Nothing was heard of it in the period, so it has no figures.
	// Figures are in the order of the totals.
	Figures []FigureValue `json:"figures"`
}

// briefing writes one brief.
type briefing struct {
	*reading
	period period
	before *figure.Period   // is nil if the records begin too late for a comparison
	newest bool             // The period runs, or is the last that has ended.
	named  []*domain.Record // those of the named matters whose people the reader may know
	out    Brief
}

func (b *Figures) brief(c *route.Call, _ route.None) (Brief, error) {
	return b.briefOf(c, c.Query("of"), cmp.Or(c.Query("period"), spanWeek))
}

func (b *Figures) briefOf(c *route.Call, of, period string) (out Brief, err error) {
	err = b.readWhole(c, of, func(r *reading) error {
		p, ok := r.periodNamed(period)
		if !ok || p.From > r.today {
			return errs.ErrNotFound
		}
		if out, err = r.brief(p); err == nil && r.of == b.app.Node.Organisation() && p == r.lastPeriod(weekOf(r.today)) {
			out.Wall, err = b.onWall(&out)
		}
		return err
	})
	return out, err
}

// periodNamed also reads a length, such as "week".
func (r *reading) periodNamed(name string) (period, bool) {
	if running, ok := runningPeriod(name, r.today); ok {
		return r.lastPeriod(running), true
	}
	return parsePeriod(name)
}

// lastPeriod returns the period before the one that runs, unless the records begin only in that one.
func (r *reading) lastPeriod(running period) period {
	if r.recordedBy(running.From - 1) {
		return running.add(-1)
	}
	return running
}

func (r *reading) recordedBy(day figure.Day) bool {
	return r.Sum(r.Over("reported", figure.Period{To: day})).N > 0
}

func (r *reading) brief(p period) (Brief, error) {
	w := &briefing{reading: r, period: p, newest: p.add(1).To >= r.today}
	w.out = Brief{Scope: r.scope(p.To), Own: r.of == r.view.Policy.TenantOfCaller(r.view.Caller),
		Period: BriefPeriod{ID: p.String(), Span: p.span, Title: p.title().In(r.view.Lang), Before: p.previous().In(r.view.Lang),
			Earlier: p.add(-1).String()}}
	if p.To < r.today {
		w.out.Period.Later = p.add(1).String()
	} else if p.To > r.today {
		w.out.Period.Before = r.sayf("%s同期", "the same days of %s", w.out.Period.Before)
	}
	// An office that began within the period before would seem to have grown.
	if whole := p.add(-1); r.recordedBy(whole.From + (whole.To-whole.From)/4) {
		w.before = new(p.compared(r.today))
	}
	w.count()
	w.out.Places, w.out.Recurring = w.byPlace(), w.recurring()
	w.summarise()
	if err := w.nameMatters(); err != nil {
		return w.out, err
	}
	var own, earlier error
	w.out.Remarks, own = w.remarks(p)
	w.out.EarlierRemarks, earlier = w.remarks(p.add(-1))
	return w.out, errors.Join(own, earlier)
}

// ask is a figure in the period. What stands now, such as the open matters, is asked for today.
func (w *briefing) ask(id string) tally.Query {
	if w.Figure(id).Stock() {
		return w.Over(id, figure.Period{To: w.today})
	}
	return w.Over(id, figure.Period{From: w.period.From, To: min(w.period.To, w.today)})
}

func (w *briefing) totalIDs() []string {
	if w.newest {
		return []string{"reported", "closed", "open", "overdue"}
	}
	return []string{"reported", "closed"}
}

// beside shows a figure with its value in the period before.
func (w *briefing) beside(q tally.Query) BriefFigure {
	out := BriefFigure{Now: w.total(q)}
	if w.before != nil && !w.Figure(q.Figure).Stock() {
		out.Before = new(w.total(during(q, *w.before)))
	}
	return out
}

func (w *briefing) count() {
	for _, id := range w.totalIDs() {
		w.out.Totals = append(w.out.Totals, w.beside(w.ask(id)))
	}
	w.out.Rates = []BriefFigure{}
	for _, id := range []string{"tickets_on_time", "tickets_satisfaction", "on_time", "satisfaction", "mediation_success"} {
		if rate := w.beside(w.ask(id)); *rate.Now.Of > 0 {
			w.out.Rates = append(w.out.Rates, rate)
		}
	}
	events := w.ask("reported")
	events.Kind = records.KindEvent
	w.out.Channels = w.parts(events, figure.BySource)
	for _, kind := range w.view.Policy.Casework() {
		q := w.ask("reported")
		if q.Kind = kind; kind == records.KindEvent {
			continue
		}
		if f := w.beside(q); f.Now.N > 0 || f.Before != nil && f.Before.N > 0 {
			w.out.Channels = append(w.out.Channels, f.named(kind, w.view.KindTitle(kind)))
		}
	}
	slices.SortStableFunc(w.out.Channels, func(a, b BriefFigure) int { return cmp.Compare(b.Now.N, a.Now.N) })
	w.out.Topics = slices.DeleteFunc(w.parts(events, w.topicsBy(events)), func(f BriefFigure) bool {
		return f.Now.Code == "" || f.Now.Code == topic.Other || f.Now.N == 0
	})
	w.out.Topics = w.out.Topics[:min(len(w.out.Topics), mostBars)]
}

func (f BriefFigure) named(code, title string) BriefFigure {
	if f.Now.Code, f.Now.Title = code, title; f.Before != nil {
		f.Before.Code, f.Before.Title = code, title
	}
	return f
}

// topicsBy chooses types where this box cannot read most of the events, as in a county.
func (w *briefing) topicsBy(events tally.Query) figure.By {
	if unread := w.Sum(events.Part(figure.ByTopic, "")).N; 2*unread > w.Sum(events).N {
		return figure.ByType
	}
	return figure.ByTopic
}

// parts returns all parts of a figure that have anything in the period or in the one before, the largest first.
func (w *briefing) parts(q tally.Query, by figure.By) []BriefFigure {
	now, was := w.sums(q, by), map[part]figure.Value{}
	if w.before != nil {
		was = w.sums(during(q, *w.before), by)
	}
	for p := range was {
		now[p] = now[p].Plus(figure.Value{})
	}
	out := []BriefFigure{}
	for _, p := range w.largest(now, ledger.MaxPage, func(p part) int64 { return 1 + now[p].N }) {
		f := BriefFigure{Now: w.showPart(q, by, p, now[p])}
		if w.before != nil {
			f.Before = new(w.showPart(during(q, *w.before), by, p, was[p]))
		}
		out = append(out, f)
	}
	return out
}

// byPlace gives the totals for each place, in the office's order. A closed village stands only where it has anything.
func (w *briefing) byPlace() []BriefPlace {
	var codes []string
	if w.county() {
		for _, h := range w.tenants {
			codes = append(codes, h.Code)
		}
	} else {
		codes = policy.UnitsSince(w.view.Policy, w.of, domain.LevelVillage, 0)
		slices.SortFunc(codes, w.view.Policy.Compare)
	}
	var sums []map[part]figure.Value
	for _, id := range w.totalIDs() {
		sums = append(sums, w.sums(w.ask(id), w.places()))
		for p := range sums[len(sums)-1] {
			if !slices.Contains(codes, p.code) {
				codes = append(codes, p.code)
			}
		}
	}
	out := []BriefPlace{}
	for i, code := range codes {
		place := BriefPlace{Code: code, Name: w.on(w.period.To).title(w.places(), part{code: code}), Figures: []FigureValue{}}
		place.Unknown = w.county() && i < len(w.tenants) && !w.tenants[i].Knows(records.DayOf(w.period.From.Start()))
		if !w.county() && policy.IsClosed(w.view.Policy, code) {
			place.Name = policy.MarkedName(w.view.Policy, code).In(w.view.Lang)
		}
		some := false
		for j, id := range w.totalIDs() {
			if sum := sums[j][part{code: code}]; !place.Unknown {
				place.Figures, some = append(place.Figures, w.showPart(w.ask(id), w.places(), part{code: code}, sum)), some || sum.N > 0
			}
		}
		if some || !policy.IsClosed(w.view.Policy, code) {
			out = append(out, place)
		}
	}
	return out
}

// recurring finds the topics that keep coming up in one village, and the spots at which much happens. A week looks back four weeks,
// and names only what came up again in it.
func (w *briefing) recurring() []FigureValue {
	within := w.ask("reported")
	within.Kind = records.KindEvent
	q, says := within, w.view.Say("本期", "in the period")
	if w.period.span == spanWeek {
		q.From, says = w.period.To-fourWeeks+1, w.view.Say("近四周", "in four weeks")
	}
	out := []FigureValue{}
	for _, by := range []figure.By{figure.ByVillageTopic, figure.BySpot} {
		all, again := w.sums(q, by), w.sums(within, by)
		weight := func(p part) int64 {
			if p.code == "" || again[p].N == 0 || all[p].N < leastSpot {
				return 0
			}
			return all[p].N
		}
		for _, p := range w.largest(all, mostBars-len(out), weight) {
			v := w.showPart(q, by, p, all[p])
			if v.Says = says; by == figure.BySpot {
				v.Title = w.sayf("%s一带的各类事件", "Events of any kind, %s", v.Title)
			}
			out = append(out, v)
		}
	}
	return out
}
