package main

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"math/rand/v2"
	"net/http"
	"path/filepath"
	"time"

	"github.com/fengqiao/fengqiao/node/api"
	"github.com/fengqiao/fengqiao/node/unstable/demo"
)

// measureLists asks today's program and an earlier release for the same pages, each on its copy of one box.
// They take turns, so that what else the machine does strikes both.
func measureLists(ctx context.Context, o options) (err error) {
	if o.before == "" {
		return errors.New("name the program of an earlier release with -before")
	}
	earlier, dir := o, filepath.Join(o.dir, fmt.Sprint("lists-", o.records))
	earlier.binary, earlier.port = o.before, o.port+1
	_, err = seeded(dir, o.records, func(*jobSeed) error {
		if err := seedDesk(ctx, earlier, filepath.Join(dir, "before")); err != nil {
			return err
		}
		return copyBox(ctx, filepath.Join(dir, "before"), filepath.Join(dir, "today"))
	})
	if err != nil {
		return err
	}
	var boxes []*fengqiao
	for i, of := range []options{o, earlier} {
		p, failed := startFengqiao(ctx, of, filepath.Join(dir, []string{"today", "before"}[i]))
		if failed != nil {
			return failed
		}
		defer func() { err = errors.Join(err, p.stop()) }()
		f, failed := signIn(p, desks)
		if failed != nil {
			return failed
		}
		if err := errors.Join(settle(ctx, p), f.findMatters()); err != nil {
			return err
		}
		boxes = append(boxes, f)
	}
	fmt.Printf("| p50 / p99 ms of %d requests | today | before |\n|---|---|---|\n", o.queries)
	for _, l := range []page{inbox, wholeList, duplicates} {
		if err := l.measure(boxes, o.queries); err != nil {
			return err
		}
	}
	return nil
}

// seedDesk has a program make a box through its own imports and API. Half of the open events are at the desk, and half at a station.
func seedDesk(ctx context.Context, o options, dir string) (err error) {
	if err := townshipOf(ctx, o, dir); err != nil {
		return err
	}
	p, err := startFengqiao(ctx, o, dir)
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, p.stop()) }()
	open := o.records * openPercent / 100
	if err := importEvents(ctx, o, p, o.records-open); err != nil {
		return err
	}
	f, err := signIn(p, desks)
	if err != nil {
		return err
	}
	s := &seeding{villages: f.villages}
	for n := range open {
		var made api.Registered
		event := map[string]any{"kind": "event", "step": "register", "fields": s.fields(rand.New(rand.NewPCG(uint64(n), 1)), n)}
		answer, err := f.send(f.desks[n%desks], "/records", event, http.StatusCreated)
		if err == nil {
			err = json.Unmarshal(answer, &made)
		}
		if err == nil && n%2 == 0 {
			order := fmt.Sprintf(`{"seen":%q,"inputs":{"to":"%s-S01"},"wording":"请到现场处理"}`, made.Version, demo.Township)
			_, err = f.ask("/records/"+made.ID+"/steps/dispatch", order)
		}
		if err != nil {
			return err
		}
	}
	return settle(ctx, p)
}

// measure prints the page's row of the table.
func (l page) measure(boxes []*fengqiao, queries int) error {
	seen := make([]samples, len(boxes))
	for n := range queries + queries/10 {
		for i, f := range boxes {
			if err := f.touch(n); err != nil {
				return err
			}
			from := time.Now()
			if err := l.load(f, n); err != nil {
				return err
			}
			if n >= queries/10 { // The first tenth warms up.
				seen[i] = append(seen[i], time.Since(from))
			}
		}
	}
	fmt.Printf("| %s |", l.name)
	for _, s := range seen {
		fmt.Printf(" %.1f / %.1f |", ms(s.percentile(.5)), ms(s.percentile(.99)))
	}
	fmt.Println()
	return nil
}

func ms(d time.Duration) float64 { return float64(d.Microseconds()) / 1000 }
