package order

import (
	"sync"
	"testing"

	"github.com/fengqiao/fengqiao/cluster/envelope"
)

// TestReadersBesideSteps: outbox, relay and pages ask while entries come,
// and see whole batches.
func TestReadersBesideSteps(t *testing.T) {
	c := peopled(t)
	done := make(chan struct{})
	var wait sync.WaitGroup
	for range 3 {
		wait.Go(func() {
			last := uint64(0)
			for {
				select {
				case <-done:
					return
				default:
				}
				now, ok := c.m.County()
				a := c.m.Acked(town.origin, 1)
				if !ok || now.Generation != 1 || a.Seq < last || a.Seq%4 != 0 {
					t.Errorf("acknowledged %d after %d", a.Seq, last)
					return
				}
				last = a.Seq
				if len(c.m.Members()) != 3 || len(c.m.Seats()) != 3 || !c.m.Governs(seat.origin) || c.m.Incarnation(town.origin) != 1 {
					t.Error("the county changed")
					return
				}
				c.m.Chains()
			}
		})
	}
	ops := town.ops(1, 1, 200, envelope.Hash{}, "a")
	for i := 0; i < len(ops); i += 4 {
		for _, half := range [][]said{ops[i : i+2], ops[i+2 : i+4]} {
			c.index++
			out, err := c.m.Step(c.index, encode(t, town.span(half)), c.mem)
			if err != nil {
				t.Fatal(err)
			}
			c.mem.apply(out)
		}
		if err := c.m.Applied(); err != nil {
			t.Fatal(err)
		}
	}
	close(done)
	wait.Wait()
}

// BenchmarkCatchUp steps gathered ranges; a box that was away has 200,000
// operations before it.
func BenchmarkCatchUp(b *testing.B) {
	var t testing.T
	base := peopled(&t)
	ops := town.ops(1, 1, envelope.GatherOps, envelope.Hash{}, "what was said while the line was cut")
	command := encode(&t, town.span(ops))
	b.ResetTimer()
	for b.Loop() {
		m, err := New(base.mem.each)
		if err != nil {
			b.Fatal(err)
		}
		if out, err := m.Step(99, command, base.mem); err != nil || len(out.Entries) != len(ops) {
			b.Fatal(out.Answer, err)
		}
	}
	b.ReportMetric(float64(b.N*len(ops))/b.Elapsed().Seconds(), "op/s")
}
