package ledger

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"runtime"
	"slices"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/diskspace"
	"github.com/fengqiao/fengqiao/node/internal/core/policy"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/core/store"
	"github.com/fengqiao/fengqiao/node/internal/lib/errs"
)

// Limits of one group.
const (
	MaxGroupOps   = 256
	maxGroupBytes = 1 << 20
)

// command is one caller's atomic piece of work.
type command struct {
	fn   func(*Turn) error
	done chan error
	// refusal waits for the group in which it was decided: its cause may stand there.
	refusal  error
	snapshot *snapshot // nil unless a job writes
}

// staged is an operation that was folded and waits for its group.
type staged struct {
	op      *envelope.Operation
	bytes   []byte
	hash    envelope.Hash
	verdict envelope.Verdict
}

// Group is what one journal sync makes durable.
type Group struct {
	Ops     []staged
	size    int
	frames  []*envelope.KeyFrame
	raw     [][]byte // frames as bytes
	Records map[envelope.RecordID]*domain.Record
	order   []envelope.RecordID // of records, as they were first touched
	shadows map[envelope.RecordID]*store.Shadow
	series  map[string]int64
	claims  map[string]Claim
	policy  *policy.Policy // nil when untouched
	at      envelope.Position
	county  *ordered                     // nil for what the box itself wrote
	ticket  uint64                       // place among the groups of this run
	writers map[envelope.RecordID]uint64 // the snapshot that last changed a record, if a job did
}

// put sets the view of a record after the group.
func (g *Group) put(r *domain.Record) {
	if _, seen := g.Records[r.ID]; !seen {
		g.order = append(g.order, r.ID)
	}
	g.Records[r.ID] = r.Once() // A restatement in the journal may hold an operation twice.
}

// weight is how many operations the group holds.
func (g *Group) weight() uint64 {
	if g.county != nil {
		return uint64(len(g.county.verdicts) + g.county.relayed)
	}
	return uint64(len(g.Ops))
}

// whole reports whether nothing more should join the group.
func (g *Group) whole() bool { return len(g.Ops) >= MaxGroupOps || g.size >= maxGroupBytes }

func newGroup() *Group {
	return &Group{
		Records: map[envelope.RecordID]*domain.Record{},
		shadows: map[envelope.RecordID]*store.Shadow{},
		series:  map[string]int64{},
		claims:  map[string]Claim{},
	}
}

// Turn is a command's view while the writer decides: everything before it,
// durable or not, plus what it staged itself.
type Turn struct {
	Box   *Ledger
	group *Group
	head  envelope.Head
	Own   *Group
}

// Writer is the box's single writer of class A.
type Writer struct {
	box      *Ledger
	commands chan *command
	between  chan func(*Writer) // work between two groups
	Head     envelope.Head
	rules    <-chan struct{} // closed when the store has the newest policy of the county; nil before any came
	crowded  bool            // the last group had several commands
	stopped  chan struct{}
}

// Do runs fn in the writer's order and returns when its operations are
// durable. fn must not block.
func (b *Ledger) Do(ctx context.Context, fn func(*Turn) error) error {
	c := &command{fn: fn, done: make(chan error, 1), snapshot: snapshotOf(ctx)}
	select {
	case b.Writer.commands <- c:
	case <-ctx.Done():
		return ctx.Err()
	case <-b.Lifecycle.Closing:
		return errs.ErrStopping
	}
	select {
	case err := <-c.done:
		return err
	case <-b.Writer.stopped: // perhaps before the command was taken
	}
	select {
	case err := <-c.done:
		return err
	default:
		return errs.ErrStopping
	}
}

// Exclusively runs work on the writer's goroutine while no write is in progress.
func (b *Ledger) Exclusively(ctx context.Context, work func(*Writer) error) error {
	done := make(chan error, 1)
	select {
	case b.Writer.between <- func(w *Writer) { done <- work(w) }:
	case <-ctx.Done():
		return ctx.Err()
	case <-b.Lifecycle.Closing:
		return errs.ErrStopping
	}
	select {
	case err := <-done:
		return err
	case <-b.Writer.stopped:
		return errs.ErrStopping
	}
}

// Run is the writer's loop: decide what waits, sync once, answer, hand on.
func (w *Writer) Run() {
	defer close(w.stopped)
	for {
		select {
		case c := <-w.commands:
			w.serve(c)
		case work := <-w.between:
			work(w)
		case <-w.box.Lifecycle.Closing:
			w.drain()
			return
		}
	}
}

// drain answers those who were already in line.
func (w *Writer) drain() {
	for {
		select {
		case c := <-w.commands:
			c.done <- errs.ErrStopping
		default:
			return
		}
	}
}

