package assembly

import (
	"context"
	"errors"
	"io/fs"
	"math/rand/v2"
	"runtime"
	"testing"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/ledger"
	"github.com/fengqiao/fengqiao/node/internal/core/matter"
	"github.com/fengqiao/fengqiao/node/internal/lib/errs"
)

// pass has a box hear what another said after a sequence, as the relay
// brings it.
func pass(t *testing.T, from, to *testBox, after uint64) {
	t.Helper()
	read := func() error {
		return testJournals{}.Range(ledger.JournalFilesOf(from.dir, "", from.Ledger.ID.Origin()), func(g envelope.Replayed) error {
			if g.Head.Incarnation != from.Ledger.ID.Incarnation() || g.Head.Seq <= after {
				return nil
			}
			return to.Ledger.Relay(
				context.Background(),
				&envelope.Range{
					Origin:      g.Head.Origin,
					Incarnation: g.Head.Incarnation,
					First:       g.First,
					Ops:         g.Ops,
					KeyFrames:   g.KeyFrames,
					Signature:   g.Signature[:],
				},
			)
		})
	}
	err := read()
	for errors.Is(err, fs.ErrNotExist) { // an earlier life moved to history meanwhile
		err = read()
	}
	if err != nil {
		t.Fatal(err)
	}
}

// TestIslandWorksTogether: without the county, a township sees what its
// neighbour did, takes a matter over and goes on with it; nothing of it is
// agreed on before the county has ordered it, and then it stands everywhere,
// whatever order it came in.
func TestIslandWorksTogether(t *testing.T) {
	t.Parallel()
	for name, answerFirst := range map[string]bool{"in order": false, "the answer first": true} {
		t.Run(name, func(t *testing.T) {
			c, _, a, b := federation(t)
			from := a.Ledger.Flow.Overlay.Answered()
			_, base, err := b.Ledger.Digest()
			if err != nil {
				t.Fatal(err)
			}
			r := a.step("duty", a.reportHere("孤岛上的事"), "accept", matter.Input{})
			r = a.step("duty", r, "offer", offerTo(other))
			pass(t, a, b, from)
			pass(t, a, b, from) // it comes again
			seen, err := b.Ledger.Record(r.ID)
			if err != nil || seen.Offer == nil || len(seen.Steps) != len(r.Steps) {
				t.Fatalf("the neighbour sees %+v, %v", seen, err)
			}
			b.close()
			b.open()
			if badge := badgeOf(t, b, seen); badge != "offered" {
				t.Errorf("what is offered has the badge %s", badge)
			}
			taken := b.step("duty", seen, "take_over", quoting(seen))
			pass(t, b, a, 0)
			if back, err := a.Ledger.Record(r.ID); err != nil || back.Custodian != other {
				t.Errorf("the sender does not see that it was taken over: %v", err)
			}
			if err := b.Ledger.Sync(context.Background()); err != nil {
				t.Fatal(err)
			}
			if _, now, err := b.Ledger.Digest(); err != nil || string(now) != string(base) {
				t.Errorf("what has no place changed what was agreed on: %v", err)
			}
			if answerFirst {
				c.live(b)
				c.everywhere()
				if v := c.verdictOf(a, taken.LastA); v.Code != envelope.Waiting {
					t.Errorf("the answer is %s before the offer", v.Code)
				}
			}
			c.heal()
			c.same(r.ID, "accepted", other)
			if v := c.verdictOf(a, taken.LastA); v.Code != envelope.Applied {
				t.Errorf("taken over: %s, %s", v.Code, v.Reason)
			}
			c.converged()
		})
	}
}

// rest runs the county until it is idle, and checks that no record waits for it.
func (c *county) rest() {
	c.t.Helper()
	c.idle()
	for _, box := range c.boxes {
		if n, err := box.Ledger.Pending(context.Background()); err != nil || n > 0 {
			c.t.Fatalf("%d records wait: %v", n, err)
		}
	}
}

