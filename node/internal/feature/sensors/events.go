package sensors

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"maps"
	"strconv"
	"time"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/errs"
	"github.com/fengqiao/fengqiao/node/internal/intake"
	"github.com/fengqiao/fengqiao/node/internal/integration"
	"github.com/fengqiao/fengqiao/node/internal/matter"
	"github.com/fengqiao/fengqiao/node/internal/records"
)

// numberedEvent is the id that release de1ca4a5 gives to a device's events, counted from 1.
func (s *sensor) numberedEvent(round int) envelope.RecordID {
	return integration.ID("sensor", s.ID.String(), strconv.Itoa(round))
}

// recentEvents is how many of a device's newest events are looked through for one that runs.
const recentEvents = 20

// latest is the matter in which a device's running or last event is dealt with; nil before the first.
func (b *Sensors) latest(s *sensor) (last *domain.Record, err error) {
	err = b.eachEvent(s, func(r *domain.Record) bool {
		if last == nil || !b.integrations.Done(r) {
			last = r
		}
		return b.integrations.Done(r)
	})
	return last, err
}

// eachEvent visits the matters in which a device's events are dealt with, the newest first, while visit returns true.
func (b *Sensors) eachEvent(s *sensor, visit func(*domain.Record) bool) error {
	ids, err := b.eventsOf(s)
	if err != nil {
		return err
	}
	for _, id := range ids {
		r, err := b.integrations.Find(id)
		if r != nil {
			r, err = b.integrations.Leading(r)
		}
		if err != nil || r != nil && !visit(r) {
			return err
		}
	}
	return nil
}

// eventsOf lists the newest events of a device, beginning with the one that this process made last.
func (b *Sensors) eventsOf(s *sensor) (ids []envelope.RecordID, err error) {
	if !s.event.IsZero() {
		ids = append(ids, s.event)
	}
	hits, err := b.app.Records.Scan(matter.MadeFromKey(s.ID), nil, true, recentEvents)
	for _, hit := range hits {
		ids = append(ids, hit.ID)
	}
	if len(ids) > 0 || err != nil {
		return ids, err
	}
	for round := 1; ; round++ { // the index is still being built after an upgrade
		r, err := b.integrations.Find(s.numberedEvent(round))
		if r == nil {
			return ids, err
		}
		ids = []envelope.RecordID{r.ID}
	}
}

func (b *Sensors) alarmed(ctx context.Context, s *sensor, in observation, level int) (SignalOutcome, error) {
	r, err := b.latest(s)
	if err != nil {
		return SignalOutcome{}, err
	}
	outcome := "grouped"
	switch {
	case r == nil || b.integrations.Done(r) && !b.lingers(s, r, level):
		outcome = "new"
		r, err = b.report(ctx, s, in, level)
	case !b.integrations.Done(r) && (s.graver(r, in, level) || s.peaksAgain(level)):
		outcome = "graver"
		r, err = b.escalate(ctx, s, r, in, level)
	default:
		s.repeats++
	}
	if err != nil {
		return SignalOutcome{}, err
	}
	if s.keep(in, level); outcome != "grouped" {
		s.noted = s.heard
	}
	return SignalOutcome{Outcome: outcome, ID: r.ID.String(), Number: r.Number}, nil
}

// keep notes the level at which a device stands, so that reaching a higher one counts again.
func (s *sensor) keep(in observation, level int) {
	if in.Value != nil || level != 0 && s.held == 0 {
		s.held, s.measured = level, s.measured || in.Value != nil
	}
	s.alarming = in.Alarm || s.alarming && in.Value == nil
}

func (s *sensor) rises(level int) bool { return s.held == 0 || level < s.held }

// escalate raises the level of a device's running events and returns the one at its own desk. If all
// were handed over, that desk gets a new one: it has to warn and move its people, also with its line cut.
func (b *Sensors) escalate(ctx context.Context, s *sensor, latest *domain.Record, in observation,
	level int) (own *domain.Record, err error) {
	e := intake.Escalation{Urgency: s.urgencyOf(in, level), Note: s.says(in, level)}
	if level != plainAlarm {
		e.Warning = strconv.Itoa(level)
	}
	again, elsewhere := !s.graver(latest, in, level), map[envelope.RecordID]*domain.Record{}
	err = b.eachEvent(s, func(r *domain.Record) bool {
		switch {
		case b.integrations.Done(r):
		case r.Custodian == s.Custodian:
			own = cmp.Or(own, r)
		default:
			elsewhere[r.ID] = r
		}
		return true
	})
	matters, box := b.app.Intake, b.app.Commands.SystemCaller(s.Custodian)
	switch {
	case err != nil:
	case own != nil:
		err, e.RangHere = matters.Escalate(ctx, box, own, e), true
	default:
		own, err = b.report(ctx, s, in, level)
		e.RangHere = e.Urgency == records.UrgencyEmergency
	}
	for _, r := range elsewhere {
		err = errors.Join(err, matters.Escalate(ctx, box, r, e))
	}
	if err == nil && again {
		s.peaked[level] = s.heard
	}
	return own, err
}

