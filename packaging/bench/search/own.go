package main

import (
	"bufio"
	"bytes"
	"cmp"
	"context"
	"errors"
	"fmt"
	"hash/fnv"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"syscall"
	"time"

	"github.com/fengqiao/fengqiao/search"
)

// own is the index of Fengqiao, with texts to highlight from the file.
type own struct {
	index *search.Index
	dir   string
	texts *os.File
	lines []line // by id
	cost  cost
}

// line is where a record stands. What is measured is the memory of the index,
// so this table keeps a hash in place of the id.
type line struct {
	id   uint64
	at   int64
	size int
}

func hashOf(id []byte) uint64 {
	h := fnv.New64a()
	h.Write(id)
	return h.Sum64()
}

func byID(a, b line) int { return cmp.Compare(a.id, b.id) }

func openOwn(dir, records string) (*own, error) {
	texts, err := os.Open(records)
	if err != nil {
		return nil, err
	}
	o := &own{dir: dir, texts: texts}
	if err := o.findLines(); err != nil {
		return nil, err
	}
	if o.index, err = search.Open(dir); err != nil || !o.index.Status().Rebuilding {
		return o, err
	}
	src, err := newSource(records, len(o.lines))
	if err != nil {
		return nil, err
	}
	defer src.file.Close()
	start, before := time.Now(), processor()
	if err := o.index.Refill(context.Background(), src, func(int) {}); err != nil {
		return nil, err
	}
	o.cost.Wall = time.Since(start)
	for last := time.Duration(0); processor()-last > 50*time.Millisecond; time.Sleep(time.Second) {
		last = processor() // segments are still being merged
	}
	o.cost.Processor = processor() - before
	return o, nil
}

func (o *own) findLines() error {
	r, at := bufio.NewReaderSize(o.texts, 1<<20), int64(0)
	for {
		text, err := r.ReadSlice('\n')
		if len(text) == 0 {
			slices.SortFunc(o.lines, byID)
			return nil
		}
		if err != nil {
			return err
		}
		id, _, _ := bytes.Cut(text, []byte{'\t'})
		o.lines = append(o.lines, line{hashOf(id), at, len(text)})
		at += int64(len(text))
	}
}

func (o *own) name() string { return "fengqiao" }

func (o *own) close() error { return errors.Join(o.index.Close(), o.texts.Close()) }

func (o *own) used() cost {
	o.cost.Disk, o.cost.Memory = size(o.dir), anonymous(os.Getpid())
	return o.cost
}

func (o *own) ask(q question) (time.Duration, int64, error) {
	start := time.Now()
	if q.class == similar {
		ids, err := o.list(asked{kind: similar, text: q.text})
		return time.Since(start), int64(len(ids)), err
	}
	query := search.Query{Scopes: [3]search.Scope{officer(), officer(), officer()}, Words: words(q.text), Limit: 10}
	hits, err := o.find(query)
	if err != nil {
		return 0, 0, err
	}
	mark := search.Marker(q.text, hits.Alike)
	for _, id := range hits.IDs {
		if err := o.snippet(id, mark); err != nil {
			return 0, 0, err
		}
	}
	return time.Since(start), int64(hits.Total), nil
}

// find asks as the box does, which fills a result of fewer than ten hits with near misses.
func (o *own) find(q search.Query) (search.Hits, error) {
	hits, err := o.index.Find(context.Background(), q)
	if err != nil || hits.Alike || hits.Total >= 10 {
		return hits, err
	}
	q.Near, q.Except, q.Limit = true, hits.IDs, 10-len(hits.IDs)
	near, err := o.index.Find(context.Background(), q)
	hits.IDs = append(hits.IDs, near.IDs...)
	return hits, err
}

func words(text string) (out []search.Word) {
	for _, w := range strings.Fields(text) {
		out = append(out, search.Word{Text: w})
	}
	return out
}

func (o *own) list(q asked) ([]string, error) {
	all := search.Scope{{{"ctown"}}}
	if q.kind == similar {
		found, err := o.index.Like(
			context.Background(),
			search.Like{Text: q.text, Prefer: search.Only{search.Type: q.typ}, Scope: all, Except: []string{q.self}, Limit: 100},
		)
		return found.IDs, err
	}
	hits, err := o.find(search.Query{Scopes: [3]search.Scope{all, all, all}, Words: words(q.text), Limit: 100})
	return hits.IDs, err
}

// snippet reads a record and marks the words in it.
func (o *own) snippet(id string, mark func(text string) [][2]int) error {
	i, found := slices.BinarySearchFunc(o.lines, line{id: hashOf([]byte(id))}, byID)
	if !found {
		return fmt.Errorf("no record %s", id)
	}
	raw := make([]byte, o.lines[i].size)
	if _, err := o.texts.ReadAt(raw, o.lines[i].at); err != nil {
		return err
	}
	record := string(raw)
	mark(record[strings.LastIndexByte(record, '\t')+1:])
	return nil
}

// source gives the index the records of the file, one after the other.
type source struct {
	file  *os.File
	lines *bufio.Reader
	total int
}

func newSource(path string, total int) (*source, error) {
	f, err := os.Open(path)
	return &source{f, bufio.NewReaderSize(f, 1<<20), total}, err
}

func (s *source) Generation() (string, error) { return "made up", nil }
func (s *source) Head() (uint64, error)       { return uint64(s.total), nil }
func (s *source) Total() (int64, error)       { return int64(s.total), nil }
func (s *source) Quiet(context.Context)       {}
func (s *source) Changes(_ context.Context, after uint64, limit, size int) ([]search.Document, uint64, error) {
	var out []search.Document
	for ; after < uint64(s.total) && len(out) < limit && size > 0; after++ {
		line, err := s.lines.ReadString('\n')
		if err != nil {
			return nil, after, err
		}
		r := recordOf(line)
		out, size = append(out, r.document()), size-len(r.text)
	}
	return out, after, nil
}

// processor is what this process has used.
func processor() time.Duration {
	var u syscall.Rusage
	if syscall.Getrusage(syscall.RUSAGE_SELF, &u) != nil {
		return 0
	}
	return time.Duration(u.Utime.Nano() + u.Stime.Nano())
}

// anonymous is the memory of a process that no file backs, in bytes.
func anonymous(pid int) (kb int64) {
	raw, err := os.ReadFile(fmt.Sprintf("/proc/%d/status", pid))
	if err != nil {
		return 0
	}
	if _, rest, ok := strings.Cut(string(raw), "RssAnon:"); ok {
		fmt.Sscan(rest, &kb)
	}
	return kb << 10
}

func size(dir string) (n int64) {
	filepath.WalkDir(dir, func(_ string, d fs.DirEntry, err error) error {
		if err == nil && !d.IsDir() {
			if info, err := d.Info(); err == nil {
				n += info.Size()
			}
		}
		return nil
	})
	return n
}
