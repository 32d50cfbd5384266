package status

import (
	"slices"

	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
)

// ending returns the last step that changed a matter's state, without those that only close or file it.
func ending(r *domain.Record) domain.Entry {
	for _, e := range slices.Backward(records.StandingSteps(r)) {
		if e.To != "" && e.To != e.From && e.To != "closed" && e.To != "archived" {
			return e
		}
	}
	return domain.Entry{}
}

// SaysMistake reports whether a step ended its matter as a mistake. A kind without a step for that has it as a reason to withdraw.
func SaysMistake(e domain.Entry) bool {
	return e.To == records.StateCancelled || e.To == "withdrawn" && e.Inputs["reason"] == records.ReasonMistake
}

// WasMediated reports whether a meeting or an agreement of a case is on record. Such a case is no mistake, whatever its ending says.
func WasMediated(r *domain.Record) bool { return r.Has("agreed_on") || len(r.Items("sessions")) > 0 }

// Mistaken reports whether a case, a petition or an application for legal aid should never have been opened. It counts nowhere.
func Mistaken(r *domain.Record) bool {
	if r.Definition.ID != records.KindMediation && r.Definition.ID != "legal_aid" {
		return r.Definition.ID == records.KindPetition && ending(r).To == records.StateCancelled
	}
	source, _ := records.Origin(r)
	return r.Merged() && r.Parent == source || SaysMistake(ending(r)) && !WasMediated(r)
}

// Returned returns the step that gave a matter back to whoever referred it. Its note is written for them.
func Returned(r *domain.Record) (domain.Entry, bool) {
	if r.Definition.ID != records.KindMediation && !Mistaken(r) {
		return domain.Entry{}, false
	}
	e := ending(r)
	return e, e.To == records.StateSentBack || e.To == "rejected" || SaysMistake(e) && !WasMediated(r)
}

// Void reports whether a matter is a mistake or was sent back, so that it is no case for reports and archives.
func Void(r *domain.Record) bool {
	return r.Definition.ID == records.KindMediation && r.State == records.StateSentBack || Mistaken(r)
}