func (w *Writer) serve(first *command) {
	err := w.rulesKept()
	if err == nil {
		err = w.ReissueLost()
	}
	if err != nil {
		first.done <- err
		return
	}
	g, before := newGroup(), w.Head
	var waiting []*command
	for c := first; c != nil; c = w.next(g, w.crowded || len(waiting) > 1) {
		if c.refusal = w.decide(g, c); c.refusal != nil && len(g.Ops) == 0 {
			c.done <- c.refusal
			continue
		}
		waiting = append(waiting, c)
	}
	w.crowded = len(waiting) > 1
	if len(g.Ops) > 0 {
		err := w.keep(g)
		if errors.Is(err, envelope.ErrFull) { // nothing of it was written
			w.Head = before
			for _, c := range waiting {
				c.done <- diskspace.AsFull(err)
			}
			return
		}
		if err != nil {
			w.box.fatal(fmt.Errorf("journal: %w", err))
			return // nothing is answered: it may or may not be on disk
		}
	}
	for _, c := range waiting {
		c.done <- c.refusal
	}
	if len(g.Ops) > 0 {
		Signal(w.box.Flow.Carrier.wake)
		w.await()
	}
}

// await holds the writer while the store is too far behind: what is not in
// it must fit in memory and be folded again after a crash.
func (w *Writer) await() {
	for {
		lag, moved := w.box.Flow.Overlay.Lag()
		if lag > MaxLagOps/2 {
			w.box.FlushSoon()
		}
		if lag <= MaxLagOps {
			return
		}
		select {
		case <-moved:
		case <-w.box.Lifecycle.Closing:
			return
		}
	}
}

// rulesKept waits until the store has the policy that the next group is
// decided by. What came by the county's order is not in the journal: after a
// crash what people did by it would be folded without it.
func (w *Writer) rulesKept() error {
	if w.rules == nil {
		return nil
	}
	w.box.FlushSoon()
	select {
	case <-w.rules:
		w.rules = nil
		return nil
	case <-w.box.Lifecycle.Carried:
	case <-w.box.Lifecycle.Closing:
	}
	return errs.ErrStopping
}

// next takes another waiting command while the group has room. While several people write, it yields once
// before it closes a group, to those who are about to join: a sync and a signature cost as much as several
// operations. For a single person, yielding would only let background work go first.
func (w *Writer) next(g *Group, crowded bool) *command {
	if g.whole() {
		return nil
	}
	if crowded && len(w.commands) == 0 {
		runtime.Gosched()
	}
	select {
	case c := <-w.commands:
		return c
	default:
		return nil
	}
}

// decide runs one command; what it staged joins the group only when it
// succeeds.
func (w *Writer) decide(g *Group, c *command) (err error) {
	t := &Turn{Box: w.box, group: g, head: w.Head, Own: newGroup()}
	if err := c.snapshot.check(t, c.fn(t)); err != nil {
		return err
	}
	g.Ops = append(g.Ops, t.Own.Ops...)
	g.size += t.Own.size
	g.frames = append(g.frames, t.Own.frames...)
	g.raw = append(g.raw, t.Own.raw...)
	for _, id := range t.Own.order {
		g.put(t.Own.Records[id])
		c.snapshot.noteWrite(g, id)
	}
	maps.Copy(g.shadows, t.Own.shadows)
	maps.Copy(g.series, t.Own.series)
	maps.Copy(g.claims, t.Own.claims)
	if t.Own.policy != nil {
		g.policy = t.Own.policy
	}
	w.Head = t.head
	return nil
}

// keep makes the group durable and visible.
func (w *Writer) keep(g *Group) error {
	ops := make([][]byte, len(g.Ops))
	for i := range g.Ops {
		ops[i] = g.Ops[i].bytes
	}
	defer w.box.StallTimer("journal").Stop()
	at, err := w.box.Storage.Journal.Append(envelope.Group{Ops: ops, KeyFrames: g.raw, First: g.Ops[0].op.Seq, Head: w.Head})
	if err != nil {
		return err
	}
	g.at = at
	if g.policy != nil { // first: who finds the group derives from it
		w.box.noteRenamed(w.box.Policy.Load(), g)
		w.box.Policy.Store(g.policy)
	}
	w.box.Flow.Overlay.add(g)
	return nil
}

// ReadOnlyTurn returns a turn that reads the current state and stages nothing.
func (b *Ledger) ReadOnlyTurn() *Turn { return &Turn{Box: b, group: newGroup(), Own: newGroup()} }

// ReadOnlyTurnUnder is ReadOnlyTurn under a policy that may not be in force yet.
func (b *Ledger) ReadOnlyTurnUnder(p *policy.Policy) *Turn {
	t := b.ReadOnlyTurn()
	t.Own.policy = p
	return t
}

// Record gives the record as it stands at this turn.
func (t *Turn) Record(id envelope.RecordID) (*domain.Record, error) {
	for _, g := range []*Group{t.Own, t.group} {
		if r, ok := g.Records[id]; ok {
			return r, nil
		}
	}
	return t.Box.bareRecord(id)
}

