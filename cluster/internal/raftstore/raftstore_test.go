package raftstore

import (
	"bytes"
	"encoding/binary"
	"errors"
	"fmt"
	"io/fs"
	"math/rand/v2"
	"os"
	"path/filepath"
	"sync"
	"syscall"
	"testing"
	"time"

	"github.com/hashicorp/raft"

	"github.com/fengqiao/fengqiao/cluster/envelope/frame"
	"github.com/fengqiao/fengqiao/packaging/test/scale"
)

const server = "box-1/7f3a"

func open(t *testing.T, path string, o Options) *Store {
	t.Helper()
	o.ServerID = server
	s, err := Open(path, o)
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { s.Close() })
	return s
}

func fresh(t *testing.T, o Options) (*Store, string) {
	t.Helper()
	path := filepath.Join(scratch(t), "raft.promises")
	o.New = true
	return open(t, path, o), path
}

// scratch is a folder in memory where there is one: what is tested here is
// not the disk.
func scratch(t *testing.T) string {
	dir, err := os.MkdirTemp("/dev/shm", "raftstore")
	if err != nil {
		return t.TempDir()
	}
	t.Cleanup(func() { os.RemoveAll(dir) })
	return dir
}

// reopen is what a crash and a start leave: nothing but the file.
func reopen(t *testing.T, s *Store, path string, o Options) *Store {
	t.Helper()
	if err := s.Close(); err != nil {
		t.Fatal(err)
	}
	o.New = false
	return open(t, path, o)
}

func entries(from, to, term uint64, size int) []*raft.Log {
	var out []*raft.Log
	for i := from; i <= to; i++ {
		data := fmt.Appendf(nil, "entry %d of term %d ", i, term)
		out = append(out, &raft.Log{Index: i, Term: term, Data: append(data, make([]byte, max(size-len(data), 0))...)})
	}
	return out
}

func put(t *testing.T, s *Store, logs []*raft.Log) {
	t.Helper()
	if err := s.StoreLogs(logs); err != nil {
		t.Fatal(err)
	}
}

func reach(t *testing.T, s *Store) (first, last uint64) {
	t.Helper()
	first, err := s.FirstIndex()
	last, err2 := s.LastIndex()
	if err = errors.Join(err, err2); err != nil {
		t.Fatal(err)
	}
	return first, last
}

func wantReach(t *testing.T, s *Store, first, last uint64) {
	t.Helper()
	if f, l := reach(t, s); f != first || l != last {
		t.Fatalf("the log reaches from %d to %d, want %d to %d", f, l, first, last)
	}
}

func TestEntriesAreReadAsTheyWereWritten(t *testing.T) {
	s, path := fresh(t, Options{})
	want := []*raft.Log{
		{Index: 5, Term: 2, Type: raft.LogNoop},
		{Index: 6, Term: 2, Type: raft.LogCommand, Data: []byte("a"), AppendedAt: time.Unix(1, 2)},
		{Index: 7, Term: 3, Type: raft.LogConfiguration, Data: bytes.Repeat([]byte{7}, 3<<20), Extensions: []byte("ext")},
	}
	put(t, s, want)
	s = reopen(t, s, path, Options{})
	for _, w := range want {
		var got raft.Log
		if err := s.GetLog(w.Index, &got); err != nil {
			t.Fatal(err)
		}
		if got.Term != w.Term || got.Type != w.Type || !got.AppendedAt.Equal(w.AppendedAt) || !bytes.Equal(got.Data, w.Data) ||
			!bytes.Equal(got.Extensions, w.Extensions) {
			t.Errorf("entry %d: %+v", w.Index, got)
		}
	}
	for _, i := range []uint64{0, 4, 8} {
		if err := s.GetLog(i, new(raft.Log)); !errors.Is(err, raft.ErrLogNotFound) {
			t.Errorf("entry %d: %v", i, err)
		}
	}
}

