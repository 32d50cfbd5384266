package files

import (
	"context"
	"errors"
	"os"
	"path/filepath"
	"slices"
	"sync"
	"time"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/cluster/envelope/disk"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/diskspace"
	"github.com/fengqiao/fengqiao/node/internal/core/policy"
	"github.com/fengqiao/fengqiao/node/internal/lib/errs"
)

// Fetching has one transfer of each attachment at a time: they go on from the
// same bytes.
type Fetching struct {
	mu    sync.Mutex
	files map[envelope.Hash]chan struct{} // closed at the end
}

// begin is false while another one brings the file.
func (f *Fetching) begin(file envelope.Hash) bool { return f.enter(file) == nil }

// enter begins too, or gives what ends with the other one.
func (f *Fetching) enter(file envelope.Hash) <-chan struct{} {
	f.mu.Lock()
	defer f.mu.Unlock()
	if other := f.files[file]; other != nil {
		return other
	}
	f.files[file] = make(chan struct{})
	return nil
}

func (f *Fetching) end(file envelope.Hash) {
	f.mu.Lock()
	defer f.mu.Unlock()
	close(f.files[file])
	delete(f.files, file)
}

// borrowLimit is how long a reader waits for another box, less than a page
// does for an answer. What came meanwhile stays, and the next try goes on there.
const borrowLimit = 15 * time.Second

// borrow brings an attachment for somebody who reads it now. Where the disk has
// room it stays, else it goes when it is closed.
func (b *Files) borrow(p *policy.Policy, r *domain.Record, f domain.File) (*os.File, error) {
	ctx, cancel := context.WithTimeout(context.Background(), borrowLimit)
	defer cancel()
	why := b.notHere(p, r, f)
	carriage := b.carriage.Load()
	if carriage == nil || !errors.Is(why, errs.ErrArriving) || !b.Ledger.Storage.Space.Lends(Attachment(r, f).Size) {
		return nil, why
	}
	for other := b.fetching.enter(f.Hash); other != nil; other = b.fetching.enter(f.Hash) {
		select {
		case <-other:
		case <-ctx.Done():
			return nil, why
		case <-b.Ledger.Lifecycle.Closing:
			return nil, errs.ErrStopping
		}
	}
	defer b.fetching.end(f.Hash)
	if b.Has(f) {
		return os.Open(b.BlobPath(f.Hash))
	}
	path := b.ArrivingPath(f.Hash)
	if err := disk.MkdirAll(filepath.Dir(path)); err != nil {
		return nil, diskspace.AsFull(err)
	}
	known, err := b.CopiesOf(f.Hash)
	if err != nil {
		return nil, err
	}
	others := p.Others()
	slices.SortStableFunc(others, func(x, y envelope.Hash) int { return rank(known.On(x)) - rank(known.On(y)) })
	for _, box := range others {
		if err := (*carriage).Fetch(ctx, box, Attachment(r, f), path); err == nil {
			return b.lent(p, r, f)
		} else if ctx.Err() != nil {
			return nil, errs.ErrArriving // it takes longer
		}
	}
	return nil, why
}

func rank(first bool) int {
	if first {
		return 0
	}
	return 1
}

// lent opens what has come for a reader.
func (b *Files) lent(p *policy.Policy, r *domain.Record, f domain.File) (*os.File, error) {
	a := Attachment(r, f)
	if b.Ledger.Storage.Space.Spares(a.Size) && slices.Contains(b.ReplicaSet(p, r, f), b.Ledger.ID.Origin()) {
		if kept, err := b.shelve(a); !kept || err != nil {
			return nil, errors.Join(err, errs.ErrNoCopy)
		}
		b.Queue.Add(r.ID)
		if err := b.arrived(a); err != nil {
			b.Ledger.Log.Warn("the text of an attachment is not searched", "record", r.ID, "err", err)
		}
		return os.Open(b.BlobPath(f.Hash))
	}
	in, err := os.Open(b.ArrivingPath(f.Hash))
	return in, errors.Join(err, os.Remove(b.ArrivingPath(f.Hash)))
}
