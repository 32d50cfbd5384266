package sensors

import (
	"context"
	"slices"
	"time"

	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/lib/warning"
)

// A gauge is the only issuer of its own warning, and each change of its level is a bulletin.

const (
	// levelLife is how long a stored level counts while the box is away. The water may have fallen and risen
	// again while nobody listened, and a new flood must not be taken for the one that people have ended.
	levelLife = 3 * time.Hour
	// confirmEvery is how often a level that stays the same is stored again.
	confirmEvery = time.Hour
)

func (b *storms) gaugeBulletin(s *sensor, in observation, level int) warning.Bulletin {
	v := b.app.Views.For(b.app.Commands.OwnCaller())
	def, _ := v.Policy.Definition(s.Definition)
	return warning.Bulletin{Issuer: s.ID.String(), Level: level, Text: s.says(in, level), Plan: s.Text("proposes"),
		Title: v.Policy.Name(s.Text(domain.FieldVillage)) + v.FieldText(def, "type", s.Text("type")) + colourWords[level] + "预警"}
}

// heldLevel is a stored fact of the set sensor_levels: the level at which a device without a state stood. It is only read.
type heldLevel struct {
	Level    int   `json:"level"`
	Measured bool  `json:"measured,omitempty"`
	Alarming bool  `json:"alarming,omitempty"`
	At       int64 `json:"at"` // of the signal that last confirmed it, Unix ms
}

// adoptLevel gives a gauge without a state the level at which it stood, and its last event.
func (b *storms) adoptLevel(ctx context.Context, w *storm, s *sensor) error {
	var held heldLevel
	if _, err := b.levels.Get(w.tenant, s.ID.String(), &held); err != nil || levelCode(held.Level) == "" {
		return err
	}
	events, err := b.eventsOf(s)
	if len(events) == 0 {
		return err
	}
	w.Take(b.gaugeBulletin(s, observation{at: s.heard}, held.Level), "earlier", held.At)
	w.stored = w.State
	if err := b.join(ctx, w, events[0]); err != nil {
		return err
	}
	return b.store(ctx, w)
}

// takeReading applies the level of a reading to the state of its gauge. One that stays below its thresholds causes no write.
func (b *storms) takeReading(ctx context.Context, s *sensor, in observation, level int) (*domain.Record, string, error) {
	b.mu.Lock()
	defer b.mu.Unlock()
	w, err := b.load(s.Custodian, gaugePrefix+s.ID.String())
	if err == nil && len(w.Bulletins) == 0 {
		err = b.adoptLevel(ctx, w, s)
	}
	last, inForce := w.Current(w.now)
	if err != nil || level == 0 && !inForce {
		return nil, "", err
	}
	h, err := b.handlingOfDevice(s)
	if err != nil {
		return nil, "", err
	}
	since := time.Duration(w.now-last.Heard).Abs() * time.Millisecond
	anew := h.running() == nil && since > levelLife && s.levelled < last.Heard
	falls := inForce && (level == 0 || level > last.Level)
	wavers := falls && h.running() != nil && w.now < w.HeldUntil
	s.levelled = w.now
	switch {
	case wavers || inForce && level == last.Level && !anew:
		if since >= confirmEvery {
			w.Bulletins[0].Heard = w.now
			err = b.store(ctx, w)
		}
		return h.present(), "grouped", err
	case level == 0:
		w.End(last.Chain, warning.Receded, 0, w.now)
		_, _, err = b.announce(ctx, w, nil)
		return nil, "", err
	}
	if !w.Take(b.gaugeBulletin(s, in, level), "reading", w.now).Rings && !anew {
		r, _, err := b.announce(ctx, w, nil)
		return r, "grouped", err
	}
	if slices.Contains(w.Reached, level) {
		w.HeldUntil = w.now + noteEvery.Milliseconds()
	} else {
		w.Reached = append(w.Reached, level)
	}
	if err := b.joinRunning(ctx, w, s); err != nil {
		return nil, "", err
	}
	rose := s.rise(in, level)
	r, _, err := b.announce(ctx, w, &rose)
	return r, h.outcomeOfRise(), err
}

// joinRunning adds the device's events that people still work on, such as one that began with a plain alarm.
func (b *storms) joinRunning(ctx context.Context, w *storm, s *sensor) error {
	ids, err := b.eventsOf(s)
	for _, id := range slices.Backward(ids) {
		h, err := b.handlingOf(w.tenant, []string{id.String()})
		if h.running() != nil {
			err = b.join(ctx, w, id)
		}
		if err != nil {
			return err
		}
	}
	return err
}
