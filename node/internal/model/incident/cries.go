package incident

import (
	"cmp"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
)

// criesIndex lists the alarms of danger to life by their matter, also those that are cleared.
const criesIndex = "cries"

func tellsOfDanger(r *domain.Record) bool {
	return r.Definition.ID == records.KindAlarm &&
		(records.AlarmRank(r) == records.RankCry || records.AlarmRank(r) == records.RankLifeAtRisk)
}

// CriedAt returns when somebody cried for help in a running matter, or 0 if nobody did or the desk has dismissed it.
// That is the oldest cry that waits, or else the newest that was taken up. An emergency with words of danger counts from its report.
func (v *Viewer) CriedAt(s Situation, r *domain.Record) (int64, error) {
	var waits, takenUp, reported int64
	if s.cried[r.ID] {
		reported = r.CreatedAt
	}
	for _, id := range append([]envelope.RecordID{r.ID}, r.Children...) {
		err := v.app.Records.Each(records.KeyOf(criesIndex, id.String()), 0, Latest, func(alarm *domain.Record) error {
			cleared := alarm.State == "cleared"
			switch {
			case alarm.Custodian != r.Custodian, cleared && records.LastStep(alarm, "clear").Actor.Role != domain.RoleBox:
			case records.AlarmRank(alarm) == records.RankLifeAtRisk:
				reported = r.CreatedAt
			case cleared:
				takenUp = max(takenUp, alarm.CreatedAt)
			default:
				waits = min(cmp.Or(waits, alarm.CreatedAt), alarm.CreatedAt)
			}
			return nil
		})
		if err != nil {
			return 0, err
		}
	}
	return cmp.Or(waits, takenUp, reported), nil
}
