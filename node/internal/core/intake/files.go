package intake

import (
	"context"
	"slices"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/api"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/lookup"
	"github.com/fengqiao/fengqiao/node/internal/core/marks"
	"github.com/fengqiao/fengqiao/node/internal/core/matter"
	"github.com/fengqiao/fengqiao/node/internal/core/policy"
	"github.com/fengqiao/fengqiao/node/internal/core/protection"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/core/status"
	"github.com/fengqiao/fengqiao/node/internal/core/view"
	"github.com/fengqiao/fengqiao/node/internal/lib/errs"
)

// stepGiveFiles lets units open a report's attachments, while its reporter and words stay withheld.
const stepGiveFiles = "give_files"

// lackingFiles returns those who were given a matter or told of it, and from whom one of its attachments is withheld.
func (in Intake) lackingFiles(r *domain.Record) (targets []string, err error) {
	for _, file := range r.Files {
		f, err := in.matters.Protection.ReportedFile(r, file)
		if err != nil {
			return nil, err
		}
		for _, report := range f.Reports {
			for _, target := range in.lacking(report, reached(r), func(a protection.Access) bool { return a.OpensFiles(report) }) {
				if !slices.Contains(f.GivenTo, target) && !slices.Contains(targets, target) {
					targets = append(targets, target)
				}
			}
		}
	}
	return targets, nil
}

// givesFiles reports whether the caller may give a report's attachments. They have to look at them first.
func (in Intake) givesFiles(c policy.Caller, def *domain.Definition, r *domain.Record) bool {
	return in.matters.Protection.MayWord(c, def, r) && in.matters.Protection.AccessOf(c, r).OpensFiles(r)
}

// annotateFiles asks the desk whether the units may open a report's attachments.
func (in Intake) annotateFiles(v *view.Viewer, f lookup.Found, out *api.Record) error {
	targets, err := in.lackingFiles(f.Record)
	if len(targets) == 0 || !status.IsOpen(f.Def, f.Record) || !in.givesFiles(v.Caller, f.Def, f.Record) {
		return err
	}
	names := in.names(targets)
	out.Notes = append(out.Notes, api.RecordNote{ID: "files", Urgent: records.IsEmergency(f.Record),
		Text: v.Say("来件的附件还没有提供给"+names+"。请先看一遍，从内容和文件名都认不出反映人的，才可以提供。",
			names+": the report's attachments have not been given to them. Give them only if no content or file name tells who sent it."),
		Button: &api.NextStep{Step: stepGiveFiles, Title: v.MarkTitle(marks.FilesGiven)}})
	return nil
}

// giveFiles gives the attachments that a matter has now to those who have the matter now.
func (in Intake) giveFiles(ctx context.Context, c policy.Caller, id envelope.RecordID) (*domain.Record, error) {
	p := in.matters.Ledger.Policy.Load()
	r, def, err := in.matters.Lookup.Visible(p, c.Subject, id)
	if err != nil {
		return nil, err
	}
	if !in.givesFiles(c, def, r) {
		return nil, errs.ErrForbidden
	}
	targets, err := in.lackingFiles(r)
	if len(targets) == 0 {
		return r, err
	}
	return in.matters.StepWith(ctx, protection.AsDesk(c, r), id, records.StepNote, "", matter.Input{Note: "来件的附件已提供给" + in.names(targets)},
		marks.FilesGiven.With(map[string]any{domain.InTargets: targets}))
}
