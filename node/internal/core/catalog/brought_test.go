package catalog

import (
	"os"
	"path/filepath"
	"sync"
)

// The tests look at all kinds of the release, those of abilities too, whose code this
// package cannot name.
// They are found at first use, because Go's result cache sees only what is read while a test runs.
func init() {
	read := embedded
	embedded = sync.OnceValues(func() (*Catalogue, error) {
		found, err := filepath.Glob("../../*/*/kinds")
		if err != nil || len(found) == 0 {
			panic("no ability brings kinds")
		}
		for _, dir := range found {
			if part := filepath.Dir(dir); filepath.Base(part) != "catalog" {
				Bring(os.DirFS(part))
			}
		}
		return read()
	})
}