// Policy is the policy as it stands at this turn.
func (t *Turn) Policy() *policy.Policy {
	switch {
	case t.Own.policy != nil:
		return t.Own.policy
	case t.group.policy != nil:
		return t.group.policy
	}
	return t.Box.Policy.Load()
}

// next gives the next number of a series.
func (t *Turn) next(series string) (int64, error) {
	n, err := t.last(series)
	if err != nil {
		return 0, err
	}
	t.Own.series[series] = n + 1
	return n + 1, nil
}

// last gives the number that a series has reached at this turn.
func (t *Turn) last(series string) (int64, error) {
	for _, g := range []*Group{t.Own, t.group} {
		if n, ok := g.series[series]; ok {
			return n, nil
		}
	}
	return t.Box.seriesLast(series)
}

// Stage gives the operation its place in the chain and folds it. A verdict
// other than applied is a *Refusal and stages nothing.
func (t *Turn) Stage(op *envelope.Operation, frames []*envelope.KeyFrame) (*domain.Record, error) {
	before, err := t.Record(op.Record)
	if err != nil && !errors.Is(err, errs.ErrNotFound) {
		return nil, err
	}
	if before, err = t.bridgeOld(op, before); err != nil {
		return nil, err
	}
	t.recodeWaiting(op)
	t.Place(op, before)
	if op.Deps, err = t.namesPending(op); err != nil {
		return nil, err
	}
	after, v, err := t.foldOnto(before, op)
	if err != nil {
		return nil, err
	}
	if v.Code != envelope.Applied {
		return nil, t.Refusal(before, op, t.Policy(), v)
	}
	if !domain.IsRestatement(op) { // It repeats what the guards have let through.
		for _, guard := range t.Box.Added.Guards {
			err = errors.Join(err, guard(t, op, before, after))
		}
	}
	if err == nil {
		err = t.followRestated(op, after)
	}
	if err != nil {
		return nil, err
	}
	if err := t.Box.speak(op.Level); err != nil {
		return nil, err
	}
	bytes, hash, err := envelope.Encode(op)
	if err != nil {
		return nil, err
	}
	if envelope.Writable(bytes) != nil {
		return nil, &errs.InputError{Fields: []errs.FieldError{{Code: "null_characters", Message: domain.Text{
			ZH: "内容中有一长串空字符，无法保存；请删除后再提交",
			EN: "The content has a long run of null characters and cannot be kept. Remove them and submit again."}}}}
	}
	for _, f := range frames {
		raw, err := envelope.EncodeKeyFrame(f)
		if err != nil {
			return nil, err
		}
		t.Own.raw = append(t.Own.raw, raw)
	}
	if err := t.keepPending(op, bytes, before); err != nil {
		return nil, err
	}
	t.Own.Ops = append(t.Own.Ops, staged{op: op, bytes: bytes, hash: hash, verdict: v})
	t.Own.size += len(bytes)
	t.Own.frames = append(t.Own.frames, t.Box.mine(frames)...)
	t.Own.put(after)
	t.head = envelope.Head{Origin: op.Origin, Incarnation: op.Incarnation, Seq: op.Seq, Hash: hash}
	if op.Request != nil {
		t.Own.claims[op.Request.Key] = claimOf(op)
	}
	return after, t.absorb(after, op.Seq)
}

// Place fills what the writer alone knows: identity, chain, custody, time.
func (t *Turn) Place(op *envelope.Operation, before *domain.Record) {
	op.Format, op.Level = envelope.Format, t.levelTo(op)
	op.Origin, op.Incarnation = t.Box.ID.Origin(), t.Box.ID.Incarnation()
	op.Seq, op.Prev = t.head.Seq+1, t.head.Hash
	if op.Seq == 1 {
		op.Continues = t.Box.ID.Continues()
	}
	op.At, op.Time = t.Box.Clock.Now()
	op.Seen, op.Policy = t.Box.seen(t.head.Seq, t.Policy())
	if op.Class == envelope.ClassA || op.Level >= domain.LevelWords {
		op.SeatTerm = t.Policy().Seat(t.Policy().TenantOf(op.Actor.Organisation)).Term
	}
	op.Epoch = 1
	if before != nil {
		op.Epoch = before.Epoch
		if op.Class == envelope.ClassA && op.LastA == nil {
			last := before.LastA
			op.LastA = &last
		}
	}
}

// absorb folds policy records into this turn's own policy.
func (t *Turn) absorb(r *domain.Record, seq uint64) error {
	if !isPolicyKind(r.Definition.ID) && !policy.NamesDirector(r) {
		return nil
	}
	if t.Own.policy == nil {
		t.Own.policy = t.Policy().Clone()
	}
	return t.Own.policy.Absorb(r, seq)
}

func isPolicyKind(kind string) bool { return slices.Contains(records.PolicyKinds, kind) }
