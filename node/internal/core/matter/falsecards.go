package matter

import (
	"cmp"
	"context"
	"fmt"
	"slices"

	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/lookup"
	"github.com/fengqiao/fengqiao/node/internal/core/marks"
	"github.com/fengqiao/fengqiao/node/internal/core/policy"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/core/status"
	"github.com/fengqiao/fengqiao/node/internal/lib/clock"
)

// calendarScope has all cards judged again when the calendar changes or a seat moves.
// A release that reads deadlines differently raises its number.
func (b *Matters) calendarScope() (scope string, active bool, err error) {
	if _, quality := b.Ledger.Clock.Now(); b.Ledger.Organisation() == "" || records.Unsure(quality) {
		return "", false, nil
	}
	p := b.Ledger.Policy.Load()
	return fmt.Sprint("3/", p.Calendars.Edition, p.SeatsOf(b.Ledger.ID.Origin(), b.Ledger.Organisation())), true, nil
}

// liftFalseCards lifts the box's own cards that were never due, and ends their alarms.
func (b *Matters) liftFalseCards(ctx context.Context, r *domain.Record) error {
	p := b.Ledger.Policy.Load()
	def, known := p.Definition(r.Definition)
	if len(r.Cards) == 0 || !known {
		return nil
	}
	step, restates := records.StepOf(def, domain.Restate)
	// A step during an offer would conflict with its acceptance. The matter comes here again when the offer ends.
	if !restates || !b.Ledger.HoldsSeat(r.Custodian) || r.Erased || r.Refused || r.Merged() || r.Offer != nil {
		return nil
	}
	for _, card := range r.CardsInForce() {
		issues := r.IssuesOf(card)
		if card.Lifted || slices.ContainsFunc(issues, func(e domain.Entry) bool { return e.Actor.Role != domain.RoleBox }) {
			continue
		}
		wrong, err := b.isFalse(p, def, r, card)
		for i := 0; err == nil && wrong && i < len(issues); i++ {
			r, err = b.StepWith(ctx, b.Ledger.SystemCaller(r.Custodian), r.ID, step, "", Input{}, marks.CardNotDue.With(map[string]any{
				domain.InQuote: domain.OpText(issues[i].Op),
				domain.InClock: card.Clock, domain.InRound: card.Round, domain.InColour: card.Colour}))
		}
		if err != nil {
			return err
		}
	}
	for _, a := range falseAlarms(r) {
		if err := b.followAlarm(ctx, policy.Caller{}, a.ID(), def, r); err != nil {
			return err
		}
	}
	return nil
}

// isFalse reports whether a card has never been due, as the clock's history reads today. An extension does not make it so.
// A finished matter keeps such a card, and so does one that has lost the clock's history through an undo or a separation,
// unless the card came from a wrong calendar or from a box that wrongly took the matter for its own.
func (b *Matters) isFalse(p *policy.Policy, def *domain.Definition, r *domain.Record, card domain.Card) (bool, error) {
	profiles, err := b.Ledger.ProfilesOf(def)
	if err != nil {
		return false, err
	}
	events, err := policy.ClockEvents(def, r, card.Clock)
	if err != nil {
		return false, err
	}
	events = policy.Lawful(r, events, profiles)
	now, _ := b.Ledger.Clock.Now()
	everDue := func(calendar *clock.Calendar) bool {
		for n := 1; n <= len(events); n++ {
			until := cmp.Or(status.ClosedAt(def, r), now)
			if n < len(events) {
				until = events[n].At
			}
			d, ok := clock.Due(events[:n], calendar, profiles)
			if look := d.Look(until); ok && d.Round == card.Round && (look == clock.Red || string(look) == card.Colour) {
				return true
			}
		}
		return false
	}
	if _, corrected := records.CorrectedClocks(def, r); slices.Contains(corrected, card.Clock) { // A wrong date made it due.
		return !everDue(p.Calendar), nil
	}
	stale := slices.ContainsFunc(r.IssuesOf(card), func(e domain.Entry) bool { return lookup.IssuedWithoutCustody(p, r, domain.OpText(e.Op)) })
	rewound := slices.ContainsFunc(r.Steps, func(e domain.Entry) bool {
		return (e.Effect == domain.Undo || e.Effect == domain.UnmergeChild) && e.At >= r.IssuesOf(card)[0].At
	})
	return !everDue(p.Calendar) && (status.IsOpen(def, r) && !rewound || stale || everDue(p.Calendars.Strictest)), nil
}

// redAlarms returns the alarms of a clock's red card: one for each time that the box lifted it, and then the present one.
func redAlarms(r *domain.Record, clockID string, round int64) (lifted []Alarm, present Alarm) {
	present = Alarm{Reason: "red_card", Level: crewLevel(r), Record: r.ID, Clock: clockID, Round: round, Target: r.Holder, For: r.Custodian}
	for _, e := range r.Steps {
		if marks.Of(e) == marks.CardNotDue &&
			e.Inputs["clock"] == clockID && e.Inputs["round"] == round && e.Inputs["colour"] == records.Red {
			lifted = append(lifted, present)
			present.Clock = fmt.Sprint(clockID, "/", len(lifted)) // A cleared alarm cannot ring again, so the next has another ID.
		}
	}
	return lifted, present
}

// falseAlarms returns the alarms of all red cards that the box has lifted.
func falseAlarms(r *domain.Record) (all []Alarm) {
	for _, c := range r.Cards {
		if c.Colour == records.Red {
			lifted, _ := redAlarms(r, c.Clock, c.Round)
			all = append(all, lifted...)
		}
	}
	return all
}
