package policy

import (
	"slices"
	"strconv"
	"time"

	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/lib/clock"
)

// Deadlines run into a year before its holidays are known. The State Council
// publishes them in November, so from December on the box asks for them.

const ReasonCalendar = "calendar" // the name of the health check

// MissingYears are the years of which people should have brought the calendar.
func (p *Policy) MissingYears(now int64) (years []string) {
	at := time.UnixMilli(now).In(records.Local)
	for _, year := range []int{at.Year(), at.AddDate(0, 1, 0).Year()} { // the next one in December
		name := strconv.Itoa(year)
		if _, known := p.Years[year]; !known && (len(years) == 0 || years[0] != name) {
			years = append(years, name)
		}
	}
	return years
}

// Deadline is one clock of a record, computed.
type Deadline struct {
	Clock string
	clock.Deadline
	Unseen int64 // until when nobody was shown that it runs; no card is given for that time
}

// IsRunning: it has a due time that the present moves towards.
func (d Deadline) IsRunning() bool { return d.Runs() && d.Due != 0 }

// Colour is the card that is due, "" while none is.
func (d Deadline) Colour(now int64) string {
	switch look := d.Look(now); {
	case look == clock.Red && d.Red > d.Unseen:
		return records.Red
	case look == clock.Yellow && d.Yellow > d.Unseen:
		return records.Yellow
	}
	return ""
}

var clockKinds = map[domain.ClockKind]clock.Kind{
	domain.ClockStart: clock.Start, domain.ClockStop: clock.Stop, domain.ClockPause: clock.Pause, domain.ClockResume: clock.Resume,
	domain.ClockExtend: clock.Extend, domain.ClockChange: clock.Change, domain.ClockAdopt: clock.Adopt,
}

// ClockEvents gives the history of one clock in the clock package's words.
func ClockEvents(def *domain.Definition, r *domain.Record, id string) ([]clock.Event, error) {
	var out []clock.Event
	c, known := def.Clock(id)
	corrected := *r
	corrected.Clocks, _ = records.CorrectedClocks(def, r)
	corrected.Clocks = fromArrival(def, &corrected)
	for _, e := range records.WithDatedClocks(def, WithSourceClocks(def, WithKeptExtensions(&corrected))).Clocks {
		if e.Clock != id {
			continue
		}
		event := clock.Event{Kind: clockKinds[e.Kind], At: e.At, Since: e.Since, Until: e.Until, Profile: e.Profile, Urgency: e.Urgency}
		event.FromNow = known && c.HasRules() // Matters that ended under an earlier version of their kind keep their results.
		if !e.Child.IsZero() {
			event.Child = e.Child.String()
		}
		if e.Kind == domain.ClockExtend {
			limit, err := clock.ParseLimit(e.Limit)
			if err != nil {
				return nil, err
			}
			event.Limit = limit
		}
		out = append(out, event)
	}
	return out, nil
}

// The law says from which day some periods count, and earlier versions of the
// kinds counted them from another. The deadlines name the fields of that day, so
// matters of every version have the right end.

// Lawful gives the history of a clock as its deadline counts it. While nobody
// has entered the day it stands still from the start.
func Lawful(r *domain.Record, events []clock.Event, profiles map[string]clock.Profile) []clock.Event {
	out := make([]clock.Event, 0, len(events)+1)
	for _, e := range events {
		fields := profiles[e.Profile].Since
		if e.Child != "" || len(fields) == 0 || e.Kind != clock.Start && e.Kind != clock.Change {
			out = append(out, e)
			continue
		}
		e.Since = lastDay(r, fields)
		if out = append(out, e); e.Since == 0 {
			out = append(out, clock.Event{Kind: clock.Pause, At: e.At})
		}
	}
	return out
}

// lastDay is the beginning of the latest day that stands in any of the fields, 0
// where none does.
func lastDay(r *domain.Record, fields []string) (last int64) {
	for _, path := range records.PathsOf(r, fields) {
		if day, err := clock.ParseDay(r.Text(path)); err == nil {
			last = max(last, day.Start())
		}
	}
	return last
}

// fieldServed is the day on which a petitioner received the written answer that
// stands last; stepServe enters it.
const (
	FieldServed = "served_on"
	StepServe   = "serve"
)

// Unserved reports whether a matter has a written answer of which nobody knows
// when it was received.
func Unserved(def *domain.Definition, r *domain.Record) bool {
	step, ok := def.Step(StepServe)
	counts := r.ClockRunning("ask_review") || r.ClockRunning("ask_rereview")
	return ok && slices.Contains(step.From, r.State) && (!counts || !r.Has(FieldServed))
}
