package ledger

import (
	"bytes"
	"context"
	"errors"
	"maps"
	"slices"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/policy"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/core/store"
	"github.com/fengqiao/fengqiao/node/internal/lib/errs"
)

// What the county orders goes through the same pipeline as what the box
// writes itself: the one writer folds it in memory between two of its own
// groups, the carrier commits it in that order. A record with operations
// that wait for their place has a shadow, its base; its view is the base
// with what is pending folded on top.

// ordered is what a group takes from the county's order.
type ordered struct {
	store.County
	verdicts []store.VerdictRow         // of the batch's own operations, in order
	later    []store.VerdictRow         // of those that waited for one of them
	relayed  int                        // operations that have no place yet
	brought  map[envelope.RecordID]bool // records that this box did not have
	done     chan struct{}              // closed when the store has it
}

func (o *ordered) into(batch *store.Batch) {
	batch.Verdicts = append(append(batch.Verdicts, o.verdicts...), o.later...)
	if batch.County == nil {
		batch.County = &store.County{}
	}
	c := batch.County
	c.Place = o.Place
	c.Rows = append(c.Rows, o.Rows...)
	c.Bases = append(c.Bases, o.Bases...)
	c.Erased = append(c.Erased, o.Erased...)
	if o.Membership != nil {
		c.Membership = o.Membership
	}
}

// InCounty reports whether operations of this box wait for a county.
func (b *Ledger) InCounty() bool { return b.ID.Federated() > 0 }

// seen is the place in the order that an operation is made at, and the
// version of the policy that it goes by.
func (b *Ledger) seen(seq uint64, p *policy.Policy) (envelope.Index, uint64) {
	if !b.InCounty() {
		return b.index(seq), p.Version
	}
	place := b.County.Place.Load()
	return place.Index, place.Index.N
}

// Rows returns the state of the county's order and its position after the last batch.
func (b *Ledger) Rows(visit func(envelope.Row) error) (envelope.Place, error) {
	err := b.Store.Order(func(row envelope.Row) error {
		if isWaitingKey(row.Key) || isReissuedKey(row.Key) {
			return nil
		}
		return visit(row)
	})
	if err != nil {
		return envelope.Place{}, err
	}
	place, _, err := b.Store.Place()
	return place, err
}

// Row returns a row of the county's order, or nil.
func (b *Ledger) Row(key []byte) ([]byte, error) { return b.Store.OrderRow(key) }

// OperationHash finds the hash of an operation that stands in the order.
func (b *Ledger) OperationHash(id envelope.OpID) (envelope.Hash, bool, error) {
	row, found, err := b.Store.Verdict(id)
	return row.Hash, found && !row.Hash.IsZero(), err
}

// Digest is the hash of what the county agreed on, at its place.
func (b *Ledger) Digest() (envelope.Place, []byte, error) { return b.Store.Place() }

// Apply does batches of the county's order, each in one transaction with its
// place, and gives their verdicts when the store has them all. An error
// means that the box cannot go on applying; envelope.ErrNewer that a later
// release could.
func (b *Ledger) Apply(ctx context.Context, batches []envelope.Batch) ([][]envelope.Verdict, error) {
	verdicts := make([][]envelope.Verdict, 0, len(batches))
	var last *Group
	for _, batch := range batches {
		if err := b.leaveRoom(ctx); err != nil {
			return verdicts, err
		}
		g, err := b.enterOrder(ctx, batch)
		if err != nil {
			return verdicts, err
		}
		given := make([]envelope.Verdict, len(g.county.verdicts))
		for i, row := range g.county.verdicts {
			given[i] = row.Verdict
		}
		verdicts, last = append(verdicts, given), g
	}
	if last == nil {
		return nil, nil
	}
	b.FlushSoon()
	select {
	case <-last.county.done:
		return verdicts, nil
	case <-b.Lifecycle.Carried:
		return nil, errs.ErrStopping
	}
}

