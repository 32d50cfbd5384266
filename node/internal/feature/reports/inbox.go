package reports

import (
	"context"
	"errors"
	"slices"

	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/app"
	"github.com/fengqiao/fengqiao/node/internal/core/lookup"
	"github.com/fengqiao/fengqiao/node/internal/core/view"
	"github.com/fengqiao/fengqiao/node/internal/lib/errs"
	"github.com/fengqiao/fengqiao/node/internal/lib/report"
)

func (b *Reports) joinInbox(reg *app.Registry) {
	reg.Inbox(view.InboxSource{ID: "reports", Title: domain.Text{ZH: "月报年报", EN: "Reports"},
		Who: []string{domain.RoleLeader, domain.RoleCountyOfficer}, Read: b.inboxRows})
}

// inboxRows returns the two latest reports of each length until they are signed. Older ones are left to their page.
func (b *Reports) inboxRows(_ context.Context, v *view.Viewer) (rows []view.InboxRow, err error) {
	if !v.MayReport() {
		return nil, nil
	}
	var periods []report.Period
	for _, running := range report.PeriodsOf(v.Now) {
		periods = append(periods, running.Add(-1), running.Add(-2))
	}
	for _, period := range periods {
		row := view.InboxRow{
			Key: "report/" + period.String(), Group: view.GroupApprove, Title: v.Say(period.Title()+"报告", "Report for "+period.String()),
			Tag: v.Say("分析报告", "Report"), Progress: v.Say("待签发", "To be signed"), Page: "reports/" + period.String(),
			Action: view.InboxAction{Title: v.Say("签发", "Sign")},
		}
		switch r, err := b.app.Records.Record(ReportID(b.app.Node.Organisation(), period)); {
		case err == nil && r.State == StateDraft:
			row.Stamp = lookup.Version(r)
			rows = append(rows, row)
		case err != nil && !errors.Is(err, errs.ErrNotFound):
			return nil, err
		case err != nil && period == periods[0]: // A month that was imported has cases, and no report until somebody begins it.
			counted, err := b.countedMonths(v.Policy, period.To())
			if err != nil {
				return nil, err
			}
			if slices.Contains(counted, period) {
				rows = append(rows, row)
			}
		}
	}
	return rows, nil
}
