package relay

import (
	"encoding/binary"
	"encoding/hex"
	"errors"
	"fmt"
	"hash/crc32"
	"io"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"sync"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/cluster/envelope/disk"
)

// Limits of what is kept, in bytes of ranges.
type Limits struct {
	Box int64 // of one box
	All int64
}

// UsualLimits hold weeks of what a township says, and some days of what a
// whole county does.
var UsualLimits = Limits{Box: 64 << 20, All: 512 << 20}

const (
	fileBytes = 1 << 20 // beyond it a life goes on in another file, so that room comes back in parts
	frameHead = 8       // length and CRC32C of what follows, big-endian
	suffix    = ".ranges"
)

var castagnoli = crc32.MakeTable(crc32.Castagnoli)

// Shelf is the directory of foreign ranges. A life has files of its own,
// named by origin, incarnation and first sequence; each is a row of frames.
type Shelf struct {
	dir    string
	limits Limits

	mu    sync.Mutex
	lives map[Life]*chain
	bytes int64
}

// chain is what is kept of one life, without a gap.
type chain struct {
	files []*file
	head  Head
}

type file struct {
	path   string
	size   int64
	ranges []place
}

// place is where a range lies.
type place struct {
	offset, size int64
	first, last  uint64
}

func (c *chain) bytes() (n int64) {
	for _, f := range c.files {
		n += f.size
	}
	return n
}

// Open reads what is kept in dir. Whatever does not read as it was written,
// and all that its box said behind it, is given up.
func Open(dir string, limits Limits) (*Shelf, error) {
	s := &Shelf{dir: dir, limits: limits, lives: map[Life]*chain{}}
	if err := disk.MkdirAll(dir); err != nil {
		return nil, err
	}
	entries, err := os.ReadDir(dir)
	if err != nil {
		return nil, err
	}
	found := map[Life][]uint64{}
	for _, e := range entries {
		if life, first, ok := parseName(e.Name()); ok {
			found[life] = append(found[life], first)
		}
	}
	for life, firsts := range found {
		slices.Sort(firsts)
		if err := s.load(life, firsts); err != nil {
			return nil, err
		}
	}
	return s, nil
}

func (s *Shelf) path(life Life, first uint64) string {
	return filepath.Join(s.dir, fmt.Sprintf("%x.%d.%d%s", life.Origin[:], life.Incarnation, first, suffix))
}

func parseName(name string) (life Life, first uint64, ok bool) {
	text, _ := strings.CutSuffix(name, suffix)
	parts := strings.Split(text, ".")
	if len(parts) != 3 {
		return life, 0, false
	}
	origin, err := hex.DecodeString(parts[0])
	incarnation, err2 := strconv.ParseUint(parts[1], 10, 32)
	first, err3 := strconv.ParseUint(parts[2], 10, 64)
	if errors.Join(err, err2, err3) != nil || len(origin) != len(life.Origin) {
		return life, 0, false
	}
	return Life{Origin: envelope.Hash(origin), Incarnation: uint32(incarnation)}, first, true
}

// load takes the files of a life in, as far as they are whole and follow one
// another.
func (s *Shelf) load(life Life, firsts []uint64) error {
	c := &chain{}
	for i, first := range firsts {
		f := &file{path: s.path(life, first)}
		if i > 0 && first > c.head.Seq+1 {
			if err := remove(f.path); err != nil {
				return err
			}
			continue
		}
		head, err := f.read()
		if err != nil {
			return err
		}
		if len(f.ranges) == 0 {
			if err := remove(f.path); err != nil {
				return err
			}
			continue
		}
		c.files, c.head = append(c.files, f), head
	}
	if len(c.files) > 0 {
		s.lives[life], s.bytes = c, s.bytes+c.bytes()
	}
	return nil
}

// Put keeps a range that extends what is kept of its life, and returns when
// that is on disk. ErrLimit changes nothing.
func (s *Shelf) Put(r *envelope.Range) error {
	raw, err := envelope.Marshal(r)
	if err != nil {
		return err
	}
	frame := binary.BigEndian.AppendUint32(nil, uint32(len(raw)))
	frame = append(binary.BigEndian.AppendUint32(frame, crc32.Checksum(raw, castagnoli)), raw...)
	s.mu.Lock()
	defer s.mu.Unlock()
	life := Life{Origin: r.Origin, Incarnation: r.Incarnation}
	if size := int64(len(frame)); s.bytes+size > s.limits.All || s.ofBox(r.Origin)+size > s.limits.Box {
		return ErrLimit
	}
	c := s.lives[life]
	if c == nil {
		c = &chain{}
	}
	var f *file
	if n := len(c.files); n > 0 && c.files[n-1].size < fileBytes {
		f = c.files[n-1]
	} else {
		f = &file{path: s.path(life, r.First)}
	}
	if err := f.append(frame); err != nil {
		return err
	}
	head := r.Head()
	f.ranges = append(f.ranges, place{offset: f.size, size: int64(len(frame)), first: r.First, last: head.Seq})
	if f.size == 0 {
		c.files = append(c.files, f)
	}
	f.size += int64(len(frame))
	c.head = Head{Seq: head.Seq, Hash: head.Hash}
	s.lives[life], s.bytes = c, s.bytes+int64(len(frame))
	return nil
}

func (s *Shelf) ofBox(origin envelope.Hash) (n int64) {
	for life, c := range s.lives {
		if life.Origin == origin {
			n += c.bytes()
		}
	}
	return n
}

