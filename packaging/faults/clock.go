//go:build linux

package main

import (
	"bufio"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"log/slog"
	"net"
	"os"
	"sync"
	"time"

	"github.com/fengqiao/fengqiao/node"
	"github.com/fengqiao/fengqiao/node/service"
)

// skew is how a clock is wrong.
type skew struct {
	Offset time.Duration // to the machine's
	Speed  float64       // 1 is right
}

// setClock changes the clock of a running box that has one of its own.
func (b *box) setClock(s skew) error {
	b.skew = &s
	return json.NewEncoder(b.wall).Encode(s)
}

// wrongClock is what such a box reads: a wall clock, and how long the
// machine has been running.
type wrongClock struct {
	mu      sync.Mutex
	skew    skew
	began   time.Time
	read    time.Time
	running time.Duration
}

func (c *wrongClock) now() (wall int64, running time.Duration) {
	c.mu.Lock()
	defer c.mu.Unlock()
	now := time.Now()
	c.running += time.Duration(float64(now.Sub(c.read)) * c.skew.Speed)
	c.read = now
	return c.began.Add(c.skew.Offset + c.running).UnixMilli(), c.running
}

func (c *wrongClock) set(s skew) {
	c.now() // what has passed, passed at the old speed
	c.mu.Lock()
	defer c.mu.Unlock()
	c.skew = s
}

// serveWrong serves a box as the released program does, but for the clock:
// that follows what stands on in, and was never synchronised. It returns when
// ctx ends.
func serveWrong(ctx context.Context, dir, listen string, in io.Reader) error {
	now := time.Now()
	c := &wrongClock{began: now, read: now}
	orders := json.NewDecoder(bufio.NewReader(in))
	var first skew
	if err := orders.Decode(&first); err != nil {
		return err
	}
	c.skew = first
	go func() {
		for {
			var s skew
			if orders.Decode(&s) != nil {
				return // the harness is gone, and this process with it
			}
			c.set(s)
		}
	}()
	n, err := node.New(node.Options{Dir: dir, Version: "wrong-clock", Log: slog.New(slog.NewTextHandler(os.Stderr, nil)),
		Clock: service.NewClock(c.now, func() bool { return false })})
	if err != nil {
		return err
	}
	l, err := net.Listen("tcp", listen)
	if err != nil {
		return errors.Join(err, n.Close())
	}
	return errors.Join(n.Serve(ctx, l), n.Close())
}

const year = 365 * 24 * time.Hour

// clocks are wrong by years, dead at boot, or step: what a box says comes to
// its place all the same, and the county sees whose clock is wrong.
func clocks(w *world, p profile) error {
	wrong := []skew{{Offset: 10 * year, Speed: 1}, {Offset: -10 * year, Speed: 1}, {Offset: -time.Since(time.Unix(0, 0)), Speed: 1}}
	for _, b := range []*box{w.towns()[0], w.county()} {
		for _, s := range wrong {
			if err := w.wrongAt(b, s, p.quiet); err != nil {
				return fmt.Errorf("%s with a clock off by %.1f years: %w", b.organisation, s.Offset.Hours()/year.Hours(), err)
			}
		}
		for i := range p.rounds {
			if err := errors.Join(b.setClock(skew{Offset: time.Duration(i%3-1) * time.Hour, Speed: 1}),
				w.sleep(time.Second/2)); err != nil {
				return err
			}
		}
		if err := b.setClock(skew{Speed: 1}); err != nil {
			return err
		}
	}
	return nil
}

// wrongAt steps a clock while the box runs, and starts it with the wrong one.
func (w *world) wrongAt(b *box, s skew, quiet time.Duration) error {
	if err := errors.Join(b.setClock(s), w.sleep(quiet), b.restart()); err != nil {
		return err
	}
	town := w.towns()[0]
	begun, err := w.told(town)
	if err != nil {
		return err
	}
	for start := time.Now(); ; {
		told, err := w.told(town)
		if err != nil {
			return err
		}
		flagged, err := w.offset(town)
		if err != nil {
			return err
		}
		if told > begun && flagged > year/2 {
			return nil
		}
		if time.Since(start) > time.Minute {
			return fmt.Errorf("%d operations told before, %d now; the clocks are %s apart as far as the county knows", begun, told, flagged)
		}
		if err := w.sleep(100 * time.Millisecond); err != nil {
			return err
		}
	}
}

// offset is how far apart the county sees its clock and a township's.
func (w *world) offset(town *box) (time.Duration, error) {
	s, err := w.county().status()
	if err != nil {
		return 0, err
	}
	for _, b := range s.Boxes {
		if b.Organisation == town.organisation {
			return (time.Duration(b.ClockOffset) * time.Millisecond).Abs(), nil
		}
	}
	return 0, nil
}

// threeDays cuts a township off for 72 hours by all clocks, with much work
// on both sides, and heals over 10 Mbit/s and 50 ms.
func threeDays(w *world, p profile) error {
	town := w.towns()[0]
	town.port.line(weather{cut: true})
	w.writers.setPace(0)
	start, speed := time.Now(), 72*time.Hour.Seconds()/p.length.Seconds()
	if err := w.everyClock(skew{Speed: speed}); err != nil {
		return err
	}
	for w.writers.count(town) < p.operations || w.writers.count(w.county())+w.writers.count(w.towns()[1]) < p.operations ||
		time.Since(start) < p.length {
		if err := errors.Join(w.writers.failure(), w.sleep(100*time.Millisecond)); err != nil {
			return err
		}
	}
	w.figures["hours_by_the_clock"] = time.Since(start).Seconds() * speed / 3600
	w.writers.finish()
	if err := w.everyClock(skew{Speed: 1}); err != nil {
		return err
	}
	town.port.line(weather{rate: 10_000_000, delay: 25 * time.Millisecond})
	took, err := w.converge(convergeLimit)
	w.figures["healed_s"] = took.Seconds()
	return err
}

func (w *world) everyClock(s skew) error {
	var all []error
	for _, b := range w.boxes {
		all = append(all, b.setClock(s))
	}
	return errors.Join(all...)
}
