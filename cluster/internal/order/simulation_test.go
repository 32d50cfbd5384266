package order

import (
	"bytes"
	"fmt"
	"maps"
	"math/rand/v2"
	"slices"
	"strings"
	"sync"
	"testing"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/packaging/histories"
)

// The simulation runs boxes that write, die, are restored, cloned, joined,
// removed and recovered, over a log that loses, doubles, delays and
// reorders what is proposed, and looks at every history with the checkers
// of check_test.go. All chance comes from one seed.
//
//	FENGQIAO_SEED=n       this history alone
//	FENGQIAO_HISTORIES=n  so many, from a fresh seed on; make faults runs 20,000

// written is an operation as it may stand in the order.
type written struct {
	id   envelope.OpID
	hash envelope.Hash
}

// proposal is a command on its way to the leader.
type proposal struct {
	bytes  []byte
	answer func(Answer) // to the proposer; nil when nobody waits
}

// replica applies the log in batches of its own.
type replica struct {
	m       *Machine
	mem     *memory
	applied int
}

func newReplica() *replica {
	r := &replica{mem: newMemory()}
	r.restart()
	return r
}

func (r *replica) restart() {
	m, err := New(r.mem.each)
	if err != nil {
		panic(err)
	}
	r.m = m
}

// world is one history.
type world struct {
	rng        *rand.Rand
	leader     *replica // applies each entry as it is appended
	followers  []*replica
	log        [][]byte
	outcomes   []Outcome // of the leader
	boxes      []*box
	flight     []proposal
	all        map[written]string // what honest boxes wrote, and what it was to say
	again      map[written]bool   // said before, and lost in a fork
	intents    int
	recoveries int
	lostTail   bool // a recovery lost entries of the log
	wishes     int
	violations map[string][]string
}

// fail notes a violation of an invariant.
func (w *world) fail(invariant, format string, args ...any) {
	w.violations[invariant] = append(w.violations[invariant], fmt.Sprintf(format, args...))
}

func (w *world) chance(percent int) bool { return w.rng.IntN(100) < percent }

func pick[T any](w *world, from []T) T { return from[w.rng.IntN(len(from))] }

// image is what lies on a box's disk.
type image struct {
	incarnation uint32
	journals    map[uint32][]said
	acked       map[uint32]uint64
	reissued    map[uint32]uint64 // from this sequence on the incarnation is said again elsewhere
}

func (i image) clone() image {
	c := image{i.incarnation, map[uint32][]said{}, maps.Clone(i.acked), maps.Clone(i.reissued)}
	for inc, ops := range i.journals {
		c.journals[inc] = slices.Clip(ops)
	}
	return c
}

// box is a machine with a disk. Two boxes with one signer are clones.
type box struct {
	*signer
	w            *world
	organisation string
	image
	images []image
	relay  [][]byte // ranges of others
	dead   bool
	served int // server names used
}

func (b *box) restoreFrom(i image) { b.image = i.clone() }

// write appends a group to the journal.
func (b *box) write(n int) {
	for range n {
		b.w.intents++
		b.say(fmt.Sprint("intent ", b.w.intents))
	}
}

func (b *box) say(intent string) written {
	ops := b.journals[b.incarnation]
	var prev envelope.Hash
	if len(ops) > 0 {
		prev = ops[len(ops)-1].hash
	}
	o := b.op(b.incarnation, uint64(len(ops))+1, prev, intent)
	b.journals[b.incarnation] = append(ops, o)
	b.w.all[written{o.id, o.hash}] = intent
	return written{o.id, o.hash}
}

// rebirth opens an incarnation above everything that it is told of.
func (b *box) rebirth(heard uint32) { b.incarnation = max(b.incarnation, heard) + 1 }

// limit is how much of an incarnation is still this box's to propose.
func (b *box) limit(inc uint32) uint64 {
	n := uint64(len(b.journals[inc]))
	if from, ok := b.reissued[inc]; ok {
		n = min(n, from-1)
	}
	return n
}

// incarnations are those on the disk, oldest first.
func (b *box) incarnations() []uint32 { return slices.Sorted(maps.Keys(b.journals)) }

