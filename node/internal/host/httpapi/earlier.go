package httpapi

import (
	"errors"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
)

// pages is the UI with the assets of the release that ran here before: a page
// that was opened before an upgrade goes on asking for them.
type pages struct{ own, earlier fs.FS }

func (p pages) Open(name string) (fs.File, error) {
	f, err := p.own.Open(name)
	if errors.Is(err, fs.ErrNotExist) {
		return p.earlier.Open(name)
	}
	return f, err
}

// withEarlier keeps the assets of a release in a folder for the next one, and
// of those that it finds there the newest: never more than two releases.
func withEarlier(own fs.FS, dir string) (fs.FS, error) {
	now, earlier, fresh := filepath.Join(dir, "now"), filepath.Join(dir, "earlier"), filepath.Join(dir, "fresh")
	p := pages{own, os.DirFS(earlier)}
	if slices.Equal(assetsOf(own), assetsOf(os.DirFS(now))) {
		return p, nil
	}
	assets, err := fs.Sub(own, "assets")
	if err != nil {
		return nil, err
	}
	if err := errors.Join(os.RemoveAll(fresh), os.CopyFS(filepath.Join(fresh, "assets"), assets)); err != nil {
		return nil, err
	}
	if _, err := os.Stat(now); err == nil {
		if err := errors.Join(os.RemoveAll(earlier), os.Rename(now, earlier)); err != nil {
			return nil, err
		}
	}
	return p, os.Rename(fresh, now)
}

// assetsOf lists the names of a release's assets, which carry their hash.
func assetsOf(release fs.FS) []string {
	names, _ := fs.Glob(release, "assets/*") // the pattern is right
	return names
}
