package order

import (
	"bytes"
	"maps"
	"reflect"
	"slices"
	"testing"

	"github.com/fengqiao/fengqiao/cluster/envelope"
)

// Every operation that any box or relay still has is in the order once, or
// kept as a fork; never both.
//
//test:long
func TestI02NothingIsLost(t *testing.T) { report(t, "I02") }

// No operation and no decision is taken twice.
//
//test:long
func TestI03NothingIsDoubled(t *testing.T) { report(t, "I03") }

// The operations of an incarnation stand in the order as it said them,
// without a gap.
//
//test:long
func TestI04OrderOfEachOrigin(t *testing.T) { report(t, "I04") }

// Replicas that applied the same log have the same rows, whatever their
// batches and deaths were.
//
//test:long
func TestI05Convergence(t *testing.T) { report(t, "I05") }

// A replica that begins again from the first entry has the same rows and
// gave the same answers.
//
//test:long
func TestI06Determinism(t *testing.T) { report(t, "I06") }

// What is acknowledged of a box never goes back, but by a recovery.
//
//test:long
func TestI15AcknowledgedNeverGoesBack(t *testing.T) { report(t, "I15") }

// What a restored or cloned box said after that comes in.
//
//test:long
func TestI16NothingSaidAfterARestoreIsLost(t *testing.T) { report(t, "I16") }

// Nothing stands in the order that a member did not say, and what a removal
// for cause cut off is marked.
//
//test:long
func TestI19OnlyMembersAreHeard(t *testing.T) { report(t, "I19") }

// A recovery, also one that burnt the end of the log, loses and doubles
// nothing, and all replicas are equal after it.
//
//test:long
func TestI22RecoveryLosesNothing(t *testing.T) { report(t, "I22") }

// check looks at a history that has settled.
func (w *world) check() {
	w.checkLoss()
	w.checkTaken()
	w.checkDecisions()
	w.checkReplicas()
	w.checkRestored()
	w.checkAuthors()
}

// checkLoss is I2.
func (w *world) checkLoss() {
	for o := range w.all {
		if taken, kept := w.rests(o); taken && kept {
			w.fail("I02", "%s is in the order and a fork", o.id)
		}
	}
	for _, b := range w.boxes {
		if b.dead || !w.heard(b.origin) {
			continue
		}
		for inc, ops := range b.journals {
			for _, o := range ops {
				taken, kept := w.rests(written{o.id, o.hash})
				if !taken && !kept && !(w.lostTail && o.id.Seq > b.limit(inc)) {
					w.fail("I02", "%s of a living box has come to nothing", o.id)
				}
			}
		}
		for _, c := range b.relay {
			if a := w.outcome(c).Answer; a.Kind != Want && a.Reason != ReasonUnknown {
				w.fail("I02", "a relayed range has come to nothing: %+v", a)
			}
		}
	}
}

func (w *world) heard(origin envelope.Hash) bool {
	_, ok := w.leader.m.Member(origin)
	return ok
}

// outcome is that of the last time that a command was in the log.
func (w *world) outcome(c []byte) Outcome {
	for i := len(w.log) - 1; i >= 0; i-- {
		if bytes.Equal(w.log[i], c) {
			return w.outcomes[i]
		}
	}
	return Outcome{}
}

// checkTaken is I3 for operations, and I4.
func (w *world) checkTaken() {
	next, prev := map[incarnation]uint64{}, map[incarnation]envelope.Hash{}
	for i, out := range w.outcomes {
		for _, e := range out.Entries {
			if e.Op == nil || e.Op.ID() == envelope.DecisionID(e.Index) {
				continue
			}
			l := incarnation{e.Op.Origin, e.Op.Incarnation}
			next[l]++
			switch {
			case e.Op.Seq < next[l]:
				w.fail("I03", "entry %d takes %s again", i, e.Op.ID())
			case e.Op.Seq > next[l] || e.Op.Prev != prev[l]:
				w.fail("I04", "entry %d takes %s where %d comes next", i, e.Op.ID(), next[l])
			}
			if e.Index.N != uint64(i+firstIndex) {
				w.fail("I04", "entry %d gives the index %d", i, e.Index.N)
			}
			next[l], prev[l] = e.Op.Seq, envelope.Sum(e.Bytes)
		}
	}
	for _, k := range w.leader.m.Chains() {
		if l := (incarnation{k.Origin, k.Incarnation}); next[l] != k.Seq || prev[l] != k.Head {
			w.fail("I04", "the chain of %v is at %d, and %d were taken", l, k.Seq, next[l])
		}
	}
	if w.lostTail {
		return // what was acknowledged by a log that burnt may have been said again
	}
	first := map[string]bool{}
	for o, intent := range w.all {
		if taken, _ := w.rests(o); taken && !w.again[o] {
			first[intent] = true
		}
	}
	for o := range w.again {
		if first[w.all[o]] {
			w.fail("I03", "%s was said again as %s although it had come in", w.all[o], o.id)
		}
	}
}

