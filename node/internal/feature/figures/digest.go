package figures

import (
	"cmp"
	"errors"
	"net/url"
	"slices"

	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/figure"
	"github.com/fengqiao/fengqiao/node/internal/core/route"
	"github.com/fengqiao/fengqiao/node/internal/core/tally"
	"github.com/fengqiao/fengqiao/node/internal/lib/errs"
)

// AnalysisPlace is a grid or a village.
type AnalysisPlace struct {
	Code string `json:"code"`
	Name string `json:"name"`
}

// digest is the week of a grid or village. It counts what its reader may see, row by row:
// a sum would tell a neighbour that there is more.
func (b *Figures) digest(c *route.Call) (out Analysis, err error) {
	err = b.read(c, "", func(r *reading) error {
		day, err := tally.DayNamed(c.Query, "day", r.today)
		places := r.ownPlaces(c.Query("place"))
		if err != nil || len(places) == 0 || cmp.Or(c.Query("place"), places[0].Code) != places[0].Code || day > r.today {
			return cmp.Or(err, errs.ErrNotFound)
		}
		days := figure.Period{From: figure.Monday(day), To: min(figure.Monday(day)+week-1, r.today)}
		out = Analysis{Scope: r.scope(days.To), Places: places, Findings: []AnalysisFinding{},
			Title: r.sayf("%s周报（%s 至 %s）", "%s, %s to %s", places[0].Name, days.From, days.To)}
		return r.fillDigest(&out, days)
	})
	return out, err
}

func (r *reading) ownPlaces(first string) (out []AnalysisPlace) {
	for _, code := range r.view.Policy.Within(r.of) {
		switch o, p := r.view.Policy.ByCode[code], (AnalysisPlace{code, r.placeName(code)}); {
		case o == nil || o.Closed || o.Level != domain.LevelVillage && o.Level != domain.LevelGrid:
		case !r.whole && !r.answersFor(code):
		case code == first:
			out = slices.Insert(out, 0, p)
		default:
			out = append(out, p)
		}
	}
	return out
}

func (r *reading) fillDigest(out *Analysis, days figure.Period) error {
	place := out.Places[0].Code
	by := figure.By(r.view.Policy.ByCode[place].Level)
	for _, id := range []string{"reported", "closed", "open", "overdue"} {
		f, q := r.Figure(id), r.Over(id, days).Part(by, place)
		if f.Stock() {
			q.To = r.today
		}
		types, n, err := r.seen(q)
		total := r.show(q, id, f.Title.In(r.view.Lang), n)
		if err == nil && !f.Stock() {
			_, n, err = r.seen(during(q, days.Back(week)))
			total = total.against(n.N)
		}
		if err != nil {
			return err
		}
		out.Totals = append(out.Totals, total)
		out.add(total.Title, r.typeBars(q, types))
	}
	if out.Totals[0].N == 0 {
		out.add(r.view.Say("零报告", "Nothing to report"), nil, r.view.Say("这一周没有新增事项。", "Nothing was reported in this week."))
	}
	return nil
}

// seen counts the rows that the reader may see, by type.
func (r *reading) seen(q tally.Query) (types map[part]figure.Value, all figure.Value, err error) {
	types = map[part]figure.Value{}
	for row := range r.Reader.Rows(q) {
		_, _, err := r.app.Records.Visible(r.view.Policy, r.view.Caller.Subject, row.ID)
		if p := (part{row.Kind, row.Type}); err == nil {
			types[p], all = types[p].Plus(row.Value), all.Plus(row.Value)
		} else if !errors.Is(err, errs.ErrNotFound) {
			return nil, all, err
		}
	}
	return types, all, nil
}

// noType asks for the rows that have none.
const noType = "-"

func (r *reading) typeBars(q tally.Query, types map[part]figure.Value) (out []FigureValue) {
	for _, p := range r.largest(types, mostBars, func(p part) int64 { return types[p].N }) {
		q.Kind = p.kind
		v := r.show(q, p.code, r.view.KindTitle(p.kind)+" · "+r.title(figure.ByType, p), types[p])
		v.Rows += "&type=" + url.QueryEscape(cmp.Or(p.code, noType))
		out = append(out, v)
	}
	return out
}