// leaveRoom waits until the store is so near that people have half of what may
// lie outside it for themselves: the county's work yields to theirs.
func (b *Ledger) leaveRoom(ctx context.Context) error {
	for {
		lag, moved := b.Flow.Overlay.Lag()
		if lag <= MaxLagOps/2 {
			return nil
		}
		b.FlushSoon()
		select {
		case <-moved:
		case <-ctx.Done():
			return ctx.Err()
		case <-b.Lifecycle.Closing:
			return errs.ErrStopping
		}
	}
}

// enterOrder has the writer fold a batch between two groups of the box's own.
func (b *Ledger) enterOrder(ctx context.Context, batch envelope.Batch) (g *Group, err error) {
	err = b.Exclusively(ctx, func(w *Writer) error {
		g, err = w.order(batch)
		return err
	})
	return g, err
}

func (w *Writer) order(batch envelope.Batch) (*Group, error) {
	b := w.box
	t := &orderTurn{
		Turn:     Turn{Box: b, group: newGroup(), Own: newGroup(), head: w.Head},
		base:     b.County.Base,
		waiting:  b.County.Held,
		reissued: map[envelope.Hash]envelope.OpID{},
	}
	if err := t.fold(batch); err != nil {
		return nil, err
	}
	b.County.Base, b.County.Held = t.base, t.waiting
	maps.Copy(b.County.Reissued, t.reissued)
	b.County.Place.Store(&batch.Place)
	w.show(t)
	return t.Own, nil
}

// show puts before every read what came from other boxes.
func (w *Writer) show(t *orderTurn) {
	if t.Own.policy != nil { // first: who finds the group derives from it
		w.box.Policy.Store(t.Own.policy)
		w.rules = t.Own.county.done
	}
	w.box.Flow.Overlay.add(t.Own)
	Signal(w.box.Flow.Carrier.wake)
	w.await()
}

// orderTurn folds one batch.
type orderTurn struct {
	Turn
	base     *policy.Policy // of what the county agreed on
	waiting  []waiting
	reissued map[envelope.Hash]envelope.OpID // see issuedBefore
}

func (t *orderTurn) fold(batch envelope.Batch) error {
	t.Own.county = &ordered{County: store.County{Place: batch.Place, Rows: batch.Rows},
		brought: map[envelope.RecordID]bool{}, done: make(chan struct{})}
	for entries := batch.Entries; len(entries) > 0; {
		n := 1
		var err error
		switch e := &entries[0]; {
		case e.Control != nil:
			err = t.control(e.Control)
		case len(entries) > 1 && t.halves(e, &entries[1]):
			n, err = 2, t.both(e, &entries[1])
		default:
			err = t.operation(e)
		}
		if err != nil {
			return err
		}
		entries = entries[n:]
	}
	return errors.Join(t.foldAwaited(), t.keyFrames(batch.KeyFrames))
}

// control takes members and seats into both policies.
func (t *orderTurn) control(c *envelope.Control) error {
	next, err := t.remember(t.base.Members.With(c, t.Own.county.Place.Index.N))
	if err != nil {
		return err
	}
	t.Box.noteLent(next)
	t.base.Federate(next)
	t.viewPolicy().Federate(next.SeenBy(t.Box.ID.Origin()))
	return nil
}

// remember keeps a membership with the batch and begins a base of its own.
func (t *orderTurn) remember(m *policy.Membership) (*policy.Membership, error) {
	raw, err := envelope.Marshal(m)
	t.Own.county.Membership = raw
	t.base = t.base.Clone()
	return m, err
}

// viewPolicy gives the box's own policy to be changed in this turn.
func (t *orderTurn) viewPolicy() *policy.Policy {
	if t.Own.policy == nil {
		t.Own.policy = t.Policy().Clone()
	}
	return t.Own.policy
}

// judgement is what an operation does to its record at its place.
type judgement struct {
	entry        *envelope.Entry
	view         *domain.Record
	shadow       *store.Shadow
	before, base *domain.Record
	verdict      envelope.Verdict
}