// Lives lists what is kept, in order, with the last operation of each.
func (s *Shelf) Lives() ([]Life, map[Life]Head) {
	s.mu.Lock()
	defer s.mu.Unlock()
	heads := make(map[Life]Head, len(s.lives))
	for life, c := range s.lives {
		heads[life] = c.head
	}
	return slices.SortedFunc(maps.Keys(heads), Life.Compare), heads
}

// Head is the last operation that is kept of a life, zero for none.
func (s *Shelf) Head(life Life) Head {
	s.mu.Lock()
	defer s.mu.Unlock()
	if c := s.lives[life]; c != nil {
		return c.head
	}
	return Head{}
}

// Range gives the first range that has an operation at seq or behind it, nil
// when there is none. One that does not read as it was written is given up,
// with what follows it.
func (s *Shelf) Range(life Life, seq uint64) (*envelope.Range, error) {
	s.mu.Lock()
	defer s.mu.Unlock()
	c := s.lives[life]
	if c == nil {
		return nil, nil
	}
	for _, f := range c.files {
		for _, p := range f.ranges {
			if p.last < seq {
				continue
			}
			r, err := f.get(p)
			if err != nil {
				return nil, errors.Join(err, s.forget(life))
			}
			return r, nil
		}
	}
	return nil, nil
}

// Drop gives up what stands in the order: files whose last operation is at
// through or before it.
func (s *Shelf) Drop(life Life, through uint64) error {
	s.mu.Lock()
	defer s.mu.Unlock()
	c := s.lives[life]
	if c == nil {
		return nil
	}
	for len(c.files) > 0 && c.files[0].last() <= through {
		if err := remove(c.files[0].path); err != nil {
			return err
		}
		s.bytes -= c.files[0].size
		c.files = c.files[1:]
	}
	if len(c.files) == 0 {
		delete(s.lives, life)
	}
	return nil
}

// Forget gives up everything of a life.
func (s *Shelf) Forget(life Life) error {
	s.mu.Lock()
	defer s.mu.Unlock()
	return s.forget(life)
}

func (s *Shelf) forget(life Life) error {
	c := s.lives[life]
	if c == nil {
		return nil
	}
	delete(s.lives, life)
	s.bytes -= c.bytes()
	var err error
	for _, f := range slices.Backward(c.files) { // what a crash leaves has no gap
		err = errors.Join(err, remove(f.path))
	}
	return err
}

func (f *file) last() uint64 { return f.ranges[len(f.ranges)-1].last }

// append writes behind what the file has, over what an earlier attempt may
// have left there.
func (f *file) append(frame []byte) error {
	out, err := os.OpenFile(f.path, os.O_CREATE|os.O_WRONLY, 0o600)
	if err != nil {
		return err
	}
	_, err = out.WriteAt(frame, f.size)
	if err = errors.Join(err, out.Sync(), out.Close()); err == nil && f.size == 0 {
		err = disk.SyncDir(filepath.Dir(f.path))
	}
	return err
}

// read finds the ranges of a file, up to the first that is not whole, and
// cuts the rest off.
func (f *file) read() (head Head, err error) {
	in, err := os.OpenFile(f.path, os.O_RDWR, 0o600)
	if err != nil {
		return head, err
	}
	defer func() { err = errors.Join(err, in.Close()) }()
	for {
		r, size, err := readFrame(io.NewSectionReader(in, f.size, maxFrame))
		if err != nil { // the end, or damage: it is fetched again
			return head, in.Truncate(f.size)
		}
		h := r.Head()
		f.ranges = append(f.ranges, place{offset: f.size, size: size, first: r.First, last: h.Seq})
		f.size += size
		head = Head{Seq: h.Seq, Hash: h.Hash}
	}
}

func (f *file) get(p place) (*envelope.Range, error) {
	in, err := os.Open(f.path)
	if err != nil {
		return nil, err
	}
	r, _, err := readFrame(io.NewSectionReader(in, p.offset, p.size))
	return r, errors.Join(err, in.Close())
}

const maxFrame = frameHead + envelope.MaxCommandBytes

var errDamaged = errors.New("relay: a range does not read as it was written")

func readFrame(in io.Reader) (*envelope.Range, int64, error) {
	var head [frameHead]byte
	if _, err := io.ReadFull(in, head[:]); err != nil {
		return nil, 0, err
	}
	n := binary.BigEndian.Uint32(head[:])
	if n == 0 || n > envelope.MaxCommandBytes {
		return nil, 0, errDamaged
	}
	raw := make([]byte, n)
	if _, err := io.ReadFull(in, raw); err != nil {
		return nil, 0, err
	}
	r := new(envelope.Range)
	if crc32.Checksum(raw, castagnoli) != binary.BigEndian.Uint32(head[4:]) || envelope.Unmarshal(raw, r) != nil || len(r.Ops) == 0 {
		return nil, 0, errDamaged
	}
	return r, frameHead + int64(n), nil
}

// remove overwrites a file before it goes: it has key frames, and an erased
// record must not be read from free space.
func remove(path string) error {
	f, err := os.OpenFile(path, os.O_WRONLY, 0o600)
	if err != nil {
		return err
	}
	size, err := f.Seek(0, io.SeekEnd)
	if err == nil {
		_, err = f.WriteAt(make([]byte, size), 0)
	}
	if err = errors.Join(err, f.Sync(), f.Close()); err != nil {
		return err
	}
	return os.Remove(path)
}
