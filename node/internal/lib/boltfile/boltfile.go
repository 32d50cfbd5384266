// Package boltfile opens a bbolt file so that a failed sync cannot damage it.
//
// When the sync of a meta page fails, the system's cache has the new state and the disk has the one before it. bbolt goes
// on from the new state and reuses the pages of the old one, so the next power cut may leave neither. A File therefore
// takes no write after a failed commit. The cache outlives the process, so the first write after Open begins by writing
// both meta pages again.
package boltfile

import (
	"errors"
	"fmt"
	"io/fs"
	"os"
	"sync"
	"syscall"

	"go.etcd.io/bbolt"
)

// File is a bbolt database. All its commits must go through Update.
type File struct {
	*bbolt.DB

	pageSize int
	mu       sync.Mutex
	synced   bool  // The disk is known to have the meta pages that the cache shows.
	failure  error // This is why the file takes no more writes.
	notify   func(error)
}

// Open opens or creates the file, readable by its owner alone.
func Open(path string, o *bbolt.Options) (*File, error) {
	db, err := bbolt.Open(path, 0o600, o)
	if err != nil {
		return nil, err
	}
	return &File{DB: db, pageSize: db.Info().PageSize}, nil
}

// OnFailure sets the function that is called once, in a goroutine of its own, when the file stops taking writes.
func (f *File) OnFailure(notify func(error)) {
	f.mu.Lock()
	defer f.mu.Unlock()
	f.notify = notify
}

// Update runs a write transaction. An error of change, or a write that finds no room, leaves the file as it was.
// After any other failure of the commit, Update refuses until the file is opened again.
func (f *File) Update(change func(*bbolt.Tx) error) error {
	f.mu.Lock()
	defer f.mu.Unlock()
	if f.failure != nil {
		return f.failure
	}
	committing := false
	err := f.DB.Update(func(tx *bbolt.Tx) error {
		if err := change(tx); err != nil {
			return err
		}
		committing = true
		return f.syncMetaPages()
	})
	if err == nil || !committing || NoRoom(err) {
		return err
	}
	f.failure = fmt.Errorf("a commit to %s failed: %w", f.Path(), err)
	if f.notify != nil {
		go f.notify(f.failure)
	}
	return f.failure
}

// syncMetaPages writes the two meta pages as they are, once. A sync alone would not do, because the system regards
// a page as written after its sync has failed.
func (f *File) syncMetaPages() (err error) {
	if f.synced {
		return nil
	}
	file, err := os.OpenFile(f.Path(), os.O_RDWR, 0)
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, file.Close()) }()
	pages := make([]byte, 2*f.pageSize)
	if _, err := file.ReadAt(pages, 0); err != nil {
		return err
	}
	if _, err := file.WriteAt(pages, 0); err != nil {
		return err
	}
	err = file.Sync()
	f.synced = err == nil
	return err
}

// NoRoom reports whether a write found the disk full. A sync that fails for want of room does not count, because what it
// left on the disk is unknown.
func NoRoom(err error) bool {
	var failed *fs.PathError
	return errors.As(err, &failed) && failed.Op != "sync" && errors.Is(err, syscall.ENOSPC)
}
