package protection

import (
	"bytes"
	"cmp"
	"slices"
	"strings"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/marks"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
)

// This file says which parts of a record came from its reporter.

// Fields of a report that the rules name.
const (
	FieldPlace = "place"
	FieldPhone = "reporter_phone"

	fieldPoint      = "point/exact"
	fieldRespondent = "respondent"
)

// toldFields hold what a reporter told. A correction leaves the words theirs.
var toldFields = []string{domain.FieldTitle, "content", "facts", "claims", FieldPlace, fieldPoint, "organisation_involved",
	fieldRespondent, "rating_text"}

// IsReport reports whether somebody reported a matter, or the one that it was converted from.
func IsReport(r *domain.Record) bool { return records.IsReported(r) || sourceOf(r) != nil }

func sourceOf(r *domain.Record) *domain.Record { return domain.ProtectionOf(r).Source }

// firstReport returns the matter that a report was entered as.
func firstReport(r *domain.Record) *domain.Record { return cmp.Or(sourceOf(r), r) }

// isObservation reports whether a member of staff reported what they saw, and not what somebody told them.
func isObservation(r *domain.Record) bool {
	r = firstReport(r)
	by := r.Author()
	return r.Definition.ID == records.KindEvent && !by.User.IsZero() && !isDesk(by.Role, r) && !records.NamesCaller(r)
}

// HoldsWords reports whether a field of a report holds what its reporter told. A place that a unit filled in does not.
func HoldsWords(r *domain.Record, path string) bool {
	if !slices.Contains(toldFields, path) {
		return strings.HasPrefix(path, "people/") && cameWithReport(r, path)
	}
	first := slices.IndexFunc(r.Steps, func(e domain.Entry) bool { return slices.Contains(e.Changed, path) })
	if first <= 0 {
		return true
	}
	by := r.Steps[first].Actor
	return by.Role == domain.RoleBox || isDesk(by.Role, r) || by == r.Author()
}

// Identifies reports whether a field of a report says who reported it. The people whom a citizen lists may be their family.
// Those whom staff added later are not the reporter, and neither are the parties to a mediation.
func Identifies(r *domain.Record, path string) bool {
	return strings.HasPrefix(path, "reporter_") || strings.HasPrefix(path, "petitioners/") ||
		strings.HasPrefix(path, "people/") && !strings.HasSuffix(path, "/remark") && !isObservation(r) && cameWithReport(r, path)
}

// cameWithReport reports whether a value came with the first step, or with a repeated call.
// Release 0.4 wrote such a call as a correction and then a marked note.
func cameWithReport(r *domain.Record, path string) bool {
	const sameRequest = 5000 // ms
	return slices.Contains(r.Steps[0].Changed, path) || slices.ContainsFunc(r.Appended, func(call domain.Entry) bool {
		return marks.Of(call) == marks.CalledAgain && slices.ContainsFunc(r.Steps, func(e domain.Entry) bool {
			return e.Actor == call.Actor && e.At <= call.At && call.At-e.At < sameRequest && slices.Contains(e.Changed, path)
		})
	})
}

// ownMarks are those of the notes in which the box or the staff speak, although they come by the steps of an outsider.
var ownMarks = []marks.Mark{marks.HasOutcome, marks.Interim, marks.Joined, marks.Notable, marks.SameAs,
	marks.TakenBack, marks.Twin, marks.Remark}

// IsReportedEntry reports whether an entry has what somebody added from outside, or told in a repeated call.
func IsReportedEntry(e *domain.Entry) bool {
	relays := e.Effect == domain.Note || e.Effect == domain.CustomEntry || strings.HasPrefix(e.Step, "outer_")
	return marks.Of(*e) == marks.CalledAgain || e.Actor.Role == domain.RoleBox && relays && !slices.Contains(ownMarks, marks.Of(*e))
}

// EntryWith returns the entry that wrote a value, or nil. A late step comes first, because whoever adopts it repeats its values.
func EntryWith(r *domain.Record, f envelope.SealedField) *domain.Entry {
	isIt := func(s envelope.SealedField) bool { return bytes.Equal(s.Box, f.Box) }
	for _, late := range r.Late {
		if slices.ContainsFunc(late.Sealed, isIt) {
			return &domain.Entry{Op: late.Op, Step: late.Step, Actor: late.Actor, At: late.At}
		}
	}
	for i := range r.Appended {
		if slices.ContainsFunc(r.Appended[i].Written(), isIt) {
			return &r.Appended[i]
		}
	}
	after := r.Sealed // A step keeps only the fields that it replaced.
	for i := range slices.Backward(r.Steps) {
		e := &r.Steps[i]
		sets := slices.Contains(e.Changed, f.Path)
		if slices.ContainsFunc(e.Written(), isIt) || sets && slices.ContainsFunc(after, isIt) {
			return e
		}
		if sets {
			after = e.WasSealed
		}
	}
	return nil
}

func isBefore(a, b *domain.Entry) bool {
	return cmp.Or(cmp.Compare(a.At, b.At), a.Op.Compare(b.Op)) < 0
}
