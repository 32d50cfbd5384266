package assembly

import (
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"testing"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/lookup"
	"github.com/fengqiao/fengqiao/node/internal/core/matter"
	"github.com/fengqiao/fengqiao/node/internal/core/store"
	"github.com/fengqiao/fengqiao/node/internal/core/view"
)

// TestI11OwnWordStaysVisible: what a box answered is in every later read,
// whatever of it and of others comes to its place meanwhile.
//
//test:race
func TestI11OwnWordStaysVisible(t *testing.T) {
	t.Parallel()
	c, countyBox, a, _ := federation(t)
	r := a.step("duty", a.reportHere("看得见"), "accept", matter.Input{})
	c.live(a)
	c.everywhere()
	var said []envelope.OpID
	for i := range 4 {
		countyBox.step("officer", r, "instruct", matter.Input{Note: "请办"})
		c.live(countyBox)
		r = a.step(
			"duty",
			r,
			"amend",
			matter.Input{
				Fields: map[string]any{"people_count": int64(i + 1)},
				Inputs: map[string]any{"reason": firstCode(t, a, "amend_reason")},
			},
		)
		said = append(said, r.LastA)
		r = a.step("duty", r, "note", matter.Input{Note: "在办"})
		said = append(said, lastAppended(a, r))
		if i%2 == 0 {
			c.live(a)
		}
	}
	c.live(a)
	look := func() error {
		now, err := a.Ledger.Record(r.ID)
		if err != nil {
			return err
		}
		for _, id := range said {
			if !slices.ContainsFunc(append(slices.Clip(now.Steps), now.Appended...), func(e domain.Entry) bool { return e.Op == id }) {
				return fmt.Errorf("%s is gone at %d", id, a.Ledger.County.Place.Load().Index.N)
			}
		}
		page, err := a.Views.Query(context.Background(), a.people["duty"], view.Query{Limit: 50})
		if err == nil &&
			!slices.ContainsFunc(
				page.Items,
				func(f lookup.Found) bool { return f.Record.ID == r.ID && f.Record.Int("people_count") == 4 },
			) {
			err = errors.New("the list does not have it as it is")
		}
		return err
	}
	done, looked := make(chan struct{}), make(chan error)
	go func() { // between the places too
		for {
			err := look()
			select {
			case <-done:
				looked <- err
				return
			default:
			}
			if err != nil {
				<-done
				looked <- err
				return
			}
		}
	}()
	for a.Ledger.County.Place.Load().Index.N < uint64(len(c.Batches)) {
		c.apply(a, 1)
	}
	close(done)
	if err := <-looked; err != nil {
		t.Error(err)
	}
	c.heal()
	c.converged()
}

// views are all records as people see them, and what waits on them.
func (b *testBox) views() map[envelope.RecordID]string {
	b.t.Helper()
	if err := b.Ledger.Sync(context.Background()); err != nil {
		b.t.Fatal(err)
	}
	out := map[envelope.RecordID]string{}
	var from envelope.RecordID
	for more := true; more; {
		var err error
		from, more, err = b.Ledger.Store.EachRecord(from, 1000, func(r *domain.Record) error {
			raw, err := envelope.Marshal(r)
			out[r.ID] = string(raw)
			return err
		})
		if err != nil {
			b.t.Fatal(err)
		}
	}
	err := b.Ledger.Store.Shadows(func(id envelope.RecordID, s *store.Shadow) error {
		base, err := envelope.Marshal(s.Base)
		out[id] += fmt.Sprintf("%q %x", s.Pending, base)
		return err
	})
	if err != nil {
		b.t.Fatal(err)
	}
	return out
}

// checkKilled is I12: from the files that a kill leaves at this moment, and
// the county's log, a box makes the same views again: base and what is
// pending.
func (c *county) checkKilled(b *testBox) {
	c.t.Helper()
	killed := &testBox{t: b.t, clock: b.clock, people: b.people}
	behind := filepath.Join(c.t.TempDir(), "store.db")
	if err := b.Ledger.Store.Copy(behind); err != nil {
		c.t.Fatal(err)
	}
	want := b.views() // the journal is ahead of the copied store
	killed.dir = b.copied()
	if err := os.Rename(behind, filepath.Join(killed.dir, "store.db")); err != nil {
		c.t.Fatal(err)
	}
	killed.open()
	defer killed.close()
	c.apply(killed, int(b.Ledger.County.Place.Load().Index.N-killed.Ledger.County.Place.Load().Index.N))
	have := killed.views()
	for id, r := range want {
		if have[id] != r {
			c.t.Errorf("%s is another after a kill", id)
		}
	}
	if len(have) != len(want) {
		c.t.Errorf("%d records after a kill, %d before", len(have), len(want))
	}
	killed.check()
}
