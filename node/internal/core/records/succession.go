package records

import (
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/marks"
)

// HandlersBefore returns the handlers whom an entry replaced by handing over, or nil for any other entry.
func HandlersBefore(e domain.Entry) []string {
	if _, is := marks.SuccessionOf(e); !is {
		return nil
	}
	before, _ := e.Was[domain.FieldAssigned].([]string)
	return before
}