// propose encodes a range of an incarnation, nil when there is none.
func (b *box) propose(inc uint32, first, last uint64) []byte {
	if first < 1 || first > last {
		return nil
	}
	c, err := envelope.EncodeCommand(b.span(b.journals[inc][first-1 : last]))
	if err != nil {
		panic(err)
	}
	return c
}

// has reports whether an operation of this hash is on the disk.
func (b *box) has(inc uint32, seq uint64, hash envelope.Hash) bool {
	return seq > 0 && seq <= uint64(len(b.journals[inc])) && b.journals[inc][seq-1].hash == hash
}

// hear is what a box does with the answer to a range of its own, or of the
// disk that it had before it was restored.
func (b *box) hear(inc uint32, a Answer) {
	switch {
	case a.Kind == Acked && a.Acked > uint64(len(b.journals[inc])):
		if inc == b.incarnation { // others know more of us than we do
			b.rebirth(b.w.leader.m.Incarnation(b.origin))
		}
	case a.Kind == Acked && b.has(inc, a.Acked, a.Head):
		b.acked[inc] = a.Acked
	case a.Kind == Want:
		b.acked[inc] = a.Seq - 1
	case a.Kind == Forked && b.has(inc, a.Seq, a.Hash):
		b.again(inc, a.Seq)
	}
}

// again says what was lost in a fork under a new incarnation.
func (b *box) again(inc uint32, seq uint64) {
	limit := b.limit(inc)
	if seq > limit {
		return // done before
	}
	if inc == b.incarnation {
		b.rebirth(b.w.leader.m.Incarnation(b.origin))
	}
	b.reissued[inc] = seq
	for _, o := range b.journals[inc][seq-1 : limit] {
		b.w.again[b.say(b.w.all[written{o.id, o.hash}])] = true
	}
}

func newWorld(seed uint64) *world {
	w := &world{rng: rand.New(rand.NewPCG(seed, 0)), leader: newReplica(), followers: []*replica{newReplica()},
		all: map[written]string{}, again: map[written]bool{}, violations: map[string][]string{}}
	for i, s := range cast {
		w.boxes = append(w.boxes, w.box(s, fmt.Sprint("org", i)))
	}
	w.append(proposal{bytes: w.encode(cast[0].found(cluster, cast[0].member("org0", "server org0 0"), authority))})
	return w
}

var cast = []*signer{newSigner("sim county"), newSigner("sim a"), newSigner("sim b"), newSigner("sim c")}

func (w *world) box(s *signer, organisation string) *box {
	return &box{signer: s, w: w, organisation: organisation,
		image: image{1, map[uint32][]said{}, map[uint32]uint64{}, map[uint32]uint64{}}}
}

func (w *world) encode(c *envelope.Command) []byte {
	b, err := envelope.EncodeCommand(c)
	if err != nil {
		panic(err)
	}
	return b
}

const firstIndex = 5

// append is what a leader does with a proposal that reaches it.
func (w *world) append(p proposal) {
	w.log = append(w.log, p.bytes)
	generation, before := w.at().Generation, w.leader.m.Chains()
	out := w.step(w.leader, len(w.log)-1)
	w.leader.mem.apply(out)
	w.leader.applied = len(w.log)
	if err := w.leader.m.Applied(); err != nil {
		panic(err)
	}
	for _, k := range before {
		if now := w.leader.m.Acked(k.Origin, k.Incarnation).Seq; now < k.Seq && w.at().Generation == generation {
			w.fail("I15", "entry %d takes %d back to %d", len(w.log)-1, k.Seq, now)
		}
	}
	w.outcomes = append(w.outcomes, out)
	if p.answer != nil && w.chance(80) {
		p.answer(out.Answer)
	}
}

func (w *world) step(r *replica, i int) Outcome {
	out, err := r.m.Step(uint64(i+firstIndex), w.log[i], r.mem)
	if err != nil {
		panic(fmt.Sprintf("entry %d: %v", i, err))
	}
	return out
}

