package sensors

import (
	"cmp"
	"context"
	"errors"
	"maps"
	"math"
	"slices"
	"strings"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/app"
	"github.com/fengqiao/fengqiao/node/internal/core/intake"
	"github.com/fengqiao/fengqiao/node/internal/core/ledger"
	"github.com/fengqiao/fengqiao/node/internal/core/marks"
	"github.com/fengqiao/fengqiao/node/internal/core/matter"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/lib/seal"
	"github.com/fengqiao/fengqiao/node/internal/model/incident"
	"github.com/fengqiao/fengqiao/node/internal/model/integration"
)

// The box that hears a warning notes each change on its events. Whichever box has an event, or a response to it, follows those notes.

const (
	fieldWarning  = "warning"
	fieldContent  = "content"
	reasonWeather = "weather"
	reasonUpdated = "outer_added"
	// recentNotes is how many of an event's newest notes are followed.
	recentNotes = 20
)

// tell notes a changed state on the newest event of a storm, and on the earlier ones that people still work on.
func (b *storms) tell(ctx context.Context, w *storm) (failed error) {
	if len(w.Events) == 0 {
		return nil
	}
	current, inForce := w.Current(w.now)
	earlier, _ := w.stored.Current(0) // At time 0 nothing has expired that was not stored as expired.
	now, err := b.eventWords(w, current)
	was, failed := b.eventWords(w, earlier)
	if err = errors.Join(err, failed); err != nil {
		return err
	}
	open := marks.WarningState.Values()
	if inForce {
		open[domain.InColour] = levelCode(current.Level)
	}
	silenced := slices.DeleteFunc(w.Silenced(w.now), func(cause string) bool {
		return w.isGauge() || slices.Contains(w.stored.Silenced(0), cause)
	})
	if len(silenced) > 0 {
		marks.SetCauses(open, silenced...)
		open[domain.InReason] = "normal"
		if inForce {
			open[domain.InReason] = urgencyOfBulletin(current)
		}
	} else if now == was && current.Level == earlier.Level {
		return nil
	}
	for i, id := range w.Events {
		r, err := b.find(id)
		if r == nil || r.Erased {
			failed = errors.Join(failed, err)
			continue
		}
		responses, err := incident.Of(b.app).ResponsesTo(r)
		if err == nil && (i == len(w.Events)-1 || !b.integrations.Done(r) || len(responses)+len(silenced) > 0) {
			err = b.noteState(ctx, w.tenant, r, was, now, open)
		}
		failed = errors.Join(failed, err)
	}
	return failed
}

// noteState writes the words of a state as a note, and follows it. Before the first change it keeps the words that the event came with.
func (b *storms) noteState(ctx context.Context, tenant string, r *domain.Record, was, now words, open map[string]any) (err error) {
	note := func(said words, open map[string]any) (*domain.Record, error) {
		open[domain.InRound] = int64(len(stateNotes(r)))
		return b.app.Commands.StepWith(ctx, b.app.Commands.SystemCaller(tenant), r.ID, integration.StepSignal, "",
			matter.Input{Note: said.title + "\n" + said.text}, open)
	}
	if len(stateNotes(r)) == 0 {
		first, err := b.wordsOf(r)
		if err != nil {
			return err
		}
		if first.title != "" && !editedSince(r, domain.FieldTitle, 0) {
			was.title = first.title
		}
		if first.text != "" && !editedSince(r, fieldContent, 0) {
			was.text = first.text
		}
		was.title = cmp.Or(was.title, now.title)
		if r, err = note(was, marks.WarningBefore.Values()); err != nil {
			return err
		}
	}
	if r, err = note(now, maps.Clone(open)); err != nil {
		return err
	}
	if err := b.follow(ctx, r); err != nil { // The note reaches followChanged too, which is retried and shows in the box's health.
		b.app.Log.Warn("an event does not follow its warning yet", "err", err)
	}
	return nil
}

// stateNotes returns the notes with the words of a warning, the oldest first.
func stateNotes(r *domain.Record) (notes []domain.Entry) {
	for _, e := range r.Appended {
		if mark := marks.Of(e); e.Actor.Role == domain.RoleBox && (mark == marks.WarningState || mark == marks.WarningBefore) {
			notes = append(notes, e)
		}
	}
	round := func(e domain.Entry) int64 {
		n, _ := e.Inputs["round"].(int64)
		return n
	}
	slices.SortStableFunc(notes, func(x, y domain.Entry) int { return cmp.Compare(round(x), round(y)) })
	return notes
}

// editedSince reports whether a person has changed a field after a time.
func editedSince(r *domain.Record, path string, since int64) bool {
	return slices.ContainsFunc(r.Steps, func(e domain.Entry) bool {
		was, open := e.Was[path]
		return e.At > since && !e.Actor.User.IsZero() && slices.Contains(e.Changed, path) && (!open || was != r.Open[path] || was == nil)
	})
}

func (b *storms) wordsOf(r *domain.Record) (words, error) {
	values, err := b.app.Records.Carry(r, app.SameComplaint).Values(domain.FieldTitle, fieldContent)
	return words{records.Text(values[domain.FieldTitle]), records.Text(values[fieldContent])}, err
}

// noteText returns the text of a note, or "" if this box cannot read it.
func (b *storms) noteText(r *domain.Record, e domain.Entry) (string, error) {
	for _, sealed := range e.Sealed {
		if sealed.Path == domain.InNote && sealed.Part == seal.Full {
			if text, err := b.app.Records.Carry(r, app.SameComplaint).Field(sealed); !ledger.Unreadable(err) {
				return text, err
			}
		}
	}
	return "", nil
}

