package inbox

import (
	"context"
	"fmt"

	"github.com/fengqiao/fengqiao/node/internal/view"
)

// erasures returns the requests for erasure that the viewer may agree to or stop.
func (b *service) erasures(_ context.Context, v *view.Viewer) (rows []view.InboxRow, err error) {
	list, err := b.app.Views.Erasures(v.Caller)
	for _, e := range list.Items {
		row := view.InboxRow{
			Key: "erasure/" + e.Record.ID, Group: view.GroupOther, Stamp: fmt.Sprint(e.Erasing.AskedAt, "/", e.Erasing.AgreedAt),
			Record: &e.Record, Tag: v.Say("清除个人信息", "Erasure"), Progress: v.Say("等另一人同意", "Awaits a second person"),
			DueAt: e.Erasing.Until, Action: view.InboxAction{Title: v.Say("查看", "Open")},
		}
		switch {
		case e.Erasing.MayAgree:
			row.Group, row.Action.Title = view.GroupApprove, v.Say("审批", "Decide")
			row.Progress = v.Say(e.Erasing.AskedBy+"提请", "Asked by "+e.Erasing.AskedBy)
		case e.Erasing.Until > 0:
			// Putting this off could hide the last chance to stop it.
			row.Progress, row.Pinned = v.Say("已同意，到期清除", "Agreed, will be erased"), true
		}
		rows = append(rows, row)
	}
	return rows, err
}
