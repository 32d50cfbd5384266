package audit

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"sort"

	"github.com/fengqiao/fengqiao/cluster/envelope"
)

// blockEntries is how many entries share one line of the index in memory.
const blockEntries = 256

// block is a run of entries in one file. It lets a reader begin at any entry, or read a period, without reading whole files.
type block struct {
	file             string
	start, end       int64
	before, last     Head
	earliest, latest int64 // A wrong clock leaves the entries out of order.
}

// advance makes the entry at an offset the newest. The caller holds mu, or is the log's only user.
func (l *Log) advance(file string, offset, at int64, body []byte) {
	if n := len(l.blocks); n == 0 || l.blocks[n-1].file != file || l.head.Seq-l.blocks[n-1].before.Seq >= blockEntries {
		l.blocks = append(l.blocks, block{file: file, start: offset, before: l.head, earliest: at, latest: at})
	}
	l.head = Head{Seq: l.head.Seq + 1, Hash: envelope.Sum(body)}
	b := &l.blocks[len(l.blocks)-1]
	b.end, b.last, b.earliest, b.latest = offset+frameSize(body), l.head, min(b.earliest, at), max(b.latest, at)
}

// Stored is an entry with the bytes that its hash covers.
type Stored struct {
	Entry Entry
	Head  Head
	Body  []byte
}

// blocksAfter returns the blocks that have entries after seq.
func (l *Log) blocksAfter(seq uint64) []block {
	l.mu.Lock()
	defer l.mu.Unlock()
	return slices.Clone(l.blocks[sort.Search(len(l.blocks), func(i int) bool { return l.blocks[i].last.Seq > seq }):])
}

// read returns the entries of a block, if they are still those that were written.
func (b block) read(dir string) ([]Stored, error) {
	f, err := os.Open(filepath.Join(dir, b.file))
	if err != nil {
		return nil, err
	}
	data := make([]byte, b.end-b.start)
	_, err = f.ReadAt(data, b.start)
	if err = errors.Join(err, f.Close()); err != nil {
		return nil, err
	}
	out, head := make([]Stored, 0, b.last.Seq-b.before.Seq), b.before
	for at := 0; at < len(data); {
		body, n, whole := entryIn(data[at:])
		if !whole {
			return nil, &DamageError{File: b.file, Offset: b.start + int64(at), Reason: "checksum"}
		}
		s, err := follow(head, body)
		if err != nil {
			return nil, &DamageError{File: b.file, Offset: b.start + int64(at), Reason: err.Error()}
		}
		out, head, at = append(out, s), s.Head, at+n
	}
	if head != b.last {
		return nil, &DamageError{File: b.file, Offset: b.start, Reason: fmt.Sprintf("entry %d is not the one that was written", b.last.Seq)}
	}
	return out, nil
}

// follow decodes the entry that must come after head.
func follow(head Head, body []byte) (Stored, error) {
	var e Entry
	if err := envelope.Unmarshal(body, &e); err != nil {
		return Stored{}, err
	}
	if e.Seq != head.Seq+1 || e.Prev != head.Hash {
		return Stored{}, fmt.Errorf("entry %d does not follow %d", e.Seq, head.Seq)
	}
	return Stored{Entry: e, Head: Head{Seq: e.Seq, Hash: envelope.Sum(body)}, Body: body}, nil
}

// After returns the entries that follow seq, oldest first, as many as fit into size bytes and at least one.
func (l *Log) After(seq uint64, size int) (out []Stored, err error) {
	for _, b := range l.blocksAfter(seq) {
		entries, err := b.read(l.dir)
		if err != nil {
			return nil, err
		}
		for _, s := range entries {
			if s.Head.Seq <= seq {
				continue
			}
			if size -= len(s.Body); size < 0 && len(out) > 0 {
				return out, nil
			}
			out = append(out, s)
		}
	}
	return out, nil
}

// Has reports whether an entry is part of the chain. The zero head is part of every chain.
func (l *Log) Has(h Head) (bool, error) {
	if h.Seq == 0 || h == l.Head() {
		return true, nil
	}
	next, err := l.After(h.Seq-1, 0)
	return len(next) > 0 && next[0].Head == h, err
}

// Each visits the matching entries, oldest first, until visit fails. Limit and Soon do not apply.
func (l *Log) Each(ctx context.Context, f Filter, visit func(Entry) error) error {
	for _, b := range l.blocksAfter(f.After) {
		if f.From != 0 && b.latest < f.From || f.To != 0 && b.earliest >= f.To {
			continue
		}
		entries, err := b.read(l.dir)
		if err = cmp.Or(err, ctx.Err()); err != nil {
			return err
		}
		for _, s := range entries {
			if !f.matches(s.Entry) {
				continue
			}
			if err := visit(s.Entry); err != nil {
				return err
			}
		}
	}
	return nil
}
