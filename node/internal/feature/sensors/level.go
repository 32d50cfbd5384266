package sensors

import (
	"context"
	"time"
)

// heldLevel is the stored level at which a device stands. It keeps the same water from making a second event after
// a restart, a restore or a seat move.
type heldLevel struct {
	Level    int   `json:"level"`
	Measured bool  `json:"measured,omitempty"`
	Alarming bool  `json:"alarming,omitempty"`
	At       int64 `json:"at"` // of the signal that last confirmed it, Unix ms
}

const (
	// levelLife is how long a stored level counts without a signal. The water may have fallen and risen
	// again while nobody listened, and a new flood must not be taken for the one that people have ended.
	levelLife = 3 * time.Hour
	// confirmEvery is how often a level that stays the same is stored again.
	confirmEvery = time.Hour
)

// loadLevel returns the stored level, and takes it over if it is newer than what this process has heard.
func (b *Sensors) loadLevel(s *sensor) (stored heldLevel, err error) {
	found, err := b.levels.Get(s.Custodian, s.ID.String(), &stored)
	if err != nil || !found || stored.At <= s.heard.UnixMilli() {
		return stored, err
	}
	valid := stored
	if b.integrations.Now().Sub(time.UnixMilli(stored.At)).Abs() > levelLife {
		valid = heldLevel{}
	}
	s.held, s.measured, s.alarming = valid.Level, valid.Measured, valid.Alarming
	return stored, nil
}

// storeLevel stores the level after a signal. A device that stays below its thresholds causes no write.
func (b *Sensors) storeLevel(ctx context.Context, s *sensor, stored heldLevel) error {
	same := stored.Level == s.held && stored.Alarming == s.alarming
	if same && (s.held == 0 || s.heard.Sub(time.UnixMilli(stored.At)).Abs() < confirmEvery) {
		return nil
	}
	return b.levels.Put(ctx, s.Custodian, s.ID.String(), heldLevel{s.held, s.measured, s.alarming, s.heard.UnixMilli()})
}
