package store

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"go.etcd.io/bbolt"

	"github.com/fengqiao/fengqiao/packaging/test/scale"
)

// Index keys and counters are removed, changed and added with valid checksums. Check must name each of them and no other.
func TestCheckNamesWrongKeysAndCounters(t *testing.T) {
	t.Parallel()
	random := scale.Rand(t)
	for range 10 {
		s := open(t, used(t))
		var want []string
		expect := func(format string, args ...any) { want = append(want, fmt.Sprintf(format, args...)) }
		err := s.db.Update(func(tx *bbolt.Tx) (err error) {
			index, counts := tx.Bucket(bucketIndex), tx.Bucket(bucketCount)
			for _, n := range random.Perm(120)[:random.IntN(20)] {
				key, other := row(n, fmt.Sprint("v", n%4), 0).Derived.Index[0], recordID(n+1)
				switch random.IntN(3) {
				case 0:
					err = errors.Join(err, index.Delete(key))
					expect("index key %x is missing", key)
				case 1:
					key = append(key, 'x')
					fallthrough
				default:
					err = errors.Join(err, index.Put(key, other[:]))
					expect("index key %x belongs to no record", key)
				}
			}
			for v := range 5 { // The records feed four.
				key := fmt.Append(nil, "sum\x00v", v)
				n, unread := readInt(counts, key)
				if err = errors.Join(err, unread); n != 0 && random.IntN(3) == 0 {
					err = errors.Join(err, counts.Delete(key))
					expect("counter %x is missing, a recount gives %d", key, n)
				} else if random.IntN(2) == 0 {
					wrong := n ^ 1<<[]int{0, 63, random.IntN(64)}[random.IntN(3)]
					err = errors.Join(err, counts.Put(key, wrap(key, intBytes(wrong))))
					expect("counter %x is %d, a recount gives %d", key, wrong, n)
				}
			}
			return err
		})
		report, unchecked := s.Check(context.Background(), derive, nil)
		if err := errors.Join(err, unchecked, s.Close()); err != nil {
			t.Fatal(err)
		}
		slices.Sort(want)
		if slices.Sort(report.Problems); !slices.Equal(report.Problems, want) {
			t.Fatalf("found %q instead of %q", report.Problems, want)
		}
	}
}

// Releases encode an empty list as null or as an empty array. Neither is damage, but any other difference from the record is.
func TestCheckComparesDerivedDataByValue(t *testing.T) {
	t.Parallel()
	for name, c := range map[string]struct {
		count   int64
		change  func(*Derived)
		damaged bool
	}{
		"null":              {0, func(d *Derived) { d.Counters = nil }, false},
		"an empty array":    {0, func(d *Derived) { d.Counters = []Count{} }, false},
		"a missing counter": {1, func(d *Derived) { d.Counters = []Count{} }, true},
		"another count":     {1, func(d *Derived) { d.Counters[0].N++ }, true},
		"another counter":   {1, func(d *Derived) { d.Counters[0].Key[0]++ }, true},
		"a missing key":     {0, func(d *Derived) { d.Index = nil }, true},
		"another key":       {0, func(d *Derived) { d.Index[0][0]++ }, true},
	} {
		s, r := open(t, filepath.Join(t.TempDir(), "store.db")), row(1, "v", c.count)
		c.change(&r.Derived)
		err := commit(s, Batch{Rows: []Row{r}})
		report, unchecked := s.Check(t.Context(), derive, nil)
		if err := errors.Join(err, unchecked, s.Close()); err != nil {
			t.Fatal(err)
		}
		var want []string
		if c.damaged {
			want = []string{fmt.Sprintf("record %s: lists and figures do not fit the record", r.Record.ID)}
		}
		if !slices.Equal(report.Problems, want) {
			t.Errorf("%s: found %q instead of %q", name, report.Problems, want)
		}
	}
}

// Whatever bbolt's own check finds in a file that can be walked, the strict walk finds too.
func TestStrictWalkFindsWhatBboltFinds(t *testing.T) {
	t.Parallel()
	random := scale.Rand(t)
	path := used(t)
	good, err := os.ReadFile(path)
	if err != nil {
		t.Fatal(err)
	}
	var freelist, high int
	size := os.Getpagesize()
	err = walkNewest(path, func(p *pageFile, meta []byte) error {
		freelist, high = int(u32(meta[32:])), int(u32(meta[40:]))
		return p.whole(meta)
	})
	if err != nil {
		t.Fatal(err)
	}
	reasons := map[string]int{}
	for i := range flips(600) {
		bad := bytes.Clone(good[:high*size])
		at := 2*size + random.IntN(len(bad)-2*size)
		switch i % 8 {
		case 0:
			at = freelist*size + 10 // the number of free pages
		case 1:
			at = freelist*size + pageHeader + 8*random.IntN(4)
		}
		bad[at] ^= 1 << random.IntN(8)
		if err := os.WriteFile(path, bad, 0o600); err != nil {
			t.Fatal(err)
		}
		if checkPages(path) != nil { // bbolt would fault.
			continue
		}
		var damage *DamageError
		if errors.As(walkNewest(path, (*pageFile).whole), &damage) {
			reasons[damage.Reason]++
		} else if found := bboltFinds(t, path); found != nil {
			t.Fatalf("byte %d: only bbolt finds %v", at, found)
		}
	}
	if len(reasons) != 3 {
		t.Fatalf("not every rule was put to the test: %v", reasons)
	}
}

func bboltFinds(t *testing.T, path string) (found error) {
	db, err := bbolt.Open(path, 0o600, &bbolt.Options{ReadOnly: true})
	if err != nil {
		t.Fatal(err)
	}
	err = db.View(func(tx *bbolt.Tx) error {
		for err := range tx.Check() {
			found = errors.Join(found, err)
		}
		return nil
	})
	if err := errors.Join(err, db.Close()); err != nil {
		t.Fatal(err)
	}
	return found
}

// The pages of a transaction are whole although later commits have replaced both meta pages.
func TestPagesAreCheckedBesideAWriter(t *testing.T) {
	t.Parallel()
	s := open(t, used(t))
	defer s.Close()
	err := s.view(func(tx *bbolt.Tx) error {
		for n := range 10 {
			r := row(7*n, "later", 1)
			r.Record.Open["text"] = strings.Repeat("y", 1000*n)
			if err := commit(s, Batch{Rows: []Row{r}}); err != nil {
				return err
			}
		}
		c := &checker{tx: tx}
		if err := c.pages(); err != nil || len(c.report.Problems) > 0 {
			return fmt.Errorf("%q: %w", c.report.Problems, err)
		}
		return nil
	})
	if err != nil {
		t.Fatal(err)
	}
}