// TestModel compares with a slice what raft does to a log, over reopenings.
func TestModel(t *testing.T) {
	for seed := range uint64(20) {
		r := rand.New(rand.NewPCG(seed, 1))
		o := Options{Trailing: uint64(1 + r.IntN(portions*100))} // so segments have any size
		s, path := fresh(t, o)
		var model []*raft.Log
		for range 60 {
			switch n := uint64(len(model)); {
			case n == 0 || r.IntN(3) == 0:
				from := uint64(1 + r.IntN(50))
				if n > 0 {
					from = model[n-1].Index + 1
				}
				logs := entries(from, from+uint64(r.IntN(30)), uint64(r.IntN(9)), r.IntN(6000))
				put(t, s, logs)
				model = append(model, logs...)
			case r.IntN(5) == 0:
				s = reopen(t, s, path, o)
			default:
				lo, hi := uint64(0), n
				if r.IntN(2) == 0 {
					hi = uint64(r.IntN(int(n) + 1))
				} else {
					lo = uint64(r.IntN(int(n)))
				}
				if lo == hi {
					continue
				}
				from := model[lo].Index
				if first, _ := reach(t, s); lo == 0 {
					from = first // of what whole segments left
				}
				if err := s.DeleteRange(from, model[hi-1].Index); err != nil {
					t.Fatal(err)
				}
				model = append(model[:lo:lo], model[hi:]...)
			}
			compare(t, s, model, seed)
		}
	}
}

func compare(t *testing.T, s *Store, model []*raft.Log, seed uint64) {
	t.Helper()
	first, last := reach(t, s)
	if len(model) == 0 {
		wantReach(t, s, 0, 0)
		return
	}
	if first == 0 || first > model[0].Index || last != model[len(model)-1].Index {
		t.Fatalf("seed %d: the log reaches from %d to %d, want %d to %d", seed, first, last, model[0].Index, model[len(model)-1].Index)
	}
	for _, w := range model {
		var got raft.Log
		if err := s.GetLog(w.Index, &got); err != nil || got.Term != w.Term || !bytes.Equal(got.Data, w.Data) {
			t.Fatalf("seed %d: entry %d: %v", seed, w.Index, err)
		}
	}
}

func TestGapIsRefused(t *testing.T) {
	s, _ := fresh(t, Options{})
	put(t, s, entries(1, 3, 1, 0))
	for _, logs := range [][]*raft.Log{entries(5, 6, 1, 0), entries(3, 4, 1, 0), {{Index: 4}, {Index: 6}}} {
		if err := s.StoreLogs(logs); !errors.Is(err, ErrGap) {
			t.Fatalf("%d: %v", logs[0].Index, err)
		}
	}
	wantReach(t, s, 1, 3)
	put(t, s, entries(4, 4, 1, 0)) // a refusal spoils nothing
	if err := s.DeleteRange(2, 3); err == nil {
		t.Error("a gap was cut into the log")
	}
}

// TestVoteIsWrittenWithItsTerm (issue 661): raft writes the term of a vote
// and then its candidate. A crash between the two must leave the former
// vote whole, or the former candidate gets the new term's vote unasked.
func TestVoteIsWrittenWithItsTerm(t *testing.T) {
	s, path := fresh(t, Options{})
	if _, err := s.Get([]byte(keyVoteCand)); err == nil || err.Error() != "not found" {
		t.Fatalf("no vote: %v", err)
	}
	vote := func(term uint64, candidate string) {
		t.Helper()
		if err := errors.Join(s.SetUint64([]byte(keyVoteTerm), term), s.Set([]byte(keyVoteCand), []byte(candidate))); err != nil {
			t.Fatal(err)
		}
	}
	vote(4, "candidate of 4")
	if err := s.SetUint64([]byte(keyVoteTerm), 5); err != nil { // and the power goes
		t.Fatal(err)
	}
	s = reopen(t, s, path, Options{})
	term, err := s.GetUint64([]byte(keyVoteTerm))
	candidate, err2 := s.Get([]byte(keyVoteCand))
	if err = errors.Join(err, err2); err != nil || term != 4 || string(candidate) != "candidate of 4" {
		t.Fatalf("term %d, %q, %v", term, candidate, err)
	}
	vote(6, "candidate of 6")
	s = reopen(t, s, path, Options{})
	term, _ = s.GetUint64([]byte(keyVoteTerm))
	if candidate, _ = s.Get([]byte(keyVoteCand)); term != 6 || string(candidate) != "candidate of 6" {
		t.Fatalf("term %d, %q", term, candidate)
	}
}

