package tally

import (
	"cmp"
	"errors"
	"slices"
	"strings"

	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/agreements"
	"github.com/fengqiao/fengqiao/node/internal/core/figure"
	"github.com/fengqiao/fengqiao/node/internal/core/ledger"
	"github.com/fengqiao/fengqiao/node/internal/core/marks"
	"github.com/fengqiao/fengqiao/node/internal/core/matter"
	"github.com/fengqiao/fengqiao/node/internal/core/policy"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/core/status"
	"github.com/fengqiao/fengqiao/node/internal/lib/clock"
	"github.com/fengqiao/fengqiao/node/internal/lib/errs"
	"github.com/fengqiao/fengqiao/node/internal/lib/report"
)

// Facts are what a record adds to the figures. An accusation adds nothing: the accused
// reads them too.
func (t *Tally) Facts(c *figure.Catalogue, r *domain.Record) (figure.Facts, error) {
	p := t.box.Ledger.Policy.Load()
	def, known := p.Definition(r.Definition)
	if !known || !policy.IsMatter(def) || def.Family == domain.FamilyNotice || domain.Accuses(def, r) {
		return figure.Facts{}, nil
	}
	if counts, err := t.box.Ledger.InEffect(r); err != nil || !counts {
		return figure.Facts{}, err
	}
	m := figure.Matter{Record: agreements.InForce(def, r), Def: def, Rules: p, CameUp: ledger.CameUp(r),
		Above: policy.ParentAt(p, r.Reporter, r.CreatedAt)}
	for i := range def.Clocks {
		if err := t.addRounds(p, &m, &def.Clocks[i]); err != nil {
			return figure.Facts{}, err
		}
	}
	topics, err := t.box.Lookup.TopicsOf(def, r)
	if err != nil {
		return figure.Facts{}, err
	}
	m.Topic = topics.Public
	if m.Shared, err = t.sharedResults(p, r); err != nil {
		return figure.Facts{}, err
	}
	m.Cases, err = t.Cases(r)
	return c.Facts(m), err
}

// sharedResults returns the results that the reporter of a merged matter has rated. They are older than the rating,
// so no later step on the other matter changes the marks.
func (t *Tally) sharedResults(p *policy.Policy, r *domain.Record) ([]status.Result, error) {
	if !r.Merged() || !marks.Has(r.Appended, marks.Rated) {
		return nil, nil
	}
	r, err := status.Lead(r, t.box.Ledger.Record)
	if errors.Is(err, errs.ErrNotFound) {
		return nil, nil
	} else if err != nil {
		return nil, err
	}
	def, known := p.Definition(r.Definition)
	if !known || domain.Accuses(def, r) {
		return nil, nil
	}
	results, _ := status.Results(def, r)
	return results, nil
}

// addRounds follows a clock through every time that it ran.
func (t *Tally) addRounds(p *policy.Policy, m *figure.Matter, c *domain.Clock) error {
	events, err := policy.ClockEvents(m.Def, m.Record, c.ID)
	if err != nil || len(events) == 0 {
		return err
	}
	profiles, err := t.box.Ledger.ProfilesOf(m.Def)
	if err != nil {
		return err
	}
	if m.ClockRunning(c.ID) {
		events = policy.Lawful(m.Record, events, profiles)
	}
	taken := takenAt(m.Record, events)
	for n := 1; n <= len(events); n++ {
		next := clock.Event{Kind: clock.Start, At: status.ClosedAt(m.Def, m.Record)}
		if n < len(events) {
			next = taken[n]
		} else if slices.Contains(c.Continues, m.State) { // It may outlast the matter.
			next.At = 0
		}
		if !splitsRound(next) {
			continue
		}
		d, ok := clock.Due(events[:n], p.Calendar, profiles)
		ended := cmp.Or(d.Stopped, next.At)
		if !ok || d.Due == 0 || ended == 0 && !d.Runs() && d.PausedSince <= d.Due {
			continue
		}
		if ended == 0 && d.Runs() && status.IsOpen(m.Def, m.Record) {
			m.Due = min(cmp.Or(m.Due, d.Due), d.Due)
		}
		// An extension or a merge meets no deadline, and does not undo one that was missed.
		merges := ended == next.At && (next.Kind == clock.Adopt || n == len(events) && m.Merged())
		if (merges || next.Kind == clock.Extend) && ended <= d.Due || countedBefore(taken[:n], d) {
			continue
		}
		m.Rounds = append(m.Rounds, figure.Round{Clock: c.ID, Cards: c.Cards, Started: d.Started, Due: d.Due, Ended: ended})
	}
	return nil
}

// takenAt dates the events that a merged matter brought by the merge. They are stored with their own, earlier times.
func takenAt(r *domain.Record, events []clock.Event) []clock.Event {
	taken := slices.Clone(events)
	for _, step := range r.Steps {
		for i := range taken {
			if step.Effect == domain.MergeFrom && step.Inputs["record"] == taken[i].Child {
				taken[i].At = step.At
			}
		}
	}
	return taken
}

// splitsRound reports whether the deadline that stands before an event is judged by itself.
func splitsRound(e clock.Event) bool {
	return e.Kind == clock.Start || e.Kind == clock.Extend && e.Child == "" || e.Kind == clock.Adopt
}

// countedBefore reports whether a deadline had passed at the last extension or merge. It counted then, or with the merged matter.
func countedBefore(events []clock.Event, d clock.Deadline) bool {
	for _, e := range slices.Backward(events) {
		if splitsRound(e) {
			return e.Kind != clock.Start && d.Due < e.At
		}
	}
	return false
}

// Cases returns what a record says to the monthly table, round by round. It is empty unless it is a mediation that was accepted.
func (t *Tally) Cases(r *domain.Record) ([]report.Case, error) {
	p := t.box.Ledger.Policy.Load()
	def, known := p.Definition(r.Definition)
	if !known || def.ID != records.KindMediation || status.Void(r) {
		return nil, nil
	}
	events, err := policy.ClockEvents(def, r, "mediate")
	if err != nil {
		return nil, err
	}
	profiles, err := t.box.Ledger.ProfilesOf(def)
	if err != nil {
		return nil, err
	}
	var former []report.FormerDue
	for n := 1; n < len(events); n++ {
		if events[n].At >= report.MonthOf(events[n-1].At).To() {
			then, _ := clock.Due(events[:n], p.Calendar, profiles)
			former = append(former, report.FormerDue{Until: events[n].At, Due: then.Due})
		}
	}
	now, _ := clock.Due(events, p.Calendar, profiles)
	cases := agreements.Rounds(def, r)
	for i := range cases {
		c := &cases[i]
		c.Due, c.FormerDues, c.Statistics = now.Due, former, t.StatisticsOf(c)
	}
	return cases, nil
}

// StatisticsOf is the ministry's type of a case. Where people chose none the
// box has filed it; a stored case may be filed as other because it was entered by the first
// level of its type, or as the rest of one, so these are filed again.
func (t *Tally) StatisticsOf(c *report.Case) string {
	const other = "99"
	filed := len(c.Type) == 2 || strings.HasSuffix(c.Type, other) || strings.HasPrefix(c.Type, "10")
	if m, ok := t.box.Ledger.Kinds.Embedded.Mapping(matter.MappingMOJ); ok && (c.Statistics == "" || c.Statistics == other && filed) {
		return m.Map(c.Type)
	}
	return c.Statistics
}
