package sensors

import (
	"cmp"
	"context"
	"errors"
	"slices"
	"strings"
	"time"

	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/health"
	"github.com/fengqiao/fengqiao/node/internal/core/localdb"
	"github.com/fengqiao/fengqiao/node/internal/model/integration"
)

// A platform goes on sending messages about a device whose probe or decoder has failed. So a device is alive only when
// it measures, and a detector is untested until the box has found its alarm field in a message.

var bucketLife = localdb.Cache("sensor_life")

// emptyRun is how many messages in a row must hold no measurement before the device is named for it.
const emptyRun = 3

const reasonMaybeAlarm = "sensor_maybe_alarm"

// life is what shows that a device works.
type life struct {
	lastSigns
	stored lastSigns
	loaded bool
	empty  int // messages without a measurement since the last that had one
}

// lastSigns is kept in local.db. Times are Unix ms.
type lastSigns struct {
	AliveAt    int64  `json:"alive_at"`              // by the box's clock
	Stamp      int64  `json:"stamp,omitempty"`       // the device's own time of that measurement
	AlarmStamp int64  `json:"alarm_stamp,omitempty"` // the device's own time of its last alarm
	Alarm      bool   `json:"alarm,omitempty"`       // the last alarm state that it gave
	Via        string `json:"via,omitempty"`         // the system that sent the last message
	pace
}

// alarmField is a fact: which system speaks for a detector, and where its messages had the alarm state.
type alarmField struct {
	System string `json:"system"`
	Path   string `json:"path,omitempty"` // empty while it was never found
}

// fieldKey changes with the device's number, so a replaced detector is untested again.
func (s *sensor) fieldKey() string {
	return integration.ID("alarm_field", s.ID.String(), deviceKey(s.text("device"))).String()
}

func (s *sensor) hasThresholds() bool {
	return slices.ContainsFunc(append(s.otherRules(), s.ownRule()), func(r rule) bool {
		return slices.ContainsFunc(colours[1:], func(colour string) bool { return s.text(r.prefix+colour) != "" })
	})
}

func (s *sensor) isGauge() bool { return s.Text("type") == "water" || s.Text("type") == "rain" }

// isDetector reports whether a device can warn only through its alarm field.
func (s *sensor) isDetector() bool { return !s.isGauge() && !s.hasThresholds() }

// measuredBy reports whether a signal, as it arrived, shows that the device does its work.
func (s *sensor) measuredBy(in observation) bool {
	switch {
	case in.Value != nil, in.Alarm:
		return true
	case s.hasThresholds():
		return in.alarmPath != "" && !s.isGauge()
	}
	return in.alarmPath != "" || in.ownForm || in.Test
}

func (b *Sensors) loadLife(s *sensor) error {
	if s.life.loaded {
		return nil
	}
	_, err := b.integrations.Kept(bucketLife, s.ID[:], &s.life.stored)
	s.life.lastSigns, s.life.loaded = s.life.stored, err == nil
	return err
}

// storeLife writes every new alarm state, and otherwise just often enough that a device is not silent after a restart.
func (b *Sensors) storeLife(s *sensor) error {
	now, was := s.life.lastSigns, s.life.stored
	every := min(cmp.Or(s.allowedSilence()/4, curveStep), curveStep)
	recent := time.UnixMilli(now.AliveAt).Sub(time.UnixMilli(was.AliveAt)).Abs() < every
	if recent && now.Alarm == was.Alarm && now.AlarmStamp == was.AlarmStamp && now.Via == was.Via {
		return nil
	}
	err := b.integrations.Keep(bucketLife, s.ID[:], now, time.Time{})
	if err == nil {
		s.life.stored = now
	}
	return err
}

// noteLife records what a signal proves about its device. It runs after the box has acted on the signal, so it delays no alarm.
func (b *Sensors) noteLife(ctx context.Context, system *integration.System, s *sensor, in observation, outcome string) error {
	if err := b.loadLife(s); err != nil {
		return err
	}
	l, stamp := &s.life, int64(0)
	if l.Via = system.ID.String(); in.timed && s.heard.Sub(in.at).Abs() <= longestBacklog {
		stamp = in.at.UnixMilli()
	}
	routine := outcome == "heard" && !in.Alarm && !(l.Alarm && in.alarmPath != "") // An all-clear is part of firing.
	if in.alarmPath != "" {
		l.Alarm = in.Alarm
	}
	if in.Alarm {
		l.AlarmStamp = cmp.Or(stamp, l.AlarmStamp)
	}
	var err error
	switch {
	case outcome == "implausible": // The desk hears of that by itself.
	case !s.measuredBy(in), stamp != 0 && stamp == l.Stamp && !in.Alarm: // A platform may repeat the last reading of a dead device.
		l.empty++
	default:
		l.AliveAt, l.Stamp, l.empty = s.heard.UnixMilli(), stamp, 0
		l.note(s.heard, routine)
		err = b.endSilence(ctx, &s.silence, s.silenceAlarm())
	}
	return errors.Join(err, b.hearPlatform(ctx, system), b.storeLife(s), b.noteAlarmField(ctx, system, s, in))
}