func TestPromisesHaveAName(t *testing.T) {
	s, path := fresh(t, Options{})
	s.Close()
	var other *ServerError
	if _, err := Open(path, Options{ServerID: "box-1/else"}); !errors.As(err, &other) || other.Stored != server {
		t.Errorf("another's store: %v", err)
	}
	if _, err := Open(path+"x", Options{ServerID: server}); !errors.Is(err, fs.ErrNotExist) {
		t.Errorf("a lost store: %v", err)
	}
	if _, err := Open(path, Options{ServerID: server, New: true}); err == nil {
		t.Error("a store was made over another")
	}
	if err := os.WriteFile(path+"y", nil, 0o600); err != nil {
		t.Fatal(err)
	}
	var damage *CorruptError
	if _, err := Open(path+"y", Options{ServerID: server}); !errors.As(err, &damage) {
		t.Errorf("an empty file: %v", err)
	}
}

// TestReconcile goes through rule R7.
func TestReconcile(t *testing.T) {
	var missing *MissingError
	for _, c := range []struct {
		name               string
		from, to, logTerm  uint64
		applied, term      uint64
		first, last        uint64
		missing, untouched bool
	}{
		{name: "nothing", applied: 0},
		{name: "only what was applied is left", applied: 9, term: 2},
		{name: "nothing applied yet", from: 1, to: 5, logTerm: 1, first: 1, last: 5},
		{name: "applied inside", from: 1, to: 9, logTerm: 2, applied: 5, term: 2, first: 1, last: 9},
		{name: "applied to the end", from: 3, to: 9, logTerm: 2, applied: 9, term: 2, first: 3, last: 9},
		{name: "begins behind the applied", from: 6, to: 9, logTerm: 2, applied: 5, term: 2, first: 6, last: 9},
		{name: "ends before the applied", from: 1, to: 5, logTerm: 2, applied: 9, term: 3},
		{name: "another entry there", from: 1, to: 9, logTerm: 2, applied: 5, term: 3},
		{name: "another entry at the end", from: 1, to: 9, logTerm: 2, applied: 9, term: 3},
		{name: "a hole", from: 7, to: 9, logTerm: 2, applied: 5, term: 2, first: 7, last: 9, missing: true},
		{name: "the beginning is gone", from: 2, to: 9, logTerm: 2, first: 2, last: 9, missing: true},
	} {
		s, path := fresh(t, Options{})
		if c.to > 0 {
			put(t, s, entries(c.from, c.to, c.logTerm, 0))
		}
		if err := s.SetUint64([]byte(keyTerm), 77); err != nil {
			t.Fatal(err)
		}
		s = reopen(t, s, path, Options{})
		if err := s.Reconcile(c.applied, c.term); errors.As(err, &missing) != c.missing || err != nil && !c.missing {
			t.Errorf("%s: %v", c.name, err)
		}
		if first, last := reach(t, s); first != c.first || last != c.last {
			t.Errorf("%s: %d to %d, want %d to %d", c.name, first, last, c.first, c.last)
		}
		if term, err := s.GetUint64([]byte(keyTerm)); term != 77 || err != nil {
			t.Errorf("%s: term %d, %v", c.name, term, err)
		}
	}
}

// TestI21ManyStartsKeepTheLogBounded: raft counts since its start, so a box
// that is started daily never compacts (R8, openbao 3342).
func TestI21ManyStartsKeepTheLogBounded(t *testing.T) {
	starts := 150
	if os.Getenv("FENGQIAO_FAULTS") == "full" {
		starts = 1000
	}
	o := Options{Trailing: 40}
	s, path := fresh(t, o)
	var n uint64
	for range starts {
		put(t, s, entries(n+1, n+9, 1, 1000))
		n += 9
		s = reopen(t, s, path, o)
		if err := s.Reconcile(n-2, 1); err != nil {
			t.Fatal(err)
		}
		if first, last := reach(t, s); last != n || last-first+1 > o.Trailing+9 {
			t.Fatalf("%d to %d", first, last)
		}
	}
	if n, err := size(filepath.Dir(path)); err != nil || n > 3<<20 {
		t.Errorf("the files have %d bytes, %v", n, err)
	}
}

