package intake

import (
	"cmp"
	"context"
	"errors"
	"math"
	"slices"
	"strings"

	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/ledger"
	"github.com/fengqiao/fengqiao/node/internal/core/marks"
	"github.com/fengqiao/fengqiao/node/internal/core/matter"
	"github.com/fengqiao/fengqiao/node/internal/core/policy"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/core/status"
	"github.com/fengqiao/fengqiao/node/internal/lib/errs"
)

// Escalation is a source's word that a matter has become graver.
type Escalation struct {
	Urgency string
	Warning string // "1" (red) to "4" (blue), or "" for none
	Note    string
	// Cause names the message behind it, so that AlarmsCausedBy finds its alarms.
	Cause string
	// RangHere says that this desk has heard it through another matter.
	RangHere bool
}

const (
	fieldWarning = "warning"
	stepChanged  = "outer_changed"
)

// Escalate raises the level of a matter and rings. If another box has the matter, or it has ended,
// this desk hears it too, since the line may be cut; the other box raises the level when the note arrives.
func (in Intake) Escalate(ctx context.Context, box policy.Caller, r *domain.Record, e Escalation) error {
	m := in.matters
	if m.Ledger.HoldsSeat(r.Custodian) && !in.ended(r) {
		return in.raise(ctx, r, e, map[string]any{})
	}
	open := marks.LevelRose.With(map[string]any{domain.InReason: e.Urgency, domain.InColour: e.Warning})
	r, err := m.StepWith(ctx, box, r.ID, StepSignal, "", matter.Input{Note: e.Note}, e.withCause(open))
	if err != nil {
		return err
	}
	own := slices.DeleteFunc(pendingEscalations(r), func(e domain.Entry) bool { return e.Op.Origin != m.Ledger.ID.Origin() })
	if len(own) == 0 || e.RangHere {
		return nil // the other box has applied it already, or this desk knows
	}
	tenant := m.Ledger.Policy.Load().TenantOfCaller(box)
	alarm := graverAlarm(r, e.Urgency, own[len(own)-1], tenant)
	if tenant != r.Custodian {
		alarm.Clock = tenant // tells this alarm from the one at the other box
	}
	return m.RaiseAlarm(ctx, alarm)
}

func graverAlarm(r *domain.Record, urgency string, cause domain.Entry, at string) matter.Alarm {
	a := matter.Alarm{Reason: matter.ReasonGraver, Level: 2, Record: r.ID, Round: ledger.OpRound(cause.Op), Target: r.Holder, For: at}
	if urgency == records.UrgencyEmergency {
		a.Level = 1
	}
	return a
}

func (in Intake) ended(r *domain.Record) bool {
	def, known := in.matters.Ledger.Policy.Load().Definition(r.Definition)
	return !known || status.IsOver(def, r)
}

// pendingEscalations returns the notes with a higher level that no step has applied yet.
func pendingEscalations(r *domain.Record) (pending []domain.Entry) {
	for _, e := range r.Appended {
		if marks.Of(e) == marks.LevelRose && e.Actor.Role == domain.RoleBox &&
			!slices.ContainsFunc(r.Steps, func(s domain.Entry) bool { return s.Inputs["quote"] == domain.OpText(e.Op) }) {
			pending = append(pending, e)
		}
	}
	return pending
}

func (e Escalation) withCause(open map[string]any) map[string]any {
	if e.Cause != "" {
		marks.SetCauses(open, e.Cause)
	}
	return open
}

func causeOf(e domain.Entry) string { return strings.Join(marks.CausesOf(e), "") }

// AlarmsCausedBy returns the alarms that the escalations with a cause may have raised over a matter.
// A stored rise may name no cause. On a matter that nothing was merged into, it goes by the matter's own id.
func AlarmsCausedBy(r *domain.Record, cause string) (alarms []matter.Alarm) {
	for _, e := range records.AllEntries(r) {
		if (e.Step == stepChanged || marks.Of(e) == marks.LevelRose) &&
			(causeOf(e) == cause || causeOf(e) == "" && cause == r.ID.String() && len(r.Children) == 0) {
			alarms = append(alarms, graverAlarm(r, "", e, ""), matter.Alarm{Reason: "emergency", Record: r.ID, Round: ledger.OpRound(e.Op)})
		}
	}
	return alarms
}

func higherWarning(level, than string) bool { return level != "" && level < cmp.Or(than, "9") }

// applyEscalations raises the level of the matters here for which another box reported one.
func (in Intake) applyEscalations(ctx context.Context) (failed error) {
	m := in.matters
	for _, tenant := range m.Ledger.Policy.Load().SeatsOf(m.Ledger.ID.Origin(), m.Ledger.Organisation()) {
		err := m.Ledger.EachBetween(escalatedKey(tenant), 0, math.MaxInt64, func(r *domain.Record) error {
			for _, note := range pendingEscalations(r) {
				failed = errors.Join(failed, in.apply(ctx, r, note))
			}
			return ctx.Err()
		})
		failed = errors.Join(failed, err)
	}
	return failed
}

func (in Intake) apply(ctx context.Context, r *domain.Record, note domain.Entry) error {
	m := in.matters
	e := Escalation{Urgency: records.Text(note.Inputs["reason"]), Warning: records.Text(note.Inputs["colour"]), Cause: causeOf(note)}
	r, err := m.Ledger.Record(r.ID) // an earlier note may have changed it
	if err != nil {
		return err
	}
	if in.ended(r) { // it ended before the news arrived, or was merged
		alarm := graverAlarm(r, e.Urgency, note, r.Custodian)
		if _, err := m.Ledger.Record(alarm.ID()); !errors.Is(err, errs.ErrNotFound) {
			return err
		}
		return m.RaiseAlarm(ctx, alarm)
	}
	return in.raise(ctx, r, e, map[string]any{domain.InQuote: domain.OpText(note.Op)})
}

// raise writes the higher urgency and level, and rings.
func (in Intake) raise(ctx context.Context, r *domain.Record, e Escalation, open map[string]any) error {
	m := in.matters
	fields := map[string]any{}
	if records.Graver(e.Urgency, r.Text(records.FieldUrgency)) {
		fields[records.FieldUrgency] = e.Urgency
	}
	again := e.Warning != "" && e.Warning == r.Text(fieldWarning) && e.Urgency == records.UrgencyEmergency
	if again || higherWarning(e.Warning, r.Text(fieldWarning)) { // Writing the level makes an emergency ring again.
		fields[fieldWarning] = e.Warning
	}
	d, err := m.DraftStep(m.Ledger.SystemCaller(r.Custodian), r.ID, stepChanged, "", matter.Input{Fields: fields, Note: e.Note})
	if err != nil {
		return err
	}
	d.Open = e.withCause(open)
	after, err := m.Submit(ctx, d)
	if err != nil || len(fields) == 0 && e.Warning+e.Cause == "" || len(fields) > 0 && records.IsEmergency(after[0]) { // that rings by itself
		return err
	}
	return m.RaiseAlarm(ctx, graverAlarm(after[0], e.Urgency, after[0].Steps[len(after[0].Steps)-1], r.Custodian))
}
