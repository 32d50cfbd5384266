package cluster

import (
	"context"
	"errors"
	"math/rand/v2"
	"sync"
	"sync/atomic"
	"time"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/cluster/internal/order"
	"github.com/fengqiao/fengqiao/cluster/internal/relay"
)

// outbox brings what the box said into the county's order: ranges that end
// at a signed head, one at a time, sent again until the county answers. What
// is said now goes before what was said alone. Nothing is kept about it: what
// waits is what the box said beyond what stands in the order.
type outbox struct {
	member *Member
	caller caller

	incarnation uint32 // that follow reads
	follow      Follower
	next        *envelope.Replayed // read and not yet in a range

	met chan struct{} // a line to another box is up

	ours  order.Chain            // of the present incarnation, as it was compared last
	ended map[uint32]order.Chain // the same of ended incarnations
	heads map[envelope.Hash]bool // at which ranges ended that were sent since
	aside map[uint32]uint64      // how far forks were brought, by incarnation

	hears   uint64 // place in the order up to which it waits for what this box forgot; see heardAll
	hearing hearing
	whole   atomic.Uint32 // incarnation that repeats nothing which the order has; see repeats

	mu    sync.Mutex
	sent  map[uint32]uint64 // acknowledged by the leader, perhaps not yet applied here
	told  uint32            // generation that acknowledged it; another may know less
	err   error
	since time.Time // of err
	mute  error     // why what lost its place cannot be said again
	muted time.Time // since when
}

const (
	retryLeast = 200 * time.Millisecond
	retryMost  = 10 * time.Second
	// idle is how often the outbox looks without being woken: for a leader,
	// and for what became acknowledged otherwise.
	idle = 2 * time.Second

	headsKept = 1024
)

func (o *outbox) run(ctx context.Context) {
	o.caller.m = o.member
	defer o.caller.close()
	defer o.rewind()
	wait := retryLeast
	for ctx.Err() == nil {
		written := o.member.o.Journal.Written()
		more, err := o.round(ctx)
		o.note(err)
		if err == nil {
			wait = retryLeast
			if more {
				continue
			}
		}
		pause := idle
		if err != nil {
			pause = wait + rand.N(wait)
			wait = min(2*wait, retryMost)
			written = nil // a line that fails is not tried for every report
		}
		select {
		case <-written:
		case <-o.met:
			wait = retryLeast
		case <-time.After(pause):
		case <-ctx.Done():
		}
	}
}

// wake tries at once: a line came up.
func (o *outbox) wake() {
	select {
	case o.met <- struct{}{}:
	default:
	}
}

func (o *outbox) note(err error) {
	o.mu.Lock()
	defer o.mu.Unlock()
	if err != nil && o.err == nil {
		o.since = time.Now()
	}
	o.err = err
}

// failing is since when nothing could be sent, and why; zero when all is
// well.
func (o *outbox) failing() (time.Time, error) {
	o.mu.Lock()
	defer o.mu.Unlock()
	if o.err == nil {
		return time.Time{}, nil
	}
	return o.since, o.err
}

// trouble is the same for people: it also tells what keeps the box from saying
// again what lost its place.
func (o *outbox) trouble() (time.Time, error) {
	if since, err := o.failing(); err != nil {
		return since, err
	}
	o.mu.Lock()
	defer o.mu.Unlock()
	return o.muted, o.mute
}

// acked is how far an incarnation came, as far as known here.
func (o *outbox) acked(incarnation uint32) uint64 {
	o.mu.Lock()
	defer o.mu.Unlock()
	if county, _ := o.member.order.County(); county.Generation != o.told {
		o.told = county.Generation
		clear(o.sent)
	}
	applied := o.member.order.Acked(o.member.o.Self.Member.Origin(), incarnation).Seq
	return max(applied, o.sent[incarnation])
}