func size(dir string) (n int64, err error) {
	return n, filepath.WalkDir(dir, func(_ string, d fs.DirEntry, err error) error {
		if err != nil || d.IsDir() {
			return err
		}
		info, err := d.Info()
		if err == nil {
			n += info.Size()
		}
		return err
	})
}

// TestLogIsBoundedWhileItRuns: by entries and by bytes, but never beyond
// what was applied.
func TestLogIsBoundedWhileItRuns(t *testing.T) {
	o := Options{Trailing: 100, MaxBytes: 1 << 20}
	s, _ := fresh(t, o)
	s.Release(1)
	put(t, s, entries(1, 3000, 1, 100))
	put(t, s, entries(3001, 3001, 1, 100))
	wantReach(t, s, 1, 3001)
	s.Release(3001)
	put(t, s, entries(3002, 3100, 1, 100))
	put(t, s, entries(3101, 3101, 1, 100))
	wantReach(t, s, 3001, 3101)
	s, path := fresh(t, o)
	for n := uint64(0); n < 6000; n += 50 {
		put(t, s, entries(n+1, n+50, 1, 100))
		s.Release(n + 50)
	}
	if first, last := reach(t, s); last-first > o.Trailing+300 {
		t.Errorf("%d entries", last-first+1)
	}
	n := uint64(6000)
	for ; n < 6400; n += 10 { // 400 times 10 kB
		put(t, s, entries(n+1, n+10, 1, 10_000))
		s.Release(n)
	}
	first, last := reach(t, s)
	if s.Bytes() > o.MaxBytes || last != n || first > n-10 {
		t.Errorf("%d bytes, %d to %d", s.Bytes(), first, last)
	}
	var err error
	for err == nil && n < 10_000 { // nothing more is applied
		if err = s.StoreLogs(entries(n+1, n+10, 1, 10_000)); err == nil {
			n += 10
		}
	}
	if !errors.Is(err, ErrFull) {
		t.Fatalf("%d: %v", n, err)
	}
	if first, last := reach(t, s); first > 6390 || last != n {
		t.Errorf("what is not applied was cut: %d to %d", first, last)
	}
	if err := errors.Join(s.SetUint64([]byte(keyTerm), 8), s.SetUint64([]byte(keyVoteTerm), 8),
		s.Set([]byte(keyVoteCand), []byte("c"))); err != nil {
		t.Errorf("a full log keeps no vote: %v", err)
	}
	s.Release(n)
	put(t, s, entries(n+1, n+10, 1, 10_000))
	s = reopen(t, s, path, o)
	wantLast := n + 10
	if _, last := reach(t, s); last != wantLast {
		t.Errorf("last is %d, want %d", last, wantLast)
	}
}

func TestOnlyAWriteThatFoundNoRoomMayBeRepeated(t *testing.T) {
	for err, want := range map[error]bool{
		&fs.PathError{Op: "write", Err: syscall.ENOSPC}: true,
		&fs.PathError{Op: "sync", Err: syscall.ENOSPC}:  false,
		syscall.ENOSPC: false, // of a sync of bbolt's
		syscall.EIO:    false,
	} {
		if got := errors.Is(full(err), ErrFull); got != want {
			t.Errorf("%v: %v", err, got)
		}
	}
	s, _ := fresh(t, Options{})
	put(t, s, entries(1, 1, 1, 0))
	file := s.segments[0].file
	other, err := os.Open(file.Name()) // for reading
	if err != nil {
		t.Fatal(err)
	}
	s.segments[0].file = other
	if err := s.StoreLogs(entries(2, 2, 1, 0)); err == nil {
		t.Fatal("stored in a file that cannot be written")
	}
	s.segments[0].file = file
	if err := errors.Join(other.Close(), s.StoreLogs(entries(2, 2, 1, 0))); err == nil {
		t.Error("goes on after a write whose outcome is unknown")
	}
	if _, err := s.LastIndex(); err == nil {
		t.Error("says how far it reaches after a write whose outcome is unknown")
	}
}

