package store

import (
	"bytes"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"testing"

	"go.etcd.io/bbolt"
)

// withPageSize copies a store into the file that a machine with that page size would have made.
func withPageSize(t *testing.T, source string, size int) string {
	t.Helper()
	path := filepath.Join(t.TempDir(), "store.db")
	to, err := bbolt.Open(path, 0o600, &bbolt.Options{PageSize: size})
	if err != nil {
		t.Fatal(err)
	}
	from := open(t, source)
	if err := errors.Join(bbolt.Compact(to, from.db.DB, 0), to.Close(), from.Close()); err != nil {
		t.Fatal(err)
	}
	return path
}

func eachPageSize(t *testing.T, test func(t *testing.T, path string, size int)) {
	t.Parallel()
	source := used(t)
	for _, size := range []int{4 << 10, 16 << 10, 64 << 10} {
		t.Run(fmt.Sprint(size), func(t *testing.T) { test(t, withPageSize(t, source, size), size) })
	}
}

func TestErasingUnderEachPageSize(t *testing.T) {
	eachPageSize(t, func(t *testing.T, path string, _ int) {
		secret := []byte("a secret")
		holdsSecret := func() bool {
			content, err := os.ReadFile(path)
			if err != nil {
				t.Fatal(err)
			}
			return bytes.Contains(content, secret)
		}
		s := open(t, path)
		defer s.Close()
		err := errors.Join(
			s.db.Update(func(tx *bbolt.Tx) error { return tx.Bucket(bucketMeta).Put(secret, bytes.Repeat(secret, 1<<17)) }),
			s.db.Update(func(tx *bbolt.Tx) error { return tx.Bucket(bucketMeta).Delete(secret) }),
			s.db.Update(func(*bbolt.Tx) error { return nil }), // This replaces the older meta page.
		)
		if err != nil || !holdsSecret() {
			t.Fatalf("there is nothing to erase: %v", err)
		}
		if err := zeroFree(path); err != nil || holdsSecret() {
			t.Fatalf("the secret was not erased: %v", err)
		}
		if report, err := s.Check(t.Context(), derive, nil); err != nil || len(report.Problems) > 0 || report.Records != 120 {
			t.Fatalf("after erasing: %+v, %v", report, err)
		}
	})
}

func TestDamageIsFoundUnderEachPageSize(t *testing.T) {
	eachPageSize(t, func(t *testing.T, path string, size int) {
		if problems, err := CheckFile(path); err != nil || len(problems) > 0 {
			t.Fatalf("a healthy file has %q: %v", problems, err)
		}
		var root, freelist int
		good, unread := os.ReadFile(path)
		err := walkNewest(path, func(_ *pageFile, meta []byte) error {
			root, freelist = int(u32(meta[16:])), int(u32(meta[32:]))
			return nil
		})
		if err := errors.Join(err, unread); err != nil {
			t.Fatal(err)
		}
		flipped := func(at int) []byte {
			bad := bytes.Clone(good)
			bad[at] ^= 0x50 // In the second byte of a page size, this turns 4 kB into 16 kB and back.
			return bad
		}
		for name, bad := range map[string][]byte{
			"the first page size":  flipped(pageHeader + 9),
			"the second page size": flipped(size + pageHeader + 9),
			"the root":             flipped(root * size),
			"the free list":        flipped(freelist*size + 8),
			"a short file":         good[:root*size+size/2],
			"a single page":        good[:size],
		} {
			if err := os.WriteFile(path, bad, 0o600); err != nil {
				t.Fatal(err)
			}
			if problems, err := CheckFile(path); err != nil || len(problems) == 0 {
				t.Errorf("%s: no damage was found: %v", name, err)
			}
		}
	})
}
