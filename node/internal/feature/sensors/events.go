package sensors

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strconv"
	"time"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/intake"
	"github.com/fengqiao/fengqiao/node/internal/core/matter"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/core/status"
	"github.com/fengqiao/fengqiao/node/internal/lib/errs"
	"github.com/fengqiao/fengqiao/node/internal/model/integration"
)

// numberedEvent is the id of a device's stored events that are counted from 1.
func (s *sensor) numberedEvent(round int) envelope.RecordID {
	return integration.ID("sensor", s.ID.String(), strconv.Itoa(round))
}

// recentEvents is how many of a device's newest events are looked through for one that runs.
const recentEvents = 20

// handlingOfDevice says in which matters a device's recent events are dealt with.
func (b *storms) handlingOfDevice(s *sensor) (handling, error) {
	ids, err := b.eventsOf(s)
	if err != nil {
		return handling{}, err
	}
	var events []string
	for _, id := range slices.Backward(ids) {
		events = append(events, id.String())
	}
	return b.handlingOf(s.Custodian, events)
}

// eventsOf lists the newest events of a device, beginning with the one that this process made last.
func (b *storms) eventsOf(s *sensor) (ids []envelope.RecordID, err error) {
	if !s.event.IsZero() {
		ids = append(ids, s.event)
	}
	most := len(ids) + recentEvents
	for hit, err := range b.app.Records.Walk(matter.MadeFromKey(s.ID), nil, true) {
		if err != nil || len(ids) == most {
			return ids, err
		}
		ids = append(ids, hit.ID)
	}
	if len(ids) > 0 {
		return ids, nil
	}
	for round := 1; ; round++ { // the index is still being built after an upgrade
		r, err := b.integrations.Find(s.numberedEvent(round))
		if r == nil {
			return ids, err
		}
		ids = []envelope.RecordID{r.ID}
	}
}

// observe acts on a signal whose reading, if it has one, is plausible and of the present. The outcome is "" if it gives no cause.
func (b *storms) observe(ctx context.Context, s *sensor, in observation) (out SignalOutcome, err error) {
	level := s.levelOf(in)
	var r *domain.Record
	if in.Value != nil {
		r, out.Outcome, err = b.takeReading(ctx, s, in, level%plainAlarm)
	}
	if level == plainAlarm || in.Alarm && !s.alarming && out.Outcome == "grouped" {
		var failed error
		r, out.Outcome, failed = b.takeAlarm(ctx, s, in)
		err = errors.Join(err, failed)
	}
	if err != nil {
		return SignalOutcome{}, err
	}
	if s.alarming = in.Alarm || s.alarming && in.Value == nil; r == nil || level == 0 {
		return SignalOutcome{}, nil
	}
	switch out.ID, out.Number = r.ID.String(), r.Number; out.Outcome {
	case "new":
		s.event, s.repeats, s.noted = r.ID, 0, s.heard
	case "graver":
		s.noted = s.heard
	default:
		s.repeats++
	}
	return out, nil
}

// takeAlarm acts on a device that says alarm. It has no colour, and so no state: it rings unless its event is as grave already,
// or was ended a moment ago, while the smoke has not cleared yet.
func (b *storms) takeAlarm(ctx context.Context, s *sensor, in observation) (*domain.Record, string, error) {
	h, err := b.handlingOfDevice(s)
	if err != nil {
		return nil, "", err
	}
	rose := s.rise(in, plainAlarm)
	if r := h.running(); r != nil {
		if s.alarming || !records.Graver(rose.Urgency, r.Text(records.FieldUrgency)) {
			return r, "grouped", nil
		}
	} else if h.last != nil {
		def, _ := b.app.Node.Policy().Definition(h.last.Definition)
		if result, _ := status.ResultOf(def, h.last); s.heard.Sub(time.UnixMilli(result.Step.At)) < afterEnd {
			return h.last, "grouped", nil
		}
	}
	r, _, err := b.ring(ctx, s.Custodian, h, rose)
	return r, h.outcomeOfRise(), err
}

func (h handling) outcomeOfRise() string {
	if h.running() == nil {
		return "new"
	}
	return "graver"
}

// says is the sentence in which a device reports, without the device's name.
func (s *sensor) says(in observation, level int) string {
	text := "报警"
	if level != plainAlarm {
		text = fmt.Sprintf("%s%s预警值 %s", s.reaches(), colourWords[level], s.text(in.rule.prefix+colours[level]))
	}
	if in.Value != nil {
		text += "，读数 " + s.readingBy(in.rule, *in.Value)
	}
	if s.heard.Sub(in.at) > clockSkew {
		text += "，设备时间 " + dayAndTime(in.at.UnixMilli())
	}
	return text + "。"
}

// rise returns how a signal rings, and the event that it may open.
func (s *sensor) rise(in observation, level int) rise {
	title, reason := s.text("title")+"报警", ""
	if level != plainAlarm {
		title, reason = s.text("title")+colourWords[level]+"预警", matter.ReasonGraver
	}
	text := integration.Plain(s.text("title")+s.says(in, level)+in.Text, 1000)
	fields := map[string]any{domain.FieldTitle: title, fieldContent: text, "village": s.Text(domain.FieldVillage), "place": s.text("place"),
		"reporter_name": s.text("contact"), "reporter_phone": s.text("phone")}
	if s.Has("point/lng") {
		fields["point"] = map[string]any{"lng": s.Int("point/lng"), "lat": s.Int("point/lat")}
	}
	link := map[string]any{domain.InRecord: s.ID.String(), domain.InRelation: relationSource}
	return rise{Escalation: intake.Escalation{Urgency: s.urgencyOf(in, level), Warning: levelCode(level), Note: text}, reason: reason,
		event: intake.Report{ID: matter.NewRecordID(), Fields: fields, Open: link}}
}

const relationSource = "source"

func (b *Sensors) tellRepeats(ctx context.Context, s *sensor) error {
	if s.repeats == 0 || b.integrations.Now().Sub(s.noted) < noteEvery {
		return nil
	}
	h, err := b.storms.handlingOfDevice(s)
	if r := h.running(); err == nil && r != nil {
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
