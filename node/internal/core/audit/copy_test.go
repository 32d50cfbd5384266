package audit

import (
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"testing"

	"github.com/fengqiao/fengqiao/packaging/test/scale"
)

func must[T any](v T, err error) func(*testing.T) T {
	return func(t *testing.T) T {
		t.Helper()
		if err != nil {
			t.Fatal(err)
		}
		return v
	}
}

// logOf has n entries in several files. Every seventh is dated far ahead.
func logOf(t *testing.T, n int, limit int64) *Log {
	l := must(Open(t.TempDir()))(t)
	t.Cleanup(func() { l.Close() })
	l.limit = limit
	for i := range n {
		e := Entry{At: int64(i), Action: "reveal", Object: fmt.Sprint(i), Result: "ok"}
		if i%7 == 6 {
			e.At += 100_000
		}
		must(l.Append(e))(t)
	}
	return l
}

func bodiesOf(batch []Stored) (bodies [][]byte) {
	for _, s := range batch {
		bodies = append(bodies, s.Body)
	}
	return bodies
}

func objects(t *testing.T, l *Log, f Filter) (out []string) {
	if err := l.Each(t.Context(), f, func(e Entry) error { out = append(out, e.Object); return nil }); err != nil {
		t.Fatal(err)
	}
	return out
}

func newestSource(t *testing.T, c *Copy) Head {
	return append(must(c.Sources(0, 1))(t), Head{})[0]
}

func TestReadingForwardFindsWhatReadingBackwardDoes(t *testing.T) {
	t.Parallel()
	l, random := logOf(t, blockEntries+40, 25_000), scale.Rand(t)
	for range 20 {
		f := Filter{From: random.Int64N(300), To: random.Int64N(101_000), After: random.Uint64N(300)}
		var want []string
		for _, e := range slices.Backward(must(l.Read(f))(t)) {
			want = append(want, e.Object)
		}
		if got := objects(t, l, f); !slices.Equal(got, want) {
			t.Fatalf("%+v: got %v, want %v", f, got, want)
		}
	}
}

// A power cut leaves any part of a batch. Going on from what the copy says it has gives each entry once.
func TestCopyHasEachEntryOnceAfterPowerCuts(t *testing.T) {
	t.Parallel()
	source, dir, random := logOf(t, 80, fileSize), t.TempDir(), scale.Rand(t)
	for {
		c := must(OpenCopy(dir))(t)
		c.log.limit = 2000
		after, before := newestSource(t, c), c.log.Head().Seq
		if after == source.Head() {
			if got, want := objects(t, c.Log(), Filter{}), objects(t, source, Filter{}); !slices.Equal(got, want) {
				t.Fatalf("got %v, want %v", got, want)
			}
			must(Verify(dir, c.log.Head()))(t)
			return
		}
		bodies := bodiesOf(must(source.After(after.Seq, random.IntN(1000)))(t))
		must(c.Add(after, bodies))(t)
		if random.IntN(2) == 0 {
			continue
		}
		file := filepath.Join(dir, c.log.name)
		data := must(os.ReadFile(file))(t)
		data[len(data)-1-random.IntN(len(bodies[0]))] ^= 0xff
		if err := errors.Join(os.WriteFile(file, data, 0o600), c.keep(before)); err != nil {
			t.Fatal(err)
		}
	}
}

func TestCopyRefusesWhatDoesNotFollow(t *testing.T) {
	t.Parallel()
	bodies, c := bodiesOf(must(logOf(t, 3, fileSize).After(0, 1<<20))(t)), must(OpenCopy(t.TempDir()))(t)
	for name, batch := range map[string][][]byte{"a gap": {bodies[0], bodies[2]}, "twice": {bodies[0], bodies[0]}, "no entry": {{0xff}}} {
		if _, err := c.Add(Head{}, batch); err == nil || c.Log().Head().Seq != 0 {
			t.Errorf("%s: %v, and the copy has %d", name, err, c.Log().Head().Seq)
		}
	}
}

func TestChangedEntryIsNotSent(t *testing.T) {
	t.Parallel()
	l := logOf(t, 3, fileSize)
	must(l.file.WriteAt([]byte{0xff}, headerSize+1))(t)
	if _, err := l.After(0, 1<<20); !errors.As(err, new(*DamageError)) {
		t.Errorf("got %v", err)
	}
}

func TestStoredSampleOfACopy(t *testing.T) {
	t.Parallel()
	dir := t.TempDir()
	if err := os.CopyFS(dir, os.DirFS("testdata/copy")); err != nil {
		t.Fatal(err)
	}
	c := must(OpenCopy(dir))(t)
	if got := objects(t, c.Log(), Filter{}); !slices.Equal(got, []string{"0", "1", "2"}) || newestSource(t, c).Seq != 3 {
		t.Errorf("the sample has %v", got)
	}
}

func TestUnsyncedEntriesKeepTheirOrder(t *testing.T) {
	t.Parallel()
	l := logOf(t, 1, 150)
	for _, object := range []string{"a", "b", "c"} {
		if err := l.AppendUnsynced(Entry{Object: object}); err != nil {
			t.Fatal(err)
		}
	}
	if got := objects(t, l, Filter{}); !slices.Equal(got, []string{"0", "a", "b", "c"}) || must(Verify(l.dir, Head{}))(t) != l.Head() {
		t.Errorf("the log has %v", got)
	}
	if err := l.Close(); err != nil || l.AppendUnsynced(Entry{}) == nil {
		t.Errorf("a closed log takes an entry: %v", err)
	}
}
