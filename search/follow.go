package search

import (
	"context"
	"encoding/json"
	"errors"
	"log/slog"
	"os"
	"time"

	"github.com/blevesearch/bleve/v2/index/scorch/mergeplan"
)

// Source gives documents in the order of changes.
type Source interface {
	// Generation names the store; another one is indexed from the start.
	Generation() (string, error)
	Head() (uint64, error)
	// Total is about how many changes lie before the head.
	Total() (int64, error)
	// Changes lists documents changed after n and the number of the last:
	// at most limit of them, fewer once they are more than size bytes.
	Changes(ctx context.Context, after uint64, limit, size int) ([]Document, uint64, error)
	// Quiet waits a while for people who keep the store busy.
	Quiet(ctx context.Context)
}

const (
	liveBatch  = 250
	largeBatch = 1000
	batchBytes = 2 << 20
	pollEvery  = 500 * time.Millisecond
	scrubEvery = 24 * time.Hour
	// restShare of the time that a large batch took is left to people.
	restShare = 4
)

// Follow indexes changes until ctx ends. It looks twice a second, and when
// somebody waits: many small batches would cost more in merging than the
// records themselves.
func (x *Index) Follow(ctx context.Context, src Source, log *slog.Logger) {
	tick := time.NewTicker(pollEvery)
	defer tick.Stop()
	var scrubbed time.Time
	for ctx.Err() == nil {
		err := x.CatchUp(ctx, src)
		if err == nil && (x.suspect.Swap(false) || time.Since(scrubbed) > scrubEvery) {
			scrubbed = time.Now()
			err = x.scrub(ctx)
		}
		if err != nil && ctx.Err() == nil {
			if x.news(err) {
				log.Warn("search index", "err", err)
			}
			err = x.recover(err)
		}
		x.note(err)
		select {
		case <-ctx.Done():
		case <-tick.C:
		case <-x.awaited:
		}
	}
}

// recover makes a new index where the error says that this one is damaged.
// Meanwhile it answers as well as it can: hits are judged on their records.
func (x *Index) recover(err error) error {
	if !errors.Is(err, errDamaged) {
		return err
	}
	x.rebuild.Store(true)
	return nil
}

// news reports whether the last try did not fail in the same way: a disk may
// be full for days.
func (x *Index) news(err error) bool {
	x.mu.RLock()
	defer x.mu.RUnlock()
	return x.err != err.Error()
}

func (x *Index) note(err error) {
	x.mu.Lock()
	defer x.mu.Unlock()
	x.err = ""
	if err != nil {
		x.err = err.Error()
	}
}

// CatchUp indexes everything up to the head of the source. Nothing else may follow the source meanwhile.
func (x *Index) CatchUp(ctx context.Context, src Source) error {
	if x.damaged.Load() {
		if err := x.reset(); err != nil {
			return err
		}
	}
	if x.rebuild.Swap(false) {
		if err := x.renew(); err != nil {
			return err
		}
	}
	generation, err := src.Generation()
	if err != nil {
		return err
	}
	if x.place.Generation != generation && x.place.N > 0 {
		if err := x.reset(); err != nil {
			return err
		}
	}
	for {
		more, err := x.step(ctx, src, generation)
		if err == nil && !more && x.next != nil {
			more, err = x.stepNext(ctx, src, generation)
		}
		if err != nil || !more {
			return errors.Join(err, x.purgeErased(ctx))
		}
		if ctx.Err() != nil || x.damaged.Load() || x.rebuild.Load() {
			return ctx.Err()
		}
	}
}

// Refill builds the index again from the start and returns when it is
// whole. Nothing else may follow the source meanwhile.
func (x *Index) Refill(ctx context.Context, src Source, progress func(percent int)) error {
	if err := x.reset(); err != nil {
		return err
	}
	x.alone = true
	defer func() { x.alone = false }()
	generation, err := src.Generation()
	if err != nil {
		return err
	}
	for more := true; more && ctx.Err() == nil; progress(x.Status().Percent) {
		if more, err = x.step(ctx, src, generation); err != nil {
			return err
		}
	}
	return ctx.Err()
}

// step indexes one batch and reports whether there was more when it began.
func (x *Index) step(ctx context.Context, src Source, generation string) (more bool, err error) {
	head, err := src.Head()
	if err != nil {
		return false, err
	}
	total, err := src.Total()
	if err != nil {
		return false, err
	}
	at := x.place
	at.Generation = generation
	if at.N >= head {
		if at.Whole && x.place.Generation == generation {
			return false, nil
		}
		at.Whole = true
		return false, x.write(nil, at, total)
	}
	limit, size, behind := liveBatch, batchBytes, head-at.N > 4*liveBatch
	switch {
	case behind && x.alone: // half as many segments to merge, and memory that nobody else needs
		limit, size = 2*largeBatch, 2*batchBytes
	case behind:
		limit = largeBatch
		src.Quiet(ctx) // what people write now is found at once, the archive later
	}
	start := time.Now()
	docs, last, err := src.Changes(ctx, at.N, limit, size)
	if err != nil {
		return false, err
	}
	if last == at.N { // what stood up to the head moved beyond it meanwhile
		last = head
	}
	at.N, at.Done = last, at.Done+int64(len(docs))
	at.Whole = at.Whole || last >= head
	if err := x.write(docs, at, total); err != nil {
		return false, err
	}
	if behind && !x.alone {
		rest(ctx, time.Since(start)/restShare)
	}
	return at.N < head, nil // what came meanwhile makes a batch of its own
}

