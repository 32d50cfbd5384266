//go:build linux

package main

import (
	"errors"
	"fmt"
	"time"
)

const (
	wholeDisk = 1 << 40
	noRoom    = 1 // every page that is new is refused
)

// sickBoxes are a follower and whoever leads.
func (w *world) sickBoxes() []*box { return []*box{w.towns()[0], w.county()} }

// fullDisk: writes are refused with nothing kept, reading goes on, and the
// box recovers by itself when there is room again.
func fullDisk(w *world, p profile) error {
	for _, b := range w.sickBoxes() {
		b.disturb(true)
		b.disk.Capacity(noRoom)
		if err := w.sleep(p.length / 2); err != nil {
			return err
		}
		_, err := b.status()
		b.disk.Capacity(wholeDisk)
		if err != nil {
			return fmt.Errorf("with a full disk: %w", err)
		}
		if err := w.sleep(p.quiet + 5*time.Second); err != nil {
			return err
		}
		if ended, err := b.revive(); err != nil || ended {
			return errors.Join(fmt.Errorf("%s did not outlive its full disk", b.organisation), err)
		}
		b.disturb(false)
		if err := w.writesAgain(b); err != nil {
			return err
		}
	}
	return nil
}

// writesAgain waits until a box acknowledges.
func (w *world) writesAgain(b *box) error {
	n := w.writers.count(b)
	for start := time.Now(); w.writers.count(b) == n; {
		if time.Since(start) > time.Minute {
			return fmt.Errorf("%s takes no writes", b.organisation)
		}
		if _, err := b.revive(); err != nil { // it may end itself only now
			return err
		}
		if err := w.sleep(50 * time.Millisecond); err != nil {
			return err
		}
	}
	return nil
}

// hangingDisk: a write that does not come back holds what waits for it and
// nothing else; a box that gives up is started again.
func hangingDisk(w *world, p profile) error {
	for _, b := range w.sickBoxes() {
		b.disturb(true)
		b.disk.Hang(p.hang)
		if err := w.sleep(p.hang + p.quiet); err != nil {
			return err
		}
		err := w.writesAgain(b)
		b.disturb(false)
		if err != nil {
			return err
		}
	}
	return nil
}

// failingDisk: a sync that fails is never tried again as if nothing had
// happened: the process ends, with nothing unsure answered.
func failingDisk(w *world, p profile) error {
	for _, b := range w.sickBoxes() {
		for _, file := range []string{".seg", "store.db", ".log"} {
			b.disturb(true)
			b.disk.FailSync(file, w.chance.IntN(10))
			if err := w.awaitEnd(b); err != nil {
				return fmt.Errorf("a sync of %s failed: %w", file, err)
			}
			if err := w.writesAgain(b); err != nil {
				return err
			}
		}
	}
	return w.sleep(p.quiet)
}

// awaitEnd waits until a box ends itself, and starts it again.
func (w *world) awaitEnd(b *box) error {
	for start := time.Now(); time.Since(start) < time.Minute; {
		if ended, err := b.revive(); ended || err != nil {
			return err
		}
		if err := w.sleep(50 * time.Millisecond); err != nil {
			return err
		}
	}
	return fmt.Errorf("%s goes on", b.organisation)
}
