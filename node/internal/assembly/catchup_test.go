package assembly

import (
	"context"
	"fmt"
	"sync"
	"syscall"
	"testing"
	"time"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/internal/core/ledger"
	"github.com/fengqiao/fengqiao/node/internal/core/lookup"
	"github.com/fengqiao/fengqiao/node/internal/core/matter"
)

// BenchmarkCatchUp applies what another township did while this one was
// away: matters with four operations each, in gathered ranges.
func BenchmarkCatchUp(b *testing.B) {
	const matters = 5000
	c, countyBox, away, other := newTestCounty(b)
	for _, box := range []*testBox{countyBox, away, other} {
		c.join(box)
	}
	c.heal()
	from := len(c.Batches)
	work(other, matters)
	c.gather(other)
	ops := 0
	for _, batch := range c.Batches[from:] {
		ops += len(batch.Entries)
	}
	away.check()
	away.close()
	var used time.Duration
	for b.Loop() {
		b.StopTimer()
		box := &testBox{t: b, dir: away.copied(), clock: away.clock, people: away.people}
		box.open()
		before := processorTime(b)
		b.StartTimer()
		c.catchUp(box)
		b.StopTimer()
		used += processorTime(b) - before
		box.close()
		b.StartTimer()
	}
	b.ReportMetric(float64(ops*b.N)/b.Elapsed().Seconds(), "op/s")
	b.ReportMetric(float64(ops*b.N)/used.Seconds(), "op/core-s") // also on a machine that does other work
}

// processorTime is what this process has used.
func processorTime(b *testing.B) time.Duration {
	var u syscall.Rusage
	if err := syscall.Getrusage(syscall.RUSAGE_SELF, &u); err != nil {
		b.Fatal(err)
	}
	return time.Duration(u.Utime.Nano() + u.Stime.Nano())
}

// work reports matters and takes each three steps further, several people
// at once.
func work(box *testBox, matters int) {
	var people sync.WaitGroup
	for i := range 32 {
		people.Go(func() {
			for n := i; n < matters; n += 32 {
				r := box.reportHere(fmt.Sprintf("第%d件", n))
				for range 3 {
					var err error
					if r, err = box.Matters.Step(context.Background(), box.people["duty"], r.ID, "note", lookup.Version(r),
						matter.Input{Note: "已到现场查看"}); err != nil {
						box.t.Error(err)
						return
					}
				}
			}
		})
	}
	people.Wait()
}

// gather proposes what a box said in ranges as large as an outbox makes
// them.
func (c *county) gather(b *testBox) {
	for c.propose(b, b.Ledger.ID.Incarnation(), envelope.GatherOps-ledger.MaxGroupOps/4) > 0 {
	}
}

// catchUp applies the rest of the log in the parts that an engine gives.
func (c *county) catchUp(b *testBox) {
	for at := b.Ledger.County.Place.Load().Index.N; at < uint64(len(c.Batches)); at = b.Ledger.County.Place.Load().Index.N {
		c.apply(b, 8)
	}
}
