package main

import (
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"time"
)

// measureLists asks the same questions of a small and a large box, and of two more of an earlier release if one is given.
// All run at once and take turns, so that what else the machine does strikes each of them.
func measureLists(ctx context.Context, o options) (err error) {
	plans, err := listBoxes(ctx, o)
	if err != nil {
		return err
	}
	boxes, heading := make([]*fengqiao, len(plans)), "| list |"
	for i, of := range plans {
		of.port += i
		p, failed := startFengqiao(ctx, of, largeDir(of))
		if failed != nil {
			return failed
		}
		defer func() { err = errors.Join(err, p.stop()) }()
		if boxes[i], err = signIn(p, desks); err != nil {
			return err
		}
		heading += fmt.Sprintf(" %s at %d |", filepath.Base(of.binary), of.records)
	}
	for _, f := range boxes {
		if err := errors.Join(f.awaitBackground(ctx), f.findMatters(), f.quiet(ctx)); err != nil {
			return err
		}
	}
	fmt.Printf("lists over HTTP, p50 / p99 ms of %d queries each, in turn\n\n", o.queries)
	fmt.Printf("%s\n%s|\n", heading, strings.Repeat("|---", len(boxes)+1))
	for _, l := range slices.Concat(deskPages, lists) {
		if !strings.Contains(l.name, o.only) {
			continue
		}
		if err := l.measure(boxes, o.queries); err != nil {
			return err
		}
	}
	return nil
}

// listBoxes seeds today's boxes and returns the options of every box. An earlier release has seeded its own in the folder "before".
func listBoxes(ctx context.Context, o options) (plans []options, err error) {
	for _, records := range slices.Compact([]int{behind, o.records}) {
		of := o
		of.records = records
		if err := seedLarge(ctx, of); err != nil {
			return nil, err
		}
		if plans = append(plans, of); o.before == "" {
			continue
		}
		of.binary, of.dir = o.before, filepath.Join(o.dir, "before")
		if _, err := os.Stat(largeDir(of)); err != nil {
			return nil, fmt.Errorf("run seed-release.sh COMMIT %s %d first: %w", of.dir, records, err)
		}
		plans = append(plans, of)
	}
	return plans, nil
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
