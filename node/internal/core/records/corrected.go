package records

import (
	"slices"

	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/marks"
)

// A corrected date counts as if it had been entered rightly at first. The fold changes only a clock that runs, and only from the
// correction on, so readers apply the rest. That holds at every rules level, and for the corrections of every release.

// corrects reports whether a person put a value right with an entry. A step of the work that enters it anew is no correction.
func corrects(e *domain.Entry, path string) bool {
	return mayCorrect(*e) && slices.Contains(e.Changed, path)
}

func mayCorrect(e domain.Entry) bool {
	return (e.Effect == domain.Amend || e.Effect == domain.Restate) && len(e.Changed) > 0 && marks.OfAny(e) == ""
}

// CorrectedAsOf is AsOf without the steps that were undone, and with the later corrections of the open values of that time.
func CorrectedAsOf(r *domain.Record, at int64) *domain.Record {
	standing := *r
	standing.Steps = StandingSteps(r)
	then, enteredAnew := AsOf(&standing, at), map[string]bool{}
	for i := len(then.Steps); i < len(standing.Steps); i++ {
		e := &standing.Steps[i]
		for _, path := range e.Changed {
			if enteredAnew[path] = enteredAnew[path] || !mayCorrect(*e); enteredAnew[path] {
				continue
			}
			if then.Open[path] = OpenAfter(r, standing.Steps, i, path); then.Open[path] == nil {
				delete(then.Open, path)
			}
		}
	}
	return then
}

// CorrectedAfter is OpenAfter with the later corrections of that value. It also returns when the last of them changed it, or 0.
// The value must be a date or a time.
func CorrectedAfter(r *domain.Record, standing []domain.Entry, step int, path string) (value any, at int64) {
	value = OpenAfter(r, standing, step, path)
	for i := step + 1; i < len(standing); i++ {
		if e := &standing[i]; corrects(e, path) {
			if right := OpenAfter(r, standing, i, path); right != value {
				value, at = right, e.At
			}
		} else if slices.Contains(e.Changed, path) {
			break
		}
	}
	return value, at
}

// CorrectedClocks returns the events of a record's clocks with the corrected dates in place of the wrong ones,
// and the clocks in which that changed anything.
func CorrectedClocks(def *domain.Definition, r *domain.Record) (events []domain.ClockEvent, changed []string) {
	events = r.Clocks
	if !slices.ContainsFunc(r.Steps, mayCorrect) { // Every list computes deadlines, and few matters have a correction.
		return events, nil
	}
	standing := StandingSteps(r)
	for i := range standing {
		fix := &standing[i]
		if !mayCorrect(*fix) {
			continue
		}
		for n, e := range events {
			c, known := def.Clock(e.Clock)
			if !known || e.At > fix.At || !e.Child.IsZero() || e.Kind != domain.ClockStart && e.Kind != domain.ClockChange {
				continue
			}
			if was, _ := domain.Instant(fix.Was[c.Since]); corrects(fix, c.Since) && (e.Since == was || e.Since == 0 && was >= e.At) {
				if e.Since, _ = domain.Instant(OpenAfter(r, standing, i, c.Since)); e.Since >= fix.At {
					e.Since = 0 // As in the fold, it then counts from its step.
				}
			}
			// An end that is changed because more is known was not wrong before.
			if _, was := domain.Instant(fix.Was[c.Until]); corrects(fix, c.Until) && e.Until == was && fix.Inputs["reason"] != "supplement" {
				_, e.Until = domain.Instant(OpenAfter(r, standing, i, c.Until))
			}
			if e != events[n] {
				if changed == nil {
					events = slices.Clone(events)
				}
				events[n], changed = e, append(changed, e.Clock)
			}
		}
	}
	return events, changed
}