// checkDecisions is I3 for decisions: a key is one decision, and everybody
// who repeats it hears its place.
func (w *world) checkDecisions() {
	type asked struct {
		author envelope.Hash
		key    string
	}
	places := map[asked]envelope.Index{}
	for i, out := range w.outcomes {
		cmd, err := envelope.DecodeCommand(w.log[i])
		if err != nil || cmd.Decision == nil || out.Answer.Kind != Placed {
			continue
		}
		op, author, err := envelope.DecodeDecision(cmd.Decision.Op, envelope.Index{})
		if err != nil {
			w.fail("I03", "entry %d: %v", i, err)
			continue
		}
		a := asked{author, op.Request.Key}
		first, again := places[a]
		if again != (len(out.Entries) == 0) || again && first != out.Answer.Index {
			w.fail("I03", "entry %d decides %v again", i, a)
		}
		places[a] = out.Answer.Index
	}
}

// checkReplicas is I5 and I6.
func (w *world) checkReplicas() {
	same := func(invariant, who string, r *replica) {
		if !maps.EqualFunc(r.mem.rows, w.leader.mem.rows, bytes.Equal) {
			w.fail(invariant, "%s has other rows than the leader", who)
		}
		if !reflect.DeepEqual(r.m.now, w.leader.m.now) || !reflect.DeepEqual(r.m.shown, w.leader.m.shown) {
			w.fail(invariant, "%s has or shows another state than the leader", who)
		}
	}
	for _, r := range w.followers {
		same("I05", "a follower", r)
	}
	r := newReplica()
	for i := range w.log {
		out := w.step(r, i)
		r.mem.apply(out)
		if a, b := summary(out), summary(w.outcomes[i]); a != b {
			w.fail("I06", "entry %d again is\n%s\nand was\n%s", i, a, b)
		}
		if err := r.m.Applied(); err != nil {
			w.fail("I06", "%v", err)
		}
	}
	same("I06", "a replay", r)
}

// checkRestored is I16: whatever a living box has on its disk was heard.
func (w *world) checkRestored() {
	in := map[string]bool{}
	for o, intent := range w.all {
		if taken, _ := w.rests(o); taken {
			in[intent] = true
		}
	}
	for _, b := range w.boxes {
		if b.dead || !w.heard(b.origin) {
			continue
		}
		for _, ops := range b.journals {
			for _, o := range ops {
				if intent := w.all[written{o.id, o.hash}]; !in[intent] {
					w.fail("I16", "%s, said as %s, did not come in", intent, o.id)
				}
			}
		}
	}
}

// checkAuthors is I19.
func (w *world) checkAuthors() {
	revoked := map[envelope.Hash][]envelope.Continuation{}
	for i, out := range w.outcomes {
		for _, e := range out.Entries {
			if c := e.Control; c != nil && c.Remove != nil && c.Remove.Revoked {
				revoked[c.Remove.Origin] = c.Remove.Heads
			}
			if e.Op == nil || e.Op.ID() == envelope.DecisionID(e.Index) {
				continue
			}
			if _, said := w.all[written{e.Op.ID(), envelope.Sum(e.Bytes)}]; !said {
				w.fail("I19", "entry %d takes %s, which nobody said", i, e.Op.ID())
			}
			heads, cut := revoked[e.Op.Origin]
			counts := slices.ContainsFunc(heads, func(h envelope.Continuation) bool {
				return h.Incarnation == e.Op.Incarnation && e.Op.Seq <= h.Seq
			})
			if e.Revoked != (cut && !counts) {
				w.fail("I19", "entry %d: %s is marked %v", i, e.Op.ID(), e.Revoked)
			}
		}
	}
}
