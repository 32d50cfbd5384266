package journal

import (
	"errors"
	"fmt"
	"io/fs"

	"github.com/fengqiao/fengqiao/cluster/envelope"
)

// Follower reads the groups of one incarnation in order, behind the writer
// or long after it. It reads nothing that was not answered yet, so that it
// never takes a group that is being written for damage.
type Follower struct {
	files        FS
	dir, history string
	origin       envelope.Hash
	incarnation  uint32
	next         uint64 // the first sequence that was not read
	end          uint64 // at which the next segment begins
	open         *reader
}

// Follow begins with the group that holds the sequence from.
func Follow(files FS, dir, history string, origin envelope.Hash, incarnation uint32, from uint64) *Follower {
	if files == nil {
		files = OS
	}
	return &Follower{files: files, dir: dir, history: history, origin: origin, incarnation: incarnation, next: from}
}

// Next gives the next group; ok is false when nothing up to answered is
// left to read. After an error the follower is of no use.
func (f *Follower) Next(answered uint64) (g envelope.Replayed, ok bool, err error) {
	for f.next <= answered {
		if f.open == nil || f.open.next >= f.end {
			if err := f.seek(); err != nil {
				return g, false, err
			}
		}
		g, err := f.open.read()
		if errors.Is(err, errEnd) {
			if err := f.goOn(); err != nil {
				return g, false, err
			}
			continue
		}
		if err != nil {
			return g, false, err
		}
		if g.Head.Seq >= f.next {
			f.next = g.Head.Seq + 1
			return g, true, nil
		}
	}
	return g, false, nil
}

// goOn follows the writer, who has made the file longer or begun another.
func (f *Follower) goOn() error {
	size, err := f.open.file.Size()
	if err != nil || size > f.open.size {
		f.open.size = size
		return err
	}
	before := f.open.seg.first
	if err := f.seek(); err != nil {
		return err
	}
	if f.open.seg.first == before {
		return fmt.Errorf("%w: %d of incarnation %d", envelope.ErrNotInJournal, f.next, f.incarnation)
	}
	return nil
}

// whileTheyMove reads segments again when one was moved to history between
// being listed and being opened. Those who list look into the journal first,
// so that none is missed on its way.
func whileTheyMove(read func() error) (err error) {
	for range 10 {
		if err = read(); !errors.Is(err, fs.ErrNotExist) {
			return err
		}
	}
	return err
}

// seek opens the segment that holds the next sequence.
func (f *Follower) seek() error {
	if err := f.Close(); err != nil {
		return err
	}
	return whileTheyMove(f.find)
}

func (f *Follower) find() error {
	segments, err := list(f.files, f.dir, f.history)
	if err != nil {
		return err
	}
	for i := len(segments) - 1; i >= 0; i-- {
		s := segments[i]
		if s.incarnation != f.incarnation || s.first > f.next {
			continue
		}
		f.open, err = openReader(f.files, s, f.origin)
		f.end = limit(segments, i)
		return err
	}
	return fmt.Errorf("%w: no segment of incarnation %d has %d", envelope.ErrNotInJournal, f.incarnation, f.next)
}

// Close closes the file that is being read.
func (f *Follower) Close() error {
	if f.open == nil {
		return nil
	}
	file := f.open.file
	f.open = nil
	return file.Close()
}

// Life is how much an incarnation has said.
type Life struct {
	Incarnation uint32
	Last        uint64 // sequence
}

// Lives lists the incarnations of a box that have ended, in order; present
// is the one that goes on.
func Lives(files FS, dir, history string, origin envelope.Hash, present uint32) (lives []Life, err error) {
	if files == nil {
		files = OS
	}
	err = whileTheyMove(func() error {
		lives, err = endedLives(files, dir, history, origin, present)
		return err
	})
	return lives, err
}

func endedLives(files FS, dir, history string, origin envelope.Hash, present uint32) (lives []Life, err error) {
	segments, err := list(files, dir, history)
	if err != nil {
		return nil, err
	}
	for i, s := range segments {
		if s.incarnation >= present || limit(segments, i) != endless {
			continue
		}
		r, err := openReader(files, s, origin)
		if err != nil {
			return nil, err
		}
		err = r.each(endless, func(envelope.Replayed) error { return nil })
		if err = errors.Join(err, r.file.Close()); err != nil {
			return nil, err
		}
		if r.next > 1 {
			lives = append(lives, Life{Incarnation: s.incarnation, Last: r.next - 1})
		}
	}
	return lives, nil
}

// Between visits the groups that hold the operations from one to another of
// an incarnation.
func Between(
	files FS,
	dir, history string,
	origin envelope.Hash,
	incarnation uint32,
	from, through uint64,
	visit func(envelope.Replayed) error,
) (err error) {
	f := Follow(files, dir, history, origin, incarnation, from)
	defer func() { err = errors.Join(err, f.Close()) }()
	for {
		g, ok, err := f.Next(through)
		if err != nil || !ok {
			return err
		}
		if err := visit(g); err != nil {
			return err
		}
	}
}