// TestRelayedAndOrderedConverge: what is relayed, ordered and written in any
// mixture ends in the same state on every box.
func TestRelayedAndOrderedConverge(t *testing.T) {
	t.Parallel()
	c, countyBox, a, b := federation(t)
	for seed := range uint64(3) {
		rng := rand.New(rand.NewPCG(seed, 7))
		known := []*domain.Record{a.reportHere("甲"), b.reportHere("乙")}
		for range 40 {
			box, other := []*testBox{a, b}[rng.IntN(2)], c.boxes[rng.IntN(3)]
			switch r := known[rng.IntN(len(known))]; rng.IntN(6) {
			case 0:
				known = append(known, box.reportHere("又一件"))
			case 1:
				now, err := box.Ledger.Record(r.ID)
				if err == nil && now.State == "reported" && now.Custodian == box.Ledger.Organisation() {
					box.step("duty", now, "accept", matter.Input{})
				}
			case 2:
				if _, err := countyBox.Ledger.Record(r.ID); err == nil {
					countyBox.step("officer", r, "instruct", matter.Input{Note: "请办"})
				}
			case 3:
				c.propose(box, box.Ledger.ID.Incarnation(), 1+rng.IntN(5))
			case 4:
				c.apply(other, 1+rng.IntN(4))
			case 5:
				if from := c.boxes[rng.IntN(3)]; from != other {
					pass(t, from, other, 0)
				}
			}
		}
		c.rest()
		c.converged()
		if t.Failed() {
			t.Fatalf("seed %d", seed)
		}
	}
}

// TestWithdrawnIsGone: the county knows something else under the numbers of
// what was shown.
func TestWithdrawnIsGone(t *testing.T) {
	t.Parallel()
	c, _, a, b := federation(t)
	from := a.Ledger.Flow.Overlay.Answered()
	r := a.reportHere("只在旧盘上的事")
	pass(t, a, b, from)
	seen, err := b.Ledger.Record(r.ID)
	if err != nil {
		t.Fatal(err)
	}
	if badge := badgeOf(t, b, seen); badge != "on_n_boxes" {
		t.Errorf("badge %s", badge)
	}
	if err := b.Ledger.Withdraw(context.Background(), a.Ledger.ID.Origin(), a.Ledger.ID.Incarnation()); err != nil {
		t.Fatal(err)
	}
	if gone, err := b.Ledger.Record(r.ID); err != nil && !errors.Is(err, errs.ErrNotFound) || err == nil && !gone.Refused {
		t.Errorf("it is still shown: %v", err)
	}
	c.heal() // it was only late
	c.same(r.ID, r.State, township)
	c.converged()
}

// A neighbour's operations may arrive a moment after they got their place, before the store has their verdicts.
func TestOperationsRelayedWhileTheyAreOrderedDoNotStayPending(t *testing.T) {
	t.Parallel()
	c, _, a, b := federation(t)
	for range 20 {
		from := a.Ledger.Flow.Overlay.Answered()
		a.reportHere("同时到达的事")
		c.live(a)
		var heard []*envelope.Range
		for _, batch := range c.Batches[b.Ledger.County.Place.Load().Index.N:] {
			for _, e := range batch.Entries {
				if e.Op != nil && e.Op.Seq > from {
					heard = append(heard, &envelope.Range{Ops: [][]byte{e.Bytes}})
				}
			}
		}
		relayed := make(chan error, 1)
		go func() {
			for b.Ledger.County.Place.Load().Index.N < uint64(len(c.Batches)) {
				runtime.Gosched()
			}
			var err error
			for _, r := range heard {
				err = errors.Join(err, b.Ledger.Relay(context.Background(), r))
			}
			relayed <- err
		}()
		c.apply(b, len(c.Batches))
		if err := <-relayed; err != nil {
			t.Fatal(err)
		}
	}
	c.converged()
}
