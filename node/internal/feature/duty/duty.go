// Package duty is the duty desk: shifts and their handover, calls, alarms and the night's timeline. When an alarm
// repeats or ends is decided in matter/alarmrules.go, and their order by records.AlarmRanks.
//
// A shift cannot be signed off while an alarm is unacknowledged. If its officer cannot sign, a colleague relieves them,
// which raises an alarm for the leader on duty. A handover stores at most 500 matters by id and counts the rest.
package duty

import (
	"github.com/fengqiao/fengqiao/node/api"
	"github.com/fengqiao/fengqiao/node/internal/app"
	"github.com/fengqiao/fengqiao/node/internal/core/ledger"
	"github.com/fengqiao/fengqiao/node/internal/core/policy"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/model/incident"
	"github.com/fengqiao/fengqiao/node/internal/model/roster"
)

// Duty is the work of the desk.
type Duty struct {
	app *app.App

	positions Positions
}

// New registers the feature.
func New(a *app.App, reg *app.Registry) *Duty {
	b := &Duty{app: a}
	b.register(reg)
	return b
}

// Duty says who is on duty now and next. For those who keep the duty log it adds what waits there.
func (b *Duty) Duty(c policy.Caller) (api.DutyNow, error) {
	v := b.app.Views.For(c)
	out, err := roster.For(b.app, v).Now()
	if err != nil || !v.SeesKind(records.KindDutyLog) {
		return out, err
	}
	if out.SheetDue, err = incident.For(b.app, v).SheetDue(); err != nil {
		return out, err
	}
	out.LogOpen, err = b.app.Records.Count("ho", b.app.Node.Organisation(), records.KindDutyLog)
	return out, err
}

func (b *Duty) register(reg *app.Registry) {
	reg.StepHook(app.StepHook{Companions: b.tellLeader, Validate: guardShift, Compute: b.measured})
	reg.OnDeadlineCheck(b.renewShifts)
	reg.StepHook(app.StepHook{Companions: b.comeOn})
	reg.RecordSection(annotateCalls)
	reg.RecordSection(countHanded)
	reg.RecordSection(offerClosing)
	reg.StepHook(app.StepHook{Take: b.closeToo, Rewrite: leaveOpen})
	reg.Index(ledger.Lists{Part: "duty", Version: 3, Of: indexActivity})
	b.joinInbox(reg)
	reg.Routes(b.routes()...)
}
