package evacuation

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"time"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/marks"
	"github.com/fengqiao/fengqiao/node/internal/core/matter"
	"github.com/fengqiao/fengqiao/node/internal/core/policy"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/lib/errs"
	"github.com/fengqiao/fengqiao/node/internal/model/household"
	"github.com/fengqiao/fengqiao/node/internal/model/incident"
)

const (
	reasonStays  = "household_stays"
	reasonSilent = "village_silent"
	reasonLate   = "late_tick"
)

// lateFor is how long after its arrival a late tick is still news.
const lateFor = 24 * time.Hour

// alarmRule ends an alarm with its cause or its response. One about a household outlasts the response until somebody has heard it.
func (f evacuations) alarmRule() matter.AlarmRule {
	return matter.AlarmRule{Cause: func(open matter.OpenAlarm) (matter.Cause, error) {
		if open.Closed() {
			if marks.AlarmReason(open.Alarm) == reasonStays && open.Alarm.State == "raised" {
				return matter.CauseWaits, nil
			}
			return matter.CauseGone, nil
		}
		due, err := f.alarmsOf(open.Matter)
		if err != nil || slices.ContainsFunc(due, func(a matter.Alarm) bool { return a.ID() == open.Alarm.ID }) {
			return matter.CauseWaits, err
		}
		return matter.CauseHandled, nil
	}}
}

func (f evacuations) ring(ctx context.Context, response *domain.Record) error {
	due, failed := f.alarmsOf(response)
	for _, alarm := range due {
		_, err := f.app.Records.Record(alarm.ID())
		if errors.Is(err, errs.ErrNotFound) {
			err = f.app.Commands.RaiseAlarm(ctx, alarm)
		}
		failed = errors.Join(failed, err)
	}
	return failed
}

// alarmsOf returns the alarms for which a response gives cause now. They outlive the lists, so they name only the village.
func (f evacuations) alarmsOf(response *domain.Record) (due []matter.Alarm, failed error) {
	e, failed := incident.Of(f.app).Evacuation(response, incident.Latest)
	add := func(reason string, level int64, of *domain.Record, cause string) {
		village := of.Text(domain.FieldVillage)
		due = append(due, matter.Alarm{Reason: reason, Level: level, Record: response.ID, For: response.Custodian,
			Clock: of.ID.String() + "/" + cause, Village: village, Text: f.app.Node.Policy().Name(village)})
	}
	for _, list := range e.Lists {
		for line, h := range list.Lines {
			switch late := f.lastLate(response, h); {
			case h.Repeats:
			case response.State == "active" && h.Cause != "":
				add(reasonStays, 1, list.Record, fmt.Sprintf("%d/%s/%d", line, h.Cause, falseAllClears(h)))
			case late != nil && h.Remains():
				add(reasonLate, 1, list.Record, fmt.Sprintf("%d/%s", line, late.ID))
			case late != nil: // The good news of one outbox shares an alarm.
				add(reasonLate, 3, list.Record, fmt.Sprint(late.Arrived/time.Minute.Milliseconds()))
			}
		}
	}
	roll, err := incident.Of(f.app).RollOf(response)
	if err != nil {
		return due, errors.Join(failed, err)
	}
	calls, err := f.callsOf(e.Lists)
	for _, call := range calls {
		if call != nil && call.State == "active" && response.State == "active" && f.callState(roll, call) == "unanswered" {
			add(reasonSilent, 1, call, "")
		}
	}
	return due, errors.Join(failed, err)
}

// falseAllClears counts the withdrawn reports that people had left. Each may have ended an alarm, which must ring again.
func falseAllClears(h incident.Line) (n int) {
	for _, o := range h.History {
		if o.Withdrawn && o.Saw == household.Moved {
			n++
		}
	}
	return n
}

func isLate(response *domain.Record, o household.Observation) bool {
	return response.State != "active" && o.Arrived > records.LastStep(response, domain.StepEnd).At
}

// lastLate returns the last observation that came after the end and is news to the desk, or nil.
func (f evacuations) lastLate(response *domain.Record, h incident.Line) *household.Observation {
	p := f.app.Node.Policy()
	for _, o := range slices.Backward(h.History) {
		if !isLate(response, o) || f.now()-o.Arrived > lateFor.Milliseconds() {
			continue
		}
		who, _ := envelope.ParseRecordID(o.Who) // The box wrote an account here.
		if a := p.Accounts[who]; a == nil || !p.Runs(policy.Caller{Subject: domain.Subject{Grants: a.Grants}}, response.Custodian) {
			return &o
		}
	}
	return nil
}
