//go:build linux

package main

import (
	"errors"
	"fmt"
	"slices"
	"sync"
	"time"
)

// kills ends one of the boxes after another with kill -9, at any moment.
func kills(w *world, p profile, boxes []*box) error {
	for range p.rounds {
		if err := w.sleep(p.quiet + time.Duration(w.chance.Int64N(int64(time.Second)))); err != nil {
			return err
		}
		if err := boxes[w.chance.IntN(len(boxes))].restart(); err != nil {
			return err
		}
	}
	return nil
}

// power is a power cut: what was not synced may be lost, at one box or at
// all at once.
func power(w *world, p profile) error {
	for i := range p.rounds {
		if err := w.sleep(p.quiet + time.Duration(w.chance.Int64N(int64(time.Second)))); err != nil {
			return err
		}
		hit := w.boxes
		if i%2 == 0 {
			hit = []*box{w.boxes[w.chance.IntN(len(w.boxes))]}
		}
		if err := w.powerCut(hit); err != nil {
			return err
		}
	}
	return nil
}

func (w *world) powerCut(boxes []*box) error {
	var all []error
	for _, b := range boxes {
		all = append(all, b.kill())
	}
	for _, b := range boxes {
		b.disk.Cut(w.chance.Int64N(1 << 40))
	}
	started := make([]error, len(boxes))
	var work sync.WaitGroup
	for i, b := range boxes {
		work.Go(func() { started[i] = b.start() })
	}
	work.Wait()
	return errors.Join(append(all, started...)...)
}

// pauseLeader stops the process of whoever leads three voters, as a busy
// host does. Another may lead meanwhile.
func pauseLeader(w *world, p profile) error {
	if err := w.vote(2); err != nil {
		return err
	}
	for _, d := range p.pauses {
		b, err := w.leading()
		if err != nil {
			return err
		}
		if err := errors.Join(b.pause(d), w.sleep(p.quiet)); err != nil {
			return err
		}
	}
	return nil
}

const (
	// leaderLimit is how long three voters may be without one of them leading.
	leaderLimit = 45 * time.Second
	// leaderMedian is what half of the elections stay under. Each follower notices a dead leader after 10 to 30 s, at random,
	// and both must have. That takes 21 s in the median, and the median of six elections exceeds 27 s once in 300 runs.
	leaderMedian = 27 * time.Second
)

// newLeader kills the leader of three voters under load.
func newLeader(w *world, p profile) error {
	if err := w.vote(2); err != nil {
		return err
	}
	var took []time.Duration
	for range p.elections {
		old, err := w.leading()
		if err != nil {
			return err
		}
		start := time.Now()
		if err := old.kill(); err != nil {
			return err
		}
		if err := w.awaitLeader(old, start); err != nil {
			return err
		}
		took = append(took, time.Since(start))
		if err := errors.Join(w.sleep(p.quiet), old.start(), w.sleep(p.quiet)); err != nil {
			return err
		}
	}
	slices.Sort(took)
	median := took[len(took)/2]
	w.figures["new_leader_s"], w.figures["new_leader_median_s"] = took[len(took)-1].Seconds(), median.Seconds()
	if len(took) >= 5 && median > leaderMedian {
		return fmt.Errorf("half of the elections take longer than %s", median)
	}
	return nil
}

// leading waits until somebody leads and says so.
func (w *world) leading() (*box, error) {
	for start := time.Now(); time.Since(start) < leaderLimit; {
		for _, b := range w.boxes {
			if l, err := w.leader(b); err != nil {
				return nil, err
			} else if l == b {
				return b, nil
			}
		}
		if err := w.sleep(100 * time.Millisecond); err != nil {
			return nil, err
		}
	}
	return nil, errors.New("nobody leads")
}

// awaitLeader waits until another voter than the old one is known to lead,
// by itself.
func (w *world) awaitLeader(old *box, start time.Time) error {
	for time.Since(start) < leaderLimit {
		for _, b := range w.boxes {
			if b == old {
				continue
			}
			if l, err := w.leader(b); err != nil {
				return err
			} else if l == b {
				return nil
			}
		}
		if err := w.sleep(100 * time.Millisecond); err != nil {
			return err
		}
	}
	return fmt.Errorf("no new leader within %s", leaderLimit)
}
