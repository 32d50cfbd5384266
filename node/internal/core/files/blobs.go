package files

import (
	"context"
	"crypto/sha256"
	"encoding/hex"
	"errors"
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"time"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/cluster/envelope/disk"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/diskspace"
	"github.com/fengqiao/fengqiao/node/internal/core/ledger"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/core/store"
	"github.com/fengqiao/fengqiao/node/internal/lib/seal"
)

const (
	UnreadPrefix = "unread/"
)

// TextPath is where the text that was read from a scan is stored.
func (b *Files) TextPath(h envelope.Hash) string {
	name := hex.EncodeToString(h[:])
	return filepath.Join(b.Ledger.Opts.Dir, "texts", name[2:4], name)
}

func (b *Files) markUnread(id envelope.RecordID) error {
	b.Storing.Lock()
	defer b.Storing.Unlock()
	key := []byte(UnreadPrefix + id.String())
	if _, marked, err := b.Ledger.KV.Get(records.BucketBox, key); marked || err != nil {
		return err
	}
	defer ledger.Signal(b.Unread)
	return diskspace.AsFull(b.Ledger.KV.Put(records.BucketBox, key, []byte{1}, time.Time{}))
}

// blobs/ holds attachments under the hash of their sealed bytes, arriving/
// what has come of others so far. A damaged one is set aside under its name
// and damagedExt until a good copy is there: perhaps there is no other.
const DamagedExt = ".damaged"

// BlobPath is where an attachment is stored.
func (b *Files) BlobPath(h envelope.Hash) string { return blobPath(b.Ledger.Opts.Dir, h) }

func blobPath(dir string, h envelope.Hash) string {
	name := hex.EncodeToString(h[:])
	return filepath.Join(dir, "blobs", name[2:4], name)
}

// ArrivingPath is where an attachment is stored while it is being fetched from another box.
func (b *Files) ArrivingPath(h envelope.Hash) string {
	return filepath.Join(b.Ledger.Opts.Dir, "arriving", hex.EncodeToString(h[:]))
}

// Has looks whether an attachment lies here, whole by its length.
func (b *Files) Has(f domain.File) bool {
	info, err := os.Stat(b.BlobPath(f.Hash))
	return err == nil && info.Size() == seal.SealedSize(f.Size)
}

// shelve puts what has arrived among the attachments; false when its record
// was erased meanwhile.
func (b *Files) shelve(a envelope.Attachment) (bool, error) {
	b.Storing.Lock()
	defer b.Storing.Unlock()
	from, to := b.ArrivingPath(a.Hash), b.BlobPath(a.Hash)
	if r, err := b.Ledger.Record(a.Record); err != nil || r.Erased {
		return false, errors.Join(err, os.Remove(from))
	}
	if err := disk.MkdirAll(filepath.Dir(to)); err != nil {
		return false, err
	}
	if err := errors.Join(os.Rename(from, to), disk.SyncDir(filepath.Dir(to))); err != nil {
		return false, err
	}
	return true, Removed(to + DamagedExt)
}

// Removed removes a file that may not be there.
func Removed(path string) error {
	err := os.Remove(path)
	if errors.Is(err, fs.ErrNotExist) {
		return nil
	}
	return errors.Join(err, disk.SyncDir(filepath.Dir(path)))
}

// Discard removes an attachment, whatever there is of it.
func (b *Files) Discard(file envelope.Hash) error {
	b.Lone.forget(file)
	b.Storing.Lock()
	defer b.Storing.Unlock()
	path := b.BlobPath(file)
	return errors.Join(
		Removed(path),
		Removed(path+DamagedExt),
		Removed(b.ArrivingPath(file)),
		Removed(b.TextPath(file)),
		Removed(b.TextPath(file)+readingExt),
		Removed(b.TextPath(file)+partialExt),
		Removed(b.TextPath(file)+PageEdge.ending()),
		Removed(b.TextPath(file)+WallEdge.ending()),
		b.Ledger.KV.Delete(bucketCopies, file[:]),
	)
}

const (
	tourEvery = 24 * time.Hour
	// tourRate bounds what a tour reads, in bytes a second: 500 GB a day, and
	// nobody notices.
	tourRate = 6 << 20
	// SurplusAge and unnamedAge are how old a file must be before it can be
	// no longer needed.
	SurplusAge = 24 * time.Hour
	unnamedAge = 30 * dayMilli
)

// Scrub reads every attachment once a day: what is damaged is set aside and
// fetched again, and what this box need not keep any more is removed.
func (b *Files) Scrub(ctx context.Context) error {
	if !b.Ledger.InCounty() {
		return nil
	}
	if err := b.forsaken(); err != nil {
		return err
	}
	return EachBlob(b.Ledger.Opts.Dir, func(path string, file envelope.Hash) error {
		info, err := os.Stat(path)
		if errors.Is(err, fs.ErrNotExist) { // removed meanwhile
			return ctx.Err()
		}
		if err == nil {
			err = b.Repair(file)
		}
		if err == nil && time.Since(info.ModTime()) > SurplusAge {
			err = b.RemoveSpareCopy(ctx, file)
		}
		if err != nil {
			return err
		}
		return wait(ctx, time.Duration(info.Size())*time.Second/tourRate)
	})
}

