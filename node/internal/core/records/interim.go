package records

import (
	"slices"

	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/marks"
)

// Interim returns the interim answer of a matter that waits for its successor, or nil. A new deadline asks for a new one.
func Interim(r *domain.Record) *domain.Entry {
	if r.State != domain.StateConverted {
		return nil
	}
	successor, _ := Successor(r)
	for _, e := range slices.Backward(Ties(r, marks.Interim)) {
		if _, other := marks.TieOf(e); other == successor && RoundOf(*e) == r.Int("external_due") {
			return e
		}
	}
	return nil
}
