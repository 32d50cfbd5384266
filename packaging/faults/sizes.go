//go:build linux

package main

import (
	"context"
	"errors"
	"fmt"
	"sync"
	"sync/atomic"
	"time"

	"github.com/fengqiao/fengqiao/node"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/service"
)

// escalationLimit is how long a township that has just come in may wait until
// the county can take a new matter over, however much history follows.
const escalationLimit = 30 * time.Second

// largeJoin brings a township with many records in over 2 Mbit/s. A matter
// that it offers then does not wait for them.
func largeJoin(w *world, p profile) error {
	town := w.towns()[len(w.towns())-1]
	if err := w.writers.still(func() error { return w.fill(town, p.records) }); err != nil {
		return err
	}
	town.port.line(weather{rate: 2_000_000, delay: 25 * time.Millisecond})
	start := time.Now()
	if err := w.join(town); err != nil {
		return err
	}
	w.figures["joined_s"] = time.Since(start).Seconds()
	start = time.Now()
	if err := w.escalate(town); err != nil {
		return err
	}
	took := time.Since(start)
	w.figures["escalated_s"] = took.Seconds()
	if took > escalationLimit {
		return fmt.Errorf("a new matter could be taken over after %s", took)
	}
	return nil
}

// escalate registers a matter, offers it to the county, and takes it over
// there.
func (w *world) escalate(town *box) error {
	here, there := &desk{box: town, ws: w.writers}, &desk{box: w.county(), ws: w.writers}
	a, err := here.register("上报县里的事")
	if err == nil {
		a, err = here.step(a, "offer", map[string]any{"to": countyCode, "reason": "place"}, "")
	}
	if err != nil {
		return err
	}
	for start := time.Now(); ; {
		seen, err := there.sees(a.ID)
		if err != nil {
			return err
		}
		if seen {
			break
		}
		if time.Since(start) > 5*time.Minute {
			return errors.New("the county never saw what was offered")
		}
		if err := w.sleep(50 * time.Millisecond); err != nil {
			return err
		}
	}
	_, err = there.step(answer{ID: a.ID}, "take_over", map[string]any{"offer": a.Version}, "")
	return err
}

// fill has a box that is alone register many matters in its own process's
// place.
func (w *world) fill(b *box, n int) error {
	if err := b.stop(); err != nil {
		return err
	}
	inside, err := node.OpenBox(service.Options{Dir: b.dir})
	if err != nil {
		return err
	}
	user, ok := inside.CallerByName(officer)
	if !ok {
		return errors.Join(fmt.Errorf("no account %s", officer), inside.Close())
	}
	who := service.Caller{
		Subject: domain.Subject{User: user.User, Grants: []domain.Grant{{Role: domain.RoleDutyOfficer, Organisation: b.organisation}}},
	}
	ctx, cancel := context.WithCancelCause(w.ctx)
	defer cancel(nil)
	var next atomic.Int64
	var work sync.WaitGroup
	for range 256 { // whole journal groups
		work.Go(func() {
			for i := next.Add(1); i <= int64(n) && ctx.Err() == nil; i = next.Add(1) {
				r, err := inside.Create(
					ctx,
					who,
					"event",
					"register",
					service.Input{Fields: map[string]any{"title": fmt.Sprint("联网前", i), "type": "01"}},
				)
				if err != nil {
					cancel(err)
					return
				}
				w.writers.learn(r.ID.String(), kept{r.State, domain.OpText(r.LastA)})
			}
		})
	}
	work.Wait()
	return errors.Join(context.Cause(ctx), inside.Close(), b.start())
}

// wholeCounty is a county of thirty townships with five voters, in which a
// third of the lines are down for a while.
func wholeCounty(w *world, p profile) error {
	if err := w.vote(min(4, len(w.towns()))); err != nil {
		return err
	}
	w.writers.setPace(200 * time.Millisecond)
	w.startWriters(1)
	used, carried, start := w.processor(), w.carried(), time.Now()
	if err := w.sleep(p.length / 4); err != nil {
		return err
	}
	for i, b := range w.towns() {
		b.port.line(weather{cut: i%3 == 2})
	}
	if err := w.sleep(p.length / 2); err != nil {
		return err
	}
	for _, b := range w.towns() {
		b.port.line(weather{})
	}
	if err := w.sleep(p.length / 4); err != nil {
		return err
	}
	took := time.Since(start).Seconds()
	w.figures["boxes"] = float64(len(w.boxes))
	w.figures["processors"] = (w.processor() - used).Seconds() / took
	w.figures["line_bytes_a_second"] = float64(w.carried()-carried) / took
	return nil
}

// processor is what all boxes have used.
func (w *world) processor() (sum time.Duration) {
	for _, b := range w.boxes {
		sum += b.processor()
	}
	return sum
}

func (w *world) carried() (sum int64) {
	for _, b := range w.boxes {
		sum += b.port.up.carried() + b.port.down.carried()
	}
	return sum
}
