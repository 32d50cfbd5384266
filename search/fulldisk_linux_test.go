package search

import (
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"golang.org/x/sys/unix"
)

// smallDisk mounts 8 MiB of memory, which only root may; fill takes all
// that is free and gives it back.
func smallDisk(t *testing.T) (dir string, fill func() (free func())) {
	t.Helper()
	dir = t.TempDir()
	if err := unix.Mount("tmpfs", dir, "tmpfs", 0, "size=8m"); err != nil {
		t.Skipf("a full disk is not tested: a small one cannot be mounted here (%v); run as root", err)
	}
	t.Cleanup(func() {
		if err := unix.Unmount(dir, unix.MNT_DETACH); err != nil {
			t.Error(err)
		}
	})
	return dir, func() func() {
		t.Helper()
		path := filepath.Join(dir, "filler")
		f, err := os.Create(path)
		if err != nil {
			t.Fatal(err)
		}
		defer f.Close()
		block := make([]byte, 4096)
		for {
			if _, err := f.Write(block); errors.Is(err, unix.ENOSPC) {
				return func() {
					if err := os.Remove(path); err != nil {
						t.Error(err)
					}
				}
			} else if err != nil {
				t.Fatal(err)
			}
		}
	}
}

// TestIndexOnAFullDisk: on a disk that is really full the box has no index, says so,
// and makes one when there is room; an index whose disk fills up goes on
// where it stood.
//
//test:system
func TestIndexOnAFullDisk(t *testing.T) {
	dir, fill := smallDisk(t)
	free := fill()
	x := open(t, filepath.Join(dir, "index"))
	defer closing(t, x)
	src := &list{generation: "one", docs: slices.Clone(samples)}
	if s := x.Status(); s.LastError == "" || !s.Rebuilding {
		t.Fatalf("it says nothing: %+v", s)
	}
	if err := x.CatchUp(t.Context(), src); err == nil {
		t.Fatal("an index on a full disk")
	}
	free()
	follow(t, x, src)
	if hits := find(t, x, Query{Words: words("采光"), Scopes: allScopes()}); !slices.Equal(hits.IDs, []string{"b"}) {
		t.Errorf("found %v", hits.IDs)
	}
	free = fill()
	long := strings.Repeat("邻里纠纷调解协议书履行回访", 4000)
	for i := range 40 {
		src.docs = append(
			src.docs,
			Document{ID: fmt.Sprintf("x%d", i), Texts: texts("", long+fmt.Sprint(i), ""), Scope: []string{everybody}},
		)
	}
	if err := x.CatchUp(t.Context(), src); err == nil {
		t.Fatal("it took documents on a full disk")
	}
	free()
	follow(t, x, src)
	if hits := find(t, x, Query{Words: words("回访"), Scopes: allScopes()}); hits.Total != 40 {
		t.Errorf("found %d of 40 after the disk was full", hits.Total)
	}
}
