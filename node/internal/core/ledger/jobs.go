package ledger

import (
	"context"
	"errors"
	"time"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/jobs"
	"github.com/fengqiao/fengqiao/node/internal/lib/errs"
)

// connectJobs gives the scheduler the store and local.db, once both are open.
func (b *Ledger) connectJobs() {
	s := &b.Added.Jobs
	s.Log, s.Source = b.Log, jobs.Source{Feed: b.Store, State: b.KV, Record: b.recordOrNil, Flush: b.flush, Snapshot: b.snapshot}
	if b.IsTrial() {
		s.EnterTrial()
	}
	if b.Opts.ManualJobs {
		s.Manual = func() time.Time {
			now, _ := b.Opts.Clock.Now()
			return time.UnixMilli(now)
		}
	}
}

func (b *Ledger) recordOrNil(id envelope.RecordID) (*domain.Record, error) {
	r, err := b.Record(id)
	if errors.Is(err, errs.ErrNotFound) {
		return nil, nil
	}
	return r, err
}

// flush waits until the store has every answered write, and the jobs that follow commits have been woken.
func (b *Ledger) flush(ctx context.Context) error {
	err := b.Sync(ctx)
	if err == nil {
		b.Flow.Carrier.committing.Lock()
		defer b.Flow.Carrier.committing.Unlock()
	}
	return err
}
