package store

import (
	"path/filepath"
	"testing"
)

func TestOpensWhereTheAddressSpaceIsTooSmall(t *testing.T) {
	s, err := Open(filepath.Join(t.TempDir(), "store.db"), Options{MmapSize: 1 << 47}) // all that amd64 gives a process
	if err != nil {
		t.Fatal(err)
	}
	if err := s.Close(); err != nil {
		t.Error(err)
	}
}
