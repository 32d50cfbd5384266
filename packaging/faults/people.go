//go:build linux

package main

import (
	"errors"
	"fmt"
)

// recall takes a matter from a township whose line is down and which works
// on it: that comes late, is put before people, and changes nothing.
func recall(w *world, p profile) error {
	town := w.towns()[0]
	here, there := &desk{box: town, ws: w.writers}, &desk{box: w.county(), ws: w.writers}
	a, err := here.register("断线时被收回的事")
	if err = errors.Join(err, w.sent(town)); err != nil {
		return err
	}
	town.port.line(weather{cut: true})
	taken, err := there.step(answer{ID: a.ID}, "recall", map[string]any{"to": countyCode}, "县里直接办")
	if err != nil {
		return err
	}
	if _, err := here.step(a, "file_only", nil, ""); err != nil {
		return fmt.Errorf("the township that cannot know works on: %w", err)
	}
	if err := w.sleep(p.length); err != nil {
		return err
	}
	town.port.line(weather{})
	w.writers.learn(a.ID, kept{taken.State, taken.Version})
	return w.until("nobody is told of the late step", func() (bool, error) {
		n, err := there.decisions(a.ID)
		return n > 0, err
	})
}
