package relay

import (
	"bytes"
	"errors"
	"math/rand/v2"
	"os"
	"path/filepath"
	"testing"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/cluster/internal/order"
)

var box = Life{Origin: envelope.Sum([]byte("box")), Incarnation: 3}

// said makes ranges of a life as boxes bring them: some overlap.
func said(rng *rand.Rand, n int) (ranges []*envelope.Range) {
	ops := make([][]byte, n)
	for i := range ops {
		ops[i] = make([]byte, 1+rng.IntN(3000))
		for j := range ops[i] {
			ops[i][j] = byte(rng.Uint32())
		}
	}
	for last := 0; last < n; {
		first := max(0, last-rng.IntN(3))
		last += 1 + rng.IntN(n-last)
		ranges = append(
			ranges,
			&envelope.Range{
				Origin:      box.Origin,
				Incarnation: box.Incarnation,
				First:       uint64(first + 1),
				Ops:         ops[first:last],
				Signature:   []byte{1},
			},
		)
	}
	return ranges
}

func open(t *testing.T, dir string) *Shelf {
	t.Helper()
	s, err := Open(dir, UsualLimits)
	if err != nil {
		t.Fatal(err)
	}
	return s
}

// readAll checks that what is kept reads as it was said, without a gap.
func readAll(t *testing.T, s *Shelf, ranges []*envelope.Range, from uint64) uint64 {
	t.Helper()
	for seq := from; ; {
		r, err := s.Range(box, seq)
		if err != nil {
			t.Fatal(err)
		}
		if r == nil {
			return seq - 1
		}
		for i, op := range r.Ops {
			want := ranges[len(ranges)-1]
			for _, w := range ranges {
				if at := r.First + uint64(i); at >= w.First && at < w.First+uint64(len(w.Ops)) {
					want = w
				}
			}
			if !bytes.Equal(op, want.Ops[r.First+uint64(i)-want.First]) {
				t.Fatalf("operation %d is another", r.First+uint64(i))
			}
		}
		seq = r.Head().Seq + 1
	}
}

// TestDamageIsGivenUp: whatever a file loses or changes, what is read is what
// was said, up to the damage; and it can be put again.
func TestDamageIsGivenUp(t *testing.T) {
	for seed := range uint64(20) {
		rng := rand.New(rand.NewPCG(seed, 1))
		dir := t.TempDir()
		s := open(t, dir)
		ranges := said(rng, 1200)
		for _, r := range ranges {
			if err := s.Put(r); err != nil {
				t.Fatal(err)
			}
		}
		if got := readAll(t, open(t, dir), ranges, 1); got != 1200 {
			t.Fatalf("seed %d: %d of 1200 after a start", seed, got)
		}
		files, err := filepath.Glob(filepath.Join(dir, "*"))
		if err != nil || len(files) == 0 {
			t.Fatal(err, len(files))
		}
		path := files[rng.IntN(len(files))]
		b, err := os.ReadFile(path)
		if err != nil {
			t.Fatal(err)
		}
		if at := rng.IntN(len(b)); rng.IntN(2) == 0 {
			b = b[:at]
		} else {
			b[at] ^= 1 << rng.IntN(8)
		}
		if err := os.WriteFile(path, b, 0o600); err != nil {
			t.Fatal(err)
		}
		s = open(t, dir)
		kept := s.Head(box).Seq
		if first, err := s.Range(box, 1); err != nil || first != nil && first.First > 1 {
			kept = 0 // its beginning is gone: the rest is of no use to a box that has nothing
			if err := s.Forget(box); err != nil {
				t.Fatal(err)
			}
		}
		if kept >= 1200 || kept > 0 && readAll(t, s, ranges, 1) != kept {
			t.Fatalf("seed %d: %d are kept of a damaged file", seed, kept)
		}
		for _, r := range ranges {
			if r.Head().Seq > kept {
				if err := s.Put(r); err != nil {
					t.Fatal(err)
				}
			}
		}
		if got := readAll(t, s, ranges, 1); got != 1200 {
			t.Fatalf("seed %d: %d of 1200 when all was put again", seed, got)
		}
	}
}

func TestRoomComesBack(t *testing.T) {
	dir := t.TempDir()
	s, err := Open(dir, Limits{Box: 4 << 20, All: 8 << 20})
	if err != nil {
		t.Fatal(err)
	}
	next := func(seq uint64) *envelope.Range {
		return &envelope.Range{
			Origin:      box.Origin,
			Incarnation: box.Incarnation,
			First:       seq,
			Ops:         [][]byte{make([]byte, 200<<10)},
			Signature:   []byte{1},
		}
	}
	seq := uint64(1)
	for err = s.Put(next(seq)); err == nil; err = s.Put(next(seq)) {
		seq++
	}
	if !errors.Is(err, ErrLimit) || seq < 15 {
		t.Fatalf("%v at %d", err, seq)
	}
	if err := s.Drop(box, seq/2); err != nil {
		t.Fatal(err)
	}
	if err := s.Put(next(seq)); err != nil {
		t.Errorf("there is room again: %v", err)
	}
	if err := s.Drop(box, seq); err != nil {
		t.Fatal(err)
	}
	left, err := os.ReadDir(dir)
	if lives, _ := s.Lives(); err != nil || len(left) > 0 || len(lives) > 0 || s.bytes != 0 {
		t.Errorf("%d files, %d lives, %d bytes are left, %v", len(left), len(lives), s.bytes, err)
	}
}

func TestExtends(t *testing.T) {
	hash := func(s string) envelope.Hash { return envelope.Sum([]byte(s)) }
	r := &envelope.Range{First: 4, Ops: [][]byte{[]byte("4"), []byte("5"), []byte("6")}}
	words := &order.Said{
		Ops:    []*envelope.Operation{{Prev: hash("3")}, {Prev: hash("4")}, {Prev: hash("5")}},
		Hashes: []envelope.Hash{hash("4"), hash("5"), hash("6")},
	}
	for name, c := range map[string]struct {
		known Head
		more  bool
		err   error
	}{
		"follows":            {Head{3, hash("3")}, true, nil},
		"overlaps":           {Head{5, hash("5")}, true, nil},
		"is known":           {Head{6, hash("6")}, false, nil},
		"is long known":      {Head{9, hash("9")}, false, nil},
		"a gap":              {Head{2, hash("2")}, false, ErrGap},
		"nothing before it":  {Head{}, false, ErrGap},
		"another before it":  {Head{3, hash("x")}, false, ErrFork},
		"another in between": {Head{5, hash("x")}, false, ErrFork},
	} {
		if more, err := Extends(c.known, r, words); more != c.more || !errors.Is(err, c.err) {
			t.Errorf("%s: %v, %v", name, more, err)
		}
	}
}
