package assessment

import (
	"cmp"
	"strconv"

	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/figure"
	"github.com/fengqiao/fengqiao/node/internal/core/health"
	"github.com/fengqiao/fengqiao/node/internal/lib/report"
)

// Score is how one unit stands, line by line.
type Score struct {
	Unit    string      `json:"unit"`
	Name    string      `json:"name"`
	Points  int64       `json:"points"`
	Unrated bool        `json:"unrated"` // no rule had enough to go by
	Cards   []string    `json:"cards"`   // of each month so far: green, yellow, red, or none
	Items   []ScoreItem `json:"items"`
}

// ScoreItem is its full mark and the points of its lines, held between that and nothing.
type ScoreItem struct {
	Title  string      `json:"title"`
	Full   int64       `json:"full"`
	Points int64       `json:"points"`
	Lines  []ScoreLine `json:"lines"`
}

// ScoreLine is what one rule gave.
type ScoreLine struct {
	Rule   SchemeRule  `json:"rule"`
	Title  domain.Text `json:"title"`
	Value  string      `json:"value"`
	Pledge *int64      `json:"pledge,omitempty"`
	Points int64       `json:"points"` // below 0 where some were taken
	Why    domain.Text `json:"why"`
	Rows   string      `json:"rows,omitempty"` // the query that lists its matters
}

// work is what one unit did in a year.
type work struct {
	months  []map[string]figure.Value // by figure
	entries []AssessmentEntry         // the oldest first
}

func (w *work) sum(id string, months int) (v figure.Value) {
	for _, m := range w.months[:months] {
		v = v.Plus(m[id])
	}
	return v
}

func (w *work) amounts(what string, rule int) (sum int64, n int) {
	for _, e := range w.entries {
		if e.Said.What == what && e.Said.Rule == rule {
			sum, n = sum+e.Said.Amount, n+1
		}
	}
	return sum, n
}

func (w *work) pledge(rule int) (target *int64) {
	for _, e := range w.entries {
		if e.Said.What == whatPledge && e.Said.Rule == rule {
			target = &e.Said.Amount
		}
	}
	return target
}

func (s *Scheme) score(c *figure.Catalogue, w *work) Score {
	out := Score{Unrated: true, Cards: []string{}}
	for _, item := range s.Items {
		scored := ScoreItem{Title: item.Title, Full: item.Full, Points: item.Full}
		for _, r := range item.Rules {
			line, rated := r.apply(c.Figure(r.Figure), w)
			line.settle(min(cmp.Or(r.Cap, item.Full), item.Full), w)
			scored.Lines, scored.Points = append(scored.Lines, line), scored.Points+line.Points
			out.Unrated = out.Unrated && !rated
		}
		scored.Points = min(max(scored.Points, 0), item.Full)
		out.Items, out.Points = append(out.Items, scored), out.Points+scored.Points
	}
	for month := range w.months {
		out.Cards = append(out.Cards, s.card(c, w, month+1))
	}
	return out
}

func points(n int64) string { return strconv.FormatFloat(float64(n)/100, 'f', -1, 64) }

// good turns a rate so that more is better.
func good(f *figure.Figure, rate int64) int64 {
	if f.Better == figure.Less {
		return whole - rate
	}
	return rate
}

func (r SchemeRule) apply(f *figure.Figure, w *work) (l ScoreLine, rated bool) {
	l = ScoreLine{Rule: r, Title: domain.Text{ZH: cmp.Or(r.Title, r.Figure)}, Pledge: w.pledge(r.Key)}
	if r.How == howHand {
		sum, n := w.amounts(whatPoints, r.Key)
		l.Points, l.Why = sum, health.Say("人工评分 %d 次。", "Entries by hand: %d.", n)
		return l, n > 0
	}
	if f == nil {
		l.Why = health.Say("该指标已取消或不能用于考核，不扣分。", "The figure is gone, or may not be scored: nothing is taken.")
		return l, false
	}
	v := w.sum(f.ID, len(w.months))
	l.Title, l.Value = f.Title, f.Text(v)
	rate, rated := f.Rate(v)
	short, target := good(f, r.Target)-good(f, rate), report.Percent(report.Figure(r.Target))
	switch {
	case r.How == howEach:
		l.Points, l.Why, rated = -v.N*r.Points, health.Say("%d 次 × %s 分。", "%d × %s points.", v.N, points(r.Points)), true
	case !rated:
		l.Why = health.Say("不足 %d 件，不扣分。", "Fewer than %d to go by: nothing is taken.", f.Least)
	case short <= 0:
		l.Why = health.Say("%d ÷ %d，达到目标 %s。", "%d ÷ %d meets the target of %s.", v.N, v.Of, target)
	case r.How == howThreshold:
		l.Points, l.Why = -r.Points, health.Say("%d ÷ %d，未达目标 %s。", "%d ÷ %d misses the target of %s.", v.N, v.Of, target)
	default:
		l.Points = -(short*r.Points + 5) / 10
		l.Why = health.Say("%d ÷ %d，距目标 %s 差 %s 个百分点 × %s 分。", "%d ÷ %d misses the target of %s by %s × %s points.",
			v.N, v.Of, target, points(10*short), points(r.Points))
	}
	return l, rated
}

// settle holds a line to its cap, and gives back what objections won: never more than was taken.
func (l *ScoreLine) settle(limit int64, w *work) {
	add := func(more domain.Text) { l.Why = domain.Text{ZH: l.Why.ZH + more.ZH, EN: l.Why.EN + " " + more.EN} }
	if held := min(max(l.Points, -limit), limit); held != l.Points {
		l.Points = held
		add(health.Say("以 %s 分为限。", "At most %s.", points(limit)))
	}
	won, _ := w.amounts(whatUpheld, l.Rule.Key)
	if back := min(won, -l.Points); back > 0 {
		l.Points += back
		add(health.Say("申诉成立，加回 %s 分。", "An objection won back %s.", points(back)))
	}
}

// card holds the year up to the end of a month against what the unit pledged: green where
// every rate is met, red where one is below four fifths of it.
func (s *Scheme) card(c *figure.Catalogue, w *work, months int) string {
	const none, green, yellow, red = 0, 1, 2, 3
	worst := none
	for _, r := range s.rules() {
		f := c.Figure(r.Figure)
		if f == nil {
			continue
		}
		rate, rated := f.Rate(w.sum(f.ID, months))
		switch target := max(good(f, r.Target), good(f, *cmp.Or(w.pledge(r.Key), &r.Target))); {
		case !rated:
		case good(f, rate) >= target:
			worst = max(worst, green)
		case 5*good(f, rate) >= 4*target:
			worst = max(worst, yellow)
		default:
			worst = red
		}
	}
	return []string{"none", "green", "yellow", "red"}[worst]
}
