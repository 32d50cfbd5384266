package sharing

import (
	"slices"
	"strings"
	"time"

	ics "github.com/arran4/golang-ical"

	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/core/released"
	"github.com/fengqiao/fengqiao/node/internal/core/route"
	"github.com/fengqiao/fengqiao/node/internal/core/status"
	"github.com/fengqiao/fengqiao/node/internal/model/integration"
	"github.com/fengqiao/fengqiao/node/internal/model/roster"
)

const (
	daysBack, daysAhead = 31, 366
	sessionLasts        = 2 * time.Hour
)

func (b *Sharing) calendar(s *integration.System, what string) *ics.Calendar {
	c := ics.NewCalendarFor("Fengqiao")
	c.SetXWRCalName(b.app.Node.Policy().Name(s.Tenant) + what)
	return c
}

// add has one event for a record, which a calendar replaces when the record changes.
func add(c *ics.Calendar, r *domain.Record, from, to time.Time, summary string) *ics.VEvent {
	e := c.AddEvent(r.ID.String() + "@fengqiao")
	e.SetDtStampTime(time.UnixMilli(r.ChangedAt))
	e.SetSequence(len(r.Steps))
	e.SetStartAt(from)
	e.SetEndAt(to)
	e.SetSummary(strings.Join(strings.Fields(summary), " ")) // a name may hold a carriage return, which the library leaves bare
	return e
}

func feed(c *ics.Calendar) route.File {
	return route.File{Body: []byte(c.Serialize(ics.WithNewLineWindows))}
}

func (b *Sharing) duty(c integration.Call, _ route.None) (route.File, error) {
	out, now, v := b.calendar(c.System, "值班"), b.integrations.Now(), b.app.Views.For(b.app.Commands.OwnCaller())
	shifts, err := roster.Of(b.app).Shifts(now.AddDate(0, 0, -daysBack).UnixMilli(), now.AddDate(0, 0, daysAhead).UnixMilli())
	for _, r := range shifts {
		if r.Custodian != c.System.Tenant || r.State == "cancelled" {
			continue
		}
		shift := roster.For(b.app, v).Shift(r)
		var names []string
		for _, u := range shift.Staff {
			names = append(names, u.Name)
		}
		e := add(out, r, time.UnixMilli(shift.Start), time.UnixMilli(shift.End), "值班："+strings.Join(names, "、"))
		if shift.Leader != nil {
			e.SetDescription("带班领导：" + shift.Leader.Name)
		}
	}
	return feed(out), err
}

// mediations name nobody and no subject: calendars are copied to many places.
func (b *Sharing) mediations(c integration.Call, _ route.None) (route.File, error) {
	out, since, p := b.calendar(c.System, "调解"), b.integrations.Now().AddDate(0, 0, -daysAhead).UnixMilli(), b.app.Node.Policy()
	err := b.integrations.Each(c.Context, c.System.Tenant, records.KindMediation, func(r *domain.Record) (bool, error) {
		def, _ := p.Definition(r.Definition)
		result, ended := status.ResultOf(def, r)
		if at := arranged(r); at != 0 && !released.Withheld(def, r) && (!ended || at <= result.Step.At) {
			from := time.UnixMilli(at)
			add(out, r, from, from.Add(sessionLasts), "调解 "+r.Number).SetLocation(p.Name(r.Text("committee")))
		}
		return r.ChangedAt >= since, nil
	})
	return feed(out), err
}

// arranged is the time that was agreed last, 0 for none.
func arranged(r *domain.Record) int64 {
	for _, e := range slices.Backward(records.StandingSteps(r)) {
		if at, is := e.Inputs["meet_at"].(int64); is {
			return at
		}
	}
	return 0
}
