package status

import (
	"cmp"
	"slices"

	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/marks"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
)

// ClosedAt is when the record last came into a closed state, 0 while open or when an import brought it closed.
func ClosedAt(def *domain.Definition, r *domain.Record) int64 {
	if !PhaseOf(def, r.State).Final() {
		return 0
	}
	for _, e := range slices.Backward(r.Steps) {
		switch from := PhaseOf(def, e.From); {
		case from == "" && r.Import != "":
			return 0
		case !from.Final():
			return e.At
		}
	}
	return 0
}

// Closings returns the times at which a matter counts as closed, oldest first. A closing stays in its month if the matter
// is reopened after that month. A matter that was imported as closed counts on the last date that its register gives.
func Closings(def *domain.Definition, r *domain.Record) (all []int64) {
	if ImportedClosed(def, r) {
		return slices.DeleteFunc([]int64{records.LastDate(r)}, func(at int64) bool { return at == 0 })
	}
	month := func(at int64) string { return records.DayOf(at)[:len("200601")] }
	closed := int64(0)
	for _, e := range records.StandingSteps(r) {
		switch {
		case e.To == "", PhaseOf(def, e.From).Final() == PhaseOf(def, e.To).Final(), e.Effect == domain.MergeInto, e.From == "" && r.Import != "":
		case PhaseOf(def, e.To).Final():
			closed = e.At
		default:
			if closed > 0 && month(closed) < month(e.At) && e.Step != stepUnsettle {
				all = append(all, closed)
			}
			closed = 0
		}
	}
	if closed > 0 {
		all = append(all, closed)
	}
	return all
}

// stepUnsettle takes back a closing that was a mistake.
const stepUnsettle = "unsettle"

// ImportedClosed reports whether a matter had ended before an import brought it. No field holds the day on which it did.
func ImportedClosed(def *domain.Definition, r *domain.Record) bool {
	return r.Import != "" && PhaseOf(def, r.State).Final() && ClosedAt(def, r) == 0
}

// Wishes lists what was said about erasing a record since it was open the last
// time, but for what somebody stopped, in order of time.
func Wishes(def *domain.Definition, r *domain.Record) []domain.Entry {
	if r.Erased || IsOpen(def, r) {
		return nil
	}
	since, stopped := ClosedAt(def, r), map[any]bool{}
	said := slices.DeleteFunc(
		slices.Concat(r.Appended, r.Steps),
		func(e domain.Entry) bool { return marks.SaysOfErasing(&e) == "" || e.At < since },
	)
	for i := range said {
		if marks.SaysOfErasing(&said[i]) == marks.ErasingStopped {
			stopped[said[i].Inputs["offer"]] = true
		}
	}
	said = slices.DeleteFunc(said, func(e domain.Entry) bool {
		return marks.SaysOfErasing(&e) == marks.ErasingStopped || stopped[domain.OpText(e.Op)] || stopped[e.Inputs["offer"]]
	})
	slices.SortStableFunc(said, func(a, b domain.Entry) int { return cmp.Compare(a.At, b.At) })
	return said
}
