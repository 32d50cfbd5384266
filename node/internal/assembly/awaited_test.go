package assembly

import (
	"bytes"
	"context"
	"os"
	"path/filepath"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/ledger"
	"github.com/fengqiao/fengqiao/node/internal/core/matter"
	"github.com/fengqiao/fengqiao/node/internal/core/policy"
)

const countyBench = "330681/bench"

// agreeOnBench has the county adopt a kind; who applies it is the caller's.
func (c *county) agreeOnBench(countyBox *testBox) {
	c.t.Helper()
	text, err := os.ReadFile("../core/catalog/testdata/bench.yaml")
	if err != nil {
		c.t.Fatal(err)
	}
	countyBox.Ledger.ConnectLog(&countyLog{county: c})
	grants := []domain.Grant{{Role: domain.RoleSystemAdmin, Organisation: "330681"}}
	system := policy.Caller{Subject: domain.Subject{User: countyBox.account(domain.RoleSystemAdmin), Grants: grants}, Lang: "zh"}
	if _, err := countyBox.Matters.AdoptDefinition(context.Background(), system,
		bytes.ReplaceAll(text, []byte("330681109/bench"), []byte(countyBench))); err != nil {
		c.t.Fatal(err)
	}
}

func (b *testBox) reportBench() (*domain.Record, error) {
	return b.Matters.Create(
		context.Background(),
		b.people["grid"],
		countyBench,
		"",
		matter.Input{Fields: map[string]any{"title": "长椅坏了", "damage": "leg"}},
	)
}

// TestKilledWithANewKind: a box is killed while its store does not have yet
// what the county's order has just brought. What it answered by then, it shows
// from the first moment of its next start.
func TestKilledWithANewKind(t *testing.T) {
	t.Parallel()
	c, countyBox, a, _ := federation(t)
	a.check()
	a.close()
	killed := &testBox{t: t, clock: a.clock, people: a.people}
	reported := make(chan *domain.Record, 1)
	var answered *domain.Record // before the kill
	kill := sync.OnceFunc(func() {
		go func() {
			r, err := a.reportBench()
			if err != nil {
				t.Error(err)
			}
			reported <- r
		}()
		select {
		case answered = <-reported:
			reported <- answered
		case <-time.After(300 * time.Millisecond): // it waits for the store
		}
		killed.dir = a.copied()
	})
	var brought atomic.Bool
	a.openAs(ledger.Options{Carrying: func() {
		if brought.Load() && a.Ledger.Policy.Load().Current[countyBench].Version > 0 {
			kill()
		}
	}})
	brought.Store(true)
	c.agreeOnBench(countyBox)
	if <-reported == nil {
		t.FailNow()
	}
	killed.open()
	defer killed.close()
	if answered != nil {
		if _, err := killed.Ledger.Record(answered.ID); err != nil {
			t.Error("what was answered is not there:", err)
		}
	}
	c.apply(killed, len(c.Batches))
	killed.check()
	c.heal()
	c.converged()
}

// TestLostStoreReadsTheCountysKinds: work with a kind that came by the
// county's order is in the own journal, the kind is not. It is there again as
// soon as the kind is, though it has no place yet, and its number is taken.
func TestLostStoreReadsTheCountysKinds(t *testing.T) {
	t.Parallel()
	c, countyBox, a, _ := federation(t)
	c.agreeOnBench(countyBox)
	r, err := a.reportBench()
	if err != nil {
		t.Fatal(err)
	}
	want := a.views()[r.ID]
	a.close()
	if err := os.Remove(filepath.Join(a.dir, "store.db")); err != nil {
		t.Fatal(err)
	}
	for range 2 { // the second start has nothing to replay
		a.open()
		a.check()
		if _, err := a.Ledger.Record(r.ID); err == nil {
			t.Fatal("the store has the kind: nothing is tried")
		}
		a.close()
	}
	a.open()
	c.apply(a, len(c.Batches))
	if have := a.views()[r.ID]; have != want {
		t.Errorf("%q\ninstead of\n%q", have, want)
	}
	next, err := a.reportBench()
	if err != nil || next.Number == r.Number {
		t.Fatalf("%v: %s after %s", err, next.Number, r.Number)
	}
	c.heal()
	c.converged()
}
