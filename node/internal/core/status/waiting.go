package status

import (
	"slices"

	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/marks"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
)

// Runs: somebody may die or lose their tenant while nobody looks after it.
func Runs(def *domain.Definition, r *domain.Record) bool {
	return IsOpen(def, r) && (def.ID == records.KindIncident || records.IsEmergency(r))
}

// Held reports whether the box restricted a matter in its first write and the desk has not decided yet.
func Held(def *domain.Definition, r *domain.Record) bool {
	// A stored index lists held matters, so the source counts as it stands.
	return r.Text("source") != records.SourceSensor && AwaitsDesk(def, r)
}

// AwaitsDesk is Held, also for a matter whose source was corrected to a sensor.
func AwaitsDesk(def *domain.Definition, r *domain.Record) bool {
	if r = r.Bare(); !domain.Restricted(def, r) || !records.FromOutside(r) && !marks.Has(r.Steps, marks.Held) || !IsOpen(def, r) || r.Erased {
		return false
	}
	decided := slices.ContainsFunc(r.Steps[1:], func(e domain.Entry) bool {
		return slices.ContainsFunc(e.Changed, func(path string) bool {
			return (path == records.FieldRestricted || path == "class") && e.Was[path] != r.Open[path]
		})
	})
	if domain.Accuses(def, r) {
		return !decided && !r.Has(domain.FieldAccused)
	}
	return !decided && r.State == r.Steps[0].To
}

// UnansweredCards returns the cards that still demand an answer, oldest first. A result answers them too, and a lifted card needs none.
func UnansweredCards(def *domain.Definition, r *domain.Record) (cards []domain.Entry) {
	if !slices.ContainsFunc(r.Appended, records.DemandsAnswer) || !IsOpen(def, r) || r.Erased {
		return nil
	}
	result, ended := ResultOf(def, r)
	for _, e := range records.AllEntries(r) {
		switch {
		case records.DemandsAnswer(e):
			cards = append(cards, e)
		case marks.Of(e) == marks.CardAnswered, ended && e.Op == result.Step.Op:
			cards = nil
		case e.Effect == domain.LiftCard:
			cards = slices.DeleteFunc(cards, func(card domain.Entry) bool {
				return records.Text(card.Inputs["clock"]) == records.Text(e.Inputs["clock"]) &&
					records.Text(card.Inputs["colour"]) == records.Text(e.Inputs["colour"])
			})
		}
	}
	return cards
}
