package matter

import (
	"slices"

	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/ledger"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
)

// coreAlarmRules returns the rules of the core's own reasons. A reason without a rule is untilCleared.
func (b *Matters) coreAlarmRules() map[string]AlarmRule {
	return map[string]AlarmRule{
		reasonEmergency:        {Cause: emergencyCause},
		"red_card":             {Cause: redCardCause},
		"offered":              {Cause: whileOffered},
		records.ReasonReported: {Cause: b.untilReportTaken},
		records.ReasonRelieved: {Cause: UntilHeard},
		ReasonGraver:           {Cause: UntilHeard},
		"difficult":            {Cause: untilTakenUp},
		"group_petition":       {Cause: untilTakenUp},
		"instructed":           {Cause: untilTakenUp},
		"recalled":             {Cause: untilTakenUp},
		"same_report":          {Cause: untilTakenUp},
		"to_publish":           {Cause: untilTakenUp},
		"manual":               {Cause: untilTakenUp},
	}
}

// untilCleared is for news that outlasts its matter. A person ends the alarm, or the feature that raised it does with EndAlarm.
func untilCleared(a OpenAlarm) (Cause, error) {
	if records.IsEmergency(a.Matter) {
		return CauseUnattended, nil
	}
	return CauseWaits, nil
}

// UntilHeard ends an alarm once it is acknowledged.
func UntilHeard(a OpenAlarm) (Cause, error) {
	if a.Alarm.State == "acknowledged" {
		return CauseHandled, nil
	}
	return CauseWaits, nil
}

func untilTakenUp(a OpenAlarm) (Cause, error) {
	switch {
	case a.Matter.Custodian != a.Alarm.Custodian, a.Closed():
		return CauseGone, nil
	case takenUp(a):
		return CauseHandled, nil
	}
	return untilCleared(a)
}

// emergencyCause keeps an emergency in view until it is closed, handed over or downgraded.
func emergencyCause(a OpenAlarm) (Cause, error) {
	if ringsByUrgency(a.Def) && !records.IsEmergency(a.Matter) {
		return CauseGone, nil
	}
	cause, err := untilTakenUp(a)
	if cause == CauseHandled {
		return CauseInHand, err
	}
	return cause, err
}

func redCardCause(a OpenAlarm) (Cause, error) {
	if slices.ContainsFunc(falseAlarms(a.Matter), func(lifted Alarm) bool { return lifted.ID() == a.Alarm.ID }) {
		return CauseFalse, nil
	}
	return untilTakenUp(a)
}

func whileOffered(a OpenAlarm) (Cause, error) {
	if offer := a.Matter.Offer; offer == nil || offer.To != a.Alarm.Custodian {
		return CauseGone, nil
	}
	return untilCleared(a)
}

// untilReportTaken ends the alarm over a response's report when somebody here has taken it, or a newer report rings.
func (b *Matters) untilReportTaken(a OpenAlarm) (Cause, error) {
	if e := domain.ReportTo(b.Ledger.Policy.Load(), a.Matter, a.Alarm.Custodian); e == nil || ReportAlarm(a.Matter, e).ID() != a.Alarm.ID {
		return CauseHandled, nil
	}
	return untilCleared(a)
}

// ringing are the effects that ring with whom they ask for something.
var ringing = map[domain.Effect]string{domain.OfferTo: "offered", domain.Instruct: "instructed", domain.Recall: "recalled",
	domain.Urge: "instructed", domain.IssueCard: "instructed"}

// takingUp are the effects by which people work on a matter; a correction, a
// paper or a note is none.
var takingUp = []domain.Effect{domain.Move, domain.AskAssist, domain.Suspend, domain.Resume, domain.Extend, domain.MergeFrom,
	domain.OfferTo, domain.TakeOver, domain.ReturnOffer, domain.Recall}

// takenUp reports whether somebody has worked on the matter, or started a response to it, since the alarm was first raised.
func takenUp(a OpenAlarm) bool {
	r, since := a.Matter, a.Alarm.CreatedAt
	responded := records.Responded(r) &&
		slices.ContainsFunc(r.Appended, func(e domain.Entry) bool { return e.Effect == domain.LinkTo && e.At >= since })
	return responded || slices.ContainsFunc(r.Steps, func(e domain.Entry) bool {
		return !e.Actor.User.IsZero() && slices.Contains(takingUp, e.Effect) &&
			(e.At > since || grewGrave(a.Def, e) && graveAlarm(r, e).ID() == a.Alarm.ID)
	})
}

// ruleRound tells apart the alarms that a kind asks for after one step taken
// again; a matter is created once.
func ruleRound(e domain.Entry) int64 {
	if e.Effect == domain.Create {
		return 0
	}
	return ledger.OpRound(e.Op)
}

// reasonEmergency is why the gravest alarm of a matter rings, as a code.
const reasonEmergency = "emergency"

// ReasonGraver rings for a higher warning level that is no emergency, or whose matter lies elsewhere.
const ReasonGraver = "graver"

// ringsByUrgency: the kind has its emergencies ring as they are reported.
func ringsByUrgency(def *domain.Definition) bool {
	return slices.ContainsFunc(def.Alarms, func(a domain.AlarmRule) bool {
		return a.Reason == reasonEmergency && a.When.Field == records.FieldUrgency
	})
}

// grewGrave reports whether a step made an emergency of a matter that was none, by
// a second call, a merge, a correction, or as it was accepted or sent out; or whether
// it brought one to another house, where none rings yet, or raised its warning level.
func grewGrave(def *domain.Definition, e domain.Entry) bool {
	became := e.Effect != domain.Create && slices.Contains(e.Changed, records.FieldUrgency) &&
		e.Was[records.FieldUrgency] != records.UrgencyEmergency
	rose := e.Effect == domain.Move && e.Actor.Role == domain.RoleBox && slices.Contains(e.Changed, "warning")
	return (became || rose || e.Effect == domain.TakeOver) && ringsByUrgency(def)
}

func graveAlarm(r *domain.Record, e domain.Entry) Alarm {
	return Alarm{Reason: reasonEmergency, Level: 1, Record: r.ID, Round: ledger.OpRound(e.Op), Target: r.Holder, For: r.Custodian}
}

// raisedBy names the alarms that a matter may have raised until now.
func raisedBy(def *domain.Definition, r *domain.Record) (all []Alarm) {
	for _, e := range records.AllEntries(r) {
		for _, rule := range def.Alarms {
			if rule.Step == e.Step {
				all = append(all, Alarm{Reason: rule.Reason, Record: r.ID, Round: ruleRound(e)})
			}
		}
		if grewGrave(def, e) {
			all = append(all, graveAlarm(r, e))
		}
		if reason, ok := ringing[e.Effect]; ok {
			all = append(all, Alarm{Reason: reason, Record: r.ID, Round: ledger.OpRound(e.Op)})
		}
	}
	for _, c := range r.Cards {
		if c.Colour == records.Red {
			_, alarm := redAlarms(r, c.Clock, c.Round)
			all = append(all, alarm)
		}
	}
	return append(all, reportAlarms(def, r)...)
}
