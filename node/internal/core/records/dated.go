package records

import (
	"slices"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/domain"
)

// Steps keep the time that the clock showed, also a wrong one. When the clock is right again the box takes
// the step renumber for the reason late. Where that quotes a step, the steps before it that were taken
// under an unsure clock count as taken at its time.

// ReasonLate is why a matter is numbered after the clock was set.
const ReasonLate = "late" // on disk

// Unsure reports whether a clock of that quality is not believed.
func Unsure(q envelope.TimeQuality) bool {
	return q == envelope.TimeUnknown || q == envelope.TimeSuspect
}

func dates(e domain.Entry) bool {
	return e.Effect == domain.Renumber && e.Inputs["reason"] == ReasonLate && e.Inputs["quote"] != nil
}

// Undated is the place in a record's steps from which none has been dated.
func Undated(r *domain.Record) int {
	for i, e := range slices.Backward(r.Steps) {
		if dates(e) {
			return i + 1
		}
	}
	return 0
}

// EarliestTime is one that every honest clock has passed, in Unix ms: 2026-01-01.
const EarliestTime = 1_767_225_600_000

// dead: the step was taken under a clock that was never set.
func dead(e domain.Entry) bool { return e.Time == envelope.TimeUnknown && e.At < EarliestTime }

// Dated is when a time of a record counts, such as CreatedAt or ClosedAt: the time itself, unless a wrong
// clock gave it and the box has dated it since. Any step under a sure clock dates those of a dead one.
func Dated(r *domain.Record, at int64) int64 {
	var unsure, wrong bool
	for _, e := range r.Steps {
		if unsure && dates(e) || wrong && !Unsure(e.Time) {
			return e.At
		}
		if e.At == at {
			unsure, wrong = unsure || Unsure(e.Time), wrong || dead(e)
		}
	}
	return at
}

// WithDatedClocks is the record as its deadlines count it; r is not changed. A deadline with cards that
// began under a dead clock stands still until it is dated. The box cannot do that for a matter whose
// number is not due yet, so there it takes a person's next step.
func WithDatedClocks(def *domain.Definition, r *domain.Record) *domain.Record {
	if !slices.ContainsFunc(r.Steps, func(e domain.Entry) bool { return dates(e) || dead(e) }) {
		return r
	}
	dated := *r
	dated.Clocks = nil
	for _, e := range r.Clocks {
		at := Dated(r, e.At)
		if at > e.At || at < e.At && e.Since >= at { // it was judged by the wrong clock
			e.Since = 0
		}
		e.At = at
		dated.Clocks = append(dated.Clocks, e)
		c, known := def.Clock(e.Clock)
		waits := slices.ContainsFunc(r.Steps, func(step domain.Entry) bool { return step.At == at && dead(step) })
		if waits && known && c.Cards && e.Kind == domain.ClockStart && r.ClockRunning(e.Clock) {
			dated.Clocks = append(dated.Clocks, domain.ClockEvent{Clock: e.Clock, Kind: domain.ClockPause, At: at})
		}
	}
	return &dated
}
