package domain_test

import (
	"bytes"
	"slices"
	"testing"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/domain"
)

// FuzzFold: whatever operation the box of a seat signs, no other box stops
// at it. The fold ends with a verdict, gives the same twice, and leaves a
// record that can be stored, read and worked on.
func FuzzFold(f *testing.F) {
	w := newWorld(f)
	event := newEvent(f, w).do("accept", duty, nil)
	handed := *event
	handed.ops = slices.Clone(event.ops)
	handed.do("offer", duty, open{"_to": otherTown, "_reason": "place"})
	for _, made := range walks {
		k := made(f, w)
		for _, op := range k.ops {
			addOp(f, op)
		}
		if open, err := domain.Restatement(k.r); err == nil {
			op := *k.ops[len(k.ops)-1]
			op.Seq, op.Class, op.Step, op.Actor, op.Open, op.Sealed = op.Seq+1, envelope.ClassA, domain.StepRestate, box, open, nil
			op.Prev = envelope.Sum([]byte("previous"))
			addOp(f, &op)
		}
	}
	f.Fuzz(func(t *testing.T, raw []byte, fits bool) {
		op, err := envelope.Decode(raw)
		if err != nil {
			return
		}
		for _, r := range []*domain.Record{nil, event.r, handed.r} {
			said := *op
			if fits && r != nil { // as one who knows the record would write it
				said.Record, said.Epoch, said.LastA, said.Definition = r.ID, r.Epoch, &r.LastA, r.Definition
			}
			after, v := domain.Fold(r, &said, w)
			again, v2 := domain.Fold(r, &said, w)
			if v.Code == 0 || v.Code != v2.Code || !bytes.Equal(marshal(t, after), marshal(t, again)) {
				t.Fatalf("%s is %v, then %v", said.Step, v, v2)
			}
			if after == nil {
				continue
			}
			stored := deepCopy(t, after)
			for _, step := range []string{"note", "accept", "amend", "offer", "take_over", "merge_into", "suspend", "extend", "close",
				"erase"} {
				next := said
				next.Record, next.Epoch, next.LastA, next.Definition, next.Step, next.Seq = after.ID, after.Epoch, &after.LastA,
					after.Definition, step, said.Seq+1
				next.Class = envelope.ClassA
				if step == "note" {
					next.Class = envelope.ClassB
				}
				domain.Fold(stored, &next, w)
			}
		}
	})
}

func addOp(f *testing.F, op *envelope.Operation) {
	raw, _, err := envelope.Encode(op)
	if err != nil {
		f.Fatal(err)
	}
	f.Add(raw, false)
	f.Add(raw, true)
}
