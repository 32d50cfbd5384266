package policy

import (
	"slices"
	"strings"

	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/core/status"
)

// WithSourceClocks returns the record with the clock history that counts for a matter from another office; r is not changed.
//   - The office's own clocks start when a ticket arrives, although the fold counts them from the time that the source names.
//     A ticket that was finished with a card from that reading keeps its result.
//   - The source's deadline stops when the answer left, which may be before the box noted that.
//   - One that had passed before the ticket arrived, as with a wrong year, is replaced from the start when it is changed.
//   - If it was stopped without an answer and runs again, it has never stopped.
func WithSourceClocks(def *domain.Definition, r *domain.Record) *domain.Record {
	ticket := records.IsTicket(r)
	if !ticket && !slices.ContainsFunc(r.Clocks, func(e domain.ClockEvent) bool { return e.Clock == records.ClockSource }) {
		return r
	}
	counted := *r
	counted.Clocks = nil
	last := -1 // the place of the source's last event
	for _, e := range r.Clocks {
		switch {
		case e.Clock != records.ClockSource:
			if ticket && e.Kind == domain.ClockStart && e.At == r.CreatedAt && !endedWithCard(def, r, e.Clock) {
				e.Since = 0
			}
			counted.Clocks = append(counted.Clocks, e)
			continue
		case e.Kind == domain.ClockChange && e.Child.IsZero() && last >= 0 && counted.Clocks[last].Kind == domain.ClockStart &&
			counted.Clocks[last].Until < r.CreatedAt:
			counted.Clocks[last].Until = e.Until
			continue
		case e.Kind == domain.ClockStop:
			if step, found := stepAt(r, records.StepSourceStops, e.At); found {
				e.At = records.Happened(step)
			}
		case e.Kind == domain.ClockStart && last >= 0 && counted.Clocks[last].Kind == domain.ClockStop:
			if _, found := stepAt(r, records.StepSourceResumes, e.At); found {
				counted.Clocks, e.Kind = slices.Delete(counted.Clocks, last, last+1), domain.ClockChange
			}
		}
		last, counted.Clocks = len(counted.Clocks), append(counted.Clocks, e)
	}
	return &counted
}

func endedWithCard(def *domain.Definition, r *domain.Record, clock string) bool {
	return !status.IsOpen(def, r) && !r.Merged() &&
		slices.ContainsFunc(r.CardsInForce(), func(c domain.Card) bool { return c.Clock == clock && !c.Lifted })
}

func stepAt(r *domain.Record, step string, at int64) (domain.Entry, bool) {
	i := slices.IndexFunc(r.Steps, func(e domain.Entry) bool { return e.Step == step && e.At == at })
	if i < 0 {
		return domain.Entry{}, false
	}
	return r.Steps[i], true
}

// MergedClocks returns the clock history that a parent takes from a matter that is merged into it.
// A clock that measures a stage, such as acceptance, counts only if the parent is at that stage: no step would stop it otherwise.
// A deadline from outside always counts, and so does a conditional clock that the parent never had.
func MergedClocks(def *domain.Definition, child, parent *domain.Record) []string {
	return slices.DeleteFunc(WithSourceClocks(def, child).BroughtClocks(def), func(line string) bool {
		id, _, _ := strings.Cut(line, "|")
		clock, _ := def.Clock(id)
		had := slices.ContainsFunc(parent.Clocks, func(e domain.ClockEvent) bool { return e.Clock == id })
		return !parent.ClockRunning(id) && (clock.When == nil || had && clock.Until == "")
	})
}

// WithKeptExtensions returns a petition whose statutory period keeps its extension when the petition is handled again; r is not changed.
// The fold begins a new round without it, although that round counts from the same day of acceptance.
func WithKeptExtensions(r *domain.Record) *domain.Record {
	extends := func(e domain.ClockEvent) bool { return e.Kind == domain.ClockExtend }
	if r.Definition.ID != records.KindPetition || !slices.ContainsFunc(r.Clocks, extends) {
		return r
	}
	kept := *r
	kept.Clocks = nil
	var since int64
	var granted []domain.ClockEvent
	for _, e := range r.Clocks {
		kept.Clocks = append(kept.Clocks, e)
		switch {
		case e.Clock != records.ClockHandle || !e.Child.IsZero():
		case extends(e):
			granted = append(granted, e)
		case e.Kind == domain.ClockChange && e.Since != 0: // The day was corrected.
			since = e.Since
		case e.Kind == domain.ClockStart && (e.Since != since || since == 0):
			since, granted = e.Since, nil
		case e.Kind == domain.ClockStart:
			for _, extension := range granted {
				extension.At = e.At
				kept.Clocks = append(kept.Clocks, extension)
			}
		}
	}
	return &kept
}

// fromArrival returns the clock history in which a unit that hands a matter on cannot start the next clock at an earlier time.
// The time that it gave stays in the matter's history.
func fromArrival(def *domain.Definition, r *domain.Record) []domain.ClockEvent {
	clocks := r.Clocks
	for _, e := range r.Steps {
		told := records.Happened(e)
		if told == e.At || e.Effect != domain.Move || !IsUnitRole(e.Actor.Role) || r.Definition.ID == records.KindMediation {
			continue
		}
		if step, known := def.Step(e.Step); !known || step.Holder == domain.HolderKeep && status.PhaseOf(def, e.To) == domain.PhaseWorking {
			continue
		}
		clocks = slices.Clone(clocks)
		for i, c := range clocks {
			if c.Kind == domain.ClockStart && c.At == e.At && c.Since == told {
				clocks[i].Since = 0
			}
		}
	}
	return clocks
}

// MayExtend reports whether the caller may grant more time on a clock. Only the head of the organ extends a petition's
// statutory period (信访工作条例, article 34).
func MayExtend(c Caller, def *domain.Definition, clock string) bool {
	return def.ID != records.KindPetition || clock != records.ClockHandle || HasRole(c.Grants, domain.RoleLeader)
}
