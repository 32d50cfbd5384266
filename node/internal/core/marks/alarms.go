package marks

import (
	"cmp"

	"github.com/fengqiao/fengqiao/node/domain"
)

// standIns has the reasons of alarms that release 0.5 stores as an input of the first step, each with the code that it stores in
// the field. Unless a feature registers a rule for the reason, the alarm ends as those with that code do.
// Any other reason is stored in the field itself.
var standIns = map[string]string{
	"callout_reply":      "outer_added",
	"callout_stray":      "outer_added",
	"callout_telephone":  "manual",
	"conversion_refused": "outer_added",
	"danger":             "manual",
	"household_stays":    "manual",
	"late_tick":          "added",
	"platform_silent":    "silent",
	"sensor_maybe_alarm": "sensor_fault",
	"sensors_deaf":       "silent",
	"sensors_gap":        "silent",
	"signal_lost":        "input_refused",
	"ticket_twice":       "outer_added",
	"unit_answer":        "outer_added",
	"village_silent":     "manual",
	"warning_unread":     "graver",
}

// StoredReason returns how the reason of an alarm is stored: the code of its field, and the inputs of its first step.
func StoredReason(reason string) (code string, inputs map[string]any) {
	if standIns[reason] != "" {
		inputs = map[string]any{domain.InReason: reason}
	}
	return cmp.Or(standIns[reason], reason), inputs
}

// AlarmReason returns why an alarm was raised.
func AlarmReason(alarm *domain.Record) string {
	if len(alarm.Steps) > 0 && alarm.Steps[0].Actor.Role == domain.RoleBox {
		if reason, _ := alarm.Steps[0].Inputs["reason"].(string); standIns[reason] != "" {
			return reason
		}
	}
	return alarm.Text("reason")
}
