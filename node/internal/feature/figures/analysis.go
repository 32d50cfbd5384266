package figures

import (
	"cmp"
	"slices"

	"github.com/fengqiao/fengqiao/node/internal/core/figure"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/core/route"
	"github.com/fengqiao/fengqiao/node/internal/core/tally"
	"github.com/fengqiao/fengqiao/node/internal/lib/errs"
	"github.com/fengqiao/fengqiao/node/internal/lib/report"
)

// Analysis is a report of which every sentence follows from figures.
type Analysis struct {
	Title    string            `json:"title"`
	Scope    FigureScope       `json:"scope"`
	Totals   []FigureValue     `json:"totals"`
	Sections []AnalysisSection `json:"sections"`
	Findings []AnalysisFinding `json:"findings"`
	Places   []AnalysisPlace   `json:"places,omitempty"` // of which the reader may have a digest; this is the first
}

// AnalysisSection has sentences, a chart, or both.
type AnalysisSection struct {
	Title string        `json:"title"`
	Lines []string      `json:"lines,omitempty"`
	Bars  []FigureValue `json:"bars,omitempty"`
	Hours *FigureHours  `json:"hours,omitempty"`
}

// add leaves out a section with nothing to say.
func (a *Analysis) add(title string, bars []FigureValue, lines ...string) {
	if len(bars)+len(lines) > 0 {
		a.Sections = append(a.Sections, AnalysisSection{Title: title, Bars: bars, Lines: lines})
	}
}

func (b *Figures) analysis(c *route.Call) (Analysis, error) {
	return b.analyse(c, AnalysisTask{Of: c.Query("of"), Kind: c.Query("kind"), Month: c.Query("month")})
}

func (b *Figures) analyse(c *route.Call, of AnalysisTask) (out Analysis, err error) {
	err = b.read(c, of.Of, func(r *reading) error {
		kind := cmp.Or(of.Kind, records.KindEvent)
		if of.Kind == "" && !r.whole {
			if kind = records.KindPetition; !r.covers(kind) {
				kind = records.KindMediation
			}
		}
		if !r.covers(kind) {
			return errs.ErrForbidden
		}
		month, ok := report.ParsePeriod(cmp.Or(of.Month, report.MonthOf(r.view.Now).String()))
		if !ok || month.From() > r.view.Now || month.From() < 0 || !r.view.Policy.IsCasework(kind) {
			return errs.ErrNotFound
		}
		a := &analyst{reading: r, month: month, out: &out}
		a.q = tally.Query{Figure: "reported", Kind: kind, Period: a.days(0)}
		out = Analysis{Scope: r.scope(a.q.To), Findings: []AnalysisFinding{},
			Title: r.view.Say(month.Title()+r.view.KindTitle(kind)+"分析研判", r.view.KindTitle(kind)+": analysis of "+month.String())}
		if err := a.routine(); err != nil {
			return err
		}
		a.preventive()
		return a.findTasks()
	})
	return out, err
}

// analyst writes the analysis of one kind in one period.
type analyst struct {
	*reading
	month report.Period
	q     tally.Query // what was reported
	out   *Analysis
}

// days are those of the period that is so many periods later. One that runs is compared with as many days of another.
func (a *analyst) days(later int) figure.Period {
	return figure.Comparable(a.month, a.month.Add(later), a.today)
}

func (a *analyst) ask(id string) tally.Query {
	return tally.Query{Figure: id, Kind: a.q.Kind, Period: a.q.Period}
}

func (a *analyst) bars(by figure.By) []FigureValue {
	return a.split(a.q, by, mostBars, new(a.days(-1)))
}

func (a *analyst) routine() error {
	for _, q := range []tally.Query{a.q, a.ask("closed")} {
		a.out.Totals = append(a.out.Totals, a.total(q).against(a.Sum(during(q, a.days(-1))).N))
	}
	for _, f := range a.All {
		if q := a.ask(f.ID); f.IsRate() && f.Concerns(q.Kind) && (a.Current || !f.Own) && a.Sum(q).Of > 0 {
			a.out.Totals = append(a.out.Totals, a.total(q))
		}
	}
	lines := []string{a.overall()}
	if a.month.Months() == 1 {
		lines = append(lines, a.forecast())
	} else if a.beganLate() {
		lines = append(lines, a.view.Say("上一期的头一个月及以前没有记录，增减只供参考。",
			"Nothing is on record up to the first month of the period before, so the changes mean little."))
	}
	a.out.add(a.view.Say("总体情况", "Overall"), nil, lines...)
	if slices.Contains(a.view.Policy.Petitions(), a.q.Kind) {
		if err := a.sharedAims(); err != nil {
			return err
		}
	}
	topics := a.topics()
	a.out.add(a.view.Say("群众反映的问题", "By topic"), topics)
	a.out.add(a.view.Say("分类情况", "By type"), a.bars(figure.ByType))
	a.out.add(a.view.Say("区域分布", "By place"), a.bars(a.places()))
	a.out.add(a.view.Say("超期环节", "Deadlines missed"), a.split(a.ask("missed"), figure.ByUnit, mostBars, new(a.days(-1))))
	if topics != nil {
		a.findRising(figure.ByTopic)
	}
	a.findRising(figure.ByType)
	a.findRising(a.places())
	return nil
}

