package rewards

import (
	"context"

	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/app"
	"github.com/fengqiao/fengqiao/node/internal/core/route"
	"github.com/fengqiao/fengqiao/node/internal/core/view"
	"github.com/fengqiao/fengqiao/node/internal/lib/report"
)

func (b *Rewards) joinInbox(reg *app.Registry) {
	reg.Inbox(view.InboxSource{ID: "rewards", Title: domain.Text{ZH: "奖补", EN: "Rewards"},
		Who: []string{domain.RoleLeader, domain.RoleCountyOfficer}, Read: b.inboxRows})
}

// inboxRows returns the lists that somebody else drew up and the viewer may approve.
func (b *Rewards) inboxRows(ctx context.Context, v *view.Viewer) (rows []view.InboxRow, err error) {
	months, err := b.months(&route.Call{Context: ctx, Caller: v.Caller}, route.None{})
	for _, m := range months.Items {
		if of, _ := report.ParseMonth(m.Month); m.Waits {
			rows = append(rows, view.InboxRow{
				Key: "rewards/" + m.Month, Group: view.GroupApprove, Title: v.Say(of.Title()+"奖补发放表", "Rewards for "+m.Month),
				Tag: v.Say("奖补", "Rewards"), Progress: v.Say("已造册，待审核", "Drawn up"), Page: "rewards", PhonePage: "rewards", Choice: m.Month,
				Action: view.InboxAction{Title: v.Say("审核", "Review")},
			})
		}
	}
	return rows, err
}