// forsaken removes parts of attachments that did not go on coming.
func (b *Files) forsaken() error {
	parts, err := os.ReadDir(filepath.Dir(b.ArrivingPath(envelope.Hash{})))
	if errors.Is(err, fs.ErrNotExist) {
		return nil
	}
	for _, part := range parts {
		info, failed := part.Info()
		if failed == nil && time.Since(info.ModTime()) > 7*SurplusAge {
			failed = os.Remove(filepath.Join(b.Ledger.Opts.Dir, "arriving", part.Name()))
		}
		if !errors.Is(failed, fs.ErrNotExist) {
			err = errors.Join(err, failed)
		}
	}
	return err
}

// EachBlob visits the attachments in a data directory.
func EachBlob(dir string, visit func(path string, file envelope.Hash) error) error {
	err := filepath.WalkDir(filepath.Join(dir, "blobs"), func(path string, d fs.DirEntry, err error) error {
		if err != nil || d.IsDir() {
			return err
		}
		name, err := hex.DecodeString(d.Name())
		if err != nil || len(name) != len(envelope.Hash{}) {
			return nil
		}
		return visit(path, envelope.Hash(name))
	})
	if errors.Is(err, fs.ErrNotExist) {
		return nil
	}
	return err
}

// ProveBlob compares a file with the hash in its name.
func ProveBlob(path string, want envelope.Hash) (bool, error) {
	f, err := os.Open(path)
	if err != nil {
		return false, err
	}
	defer f.Close() // it was only read
	h := sha256.New()
	if _, err := io.Copy(h, f); err != nil {
		return false, err
	}
	return envelope.Hash(h.Sum([]byte{envelope.SHA256})) == want, nil
}

// Repair sets a damaged attachment aside and has it fetched from another box.
// A lone box leaves it where it is: part of it may still be read.
func (b *Files) Repair(file envelope.Hash) error {
	path := b.BlobPath(file)
	whole, err := ProveBlob(path, file)
	if err != nil || whole || !b.Ledger.InCounty() {
		return err
	}
	b.Ledger.Log.Error("an attachment is damaged; another box is asked for it", "file", hex.EncodeToString(file[:]))
	b.Storing.Lock()
	err = errors.Join(os.Rename(path, path+DamagedExt), disk.SyncDir(filepath.Dir(path)))
	b.Storing.Unlock()
	ids, named := b.RecordsWith(file)
	for _, id := range ids {
		b.Queue.Add(id)
	}
	return errors.Join(err, named)
}

// RemoveSpareCopy removes a copy that no record names any more, and one that others
// keep now: they are asked at this moment.
func (b *Files) RemoveSpareCopy(ctx context.Context, file envelope.Hash) error {
	ids, err := b.RecordsWith(file)
	if err != nil {
		return err
	}
	if len(ids) == 0 {
		return b.tidyUnnamed(file)
	}
	for _, id := range ids {
		r, f, err := b.Find(id, file)
		if err != nil {
			return err
		}
		if !b.surplus(ctx, r, f) {
			return nil
		}
	}
	return b.Discard(file)
}

// surplus: at least two boxes of the replica set have the attachment, and this one is none.
func (b *Files) surplus(ctx context.Context, r *domain.Record, f domain.File) bool {
	p := b.Ledger.Policy.Load()
	replicas := b.ReplicaSet(p, r, f)
	if slices.Contains(replicas, p.Box.Origin) || !p.Members.Active(p.Box.Origin) || len(replicas) < 2 {
		return false
	}
	for _, box := range replicas {
		has, err := b.hasThere(ctx, box, []envelope.Attachment{Attachment(r, f)})
		if err != nil || !has[0] {
			return false
		}
	}
	return true
}

// tidyUnnamed removes what a crash left between file and operation. A store
// that is made again learns the names of old files late, so it takes a month
// without one.
func (b *Files) tidyUnnamed(file envelope.Hash) error {
	if said, err := b.saidAside(file); said || err != nil {
		return err
	}
	c, err := b.CopiesOf(file)
	if err != nil {
		return err
	}
	now, _ := b.Ledger.Clock.Now()
	switch {
	case c.Unnamed == 0:
		c.Unnamed = now
		return b.keepCopies(file, c)
	case now-c.Unnamed < unnamedAge:
		return nil
	}
	return b.Discard(file)
}

// saidAside reports whether an operation that the county did not apply names
// the file: a person has still to decide on it.
func (b *Files) saidAside(file envelope.Hash) (said bool, err error) {
	name := hex.EncodeToString(file[:])
	err = b.Ledger.Store.Shadows(func(_ envelope.RecordID, s *store.Shadow) error {
		for _, r := range s.Refused {
			op, err := envelope.Decode(r.Bytes)
			if err != nil {
				return err
			}
			said = said || op.Open[domain.InFile] == name
		}
		return nil
	})
	return said, err
}
