// Package raftstore keeps a Raft member's log in append-only segments, and its term, vote and name in a small file
// beside them. A store is created only on request, because silently creating one would forget votes.
//
// It is made for hashicorp/raft v1.8.0: the log can have no gap (issue 697), and a vote is written with its term or not
// at all (issue 661). Neither raft-wal v0.4.2 nor raft-boltdb v2.3.1 builds with that version or fixes 661. raft-wal
// also stops for good at the gap left by a crash after a snapshot, and bbolt syncs twice per append.
package raftstore

import (
	"cmp"
	"encoding/binary"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"sort"
	"strings"
	"sync"
	"syscall"

	"github.com/hashicorp/raft"

	"github.com/fengqiao/fengqiao/cluster/envelope/disk"
)

// Options say whose store it is and how large it may become.
type Options struct {
	// ServerID is the member's name. It is given once: whoever lost the
	// store, or holds an older copy of it, has to take a new one.
	ServerID string
	// New makes the files, which must not be there yet.
	New bool
	// MaxBytes bounds the log on disk; 1 GiB when zero.
	MaxBytes int64
	// Trailing is how many entries are kept though they are applied; 300,000
	// when zero. They are given up where MaxBytes asks for it.
	Trailing uint64
}

const (
	defaultMaxBytes = 1 << 30
	defaultTrailing = 300_000

	// portions is how many segments the bounds hold: the oldest goes as a whole.
	portions = 64
)

// What raft calls its promises.
const (
	keyTerm     = "CurrentTerm"
	keyVoteTerm = "LastVoteTerm"
	keyVoteCand = "LastVoteCand"
)

// errNotFound has the one text by which raft knows it.
var errNotFound = errors.New("not found")

var (
	// ErrFull: the bound or the disk leaves no room; nothing was changed, and
	// the same entries may come again.
	ErrFull = errors.New("raftstore: no room")
	// ErrGap: an append does not continue the log.
	ErrGap = errors.New("raftstore: entries do not continue the log")
)

// ServerError says that the file was written under another name.
type ServerError struct{ Stored, Given string }

func (e *ServerError) Error() string {
	return fmt.Sprintf("raftstore: the file belongs to server %q, not %q", e.Stored, e.Given)
}

// CorruptError names what does not read as it was written: the entry of an
// index, or with index zero something else.
type CorruptError struct {
	Index  uint64
	Reason string
}

func (e *CorruptError) Error() string {
	if e.Index == 0 {
		return "raftstore: damaged: " + e.Reason
	}
	return fmt.Sprintf("raftstore: entry %d is damaged: %s", e.Index, e.Reason)
}

// MissingError says that the log and what was applied do not meet: entries
// between them are in neither.
type MissingError struct{ Applied, First uint64 }

func (e *MissingError) Error() string {
	return fmt.Sprintf("raftstore: the log begins at %d, applied is %d", e.First, e.Applied)
}

// Store implements raft.LogStore, raft.StableStore and
// raft.MonotonicLogStore. All methods may be called concurrently.
type Store struct {
	path     string // of the promises
	dir      string // of the segments
	maxBytes int64
	trailing uint64

	write sync.Mutex // one change at a time; held over mu
	frame []byte     // the last one's memory

	mu       sync.RWMutex
	segments []*segment // oldest first, never none; the last is written
	last     uint64     // 0 when the log is empty
	floor    uint64     // applied: entries before this one may go
	failed   error      // an earlier write's, whose outcome is unknown
	promises promises   // as they are on disk
	voteTerm uint64     // of the vote whose candidate is still to come
}

var (
	_ raft.LogStore          = (*Store)(nil)
	_ raft.StableStore       = (*Store)(nil)
	_ raft.MonotonicLogStore = (*Store)(nil)
)

// Open opens the store whose promises are the file at path; its log is the
// folder beside it that ends in .log. fs.ErrNotExist when it should be there
// and is not, *ServerError when it is another's, *CorruptError when it is
// damaged: each time its promises are lost, and the member must come in again
// under a new name.
func Open(path string, o Options) (*Store, error) {
	if o.ServerID == "" {
		return nil, errors.New("raftstore: a store needs the name of its server")
	}
	if o.New {
		if err := create(path, o.ServerID); err != nil {
			return nil, err
		}
	}
	s := newStore(path, o)
	var err error
	if s.promises, err = readPromises(path); err != nil {
		return nil, err
	}
	if s.promises.server != o.ServerID {
		return nil, &ServerError{Stored: s.promises.server, Given: o.ServerID}
	}
	if err := s.openLog(); err != nil {
		return nil, errors.Join(err, s.Close())
	}
	return s, nil
}

