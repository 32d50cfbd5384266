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

// LaterMarks has the titles of the marks that are not in step_mark, because a released rules level freezes its tables.
var LaterMarks = map[string]domain.Text{
	MarkHeld:          {ZH: "像是举报，先按保密处理", EN: "Held, because it reads as an accusation"},
	MarkCardAnswered:  {ZH: "答复督办", EN: "Answer the card"},
	MarkOverruled:     {ZH: "改按上级的意见记载", EN: "Replaced by the county's decision"},
	MarkWarningState:  {ZH: "预警有变化", EN: "The warning changed"},
	MarkWarningBefore: {ZH: "此前的预警内容", EN: "The warning until now"},
	MarkUrgencyMerged: {ZH: "随并入的事项提高紧急程度", EN: "Urgency raised by a merged matter"},
	MarkNotable:       {ZH: "乡贤意见", EN: "Opinion of a notable"},
	MarkDigestRead:    {ZH: "审阅并共享摘要", EN: "Digest read and released"},

	MarkWording:    {ZH: "值班室转述", EN: "The desk's wording"},
	MarkFilesGiven: {ZH: "提供附件", EN: "Give the attachments"},
	MarkRemark:     {ZH: "转办时的留言", EN: "Message with the conversion"},

	MarkDossierPassed: {ZH: "卷宗评查", EN: "Dossier checked"},
	MarkInterim:       {ZH: "阶段性答复", EN: "Interim answer"},

	MarkSplit:      {ZH: "拆分诉求", EN: "Demand split off"},
	MarkAlongside:  {ZH: "转办，本件照常办理", EN: "Converted, and still at work"},
	MarkSameAs:     {ZH: "另有一件反映同一件事", EN: "Another matter is about the same"},
	MarkTakenBack:  {ZH: "撤回转办", EN: "Conversion taken back"},
	MarkHasOutcome: {ZH: "转办件的结果", EN: "Outcome of the successor"},

	MarkTwin:       {ZH: "同一单号收到两次", EN: "Ticket received twice"},
	MarkTwinKeeps:  {ZH: "本件照常答复", EN: "Answer this one"},
	MarkTwinYields: {ZH: "由另一件答复", EN: "Let the other answer"},

	MarkDigestWithheld: {ZH: "不共享摘要", EN: "Digest withheld"},
	MarkDigestTitle:    {ZH: "修改摘要：案件名称", EN: "Digest corrected: title"},
	MarkDigestFacts:    {ZH: "修改摘要：纠纷事实", EN: "Digest corrected: facts"},
	MarkDigestTerms:    {ZH: "修改摘要：协议内容", EN: "Digest corrected: terms"},
}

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