// catchUp applies a batch on a follower. It may die before the batch is in
// its store.
func (w *world) catchUp(r *replica, n int) {
	n = min(n, len(w.log)-r.applied)
	if n == 0 {
		return
	}
	var outs []Outcome
	for i := range n {
		out := w.step(r, r.applied+i)
		if a, b := summary(out), summary(w.outcomes[r.applied+i]); a != b {
			w.fail("I06", "entry %d: a replica that applied it in a batch of %d has\n%s\nand the leader\n%s", r.applied+i, n, a, b)
		}
		outs = append(outs, out)
	}
	if w.chance(15) {
		r.restart()
		return
	}
	for _, out := range outs {
		r.mem.apply(out)
	}
	if err := r.m.Applied(); err != nil {
		panic(err)
	}
	r.applied += n
	if w.chance(20) {
		r.restart()
	}
}

// summary is everything of an outcome that another replica must have too.
func summary(o Outcome) string {
	var s strings.Builder
	fmt.Fprint(&s, o.Answer.Kind, o.Answer.Reason, o.Answer.Seq, o.Answer.Acked, o.Answer.Index.N)
	for _, e := range o.Entries {
		if e.Op != nil {
			fmt.Fprint(&s, " ", e.Op.ID(), e.Revoked)
		}
		fmt.Fprint(&s, e.Index.Generation, e.Index.N)
	}
	for _, r := range o.Rows {
		fmt.Fprintf(&s, " %x=%x", r.Key, envelope.Sum(r.Value))
	}
	return s.String()
}

// run is a history of random steps, and then the lines are healed.
func (w *world) run(steps int) {
	for range steps {
		w.act()
	}
	w.settle()
	w.check()
}

// act does one thing that can happen.
func (w *world) act() {
	b := pick(w, w.boxes)
	switch n := w.rng.IntN(100); {
	case n < 22:
		if !b.dead {
			b.write(1 + w.rng.IntN(3))
		}
	case n < 40:
		w.send(b)
	case n < 48:
		w.exchange(b, pick(w, w.boxes))
	case n < 54:
		if len(b.relay) > 0 && !b.dead {
			w.flight = append(w.flight, proposal{bytes: pick(w, b.relay)})
		}
	case n < 74:
		w.deliver()
	case n < 84:
		w.catchUp(pick(w, w.followers), 1+w.rng.IntN(12))
	case n < 90:
		w.disaster(b)
	case n < 92:
		w.hostile()
	case n < 94:
		w.decide(b)
	default:
		w.govern()
	}
}

// send proposes what a box has and was not told to be in; sometimes more,
// sometimes less, sometimes with a gap.
func (w *world) send(b *box) {
	if b.dead || len(b.journals) == 0 {
		return
	}
	inc := pick(w, b.incarnations())
	first, limit := b.acked[inc]+1, b.limit(inc)
	switch n := w.rng.IntN(10); {
	case n < 2 && first > 1:
		first -= 1 + w.rng.Uint64N(first-1)
	case n < 3:
		first += w.rng.Uint64N(3)
	}
	if first > limit {
		return
	}
	c := b.propose(inc, first, first+w.rng.Uint64N(limit-first+1))
	w.flight = append(w.flight, proposal{c, func(a Answer) { b.hear(inc, a) }})
}

// exchange: a box takes what another has, of its own or of others.
func (w *world) exchange(to, from *box) {
	if to == from || to.dead || from.dead {
		return
	}
	if len(from.relay) > 0 && w.chance(30) {
		to.relay = append(to.relay, pick(w, from.relay))
		return
	}
	if len(from.journals) == 0 {
		return
	}
	inc := pick(w, from.incarnations())
	n := uint64(len(from.journals[inc]))
	first := 1 + w.rng.Uint64N(n)
	if w.chance(50) {
		first = 1
	}
	to.relay = append(to.relay, from.propose(inc, first, first+w.rng.Uint64N(n-first+1)))
}