func (b *Sensors) noteAlarmField(ctx context.Context, system *integration.System, s *sensor, in observation) error {
	field, untested, err := b.untested(s)
	seen := alarmField{system.ID.String(), in.alarmPath}
	// A bare sign of life shows no wrong mapping, and a device of the kind "other" may be there only for its curve.
	harmless := in.alarmPath == "" && (in.bare || in.Value != nil && s.Text("type") == "other")
	if err != nil || !untested || field == seen || harmless {
		return err
	}
	return b.alarmFields.Put(ctx, s.Custodian, s.fieldKey(), seen)
}

// untested reports whether a detector's alarm field was never seen, or is no longer read by a working system.
func (b *Sensors) untested(s *sensor) (field alarmField, untested bool, err error) {
	if !s.isDetector() {
		return field, false, nil
	}
	if _, err := b.alarmFields.Get(s.Custodian, s.fieldKey(), &field); err != nil || field.Path == "" {
		return field, true, err
	}
	reading, err := b.integrations.Working(func(system *integration.System) bool {
		return system.ID.String() == field.System && system.Can(integration.Alarms) &&
			slices.Contains(slices.Concat(readerOf(system.SignalMapping).paths, ownPaths), integration.Column{Heading: field.Path, Key: "alarm"})
	})
	return field, len(reading) == 0, err
}

// measuresNothing reports whether a device's messages keep coming without a measurement.
func (s *sensor) measuresNothing() bool {
	allowed := s.allowedSilence()
	return s.life.empty >= emptyRun && (allowed > 0 || s.life.AliveAt == 0) && s.heard.Sub(time.UnixMilli(s.life.AliveAt)) > allowed
}

// troubleWith adds a source of troubles that names the devices of a system for which a test holds.
func (b *Sensors) troubleWith(test func(s *sensor, system string) (bool, error), zh, en string) {
	b.integrations.AskForTroubles(func(system *integration.System) (why domain.Text, err error) {
		if !system.Can(integration.Alarms) {
			return why, nil
		}
		all, err := b.of(system.Tenant)
		var devices []string
		for _, s := range all {
			holds, failed := test(s, system.ID.String())
			if err = errors.Join(err, failed); holds {
				devices = append(devices, s.text("device"))
			}
		}
		if slices.Sort(devices); len(devices) > mostProblems {
			devices = append(devices[:mostProblems], "…")
		}
		if len(devices) > 0 {
			why = health.Say(zh, en, strings.Join(devices, ", "))
		}
		return why, err
	})
}

// unfinishedMapping names a mapping that finds the device and nothing about it, as a preset does.
func unfinishedMapping(s *integration.System) (why domain.Text, _ error) {
	measures := func(c integration.Column) bool { return c.Key == "value" || c.Key == "rain" || c.Key == "alarm" }
	if paths := readerOf(s.SignalMapping).paths; s.Can(integration.Alarms) && len(paths) > 0 && !slices.ContainsFunc(paths, measures) {
		why = health.Say("还没有选出读数或是否报警。请让平台发一条消息，再按“对应消息内容”",
			"No reading or alarm is mapped yet. Have the platform send a message, and press “Map its messages”.")
	}
	return why, nil
}

func (b *Sensors) reportDevices() {
	b.integrations.AskForTroubles(unfinishedMapping)
	b.troubleWith(func(s *sensor, system string) (bool, error) {
		field, untested, err := b.untested(s)
		return untested && field.System == system, err
	}, "设备 %s 未经测试：消息里还没有找到是否报警，真报警时可能不响。请按一次设备的测试键，再在“对应消息内容”里选出",
		"The device %s is untested: no alarm field was found in its messages, so a real alarm may not ring. "+
			"Press its test button, and choose the field under “Map its messages”.")
	b.troubleWith(func(s *sensor, system string) (bool, error) {
		s.Lock()
		defer s.Unlock()
		return !s.isDetector() && s.life.Via == system && s.measuresNothing(), nil
	}, "设备 %s 的消息里没有找到读数，或只是重复旧读数。请检查设备和平台的解码，或在“对应消息内容”里选出读数",
		"No new reading is found in the messages of the device %s. Check it and its decoder, or choose the reading under “Map its messages”.")
}
