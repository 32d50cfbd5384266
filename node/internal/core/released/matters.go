package released

import (
	"github.com/fengqiao/fengqiao/node/domain"
)

// Withheld reports whether a matter's words stay in the box, whatever was confirmed before it was restricted or erased.
// def is nil for a kind that this box does not know.
func Withheld(def *domain.Definition, r *domain.Record) bool {
	return def == nil || r.Erased || domain.Restricted(def, r)
}
