package cluster

import (
	"context"
	"errors"
	"sort"
	"time"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/cluster/internal/order"
)

// A box that was restored, or that has a double, does not know all that the
// order has of it. The order as it was applied here tells: no answer on the
// way counts, which may be about other times or another life.

// Fork is what an incarnation said and lost its places with. It is said again
// under a later one; the county keeps it aside.
type Fork struct {
	Incarnation   uint32
	From, Through uint64
	Again         uint32 // the incarnation that says it again
	Left          uint64 // operations of it that are not said again yet
}

// findFork compares what the order has of this box with what it said itself.
// Where they differ it begins a new incarnation; renewed tells so.
func (o *outbox) findFork(ctx context.Context, lives []Life) (renewed bool, err error) {
	m := o.member
	own := m.o.Self.Member.Origin()
	present := newest(lives)
	if present.Incarnation == 0 {
		return false, nil // it never speaks
	}
	highest, chain := m.order.Incarnation(own), m.order.Acked(own, present.Incarnation)
	if highest <= present.Incarnation && (chain.Seq > 0 && chain == o.ours || o.heads[chain.Head]) {
		o.ours = chain
		return false, nil
	}
	foreign, err := o.foreign(present, chain)
	if err != nil {
		return false, err
	}
	if foreign == 0 && highest <= present.Incarnation {
		if again, err := o.repeats(ctx, lives, present); again || err != nil {
			return again, err
		}
		o.ours = chain
		return false, nil
	}
	if !o.heardAll() {
		return false, errForked
	}
	m.log.Warn("the county knows more of this box than it does itself; it goes on in a new incarnation and says again what has no place",
		"incarnation", present.Incarnation, "newest", highest, "from", foreign)
	o.rewind()
	return true, m.o.Reborn(ctx, present.Incarnation, highest, foreign)
}

// newest is the life in which the box speaks now; zero when it never did.
func newest(lives []Life) (present Life) {
	for _, l := range lives {
		if l.Incarnation > present.Incarnation {
			present = l
		}
	}
	return present
}

// hearLimit is how long a box that reaches the county and applies nothing waits
// for what it forgot, before it says again what lost its place.
const hearLimit = 5 * time.Minute

// hearing is a box's wait for what it forgot: only from there it knows what its
// people did twice. A line that is down costs none of that time.
type hearing struct {
	at    uint64 // how far the box had applied the order
	since time.Time
}

func (h *hearing) ended(now time.Time, at uint64, reached bool) bool {
	if h.since.IsZero() || at != h.at || !reached {
		h.since, h.at = now, at
	}
	return now.Sub(h.since) > hearLimit
}

// mayHearMore reports whether what this box forgot may still come.
func (o *outbox) mayHearMore() bool {
	a := o.member.applier
	return a.Err() == nil && !o.hearing.ended(time.Now(), a.Place().Index.N, o.member.led())
}

// heardAll reports whether this box has applied what was agreed on when it found
// out that the order has more of it.
func (o *outbox) heardAll() bool {
	at := o.member.applier.Place().Index.N
	if o.hears == 0 {
		lacks, _ := o.member.lacks()
		o.hears, o.hearing = at+lacks, hearing{}
	}
	if at < o.hears && o.mayHearMore() {
		return false
	}
	o.hears = 0
	return true
}

// errForgot lasts until a box that was restored has applied what the order has
// of its earlier life.
var errForgot = errors.New("cluster: the county has more of this box than it has heard again")

// mayTell reports whether others may hear what the box says in its present life:
// not while people may have done there again what it forgot. A neighbour would
// bring it into the order as something new.
func (o *outbox) mayTell(incarnation uint32) bool {
	return o.member.o.Repeats == nil || o.whole.Load() == incarnation || o.acked(incarnation) > 0
}

// repeats has a box that was restored from an archive hear what it forgot,
// before it tells the county of the life that it began then. What its people
// did a second time meanwhile is said again as a repetition: nothing of that
// life is in the order yet, so all of it may get another name.
func (o *outbox) repeats(ctx context.Context, lives []Life, present Life) (renewed bool, err error) {
	m := o.member
	self, _ := m.order.Member(m.o.Self.Member.Origin())
	if present.Last == 0 || o.mayTell(present.Incarnation) {
		return false, nil
	}
	earlier := false
	for _, l := range lives {
		if l.Incarnation < self.Incarnation || l.Incarnation >= present.Incarnation || l.Last == 0 {
			continue
		}
		earlier = true
		if heard, err := o.heard(ctx, l); !heard || err != nil {
			return false, errors.Join(err, errForgot)
		}
	}
	again := false
	if earlier {
		again, err = m.o.Repeats(ctx)
	}
	if err != nil || !again {
		o.whole.Store(present.Incarnation)
		return false, err
	}
	m.log.Warn("people took steps again that the box had forgotten; it says them again as repetitions", "incarnation", present.Incarnation)
	o.rewind()
	return true, m.o.Reborn(ctx, present.Incarnation, present.Incarnation, 1)
}

