package systems

import (
	"context"

	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/app"
	"github.com/fengqiao/fengqiao/node/internal/core/lookup"
	"github.com/fengqiao/fengqiao/node/internal/core/route"
	"github.com/fengqiao/fengqiao/node/internal/core/view"
	"github.com/fengqiao/fengqiao/node/internal/lib/clock"
	"github.com/fengqiao/fengqiao/node/internal/model/integration"
)

func (b *Systems) joinInbox(reg *app.Registry) {
	reg.Inbox(view.InboxSource{ID: "systems", Title: domain.Text{ZH: "外部系统", EN: "Other systems"}, Who: []string{domain.RoleLeader},
		Read: b.consentRows})
	reg.Inbox(view.InboxSource{ID: "sends", Title: domain.Text{ZH: "暂停的发送", EN: "Held sends"}, Who: route.Desk.Who, Read: b.heldRows})
	reg.Inbox(view.Endings(domain.Text{ZH: "密钥", EN: "Keys"}, view.AdminsAndLeaders, b.keyEnds))
}

// keyEnds lists when the keys of the viewer's tenant run out.
func (b *Systems) keyEnds(_ context.Context, v *view.Viewer) (ends []view.Ending, err error) {
	all, err := b.integrations.Systems()
	for _, s := range all {
		if s.Revoked || s.Tenant != v.Policy.HomeOf(v.Caller, b.app.Node.Organisation()) {
			continue
		}
		last, err := clock.ParseDay(s.Until)
		if err != nil {
			return ends, err
		}
		ends = append(ends, view.Ending{Key: s.ID.String(), At: last.End(), Page: "admin/systems", ByAdmin: true,
			What: v.Say("“"+s.Name+"”的密钥", "The key of "+s.Name), Advice: v.Say("延期，不再使用的请吊销", "Extend it, or revoke it if it is not needed")})
	}
	return ends, err
}

// consentRows returns the systems to which nothing is sent until a leader agrees.
func (b *Systems) consentRows(_ context.Context, v *view.Viewer) (rows []view.InboxRow, err error) {
	all, err := b.integrations.Systems()
	for _, s := range all {
		if s.Tenant != v.Policy.HomeOf(v.Caller, b.app.Node.Organisation()) || s.Revoked || s.Over(b.integrations.Now()) ||
			!s.Reads() || s.Approved {
			continue
		}
		r, err := b.app.Records.Record(s.ID)
		if err != nil {
			return rows, err
		}
		rows = append(rows, view.InboxRow{
			Key: "system/" + s.ID.String(), Group: view.GroupApprove, Stamp: lookup.Version(r),
			Title: v.Say("向“"+s.Name+"”推送数据", "Send data to "+s.Name), Tag: v.Say("外部系统", "Other system"),
			Progress: v.Say("同意后才推送", "Nothing is sent yet"), Page: "systems", Action: view.InboxAction{Title: v.Say("审批", "Decide")},
		})
	}
	return rows, err
}

// heldRows returns one row while sends are held back after a restore or a seat move.
func (b *Systems) heldRows(_ context.Context, v *view.Viewer) ([]view.InboxRow, error) {
	held, err := integration.HeldBanner.Of(b.app)(v.Caller)
	if err != nil || held == "" {
		return nil, err
	}
	return []view.InboxRow{{
		Key: "sends", Group: view.GroupDesk, Pinned: true, Title: v.Say("以前的内容暂停发送", "Older work is not being sent"),
		Progress: v.Say("恢复备份或换机后", "Since a restore or a move"), Action: view.InboxAction{Title: v.Say("核对", "Check"), Hint: held},
	}}, nil
}
