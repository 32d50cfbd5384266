package simulation

import (
	"encoding/json"
	"slices"
	"strconv"
	"strings"
	"testing"

	"github.com/fengqiao/fengqiao/node/api"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/policy"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/lib/clock"
)

// correctCalendar plays "calendar off 5": the county enters that the last five days of this year, today included, were off.
func (f *form) correctCalendar() bool {
	n, err := strconv.Atoi(f.matter)
	f.w.check(err)
	county, year, today := f.w.box("C"), f.w.now().Year(), clock.DayOf(f.w.now().UnixMilli())
	list := county.Features.Calendar.CalendarYears()
	off := map[string]bool{}
	for _, line := range first(slices.Concat(list.Items, list.Assumed), func(y api.CalendarYear) bool { return y.Year == year }).Days {
		off[line[:10]] = strings.Fields(line)[1] == "off"
	}
	for back := range min(n, f.w.now().YearDay()) {
		off[(today - clock.Day(back)).String()] = true
	}
	var days []object
	for date, isOff := range off {
		days = append(days, object{"date": date, "isOffDay": isOff})
	}
	if len(days) > 120 { // A year takes no more.
		return false
	}
	file, err := json.Marshal(object{"year": year, "days": days})
	f.w.check(err)
	county.person(domain.RoleSystemAdmin).must("POST", "/calendar", file, nil)
	return true
}

// cardsAreDue is the rule that no card of the box stands without being due.
// It leaves out clocks that people have moved, since their cards rightly stay.
func (w *world) cardsAreDue(m *matter) {
	r := m.record()
	moved := func(e domain.Entry) bool { return oneOf(e.Effect, domain.Undo, domain.UnmergeChild, domain.Amend) }
	if len(r.Cards) == 0 || r.Erased || r.Merged() || r.Offer != nil || slices.ContainsFunc(r.Steps, moved) {
		return
	}
	b := w.box(r.Custodian)
	def, _ := b.Ledger.Policy.Load().Definition(r.Definition)
	deadlines, err := b.Ledger.Deadlines(b.Ledger.Policy.Load(), def, r)
	w.check(err)
	for _, card := range r.CardsInForce() {
		d := first(deadlines, func(d policy.Deadline) bool { return d.Clock == card.Clock && d.Round == card.Round })
		if card.Lifted || d.Due == 0 ||
			slices.ContainsFunc(r.IssuesOf(card), func(e domain.Entry) bool { return !e.Actor.User.IsZero() }) ||
			slices.ContainsFunc(r.Clocks, func(e domain.ClockEvent) bool {
				return e.Clock == card.Clock && !oneOf(e.Kind, domain.ClockStart, domain.ClockStop)
			}) {
			continue
		}
		from := map[string]int64{records.Yellow: d.Yellow, records.Red: d.Red}[card.Colour]
		if from > w.now().UnixMilli() || d.Stopped != 0 && from > d.Stopped {
			w.fail("13 a card stands that is not due", "%s has a %s card on %s", m.name, card.Colour, card.Clock)
		}
	}
}

func TestACalendarArrivesAfterACut(t *testing.T) {
	t.Parallel()
	o := run(t, "calendar", noRoutes, func(w *world) {
		for _, part := range []struct{ moves, card string }{
			{"a.grid event.report m1 urgency=low; line cut A; time pass 96h; calendar off 4", records.Red},
			{"line heal all", ""},
			{"time pass 192h", records.Red},
		} {
			for _, mv := range parse(t, part.moves) {
				w.play(mv)
			}
			if got := w.person("a.duty").open(w.matter("m1")).Card; got != part.card {
				t.Errorf("after %s the card is %q", part.moves, got)
			}
		}
	})
	if len(o.failures) > 0 || len(o.skipped) > 0 {
		t.Errorf("failures: %v; moves that were not possible: %v", o.failures, o.skipped)
	}
}
