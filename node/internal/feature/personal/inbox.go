package personal

import (
	"context"
	"math"

	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/core/view"
)

// inboxRows returns the requests that a leader has to review, or whose answer is ready to print.
func (s *service) inboxRows(_ context.Context, v *view.Viewer) (rows []view.InboxRow, err error) {
	open := records.KeyOf("o", v.Policy.TenantOfCaller(v.Caller), kindRequest)
	err = s.app.Records.Each(open, 0, math.MaxInt64, func(r *domain.Record) error {
		def, known := v.Policy.Definition(r.Definition)
		if !known || r.State != stateVerified && r.State != stateReviewed {
			return nil
		}
		f := v.See(def, r)
		if f.Sight < domain.SightTeam {
			return nil
		}
		row := view.InboxRow{Key: r.ID.String(), Group: view.GroupApprove, Matter: &f}
		switch why, stopped, err := s.awaited(r); {
		case err != nil:
			return err
		case r.State == stateVerified || stopped:
			row.Action.Title = v.Say("查找并审核", "Find and review")
		case why.ZH == "":
			row.Action.Title = v.Say("打印答复书", "Print the answer")
		default:
			return nil
		}
		rows = append(rows, row)
		return nil
	})
	return rows, err
}
