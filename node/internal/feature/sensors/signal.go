package sensors

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"maps"
	"net/http"
	"strconv"
	"time"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/errs"
	"github.com/fengqiao/fengqiao/node/internal/health"
	"github.com/fengqiao/fengqiao/node/internal/intake"
	"github.com/fengqiao/fengqiao/node/internal/integration"
	"github.com/fengqiao/fengqiao/node/internal/matter"
	"github.com/fengqiao/fengqiao/node/internal/records"
	"github.com/fengqiao/fengqiao/node/internal/route"
)

// Signal is what a device says. With nothing but its number it says that it lives.
type Signal struct {
	Device string   `json:"device" required:"true" minLength:"1" maxLength:"60"`
	Value  *float64 `json:"value,omitempty"`
	Alarm  bool     `json:"alarm,omitempty"`
	Test   bool     `json:"test,omitempty"` // rings at the desk, and makes no event
	Text   string   `json:"text,omitempty" maxLength:"500"`
	At     string   `json:"at,omitempty"` // when it was measured, in any usual form; without it, now
}

// observation is a signal on its way through the rule of its sensor.
type observation struct {
	Signal
	at    time.Time // zero until checkClock, if the device gave none
	timed bool      // at is the device's own time
	rule  rule      // by which Value is judged; for rain, Value is the sum over the rule's period
}

// SignalOutcome is what came of it.
type SignalOutcome struct {
	Outcome string `json:"outcome" enum:"heard,test,new,graver,grouped,late,implausible"`
	ID      string `json:"id,omitempty"` // of the event
	Number  string `json:"number,omitempty"`
	// Of several signals in one request, the fields above are those of the one that mattered most.
	Taken    int      `json:"taken"`
	Refused  int      `json:"refused"`
	Problems []string `json:"problems,omitempty"` // what was not understood, each once

	doubt domain.Text
}

const (
	noteEvery = 10 * time.Minute
	// afterEnd is how long a plain alarm still belongs to the event that was just dealt with.
	afterEnd = 2 * time.Minute
)

// signal acts on what one device said. It is the same for a request and for a message from a broker.
func (b *Sensors) signal(ctx context.Context, system *integration.System, in observation) (out SignalOutcome, err error) {
	s, err := b.find(ctx, system, in.Device)
	if err != nil {
		return out, err
	}
	s.Lock()
	defer s.Unlock()
	stored, err := b.loadLevel(s)
	if err != nil {
		return out, err
	}
	if err := b.hear(ctx, s); err != nil {
		return out, err
	}
	if in.Test {
		return SignalOutcome{Outcome: "test"}, b.app.Commands.RaiseAlarm(ctx, s.alarm("sensor_test", 4, s.heard.Unix()/60))
	}
	doubt := cmp.Or(s.checkClock(&in), s.checkMapping(system, in))
	setAside, err := b.measure(ctx, s, &in)
	if err != nil {
		return out, err
	}
	if level := s.levelOf(in); level == 0 {
		out.Outcome = cmp.Or(setAside, "heard")
		s.keep(in, level)
	} else {
		out, err = b.alarmed(ctx, s, in, level)
	}
	if err == nil && (in.Value != nil || in.Alarm) {
		err = b.storeLevel(ctx, s, stored)
	}
	out.doubt = doubt
	return out, err
}

// stranger is the last device of a system that no entry knew.
type stranger struct {
	system *integration.System
	device string
}

// find also waits for an entry that was made a moment ago.
func (b *Sensors) find(ctx context.Context, system *integration.System, device string) (*sensor, error) {
	for range 2 {
		all, err := b.of(system.Tenant)
		if s := all[deviceKey(device)]; err != nil || s != nil {
			return s, err
		}
		if err := b.app.Records.Sync(ctx); err != nil {
			return nil, err
		}
		head, err := b.app.Records.Head()
		if err != nil {
			return nil, err
		}
		if b.looked.Swap(head) != head {
			b.stale.Store(true) // the store has an entry before its followers hear of it
		}
	}
	why := health.Say("设备 %s 不在“感知设备”台账里，它的信号没有人收到", "The device %s is not in the register of sensors: nobody hears it.",
		integration.Plain(device, 60))
	b.integrations.Trouble(system, "device", why)
	b.unknown.Store(system.ID, stranger{system, deviceKey(device)})
	return nil, &route.TurnedAway{Status: http.StatusNotFound, Code: "unknown_device", ZH: why.ZH, EN: why.EN}
}

func (s *sensor) alarm(reason string, level, round int64) matter.Alarm {
	return matter.Alarm{Reason: reason, Level: level, Record: s.ID, Round: round, For: s.Custodian}
}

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

// hear notes a sign of life, and ends the alarm over its silence.
func (b *Sensors) hear(ctx context.Context, s *sensor) error {
	if s.heard = b.integrations.Now(); !s.silent {
		return nil
	}
	ring, _, err := b.silenceOf(s)
	if err == nil && ring != nil {
		_, err = b.app.Commands.Step(ctx, b.app.Commands.SystemCaller(s.Custodian), ring.ID, "clear", "",
			matter.Input{Inputs: map[string]any{"reason": "handled"}})
	}
	s.silent = err != nil
	return err
}

// silenceOf is the alarm over a device's silence that stands, and the round of the next.
func (b *Sensors) silenceOf(s *sensor) (ring *domain.Record, next int64, err error) {
	for ; ; next++ {
		r, err := b.integrations.Find(s.alarm("silent", 0, next).ID())
		if err != nil || r == nil {
			return ring, next, err
		}
		if ring = r; r.State == "cleared" {
			ring = nil
		}
	}
}

// watch rings for devices that are silent, and tells events how often theirs went on.
func (b *Sensors) watch(ctx context.Context, tenant string, _ int64) error {
	all, err := b.of(tenant)
	for _, s := range all {
		s.Lock()
		err = errors.Join(err, b.ringSilent(ctx, s), b.tellRepeats(ctx, s))
		s.Unlock()
	}
	b.unknown.Range(func(system, last any) bool {
		if s := last.(stranger); s.system.Tenant == tenant && all[s.device] != nil {
			b.integrations.Trouble(s.system, "device", domain.Text{})
			b.unknown.Delete(system)
		}
		return true
	})
	return err
}

// ringSilent rings once for a silence, whatever people do with the alarm.
func (b *Sensors) ringSilent(ctx context.Context, s *sensor) error {
	since := max(s.heard.UnixMilli(), b.began.UnixMilli(), s.ChangedAt)
	if s.Int("silence") == 0 || s.rung == since || b.integrations.Now().UnixMilli() < since+s.Int("silence")*time.Minute.Milliseconds() {
		return nil
	}
	ring, next, err := b.silenceOf(s)
	if err == nil && ring == nil {
		err = b.app.Commands.RaiseAlarm(ctx, s.alarm("silent", 3, next))
	}
	if s.silent = true; err == nil {
		s.rung = since
	}
	return err
}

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
