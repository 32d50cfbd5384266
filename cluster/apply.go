package cluster

import (
	"bytes"
	"context"
	"crypto/sha256"
	"errors"
	"fmt"
	"sync"
	"time"

	"github.com/fengqiao/fengqiao/cluster/engine"
	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/cluster/history"
	"github.com/fengqiao/fengqiao/cluster/internal/order"
)

// ErrDiverged means that this box came to another base than the leader. It
// stops applying, works on locally, and is mended from the county.
var ErrDiverged = errors.New("cluster: this box came to another state than the county")

// Entry is one entry of the engine's log.
type Entry struct {
	Index, Term uint64
	Command     []byte // nil for a change of the engine's configuration
	// Configuration is the engine's own, opaque, when this entry changes it.
	Configuration []byte
}

// Applier carries entries of the county's log into the history and into the
// state machine. Whoever proposed them is answered as soon as the order has
// judged them: the log is durable at most voters. History and store get them a
// moment later, many at once, so that a lively county leaves the disk to the
// box's own people; after a crash the log gives them again.
type Applier struct {
	machine StateMachine
	order   *order.Machine
	history *history.History
	cluster [16]byte

	turn    sync.Mutex    // the log and what is made up from a history go one at a time
	judged  *run          // not kept yet; nil for nothing
	waiting chan struct{} // something is judged
	hurried chan struct{} // somebody waits for it

	mu      sync.Mutex
	place   envelope.Place
	behind  history.Position // as the state machine has it
	pace    pace
	marks   []mark // digests at the newest checkpoints
	stopped error  // why nothing is applied any more
	moved   chan struct{}
}

// mark is what the base hashed to when a checkpoint was applied.
type mark struct {
	index  uint64
	digest [sha256.Size]byte
}

const marksKept = 16

func newApplier(o Options, order *order.Machine, h *history.History, place envelope.Place, at history.Position) *Applier {
	return &Applier{machine: o.Machine, order: order, history: h, cluster: o.Cluster, place: place, behind: at,
		moved: make(chan struct{}), waiting: make(chan struct{}, 1), hurried: make(chan struct{}, 1)}
}

// Place is how far was applied, and Err why no further.
func (a *Applier) Place() envelope.Place {
	a.mu.Lock()
	defer a.mu.Unlock()
	return a.place
}

// Err is nil while entries are applied, envelope.ErrNewer when the box needs
// a later release, ErrDiverged when it came to another state.
func (a *Applier) Err() error {
	a.mu.Lock()
	defer a.mu.Unlock()
	return a.stopped
}

// Wait returns when the entry at index was applied.
func (a *Applier) Wait(ctx context.Context, index uint64) error {
	for {
		a.mu.Lock()
		reached, stopped, moved := a.place.Index.N >= index, a.stopped, a.moved
		a.mu.Unlock()
		if reached || stopped != nil {
			return stopped
		}
		signal(a.hurried)
		select {
		case <-moved:
		case <-ctx.Done():
			return ctx.Err()
		}
	}
}

// Apply takes entries that the engine has committed, in their order, and
// gives an order.Answer for each. An error ends applying for good.
func (a *Applier) Apply(ctx context.Context, entries []Entry) ([]any, error) {
	a.turn.Lock()
	defer a.turn.Unlock()
	if err := a.Err(); err != nil {
		return nil, err
	}
	if a.judged == nil {
		a.judged = a.run()
	}
	run := a.judged
	answers := make([]any, 0, len(entries))
	for i := range entries {
		e := &entries[i]
		if e.Index <= run.place.Index.N { // it is in the store already
			answers = append(answers, order.Answer{})
			continue
		}
		answer, err := run.step(ctx, e)
		if err != nil {
			return answers, a.stop(errors.Join(run.flush(ctx), err))
		}
		answers = append(answers, answer)
		if run.entries++; run.size < flushBytes && run.entries < flushEntries {
			continue
		}
		err = run.flush(ctx)
		for errors.Is(err, envelope.ErrFull) && ctx.Err() == nil {
			time.Sleep(fullRetry)
			err = run.flush(ctx)
		}
		if err != nil {
			return answers, a.stop(err)
		}
	}
	signal(a.waiting)
	return answers, nil
}

const (
	// keepRest is how long entries gather before history and store get them,
	// while nobody waits for that.
	keepRest = 250 * time.Millisecond
	// fullRetry is how often a history that found no room is asked again.
	fullRetry = time.Second
)

// keep brings what was judged into history and store until ctx ends, or that
// fails. On a full disk it waits for room.
func (a *Applier) keep(ctx context.Context) error {
	for {
		select {
		case <-a.waiting:
		case <-ctx.Done():
			return nil
		}
		rest := keepRest
		if err := a.settle(context.Background()); errors.Is(err, envelope.ErrFull) {
			rest = fullRetry
			signal(a.waiting)
		} else if err != nil {
			return err
		}
		select {
		case <-time.After(rest):
		case <-a.hurried:
		case <-ctx.Done():
		}
	}
}

// settle keeps all that was judged.
func (a *Applier) settle(ctx context.Context) error {
	a.turn.Lock()
	defer a.turn.Unlock()
	return a.rest(ctx)
}

// rest is settle for whoever has the turn.
func (a *Applier) rest(ctx context.Context) error {
	if a.judged == nil || a.Err() != nil {
		return nil
	}
	err := a.judged.flush(ctx)
	if errors.Is(err, envelope.ErrFull) {
		return err // all of it still waits
	}
	a.judged = nil
	if err != nil {
		return a.stop(err)
	}
	return nil
}

func signal(c chan struct{}) {
	select {
	case c <- struct{}{}:
	default:
	}
}

