package localdb

import (
	"errors"
	"io/fs"
	"maps"
	"os"
	"path/filepath"
	"slices"

	"github.com/fengqiao/fengqiao/node/internal/core/store"
	"github.com/fengqiao/fengqiao/node/internal/lib/seal"
)

// Export fills an empty directory with what a backup takes: a local.db that has only the kept rows, and the folders that
// they point to. A restore has only to unpack them, so every release can do it. Both directories must be on one file system.
func Export(db DB, boxKey seal.Key, dataDir, to string) error {
	kept := slices.DeleteFunc(slices.Sorted(maps.Keys(declared)), func(name string) bool { return declared[name] == nil })
	derive := func(purpose string) seal.Key { return seal.Derive(boxKey, purpose) }
	// Files are linked before and after, so that a row has them even if it is added or removed in between.
	if err := linkFolders(dataDir, to); err != nil {
		return err
	}
	err := db.file.CopyTo(filepath.Join(to, "local.db"), kept, func(bucket string, row store.LocalRow) ([]byte, bool) {
		return declared[bucket](row, derive)
	})
	if err != nil {
		return err
	}
	return linkFolders(dataDir, to)
}

// linkFolders gives each file a second name, which takes no room and outlasts the removal of the first.
func linkFolders(from, to string) error {
	for _, folder := range folders {
		entries, err := os.ReadDir(filepath.Join(from, folder))
		if errors.Is(err, fs.ErrNotExist) {
			continue
		}
		if err := errors.Join(err, os.MkdirAll(filepath.Join(to, folder), 0o700)); err != nil {
			return err
		}
		for _, e := range entries {
			if !e.Type().IsRegular() || filepath.Ext(e.Name()) == ".tmp" {
				continue
			}
			err := os.Link(filepath.Join(from, folder, e.Name()), filepath.Join(to, folder, e.Name()))
			if err != nil && !errors.Is(err, fs.ErrExist) && !errors.Is(err, fs.ErrNotExist) {
				return err
			}
		}
	}
	return nil
}
