package records

import (
	"slices"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/domain"
)

// Relations by which a new record names the one that it was made from.
const (
	RelationAddition   = "addition"    // something added from outside that is held apart from its matter
	RelationSameNumber = "same_number" // another caller's ticket under a known number
	RelationPublic     = "public"      // a notice about a matter
	RelationWarning    = "warning"     // a public warning about an event
	RelationCauses     = "causes"      // on an event: the response that it gave rise to
)

// Marks say what a note or a restatement stands for. They are codes of the table step_mark,
// and travel as an input that every release folds, so they need no new rules level.
const (
	MarkHeld          = "held" // the box restricted what a member of staff entered, because it reads as an accusation
	MarkHoldLifted    = "hold_lifted"
	MarkReporter      = "reporter" // a note that identifies the reporter
	MarkReleased      = "reporter_released"
	MarkFilesGiven    = "files_given" // the desk lets units open the attachments that came with a withheld report
	MarkWording       = "wording"     // the desk's note that units read in place of a withheld report
	MarkRemark        = "remark"      // on a successor: what was said to its handlers with the conversion
	MarkLevelRose     = "level_rose"  // a note that asks the box which has the matter to raise its level
	MarkLevelFollowed = "level_followed"
	MarkFactsCarried  = "facts_carried"
	MarkEvacuated     = "evacuated" // on a response: its number of evacuated people was counted from the lists
	MarkCalledAgain   = "called_again"
	MarkRated         = "rated"            // a note that asks the box which has the matter to enter a citizen's rating
	MarkJoined        = "joined"           // on an addition that came before its matter: that matter has it now
	MarkOverruled     = "review_overruled" // the county's own review replaced the one that the township recorded
	MarkDigestRead    = "digest_released"  // somebody read the digest of a case and released it to the county
	MarkWarningState  = "warning_state"    // a note with the words of a warning, after they changed
	MarkWarningBefore = "warning_before"   // a note with the words that an event had before the first change
	MarkUrgencyMerged = "urgency_merged"   // the matter took the urgency of one that was merged into it
	MarkNotable       = "notable_opinion"  // what a notable answered through their link
	MarkRecounted     = "recounted"        // the box corrected a flag that rested on a hidden matter; no history shows it
	MarkOnWall        = "on_wall"
	MarkOffWall       = "off_wall"
	MarkKept          = "retention_kept" // the matter was struck from this year's proposal to erase
)

// ReasonRetention is the reason to erase a matter whose retention period is over.
const ReasonRetention = "retention"

// MarkOf returns the mark of an entry, or "" if it has none.
func MarkOf(e domain.Entry) string {
	if e.Effect != domain.Note && e.Effect != domain.Restate {
		return ""
	}
	return Text(e.Inputs["relation"])
}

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

// HasMark reports whether one of some entries bears a mark.
func HasMark(entries []domain.Entry, mark string) bool {
	return slices.ContainsFunc(entries, func(e domain.Entry) bool { return MarkOf(e) == mark })
}

// PassedOn reports whether a record is an addition that was kept apart at first, and whose text its matter has now.
func PassedOn(r *domain.Record) bool {
	_, relation := Origin(r)
	return relation == RelationAddition &&
		(HasMark(r.Steps, MarkHoldLifted) && r.Text(FieldRestricted) == "" || HasMark(r.Appended, MarkJoined))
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

// HasOutsideReporter reports whether a matter came from outside, or was converted from one that did.
func HasOutsideReporter(r *domain.Record) bool {
	return FromOutside(r) || domain.ProtectionOf(r).Source != nil
}

// IsStory reports whether a field tells what happened.
func IsStory(path string) bool { return path == "content" || path == "facts" }

// bySensor reports whether a matter's source has always been a sensor. Correcting the source does not release a reporter.
func bySensor(r *domain.Record) bool {
	return r.Text("source") == SourceSensor && !slices.ContainsFunc(r.Steps[1:], func(e domain.Entry) bool {
		return slices.Contains(e.Changed, "source") && e.Was["source"] != SourceSensor
	})
}

// Held reports whether the box restricted a matter in its first write and the desk has not decided yet.
func Held(def *domain.Definition, r *domain.Record) bool {
	// A stored index lists held matters, so the source counts as it stands.
	return r.Text("source") != SourceSensor && AwaitsDesk(def, r)
}

// AwaitsDesk is Held, also for a matter whose source was corrected to a sensor.
func AwaitsDesk(def *domain.Definition, r *domain.Record) bool {
	if r = r.Bare(); !domain.Restricted(def, r) || !FromOutside(r) && !HasMark(r.Steps, MarkHeld) || !IsOpen(def, r) || r.Erased {
		return false
	}
	decided := slices.ContainsFunc(r.Steps[1:], func(e domain.Entry) bool {
		return slices.ContainsFunc(e.Changed, func(path string) bool {
			return (path == FieldRestricted || path == "class") && e.Was[path] != r.Open[path]
		})
	})
	if domain.Accuses(def, r) {
		return !decided && !r.Has(domain.FieldAccused)
	}
	return !decided && r.State == r.Steps[0].To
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
