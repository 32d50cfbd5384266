package domain_test

import (
	"math/rand/v2"
	"slices"
	"testing"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/domain"
)

// TestPendingOrder: any arrival order gives one order, in which nothing
// stands before what it names or what its box said before, and the box's own
// last wherever nobody needs it earlier.
func TestPendingOrder(t *testing.T) {
	own := envelope.Sum([]byte("own"))
	boxes := []envelope.Hash{own, envelope.Sum([]byte("a")), envelope.Sum([]byte("b")), envelope.Sum([]byte("c"))}
	for seed := range uint64(500) {
		r := rand.New(rand.NewPCG(seed, 1))
		var ops []*envelope.Operation
		next := map[envelope.Hash]uint64{}
		for range r.IntN(12) { // each may name what was said before it
			box := boxes[r.IntN(len(boxes))]
			next[box]++
			op := &envelope.Operation{Origin: box, Incarnation: 1 + uint32(next[box]/4), Seq: next[box]}
			if len(ops) > 0 && r.IntN(2) == 0 {
				if id := ops[r.IntN(len(ops))].ID(); r.IntN(3) > 0 {
					op.Deps = []envelope.OpID{id}
				} else {
					op.LastA = &id
				}
			}
			ops = append(ops, op)
		}
		want := domain.PendingOrder(own, ops)
		r.Shuffle(len(ops), func(i, j int) { ops[i], ops[j] = ops[j], ops[i] })
		if got := domain.PendingOrder(own, ops); !slices.Equal(got, want) {
			t.Fatalf("seed %d: %v, %v", seed, got, want)
		}
		checkPending(t, seed, own, want, len(ops))
	}
}

func checkPending(t *testing.T, seed uint64, own envelope.Hash, got []*envelope.Operation, n int) {
	t.Helper()
	if len(got) != n {
		t.Fatalf("seed %d: %d of %d", seed, len(got), n)
	}
	place := map[envelope.OpID]int{}
	for i, op := range got {
		place[op.ID()] = i
	}
	for i, op := range got {
		needed := false // by what follows, before the next of another box
		for j, other := range got {
			if other.Origin == op.Origin && other.ID().Compare(op.ID()) < 0 && j > i {
				t.Fatalf("seed %d: %s before %s", seed, op.ID(), other.ID())
			}
			needed = needed || j > i && other.Origin != own
		}
		for _, dep := range named(op) {
			if place[dep] > i {
				t.Fatalf("seed %d: %s before %s, which it names", seed, op.ID(), dep)
			}
		}
		if op.Origin == own && needed && !reaches(got[i:], op) {
			t.Fatalf("seed %d: %s stands before others' and none of them needs it", seed, op.ID())
		}
	}
}

func named(op *envelope.Operation) []envelope.OpID {
	if op.LastA == nil {
		return op.Deps
	}
	return append(slices.Clone(op.Deps), *op.LastA)
}

// reaches reports whether an operation of another box needs the first one.
func reaches(rest []*envelope.Operation, first *envelope.Operation) bool {
	need := map[envelope.OpID]bool{first.ID(): true}
	said := map[envelope.Hash]bool{first.Origin: true}
	for _, op := range rest[1:] {
		if said[op.Origin] || slices.ContainsFunc(named(op), func(d envelope.OpID) bool { return need[d] }) {
			need[op.ID()], said[op.Origin] = true, true
			if op.Origin != first.Origin {
				return true
			}
		}
	}
	return false
}