func (a *Applier) stop(err error) error {
	a.mu.Lock()
	defer a.mu.Unlock()
	a.stopped = err
	close(a.moved)
	a.moved = make(chan struct{})
	return err
}

// How much is applied at once: few syncs, and commits so short that a person's write hardly waits behind one.
const (
	flushBytes   = 1 << 20
	flushEntries = engine.MaxUnkept / 2
)

// run is a stretch of the order: batches that wait for history and store.
type run struct {
	a       *Applier
	place   envelope.Place
	batches []envelope.Batch
	records []history.Record   // one for each batch
	behind  []history.Position // of each, when the history has them already
	size    int
	entries int
}

func (a *Applier) run() *run { return &run{a: a, place: a.Place()} }

func (r *run) step(ctx context.Context, e *Entry) (order.Answer, error) {
	before := r.place
	r.place.Index.N, r.place.Term = e.Index, e.Term
	if e.Command == nil {
		r.configure(e.Configuration)
		return order.Answer{}, nil
	}
	out, err := r.a.order.Step(e.Index, e.Command, r.a.machine)
	if err != nil {
		r.place = before // it was not applied
		return order.Answer{}, err
	}
	if out.Checkpoint != nil {
		return out.Answer, r.checkpoint(ctx, e.Index, out.Checkpoint)
	}
	if out.Command != nil || len(out.KeyFrames) > 0 {
		record := recordOf(out.Command)
		record.KeyFrames = out.KeyFrames
		r.take(out, record)
	}
	return out.Answer, nil
}

// configure notes how the engine's members change.
func (r *run) configure(configuration []byte) {
	r.place.Configuration, r.place.ConfigurationIndex = configuration, r.place.Index.N
	r.add(envelope.Batch{}, history.Record{Kind: history.Configuration, Items: [][]byte{configuration}})
}

// take adds what an entry changes.
func (r *run) take(out order.Outcome, record history.Record) {
	if c, ok := countyOf(out); ok {
		r.place.Index.Cluster, r.place.Index.Generation = c.Cluster, c.Generation
	}
	r.add(envelope.Batch{Entries: out.Entries, KeyFrames: out.KeyFrames, Rows: out.Rows}, record)
}

// countyOf gives the county that a founding or a recovery begins.
func countyOf(out order.Outcome) (envelope.Index, bool) {
	for _, e := range out.Entries {
		if e.Control != nil && (e.Control.Kind == envelope.ControlFound || e.Control.Kind == envelope.ControlRecover) {
			return e.Index, true
		}
	}
	return envelope.Index{}, false
}

func (r *run) add(b envelope.Batch, record history.Record) {
	b.Place = r.place
	record.Index, record.Term = r.place.Index, r.place.Term
	record.Index.Cluster = r.a.cluster // also of what stands before the founding
	r.batches, r.records = append(r.batches, b), append(r.records, record)
	for _, item := range record.Items {
		r.size += len(item)
	}
}

// flush has history and state machine do what was gathered, in this order:
// what the store lacks after a crash, it gets from the history.
func (r *run) flush(ctx context.Context) error {
	_, at := r.a.both()
	if len(r.batches) > 0 {
		var err error
		if at, err = r.keep(ctx); err != nil {
			return err
		}
	}
	r.entries = 0
	r.a.reached(r.place, at)
	return nil
}

func (r *run) keep(ctx context.Context) (at history.Position, err error) {
	behind := r.behind
	if behind == nil {
		if behind, err = r.a.history.Append(r.records); err != nil {
			return at, err
		}
	}
	for i := range behind {
		row, err := behind[i].Row()
		if err != nil {
			return at, err
		}
		r.batches[i].Rows = append(r.batches[i].Rows, row)
	}
	if _, err := r.a.machine.Apply(ctx, r.batches); err != nil {
		return at, err
	}
	r.batches, r.records, r.behind, r.size = nil, nil, nil, 0
	return behind[len(behind)-1], r.a.order.Applied()
}

func (a *Applier) reached(place envelope.Place, at history.Position) {
	a.mu.Lock()
	defer a.mu.Unlock()
	a.place, a.behind = place, at
	a.pace.note(time.Now(), place.Index.N)
	close(a.moved)
	a.moved = make(chan struct{})
}

// both gives the place and the history's position that belongs to it.
func (a *Applier) both() (envelope.Place, history.Position) {
	a.mu.Lock()
	defer a.mu.Unlock()
	return a.place, a.behind
}

// checkpoint compares the base at an earlier checkpoint with the leader's,
// and notes what it is at this one. A checkpoint stands between batches, so
// that every box hashes the same state.
func (r *run) checkpoint(ctx context.Context, index uint64, c *envelope.Checkpoint) error {
	if err := r.flush(ctx); err != nil {
		return err
	}
	for _, m := range r.a.marks {
		if m.index == c.Index && !bytes.Equal(m.digest[:], c.Digest) {
			return fmt.Errorf("%w: at %d", ErrDiverged, c.Index)
		}
	}
	_, digest, err := r.a.machine.Digest()
	if err != nil {
		return err
	}
	r.a.mu.Lock()
	defer r.a.mu.Unlock()
	r.a.marks = append(r.a.marks, mark{index: index, digest: sha256.Sum256(digest)})
	r.a.marks = r.a.marks[max(0, len(r.a.marks)-marksKept):]
	return nil
}

// newestMark is what the next checkpoint of a leader tells.
func (a *Applier) newestMark() envelope.Checkpoint {
	a.mu.Lock()
	defer a.mu.Unlock()
	if len(a.marks) == 0 {
		return envelope.Checkpoint{Digest: make([]byte, sha256.Size)}
	}
	m := a.marks[len(a.marks)-1]
	return envelope.Checkpoint{Index: m.index, Digest: m.digest[:]}
}
