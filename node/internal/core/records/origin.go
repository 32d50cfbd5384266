package records

import (
	"slices"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/marks"
)

// Relations by which a new record names the one that it was made from.
const (
	RelationAddition   = "addition"    // something added from outside that is held apart from its matter
	RelationSameNumber = "same_number" // another caller's ticket under a known number
	RelationPublic     = "public"      // a notice about a matter
	RelationWarning    = "warning"     // a public warning about an event
	RelationCauses     = "causes"      // on an event: the response that it gave rise to
)

// ReasonRetention is the reason to erase a matter whose retention period is over.
const ReasonRetention = "retention"

// Origin returns the record that r was made from and the relation, which is "" if there is none.
func Origin(r *domain.Record) (envelope.RecordID, string) {
	if len(r.Links) == 0 || len(r.Steps) == 0 {
		return envelope.RecordID{}, ""
	}
	id, err := envelope.ParseRecordID(Text(r.Steps[0].Inputs["record"]))
	if err != nil {
		return envelope.RecordID{}, ""
	}
	return id, Text(r.Steps[0].Inputs["relation"])
}

// StepSignal is the step by which the box adds a note from a device, another system or another matter.
const StepSignal = "signal"

// StepName is the step that says who is accused and who may know.
const StepName = "name"

// PassedOn reports whether a record is an addition that was kept apart at first, and whose text its matter has now.
func PassedOn(r *domain.Record) bool {
	_, relation := Origin(r)
	return relation == RelationAddition &&
		(marks.Has(r.Steps, marks.HoldLifted) && r.Text(FieldRestricted) == "" || marks.Has(r.Appended, marks.Joined))
}

// KindWarning is the kind of the live event that says that a warning has changed. No record has it.
const KindWarning = "warning"

// SourceSensor is the source of the events that devices report.
const SourceSensor = "iot"

// FromOutside reports whether a person sent the matter through the portal or another system.
func FromOutside(r *domain.Record) bool {
	kind := r.Definition.ID
	return (kind == KindEvent || kind == KindPetition) && r.Import == "" && len(r.Steps) > 0 &&
		r.Author().Role == domain.RoleBox && !bySensor(r)
}

// IsReported reports whether somebody brought a matter: an event that no sensor sent, a petition, or an application for legal aid.
func IsReported(r *domain.Record) bool {
	kind := r.Definition.ID
	return len(r.Steps) > 0 && (kind == KindPetition || kind == KindLegalAid ||
		kind == KindEvent && (r.Author().Role != domain.RoleBox || !bySensor(r)))
}

// IsStory reports whether a field tells what happened.
func IsStory(path string) bool { return path == "content" || path == "facts" }

// bySensor reports whether a matter's source has always been a sensor. Correcting the source does not release a reporter.
func bySensor(r *domain.Record) bool {
	return r.Text("source") == SourceSensor && !slices.ContainsFunc(r.Steps[1:], func(e domain.Entry) bool {
		return slices.Contains(e.Changed, "source") && e.Was["source"] != SourceSensor
	})
}

// StandingSteps returns the steps of a record without those that were taken back. The caller must not change them,
// because they are usually the record's own.
func StandingSteps(r *domain.Record) []domain.Entry {
	undone := false
	for i := range r.Steps {
		undone = undone || r.Steps[i].Effect == domain.Undo
	}
	if !undone {
		return slices.Clip(r.Steps)
	}
	steps := make([]domain.Entry, 0, len(r.Steps))
	for _, e := range r.Steps {
		if e.Effect == domain.Undo && len(steps) > 0 {
			steps = steps[:len(steps)-1]
			continue
		}
		steps = append(steps, e)
	}
	return steps
}

// Responded reports whether somebody started a response to an event.
func Responded(r *domain.Record) bool {
	return slices.ContainsFunc(r.Appended, func(e domain.Entry) bool {
		return e.Effect == domain.LinkTo && e.Inputs["relation"] == RelationCauses && e.Inputs["step"] == stepActivate
	})
}

const stepActivate = "activate"

// ResponseLink returns the inputs of the link from an event to the response that was started for it.
func ResponseLink(response envelope.RecordID) map[string]any {
	return map[string]any{domain.InRecord: response.String(), domain.InRelation: RelationCauses, domain.InStep: stepActivate}
}

// LastChange returns the standing step that gave a field its value.
func LastChange(r *domain.Record, path string) (domain.Entry, bool) {
	for _, e := range slices.Backward(StandingSteps(r)) {
		if slices.Contains(e.Changed, path) {
			return e, true
		}
	}
	return domain.Entry{}, false
}

// FirstValue returns a sealed field as the record was created with it, or nil.
func FirstValue(r *domain.Record, path string) *envelope.SealedField {
	if !slices.Contains(r.Steps[0].Changed, path) {
		return nil
	}
	for _, e := range r.Steps[1:] {
		if slices.Contains(e.Changed, path) {
			return FullValue(e.WasSealed, path)
		}
	}
	return FullValue(r.Sealed, path)
}
