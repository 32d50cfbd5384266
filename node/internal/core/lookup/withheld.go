package lookup

import (
	"errors"
	"regexp"
	"slices"
	"strings"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/marks"
	"github.com/fengqiao/fengqiao/node/internal/core/policy"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/lib/errs"
)

// This file says which attachments of a withheld report a unit opens, and what it needs to find an emergency.

// FieldPlace says where a matter happened.
const FieldPlace = "place"

// ReportedFile says where an attachment came from, and who got it. The zero value is for one that staff attached.
type ReportedFile struct {
	Reports []*domain.Record // whose reporters may have sent it
	GivenTo []string         // the offices and accounts to which the desk gave it
}

// ReportedFile traces an attachment. The box attaches what comes from outside, and the copies for a successor.
func (b *Lookup) ReportedFile(r *domain.Record, file domain.File) (out ReportedFile, err error) {
	at := slices.IndexFunc(r.Appended, func(e domain.Entry) bool { return e.Op == file.Op })
	if at < 0 || r.Appended[at].Actor.Role != domain.RoleBox {
		return out, nil
	}
	attached := &r.Appended[at]
	if source := domain.ProtectionOf(r).Source; source != nil {
		if i := slices.IndexFunc(source.Files, func(f domain.File) bool { return f.Size == file.Size && f.Media == file.Media }); i >= 0 {
			original, err := b.ReportedFile(source, source.Files[i])
			if err != nil || len(original.Reports) == 0 {
				return out, err
			}
			out.GivenTo = original.GivenTo
		}
	}
	if records.HasOutsideReporter(r) {
		out.Reports = append(out.Reports, r)
	}
	addedBefore := func(e domain.Entry) bool { return IsReportedNote(&e) && e.At <= attached.At }
	for _, id := range records.Duplicates(r) { // The pictures of their additions are attached here.
		duplicate, err := b.Ledger.Record(id)
		if err != nil && !errors.Is(err, errs.ErrNotFound) {
			return out, err
		}
		if err == nil && records.HasOutsideReporter(duplicate) && slices.ContainsFunc(duplicate.Appended, addedBefore) {
			out.Reports = append(out.Reports, duplicate)
		}
	}
	for i := range r.Appended {
		if e := &r.Appended[i]; marks.Of(*e) == marks.FilesGiven && policy.ActsAsKeeper(e.Actor, r) && isBefore(attached, e) {
			out.GivenTo = append(out.GivenTo, records.SentTo(e)...)
		}
	}
	return out, nil
}

// WithholdsFile reports whether an attachment, with its name and text, is kept from the caller because it may show its reporter.
func (b *Lookup) WithholdsFile(p *policy.Policy, c policy.Caller, r *domain.Record, file domain.File) (bool, error) {
	f, err := b.ReportedFile(r, file)
	withheld := slices.ContainsFunc(f.Reports, func(report *domain.Record) bool { return p.WithholdsReporter(c, report) })
	return withheld && !p.IsAmong(c, f.GivenTo) && !b.LacksPlace(p, c, r), err
}

// EmergencyToAttend returns the open emergency that a report is or was merged into, if the caller is on its team. Otherwise it is nil.
// For somebody who works the desk through the roster, a cry that still rings is one already.
func (b *Lookup) EmergencyToAttend(p *policy.Policy, c policy.Caller, r *domain.Record) *domain.Record {
	id := r.ID
	if r.Merged() {
		id = r.Parent
	}
	f, err := b.ReadAs(p, c.Subject, id)
	if err != nil || f.Sight < domain.SightTeam || !records.IsOpen(f.Def, f.Record) {
		return nil
	}
	if records.IsEmergency(f.Record) || c.OnShift() && b.Cries(f.Record) {
		return f.Record
	}
	return nil
}

// Cries reports whether an alarm of danger stands over a matter or one of its duplicates. One that cannot be read opens nothing.
func (b *Lookup) Cries(r *domain.Record) bool {
	about := append(records.Duplicates(r), r.ID)
	for alarm, err := range b.Alarms([]string{r.Custodian}, "", records.RankCry) {
		if err == nil && slices.ContainsFunc(about, func(id envelope.RecordID) bool { return id.String() == alarm.Text("source") }) {
			return true
		}
	}
	return false
}

// LacksPlace reports whether the caller must go to an emergency whose place stands nowhere but in what its reporter sent.
// That does not hold if a unit made it an emergency, or any unit could open any report.
func (b *Lookup) LacksPlace(p *policy.Policy, c policy.Caller, r *domain.Record) bool {
	emergency := b.EmergencyToAttend(p, c, r)
	if emergency == nil || emergency.Has(FieldPlace) {
		return false
	}
	if !records.IsEmergency(emergency) { // It is a cry.
		return true
	}
	for _, e := range slices.Backward(records.StandingSteps(emergency)) {
		if slices.Contains(e.Changed, records.FieldUrgency) {
			return e.Actor.Role == domain.RoleBox || policy.ActsAsKeeper(e.Actor, emergency)
		}
	}
	return false
}

var (
	reporterSpeaks = regexp.MustCompile(theReporter + `(?:说|称|反映|来电|报告)|(?:我是|我叫|来电人)` + theReporter + `(?:[\pP\s]|$)`)
	ownHome        = regexp.MustCompile(`[我他她自]们?家|家[里中]`)
)

// RedactButPlace is Redact for words that lead to an emergency. In a village a name is an address, so the reporter's name
// stays unless it only says who is speaking and their home is not mentioned.
func (b *Lookup) RedactButPlace(r *domain.Record, text string) (string, error) {
	redacted, err := b.Redact(r, text)
	nameIsElsewhere := strings.Contains(reporterSpeaks.ReplaceAllString(redacted, ""), theReporter)
	if err != nil || !nameIsElsewhere && !ownHome.MatchString(text) {
		return redacted, err
	}
	def, _ := b.Ledger.Policy.Load().Definition(r.Definition) // Redact has found it.
	text, err = b.Anonymise(def, r, text, "", func(path string) bool { return strings.HasSuffix(path, "phone") })
	return HideNumbers(text), err
}
