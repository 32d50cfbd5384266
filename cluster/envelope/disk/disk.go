// Package disk makes names durable: a file that is synced can still lose
// its name, or the name of a folder above it, in a power cut.
// It also holds the partial files of resumable transfers.
//
// It is exported for the other folders of this module, and promises nothing to other programs.
package disk

import (
	"errors"
	"io/fs"
	"os"
	"path/filepath"
)

// SyncDir makes what was created, renamed and removed in dir durable.
func SyncDir(dir string) error {
	d, err := os.Open(dir)
	if err != nil {
		return err
	}
	return errors.Join(d.Sync(), d.Close())
}

// MkdirAll makes dir and what is missing above it, readable by the owner
// alone, and syncs the folders that got a new name.
func MkdirAll(dir string) error {
	if info, err := os.Stat(dir); err == nil && info.IsDir() {
		return nil
	}
	parent := filepath.Dir(dir)
	if parent != dir {
		if err := MkdirAll(parent); err != nil {
			return err
		}
	}
	if err := os.Mkdir(dir, 0o700); err != nil && !errors.Is(err, fs.ErrExist) {
		return err
	}
	return SyncDir(parent)
}

// WriteFile replaces the file at path, so that a crash leaves the old or
// the new contents whole.
func WriteFile(path string, b []byte) error {
	f, err := os.OpenFile(path+".tmp", os.O_CREATE|os.O_TRUNC|os.O_WRONLY, 0o600)
	if err != nil {
		return err
	}
	_, err = f.Write(b)
	if err = errors.Join(err, f.Sync(), f.Close()); err != nil {
		return err
	}
	return errors.Join(os.Rename(path+".tmp", path), SyncDir(filepath.Dir(path)))
}