// lingers reports whether a signal is still that of an event which people have ended: the
// water has not risen since, or the smoke has not cleared yet.
func (b *Sensors) lingers(s *sensor, r *domain.Record, level int) bool {
	if level != plainAlarm {
		unheard := intake.Pending(r).Warning // it was ended at another box before the higher level arrived
		return !s.rises(level) && (unheard == "" || strconv.Itoa(level) > unheard)
	}
	def, _ := b.app.Node.Policy().Definition(r.Definition)
	ended, _ := b.integrations.Ending(def, r)
	return b.integrations.Now().Sub(time.UnixMilli(ended.At)) < afterEnd
}

// graver: than the event, and than the device was before, so that people may lower what
// they have looked at.
func (s *sensor) graver(r *domain.Record, in observation, level int) bool {
	reported, pending := &domain.Record{Open: map[string]any{"warning": r.Text("warning"), "urgency": r.Text("urgency")}}, intake.Pending(r)
	if pending.Warning != "" {
		reported.Open["warning"] = min(pending.Warning, cmp.Or(r.Text("warning"), pending.Warning))
	}
	if records.Graver(pending.Urgency, r.Text("urgency")) {
		reported.Open["urgency"] = pending.Urgency
	}
	return (s.rises(level) || in.Alarm && !s.alarming) && len(s.gravity(reported, in, level)) > 0
}

// peaksAgain reports whether a device reaches a level that it had left. One that wavers around
// a threshold rings once in ten minutes.
func (s *sensor) peaksAgain(level int) bool {
	return level != plainAlarm && s.measured && s.rises(level) && s.heard.Sub(s.peaked[level]) >= noteEvery
}

// gravity are the values of an event that a signal raises.
func (s *sensor) gravity(r *domain.Record, in observation, level int) map[string]any {
	fields := map[string]any{}
	if warning := strconv.Itoa(level); level != plainAlarm && warning < cmp.Or(r.Text("warning"), "9") {
		fields["warning"] = warning
	}
	if urgency := s.urgencyOf(in, level); r.Text("urgency") == "" || records.Graver(urgency, r.Text("urgency")) {
		fields["urgency"] = urgency
	}
	return fields
}

func (s *sensor) says(in observation, level int) string {
	text := s.text("title") + "报警"
	if level != plainAlarm {
		text = fmt.Sprintf("%s%s%s预警值 %s", s.text("title"), s.reaches(), colourWords[level], s.text(in.rule.prefix+colours[level]))
	}
	if in.Value != nil {
		text += "，读数 " + s.readingBy(in.rule, *in.Value)
	}
	if s.heard.Sub(in.at) > clockSkew {
		text += "，设备时间 " + in.at.In(records.Local).Format("1月2日 15:04")
	}
	return integration.Plain(text+"。"+in.Text, 1000)
}

func (b *Sensors) report(ctx context.Context, s *sensor, in observation, level int) (*domain.Record, error) {
	fields := s.gravity(&domain.Record{}, in, level)
	title := s.text("title") + "报警"
	if level != plainAlarm {
		title = s.text("title") + colourWords[level] + "预警"
	}
	maps.Copy(fields, map[string]any{"title": title, "type": "07", "line": "hazard", "source": "iot", "scale": "01",
		"content": s.says(in, level), "village": s.Text(domain.FieldVillage), "place": s.text("place"),
		"reporter_name": s.text("contact"), "reporter_phone": s.text("phone")})
	if s.Has("point/lng") {
		fields["point"] = map[string]any{"lng": s.Int("point/lng"), "lat": s.Int("point/lat")}
	}
	link := map[string]any{domain.InRecord: s.ID.String(), domain.InRelation: relationSource}
	s.repeats = 0
	r, err := b.app.Intake.TakeIn(ctx, b.app.Commands.SystemCaller(s.Custodian),
		intake.Report{ID: matter.NewRecordID(), Kind: records.KindEvent, Step: integration.StepTakeIn, Fields: fields, Open: link})
	if err == nil {
		s.event = r.ID
	}
	return r, err
}

const relationSource = "source"

func (b *Sensors) tellRepeats(ctx context.Context, s *sensor) error {
	if s.repeats == 0 || b.integrations.Now().Sub(s.noted) < noteEvery {
		return nil
	}
	r, err := b.latest(s)
	if err == nil && r != nil && !b.integrations.Done(r) {
		note := fmt.Sprintf("%s又报了 %d 次，最近一次 %s", s.text("title"), s.repeats, s.heard.Format("15:04"))
		if s.value != nil {
			note += "，读数 " + s.reading(*s.value)
		}
		_, err = b.app.Commands.Step(ctx, b.app.Commands.SystemCaller(s.Custodian), r.ID, integration.StepSignal, "", matter.Input{Note: note})
	}
	if !errors.Is(err, errs.ErrStale) { // Otherwise the run is repeated at once.
		s.repeats, s.noted = 0, b.integrations.Now()
	}
	return err
}