// judge folds one operation at its place.
func (t *orderTurn) judge(e *envelope.Entry) (*judgement, error) {
	view, err := t.Record(e.Op.Record)
	if err != nil && !errors.Is(err, errs.ErrNotFound) {
		return nil, err
	}
	base, shadow, err := t.BaseOf(e.Op.Record, view)
	if err != nil {
		return nil, err
	}
	j := &judgement{entry: e, view: view, shadow: shadow, before: base, base: base,
		verdict: envelope.Verdict{Code: envelope.Unauthorised, Reason: domain.ReasonRevoked}}
	if e.Revoked {
		return j, nil
	}
	if first, said, err := t.issuedBefore(e); said || err != nil {
		j.verdict = envelope.Verdict{Code: envelope.Applied, Reason: domain.ReasonAgain, With: first}
		return j, err
	}
	op, err := t.onFirst(e.Op, base)
	if err != nil {
		return nil, err
	}
	j.base, j.verdict = domain.Fold(base, op, t.rules(e))
	if j.verdict.Code == envelope.Applied && t.base.Unaware(e.Op) {
		j.verdict.Reason = domain.ReasonAfter
	}
	return j, nil
}

// levelLoneUnmerge is the level from which a county lets a duplicate leave an erased matter, which cannot take its half of the step.
const levelLoneUnmerge = 4

func (t *orderTurn) operation(e *envelope.Entry) error {
	j, err := t.judge(e)
	if err != nil {
		return err
	}
	effect := t.effectOf(e.Op)
	if domain.IsHalf(effect) && (effect != domain.UnmergeFrom || e.Op.Level < levelLoneUnmerge) { // Its other half is not here.
		j.refuse(envelope.OpID{})
	}
	held, err := t.hold(e)
	if err != nil {
		return err
	}
	if held != nil && !e.Revoked {
		j.base, j.verdict = j.before, *held
	}
	return t.enter(j, false)
}

// enter keeps what was judged; waited tells that it was not before, at its
// own place.
func (t *orderTurn) enter(j *judgement, waited bool) error {
	e := j.entry
	row := store.VerdictRow{ID: e.Op.ID(), Index: e.Index, Verdict: j.verdict, Record: e.Op.Record, Hash: envelope.Sum(e.Bytes)}
	if waited {
		t.Own.county.later = append(t.Own.county.later, row)
	} else {
		t.Own.county.verdicts = append(t.Own.county.verdicts, row)
	}
	if err := t.followSeries(j); err != nil {
		return err
	}
	if j.base != j.before {
		t.Own.county.Bases = append(
			t.Own.county.Bases,
			store.Base{Before: j.before, After: j.base, Seen: j.shadow == nil && j.before == j.view},
		)
		if err := t.absorbBase(e.Op, j.base); err != nil {
			return err
		}
	}
	if j.verdict.Code != envelope.Waiting { // else it stays pending with its author
		if err := t.rebase(j); err != nil {
			return err
		}
	}
	if j.verdict.Code != envelope.Waiting && j.verdict.Reason != domain.ReasonAgain && !e.Revoked {
		if err := t.noteRequest(e.Author, e.Op, true); err != nil {
			return err
		}
	}
	if j.verdict.Code == envelope.Applied {
		if err := t.lose(e.Op); err != nil {
			return err
		}
	}
	return t.decided(e.Op.ID(), j.verdict)
}

// refuse takes an effect back: the other half did not stand.
func (j *judgement) refuse(with envelope.OpID) {
	if j.verdict.Code == envelope.Applied {
		j.base, j.verdict = j.before, envelope.Verdict{Code: envelope.Conflict, Reason: domain.ReasonHalf, With: with}
	}
}

func (t *orderTurn) effectOf(op *envelope.Operation) domain.Effect {
	def, ok := t.base.Definition(op.Definition)
	if !ok {
		return ""
	}
	step, ok := def.Step(op.Step)
	if !ok {
		return ""
	}
	return step.Effect
}

func (t *orderTurn) halves(a, b *envelope.Entry) bool {
	return b.Op != nil && domain.Halves(a.Op, b.Op, t.effectOf(a.Op), t.effectOf(b.Op))
}

