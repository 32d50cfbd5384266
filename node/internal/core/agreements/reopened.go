package agreements

import (
	"slices"

	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
)

// No step leads back from the state "performed". A case whose debt opens again stays in it, and loses its day of performance.

// Reopened reports whether a case was performed, and has lost that since.
func Reopened(r *domain.Record) bool {
	return !r.Has("performed_on") &&
		slices.ContainsFunc(records.StandingSteps(r), func(e domain.Entry) bool { return e.To == "performed" })
}