// deliver takes any proposal on its way: order and delay are chance.
func (w *world) deliver() {
	if len(w.flight) == 0 {
		return
	}
	i := w.rng.IntN(len(w.flight))
	p := w.flight[i]
	switch n := w.rng.IntN(100); {
	case n < 10: // lost
		w.flight = slices.Delete(w.flight, i, i+1)
	case n < 25: // comes, and comes again
		w.append(p)
	default:
		w.flight = slices.Delete(w.flight, i, i+1)
		w.append(p)
	}
}

// disaster happens to a box's disk.
func (w *world) disaster(b *box) {
	switch n := w.rng.IntN(10); {
	case n < 4:
		b.images = append(b.images, b.image.clone())
	case len(b.images) == 0 || b.dead:
	case n < 6: // restored, and knows it
		b.restoreFrom(pick(w, b.images))
		var heard uint32
		if w.chance(50) {
			heard = w.leader.m.Incarnation(b.origin)
		}
		b.rebirth(heard)
	case n < 8: // restored behind its back
		b.restoreFrom(pick(w, b.images))
	case n < 9 && len(w.boxes) < 7: // two boxes with one key
		c := w.box(b.signer, b.organisation)
		c.restoreFrom(pick(w, b.images))
		w.boxes = append(w.boxes, c)
	case n == 9 && w.chance(30) && b != w.boxes[0]:
		b.dead = true
	}
}

// hostile proposes what nobody said.
func (w *world) hostile() {
	b := pick(w, w.boxes)
	var c []byte
	switch w.rng.IntN(4) {
	case 0:
		c = w.encode(stranger.span(stranger.ops(1, 1, 2, envelope.Hash{}, "hostile")))
	case 1: // in another's name
		n := w.leader.m.Acked(b.origin, 1)
		c = w.encode(stranger.span(b.ops(1, n.Seq+1, n.Seq+2, n.Head, "hostile"), func(r *envelope.Range) { r.Origin = b.origin }))
	case 2:
		if c = bytes.Clone(pick(w, w.log)); len(c) == 0 {
			return
		}
		c[w.rng.IntN(len(c))] ^= 1 << w.rng.IntN(8)
	case 3:
		c = make([]byte, w.rng.IntN(60))
		for i := range c {
			c[i] = byte(w.rng.IntN(256))
		}
	}
	w.flight = append(w.flight, proposal{bytes: c})
}

func (w *world) at() envelope.Index {
	c, _ := w.leader.m.County()
	return envelope.Index{Cluster: c.Cluster, Generation: c.Generation}
}

func (w *world) wish(s *signer, c *envelope.Command) {
	p := proposal{bytes: w.encode(c)}
	for range 1 + w.rng.IntN(2) {
		w.flight = append(w.flight, p)
	}
}

func (w *world) decide(b *box) {
	w.wish(b.signer, b.decision(w.at(), fmt.Sprint(w.rng.IntN(6)), fmt.Sprint(w.rng.IntN(2))))
}

// govern proposes a change of the county, under what some replica knows.
func (w *world) govern() {
	known := pick(w, append(slices.Clone(w.followers), w.leader)).m
	b, chief := pick(w, w.boxes), w.boxes[0]
	switch n := w.rng.IntN(20); {
	case n < 12:
		w.join(b)
	case n < 15:
		w.wish(chief.signer, chief.seat(w.at(), b.organisation, pick(w, w.boxes).origin, known.Seat(b.organisation).Term+1))
	case n < 16:
		w.wish(chief.signer, chief.standby(w.at(), b.organisation, pick(w, w.boxes).origin))
	case n < 17:
		w.wish(chief.signer, chief.remove(w.at(), b.origin, false))
	case n < 18:
		var heads []envelope.Continuation
		for _, inc := range b.incarnations() {
			heads = append(heads, envelope.Continuation{Incarnation: inc, Seq: w.rng.Uint64N(uint64(len(b.journals[inc])) + 2)})
		}
		w.wish(chief.signer, chief.remove(w.at(), b.origin, true, heads...))
	default:
		w.recover()
	}
}