// topics returns the bars of events by their topic. There are none if this box can read none of the events, as in a county.
func (a *analyst) topics() []FigureValue {
	if a.q.Kind != records.KindEvent {
		return nil
	}
	bars := a.bars(figure.ByTopic)
	if !slices.ContainsFunc(bars, func(v FigureValue) bool { return v.Code != "" }) {
		return nil
	}
	return bars
}

func (a *analyst) overall() string {
	now, closed := a.out.Totals[0], a.out.Totals[1]
	if now.N+closed.N == 0 {
		return a.view.Say(a.month.This().ZH+"没有新增和办结（零报告）。", "Nothing was reported or closed.")
	}
	out := a.sayf("新增 %d 件，%[4]s同期 %[2]d 件（%[3]s）", "%d reported, against %d in the same days of %[4]s (%[3]s)",
		now.N, *now.Before, now.Change, a.month.Previous().In(a.view.Lang))
	if year := a.Sum(during(a.q, a.days(-12/a.month.Months()))).N; year > 0 && !a.month.IsYear() {
		out += a.sayf("，去年同期 %d 件（%s）", " and %d last year (%s)", year, figure.Change(now.N, year))
	}
	return out + a.sayf("；办结 %d 件。", "; %d closed.", closed.N)
}

// beganLate reports whether the records begin only after the first month of the period before. Everything then seems to rise.
func (a *analyst) beganLate() bool {
	first := figure.PeriodOf(report.MonthOf(a.month.Add(-1).From()))
	return a.Sum(during(a.q, figure.Period{To: first.To})).N == 0
}

// forecast guesses the first month that is not over when this one is read.
func (a *analyst) forecast() string {
	next := a.month.Add(1)
	if next.From() > a.view.Now {
		next = a.month
	}
	var months []int64
	for m := next.Add(-figure.MonthsNeeded - 1); m.From() < next.From(); m = m.Add(1) {
		if n := a.Sum(during(a.q, figure.PeriodOf(m))).N; n > 0 || months != nil {
			months = append(months, n)
		}
	}
	switch f, ok := figure.Predict(months[min(1, len(months)):]); { // the first may be a part of one
	case !ok:
		return a.sayf("满 %d 个整月的数据后提供季节预测。", "A seasonal forecast needs %d whole months.", figure.MonthsNeeded)
	case !f.Better:
		return a.view.Say("不作预测：近半年里，直接看去年同月更准。", "No forecast: in the last half year, last year's own month was the better guess.")
	default:
		return a.sayf("预计%s约 %d 件。近半年这样预测平均差 %d 件，只看去年同月差 %d 件。",
			"%s may bring about %d. In the last half year such a guess was off by %d, last year's own month by %d.",
			a.view.Say(next.Title(), next.String()), f.N, f.Off, f.LastYear)
	}
}

// leastSpot matters at one spot are more than chance.
const leastSpot = 3

func (a *analyst) preventive() {
	given := func(by figure.By, least int64) []FigureValue {
		return slices.DeleteFunc(a.bars(by), func(v FigureValue) bool { return v.Code == "" || v.N < least })
	}
	a.times()
	spots := given(figure.BySpot, leastSpot)
	a.out.add(a.view.Say("村内多发点", "Hot spots within villages"), spots)
	a.out.add(a.view.Say("多发网格", "By grid"), given(figure.ByGrid, leastSpot))
	for _, v := range spots {
		_, _, village := spotOf(v.Code)
		a.find(figure.BySpot, v, village, a.sayf("%s一带集中发生 %d 件", "%s: %d at one spot", v.Title, v.N))
	}
	if a.q.Kind != records.KindEvent {
		a.out.add(a.view.Say("民生领域", "Livelihood topics"), given(figure.ByTopic, 1))
	}
}

// leastHours matters make a sentence about their hours.
const leastHours = 10

func (a *analyst) times() {
	s := AnalysisSection{Title: a.view.Say("时间规律", "When it happens"), Hours: new(a.hours(a.q.Kind, a.q.Period))}
	days, bands, all := make([]int64, report.Days), make([]int64, report.Bands), int64(0)
	for day, d := range s.Hours.Days {
		for band, n := range d.Counts {
			days[day], bands[band], all = days[day]+n, bands[band]+n, all+n
		}
	}
	if all >= leastHours {
		day, band := slices.Index(days, slices.Max(days)), slices.Index(bands, slices.Max(bands))
		s.Lines = []string{a.sayf("较多发生在 %s（%d 件）和%s（%d 件）。", "Most at %s (%d) and on %s (%d).",
			s.Hours.Bands[band], bands[band], s.Hours.Days[day].Title, days[day])}
	} else if s.Hours.Note != "" {
		s.Lines = []string{a.view.Say("写明时间的太少，看不出规律。", "Too few have a time to show a pattern.")}
	}
	if s.Lines != nil {
		a.out.Sections = append(a.out.Sections, s)
	}
}
