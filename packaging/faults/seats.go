//go:build linux

package main

import (
	"errors"
	"slices"
	"strings"
	"time"

	"github.com/fengqiao/fengqiao/node/api"
)

// deadSeat loses the county's own box and one more of five voters. The
// standby takes the county's seat, and gives it back when the box is well.
func deadSeat(w *world, p profile) error {
	if err := w.vote(4); err != nil {
		return err
	}
	standby, county := w.towns()[0], w.county()
	if _, err := county.tool("county", "seat", "standby", countyCode, standby.organisation); err != nil {
		return err
	}
	if err := w.sleep(p.quiet); err != nil {
		return err
	}
	if err := w.clearDesk(); err != nil {
		return err
	}
	start := time.Now()
	if err := errors.Join(county.kill(), w.towns()[3].kill()); err != nil {
		return err
	}
	if err := w.insist(standby, "county", "seat", "move", countyCode, standby.organisation); err != nil {
		return err
	}
	w.figures["seat_taken_s"] = time.Since(start).Seconds()
	if err := errors.Join(w.sleep(p.length/2), county.start(), w.towns()[3].start(), w.sleep(p.quiet)); err != nil {
		return err
	}
	return w.insist(standby, "county", "seat", "move", countyCode, county.organisation)
}

// removed takes a township out, which works on, and lets it in again.
func removed(w *world, p profile) error {
	town := w.towns()[0]
	if _, err := w.county().tool("county", "remove", town.organisation); err != nil {
		return err
	}
	if err := w.sleep(p.length); err != nil {
		return err
	}
	return w.join(town)
}

// clearDesk sends the county's own officers home, with all that they said
// everywhere: another box is about to take their seat, and the rest would come
// late.
func (w *world) clearDesk() error {
	w.writers.dismiss(w.county())
	return w.writers.still(func() error {
		_, err := w.converge(convergeLimit)
		return err
	})
}

// insist repeats a command until the county agrees, as people do who are told
// to try again.
func (w *world) insist(b *box, args ...string) error {
	for start := time.Now(); ; {
		_, err := b.tool(args...)
		if err == nil || time.Since(start) > 2*time.Minute {
			return err
		}
		if err := w.sleep(time.Second); err != nil {
			return err
		}
	}
}

// majorityLost loses two of three voters, the county's own box among them,
// and recovers from the others. Whoever returns moves over, and a second
// recovery is refused.
func majorityLost(w *world, p profile) error {
	if w.code == "" {
		return errors.New("the county gave no recovery code")
	}
	if err := w.vote(2); err != nil {
		return err
	}
	lost := w.boxes[:2]
	if err := errors.Join(w.clearDesk(), w.sleep(p.quiet)); err != nil {
		return err
	}
	for _, b := range lost {
		if err := b.kill(); err != nil {
			return err
		}
	}
	if err := w.sleep(p.length / 2); err != nil {
		return err
	}
	start := time.Now()
	if err := w.recover(w.boxes[3]); err != nil {
		return err
	}
	w.figures["recovered_s"] = time.Since(start).Seconds()
	if _, err := w.boxes[4].toolWith(w.code+"\n", "county", "recover"); err == nil {
		return errors.New("the county was recovered a second time")
	}
	for _, b := range lost {
		if err := errors.Join(b.start(), w.sleep(p.quiet), w.revive()); err != nil {
			return err
		}
	}
	if _, err := lost[1].toolWith(w.code+"\n", "county", "recover"); err == nil {
		return errors.New("a voter that came back recovered the county a second time")
	}
	return w.seatHome()
}

// twoOperators recover the county at once, at two boxes that cannot see each
// other. One of the two counties that come of it goes over to the other.
func twoOperators(w *world, p profile) error {
	if err := errors.Join(w.vote(2), w.clearDesk()); err != nil {
		return err
	}
	for _, b := range w.boxes[:2] {
		if err := b.kill(); err != nil {
			return err
		}
	}
	if err := w.sleep(p.length / 2); err != nil {
		return err
	}
	operators := w.boxes[3:]
	operators[0].port.line(weather{cut: true})
	if err := w.recover(operators[0]); err != nil {
		return err
	}
	if err := w.recover(operators[1]); err != nil {
		return err
	}
	if err := w.sleep(p.quiet); err != nil {
		return err
	}
	operators[0].port.line(weather{})
	for _, b := range w.boxes[:2] {
		if err := errors.Join(b.start(), w.sleep(p.quiet), w.revive()); err != nil {
			return err
		}
	}
	return w.seatHome()
}

// seatHome gives the county's own seat back to its box, from the one that took
// it with the recovery.
func (w *world) seatHome() error {
	var s api.County
	err := w.writers.still(func() error {
		_, err := w.converge(convergeLimit)
		return err
	})
	if err == nil {
		s, err = w.towns()[2].status()
	}
	if err != nil {
		return err
	}
	for _, b := range w.towns() {
		holds := func(x api.CountyBox) bool {
			return x.Organisation == b.organisation && slices.Contains(x.Seats, countyCode)
		}
		if slices.ContainsFunc(s.Boxes, holds) {
			return w.insist(b, "county", "seat", "move", countyCode, countyCode)
		}
	}
	return errors.New("nobody has the county's seat")
}

// recover has a box go on with the county. Boxes that move over start anew
// meanwhile.
func (w *world) recover(b *box) error {
	done := make(chan error, 1)
	go func() {
		_, err := b.toolWith(w.code+"\n", "county", "recover", "--seat")
		done <- err
	}()
	for {
		select {
		case err := <-done:
			return errors.Join(err, w.revive())
		case <-time.After(100 * time.Millisecond):
			if err := w.revive(); err != nil {
				return err
			}
		}
	}
}

// codeOf finds the county's recovery code in what was printed, two sheets as
// people type them; "" when there is none.
func codeOf(printed string) string {
	_, after, _ := strings.Cut(printed, "recovery code of the county")
	var sheets []string
	for line := range strings.Lines(after) {
		if strings.HasPrefix(line, "    ") {
			sheets = append(sheets, strings.TrimSpace(line))
		}
	}
	return strings.Join(sheets[:min(2, len(sheets))], "\n")
}
