package catalog

import (
	"os"
	"path/filepath"
)

// The tests look at all kinds of the release, those of abilities too, whose code this
// package cannot name.
func init() {
	found, err := filepath.Glob("../../*/*/kinds")
	if err != nil || len(found) == 0 {
		panic("no ability brings kinds")
	}
	for _, dir := range found {
		Bring(os.DirFS(filepath.Dir(dir)))
	}
}
