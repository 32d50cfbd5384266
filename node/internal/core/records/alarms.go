package records

import (
	"slices"

	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/marks"
)

// TableAlarmReason is the code table of the reasons of alarms.
const TableAlarmReason = "alarm_reason"

// ReasonDanger rings for a report of danger to life that nobody has verified yet.
const ReasonDanger = "danger"

// LastRaised returns when an alarm was last raised.
func LastRaised(alarm *domain.Record) int64 {
	for _, e := range slices.Backward(alarm.Steps) {
		if e.To == "raised" {
			return e.At
		}
	}
	return alarm.CreatedAt
}

// An alarm's rank is its level, or one of these.
const (
	RankCry        = 0
	RankRelief     = 5
	RankLifeAtRisk = 6
)

// LifeAtRisk is the input "reason" of an emergency's alarm if the emergency has words of danger. It changes only the alarm's rank.
const LifeAtRisk = "life_at_risk"

// AlarmRanks is the order of every list of alarms. Within a rank, the one that was raised last comes first.
var AlarmRanks = []int64{RankCry, RankLifeAtRisk, 1, RankRelief, 2, 3, 4}

// AlarmRank returns the rank under which an alarm is listed.
func AlarmRank(alarm *domain.Record) int64 {
	switch marks.AlarmReason(alarm) {
	case ReasonDanger:
		return RankCry
	case ReasonRelieved:
		return RankRelief
	}
	if len(alarm.Steps) > 0 && alarm.Steps[0].Inputs["reason"] == LifeAtRisk {
		return RankLifeAtRisk
	}
	return alarm.Int("level")
}
