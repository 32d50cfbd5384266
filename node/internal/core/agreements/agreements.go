// Package agreements reads the agreements, payments, waivers and rounds of a mediation case from its history.
//
// A case has one place for the text of an agreement, where each draft replaces the last. Which texts were signed follows from its
// history. A correction is signed with the step "amend" and a mark, so it needs no rules level.
package agreements

import (
	"cmp"
	"slices"
	"strings"

	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/marks"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/core/status"
)

// DocAgreement is the document that holds the text of a written agreement.
const DocAgreement = "agreement"

// Agreement is one that the parties concluded.
type Agreement struct {
	Step int // its place among the standing steps
	// Number is empty if it bears the number of the case, as the first does, and any that was stored without a number.
	Number   string
	Oral     bool
	Typed    bool // its text was in the case when it was signed, and not only on a scan
	Corrects bool // the one before it
	Void     bool
	Court    string // the state in which its judicial confirmation left the case, if anybody applied
}

// BeforeCourt reports whether a court examines its text or has confirmed it.
func (a Agreement) BeforeCourt() bool {
	return a.Court == "confirmation_pending" || a.Court == "confirmed"
}

// Agreements are those of one case.
type Agreements struct {
	Signed []Agreement
	// Drafted is true if the case holds a text that nobody has signed.
	Drafted bool
	// Transcripts are the steps that typed in an agreement which had been signed on paper.
	Transcripts []int

	unsigned bool // a text was filed and never signed, even if mediation has ended without it
	settled  int  // the last step whose terms are no draft
}

// Last returns the newest agreement, or the zero value.
func (all Agreements) Last() Agreement {
	if len(all.Signed) == 0 {
		return Agreement{}
	}
	return all.Signed[len(all.Signed)-1]
}

// NextNumber returns the number of a further agreement.
func (all Agreements) NextNumber(r *domain.Record) string { return FurtherNumber(r, len(all.Signed)) }

// FurtherNumber returns the number of a paper that follows n of its type, formed as courts number a second ruling in one case.
func FurtherNumber(r *domain.Record, n int) string {
	switch {
	case n == 0 || r.Number == "":
		return ""
	case n < 10:
		return r.Number + "之" + string([]rune("一二三四五六七八九十")[n])
	default:
		return r.Number + "之" + records.Itoa(int64(n+1))
	}
}

// DocumentOf returns the type and item of the document that an entry files or voids.
func DocumentOf(def *domain.Definition, e domain.Entry) (document string, item int64) {
	if e.Effect != domain.FileDocument && e.Effect != domain.VoidDocument {
		return "", 0
	}
	if step, known := def.Step(e.Step); known {
		document = step.Document
	}
	item, _ = e.Inputs["item"].(int64)
	return cmp.Or(document, records.Text(e.Inputs["document"])), item
}

// DocumentPath returns where the values of a document stand, with a slash.
func DocumentPath(document string, item int64) string {
	return "documents/" + document + "/" + records.Itoa(item) + "/"
}

// ChangesUnder reports whether an entry set a value whose path has the prefix.
func ChangesUnder(e domain.Entry, prefix string) bool {
	return slices.ContainsFunc(e.Changed, func(path string) bool { return strings.HasPrefix(path, prefix) })
}

// Of reads the agreements of a case from its history.
func Of(def *domain.Definition, r *domain.Record) (all Agreements) {
	filed, signedAt := false, int64(0)
	for i, e := range records.StandingSteps(r) {
		document, _ := DocumentOf(def, e)
		last, mark := len(all.Signed)-1, marks.OfAny(e)
		switch {
		case e.Step == "agree_written", e.Step == "agree_oral", mark == marks.CorrectionSigned && all.Drafted && last >= 0:
			a := Agreement{Step: i, Number: records.Text(e.Inputs["alias"]), Oral: e.Step == "agree_oral", Corrects: e.Effect == domain.Amend}
			a.Typed = filed && !a.Oral && (all.Drafted || !ScannedAgreement(r, signedAt, e.At))
			all.Signed, all.Drafted, signedAt = append(all.Signed, a), false, e.At
			all.unsigned, all.settled = false, i
		case mark == marks.CorrectionDropped:
			all.Drafted, all.unsigned, all.settled = false, false, i
		case document == DocAgreement && e.Effect == domain.VoidDocument:
			if all.Last().Typed && !all.Drafted {
				all.Signed[last].Void = true
			}
			filed, all.Drafted = false, false
		case document == DocAgreement, filed && ChangesUnder(e, "documents/agreement/"):
			if filed, all.Drafted = true, status.AwaitsOutcome(e.To) || all.Last().Typed; !all.Drafted {
				all.Transcripts = append(all.Transcripts, i)
			}
			all.unsigned = all.unsigned || all.Drafted
		case last < 0 || e.From == e.To:
		case strings.HasPrefix(e.To, "confirm"):
			all.Signed[last].Court = e.To
		case status.AwaitsOutcome(e.From) != status.AwaitsOutcome(e.To): // Mediation began again, or ended without a new agreement.
			all.Drafted = false
		}
		if reopens(e) && !all.unsigned {
			all.settled = i
		}
	}
	return all
}

// ScannedAgreement reports whether the scan of an agreement was attached after one time and no later than another.
func ScannedAgreement(r *domain.Record, after, until int64) bool {
	return slices.ContainsFunc(r.Appended, func(e domain.Entry) bool {
		return e.Effect == domain.Attach && e.Inputs["document"] == DocAgreement && e.At > after && e.At <= until
	})
}

var courtWords = map[string]domain.Text{
	"confirmation_pending": {ZH: "，法院审查中", EN: ", before the court"},
	"confirmed":            {ZH: "，法院已确认", EN: ", confirmed by the court"},
	"confirmation_refused": {ZH: "，法院未予确认", EN: ", confirmation refused"},
}

// StandingOf says whether one of a case's agreements is in force, and what the court made of it.
func StandingOf(all Agreements, n int) domain.Text {
	a := all.Signed[n]
	own, court := domain.Text{ZH: "现行", EN: "in force"}, courtWords[a.Court]
	switch later := all.Signed[n+1:]; {
	case a.Void:
		own = domain.Text{ZH: "已作废", EN: "void"}
	case len(later) > 0 && later[0].Corrects:
		own = domain.Text{ZH: "已更正", EN: "corrected"}
	case len(later) > 0:
		own = domain.Text{ZH: "已另订协议", EN: "followed by another"}
	case a.Court == "" && slices.ContainsFunc(all.Signed, Agreement.BeforeCourt):
		court = domain.Text{ZH: "，未经司法确认", EN: ", not confirmed by a court"}
	}
	return domain.Text{ZH: own.ZH + court.ZH, EN: own.EN + court.EN}
}