// segments gives the files of the log, oldest first.
func segments(t *testing.T, path string) []string {
	t.Helper()
	files, err := filepath.Glob(filepath.Join(logDir(path), "*"+segmentSuffix))
	if err != nil || len(files) == 0 {
		t.Fatal(files, err)
	}
	return files
}

// sample is one byte of so many, and every one where faults are looked for.
func sample(n int64) int64 {
	if os.Getenv("FENGQIAO_FAULTS") == "full" {
		return 1
	}
	return n
}

// TestCrashAtAnyByte cuts the newest segment everywhere, and writes zeros from
// there on, or over single sectors of what was written last: what was synced
// before stands, and of the last append all or nothing.
func TestCrashAtAnyByte(t *testing.T) {
	s, path := fresh(t, Options{})
	put(t, s, entries(1, 3, 1, 40))
	put(t, s, append(entries(4, 5, 1, 200), entries(6, 6, 1, 1200)...)) // with a sector of zeros
	end := s.segments[0].end
	s.Close()
	file := segments(t, path)[0]
	all, err := os.ReadFile(file)
	if err != nil {
		t.Fatal(err)
	}
	const before = 2 * 512 // where the last append begins
	all = all[:end+1024]
	crash := func(what string, at int64, b []byte) {
		t.Helper()
		if err := os.WriteFile(file, b, 0o600); err != nil {
			t.Fatal(err)
		}
		s, err := Open(path, Options{ServerID: server})
		if err != nil {
			t.Fatalf("%s at %d: %v", what, at, err)
		}
		_, last := reach(t, s)
		if last != 6 && last != 3 || at >= end && last != 6 {
			t.Fatalf("%s at %d: the log ends at %d", what, at, last)
		}
		for i := uint64(1); i <= last; i++ {
			if err := s.GetLog(i, new(raft.Log)); err != nil {
				t.Fatalf("%s at %d: %v", what, at, err)
			}
		}
		put(t, s, entries(last+1, last+1, 2, 0)) // it goes on behind, and is read again
		s = reopen(t, s, path, Options{})
		wantReach(t, s, 1, last+1)
		if err := errors.Join(s.GetLog(last+1, new(raft.Log)), s.Close()); err != nil {
			t.Fatalf("%s at %d: %v", what, at, err)
		}
	}
	step := sample(17)
	for at := int64(before); at <= end+step; at += step {
		crash("cut", at, all[:at])
		crash("zeros", at, append(bytes.Clone(all[:at]), make([]byte, int64(len(all))-at)...))
	}
	for at := int64(before); at < end; at += 512 {
		b := bytes.Clone(all)
		clear(b[at : at+512])
		crash("a sector lost", at, b)
	}
}

// TestSyncedFramesAreNotATail: what was synced, because something stands
// behind it, is missed.
func TestSyncedFramesAreNotATail(t *testing.T) {
	s, path := fresh(t, Options{})
	for i := uint64(1); i <= 3; i++ {
		put(t, s, entries(i, i, 1, 700))
	}
	s.Close()
	file := segments(t, path)[0]
	all, err := os.ReadFile(file)
	if err != nil {
		t.Fatal(err)
	}
	for _, lost := range [][2]int{{512, 1024}, {1024, 1536}, {512, 1536}, {1536, 2048}, {512, 2560}} {
		b := bytes.Clone(all)
		clear(b[lost[0]:lost[1]])
		if err := os.WriteFile(file, b, 0o600); err != nil {
			t.Fatal(err)
		}
		s, err := Open(path, Options{ServerID: server})
		for i := uint64(1); err == nil && i <= 3; i++ {
			err = s.GetLog(i, new(raft.Log))
		}
		if !errors.As(err, new(*CorruptError)) {
			t.Errorf("%v lost: %v", lost, err)
		}
		if s != nil {
			s.Close()
		}
	}
}

