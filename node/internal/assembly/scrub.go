package assembly

import (
	"context"
	"errors"
	"time"
)

const (
	scrubLook  = 10 * time.Minute // how often the box asks whether a check is due, and how long a start is left in peace
	scrubEvery = 24 * time.Hour
	scrubRest  = 4 // The check rests this many times as long as it works.
)

// scrubWhenDue checks for damage once a day, and after each start while damage is known, since it may have been repaired.
func (b *Box) scrubWhenDue(ctx context.Context) error {
	if time.Since(b.Ledger.Lifecycle.Started) < scrubLook {
		return nil
	}
	now, _ := b.Ledger.Clock.Now()
	last, err := b.System.Upkeep.LastCheck()
	age := time.Duration(now-last.At) * time.Millisecond
	if err == nil && age.Abs() < scrubEvery && (!last.Damaged || age < time.Since(b.Ledger.Lifecycle.Started)) {
		return nil
	}
	return b.scrub(ctx)
}

// scrub reads journal, mirror, audit, attachments, the county's history and the store at a slow pace. It takes no lock, so
// a file that moves meanwhile can look damaged. Check, which does lock, therefore has the last word on any suspicion.
func (b *Box) scrub(ctx context.Context) error {
	suspicion := b.readEverything(ctx)
	if ctx.Err() != nil {
		return ctx.Err()
	}
	if suspicion == nil {
		return b.System.Upkeep.NoteCheck(false)
	}
	b.Ledger.Log.Warn("the background check suspects damage, so everything is checked", "err", suspicion)
	report, err := b.Check(ctx, CheckOptions{Progress: func(string, int64, int64) {}})
	if ctx.Err() != nil {
		return ctx.Err()
	}
	for _, problem := range report.Problems {
		b.Ledger.Log.Error("damage was found", "problem", problem)
	}
	if err != nil { // What cannot be checked is not whole.
		return errors.Join(err, b.System.Upkeep.NoteCheck(true))
	}
	return nil
}

func (b *Box) readEverything(ctx context.Context) error {
	began := time.Now()
	rest := func() error {
		select {
		case <-time.After(scrubRest * time.Since(began)):
		case <-ctx.Done():
		}
		began = time.Now()
		return ctx.Err()
	}
	var r CheckReport
	last := b.Ledger.Flow.Overlay.Answered()
	paced := func(string, int64, int64) { _ = rest() } // The walk itself ends with the context.
	if err := r.checkFiles(ctx, b.Ledger.Opts.Journals, b.Ledger.JournalFiles(), b.Ledger.Opts.Dir, b.Ledger.ID, last, paced); err != nil {
		return err
	}
	if last > 0 {
		r.problem(r.reaches(b.Ledger.ID.Incarnation(), last))
	}
	agreed, err := b.Ledger.AgreedFiles()
	if err == nil && agreed.Position != nil {
		_, err = b.Ledger.Opts.Journals.CheckAgreed(agreed)
	}
	r.problem(errors.Join(err, rest()))
	r.problem(b.Ledger.Store.ReadThrough(rest))
	r.problem(b.missingBlobs(ctx, &r))
	if len(r.Problems) > 0 {
		return errors.New(r.Problems[0])
	}
	return nil
}