// both folds the halves of one step: each reads its own record alone, and
// they have their effect together or not at all.
func (t *orderTurn) both(a, b *envelope.Entry) error {
	first, err := t.judge(a)
	if err != nil {
		return err
	}
	second, err := t.judge(b)
	if err != nil {
		return err
	}
	for _, e := range []*envelope.Entry{a, b} { // a person looks at what would have to wait
		open, refused, err := t.openDeps(e.Op)
		if err != nil {
			return err
		}
		if open = append(open, refused); !open[0].IsZero() {
			first.refuse(open[0])
		}
	}
	if first.verdict.Code != envelope.Applied {
		second.refuse(a.Op.ID())
	}
	if second.verdict.Code != envelope.Applied {
		first.refuse(b.Op.ID())
	}
	return errors.Join(t.enter(first, false), t.enter(second, false))
}

// rules are those that stand at the entry's place.
func (t *orderTurn) rules(e *envelope.Entry) domain.Rules {
	if e.Op.Class == envelope.ClassC {
		return policy.Decided{Policy: t.base, Author: e.Author}
	}
	return t.base
}

func (t *orderTurn) absorbBase(op *envelope.Operation, r *domain.Record) error {
	if !isPolicyKind(r.Definition.ID) {
		return nil
	}
	t.base = t.base.Clone()
	if err := t.noteDisabling(op, r); err != nil {
		return err
	}
	return t.base.Absorb(r, 0)
}

// noteDisabling keeps where in the order an account was disabled.
func (t *orderTurn) noteDisabling(op *envelope.Operation, r *domain.Record) error {
	m := t.base.Members
	if r.Definition.ID != records.KindAccount || m == nil {
		return nil
	}
	place := t.Own.county.Place.Index.N
	if op.Open[domain.InReason] == records.ReasonCause {
		place = 0
	}
	next := m.Disable(r.ID, op.Origin, place, r.State == policy.AccountActive)
	if next == m {
		return nil
	}
	next, err := t.remember(next)
	if err != nil {
		return err
	}
	t.base.Members = next
	t.viewPolicy().Members = next.SeenBy(t.Box.ID.Origin())
	return nil
}

// rebase brings view and shadow of a record behind its new base.
func (t *orderTurn) rebase(j *judgement) error {
	e, view, before, base, shadow := j.entry, j.view, j.before, j.base, j.shadow
	next := store.Shadow{Base: base}
	if shadow != nil {
		next.Pending, next.Moved, next.Old, next.Refused = shadow.Pending, shadow.Moved, shadow.Old, shadow.Refused
		next.Foreign = without(shadow.Foreign, e.Op.ID())
	}
	next.Refused = stillRefused(next.Refused, e.Op, j.verdict)
	if err := t.oweNews(j); err != nil {
		return err
	}
	if base != nil && base.Erased { // nobody can read what was said any more
		next.Refused = nil
	}
	if j.verdict.Code != envelope.Applied {
		raw, err := t.ownWord(e)
		if err != nil {
			return err
		}
		if raw == nil && t.astray(j) {
			raw = e.Bytes
		}
		if raw != nil && domain.Carries(e.Op) && !withdrawsUnit(e.Op) {
			next.Refused = append(slices.Clip(next.Refused), store.Refused{Bytes: raw, Verdict: j.verdict})
		}
	}
	moved := base != before
	next.Old = next.Old && !t.endsOld(e, view, base)
	if at := pendingAt(next.Pending, e.Bytes); at >= 0 {
		next.Pending = slices.Delete(slices.Clone(next.Pending), at, at+1)
		next.Moved = next.Moved || at > 0
		if at == 0 && moved && !next.Moved && !shadow.Old && len(next.Pending) > 0 && len(next.Foreign) == 0 {
			return t.keep(e.Op.Record, view, view, next) // the view had it like this
		}
	} else {
		next.Moved = next.Moved || moved
	}
	after, err := t.viewAfter(e, view, next)
	if err != nil {
		return err
	}
	return t.keep(e.Op.Record, view, after, next)
}

