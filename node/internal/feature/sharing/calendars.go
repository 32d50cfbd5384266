package sharing

import (
	"slices"
	"strings"
	"time"

	ics "github.com/arran4/golang-ical"

	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/door"
	"github.com/fengqiao/fengqiao/node/internal/records"
	"github.com/fengqiao/fengqiao/node/internal/route"
)

const (
	daysBack, daysAhead = 31, 366
	sessionLasts        = 2 * time.Hour
)

func (b *Sharing) calendar(s *door.System, what string) *ics.Calendar {
	c := ics.NewCalendarFor("Fengqiao")
	c.SetXWRCalName(b.NameOf(s.Tenant) + what)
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

func (b *Sharing) duty(c door.Call, _ route.None) (route.File, error) {
	out, now, v := b.calendar(c.System, "值班"), b.Now(), b.Viewer(b.BoxCaller())
	shifts, err := b.Shifts(now.AddDate(0, 0, -daysBack).UnixMilli(), now.AddDate(0, 0, daysAhead).UnixMilli())
	for _, r := range shifts {
		if r.Custodian != c.System.Tenant || r.State == "cancelled" {
			continue
		}
		shift := v.Shift(r)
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
func (b *Sharing) mediations(c door.Call, _ route.None) (route.File, error) {
	out, since, p := b.calendar(c.System, "调解"), b.Now().AddDate(0, 0, -daysAhead).UnixMilli(), b.Policy.Load()
	err := b.Each(c.System.Tenant, records.KindMediation, func(r *domain.Record) (bool, error) {
		def, _ := p.Definition(r.Definition)
		if at := arranged(r); at != 0 && !door.Withheld(def, r) && !(b.Done(r) && at > b.Now().UnixMilli()) {
			from := time.UnixMilli(at)
			add(out, r, from, from.Add(sessionLasts), "调解 "+r.Number).SetLocation(p.Name(r.Text("committee")))
		}
		return r.ChangedAt >= since, nil
	})
	return feed(out), err
}

// arranged is the time that was agreed last, 0 for none.
func arranged(r *domain.Record) int64 {
	for _, e := range slices.Backward(r.Steps) {
		if at, is := e.Inputs["meet_at"].(int64); is {
			return at
		}
	}
	return 0
}
