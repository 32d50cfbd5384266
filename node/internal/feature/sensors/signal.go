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
	"github.com/fengqiao/fengqiao/node/internal/door"
	"github.com/fengqiao/fengqiao/node/internal/health"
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
}

// SignalOutcome is what came of it.
type SignalOutcome struct {
	Outcome string `json:"outcome" enum:"heard,test,new,graver,grouped"`
	ID      string `json:"id,omitempty"` // of the event
	Number  string `json:"number,omitempty"`
}

const (
	noteEvery = 10 * time.Minute
	// afterEnd is how long a plain alarm still belongs to the event that was just dealt with.
	afterEnd = 2 * time.Minute
)

func (b *Sensors) signal(c door.Call, in Signal) (out SignalOutcome, err error) {
	s, err := b.find(c, in.Device)
	if err != nil {
		return out, err
	}
	s.Lock()
	defer s.Unlock()
	if err := b.hear(c.Context, s, in); err != nil {
		return out, err
	}
	switch level := s.levelOf(in); {
	case in.Test:
		return SignalOutcome{Outcome: "test"}, b.Raise(c.Context, s.alarm("sensor_test", 4, s.heard.Unix()/60))
	case level == 0:
		if out.Outcome = "heard"; in.Value != nil {
			s.held = 0
		}
	default:
		out, err = b.alarmed(c.Context, s, in, level)
	}
	if out.Outcome == "heard" || out.Outcome == "grouped" {
		b.Excuse(c.System)
	}
	return out, err
}

// stranger is the last device of a system that no entry knew.
type stranger struct {
	system *door.System
	device string
}

// find also waits for an entry that was made a moment ago.
func (b *Sensors) find(c door.Call, device string) (*sensor, error) {
	for range 2 {
		all, err := b.of(c.System.Tenant)
		if s := all[deviceKey(device)]; err != nil || s != nil {
			return s, err
		}
		if err := b.Settled(c.Context); err != nil {
			return nil, err
		}
		if through, _ := b.Flow.Carrier.Counts(); b.looked.Swap(through) != through {
			b.stale.Store(true) // the store has an entry before its followers hear of it
		}
	}
	why := health.Say("设备 %s 不在“感知设备”台账里，它的信号没有人收到", "The device %s is not in the register of sensors: nobody hears it.",
		door.Plain(device, 60))
	b.Trouble(c.System, "device", why)
	b.unknown.Store(c.System.ID, stranger{c.System, deviceKey(device)})
	return nil, &route.TurnedAway{Status: http.StatusNotFound, Code: "unknown_device", ZH: why.ZH, EN: why.EN}
}

func (s *sensor) alarm(reason string, level, round int64) matter.Alarm {
	return matter.Alarm{Reason: reason, Level: level, Record: s.ID, Round: round, For: s.Custodian}
}

func (s *sensor) eventID(round int) envelope.RecordID {
	return door.ID("sensor", s.ID.String(), strconv.Itoa(round))
}

// latest is the matter that a device's last event is dealt with in; nil before the first.
func (b *Sensors) latest(s *sensor) (r *domain.Record, err error) {
	for {
		next, err := b.Find(s.eventID(s.round + 1))
		if err != nil {
			return nil, err
		}
		if next == nil {
			break
		}
		s.round++
	}
	if r, err = b.Find(s.eventID(s.round)); err != nil || r == nil {
		return nil, err
	}
	return b.Leading(r)
}

func (b *Sensors) alarmed(ctx context.Context, s *sensor, in Signal, level int) (SignalOutcome, error) {
	r, err := b.latest(s)
	if err != nil {
		return SignalOutcome{}, err
	}
	outcome := "grouped"
	switch {
	case r == nil || b.Done(r) && !b.lingers(s, r, level):
		outcome = "new"
		r, err = b.report(ctx, s, in, level)
	case !b.Done(r) && r.Custodian == s.Custodian && s.graver(r, in, level):
		outcome = "graver"
		r, err = b.Step(ctx, b.BoxCallerFor(s.Custodian), r.ID, door.StepChanged, "",
			matter.Input{Fields: s.gravity(r, in, level), Note: s.says(in, level)})
	default:
		s.repeats++
	}
	if err != nil {
		return SignalOutcome{}, err
	}
	if s.held = min(cmp.Or(s.held, level), level); outcome != "grouped" {
		s.noted, s.held = s.heard, level
	}
	return SignalOutcome{outcome, r.ID.String(), r.Number}, nil
}

