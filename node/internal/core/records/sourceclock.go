package records

import (
	"slices"

	"github.com/fengqiao/fengqiao/node/domain"
)

// The deadline that another office has set for its answer, and the box's steps that stop it and let it run again.
const (
	ClockSource       = "outer"
	FieldSourceDue    = "external_due"
	StepSourceStops   = "outer_answered"
	StepSourceResumes = "outer_resumed"
)

// IsTicket reports whether another system brought the matter under a number of its own.
func IsTicket(r *domain.Record) bool {
	return FromOutside(r) && r.Steps[0].Step == StepTakeIn && slices.Contains(r.Steps[0].Changed, "external_number")
}
