package status

import (
	"slices"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
)

// Loader reads a record. Follow and Lead stop before one for which it returns nil and no error.
type Loader func(envelope.RecordID) (*domain.Record, error)

// MergedInto returns the matter into which r was merged.
func MergedInto(r *domain.Record) (id envelope.RecordID, found bool) { return r.Parent, r.Merged() }

// Replacement returns the matter into which r was merged or converted.
func Replacement(r *domain.Record) (id envelope.RecordID, found bool) {
	if r.Merged() {
		return r.Parent, true
	}
	return records.Successor(r)
}

// Follow returns r and the matters that took its place, one after the other. Merges at two boxes can form a circle, so it ends
// before a matter comes again. After an error it returns those that it has read.
func Follow(r *domain.Record, next func(*domain.Record) (envelope.RecordID, bool), load Loader) ([]*domain.Record, error) {
	chain := []*domain.Record{r}
	for {
		id, goesOn := next(r)
		if !goesOn || slices.ContainsFunc(chain, func(seen *domain.Record) bool { return seen.ID == id }) {
			return chain, nil
		}
		var err error
		if r, err = load(id); err != nil || r == nil {
			return chain, err
		}
		chain = append(chain, r)
	}
}

// Lead returns the matter that is worked on in the place of a merged one, or else r itself.
func Lead(r *domain.Record, load Loader) (*domain.Record, error) {
	chain, err := Follow(r, MergedInto, load)
	return chain[len(chain)-1], err
}

// WorkedOn is Lead, and also follows conversions into matters of another kind.
func WorkedOn(r *domain.Record, load Loader) (*domain.Record, error) {
	chain, err := Follow(r, Replacement, load)
	return chain[len(chain)-1], err
}
