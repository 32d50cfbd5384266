package raftstore

import (
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"strings"

	"github.com/hashicorp/raft"

	"github.com/fengqiao/fengqiao/cluster/envelope/disk"
)

// The log is what its segments say, the newest having the last word: each
// begins at an index, and with it end all that were begun before. So entries
// are cut off by beginning a segment, in one rename, and nothing that was
// written is ever changed. The oldest go as whole files.

// openLog reads how far the segments reach.
func (s *Store) openLog() error {
	if err := disk.MkdirAll(s.dir); err != nil {
		return err
	}
	files, err := os.ReadDir(s.dir) // in the order of their numbers
	if err != nil {
		return err
	}
	var over []*segment
	for _, f := range files {
		if !strings.HasSuffix(f.Name(), segmentSuffix) {
			if err := os.Remove(filepath.Join(s.dir, f.Name())); err != nil { // begun, and cut off by a crash
				return err
			}
			continue
		}
		g, err := openSegment(filepath.Join(s.dir, f.Name()))
		if err != nil {
			return err
		}
		var ended []*segment
		s.segments, ended = replaced(s.segments, g)
		over = append(over, ended...)
	}
	if err := s.remove(over); err != nil {
		return err
	}
	newest := s.promises.segment
	if len(s.segments) == 0 {
		if newest != 0 {
			return &CorruptError{Reason: "the log is gone"}
		}
		return s.begin(0, true)
	}
	g := s.segments[len(s.segments)-1]
	if g.number < newest {
		return &CorruptError{Reason: fmt.Sprintf("segment %d of the log is gone", newest)}
	}
	if err := g.recover(); err != nil {
		return err
	}
	s.last = g.last()
	return s.promise(func(p *promises) { p.segment = g.number })
}

// replaced gives the segments that still count once g is begun, g with them,
// and those that do not.
func replaced(segments []*segment, g *segment) (left, over []*segment) {
	keep := len(segments)
	for keep > 0 && (g.anew || segments[keep-1].first >= g.first) {
		keep--
	}
	return append(segments[:keep:keep], g), segments[keep:]
}

// begin ends the log before first, or empties it, and has a new segment go on
// there.
func (s *Store) begin(first uint64, anew bool) error {
	number := uint64(1)
	if n := len(s.segments); n > 0 {
		number = s.segments[n-1].number + 1
		if err := s.segments[n-1].finish(); err != nil {
			return err
		}
	}
	g, err := createSegment(s.dir, number, first, anew)
	if err != nil {
		return err
	}
	if err := s.promise(func(p *promises) { p.segment = number }); err != nil {
		return errors.Join(err, s.remove([]*segment{g}))
	}
	s.mu.Lock()
	var over []*segment
	s.segments, over = replaced(s.segments, g)
	s.last = g.last()
	s.mu.Unlock()
	return s.remove(over)
}

func (s *Store) remove(segments []*segment) error {
	for _, g := range segments { // one after another, so that a crash leaves no hole
		if err := errors.Join(g.file.Close(), os.Remove(g.file.Name()), disk.SyncDir(s.dir)); err != nil {
			return err
		}
	}
	return nil
}

func (s *Store) append(logs []*raft.Log) error {
	next := s.last + 1
	if s.last == 0 {
		next = logs[0].Index
	}
	for i, l := range logs {
		if l.Index == 0 || l.Index != next+uint64(i) {
			return fmt.Errorf("%w: %d after %d", ErrGap, l.Index, next+uint64(i)-1)
		}
	}
	need := frameSize(logs)
	if err := s.trim(need); err != nil {
		return err
	}
	if n := s.Bytes() + need; n > s.maxBytes {
		return fmt.Errorf("%w: %d bytes of entries that are not applied, %d allowed", ErrFull, n, s.maxBytes)
	}
	g := s.segments[len(s.segments)-1]
	full := g.end > s.maxBytes/portions || uint64(len(g.places)) > s.trailing/portions
	if full || s.last == 0 && g.first != next {
		if err := s.begin(next, s.last == 0); err != nil {
			return err
		}
		g = s.segments[len(s.segments)-1]
	}
	var places []place
	s.frame, places = g.encode(s.frame[:0], logs)
	if err := g.write(s.frame); err != nil {
		return err
	}
	s.mu.Lock()
	defer s.mu.Unlock()
	g.places = append(g.places, places...)
	g.end += int64(len(s.frame))
	s.last = g.last()
	return nil
}

// trim drops the oldest segments that the bounds leave no place for, beside so
// many bytes more.
func (s *Store) trim(need int64) error {
	return s.drop(func(end uint64) bool {
		return end+s.trailing <= s.last || s.Bytes()+need > s.maxBytes
	})
}

// drop removes the oldest segments while may allows it for their last entry.
// The entry at the floor stays, for whoever continues from it.
func (s *Store) drop(may func(end uint64) bool) error {
	s.mu.RLock()
	floor := s.floor
	s.mu.RUnlock()
	for len(s.segments) > 1 {
		end := s.segments[1].first - 1
		if end >= min(floor, s.last) || !may(end) {
			return nil
		}
		s.mu.Lock()
		oldest := s.segments[:1:1]
		s.segments = s.segments[1:]
		s.mu.Unlock()
		if err := s.remove(oldest); err != nil {
			return err
		}
	}
	return nil
}
