package records

import (
	"strings"
	"time"

	"github.com/fengqiao/fengqiao/node/domain"
)

// StartOf is when the other system had taken a matter down, as its import says.
func StartOf(r *domain.Record) int64 {
	if len(r.Steps) == 0 {
		return 0
	}
	at, _ := r.Steps[0].Inputs[strings.TrimPrefix(domain.InStart, "_")].(int64)
	return at
}

// LastDate returns the latest date that the register of an imported matter gives for the work on it, or 0.
func LastDate(r *domain.Record) int64 {
	last := max(StartOf(r), r.Int("occurred_at"), r.Int("inspected_at"))
	for _, field := range []string{"occurred_on", "accepted_on", "mediated_on", "agreed_on", "replied_on"} {
		if day, err := time.ParseInLocation(time.DateOnly, r.Text(field), Local); err == nil {
			last = max(last, day.UnixMilli())
		}
	}
	return last
}
