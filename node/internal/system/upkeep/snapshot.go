package upkeep

import (
	"bytes"
	"crypto/rand"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"math"
	"os"
	"path/filepath"
	"slices"
	"sync"

	"github.com/fengqiao/fengqiao/node/internal/core/files"
	"github.com/fengqiao/fengqiao/node/internal/core/localdb"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
)

// Part is a file of a snapshot.
type Part struct {
	Name string // slash-separated, below the data directory
	Size int64
	Open func() (io.ReadCloser, error)
}

// Snapshot is everything of the box that cannot be made again, as it stood
// at one moment: identity, its part in a county, journal and history up to the
// newest answered group, audit, attachments, and the kept buckets of local.db. Store and index are derived from
// it. The box works on meanwhile, only erasing waits; release frees the files.
func (b *Upkeep) Snapshot() (parts []Part, release func() error, err error) {
	b.Ledger.Storage.Archives.RLock() // nothing is erased until the snapshot is written
	done := sync.OnceFunc(b.Ledger.Storage.Archives.RUnlock)
	exported := filepath.Join(b.Files.TempDir(), "backup-"+rand.Text()) // A start empties the spool.
	var open []*os.File
	release = func() error {
		defer done()
		failures := []error{os.RemoveAll(exported)}
		for _, f := range open {
			failures = append(failures, f.Close())
		}
		return errors.Join(failures...)
	}
	defer func() {
		if err != nil {
			err = errors.Join(err, release())
		}
	}()
	// The buckets come before the journal, so that a row which moves there meanwhile is in at least one of them.
	parts, err = b.keptParts(exported)
	b.keptMissing.Store(err != nil)
	if err != nil { // On a full or damaged disk the records need their backup most.
		b.Ledger.Log.Error("this backup has the records but not the kept buckets of local.db", "err", err)
		parts, err = nil, os.RemoveAll(exported)
	}
	if err != nil {
		return nil, release, err
	}
	b.Ledger.Storage.Segments.Lock() // segments stay where they are until they are open
	defer b.Ledger.Storage.Segments.Unlock()
	segment, end := b.Ledger.Storage.Journal.End()
	for _, dir := range []string{"identity", "county", "history", "journal", "audit", "blobs", records.WallDir, records.LevelFile} {
		err := filepath.WalkDir(filepath.Join(b.Ledger.Opts.Dir, dir), func(path string, d fs.DirEntry, err error) error {
			if errors.Is(err, fs.ErrNotExist) {
				return nil
			}
			if err == nil && dir == "county" && slices.Contains(promises, d.Name()) {
				if d.IsDir() {
					return fs.SkipDir
				}
				return nil
			}
			if err != nil || d.IsDir() || filepath.Ext(path) == ".tmp" || filepath.Ext(path) == files.DamagedExt {
				return err
			}
			p, f, err := b.part(dir, path)
			if path == segment {
				p.Size = end
			}
			parts = append(parts, p)
			if f != nil {
				open = append(open, f)
			}
			return err
		})
		if err != nil {
			return nil, release, err
		}
	}
	return parts, release, nil
}

// keptParts exports the kept buckets and their files to a new directory, and describes what it then holds.
func (b *Upkeep) keptParts(dir string) (parts []Part, err error) {
	if err := os.MkdirAll(dir, 0o700); err != nil {
		return nil, err
	}
	if err := localdb.Export(b.Ledger.KV, b.Ledger.ID.BoxKey(), b.Ledger.Opts.Dir, dir); err != nil {
		return nil, fmt.Errorf("copying the kept buckets of local.db: %w", err)
	}
	exported := os.DirFS(dir)
	err = fs.WalkDir(exported, ".", func(name string, d fs.DirEntry, err error) error {
		if err != nil || d.IsDir() {
			return err
		}
		info, err := d.Info()
		if err == nil {
			parts = append(parts, Part{Name: name, Size: info.Size(), Open: func() (io.ReadCloser, error) { return exported.Open(name) }})
		}
		return err
	})
	return parts, err
}

// promises are files of the engine that orders the county. What it has voted
// must never go back in time, so a restored box takes part under a new name.
var promises = []string{"raft.promises", "raft.log", "snapshot"}

// part describes a file. Attachments never change and are many, so they are
// opened when they are read.
func (b *Upkeep) part(dir, path string) (Part, *os.File, error) {
	name, err := filepath.Rel(b.Ledger.Opts.Dir, path)
	if err != nil {
		return Part{}, nil, err
	}
	p := Part{Name: filepath.ToSlash(name)}
	if dir == "identity" || dir == "county" { // they are replaced as a whole
		body, err := b.Ledger.ID.ReadFile(path)
		p.Size = int64(len(body))
		p.Open = func() (io.ReadCloser, error) { return io.NopCloser(bytes.NewReader(body)), nil }
		return p, nil, err
	}
	f, err := os.Open(path)
	if err != nil {
		return p, nil, err
	}
	info, err := f.Stat()
	if err != nil {
		return p, nil, errors.Join(err, f.Close())
	}
	p.Size = info.Size()
	if dir == "blobs" {
		p.Open = func() (io.ReadCloser, error) { return os.Open(path) }
		return p, nil, f.Close()
	}
	p.Open = func() (io.ReadCloser, error) { return io.NopCloser(io.NewSectionReader(f, 0, math.MaxInt64)), nil }
	return p, f, nil
}

// Recipient is the public half of the emergency sheet's key, "" for a box
// without one.
func (b *Upkeep) Recipient() string { return b.Ledger.ID.Recipient() }