// TestLostSegmentIsMissed, whichever it is.
func TestLostSegmentIsMissed(t *testing.T) {
	o := Options{Trailing: 40}
	s, path := fresh(t, o)
	for i := uint64(1); i <= 20; i++ {
		put(t, s, entries(i, i, 1, 500))
	}
	s.Close()
	files := segments(t, path)
	if len(files) < 5 {
		t.Fatal(files)
	}
	for i, file := range files {
		if err := os.Rename(file, path+".away"); err != nil {
			t.Fatal(err)
		}
		o.ServerID = server
		s, err := Open(path, o)
		if err == nil {
			err = s.Reconcile(0, 0) // the first is what was not applied yet
		}
		for n := uint64(1); err == nil && n <= 20; n++ {
			err = s.GetLog(n, new(raft.Log))
		}
		if !errors.As(err, new(*CorruptError)) && !errors.As(err, new(*MissingError)) {
			t.Errorf("without segment %d: %v", i, err)
		}
		if s != nil {
			s.Close()
		}
		if err := os.Rename(path+".away", file); err != nil {
			t.Fatal(err)
		}
	}
}

// TestDamageIsFoundAndNamed flips bits in all that was written: every entry
// and promise reads as it was, or is an error. In an entry the error names it.
func TestDamageIsFoundAndNamed(t *testing.T) {
	random := scale.Rand(t)
	s, path := fresh(t, Options{})
	logs := entries(1, 40, 3, 150)
	for at := 0; at < len(logs); at += 4 {
		put(t, s, logs[at:at+4])
	}
	if err := errors.Join(s.SetUint64([]byte(keyVoteTerm), 3), s.Set([]byte(keyVoteCand), []byte("the candidate"))); err != nil {
		t.Fatal(err)
	}
	end := s.segments[0].end
	s.Close()
	flip := func(path, file string, at int64) (damaged []uint64, found bool) {
		b, err := os.ReadFile(file)
		if err != nil {
			t.Fatal(err)
		}
		b[at] ^= 1 << (at % 8)
		if err := os.WriteFile(file, b, 0o600); err != nil {
			t.Fatal(err)
		}
		s, err := Open(path, Options{ServerID: server})
		if err != nil {
			return nil, true
		}
		defer s.Close()
		for _, w := range logs {
			var got raft.Log
			var damage *CorruptError
			err := s.GetLog(w.Index, &got)
			switch {
			case errors.As(err, &damage):
				damaged, found = append(damaged, damage.Index), true
			case err != nil || got.Term != w.Term || got.Type != w.Type || !bytes.Equal(got.Data, w.Data):
				t.Errorf("byte %d of %s: entry %d reads as %+v, %v", at, filepath.Base(file), w.Index, got, err)
			}
		}
		candidate, err := s.Get([]byte(keyVoteCand))
		if err == nil && string(candidate) != "the candidate" || err != nil && !errors.As(err, new(*CorruptError)) {
			t.Errorf("byte %d: voted for %q, %v", at, candidate, err)
		}
		return damaged, found || err != nil
	}
	file := segments(t, path)[0]
	whole, err := os.ReadFile(file)
	if err != nil {
		t.Fatal(err)
	}
	whole = whole[:end+512]
	restore := func() {
		if err := os.WriteFile(file, whole, 0o600); err != nil {
			t.Fatal(err)
		}
	}
	for _, w := range logs { // the last append too, which a crash could have cut
		if got, _ := flip(path, file, int64(bytes.Index(whole, w.Data)+random.IntN(len(w.Data)))); len(got) != 1 || got[0] != w.Index {
			t.Errorf("damage at entry %d is named %v", w.Index, got)
		}
		restore()
	}
	for at := int64(0); at < end; at += sample(7) {
		_, found := flip(path, file, at)
		mark := bytes.Contains(whole[at-min(at, 7):at+8], frame.EndMark[:]) // nobody reads it in a whole frame
		if !found && whole[at] != 0 && !mark {
			t.Errorf("byte %d of the log was changed unseen", at)
		}
		restore()
	}
	promises, err := os.ReadFile(path)
	if err != nil {
		t.Fatal(err)
	}
	for at := range promises {
		if _, found := flip(path, path, int64(at)); !found {
			t.Errorf("byte %d of the promises was changed unseen", at)
		}
		if err := os.WriteFile(path, promises, 0o600); err != nil {
			t.Fatal(err)
		}
	}
}

