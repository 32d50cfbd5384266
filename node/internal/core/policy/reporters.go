package policy

import (
	"slices"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/marks"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
)

// Reporters is what the policy and the ledger ask the package protection, which can read a report. The fold never asks it.
type Reporters interface {
	Bars(user envelope.RecordID, g domain.Grant, def *domain.Definition, r *domain.Record) bool
	BarsStep(user envelope.RecordID, g domain.Grant, def *domain.Definition, step *domain.Step, r *domain.Record) bool
	KnowsReporter(s domain.Subject, def *domain.Definition, r *domain.Record) bool
	ReportMayAccuse(r *domain.Record) (func(account string) bool, error)
}

// Recuses reports whether a grant gives no step on a matter that mentions its holder. It gives none on its alarms either,
// since acknowledging one ends the call to the leader.
func (p *Policy) Recuses(user envelope.RecordID, g domain.Grant, def *domain.Definition, r *domain.Record) bool {
	return p.Box.Reporters != nil && !user.IsZero() && p.Box.Reporters.Bars(user, g, def, r)
}

// RecusesFrom is Recuses for one step, which may also be refused to somebody who sees the matter.
func (p *Policy) RecusesFrom(user envelope.RecordID, g domain.Grant, def *domain.Definition, step *domain.Step, r *domain.Record) bool {
	return p.Box.Reporters != nil && !user.IsZero() && p.Box.Reporters.BarsStep(user, g, def, step, r)
}

// Hides is Recuses for sight. A cry for help and an emergency are still heard.
func (p *Policy) Hides(user envelope.RecordID, g domain.Grant, def *domain.Definition, r *domain.Record) bool {
	return !(def.ID == records.KindAlarm && CallsForHelp(r)) && p.Recuses(user, g, def, r)
}

// CallsForHelp reports whether an alarm is that of a cry or an emergency.
func CallsForHelp(alarm *domain.Record) bool {
	reason := marks.AlarmReason(alarm)
	return reason == records.ReasonDanger || reason == records.UrgencyEmergency
}

// Recused reports whether the caller runs a record's desk only through grants that give them no step on it.
func (p *Policy) Recused(c Caller, def *domain.Definition, r *domain.Record) bool {
	free := c
	free.Grants = slices.DeleteFunc(slices.Clone(c.Grants), func(g domain.Grant) bool { return p.Recuses(c.User, g, def, r) })
	return len(free.Grants) < len(c.Grants) && !p.Runs(free, r.Custodian)
}
