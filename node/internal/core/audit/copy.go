package audit

import (
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strconv"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/cluster/envelope/disk"
)

// keptFile has the number of a copy's last entry that is known to be on disk. A batch is synced once, so a power cut can
// leave any part of it, and whatever follows that entry is cut when the copy opens.
const keptFile = "kept"

// Copy keeps the entries of another box's log in the order of their arrival, in a chain of its own. When that log goes back
// in a restore, the copy keeps what the log has lost and goes on with what it writes since. A copy holds no file open.
type Copy struct{ log *Log }

// OpenCopy verifies the copy in a directory, or begins one.
func OpenCopy(dir string) (*Copy, error) {
	var kept *uint64
	text, err := os.ReadFile(filepath.Join(dir, keptFile))
	if err == nil {
		kept = new(uint64)
		*kept, err = strconv.ParseUint(string(text), 10, 64)
	}
	if err != nil && !errors.Is(err, fs.ErrNotExist) {
		return nil, err
	}
	l, err := open(dir, kept)
	if err != nil {
		return nil, err
	}
	c := &Copy{l}
	if err := l.Close(); err != nil || kept != nil && *kept == l.head.Seq {
		return c, err
	}
	return c, c.keep(l.head.Seq) // The copy is new, or an archive caught the log before a batch and the number after it.
}

// Log is for reading. Its entries have a Source.
func (c *Copy) Log() *Log { return c.log }

func (c *Copy) keep(seq uint64) error {
	return disk.WriteFile(filepath.Join(c.log.dir, keptFile), strconv.AppendUint(nil, seq, 10))
}

// Sources names the originals of the n entries that arrived before the newest skip ones, the newest first.
// The first of them that a log has is the one after which it must go on sending.
func (c *Copy) Sources(skip, n uint64) (out []Head, err error) {
	newest := c.log.Head().Seq
	newest -= min(skip, newest)
	after := newest - min(n, newest)
	for _, b := range c.log.blocksAfter(after) {
		if b.before.Seq >= newest {
			break
		}
		entries, err := b.read(c.log.dir)
		if err != nil {
			return nil, err
		}
		for _, s := range entries {
			if s.Entry.Source == nil {
				return nil, &DamageError{File: b.file, Offset: b.start, Reason: fmt.Sprintf("entry %d is no copy", s.Head.Seq)}
			}
			if after < s.Head.Seq && s.Head.Seq <= newest {
				out = append(out, *s.Entry.Source)
			}
		}
	}
	slices.Reverse(out)
	return out, nil
}

// Add keeps the bodies that follow an entry of the original log, all or none, and returns the last of them.
func (c *Copy) Add(after Head, bodies [][]byte) (Head, error) {
	l := c.log
	l.mu.Lock()
	defer l.mu.Unlock()
	var frames []byte
	var batch []Stored
	own := l.head
	for _, body := range bodies {
		s, err := follow(after, body)
		if err != nil {
			return Head{}, fmt.Errorf("audit: %w", err)
		}
		e := s.Entry
		e.Seq, e.Prev, e.Source = own.Seq+1, own.Hash, &s.Head
		copied, err := envelope.Marshal(e)
		if err != nil {
			return Head{}, err
		}
		if len(copied) > maxCopied {
			return Head{}, fmt.Errorf("audit: entry of %d bytes", len(body))
		}
		after, own = s.Head, Head{Seq: e.Seq, Hash: envelope.Sum(copied)}
		batch, frames = append(batch, Stored{Entry: e, Body: copied}), appendFrame(frames, copied)
	}
	if err := c.write(frames); err != nil {
		return Head{}, err
	}
	if err := c.keep(own.Seq); err != nil { // This also syncs the directory, and so a new file's name.
		return Head{}, err
	}
	for _, s := range batch {
		l.advance(l.name, l.size, s.Entry.At, s.Body)
		l.size += frameSize(s.Body)
	}
	return after, nil
}

// write puts frames behind the newest entry, in place of what a batch that failed left there.
func (c *Copy) write(frames []byte) error {
	l := c.log
	name, size, create := l.name, l.size, 0
	if size > l.limit {
		name, size, create = fileName(l.head.Seq+1), 0, os.O_CREATE
	}
	f, err := os.OpenFile(filepath.Join(l.dir, name), os.O_WRONLY|create, 0o600)
	if err != nil {
		return err
	}
	l.name, l.size = name, size
	_, err = f.WriteAt(frames, size)
	return errors.Join(err, f.Truncate(size+int64(len(frames))), f.Sync(), f.Close())
}
