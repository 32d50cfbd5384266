package protection

import (
	"errors"
	"slices"

	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/marks"
	"github.com/fengqiao/fengqiao/node/internal/core/policy"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/lib/errs"
)

// ReportedFile says where an attachment came from, and who got it. The zero value is for one that staff attached in their work.
type ReportedFile struct {
	Reports []*domain.Record // whose reporters may have sent it
	GivenTo []string         // the offices and accounts to which the desk gave it
}

// ReportedFile traces an attachment. The box attaches what comes from outside, and the copies for a successor.
// What the author of a report attaches before the first wording came with that report.
func (b *Rules) ReportedFile(r *domain.Record, file domain.File) (out ReportedFile, err error) {
	at := slices.IndexFunc(r.Appended, func(e domain.Entry) bool { return e.Op == file.Op })
	if at < 0 {
		return out, nil
	}
	attached := &r.Appended[at]
	worded := func(e domain.Entry) bool { return IsWording(r, &e) && isBefore(&e, attached) }
	byAuthor := IsReport(r) && attached.Actor.User == r.CreatedBy && (isObservation(r) || !slices.ContainsFunc(r.Appended, worded))
	if attached.Actor.Role != domain.RoleBox && !byAuthor {
		return out, nil
	}
	if source := sourceOf(r); source != nil {
		if i := slices.IndexFunc(source.Files, func(f domain.File) bool { return f.Size == file.Size && f.Media == file.Media }); i >= 0 {
			original, err := b.ReportedFile(source, source.Files[i])
			if err != nil || len(original.Reports) == 0 {
				return out, err
			}
			out.GivenTo = original.GivenTo
		}
	}
	if IsReport(r) {
		out.Reports = append(out.Reports, r)
	}
	addedBefore := func(e domain.Entry) bool { return IsReportedEntry(&e) && e.At <= attached.At }
	for _, id := range records.Duplicates(r) { // The pictures of their additions are attached here.
		duplicate, err := b.ledger.Record(id)
		if err != nil && !errors.Is(err, errs.ErrNotFound) {
			return out, err
		}
		if err == nil && IsReport(duplicate) && slices.ContainsFunc(duplicate.Appended, addedBefore) {
			out.Reports = append(out.Reports, duplicate)
		}
	}
	for i := range r.Appended {
		if e := &r.Appended[i]; marks.Of(*e) == marks.FilesGiven && ByDesk(e.Actor, r) && isBefore(attached, e) {
			out.GivenTo = append(out.GivenTo, records.SentTo(e)...)
		}
	}
	return out, nil
}

// OpensFiles reports whether the access gives a report's attachments without a release. Nothing can be taken out of a picture,
// so that needs the reporter. A colleague's pictures go to whoever is not mentioned, and so do those of an emergency without a place.
func (a Access) OpensFiles(r *domain.Record) bool {
	return a.Reporter || !a.Mentioned && (isObservation(r) || a.Emergency && !r.Has(FieldPlace))
}

// WithholdsFile reports whether an attachment, with its name and text, is kept from the caller because it may show its reporter.
func (b *Rules) WithholdsFile(c policy.Caller, r *domain.Record, file domain.File) (bool, error) {
	p := b.ledger.Policy.Load()
	f, err := b.ReportedFile(r, file)
	given := slices.ContainsFunc(f.GivenTo, func(target string) bool {
		isWithin := func(g domain.Grant) bool { return domain.Within(p, g.Organisation, target) }
		return target == c.User.String() || slices.ContainsFunc(c.Grants, isWithin)
	})
	withheld := slices.ContainsFunc(f.Reports, func(report *domain.Record) bool {
		a := b.AccessOf(c, report)
		return !a.OpensFiles(report) && (!given || a.Mentioned && isObservation(report))
	})
	return withheld, err
}