// heard asks how much of an earlier life stands in the order, by saying the end
// of it again, and reports whether all of that is applied here, or never will be.
func (o *outbox) heard(ctx context.Context, l Life) (bool, error) {
	m := o.member
	r, err := o.gather(l, l.Last-1)
	if err != nil {
		o.rewind()
		return false, err
	}
	answer, err := o.ask(ctx, r)
	if err != nil {
		o.hearing = hearing{} // nothing can come
		return false, err
	}
	return answer.Acked <= m.order.Acked(r.Origin, l.Incarnation).Seq || !o.mayHearMore(), nil
}

// foreign is the first number of an incarnation under which the order has
// what this box did not say; 0 when there is none. Operations name the one
// before, so that all behind a foreign one are foreign.
func (o *outbox) foreign(l Life, chain order.Chain) (uint64, error) {
	if chain.Seq == 0 {
		return 0, nil
	}
	var failed error
	ours := func(seq uint64) bool {
		said, err := o.member.o.Journal.Hash(l.Incarnation, seq)
		has := chain.Head
		if seq != chain.Seq && err == nil {
			has, _, err = o.member.o.Machine.OperationHash(
				envelope.OpID{Origin: o.member.o.Self.Member.Origin(), Incarnation: l.Incarnation, Seq: seq},
			)
		}
		failed = errors.Join(failed, err)
		return err == nil && said == has
	}
	known := min(chain.Seq, l.Last)
	if known == chain.Seq && ours(known) {
		return 0, failed
	}
	first := sort.Search(int(known), func(i int) bool { return !ours(uint64(i) + 1) })
	return uint64(first) + 1, failed
}

// unsaid counts what lost its place and is still to be said again.
func (o *outbox) unsaid() (n uint64, err error) {
	forks, err := o.member.o.Journal.Forks()
	for _, f := range forks {
		n += f.Left
	}
	return n, err
}

// sayRest has the box go on with that: a full disk may have stopped it. Where
// it still does, the county is as near as before, so that no line is blamed.
func (o *outbox) sayRest(ctx context.Context) error {
	left, err := o.unsaid()
	if err != nil || o.member.o.SayAgain == nil {
		return err
	}
	if left > 0 {
		err = o.member.o.SayAgain(ctx)
	}
	o.mu.Lock()
	defer o.mu.Unlock()
	switch o.mute = err; {
	case err == nil:
		o.muted = time.Time{}
	case o.muted.IsZero():
		o.muted = time.Now()
	}
	return nil
}

// setAside brings one range of what lost its places to the county, unless it
// has all of that; more tells that there may be another.
func (o *outbox) setAside(ctx context.Context) (more bool, err error) {
	forks, err := o.member.o.Journal.Forks()
	if err != nil {
		return false, err
	}
	for _, f := range forks {
		from := max(o.aside[f.Incarnation], f.From-1)
		if from >= f.Through || o.acked(f.Incarnation) < f.From { // nothing stands in its place: it would get one
			continue
		}
		if from == f.From-1 { // since this start
			if has, err := o.has(f); has || err != nil {
				o.aside[f.Incarnation] = f.Through
				return err == nil, err
			}
		}
		r, err := o.gather(Life{f.Incarnation, f.Through}, from)
		if err != nil {
			o.rewind()
			return false, err
		}
		answer, err := o.ask(ctx, r)
		if err != nil {
			return false, err
		}
		if answer.Kind != order.Forked && answer.Kind != order.Acked {
			o.rewind()
			return false, nil // what stands before it comes first
		}
		o.aside[f.Incarnation] = r.Head().Seq
		return true, nil
	}
	return false, nil
}

// has reports whether the last operation of a fork came to the county.
func (o *outbox) has(f Fork) (bool, error) {
	hash, err := o.member.o.Journal.Hash(f.Incarnation, f.Through)
	if err != nil {
		return false, err
	}
	return order.Has(
		o.member.o.Machine,
		envelope.OpID{Origin: o.member.o.Self.Member.Origin(), Incarnation: f.Incarnation, Seq: f.Through},
		hash,
	)
}