// lingers reports whether a signal is still that of an event which people have ended: the
// water has neither fallen nor risen since, or the smoke has not cleared yet.
func (b *Sensors) lingers(s *sensor, r *domain.Record, level int) bool {
	if level != plainAlarm {
		return s.held != 0 && level >= s.held
	}
	def, _ := b.Policy.Load().Definition(r.Definition)
	ended, _ := b.Ending(def, r)
	return b.Now().Sub(time.UnixMilli(ended.At)) < afterEnd
}

// graver: than the event, and than the device was since it began, so that people may
// lower what they have looked at.
func (s *sensor) graver(r *domain.Record, in Signal, level int) bool {
	return (s.held == 0 || level < s.held) && len(s.gravity(r, in, level)) > 0
}

// gravity are the values of an event that a signal raises.
func (s *sensor) gravity(r *domain.Record, in Signal, level int) map[string]any {
	fields := map[string]any{}
	if warning := strconv.Itoa(level); level != plainAlarm && warning < cmp.Or(r.Text("warning"), "9") {
		fields["warning"] = warning
	}
	if urgency := s.urgencyOf(in, level); r.Text("urgency") == "" || records.Graver(urgency, r.Text("urgency")) {
		fields["urgency"] = urgency
	}
	return fields
}

func (s *sensor) says(in Signal, level int) string {
	text := s.text("title") + "报警"
	if level != plainAlarm {
		text = fmt.Sprintf("%s达到%s预警值 %s", s.text("title"), colourWords[level], s.text(colours[level]))
	}
	if in.Value != nil {
		text += "，读数 " + s.reading(*in.Value)
	}
	return door.Plain(text+"。"+in.Text, 1000)
}

func (b *Sensors) report(ctx context.Context, s *sensor, in Signal, level int) (*domain.Record, error) {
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
	return b.TakeIn(ctx, b.BoxCallerFor(s.Custodian), s.eventID(s.round+1), records.KindEvent, door.StepTakeIn, fields, link)
}

const relationSource = "source"

// hear notes a sign of life, and ends the alarm over its silence.
func (b *Sensors) hear(ctx context.Context, s *sensor, in Signal) error {
	if s.heard = b.Now(); in.Value != nil && !in.Test {
		s.value = in.Value
	}
	if !s.silent {
		return nil
	}
	ring, _, err := b.silenceOf(s)
	if err == nil && ring != nil {
		_, err = b.Step(ctx, b.BoxCallerFor(s.Custodian), ring.ID, "clear", "", matter.Input{Inputs: map[string]any{"reason": "handled"}})
	}
	s.silent = err != nil
	return err
}

// silenceOf is the alarm over a device's silence that stands, and the round of the next.
func (b *Sensors) silenceOf(s *sensor) (ring *domain.Record, next int64, err error) {
	for ; ; next++ {
		r, err := b.Find(s.alarm("silent", 0, next).ID())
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
			b.Trouble(s.system, "device", domain.Text{})
			b.unknown.Delete(system)
		}
		return true
	})
	return err
}

// ringSilent rings once for a silence, whatever people do with the alarm.
func (b *Sensors) ringSilent(ctx context.Context, s *sensor) error {
	since := max(s.heard.UnixMilli(), b.began.UnixMilli(), s.ChangedAt)
	if s.Int("silence") == 0 || s.rung == since || b.Now().UnixMilli() < since+s.Int("silence")*time.Minute.Milliseconds() {
		return nil
	}
	ring, next, err := b.silenceOf(s)
	if err == nil && ring == nil {
		err = b.Raise(ctx, s.alarm("silent", 3, next))
	}
	if s.silent = true; err == nil {
		s.rung = since
	}
	return err
}

func (b *Sensors) tellRepeats(ctx context.Context, s *sensor) error {
	if s.repeats == 0 || b.Now().Sub(s.noted) < noteEvery {
		return nil
	}
	r, err := b.latest(s)
	if err == nil && r != nil && !b.Done(r) {
		note := fmt.Sprintf("%s又报了 %d 次，最近一次 %s", s.text("title"), s.repeats, s.heard.Format("15:04"))
		if s.value != nil {
			note += "，读数 " + s.reading(*s.value)
		}
		_, err = b.Step(ctx, b.BoxCallerFor(s.Custodian), r.ID, door.StepSignal, "", matter.Input{Note: note})
	}
	s.repeats, s.noted = 0, b.Now()
	return err
}
