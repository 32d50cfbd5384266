package main

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"math/rand/v2"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"sync"
	"sync/atomic"
	"time"

	"github.com/fengqiao/fengqiao/node"
	"github.com/fengqiao/fengqiao/node/service"
	"github.com/fengqiao/fengqiao/node/unstable/demo"
)

// One in so many records of a box gives a job its work.
const (
	expiredShare = 10  // events whose retention is over
	caseShare    = 10  // disputes of the report's year
	heldShare    = 50  // open events of the leaver, and as many of the unit that closes
	personShare  = 100 // events of the person who asks for their data
)

const (
	personName  = "骆守拙"
	personPhone = "13912345678"
	leaver      = "duty2"
	closingUnit = demo.Township + "-S05"
)

var china = time.FixedZone("China", 8*60*60)

// jobSeed says what a seeded directory holds.
type jobSeed struct {
	Records           int
	Year              int      // of the disputes; the demo township has none in it
	Expired           []string // ids
	Leaver, Successor string   // ids of accounts
}

// seeded reads the description of a directory, after fill has made it where there was none.
func seeded(dir string, records int, fill func(*jobSeed) error) (jobSeed, error) {
	seed, file := jobSeed{Records: records, Year: time.Now().In(china).Year() - 2}, filepath.Join(dir, "seed.json")
	if kept, err := os.ReadFile(file); err == nil {
		err = json.Unmarshal(kept, &seed)
		return seed, err
	}
	fmt.Fprintf(os.Stderr, "%s  seeding %s\n", time.Now().Format(time.TimeOnly), dir)
	if err := os.RemoveAll(dir); err != nil {
		return seed, err
	}
	if err := fill(&seed); err != nil {
		return seed, err
	}
	text, err := json.Marshal(seed)
	return seed, errors.Join(err, os.WriteFile(file, text, 0o600))
}

// seedTownship makes a standalone box on which each job has work in proportion to the records.
func seedTownship(ctx context.Context, o options, dir string, seed *jobSeed) (err error) {
	if err := township(ctx, dir); err != nil {
		return err
	}
	if err := inThePast(dir, time.Now().Add(-seedSpan), func(s *seeding) error { return s.jobEvents(ctx, seed) }); err != nil {
		return err
	}
	p, err := startFengqiao(ctx, o, dir)
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, p.stop()) }()
	if err := importDisputes(ctx, o, p, seed.Records/caseShare, seed.Year); err != nil {
		return err
	}
	c, err := openOffice(p)
	if err != nil {
		return err
	}
	return errors.Join(c.caughtUp(ctx), p.quiet(ctx))
}

// inThePast opens a box in this process, with a clock that stands at a time.
func inThePast(dir string, at time.Time, work func(*seeding) error) (err error) {
	s := &seeding{clock: &seedClock{}}
	s.clock.now.Store(at.UnixMilli())
	if s.box, err = node.OpenBox(service.Options{Dir: filepath.Join(dir, "box"), Clock: s.clock}); err != nil {
		return err
	}
	if err = s.people(); err == nil {
		err = work(s)
	}
	return errors.Join(err, s.box.Close())
}

// together calls write for each number below count, from enough writers to fill journal groups.
func together(ctx context.Context, count int, write func(n int) error) error {
	ctx, cancel := context.WithCancelCause(ctx)
	defer cancel(nil)
	var next atomic.Int64
	var work sync.WaitGroup
	for range seedWriters {
		work.Go(func() {
			for n := int(next.Add(1)); n <= count && ctx.Err() == nil; n = int(next.Add(1)) {
				if err := write(n - 1); err != nil {
					cancel(err)
				}
			}
		})
	}
	work.Wait()
	return context.Cause(ctx)
}

