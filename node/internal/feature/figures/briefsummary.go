package figures

import (
	"cmp"
	"slices"

	"github.com/fengqiao/fengqiao/node/internal/core/figure"
)

// leastMove is the smallest rise or fall of a channel or topic that the summary speaks of. Less is chance.
const leastMove = 3

// summarise writes the opening sentences, each from figures that stand below them.
func (w *briefing) summarise() {
	lines := []string{w.sayTotals(), w.sayTopics(), w.sayMediation()}
	if w.newest {
		lines = append(lines, w.sayOpen(w.out.Totals[2].Now.N, w.out.Totals[3].Now.N))
	}
	w.out.Summary = slices.DeleteFunc(lines, func(line string) bool { return line == "" })
}

func (w *briefing) sayTotals() string {
	reported, closed := w.out.Totals[0], w.out.Totals[1]
	out := w.sayf("本期新增事项%d件", "New in this period: %d", reported.Now.N)
	if w.period.To >= w.today {
		out = w.sayf("本期到今天新增事项%d件", "New so far in this period: %d", reported.Now.N)
	}
	// A township that was not heard to the end of the period would look like a fall.
	if reported.Before != nil && len(w.out.Scope.Cover.Silent) == 0 {
		switch more, before := reported.move(), w.out.Period.Before; {
		case more > 0:
			out += w.sayf("，比%s多%d件", ", %[2]d more than in %[1]s", before, more)
		case more < 0:
			out += w.sayf("，比%s少%d件", ", %[2]d fewer than in %[1]s", before, -more)
		default:
			out += w.sayf("，与%s持平", ", as many as in %s", before)
		}
	}
	return out + w.sayf("；办结%d件。", ". Closed: %d.", closed.Now.N)
}

// move is how much a count has risen since the period before.
func (f BriefFigure) move() int64 {
	if f.Before == nil {
		return 0
	}
	return f.Now.N - f.Before.N
}

func (w *briefing) sayTopics() (out string) {
	topics := w.out.Topics
	if len(topics) > 0 && topics[0].Now.N >= leastMove && (len(topics) == 1 || topics[1].Now.N < topics[0].Now.N) {
		out = w.sayf("反映较多的是%s（%d件）。", "A common topic was %s (%d). ", topics[0].Now.Title, topics[0].Now.N)
	}
	for i, all := range [][]BriefFigure{topics, w.out.Channels} {
		known := slices.DeleteFunc(slices.Clone(all), func(f BriefFigure) bool { return f.Now.Code == "" || f.move() < leastMove })
		if len(known) > 0 {
			f := slices.MaxFunc(known, func(a, b BriefFigure) int { return cmp.Compare(a.move(), b.move()) })
			out += []string{"", w.view.Say("按来源看，", "By channel: ")}[i]
			out += w.sayf("%s由%d件增至%d件。", "%s rose from %d to %d. ", f.Now.Title, f.Before.N, f.Now.N)
		}
	}
	return out
}

func (w *briefing) sayMediation() string {
	if agreed := w.Sum(w.ask(figure.OfColumn("success"))).N; agreed > 0 {
		return w.sayf("调解成功%d件。", "Disputes settled by mediation: %d.", agreed)
	}
	return ""
}

func (w *briefing) sayOpen(open, overdue int64) string {
	switch {
	case open == 0:
		return w.view.Say("目前没有在办事项。", "Nothing is open now.")
	case overdue == 0:
		return w.sayf("目前在办%d件，没有超期。", "Open now: %d, and none is overdue.", open)
	}
	return w.sayf("目前在办%d件，其中超期%d件。", "Open now: %d, of which overdue: %d.", open, overdue)
}
