// Package assembly builds one box from the core, the system services and the features, and starts it.
package assembly

import (
	"context"
	"errors"
	"time"

	"github.com/fengqiao/fengqiao/node/internal/app"
	"github.com/fengqiao/fengqiao/node/internal/core/custody"
	"github.com/fengqiao/fengqiao/node/internal/core/files"
	"github.com/fengqiao/fengqiao/node/internal/core/jobs"
	"github.com/fengqiao/fengqiao/node/internal/core/ledger"
	"github.com/fengqiao/fengqiao/node/internal/core/lookup"
	"github.com/fengqiao/fengqiao/node/internal/core/matter"
	"github.com/fengqiao/fengqiao/node/internal/core/view"
	"github.com/fengqiao/fengqiao/node/internal/lib/errs"
)

// Box is the core of one running box, with its system services and features.
type Box struct {
	Ledger  *ledger.Ledger
	Lookup  *lookup.Lookup
	Custody *custody.Custody
	Files   *files.Files
	Matters *matter.Matters
	Views   *view.Views

	System   System
	Features Features
	app      *app.App
}

// Handle leads to the inside of a box. service.Box embeds it, and gains no exported name by that.
type Handle interface{ inside() *Box }

func (b *Box) inside() *Box { return b }

// Of returns the inside of a service.Box.
func Of(box Handle) *Box { return box.inside() }

// newBox assembles a box without touching its directory.
func newBox(o ledger.Options) *Box {
	b := newCore(o)
	coreJobs := b.Ledger.Added.Jobs.Len()
	b.addParts()
	if o.Offline { // The core's jobs keep the box's own files. Whatever reaches outside is a feature's.
		b.Ledger.Added.Jobs.Truncate(coreJobs)
	}
	b.Ledger.Added.Health = append(b.Ledger.Added.Health, b.Ledger.RegainedCheck, b.jobsCheck)
	b.Ledger.Added.Jobs.Add(
		jobs.Job{Name: "migrations", InTrial: true, Every: time.Minute, Run: b.migrate},
		jobs.Job{Name: "disk.reserve", InTrial: true, Every: ledger.TendEvery, Run: b.tend},
		jobs.Job{Name: "journal.archive", InTrial: true, Every: time.Hour, Run: b.housekeep},
		jobs.Job{Name: "storage.check", Every: scrubLook, Run: b.scrubWhenDue, Unchecked: true},
	)
	return b
}

// Open loads a box, carries journal groups that the store does not have
// yet, and starts its writer.
func Open(o ledger.Options) (*Box, error) { return start(newBox(o)) }

func start(b *Box) (*Box, error) {
	if err := b.Ledger.Load(); err != nil {
		return nil, errors.Join(err, b.Ledger.CloseFiles())
	}
	if err := b.Ledger.SeedClock(); err != nil {
		return nil, errors.Join(err, b.Ledger.CloseFiles())
	}
	b.System.Upkeep.JudgeClock()
	b.Ledger.Lifecycle.Started = time.Now()
	go b.Ledger.Writer.Run()
	go b.Ledger.RunFlusher()
	if b.Ledger.Opts.Still {
		return b, nil
	}
	if err := b.settle(context.Background()); err != nil {
		return nil, errors.Join(err, b.Ledger.Close())
	}
	if err := b.moveFacts(context.Background()); err != nil { // Jobs read them from their first run on.
		b.Ledger.Log.Warn("facts of an earlier release are moved later", "err", err)
	}
	b.Ledger.Added.Jobs.Start(b.Ledger.Lifecycle.Closing)
	return b, nil
}

// settle writes what a start owes. On a full disk the box reads on, and
// does it later.
func (b *Box) settle(ctx context.Context) error {
	err := b.Ledger.Exclusively(ctx, (*ledger.Writer).ReissueLost)
	if err == nil {
		err = b.Matters.AdoptDefinitions(ctx)
	}
	if err == nil && b.Ledger.InCounty() {
		err = b.Ledger.RestatePolicy(ctx)
	}
	if err == nil {
		err = b.System.Lists.SettleImports(ctx)
	}
	b.Ledger.Lifecycle.Unsettled.Store(err != nil)
	if errors.Is(err, errs.ErrFull) || errors.Is(err, errs.ErrBehind) {
		b.Ledger.Log.Warn("the disk is full, the start is finished later", "err", err)
		return nil
	}
	return err
}

// tend keeps the ballast and finishes a start that found no room.
func (b *Box) tend(ctx context.Context) error {
	if err := b.Ledger.Storage.Space.Tend(); err != nil || b.Ledger.Storage.Space.Take(0) != nil {
		return err
	}
	if !b.Ledger.Lifecycle.Unsettled.Load() {
		return b.Matters.FollowLevel(ctx)
	}
	if !b.System.Lists.ImportJobs.Running.TryLock() {
		return nil // it would be taken for one that a crash cut off, and undone
	}
	defer b.System.Lists.ImportJobs.Running.Unlock()
	return b.settle(ctx)
}