func newStore(path string, o Options) *Store {
	return &Store{
		path:     path,
		dir:      logDir(path),
		maxBytes: cmp.Or(o.MaxBytes, defaultMaxBytes),
		trailing: cmp.Or(o.Trailing, defaultTrailing),
	}
}

func logDir(path string) string { return strings.TrimSuffix(path, filepath.Ext(path)) + ".log" }

// Remove removes the store at path, its promises first: a crash leaves them
// with all of their log, or none.
func Remove(path string) error {
	if err := os.Remove(path); err != nil && !errors.Is(err, fs.ErrNotExist) {
		return err
	}
	return errors.Join(disk.SyncDir(filepath.Dir(path)), os.RemoveAll(logDir(path)))
}

// Close closes the files.
func (s *Store) Close() (err error) {
	for _, g := range s.segments {
		err = errors.Join(err, g.file.Close())
	}
	return err
}

// IsMonotonic tells raft to empty the log after a snapshot instead of
// leaving a gap in it.
func (s *Store) IsMonotonic() bool { return true }

// FirstIndex is the index of the oldest entry, 0 when there is none.
func (s *Store) FirstIndex() (uint64, error) {
	s.mu.RLock()
	defer s.mu.RUnlock()
	return s.firstIndex(), s.failed
}

func (s *Store) firstIndex() uint64 {
	if s.last == 0 {
		return 0
	}
	return s.segments[0].first
}

// LastIndex is the index of the newest entry, 0 when there is none.
func (s *Store) LastIndex() (uint64, error) {
	s.mu.RLock()
	defer s.mu.RUnlock()
	return s.last, s.failed
}

// Bytes is what the log takes on disk, without room that is kept for more.
func (s *Store) Bytes() (n int64) {
	s.mu.RLock()
	defer s.mu.RUnlock()
	for _, g := range s.segments {
		n += g.end
	}
	return n
}

// GetLog reads an entry: raft.ErrLogNotFound where there is none,
// *CorruptError where it is not what was written.
func (s *Store) GetLog(index uint64, out *raft.Log) error {
	s.mu.RLock()
	defer s.mu.RUnlock()
	if index == 0 || index < s.firstIndex() || index > s.last {
		return raft.ErrLogNotFound
	}
	behind := sort.Search(len(s.segments), func(i int) bool { return s.segments[i].first > index })
	b, err := s.segments[behind-1].read(index)
	if err != nil {
		return err
	}
	return decode(index, b, out)
}

// StoreLog appends one entry.
func (s *Store) StoreLog(l *raft.Log) error { return s.StoreLogs([]*raft.Log{l}) }

// StoreLogs appends entries with one sync, and drops the oldest where the log
// is longer than it may be. ErrGap when they do not continue the log.
func (s *Store) StoreLogs(logs []*raft.Log) error {
	if len(logs) == 0 {
		return nil
	}
	return s.change(func() error { return s.append(logs) })
}

// DeleteRange removes entries from either end, as raft does. Of the oldest
// it removes whole segments that Release allows, so some may stay.
func (s *Store) DeleteRange(lo, hi uint64) error {
	return s.change(func() error {
		first, last := s.firstIndex(), s.last
		switch {
		case last == 0 || hi < first || lo > last || lo > hi:
			return nil
		case lo <= first && hi >= last:
			return s.begin(0, true)
		case lo <= first:
			return s.drop(func(end uint64) bool { return end <= hi })
		case hi >= last:
			return s.begin(lo, false)
		}
		return fmt.Errorf("%w: %d to %d lie inside it, which reaches from %d to %d", ErrGap, lo, hi, first, last)
	})
}

