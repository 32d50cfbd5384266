package reports

import (
	"context"
	"errors"

	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/app"
	"github.com/fengqiao/fengqiao/node/internal/errs"
	"github.com/fengqiao/fengqiao/node/internal/lookup"
	"github.com/fengqiao/fengqiao/node/internal/view"
	"github.com/fengqiao/fengqiao/node/report"
)

func (b *Reports) joinInbox(reg *app.Registry) {
	reg.Inbox(view.InboxSource{ID: "reports", Title: domain.Text{ZH: "月度报告", EN: "Monthly reports"},
		Who: []string{domain.RoleLeader, domain.RoleCountyOfficer}, Read: b.inboxRows})
}

// inboxRows returns last month's report until it is signed.
func (b *Reports) inboxRows(_ context.Context, v *view.Viewer) ([]view.InboxRow, error) {
	if !v.MayReport() {
		return nil, nil
	}
	month := report.MonthOf(v.Now).Add(-1)
	row := view.InboxRow{
		Key: "report/" + month.String(), Group: view.GroupApprove, Title: v.Say(month.Title()+"报告", "Report for "+month.String()),
		Tag: v.Say("月度报告", "Monthly report"), Progress: v.Say("待签发", "To be signed"), Page: "reports/" + month.String(),
		Action: view.InboxAction{Title: v.Say("签发", "Sign")},
	}
	r, err := b.app.Records.Get(ReportID(b.app.Node.Organisation(), month))
	if errors.Is(err, errs.ErrNotFound) {
		// A month that was imported has cases, and no report until somebody begins it.
		counted, err := b.countedMonths(v.Policy, month.To())
		if err != nil || len(counted) == 0 || counted[len(counted)-1].String() != month.String() {
			return nil, err
		}
		return []view.InboxRow{row}, nil
	}
	if err != nil || r.State != StateDraft {
		return nil, err
	}
	row.Stamp = lookup.Version(r)
	return []view.InboxRow{row}, nil
}
