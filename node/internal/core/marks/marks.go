// Package marks reads and writes the forms in which release 0.5 stores what its kinds have no step or field for.
// They borrow reserved inputs and the words of notes, which every release folds. No other package knows how.
//
// The forms are frozen, and go on being written because boxes of that release read them. Store anything new as a custom entry:
// see app.DeclareEntry.
package marks

import (
	"maps"
	"slices"

	"github.com/fengqiao/fengqiao/node/domain"
)

// Mark says what a step stands for. It is stored in the input in which a link has its relation. The zero Mark is for none.
type Mark string

// Marks of notes and restatements. Their titles are in the table step_mark.
const (
	Held          Mark = "held" // the box restricted what a member of staff entered, because it reads as an accusation
	HoldLifted    Mark = "hold_lifted"
	Reporter      Mark = "reporter" // a note that identifies the reporter
	Released      Mark = "reporter_released"
	FilesGiven    Mark = "files_given" // the desk lets units open the attachments that came with a withheld report
	Wording       Mark = "wording"     // the desk's note that units read in place of a withheld report
	Remark        Mark = "remark"      // on a successor: what was said to its handlers with the conversion
	LevelRose     Mark = "level_rose"  // a note that asks the box which has the matter to raise its level
	LevelFollowed Mark = "level_followed"
	FactsCarried  Mark = "facts_carried"
	Evacuated     Mark = "evacuated" // on a response: its number of evacuated people was counted from the lists
	CalledAgain   Mark = "called_again"
	Rated         Mark = "rated"            // a note that asks the box which has the matter to enter a citizen's rating
	Joined        Mark = "joined"           // on an addition that came before its matter: that matter has it now
	Overruled     Mark = "review_overruled" // the county's own review replaced the one that the township recorded
	WarningState  Mark = "warning_state"    // a note with the words of a warning, after they changed
	WarningBefore Mark = "warning_before"   // a note with the words that an event had before the first change
	UrgencyMerged Mark = "urgency_merged"   // the matter took the urgency of one that was merged into it
	Notable       Mark = "notable_opinion"  // what a notable answered through their link
	OnWall        Mark = "on_wall"
	OffWall       Mark = "off_wall"
	Kept          Mark = "retention_kept" // the matter was struck from this year's proposal to erase
	CardAnswered  Mark = "card_answered"  // the note that answers a card (督办)
	DossierPassed Mark = "dossier_passed"
)

// Marks of the notes on a case that decide on its digest. A correction is a note with the title, followed by
// one for each other part that is not empty.
const (
	DigestRead     Mark = "digest_released" // somebody read it and released it to the county
	DigestWithheld Mark = "digest_withheld"
	DigestTitle    Mark = "digest_title"
	DigestFacts    Mark = "digest_facts"
	DigestTerms    Mark = "digest_terms"
)

// Marks of ties. See Tie.
const (
	Split      Mark = "split_to"            // on a call: one of its demands became the other matter
	Alongside  Mark = "converted_alongside" // on a source that stays with its holder: the other matter is its successor
	SameAs     Mark = "joined_by"           // on a successor that existed before: the other matter is such a source
	TakenBack  Mark = "conversion_ended"    // on either of the two: the conversion no longer stands
	HasOutcome Mark = "successor_outcome"   // on such a source: the outcome of its successor, or that it was undone
	Interim    Mark = "interim_answer"      // a converted matter tells its source system that the work goes on
	Twin       Mark = "ticket_twin"         // the box found a ticket that the source gave to another tenant under the same number
	TwinKeeps  Mark = "ticket_keeps"        // the desk answers this ticket all the same
	TwinYields Mark = "ticket_yields"       // the desk leaves the answer to the other ticket
)

// Marks of the restatement by which work passes from one person or organisation to another. See Succession.
const (
	HandedOver Mark = "handed_over" // for good
	Covered    Mark = "covered"     // for an absence
	HandedBack Mark = "handed_back" // after an absence
)

// Marks of the notes about erasing a record. The audit has the same words.
const (
	ErasingAsked   Mark = "erase_asked"
	ErasingAgreed  Mark = domain.ErasingAgreed
	ErasingStopped Mark = "erase_stopped"
)

// Marks of the steps that concern an agreement, of any effect. Their titles are in the table agreement_mark.
const (
	CorrectionSigned  Mark = "correction_signed"
	CorrectionDropped Mark = "correction_dropped"
	SignAgain         Mark = "sign_again"
	Payment           Mark = "payment"
	Balance           Mark = "balance"
)

// Marks that have no title in a table.
const (
	CardNotDue        Mark = domain.MarkCardNotDue
	Recounted         Mark = "recounted"       // the box corrected a flag that rested on a hidden matter; no history shows it
	ReviewAgain       Mark = "review_reopened" // the box took the step only so that a closed petition could take a request for a review
	Question          Mark = "question"        // the step's note is a question for a notable to read
	HouseholdReturned Mark = "returned"        // on a tick of an evacuation list: they have gone back home
	HouseEmpty        Mark = "empty"           // on such a tick: nobody is left in the house
)

// Of returns the mark of a note or a restatement, and the zero Mark for any other entry.
func Of(e domain.Entry) Mark {
	if e.Effect != domain.Note && e.Effect != domain.Restate {
		return ""
	}
	return OfAny(e)
}

// OfAny is Of for an entry of any effect. For a link it returns the relation.
func OfAny(e domain.Entry) Mark { return Mark(text(e.Inputs["relation"])) }

// In is OfAny for the open values of an operation or a draft.
func In(open map[string]any) Mark { return Mark(text(open[domain.InRelation])) }

// Has reports whether one of some entries bears a mark.
func Has(entries []domain.Entry, mark Mark) bool {
	return slices.ContainsFunc(entries, func(e domain.Entry) bool { return Of(e) == mark })
}

// Values returns the open values that give an operation the mark.
func (m Mark) Values() map[string]any { return map[string]any{domain.InRelation: string(m)} }

// With is Values together with further values.
func (m Mark) With(more map[string]any) map[string]any {
	open := m.Values()
	maps.Copy(open, more)
	return open
}

// Inputs is Values for the inputs of a request.
func (m Mark) Inputs() map[string]any { return map[string]any{"relation": string(m)} }

// DecidesDigest reports whether the mark stands for a decision about the digest of a case.
func (m Mark) DecidesDigest() bool {
	return slices.Contains([]Mark{DigestRead, DigestWithheld, DigestTitle, DigestFacts, DigestTerms}, m)
}

// SaysOfErasing returns what an entry says about erasing its record, and the zero Mark for any other entry.
func SaysOfErasing(e *domain.Entry) Mark {
	witnessed := e.Effect == domain.Restate && Of(*e) == ErasingAgreed
	if witnessed || e.Effect == domain.Note && e.Inputs["step"] == string(domain.Erase) {
		return Of(*e)
	}
	return ""
}

func text(value any) string {
	s, _ := value.(string)
	return s
}
