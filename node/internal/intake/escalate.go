package intake

import (
	"cmp"
	"context"
	"errors"
	"math"
	"regexp"
	"slices"

	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/errs"
	"github.com/fengqiao/fengqiao/node/internal/ledger"
	"github.com/fengqiao/fengqiao/node/internal/matter"
	"github.com/fengqiao/fengqiao/node/internal/policy"
	"github.com/fengqiao/fengqiao/node/internal/records"
)

// Escalation is a source's word that a matter has become graver.
type Escalation struct {
	Urgency string
	Warning string // "1" (red) to "4" (blue), or "" for none
	Note    string
	// RangHere says that this desk has heard it through another matter.
	RangHere bool
}

const (
	fieldWarning = "warning"
	stepChanged  = "outer_changed"
)

// ColourWords are the warning levels in Chinese, by their code.
var ColourWords = map[string]string{"1": "红色", "2": "橙色", "3": "黄色", "4": "蓝色"}

var colourInTitle = regexp.MustCompile(`[红橙黄蓝]色预警`)

// Escalate raises the level of a matter and rings. If another box has the matter, or it has ended,
// this desk hears it too, since the line may be cut; the other box raises the level when the note arrives.
func (in Intake) Escalate(ctx context.Context, box policy.Caller, r *domain.Record, e Escalation) error {
	m := in.matters
	if m.Sits(r.Custodian) && !in.ended(r) {
		return in.raise(ctx, r, e, nil)
	}
	open := map[string]any{domain.InRelation: records.MarkLevelRose, domain.InReason: e.Urgency, domain.InColour: e.Warning}
	r, err := m.StepWith(ctx, box, r.ID, StepSignal, "", matter.Input{Note: e.Note}, open)
	if err != nil {
		return err
	}
	if higherWarning(e.Warning, r.Text(fieldWarning)) {
		if err := in.followResponses(ctx, r, e); err != nil {
			return err
		}
	}
	own := slices.DeleteFunc(pendingEscalations(r), func(e domain.Entry) bool { return e.Op.Origin != m.ID.Origin() })
	if len(own) == 0 || e.RangHere {
		return nil // the other box has applied it already, or this desk knows
	}
	tenant := m.Policy.Load().TenantOfCaller(box)
	alarm := graverAlarm(r, e.Urgency, own[len(own)-1], tenant)
	if tenant != r.Custodian {
		alarm.Clock = tenant // tells this alarm from the one at the other box
	}
	return m.Raise(ctx, alarm)
}

func graverAlarm(r *domain.Record, urgency string, cause domain.Entry, at string) matter.Alarm {
	a := matter.Alarm{Reason: matter.ReasonGraver, Level: 2, Record: r.ID, Round: ledger.OpRound(cause.Op), Target: r.Holder, For: at}
	if urgency == records.UrgencyEmergency {
		a.Level = 1
	}
	return a
}

func (in Intake) ended(r *domain.Record) bool {
	def, known := in.matters.Policy.Load().Definition(r.Definition)
	return !known || Over(def, r.State)
}

// Over reports whether the work on a matter is over in a state.
func Over(def *domain.Definition, state string) bool {
	s, known := def.State(state)
	return known && (s.Closed || s.Tone == "good") || state == "resolved" || state == "self_resolved"
}

// pendingEscalations returns the notes with a higher level that no step has applied yet.
func pendingEscalations(r *domain.Record) (pending []domain.Entry) {
	for _, e := range r.Appended {
		if records.MarkOf(e) == records.MarkLevelRose && e.Actor.Role == domain.RoleBox &&
			!slices.ContainsFunc(r.Steps, func(s domain.Entry) bool { return s.Inputs["quote"] == domain.OpText(e.Op) }) {
			pending = append(pending, e)
		}
	}
	return pending
}

// Pending returns the highest urgency and warning level that were reported for a matter and not applied.
func Pending(r *domain.Record) (highest Escalation) {
	for _, e := range pendingEscalations(r) {
		if urgency := records.Text(e.Inputs["reason"]); records.Graver(urgency, highest.Urgency) {
			highest.Urgency = urgency
		}
		if warning := records.Text(e.Inputs["colour"]); higherWarning(warning, highest.Warning) {
			highest.Warning = warning
		}
	}
	return highest
}

func higherWarning(level, than string) bool { return level != "" && level < cmp.Or(than, "9") }

