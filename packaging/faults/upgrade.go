//go:build linux

package main

import (
	"errors"
	"fmt"
	"strconv"
	"time"

	"github.com/fengqiao/fengqiao/cluster/envelope"
)

// upgrade brings a newer release to one box after another, and its rules into
// force while one box still has the old release: that stops applying, says
// so, works on, and catches up once it is upgraded.
func upgrade(w *world, p profile) error {
	if w.newer == "" {
		return errors.New("no newer release was built; see -newer")
	}
	old := w.towns()[0]
	for _, b := range append(w.towns()[1:], w.county()) {
		if err := errors.Join(b.upgrade(w.newer), w.sleep(p.quiet)); err != nil {
			return err
		}
	}
	if s, err := old.status(); err != nil || s.Halted != "" { // the newer release brings a kind that the older does not know
		return errors.Join(err, fmt.Errorf("%s stopped applying before anybody asked for it: %s", old.organisation, s.Halted))
	}
	next := strconv.Itoa(envelope.Level + 1)
	if _, err := w.county().tool("county", "level", next); err == nil {
		return errors.New("rules came into force that a box does not know, and nobody was asked")
	}
	if _, err := w.county().tool("county", "level", next, "--force"); err != nil {
		return err
	}
	for start := time.Now(); ; {
		s, err := old.status()
		if err != nil {
			return err
		}
		if s.Halted != "" {
			break
		}
		if time.Since(start) > time.Minute {
			return fmt.Errorf("%s does not say that it needs a newer release", old.organisation)
		}
		if err := w.sleep(100 * time.Millisecond); err != nil {
			return err
		}
	}
	if err := errors.Join(w.sleep(p.length/2), w.writesAgain(old)); err != nil {
		return err
	}
	return old.upgrade(w.newer)
}

func (b *box) upgrade(binary string) error {
	if err := b.stop(); err != nil {
		return err
	}
	b.binary = binary
	return b.start()
}