// join asks for a box that stands outside; it goes on under the new
// incarnation when it learns that it was taken in.
func (w *world) join(b *box) {
	m, ok := w.leader.m.Member(b.origin)
	if b.dead || b == w.boxes[0] || ok && m.Standing == Active {
		return
	}
	b.served++
	w.wishes++
	j := envelope.Join{Member: b.member(b.organisation, fmt.Sprint("server ", b.organisation, " ", w.wishes)),
		Incarnation: max(b.incarnation, w.leader.m.Incarnation(b.origin)) + 1}
	if seat := w.leader.m.Seat(b.organisation); seat.Origin.IsZero() {
		j.Seat, j.Term = b.organisation, 1
	}
	w.flight = append(w.flight, proposal{w.encode(w.boxes[0].admit(w.at(), b.signer, j)), func(a Answer) {
		if a.Kind == Placed && b.incarnation < j.Incarnation {
			b.incarnation = j.Incarnation
		}
	}})
}

// recover begins a generation on any replica; what the log had beyond it is
// lost, as when a majority burns.
func (w *world) recover() {
	if w.recoveries > 1 {
		return
	}
	w.recoveries++
	r := pick(w, append(slices.Clone(w.followers), w.leader))
	if r.applied == 0 {
		return
	}
	w.lostTail = w.lostTail || r.applied < len(w.log)
	w.log, w.outcomes = w.log[:r.applied], w.outcomes[:r.applied]
	for _, other := range append(slices.Clone(w.followers), w.leader) {
		if other.applied > r.applied {
			other.mem = &memory{rows: maps.Clone(r.mem.rows), ops: maps.Clone(r.mem.ops)}
			other.applied = r.applied
			other.restart()
		}
	}
	w.catchUpLeader(r)
	county, _ := w.leader.m.County()
	w.append(proposal{bytes: w.encode(authority.recovery(w.at(), w.boxes[0].origin, uint64(r.applied),
		func(r *envelope.Recover) { r.Before = county.Recovery.Control }))})
}

// catchUpLeader lets the leader be the one that knows what r knows.
func (w *world) catchUpLeader(r *replica) {
	if r != w.leader {
		w.leader.mem = &memory{rows: maps.Clone(r.mem.rows), ops: maps.Clone(r.mem.ops)}
		w.leader.applied = r.applied
		w.leader.restart()
	}
}

// settle heals all lines: everybody proposes until nothing moves any more.
func (w *world) settle() {
	for len(w.flight) > 0 {
		p := w.flight[0]
		w.flight = w.flight[1:]
		w.append(p)
	}
	for _, b := range w.boxes {
		w.join(b)
		for len(w.flight) > 0 {
			w.append(w.flight[0])
			w.flight = w.flight[1:]
		}
	}
	for round := 0; ; round++ {
		before := len(w.leader.mem.rows) + len(w.leader.mem.ops) + len(w.all)
		for _, b := range w.boxes {
			w.drain(b)
		}
		if before == len(w.leader.mem.rows)+len(w.leader.mem.ops)+len(w.all) {
			break
		}
		if round > 40 {
			w.fail("I02", "does not settle")
			return
		}
	}
	for _, r := range w.followers {
		for r.applied < len(w.log) {
			w.catchUp(r, 1+w.rng.IntN(40))
		}
	}
}

// drain proposes everything that a box has, first its own, then that of
// others.
func (w *world) drain(b *box) {
	if b.dead {
		return
	}
	for _, inc := range b.incarnations() {
		for range 5 {
			b.acked[inc] = 0
			if c := w.leader.m.Acked(b.origin, inc); b.has(inc, c.Seq, c.Head) {
				b.acked[inc] = c.Seq
			}
			if b.acked[inc] >= b.limit(inc) {
				break
			}
			w.ask(b, inc)
		}
		for n, all := b.limit(inc), uint64(len(b.journals[inc])); n < all; { // the rest of the fork is kept too
			part := min(all, n+1+w.rng.Uint64N(4))
			w.append(proposal{bytes: b.propose(inc, n+1, part)})
			n = part
		}
	}
	for _, c := range b.relay {
		w.append(proposal{bytes: c})
	}
	b.relay = slices.DeleteFunc(b.relay, func(c []byte) bool { return w.settled(c) })
}

