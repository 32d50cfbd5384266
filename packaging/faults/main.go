//go:build linux

// Command faults runs counties of real boxes and harms them. Every box is
// the released program in a process and a network namespace of its own; the
// lines between them are made by this program, which delays, loses or cuts
// what they carry. Every scenario ends with the same checker: what was
// acknowledged is on every box, once, and all boxes are equal. It needs root
// and /dev/net/tun, and is no part of the product.
package main

import (
	"context"
	"errors"
	"flag"
	"fmt"
	"log"
	"os"
	"os/exec"
	"os/signal"
	"path/filepath"
	"strings"
	"syscall"
	"time"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/packaging/lossyfs"
)

// options of a run.
type options struct {
	binary  string
	newer   string
	dir     string // scratch
	ledger  string
	profile string
	only    string
	half    int
	level   uint
	seed    uint64
	writers int
	keep    bool
}

func main() {
	lossyfs.Serve() // when this process is a disk
	log.SetFlags(log.Ltime)
	if filepath.Base(os.Args[0]) == "systemctl" { // when it is that of an installed box
		if err := systemctl(os.Args[1:]); err != nil {
			log.Fatal(err)
		}
		return
	}
	var o options
	var dir, listen string
	flag.StringVar(&dir, "serve", "", "used by this program itself: be a box with another clock")
	flag.StringVar(&listen, "listen", "", "its address")
	flag.StringVar(&o.binary, "binary", "bin/fengqiao", "released binary")
	flag.StringVar(&o.newer, "newer", "", "binary that knows the rules of a newer level; without it nothing is upgraded")
	flag.StringVar(&o.dir, "dir", "tmp/faults", "scratch directory")
	flag.StringVar(
		&o.ledger,
		"ledger",
		"",
		"file that takes one line for each shard; what passed there with the same build is not run again",
	)
	flag.StringVar(&o.profile, "profile", "short", "short, hour or full")
	flag.StringVar(&o.only, "only", "", "scenarios, separated by commas; all when empty")
	flag.IntVar(&o.half, "half", 0, "1 or 2 runs every other scenario, starting with the first or the second; 0 runs all")
	flag.UintVar(&o.level, "level", envelope.Level, "rules level at which the counties begin")
	flag.Uint64Var(&o.seed, "seed", 1, "of chance in lines and times")
	flag.IntVar(&o.writers, "writers", 4, "HTTP writers at each box")
	flag.BoolVar(&o.keep, "keep", false, "keep the directories of shards that passed")
	flag.Parse()
	ctx, stop := signal.NotifyContext(context.Background(), os.Interrupt, syscall.SIGTERM)
	defer stop()
	err := error(nil)
	if dir != "" {
		err = serveWrong(ctx, dir, listen, os.Stdin)
	} else {
		err = run(ctx, o)
	}
	if err != nil {
		fmt.Fprintln(os.Stderr, "faults:", err)
		os.Exit(1)
	}
}

func run(ctx context.Context, o options) error {
	sizes, ok := profiles[o.profile]
	if !ok {
		return fmt.Errorf("there is no profile %q", o.profile)
	}
	chosen, err := choose(o.only, o.half)
	if err != nil {
		return err
	}
	if o.level < 1 || o.level > envelope.Level {
		return fmt.Errorf("there is no rules level %d", o.level)
	}
	for _, s := range chosen {
		if o.level < envelope.BaselineLevel && !s.released {
			return fmt.Errorf("%s cannot begin below rules level %d; only from-release can", s.name, envelope.BaselineLevel)
		}
	}
	if o.binary, err = filepath.Abs(o.binary); err != nil {
		return err
	}
	if o.newer != "" {
		if o.newer, err = filepath.Abs(o.newer); err != nil {
			return err
		}
	}
	commit, err := exec.Command(o.binary, "--version").Output()
	if err != nil {
		return err
	}
	book, err := openLedger(o.ledger)
	if err != nil {
		return err
	}
	var failed []error
	for _, s := range chosen {
		o := o
		if s.released {
			o.level = min(o.level, envelope.BaselineLevel)
		}
		shard := Shard{Scenario: s.name, Profile: o.profile, Level: o.level, Seed: o.seed, Commit: strings.TrimSpace(string(commit))}
		if book.passed(shard) {
			log.Printf("%s: passed before", s.name)
			continue
		}
		if s.boxes == 0 {
			s.boxes = 1 + sizes.towns
		}
		leave, err := takeTurn(o.dir, s.solo)
		if err != nil {
			return err
		}
		err = errors.Join(runShard(ctx, o, s, sizes, &shard), leave())
		if ctx.Err() != nil {
			return ctx.Err()
		}
		log.Printf("%s: %s after %.1f s %v", s.name, strings.SplitN(shard.Result, "\n", 2)[0], shard.Seconds, shard.Figures)
		if err != nil {
			failed = append(failed, fmt.Errorf("%s, seed %d: %w", s.name, o.seed, err))
		}
		if err := book.add(shard); err != nil {
			return err
		}
	}
	return errors.Join(failed...)
}

// takeTurn lets runs with one scratch directory go side by side, and gives a solo scenario the machine.
// Whoever waits holds the queue, so that later scenarios do not pass it.
func takeTurn(dir string, solo bool) (leave func() error, err error) {
	if err := os.MkdirAll(dir, 0o700); err != nil {
		return nil, err
	}
	next, err := lock(filepath.Join(dir, "queue.lock"), syscall.LOCK_EX)
	if err != nil {
		return nil, err
	}
	how := syscall.LOCK_SH
	if solo {
		how = syscall.LOCK_EX
	}
	leave, err = lock(filepath.Join(dir, "machine.lock"), how)
	return leave, errors.Join(err, next())
}

func lock(path string, how int) (unlock func() error, err error) {
	f, err := os.OpenFile(path, os.O_CREATE|os.O_RDWR, 0o600)
	if err != nil {
		return nil, err
	}
	if err := syscall.Flock(int(f.Fd()), how); err != nil {
		return nil, errors.Join(err, f.Close())
	}
	return f.Close, nil
}

// runShard runs one scenario in a county of its own.
func runShard(ctx context.Context, o options, s scenario, sizes profile, shard *Shard) (err error) {
	start := time.Now()
	shard.Begun = start.UTC().Format(time.RFC3339)
	defer func() {
		shard.Seconds = time.Since(start).Seconds()
		shard.Result = "passed"
		if err != nil {
			shard.Result = err.Error()
		}
	}()
	w, err := newWorld(ctx, o, s)
	if err != nil {
		return err
	}
	shard.Figures = w.figures
	w.figures["founded_s"] = time.Since(start).Seconds()
	if !s.calm {
		w.startWriters(o.writers)
		w.startErrands()
	}
	if err = s.run(w, sizes); err != nil {
		log.Printf("%s fails in %s: %v", s.name, w.dir, err)
	}
	if ctx.Err() == nil { // whoever interrupts does not wait for answers
		harmed := time.Now()
		err = errors.Join(err, w.finish())
		w.figures["checked_s"] = time.Since(harmed).Seconds()
	}
	err = errors.Join(err, w.close())
	if err == nil && !o.keep {
		err = os.RemoveAll(w.dir)
	}
	return err
}
