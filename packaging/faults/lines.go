//go:build linux

package main

import (
	"fmt"
	"time"
)

// noticeLimit is how long a township may not know that it is cut off: an
// answer may take half a minute, and a line that is silent is dead after
// less.
const noticeLimit = 45 * time.Second

// cut takes one township off; both sides work on.
func cut(w *world, p profile) error {
	town := w.towns()[0]
	town.port.line(weather{cut: true})
	start := time.Now()
	for {
		s, err := town.status()
		if err != nil {
			return err
		}
		if s.CutOffSince > 0 && s.WaitsOut > 0 {
			w.figures["noticed_s"] = time.Since(start).Seconds()
			break
		}
		if time.Since(start) > noticeLimit {
			return fmt.Errorf("a township that is cut off since %s does not say so: %d to send, %q", noticeLimit, s.WaitsOut, s.Problem)
		}
		if err := w.sleep(100 * time.Millisecond); err != nil {
			return err
		}
	}
	return w.sleep(p.length - time.Since(start))
}

// flapping is a line that comes and goes every five seconds.
func flapping(w *world, p profile) error {
	const half = 5 * time.Second
	for end := time.Now().Add(max(p.length, 2*half)); time.Now().Before(end); {
		for _, c := range []bool{true, false} {
			w.towns()[0].port.line(weather{cut: c})
			if err := w.sleep(half); err != nil {
				return err
			}
		}
	}
	return nil
}

// crawl is how long the worst of the lines may take for one range of
// operations.
const crawl = 45 * time.Second

// weathered is a line that is bad for a while. It is slow, and yet what the
// township says arrives: a range that is always given up and sent again
// would keep it away for ever.
func weathered(bad weather) func(*world, profile) error {
	return func(w *world, p profile) error {
		town := w.towns()[0]
		begun, err := w.told(town)
		if err != nil {
			return err
		}
		town.port.line(bad)
		if err := w.sleep(p.length); err != nil {
			return err
		}
		arrived, err := w.told(town)
		if err != nil {
			return err
		}
		w.figures["arrived"] = float64(arrived - begun)
		if p.length > crawl && arrived == begun {
			return fmt.Errorf("nothing of what %s said arrived in %s", town.organisation, p.length)
		}
		return nil
	}
}

// told is how much of what a township said the county has.
func (w *world) told(town *box) (uint64, error) {
	s, err := w.county().status()
	if err != nil {
		return 0, err
	}
	for _, b := range s.Boxes {
		if b.Organisation == town.organisation {
			return b.Told, nil
		}
	}
	return 0, fmt.Errorf("the county does not know %s", town.organisation)
}

// oneWay lets a township hear but not be heard, then the other way round.
func oneWay(w *world, p profile) error {
	line := w.towns()[0].port
	for _, direction := range []*pipe{line.up, line.down} {
		direction.set(weather{cut: true})
		if err := w.sleep(p.length / 2); err != nil {
			return err
		}
		direction.set(weather{})
	}
	return nil
}
