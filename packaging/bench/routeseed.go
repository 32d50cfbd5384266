package main

import (
	"context"
	"errors"
	"fmt"
	"path/filepath"
	"time"

	"github.com/fengqiao/fengqiao/node/unstable/demo"
	"github.com/fengqiao/fengqiao/node/unstable/harness"
)

// Of a hundred records in a busy township, so many came in each way. The rest are imported events.
const (
	openPercent    = 3
	workedPercent  = 20 // The open ones are among them.
	disputePercent = 10
)

// backlogDays is how far back the open events reach. At 100,000 records, 136 events come in on each of these days.
const backlogDays = 44

// seedBusyCounty makes a county of two boxes. Its township worked for two years, imported its archive, and then joined.
func seedBusyCounty(ctx context.Context, o options, dir string, seed *jobSeed) error {
	share := func(percent int) int { return seed.Records * percent / 100 }
	if err := township(ctx, filepath.Join(dir, townFolder)); err != nil {
		return err
	}
	err := inThePast(filepath.Join(dir, townFolder), time.Now().Add(-seedSpan), func(s *seeding) error {
		return s.twoYears(ctx, share(workedPercent), share(openPercent))
	})
	if err != nil {
		return err
	}
	if _, err := demo.SeedPlace(ctx, filepath.Join(dir, "box"), demo.County); err != nil {
		return err
	}
	return withCounty(ctx, o, dir, func(county, town *process) error {
		if _, err := town.command(ctx, o, "clock", "confirm"); err != nil {
			return err
		}
		if err := importEvents(ctx, o, town, share(100-workedPercent-disputePercent)); err != nil {
			return err
		}
		if err := importDisputes(ctx, o, town, share(disputePercent), seed.Year); err != nil {
			return err
		}
		if err := federate(ctx, o, county, town); err != nil {
			return err
		}
		return errors.Join(settle(ctx, town), settle(ctx, county))
	})
}

// twoYears has the desk work on events. Every other one of the last weeks stays open, and gets its cards as the days pass.
func (s *seeding) twoYears(ctx context.Context, events, open int) error {
	const day = 24 * time.Hour
	now, earlier := time.Now(), events-2*open
	err := together(ctx, earlier, func(n int) error {
		return s.matter(ctx, n, now.Add(-seedSpan+(seedSpan-backlogDays*day)/time.Duration(earlier)*time.Duration(n)), false)
	})
	for d := 0; d < backlogDays && err == nil; d++ {
		first, end := 2*open*d/backlogDays, 2*open*(d+1)/backlogDays
		err = together(ctx, end-first, func(n int) error {
			n += first
			return s.matter(ctx, earlier+n, now.Add(-backlogDays*day/time.Duration(2*open)*time.Duration(2*open-n)), n%2 == 0)
		})
		err = errors.Join(err, harness.RunDue(ctx, s.box))
	}
	return err
}

// importEvents imports closed events of the three years before the seeded ones, in lists as long as an import takes.
func importEvents(ctx context.Context, o options, p *process, count int) error {
	const longest = 50_000
	for first := 0; first < count; first += longest {
		lines := []string{"事件名称,事件大类,办理状态,登记时间,村（社区）,事件简述"}
		for n := first; n < min(first+longest, count); n++ {
			what := places[n%len(places)] + things[n/7%len(things)] + faults[n/91%len(faults)]
			at := time.Now().Add(-seedSpan).AddDate(0, 0, -1-n%1095).In(china)
			lines = append(lines, fmt.Sprintf("%s,民生服务,已办结,%s,先进村,%[1]s，已影响附近 %[3]d 户。测量用虚构数据。", what, at.Format("2006-01-02 15:04"), 1+n%89))
		}
		if err := p.importTable(ctx, o, lines, "--kind", "event", "--user", "duty"); err != nil {
			return err
		}
	}
	return nil
}

// settle returns when a box has nothing left to derive.
func settle(ctx context.Context, p *process) error {
	c, err := openOffice(p)
	if err != nil {
		return err
	}
	c.http.Timeout = longestJob // After an upgrade, the leader's page waits for its figures.
	return errors.Join(until(ctx, time.Second, c.figuresCounted), c.caughtUp(ctx), p.quiet(ctx))
}