func rest(ctx context.Context, d time.Duration) {
	select {
	case <-ctx.Done():
	case <-time.After(d):
	}
}

// write indexes documents and the place that they reach in one batch; it
// returns when both are on disk.
func (x *Index) write(docs []Document, at place, total int64) error {
	b := x.index.NewBatch()
	for i := range docs {
		d := &docs[i]
		at.Purge = at.Purge || d.Erased
		if d.Gone || d.Erased {
			b.Delete(d.ID)
			continue
		}
		if err := b.IndexAdvanced(indexed(d)); err != nil {
			return err
		}
	}
	raw, err := json.Marshal(at)
	if err != nil {
		return err
	}
	b.SetInternal([]byte(placeKey), raw)
	if err := guarded(func() error { return x.index.Batch(b) }); err != nil {
		return err
	}
	x.mu.Lock()
	defer x.mu.Unlock()
	x.place, x.total = at, total
	close(x.moved)
	x.moved = make(chan struct{})
	return nil
}

func (x *Index) nextDir() string { return x.dir + ".next" }

// renew begins an index beside this one.
func (x *Index) renew() error {
	next := newIndex(x.nextDir())
	if x.next != nil || !x.place.Whole || guarded(next.begin) != nil {
		return x.reset() // there is no room for two, or nothing to keep
	}
	x.mu.Lock()
	defer x.mu.Unlock()
	x.next = next
	return nil
}

// stepNext fills the new index by one batch, and puts it in the place of
// this one when it is whole.
func (x *Index) stepNext(ctx context.Context, src Source, generation string) (more bool, err error) {
	if more, err := x.next.step(ctx, src, generation); err != nil {
		return false, errors.Join(err, x.reset())
	} else if more {
		return true, nil
	}
	x.mu.Lock()
	defer x.mu.Unlock()
	next := x.next
	x.next = nil
	if err := next.Close(); err != nil {
		return false, err
	}
	if err := errors.Join(guarded(x.index.Close), os.RemoveAll(x.dir), os.Rename(next.dir, x.dir)); err != nil {
		x.damaged.Store(true)
		return false, err
	}
	index, err := openGuarded(x.dir)
	if err != nil {
		x.damaged.Store(true)
		return false, err
	}
	return true, x.use(index)
}

// reset begins a new index; Follow fills it again.
func (x *Index) reset() error {
	x.mu.Lock()
	defer x.mu.Unlock()
	if x.next != nil {
		if err := errors.Join(guarded(x.next.Close), os.RemoveAll(x.nextDir())); err != nil {
			return err
		}
		x.next = nil
	}
	closed := guarded(x.index.Close)
	if err := x.begin(); err != nil {
		x.damaged.Store(true) // nothing is open: try again
		return errors.Join(err, closed)
	}
	return nil // what a damaged index says when it is closed does not matter
}

// markerID is a document of no content, see purgeErased.
const markerID = "\x00"

// purgeErased rewrites all segments, so that the terms of erased records
// leave the disk: deleting only hides them. Erasing is rare.
//
// A segment alone is never rewritten. So a marker is written as a second
// one: when all are one again, that one is younger than the erasing. Until
// then the duty stays and Follow comes back to it.
func (x *Index) purgeErased(ctx context.Context) error {
	if !x.place.Purge {
		return nil
	}
	all := mergeplan.SingleSegmentMergePlanOptions
	all.SegmentsPerMergeTask = 1 << 16
	s := x.scorch
	err := guarded(func() error {
		return errors.Join(x.index.Index(markerID, map[string]any{}), s.ForceMerge(ctx, &all))
	})
	if err != nil || s.StatsMap()["num_root_filesegments"] != uint64(1) || s.StatsMap()["num_root_memorysegments"] != uint64(0) {
		return err
	}
	if err := guarded(func() error { return x.index.Delete(markerID) }); err != nil {
		return err
	}
	at := x.place
	at.Purge = false
	return x.write(nil, at, x.total)
}

// WaitFor waits until the index has the change n, and reports whether it
// has. It does not wait while the index is rebuilt.
func (x *Index) WaitFor(ctx context.Context, n uint64) bool {
	for {
		x.mu.RLock()
		at, moved := x.place, x.moved
		x.mu.RUnlock()
		if at.N >= n {
			return true
		}
		if !at.Whole {
			return false
		}
		select {
		case x.awaited <- struct{}{}:
		default: // Follow knows already
		}
		select {
		case <-moved:
		case <-ctx.Done():
			return false
		}
	}
}