// Reconcile makes the log fit what was applied, before raft starts: index
// and term of the last entry that the state machine keeps, zero for none.
//
// A log that ends before it, or has another entry there, was overtaken by a
// snapshot: all of it is at or below applied, or provably never agreed, and
// goes (Raft, figure 13, rule 7). A log that begins after it, or lacks what
// should be inside, is *MissingError or *CorruptError.
func (s *Store) Reconcile(applied, term uint64) error {
	s.mu.RLock()
	first, last := s.firstIndex(), s.last
	s.mu.RUnlock()
	overtaken := last != 0 && last < applied
	switch {
	case first > applied+1:
		return &MissingError{Applied: applied, First: first}
	case !overtaken && first != 0 && first <= applied:
		var l raft.Log
		if err := s.GetLog(applied, &l); err != nil {
			return err
		}
		overtaken = l.Term != term
	}
	if overtaken {
		if err := s.DeleteRange(first, last); err != nil {
			return err
		}
	}
	s.Release(applied)
	return s.change(
		func() error { return s.trim(0) },
	) // openbao 3342: raft counts entries since its start, and cuts nothing on a box that is started often
}

// Release says how far the state machine has kept what it applied, so that
// appending may cut the log up to there.
func (s *Store) Release(applied uint64) {
	s.mu.Lock()
	s.floor = max(s.floor, applied)
	s.mu.Unlock()
}

// Seed appends the configuration that a group begins with, under a new term.
// A crash between the two leaves the term, and it is done again. Whoever
// starts on it has nobody else to ask.
func (s *Store) Seed(index, term uint64, configuration []byte) error {
	if err := s.SetUint64([]byte(keyTerm), term); err != nil {
		return err
	}
	return s.StoreLog(&raft.Log{Index: index, Term: term, Type: raft.LogConfiguration, Data: configuration})
}

// SetUint64 keeps raft's term. That of a vote waits for its candidate: a crash
// between the two would leave the new term beside the old candidate, who would
// be granted it unasked.
func (s *Store) SetUint64(key []byte, v uint64) error {
	switch string(key) {
	case keyVoteTerm:
		s.mu.Lock()
		defer s.mu.Unlock()
		s.voteTerm = v
		return nil
	case keyTerm:
		return s.change(func() error { return s.promise(func(p *promises) { p.term = v }) })
	}
	return fmt.Errorf("raftstore: no number is called %s", key)
}

// Set keeps the candidate of a vote with its term.
func (s *Store) Set(key, v []byte) error {
	if string(key) != keyVoteCand {
		return fmt.Errorf("raftstore: no value is called %s", key)
	}
	s.mu.RLock()
	term := s.voteTerm
	s.mu.RUnlock()
	return s.change(func() error { return s.promise(func(p *promises) { p.voteTerm, p.candidate = term, string(v) }) })
}

// GetUint64 gives a term that was kept.
func (s *Store) GetUint64(key []byte) (uint64, error) {
	s.mu.RLock()
	defer s.mu.RUnlock()
	switch {
	case string(key) == keyTerm:
		return s.promises.term, nil
	case string(key) == keyVoteTerm && s.promises.voteTerm != 0:
		return s.promises.voteTerm, nil
	}
	return 0, errNotFound
}

// Get gives the candidate who had the vote.
func (s *Store) Get(key []byte) ([]byte, error) {
	s.mu.RLock()
	defer s.mu.RUnlock()
	if string(key) != keyVoteCand || s.promises.voteTerm == 0 {
		return nil, errNotFound
	}
	return []byte(s.promises.candidate), nil
}

// change does f, which changes one thing. After ErrFull and ErrGap nothing has
// changed. After any other failure it is unknown what is on disk, and the
// store refuses from then on.
func (s *Store) change(f func() error) error {
	s.write.Lock()
	defer s.write.Unlock()
	if _, err := s.LastIndex(); err != nil {
		return err
	}
	err := full(f())
	if err != nil && !errors.Is(err, ErrFull) && !errors.Is(err, ErrGap) {
		s.mu.Lock()
		s.failed = err
		s.mu.Unlock()
	}
	return err
}

// full names a write that found no room. A sync that fails for want of room
// is no such thing: what it left on disk is unknown.
func full(err error) error {
	var file *fs.PathError
	if errors.As(err, &file) && file.Op != "sync" && (errors.Is(file.Err, syscall.ENOSPC) || errors.Is(file.Err, syscall.EDQUOT)) {
		return fmt.Errorf("%w: %w", ErrFull, err)
	}
	return err
}

func be64(v uint64) []byte { return binary.BigEndian.AppendUint64(nil, v) }