// applyEscalations raises the level of the matters here for which another box reported one.
func (in Intake) applyEscalations(ctx context.Context) (failed error) {
	m := in.matters
	for _, tenant := range m.Policy.Load().SeatsOf(m.ID.Origin(), m.Organisation()) {
		err := m.EachBetween(escalatedKey(tenant), 0, math.MaxInt64, func(r *domain.Record) error {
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
	e := Escalation{Urgency: records.Text(note.Inputs["reason"]), Warning: records.Text(note.Inputs["colour"])}
	r, err := m.Record(r.ID) // an earlier note may have changed it
	if err != nil {
		return err
	}
	if in.ended(r) { // it ended before the news arrived, or was merged
		alarm := graverAlarm(r, e.Urgency, note, r.Custodian)
		if _, err := m.Record(alarm.ID()); !errors.Is(err, errs.ErrNotFound) {
			return err
		}
		return m.Raise(ctx, alarm)
	}
	if len(note.Sealed) > 0 {
		if e.Note, err = m.Open(r, note.Sealed[0]); err != nil && !ledger.Unreadable(err) {
			return err
		}
	}
	return in.raise(ctx, r, e, map[string]any{domain.InQuote: domain.OpText(note.Op)})
}

// raise writes the level with the titles and texts that name it, as one request, and rings.
func (in Intake) raise(ctx context.Context, r *domain.Record, e Escalation, open map[string]any) error {
	m := in.matters
	fields, warning := map[string]any{}, r.Text(fieldWarning)
	if records.Graver(e.Urgency, r.Text(records.FieldUrgency)) {
		fields[records.FieldUrgency] = e.Urgency
	}
	if higherWarning(e.Warning, warning) {
		warning = e.Warning
	}
	if e.Warning != "" && e.Warning == warning { // also at a second peak, so that an emergency rings again
		fields[fieldWarning] = warning
	}
	input := matter.Input{Fields: fields}
	if open == nil { // otherwise the note that it quotes says so already
		input.Note = e.Note
	}
	d, err := m.DraftStep(m.BoxCallerFor(r.Custodian), r.ID, stepChanged, "", input)
	if err != nil {
		return err
	}
	d.Open = open
	drafts := []*matter.Draft{d}
	if warning != r.Text(fieldWarning) {
		if drafts, err = in.followLevel(r, e, drafts); err != nil {
			return err
		}
	}
	after, err := m.SubmitAll(ctx, drafts)
	if err != nil || len(fields) == 0 && e.Warning == "" || len(fields) > 0 && records.IsEmergency(after[0]) { // that rings by itself
		return err
	}
	return m.Raise(ctx, graverAlarm(after[0], e.Urgency, after[0].Steps[len(after[0].Steps)-1], r.Custodian))
}

// followLevel drafts the new colour and reading for an event and for the responses to it.
func (in Intake) followLevel(event *domain.Record, e Escalation, drafts []*matter.Draft) ([]*matter.Draft, error) {
	m := in.matters
	responses, err := in.matters.StepHooks.Responses(event)
	if err != nil {
		return nil, err
	}
	if m.Sits(event.Custodian) && !in.ended(event) {
		responses = append(responses, event)
	}
	for _, r := range responses {
		values, err := m.PlainValues(r, domain.FieldTitle, fieldContent)
		if err != nil {
			return nil, err
		}
		fields := map[string]any{}
		if title := records.Text(values[domain.FieldTitle]); colourInTitle.MatchString(title) {
			fields[domain.FieldTitle] = colourInTitle.ReplaceAllString(title, ColourWords[e.Warning]+"预警")
		}
		if text := newReading(records.Text(values[fieldContent]), e.Note); text != "" {
			fields[fieldContent] = text
		}
		if len(fields) == 0 {
			continue
		}
		d, err := m.DraftStep(m.BoxCallerFor(r.Custodian), r.ID, records.StepRestate, "", matter.Input{Fields: fields})
		if err != nil {
			return nil, err
		}
		d.Open = map[string]any{domain.InRelation: records.MarkLevelFollowed}
		drafts = append(drafts, d)
	}
	return drafts, nil
}

// readingLine finds the sentence in which a device reported its level.
var readingLine = regexp.MustCompile(`[^。\n]*[达降]到[红橙黄蓝]色预警值[^。\n]*。?`)

const longestContent = 2000 // characters

// newReading replaces the reported level in a text and keeps what people wrote around it.
// It returns "" if the text reports no level.
func newReading(text, note string) string {
	at := readingLine.FindStringIndex(text)
	if at == nil || note == "" {
		return ""
	}
	if text = text[:at[0]] + cmp.Or(readingLine.FindString(note), note) + text[at[1]:]; len([]rune(text)) > longestContent {
		return ""
	}
	return text
}

// followResponses updates the responses here whose event lies at another box.
func (in Intake) followResponses(ctx context.Context, event *domain.Record, e Escalation) error {
	drafts, err := in.followLevel(event, e, nil)
	if err != nil || len(drafts) == 0 {
		return err
	}
	_, err = in.matters.SubmitAll(ctx, drafts)
	return err
}