// round sends one range; more tells that there may be another.
func (o *outbox) round(ctx context.Context) (more bool, err error) {
	if _, in := o.member.order.Member(o.member.o.Self.Member.Origin()); !in {
		return false, nil // nobody would believe it yet
	}
	lives, err := o.member.o.Journal.Lives()
	if err != nil {
		return false, err
	}
	if renewed, err := o.findEndedFork(ctx, lives); renewed || err != nil {
		return err == nil, err
	}
	if renewed, err := o.findFork(ctx, lives); renewed || err != nil {
		return err == nil, err
	}
	for _, life := range lives {
		from := o.acked(life.Incarnation)
		if from >= life.Last {
			continue
		}
		r, err := o.gather(life, from)
		if err != nil {
			o.rewind()
			return false, err
		}
		if err := o.member.courier.depsOf(ctx, &o.caller, r, map[relay.Life]bool{}); err != nil {
			o.rewind()
			return false, err
		}
		answer, err := o.ask(ctx, r)
		if err != nil {
			return false, err
		}
		return true, o.take(r, answer)
	}
	if more, err := o.setAside(ctx); more || err != nil {
		return more, err
	}
	return false, o.sayRest(ctx)
}

// gather makes a range of what follows from.
func (o *outbox) gather(life Life, from uint64) (*envelope.Range, error) {
	if o.follow == nil || o.incarnation != life.Incarnation || o.next != nil && o.next.First > from+1 {
		o.rewind()
		o.incarnation, o.follow = life.Incarnation, o.member.o.Journal.Follow(life.Incarnation, from+1)
	}
	r := &envelope.Range{Origin: o.member.o.Self.Member.Origin(), Incarnation: life.Incarnation}
	for size := 0; ; {
		if o.next == nil {
			g, ok, err := o.follow.Next(life.Last)
			if err != nil {
				return nil, err
			}
			if !ok {
				break
			}
			o.next = &g
		}
		weight := weigh(o.next)
		if len(r.Ops) > 0 && (size+weight > envelope.GatherBytes || len(r.Ops)+len(o.next.Ops) > envelope.GatherOps) {
			break
		}
		size += weight
		if len(r.Ops) == 0 {
			r.First = o.next.First
		}
		r.Ops = append(r.Ops, o.next.Ops...)
		r.KeyFrames = append(r.KeyFrames, o.next.KeyFrames...)
		r.Signature = o.next.Signature[:]
		o.next = nil
	}
	if len(r.Ops) == 0 {
		return nil, errors.New("cluster: the journal does not have what waits")
	}
	return r, nil
}

func weigh(g *envelope.Replayed) (bytes int) {
	for _, list := range [][][]byte{g.Ops, g.KeyFrames} {
		for _, b := range list {
			bytes += len(b) + 4
		}
	}
	return bytes
}

// ask proposes a range.
func (o *outbox) ask(ctx context.Context, r *envelope.Range) (order.Answer, error) {
	answer, err := o.caller.say(ctx, r)
	if err != nil {
		o.rewind()
	}
	return answer, err
}

// errForked lasts until the order is applied here as far as the leader has
// it; then the box begins a new incarnation.
var errForked = errors.New("cluster: the county has another operation under the same number")

func (o *outbox) take(r *envelope.Range, answer order.Answer) error {
	o.mu.Lock()
	defer o.mu.Unlock()
	switch answer.Kind {
	case order.Acked: // it may have more, and not all of that need be ours
		if len(o.heads) >= headsKept {
			clear(o.heads) // the journal has them too
		}
		head := r.Head()
		o.sent[r.Incarnation], o.heads[head.Hash] = head.Seq, true
		return nil
	case order.Want:
		o.sent[r.Incarnation] = answer.Seq - 1
		o.rewind()
		return nil
	case order.Forked:
		o.rewind()
		return errForked
	}
	o.rewind()
	return answer.Reason
}

// rewind forgets what was read ahead.
func (o *outbox) rewind() {
	if o.follow != nil {
		_ = o.follow.Close() // it was only read
	}
	o.follow, o.next = nil, nil
}
