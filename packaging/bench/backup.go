package main

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"net/http"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"time"

	"github.com/fengqiao/fengqiao/backup"
)

// measureBackup runs check, backup and restore as a technician does, on a copy of the large box. That copy is removed
// before the restore, so the disk holds the archive and one more store at most.
func measureBackup(ctx context.Context, o options) (err error) {
	if err := seedLarge(ctx, o); err != nil {
		return err
	}
	scratch := filepath.Join(o.dir, "backup")
	if err := errors.Join(os.RemoveAll(scratch), os.Mkdir(scratch, 0o700)); err != nil {
		return err
	}
	defer func() { err = errors.Join(err, os.RemoveAll(scratch)) }()
	t := &technician{options: o, scratch: scratch}
	fmt.Printf("| %d records | s | processor s | peak anonymous MiB |\n|---|---|---|---|\n", o.records)
	if err := t.checkAndArchive(ctx); err != nil {
		return err
	}
	archives, err := backup.List(scratch)
	if err != nil || len(archives) != 1 {
		return errors.Join(err, fmt.Errorf("%d archives were made", len(archives)))
	}
	if err := t.restore(ctx, archives[0].Path); err != nil {
		return err
	}
	fmt.Printf("\nThe archive has %d MiB, and %d MiB unpacked.\n", archives[0].Size>>20, archives[0].Header.Bytes>>20)
	return nil
}

// technician runs commands of the binary and prints what each cost.
type technician struct {
	options
	scratch string
	key     string // of the emergency sheet
}

func (t *technician) checkAndArchive(ctx context.Context) (err error) {
	dir, err := workCopy(t.options, "box/store.db")
	defer func() { err = errors.Join(err, os.RemoveAll(dir)) }()
	if err != nil {
		return err
	}
	box := filepath.Join(dir, "box")
	if err := t.newSheet(ctx, box); err != nil {
		return err
	}
	if err := t.run(ctx, "`check`", "check", "--data", box); err != nil {
		return err
	}
	if err := t.run(ctx, "`check --deep`", "check", "--deep", "--data", box); err != nil {
		return err
	}
	return t.run(ctx, "`backup create`", "backup", "create", "--data", box, "--to", t.scratch)
}

// newSheet gives the box a key for its archives, which a demo lacks.
func (t *technician) newSheet(ctx context.Context, box string) error {
	out, err := exec.CommandContext(ctx, t.binary, "new-sheet", "--data", box).CombinedOutput()
	if err != nil {
		return fmt.Errorf("new-sheet: %w: %s", err, out)
	}
	for line := range strings.Lines(string(out)) {
		if t.key = backup.Normalise(line); strings.HasPrefix(t.key, "AGE-SECRET-KEY-") {
			return nil
		}
	}
	return errors.New("new-sheet printed no key")
}

func (t *technician) restore(ctx context.Context, archive string) error {
	box := filepath.Join(t.scratch, "box")
	if err := t.run(ctx, "`backup verify`", "backup", "verify", archive); err != nil {
		return err
	}
	if err := t.run(ctx, "`backup restore`", "backup", "restore", archive, "--data", box, "--key-place", t.scratch); err != nil {
		return err
	}
	// An archive holds no store, so a restore is over only when the first start has made one.
	address := fmt.Sprintf("127.0.0.1:%d", t.port)
	c := client(1)
	answers := func() bool {
		res, err := c.Get("http://" + address + "/api/v1/box")
		return err == nil && res.Body.Close() == nil && res.StatusCode == http.StatusOK
	}
	return t.runUntil(ctx, "the first start after it, until the box answers", answers,
		"serve", "--data", box, "--listen", address, "--log", "warn")
}

func (t *technician) run(ctx context.Context, row string, args ...string) error {
	return t.runUntil(ctx, row, nil, args...)
}

// runUntil prints the row of a command that ends by itself or, with ready, of a server that is killed once it is ready.
func (t *technician) runUntil(ctx context.Context, row string, ready func() bool, args ...string) error {
	ctx, kill := context.WithCancel(ctx)
	defer kill()
	var out bytes.Buffer
	p := &process{cmd: exec.CommandContext(ctx, t.binary, args...)}
	p.cmd.Env = append(os.Environ(), "FENGQIAO_SHEET_KEY="+t.key)
	p.cmd.Stdout, p.cmd.Stderr = &out, &out
	from := time.Now()
	if err := p.cmd.Start(); err != nil {
		return err
	}
	peak, wasReady := make(chan float64), make(chan bool)
	go func() { peak <- p.peakAnonymous(ctx) }()
	go func() {
		for ; ready != nil && ctx.Err() == nil; time.Sleep(50 * time.Millisecond) {
			if ready() {
				kill()
				wasReady <- true
				return
			}
		}
		wasReady <- false
	}()
	err := p.cmd.Wait()
	took := time.Since(from)
	kill()
	memory := <-peak
	if !<-wasReady && (err != nil || ready != nil) {
		return errors.Join(fmt.Errorf("%s ended with: %s", row, out.Bytes()[max(out.Len()-2000, 0):]), err)
	}
	busy := p.cmd.ProcessState.UserTime() + p.cmd.ProcessState.SystemTime()
	fmt.Printf("| %s | %.1f | %.1f | %.0f |\n", row, took.Seconds(), busy.Seconds(), memory)
	return nil
}

// peakAnonymous samples until ctx ends. The kernel's own peak would count the mapped pages of the store.
func (p *process) peakAnonymous(ctx context.Context) (peak float64) {
	for ; ctx.Err() == nil; time.Sleep(10 * time.Millisecond) {
		if m, err := p.anonymous(); err == nil { // A process that has just ended has none.
			peak = max(peak, m)
		}
	}
	return peak
}
