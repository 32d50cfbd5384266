package node

import (
	"context"
	"errors"
	"log/slog"
	"net"
	"net/http"

	"github.com/fengqiao/fengqiao/node/internal/assembly"
	"github.com/fengqiao/fengqiao/node/internal/core/jobs"
	"github.com/fengqiao/fengqiao/node/internal/host/httpserve"
	"github.com/fengqiao/fengqiao/node/internal/host/indexing"
)

// loops are the jobs that run beside the box for as long as the node does.
func (n *Node) loops(log *slog.Logger) []jobs.Job {
	follow := func(ctx context.Context) { n.index.Follow(ctx, indexing.Source(n.core), log) }
	return []jobs.Job{
		{Name: "upgrade.agent", InTrial: true, Run: untilStopped(n.county.upgrades.Run)},
		{Name: "search.follow", InTrial: true, Run: untilStopped(follow)},
		{Name: "county.clock", InTrial: true, Run: untilStopped(n.county.clock.Run)},
		{Name: "county.join", Run: untilStopped(n.county.Joiner.Run)},
		n.county.Raiser.Job(),
		{Name: "backup.nightly", Run: untilStopped(n.core.System.Upkeep.KeepNightly)},
	}
}

// untilStopped adapts a loop that handles its own errors. One that returns because it has no work does not look stalled.
func untilStopped(loop func(context.Context)) func(context.Context) error {
	return func(ctx context.Context) error {
		loop(ctx)
		<-ctx.Done()
		return nil
	}
}

// launch serves the technician's door on l and runs the other jobs, until stop is called. That waits for them and closes l.
func launch(box *assembly.Box, l net.Listener, door http.Handler, others ...jobs.Job) (stop func() error) {
	serve := func(ctx context.Context) error { return httpserve.Door(ctx, l, door) }
	end := box.Ledger.Added.Jobs.Launch(append(others, jobs.Job{Name: "control.serve", InTrial: true, Run: serve})...)
	return func() error {
		end()
		if err := l.Close(); !errors.Is(err, net.ErrClosed) { // It is still open if the job had not begun.
			return err
		}
		return nil
	}
}
