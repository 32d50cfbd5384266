package citizens

import (
	"context"
	"slices"

	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/policy"
	"github.com/fengqiao/fengqiao/node/internal/lib/wire"
	"github.com/fengqiao/fengqiao/node/internal/model/rounds"
)

const mostSaid = 4000 // characters of a check-in

// selfChecks are those that plans ask of an enterprise today.
func (b *Citizens) selfChecks(site *domain.Record) (out []wire.Check, err error) {
	now, _ := b.app.Node.Now()
	asked, err := rounds.Of(b.app).SelfChecks(site, now)
	for _, c := range asked {
		one := wire.Check{Plan: c.ID.String(), Title: c.Title, By: c.Period.Last, Done: c.Done}
		for _, q := range c.Questions(c.Stop) {
			one.Questions = append(one.Questions, q.Text)
		}
		out = append(out, one)
	}
	return out, err
}

// selfChecked enters what it answered, once for each period.
func (b *Citizens) selfChecked(ctx context.Context, box policy.Caller, site *domain.Record, a *arrival) error {
	now, _ := b.app.Node.Now()
	planned, at, said := rounds.Of(b.app), min(a.at, now), []rune(a.Text)
	asked, err := planned.SelfChecks(site, at)
	if err != nil {
		return err
	}
	i := slices.IndexFunc(asked, func(c rounds.SelfCheck) bool { return c.ID.String() == a.Notice })
	if i < 0 {
		return errNotYet
	}
	box.Key = a.key("check")
	if entered, err := b.hasKey(box.Key); entered || err != nil || asked[i].Done {
		return err
	}
	return refusedAsNotYet(planned.EnterSelfCheck(ctx, box, asked[i], at, string(said[:min(len(said), mostSaid)])))
}

// newDay reports whether a period may have begun since the window was last told, and whether the date has gone back.
func (b *Citizens) newDay(l *line) (changed, back bool) {
	now, _ := b.app.Node.Now()
	was := l.day
	l.day = rounds.Day(now)
	return was != l.day, l.day < was
}