func TestAppendCutAndReadAtOnce(t *testing.T) {
	s, _ := fresh(t, Options{Trailing: 100})
	put(t, s, entries(1, 1, 1, 0))
	var wg sync.WaitGroup
	done := make(chan struct{})
	wg.Go(func() {
		defer close(done)
		for n := uint64(1); n < 3000; n += 30 {
			if err := s.StoreLogs(entries(n+1, n+30, 1, 200)); err != nil {
				t.Error(err)
			}
			s.Release(n)
		}
	})
	for _, f := range []func() error{
		func() error {
			_, last := reach(t, s)
			err := s.GetLog(last, new(raft.Log))
			if first, _ := reach(t, s); errors.Is(err, raft.ErrLogNotFound) && first > last {
				return nil // cut meanwhile
			}
			return err
		},
		func() error {
			first, last := reach(t, s)
			if first == last {
				return nil // the reader's
			}
			return s.DeleteRange(first, first+(last-first)/2)
		},
		func() error { return s.SetUint64([]byte(keyTerm), 1) },
	} {
		wg.Go(func() {
			for {
				select {
				case <-done:
					return
				default:
					if err := f(); err != nil {
						t.Error(err)
						return
					}
				}
			}
		})
	}
	wg.Wait()
}

func TestSeed(t *testing.T) {
	s, path := fresh(t, Options{})
	put(t, s, entries(5, 9, 4, 0))
	if err := s.Seed(11, 6, []byte("c")); !errors.Is(err, ErrGap) {
		t.Fatal(err)
	}
	if err := s.Seed(10, 6, []byte("c")); err != nil {
		t.Fatal(err)
	}
	s = reopen(t, s, path, Options{})
	var l raft.Log
	term, err := s.GetUint64([]byte(keyTerm))
	if err = errors.Join(err, s.GetLog(10, &l)); err != nil || term != 6 || l.Term != 6 || l.Type != raft.LogConfiguration {
		t.Fatalf("term %d, %+v, %v", term, l, err)
	}
}

func FuzzDecode(f *testing.F) {
	f.Add(uint64(1), appendEntry(nil, &raft.Log{Index: 1, Term: 2, Data: []byte("d")}))
	f.Add(
		uint64(7),
		appendEntry(nil, &raft.Log{Index: 7, Type: raft.LogConfiguration, Extensions: []byte("e"), AppendedAt: time.Unix(5, 6)}),
	)
	f.Add(uint64(0), []byte{})
	f.Fuzz(func(t *testing.T, index uint64, b []byte) {
		sealed := binary.BigEndian.AppendUint32(bytes.Clone(b), sum(be64(index), b)) // what was made up under the right checksum
		for _, b := range [][]byte{b, sealed} {
			var l raft.Log
			if decode(index, bytes.Clone(b), &l) == nil && !bytes.Equal(appendEntry(nil, &l), b) {
				t.Errorf("%x is read as %+v", b, l)
			}
		}
	})
}

// FuzzSegment: no bytes make the reader panic, or find an entry outside.
func FuzzSegment(f *testing.F) {
	g := &segment{number: 3, first: 5, end: 512}
	b, _ := g.encode(make([]byte, 0, 4096), entries(5, 7, 1, 100))
	f.Add(b, uint32(0))
	f.Add(append(bytes.Clone(b), b...), uint32(9))
	f.Fuzz(func(t *testing.T, frames []byte, length uint32) {
		b := append(make([]byte, 512), frames...)
		for _, sealed := range []bool{false, true} {
			if sealed && len(frames) >= frameHead { // what was made up under the right checksum
				binary.BigEndian.PutUint32(b[512+4:], length)
				binary.BigEndian.PutUint32(b[512+24:], g.headSum(b[512:], 512))
			}
			places, end, err := g.parse(b)
			if err == nil && end < 512 {
				t.Errorf("ends at %d", end)
			}
			for _, p := range places {
				if int64(p.at)+int64(p.size) > int64(len(b)) {
					t.Errorf("%+v of %d bytes", p, len(b))
				}
			}
		}
	})
}
