// Package outbox is what goes to other systems: answers to their tickets, matters for the
// platform above, and word of changes. It waits in one queue for each system, which has
// one row for each matter and no content, so that it cannot overflow. The box posts it,
// writes it into a folder, or it is fetched.
package outbox

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"slices"
	"sync"
	"time"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/internal/door"
	"github.com/fengqiao/fengqiao/node/internal/jobs"
	"github.com/fengqiao/fengqiao/node/internal/ledger"
	"github.com/fengqiao/fengqiao/node/internal/matter"
	"github.com/fengqiao/fengqiao/node/seal"
)

// Outbox of a box.
type Outbox struct {
	*door.Door
	wake  chan struct{}
	mu    sync.Mutex // over rows that are read and written again
	lines sync.Map   // *line by system
}

const (
	bucket   = "door_outbox"
	every    = 2 * time.Second
	together = 500
)

// state is in which list a matter stands.
type state byte

const (
	waiting state = 'w'
	refused state = 'r'
	settled state = 's' // sent, or given up by a person
	cursor  state = 'c' // how far the store's changes were looked through
	filed   state = 'f' // what the last workbook has
	ringing state = 'a' // the alarm over answers that wait
)

// row is a matter in one of the lists.
type row struct {
	Matter  envelope.RecordID `json:"-"`
	Digest  string            `json:"digest,omitempty"` // of what was said
	At      int64             `json:"at"`
	GivenUp bool              `json:"given_up,omitempty"`
	Why     []byte            `json:"why,omitempty"` // in the words of who refused it, sealed
}

// New stands on the layer below, and adds its work there.
func New(below *door.Door) *Outbox {
	b := &Outbox{Door: below, wake: below.Watch()}
	b.Routes = append(b.Routes, b.routes()...)
	b.Added.Jobs.Add(jobs.Job{Name: "outbox.send", Every: every, Wake: b.wake, Run: b.work})
	b.Added.Erasing = append(b.Added.Erasing, b.forget)
	b.Annotate = append(b.Annotate, b.annotate)
	b.Abilities = append(b.Abilities, matter.Ability{Due: b.ringWaiting, Copies: []matter.Copy{{Name: "outbox", Outside: b.sentTo}}})
	return b
}

func sends(s *door.System) bool { return s.Sends != "" && s.Approved }

func (b *Outbox) work(ctx context.Context) error {
	systems, err := b.Working(sends)
	for _, s := range systems {
		err = errors.Join(err, b.gather(ctx, s))
		b.deliver(ctx, s)
	}
	return err
}

func keyOf(s *door.System, in state, matter ...byte) []byte {
	return slices.Concat(s.ID[:], []byte{byte(in)}, matter)
}

func (b *Outbox) rows(s *door.System, in state, most int) ([]row, error) {
	kept, err := b.Local.Scan(bucket, keyOf(s, in), most)
	out := make([]row, len(kept))
	for i, k := range kept {
		err = errors.Join(err, json.Unmarshal(k.Value, &out[i]))
		copy(out[i].Matter[:], k.Key[len(s.ID)+1:])
	}
	return out, err
}

// move puts a matter into one list, and takes it off the others. What was settled is
// remembered while something newer waits.
func (b *Outbox) move(s *door.System, to state, r row) error {
	r.At = b.Now().UnixMilli()
	err := b.Keep(bucket, keyOf(s, to, r.Matter[:]...), r, time.Time{})
	for _, other := range []state{waiting, refused} {
		if err == nil && other != to {
			err = b.Local.Delete(bucket, keyOf(s, other, r.Matter[:]...))
		}
	}
	return err
}

// forget takes an erased matter off all lists.
func (b *Outbox) forget(id envelope.RecordID) error {
	all, err := b.Systems()
	for _, s := range all {
		err = errors.Join(err, b.Local.Delete(bucket, keyOf(s, waiting, id[:]...)), b.Local.Delete(bucket, keyOf(s, refused, id[:]...)))
	}
	return err
}

func (b *Outbox) sealKey() seal.Key { return seal.Derive(b.ID.BoxKey(), "outbox") }

// place is how far the changes of a store were looked through, and for what.
type place struct {
	For string
	N   uint64
}

// gather queues what has changed since the last time, for a second at most.
func (b *Outbox) gather(ctx context.Context, s *door.System) error {
	b.mu.Lock()
	defer b.mu.Unlock()
	generation, err := b.Store.Generation()
	var at place
	if _, failed := b.Kept(bucket, keyOf(s, cursor), &at); err != nil || failed != nil {
		return errors.Join(err, failed)
	}
	if now := fmt.Sprint(generation, s.Sends, s.Kinds, s.Source); at.For != now {
		at = place{For: now}
	}
	for began := time.Now(); ctx.Err() == nil; {
		if time.Since(began) > time.Second {
			ledger.Signal(b.wake)
			return nil
		}
		changes, err := b.Store.Changes(at.N, together)
		if err != nil || len(changes) == 0 {
			return err
		}
		for _, c := range changes {
			if err := b.queue(s, c.Record); err != nil {
				return err
			}
			at.N = c.N
		}
		if err := b.Keep(bucket, keyOf(s, cursor), at, time.Time{}); err != nil {
			return err
		}
	}
	return nil
}

// queue lets a matter wait that the system has not had as it is now, and those merged into it.
func (b *Outbox) queue(s *door.System, id envelope.RecordID) error {
	r, err := b.Find(id)
	if err != nil || r == nil || r.ChangedAt < s.Since {
		return err
	}
	for _, id := range append([]envelope.RecordID{id}, r.Children...) {
		it, err := b.itemOf(s, id)
		if err == nil && it != nil {
			err = b.queueItem(s, it)
		}
		if err != nil {
			return err
		}
	}
	return nil
}

func (b *Outbox) queueItem(s *door.System, it *item) error {
	once := s.Sends == door.SendsReported || s.Sends == door.SendsClosed
	for _, in := range []state{settled, refused, waiting} {
		var was row
		there, err := b.Kept(bucket, keyOf(s, in, it.matter[:]...), &was)
		textsFollow := withoutTexts(was.Digest) && !withoutTexts(it.digest)
		if err != nil || there && (was.Digest == it.digest || in == waiting || in == settled && once && !textsFollow) {
			return err
		}
	}
	return b.move(s, waiting, row{Matter: it.matter})
}

// next are items that wait, as they are now. What is not to go out any more is dropped.
func (b *Outbox) next(s *door.System, most int) (out []*item, err error) {
	b.mu.Lock()
	defer b.mu.Unlock()
	rows, err := b.rows(s, waiting, most)
	for _, r := range rows {
		it, failed := b.itemOf(s, r.Matter)
		if it != nil {
			out = append(out, it)
		} else if failed == nil {
			failed = b.Local.Delete(bucket, keyOf(s, waiting, r.Matter[:]...))
		}
		err = errors.Join(err, failed)
	}
	return out, err
}

// done notes what the system made of an item: it has it, or says why not. What changed
// while it was on its way waits again.
func (b *Outbox) done(s *door.System, matter envelope.RecordID, digest, why string) error {
	b.mu.Lock()
	defer b.mu.Unlock()
	to, r := settled, row{Matter: matter, Digest: digest}
	if why != "" {
		to, r.Why = refused, seal.Seal(b.sealKey(), []byte(door.Plain(why, 300)), matter[:])
	}
	if err := b.move(s, to, r); err != nil {
		return err
	}
	it, err := b.itemOf(s, matter)
	if err != nil || it == nil {
		return err
	}
	return b.queueItem(s, it)
}