func (s *seeding) jobEvents(ctx context.Context, seed *jobSeed) error {
	from, known := s.box.CallerByName(leaver)
	if !known {
		return errors.New("no account " + leaver)
	}
	seed.Leaver, seed.Successor = from.User.String(), s.duty.User.String()
	size, now, closing := seed.Records, time.Now(), s.walk(0, false)
	january := func(year int) time.Time { return time.Date(year, time.January, 1, 0, 0, 0, 0, china) }
	filing := append(closing, step{&s.duty, "archive", service.Input{Fields: map[string]any{"retention": "y5"}}})
	sending := []step{{&s.duty, "dispatch", service.Input{Inputs: map[string]any{"to": closingUnit}, Wording: "请到现场处理"}}}
	seed.Expired = make([]string, size/expiredShare)
	for i, part := range []struct {
		count    int
		from, to time.Time
		steps    []step
		vary     func(n int, fields map[string]any)
	}{
		{len(seed.Expired), january(seed.Year - 4), january(seed.Year - 3), filing, nil},
		{size - len(seed.Expired) - size/caseShare - 2*size/heldShare, january(seed.Year), now, closing, func(n int, fields map[string]any) {
			if n%(personShare/2) == 0 && n < size/2 {
				fields["people/0/name"], fields["people/0/phone"] = personName, personPhone
			}
		}},
		{size / heldShare, now, now, nil, func(_ int, fields map[string]any) { fields["assigned"] = []string{seed.Leaver} }},
		{size / heldShare, now, now, sending, nil},
	} {
		err := together(ctx, part.count, func(n int) error {
			s.clock.now.Store(part.from.Add(part.to.Sub(part.from) / time.Duration(part.count) * time.Duration(n)).UnixMilli())
			fields := s.fields(rand.New(rand.NewPCG(uint64(n), uint64(i))), n)
			if part.vary != nil {
				part.vary(n, fields)
			}
			r, err := s.box.Create(ctx, s.duty, "event", "register", service.Input{Fields: fields})
			for _, st := range part.steps {
				if err == nil {
					_, err = s.box.Step(ctx, *st.who, r.ID, st.name, "", st.in)
				}
			}
			if err == nil && i == 0 {
				seed.Expired[n] = r.ID.String()
			}
			return err
		})
		if err != nil {
			return err
		}
	}
	return nil
}

// importDisputes imports a register of settled disputes of one year. Each of things is the subject of equally many.
// None is near a clinic, since a digest that seems private waits for a release.
func importDisputes(ctx context.Context, o options, p *process, count, year int) error {
	lines := []string{"案号,案件名称,纠纷类别,调解委员会,申请人,被申请人,调解员,受理日期,协议日期,调解结果,纠纷事实"}
	for n := range count {
		thing, fault := things[n%len(things)], faults[n/len(things)%len(faults)]
		day := time.Date(year, time.January, 1+n%350, 0, 0, 0, 0, china)
		lines = append(lines, fmt.Sprintf("枫人调〔%d〕%06d号,%[3]s%[4]s纠纷,0201,枫桥镇人民调解委员会,楼建平,俞秀英,mediator,%[5]s,%[6]s,written,"+
			"%[7]s的%[3]s%[4]s已有 %[8]d 天，楼建平认为是俞秀英施工所致，要求修复并赔偿损失，双方多次协商不成。测量用虚构数据。",
			year, n+1, thing, fault, day.Format(time.DateOnly), day.AddDate(0, 0, 7).Format(time.DateOnly), places[n%2], 1+n%89))
	}
	return p.importTable(ctx, o, lines, "--user", "justice")
}

// importTable imports matters from the lines of a CSV file.
func (p *process) importTable(ctx context.Context, o options, lines []string, flags ...string) error {
	table := filepath.Join(filepath.Dir(p.data), "table.csv")
	if err := os.WriteFile(table, []byte(strings.Join(lines, "\n")), 0o600); err != nil {
		return err
	}
	_, err := p.command(ctx, o, append([]string{"import", "cases", table}, flags...)...)
	return errors.Join(err, os.Remove(table))
}

// command runs one of the technician's commands on a box, and returns what it printed.
func (p *process) command(ctx context.Context, o options, args ...string) (string, error) {
	cmd := exec.CommandContext(ctx, o.binary, append(args, "--data", p.data)...)
	cmd.Env = append(cmd.Environ(), "LC_ALL=C")
	out, err := cmd.CombinedOutput()
	if err != nil {
		err = fmt.Errorf("%s: %w: %.1000s", args[0], err, strings.TrimSpace(string(out)))
	}
	return string(out), err
}