// ownWord gives what this box said to its county, nil for anything else. What
// the county decided at its word goes by the name of its place, like all that
// people may quote.
func (t *orderTurn) ownWord(e *envelope.Entry) ([]byte, error) {
	switch {
	case e.Author != t.Box.ID.Origin():
		return nil, nil
	case e.Op.Class == envelope.ClassC:
		placed := *e.Op
		placed.Prev = envelope.Sum(e.Bytes) // a decision has none, and would not be read without
		raw, _, err := envelope.Encode(&placed)
		return raw, err
	case e.Op.Incarnation < t.Box.ID.Federated():
		return nil, nil
	}
	return e.Bytes, nil
}

// stillRefused leaves out what the operation decides on: whoever quotes a
// refused one has looked at it.
func stillRefused(refused []store.Refused, op *envelope.Operation, v envelope.Verdict) []store.Refused {
	quote, ok := op.Open[domain.InQuote].(string)
	if !ok || v.Code != envelope.Applied {
		return refused
	}
	return slices.DeleteFunc(slices.Clone(refused), func(r store.Refused) bool {
		op, err := envelope.Decode(r.Bytes)
		return err == nil && domain.OpText(op.ID()) == quote
	})
}

// pendingAt finds an operation among what is pending on its record, -1 when
// it is not: it is another's, or this box forgot it when it was restored.
func pendingAt(pending [][]byte, raw []byte) int {
	return slices.IndexFunc(pending, func(b []byte) bool { return bytes.Equal(b, raw) })
}

// shadowed lists the records with a shadow at this turn, in order.
func (t *orderTurn) shadowed() ([]envelope.RecordID, error) {
	ids := map[envelope.RecordID]bool{}
	t.Box.Flow.Overlay.mu.RLock()
	for id := range t.Box.Flow.Overlay.shadows {
		ids[id] = true
	}
	t.Box.Flow.Overlay.mu.RUnlock()
	// The store is read last, because a commit moves shadows from the overlay into it.
	err := t.Box.Store.Shadows(func(id envelope.RecordID, _ *store.Shadow) error { ids[id] = true; return nil })
	for id := range t.Own.shadows {
		ids[id] = true
	}
	return slices.SortedFunc(maps.Keys(ids), func(a, b envelope.RecordID) int { return bytes.Compare(a[:], b[:]) }), err
}

func equalRecords(a, b *domain.Record) (bool, error) {
	if a == b || a == nil || b == nil {
		return a == b, nil
	}
	if a.LastA != b.LastA || len(a.Steps) != len(b.Steps) || len(a.Appended) != len(b.Appended) { // most often
		return false, nil
	}
	left, err := envelope.Marshal(a)
	if err != nil {
		return false, err
	}
	right, err := envelope.Marshal(b)
	return slices.Equal(left, right), err
}

// foldPending gives a record's view: its base, and what is pending on it.
func (t *orderTurn) foldPending(s store.Shadow) (*domain.Record, error) {
	pending := make([]*envelope.Operation, 0, len(s.Foreign)+len(s.Pending))
	for _, raw := range slices.Concat(s.Foreign, s.Pending) {
		op, err := envelope.Decode(raw)
		if err != nil {
			return nil, err
		}
		pending = append(pending, op)
	}
	if len(s.Foreign) > 0 {
		pending = domain.PendingOrder(t.Box.ID.Origin(), pending)
	}
	r := s.Base
	for _, op := range pending {
		var err error
		if op, err = t.onFirst(op, r); err != nil {
			return nil, err
		}
		r, _ = domain.Fold(r, op, t.Policy())
	}
	return r, nil
}

// keep notes the new view and shadow of a record. A base with doubled operations stays in the shadow, since the view lacks them.
func (t *orderTurn) keep(id envelope.RecordID, before, after *domain.Record, s store.Shadow) error {
	t.Own.shadows[id], after = nil, after.Once()
	waits := len(s.Pending) > 0 || s.Old
	if gone := after == nil && before != nil && !waits; gone {
		after = before.Clone()
		after.Refused = true
	}
	if waits || len(s.Foreign)+len(s.Refused) > 0 || s.Base == nil && after != nil || s.Base.Doubled() {
		t.Own.shadows[id] = &s
	}
	if after == nil {
		return nil
	}
	if same, err := equalRecords(before, after); same || err != nil {
		return err
	}
	t.Own.put(after)
	if before == nil {
		t.Own.county.brought[id] = true
	}
	if !isPolicyKind(after.Definition.ID) && !policy.NamesDirector(after) {
		return nil
	}
	return t.viewPolicy().Absorb(after, t.Own.county.Place.Index.N)
}

