package sensors

import (
	"cmp"
	"context"
	"net/http"
	"time"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/health"
	"github.com/fengqiao/fengqiao/node/internal/core/matter"
	"github.com/fengqiao/fengqiao/node/internal/core/route"
	"github.com/fengqiao/fengqiao/node/internal/model/integration"
)

// Signal is what a device says. With nothing but its number it is a sign of life, which counts for a device without thresholds.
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

	alarmPath  string // where the message said alarm or normal; empty if it said neither
	maybeAlarm bool   // it said neither, but a member that is not mapped looks like an alarm
	ownForm    bool   // it is in the box's own form, and could be read
	bare       bool   // it also has no member beside those of that form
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
	if out, err = b.judge(ctx, s, in); err != nil {
		return out, err
	}
	if err := b.noteLife(ctx, system, s, in, out.Outcome); err != nil { // The signal has counted, and must not be sent again.
		b.app.Log.Warn("a sign of life was not stored", "sensor", s.ID, "err", err)
	}
	if in.maybeAlarm && !in.Test && out.ID == "" && !s.isGauge() {
		err = b.askToCheck(ctx, s)
	}
	return out, err
}

// judge applies a sensor's rule to a signal. The caller holds the sensor's lock.
func (b *Sensors) judge(ctx context.Context, s *sensor, in observation) (out SignalOutcome, err error) {
	s.heard = b.integrations.Now()
	if in.Test {
		return SignalOutcome{Outcome: "test"}, b.app.Commands.RaiseAlarm(ctx, s.alarm("sensor_test", 4, s.heard.Unix()/60))
	}
	doubt := s.checkClock(&in)
	setAside, err := b.measure(ctx, s, &in)
	if err != nil {
		return out, err
	}
	out, err = b.storms.observe(ctx, s, in)
	out.Outcome = cmp.Or(out.Outcome, setAside, "heard")
	out.doubt = doubt
	return out, err
}

// stranger is the last device of a system that no entry knew.
type stranger struct {
	system *integration.System
	device string
}

// catchUp makes the next list of sensors hold every entry that was acknowledged.
func (b *Sensors) catchUp(ctx context.Context) error {
	if err := b.app.Records.Sync(ctx); err != nil {
		return err
	}
	head, err := b.app.Records.Head()
	if err == nil && b.looked.Swap(head) != head {
		b.stale.Store(true) // the store has an entry before its followers hear of it
	}
	return err
}

func (b *Sensors) isListed(entry envelope.RecordID) bool {
	b.mu.Lock()
	defer b.mu.Unlock()
	return b.states[entry] != nil
}

// find also waits for an entry that was made a moment ago.
func (b *Sensors) find(ctx context.Context, system *integration.System, device string) (*sensor, error) {
	for range 2 {
		all, err := b.of(system.Tenant)
		if s := all[deviceKey(device)]; err != nil || s != nil {
			return s, err
		}
		if err := b.catchUp(ctx); err != nil {
			return nil, err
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
