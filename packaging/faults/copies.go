//go:build linux

package main

import (
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"time"
)

const day = 24 * time.Hour

// restored puts images of a township's box in its place that are an hour, a day
// and 30 days old by all clocks. The second time its line is cut, so that it
// gives numbers a second time, as a clone does.
func restored(w *world, p profile) error {
	town := w.towns()[0]
	image := town.dir + ".image"
	now := time.Duration(0)
	for _, age := range []time.Duration{time.Hour, day, 30 * day} {
		cut := age == day
		if err := errors.Join(town.stop(), copyDir(town.dir, image), town.start(), w.sleep(p.length)); err != nil {
			return err
		}
		now += age
		if err := errors.Join(w.everyClock(skew{Offset: now, Speed: 1}), w.sleep(p.quiet)); err != nil {
			return err
		}
		err := w.writers.still(func() error {
			if err := w.sent(town); err != nil { // what was on the lost disk alone is lost
				return err
			}
			town.port.line(weather{cut: cut})
			return errors.Join(town.kill(), os.RemoveAll(town.dir), os.Rename(image, town.dir), town.start())
		})
		if err := errors.Join(err, w.sleep(p.length)); err != nil {
			return err
		}
		town.port.line(weather{})
		if err := w.sleep(p.quiet); err != nil {
			return err
		}
	}
	return nil
}

// cloned runs a copy of a township's box beside its original, with people at
// both. The county meets one at a time; when somebody puts the copy away, all
// that was said at either stands once.
func cloned(w *world, p profile) error {
	town, twin := w.towns()[1], w.towns()[2]
	token, err := w.token(town)
	if err == nil {
		_, err = town.tool("join", token) // without an address: the copy has another
	}
	if err != nil {
		return err
	}
	if _, err := w.converge(convergeLimit); err != nil {
		return err
	}
	err = errors.Join(town.stop(), twin.stop(), os.RemoveAll(twin.dir), copyDir(town.dir, twin.dir), town.start(), twin.start())
	if err != nil {
		return err
	}
	w.startWriters(4)
	if err := w.sleep(p.length); err != nil {
		return err
	}
	town.port.line(weather{cut: true}) // now the copy comes in
	if err := w.sleep(p.length); err != nil {
		return err
	}
	w.writers.dismiss(twin)
	if err := errors.Join(w.sent(twin), twin.stop()); err != nil {
		return err
	}
	w.boxes = w.boxes[:3]
	town.port.line(weather{})
	return nil
}

// flippedJournal changes one bit on either of the two disks of a township's
// journal. check finds it, and a start heals it from the other disk.
func flippedJournal(w *world, p profile) error {
	town := w.towns()[0]
	town.mirror = town.dir + ".mirror"
	if err := errors.Join(town.stop(), os.Mkdir(town.mirror, 0o700), town.start()); err != nil {
		return err
	}
	for i := range p.rounds {
		disk := filepath.Join([]string{town.dir, town.mirror}[i%2], "journal")
		if err := errors.Join(w.sleep(p.quiet), town.stop(), w.flipOne(filepath.Join(disk, "*", "*.seg"))); err != nil {
			return err
		}
		if _, err := town.tool("check"); err != nil { // else it hit what nothing is written on yet
			w.figures["found"]++
		}
		if err := errors.Join(town.start(), town.stop()); err != nil {
			return err
		}
		if _, err := town.tool("check"); err != nil {
			return fmt.Errorf("after a start: %w", err)
		}
		if err := town.start(); err != nil {
			return err
		}
	}
	return nil
}

func copyDir(from, to string) error {
	if out, err := exec.Command("cp", "-a", from, to).CombinedOutput(); err != nil {
		return fmt.Errorf("%w: %s", err, out)
	}
	return nil
}

// sent waits until the box says that nothing of it waits: what it said has its
// place, and every file lies on another disk too.
func (w *world) sent(b *box) error {
	return w.until("operations of "+b.organisation+" still wait", func() (bool, error) {
		s, err := b.status()
		return s.WaitsOut+s.FilesAlone == 0, err
	})
}

// flipped changes one bit in a township's store or in its log of the county.
// The box refuses it at its start, or works on with it until check finds it;
// without the damaged file it gets everything again.
func flipped(w *world, p profile) error {
	town := w.towns()[0]
	for i := range p.rounds {
		if err := errors.Join(w.sleep(p.quiet), town.stop()); err != nil {
			return err
		}
		path := filepath.Join(town.dir, "store.db")
		if i%2 == 1 {
			segments, err := filepath.Glob(filepath.Join(town.dir, "county", "raft.log", "*"))
			if err != nil || len(segments) == 0 {
				return fmt.Errorf("the county's log is not there: %w", err)
			}
			path = segments[len(segments)-1]
		}
		if err := w.flip(path); err != nil {
			return err
		}
		if town.start() == nil {
			if err := w.sleep(p.quiet); err != nil {
				return err
			}
			// Or it found the damage and ended by itself, as the check will tell.
			_ = town.stop()
			if _, err := town.tool("check"); err == nil { // it hit nothing that counts
				if err := town.start(); err != nil {
					return err
				}
				continue
			}
		}
		w.figures["found"]++
		if err := errors.Join(os.Remove(path), town.start()); err != nil {
			return fmt.Errorf("without its damaged %s: %w", filepath.Base(path), err)
		}
	}
	return nil
}

// flip changes one bit of a file, not in a byte of zeros: most of those are
// room that was never written.
func (w *world) flip(path string) error {
	f, err := os.OpenFile(path, os.O_RDWR, 0)
	if err != nil {
		return err
	}
	info, err := f.Stat()
	if err != nil {
		return errors.Join(err, f.Close())
	}
	at, b := int64(0), make([]byte, 1)
	for err == nil && b[0] == 0 {
		at = w.chance.Int64N(info.Size())
		_, err = f.ReadAt(b, at)
	}
	if err == nil {
		b[0] ^= 1 << w.chance.IntN(8)
		_, err = f.WriteAt(b, at)
	}
	return errors.Join(err, f.Close())
}