// keyFrames takes the content keys that are sealed to this box.
func (t *orderTurn) keyFrames(raw [][]byte) error {
	for _, b := range raw {
		f, err := envelope.DecodeKeyFrame(b)
		if err != nil {
			return err
		}
		gone, err := t.gone(f.Record)
		if err != nil {
			return err
		}
		if gone { // a messenger kept it; the history has it now
			t.Own.county.Erased = append(t.Own.county.Erased, f.Record)
			t.Box.Lifecycle.KeysCame.Store(f.Record, true)
			continue
		}
		if _, ok := t.Box.ID.KeysVersion(f.Reader, f.Version); !ok {
			continue
		}
		if _, err := t.Box.unwrap(f); err != nil {
			t.Box.Log.Warn("a content key from the county does not open", "record", f.Record, "err", err)
			continue
		}
		t.Own.frames = append(t.Own.frames, f)
	}
	return nil
}

// gone: an erased record gets no key back.
func (t *orderTurn) gone(id envelope.RecordID) (bool, error) {
	r, err := t.Record(id)
	if errors.Is(err, errs.ErrNotFound) {
		return false, nil
	}
	return err == nil && r.Erased, err
}

// shadow finds the shadow of a record at this turn. known tells that it was
// looked at since the last transaction: then nil means that nothing of it is
// pending any more.
func (t *Turn) shadow(id envelope.RecordID) (s *store.Shadow, known bool, err error) {
	for _, g := range []*Group{t.Own, t.group} {
		if s, ok := g.shadows[id]; ok {
			return s, true, nil
		}
	}
	if s, ok := t.Box.Flow.Overlay.shadow(id); ok {
		return s, true, nil
	}
	s, err = t.Box.Store.Shadow(id)
	return s, s != nil, err
}

func (o *overlay) shadow(id envelope.RecordID) (*store.Shadow, bool) {
	o.mu.RLock()
	defer o.mu.RUnlock()
	s, ok := o.shadows[id]
	return s.shadow, ok
}

// BaseOf is what the county agreed on about a record.
func (t *Turn) BaseOf(id envelope.RecordID, view *domain.Record) (*domain.Record, *store.Shadow, error) {
	s, known, err := t.shadow(id)
	if err != nil {
		return nil, nil, err
	}
	if s != nil {
		return s.Base, s, nil
	}
	if known || view == nil {
		return view, nil, nil
	}
	old, err := t.Box.unordered(view)
	if old {
		return nil, &store.Shadow{Old: true}, err
	}
	return view, nil, err
}

// keepPending notes that an operation of the box's own waits for its place.
func (t *Turn) keepPending(op *envelope.Operation, raw []byte, before *domain.Record) error {
	if !t.Box.InCounty() || op.Incarnation < t.Box.ID.Federated() {
		return nil
	}
	base, s, err := t.BaseOf(op.Record, before)
	if err != nil {
		return err
	}
	next := store.Shadow{Base: base}
	if s != nil {
		next = *s
	}
	if op.Definition == domain.FactKind { // The new value replaces the whole history, so nothing has to wait for that.
		next.Old = false
	}
	next.Pending = append(slices.Clip(next.Pending), raw)
	t.Own.shadows[op.Record] = &next
	return nil
}

// foldOnto folds an operation of the box's own onto the view. A restatement
// says what the county does not know: it goes onto the base.
func (t *Turn) foldOnto(view *domain.Record, op *envelope.Operation) (*domain.Record, envelope.Verdict, error) {
	if domain.IsRestatement(op) {
		base, _, err := t.BaseOf(op.Record, view)
		if err != nil {
			return nil, envelope.Verdict{}, err
		}
		view = base
	}
	after, v := domain.Fold(view, op, t.Policy())
	return after, v, nil
}