func (b *storms) eachOpenEvent(_ context.Context, visit func(envelope.RecordID) error) error {
	return b.app.Records.Each(records.KeyOf("ko", records.KindEvent), 0, math.MaxInt64, func(r *domain.Record) error {
		if len(stateNotes(r)) == 0 {
			return nil
		}
		return visit(r.ID)
	})
}

// followChanged follows the notes that came from another box, and reaches a response that began with older words.
func (b *storms) followChanged(ctx context.Context, event *domain.Record) error {
	if len(stateNotes(event)) == 0 {
		return nil
	}
	b.mu.Lock()
	defer b.mu.Unlock()
	event, err := b.app.Records.Record(event.ID)
	if err != nil {
		return err
	}
	return b.follow(ctx, event)
}

// follow brings an event, its alarms and its responses to the state in its newest note, as far as this box has them.
func (b *storms) follow(ctx context.Context, event *domain.Record) error {
	notes := stateNotes(event)
	if len(notes) == 0 || event.Erased || marks.Of(notes[len(notes)-1]) != marks.WarningState {
		return nil
	}
	if len(notes) > recentNotes {
		notes = slices.Delete(notes, 1, len(notes)-recentNotes)
	}
	var titles, texts, silenced []string
	for _, e := range notes {
		note, err := b.noteText(event, e)
		if err != nil {
			return err
		}
		title, text, _ := strings.Cut(note, "\n")
		titles, texts, silenced = append(titles, title), append(texts, text), append(silenced, marks.CausesOf(e)...)
	}
	followers, failed := incident.Of(b.app).ResponsesTo(event)
	if b.app.Node.HoldsSeat(event.Custodian) && !b.integrations.Done(event) {
		followers = append(followers, event)
	}
	for _, r := range followers {
		fields := map[string]any{}
		if r == event {
			fields = levelFields(event, notes[len(notes)-1])
		}
		failed = errors.Join(failed, b.reword(ctx, r, fields, titles, texts))
	}
	return errors.Join(failed, b.silence(ctx, event, silenced))
}

// levelFields returns the colour and the urgency that an event lacks. The urgency falls only when a warning ends
// before anybody has taken its event up.
func levelFields(event *domain.Record, note domain.Entry) map[string]any {
	fields := map[string]any{}
	colour, urgency := records.Text(note.Inputs["colour"]), records.Text(note.Inputs["reason"])
	if colour != event.Text(fieldWarning) && !editedSince(event, fieldWarning, note.At) && len(event.Children) == 0 {
		if fields[fieldWarning] = colour; colour == "" {
			fields[fieldWarning] = nil
		}
	}
	takenUp := slices.ContainsFunc(records.StandingSteps(event), func(e domain.Entry) bool { return e.To != "" && e.To != event.Steps[0].To })
	untouched := !takenUp && len(event.Children) == 0 && !records.Responded(event) && !editedSince(event, records.FieldUrgency, 0)
	if urgency != "" && untouched && records.Graver(event.Text(records.FieldUrgency), urgency) {
		fields[records.FieldUrgency] = urgency
	}
	return fields
}

// reword writes fields together with the newest title and text, wherever a record repeats earlier ones.
func (b *storms) reword(ctx context.Context, r *domain.Record, fields map[string]any, titles, texts []string) error {
	was, err := b.wordsOf(r)
	def, known := b.app.Node.Policy().Definition(r.Definition)
	if err != nil || !known || r.Erased {
		return err
	}
	if title := withNewest(was.title, titles); len([]rune(title)) > longestTitle && title != was.title {
		fields[domain.FieldTitle] = titles[len(titles)-1]
	} else if title != was.title {
		fields[domain.FieldTitle] = title
	}
	field, has := def.FieldAt(fieldContent)
	if text := withNewest(was.text, texts); has && text != was.text && int64(len([]rune(text))) <= field.Max {
		fields[fieldContent] = text
	}
	if len(fields) == 0 {
		return nil
	}
	_, err = b.app.Commands.StepWith(ctx, b.app.Commands.SystemCaller(r.Custodian), r.ID, records.StepRestate, "",
		matter.Input{Fields: fields}, marks.LevelFollowed.Values())
	return err
}

// withNewest replaces the longest wording that a text repeats word for word by the last wording. What people wrote around it stays.
func withNewest(text string, wordings []string) string {
	newest, found := wordings[len(wordings)-1], ""
	for _, wording := range wordings {
		if len(wording) > len(found) && strings.Contains(text, wording) {
			found = wording
		}
	}
	if newest == "" || found == "" || strings.Contains(text, newest) && !strings.Contains(found, newest) {
		return text
	}
	return strings.Replace(text, found, newest, 1)
}

// silence clears the alarms that some messages raised over an event, or over the matter that it was merged into.
func (b *storms) silence(ctx context.Context, event *domain.Record, causes []string) error {
	if len(causes) == 0 {
		return nil
	}
	lead, failed := b.integrations.Leading(event)
	if failed != nil {
		return failed
	}
	var alarms []matter.Alarm
	for _, cause := range causes {
		if cause == event.ID.String() { // An event has the id of the message that opened it.
			alarms = append(alarms, matter.Alarm{Reason: "emergency", Record: event.ID}, matter.Alarm{Reason: reasonWeather, Record: event.ID})
		}
		for _, r := range slices.Compact([]*domain.Record{event, lead}) {
			alarms = append(append(alarms, intake.AlarmsCausedBy(r, cause)...),
				matter.Alarm{Reason: reasonWeather, Record: r.ID, Clock: cause}, matter.Alarm{Reason: reasonUpdated, Record: r.ID, Clock: cause})
		}
	}
	for _, alarm := range alarms {
		failed = errors.Join(failed, b.app.Commands.EndAlarm(ctx, alarm.ID(), matter.CauseGone, "预警已解除或过期"))
	}
	return failed
}