func (w *world) ask(b *box, inc uint32) {
	var got Answer
	w.append(
		proposal{b.propose(inc, b.acked[inc]+1, min(b.limit(inc), b.acked[inc]+uint64(1+w.rng.IntN(200)))), func(a Answer) { got = a }},
	)
	if got.Kind == 0 {
		got = w.outcomes[len(w.outcomes)-1].Answer
	}
	b.hear(inc, got)
}

// settled reports whether all operations of a range came to rest.
func (w *world) settled(c []byte) bool {
	cmd, err := envelope.DecodeCommand(c)
	if err != nil {
		panic(err)
	}
	for i, op := range cmd.Range.Ops {
		id := envelope.OpID{Origin: cmd.Range.Origin, Incarnation: cmd.Range.Incarnation, Seq: cmd.Range.First + uint64(i)}
		if taken, kept := w.rests(written{id, envelope.Sum(op)}); !taken && !kept {
			return false
		}
	}
	return true
}

// rests reports whether an operation is in the order, and whether it is
// kept as a fork.
func (w *world) rests(o written) (taken, kept bool) {
	return w.leader.mem.ops[o.id] == o.hash, w.leader.mem.rows[string(forkKey(o.id, o.hash))] != nil
}

// results are those of all histories.
type results struct {
	violations map[string][]string // by invariant
	met        map[string]int      // what happened how often
	n          int
}

// all runs the histories once for all tests of this package.
var all = sync.OnceValue(func() *results {
	r := &results{violations: map[string][]string{}, met: map[string]int{}}
	var mu sync.Mutex
	r.n = histories.Run(func(seed uint64) {
		w := history(seed)
		mu.Lock()
		defer mu.Unlock()
		r.add(seed, w)
	})
	return r
})

func (r *results) add(seed uint64, w *world) {
	for invariant, messages := range w.violations {
		message := fmt.Sprintf("FENGQIAO_SEED=%d: %s", seed, messages[0])
		r.violations[invariant] = append(r.violations[invariant], message)
		if w.recoveries > 0 && slices.Contains([]string{"I02", "I03", "I05"}, invariant) {
			r.violations["I22"] = append(r.violations["I22"], message)
		}
	}
	for _, out := range w.outcomes {
		r.met[fmt.Sprint("answer ", out.Answer.Kind, string(out.Answer.Reason))]++
		for _, e := range out.Entries {
			if e.Control != nil {
				r.met[fmt.Sprint("control ", e.Control.Kind)]++
			} else if e.Revoked {
				r.met["revoked"]++
			} else {
				r.met["operation"]++
			}
		}
	}
	r.met["said again"] += len(w.again)
	if w.lostTail {
		r.met["tail lost"]++
	}
}

// TestSimulationMeetsWhatItIsFor: invariants that hold because nothing
// happened are worth nothing.
//
//test:long
func TestSimulationMeetsWhatItIsFor(t *testing.T) {
	r := all()
	t.Logf("%d histories: %v", r.n, r.met)
	if r.n < 2000 {
		t.Skip("too few histories")
	}
	for _, event := range []string{"operation", "revoked", "said again", "tail lost",
		"answer 1", "answer 2", "answer 3", "answer 4", "answer 5malformed", "answer 5signature", "answer 5unknown", "answer 5chain",
		"answer 5generation", "answer 5term", "answer 5reused", "answer 5revoked",
		"control 1", "control 2", "control 3", "control 4", "control 5", "control 7"} {
		if r.met[event] == 0 {
			t.Errorf("no %q in %d histories", event, r.n)
		}
	}
}

func history(seed uint64) (w *world) {
	w = newWorld(seed)
	defer func() {
		if r := recover(); r != nil {
			w.fail("I06", "panic: %v", r)
		}
	}()
	w.run(50 + w.rng.IntN(100))
	return w
}

// report fails a test with the seeds that broke its invariant.
func report(t *testing.T, invariant string) {
	t.Helper()
	broken := all().violations[invariant]
	for _, message := range broken[:min(5, len(broken))] {
		t.Error(message)
	}
	if len(broken) > 5 {
		t.Errorf("and %d more", len(broken)-5)
	}
}
