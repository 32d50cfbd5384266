package raftstore

import (
	"encoding/binary"
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"slices"
	"sync"

	"github.com/hashicorp/raft"

	"github.com/fengqiao/fengqiao/cluster/envelope/disk"
	"github.com/fengqiao/fengqiao/cluster/envelope/frame"
)

// A segment is a file of sectors. The first holds
//
//	"FQRLOG1\n" | number (8) | index at which it begins, 0 in an empty log (8) | 1 when nothing before it counts (1) | CRC32C (4)
//
// and behind it lie frames, one for each append, filled up to a whole sector
// with zeros, and then room of zeros:
//
//	"FQRF" | length (4) | entries (4) | sectors of zeros (4) | first index (8) | CRC32C (4) |
//	entries, each with its length (4) in front | frame.EndMark
//
// big-endian. The checksum of a frame's head also covers the segment's number
// and the place in it, so that no entry can pass for a frame; entries have
// their own. A frame is written when the one before it is synced: the last
// alone may lack sectors, or its end, after a crash. Sectors of zeros are
// counted to tell that from damage.
const (
	segmentMagic  = "FQRLOG1\n"
	segmentSuffix = ".log"
	segmentHead   = 8 + 8 + 8 + 1 + sumSize

	frameMagic = "FQRF"
	frameHead  = 4 + 4 + 4 + 4 + 8 + sumSize

	roomStep = 1 << 20
)

// segment is one file of the log.
type segment struct {
	file   *os.File
	number uint64
	first  uint64 // index of its first entry; 0 in an empty log
	anew   bool   // nothing before it counts
	end    int64  // of the last frame
	room   int64  // zeroed up to here

	locating sync.Mutex
	places   []place // of its entries; of a finished segment found when one is asked for
}

// place is where an entry lies in its segment; without size it cannot be
// found.
type place struct{ at, size uint32 }

// last is the newest entry of a log that ends with this segment.
func (g *segment) last() uint64 {
	if g.anew && len(g.places) == 0 {
		return 0
	}
	return g.first + uint64(len(g.places)) - 1
}

func createSegment(dir string, number, first uint64, anew bool) (*segment, error) {
	path := filepath.Join(dir, fmt.Sprintf("%020d%s", number, segmentSuffix))
	f, err := os.OpenFile(path+".new", os.O_CREATE|os.O_TRUNC|os.O_RDWR, 0o600)
	if err != nil {
		return nil, err
	}
	g := &segment{file: f, number: number, first: first, anew: anew, end: frame.Sector}
	head := append(make([]byte, 0, frame.Sector), segmentMagic...)
	head = binary.BigEndian.AppendUint64(head, number)
	head = append(binary.BigEndian.AppendUint64(head, first), 0)
	if anew {
		head[len(head)-1] = 1
	}
	head = binary.BigEndian.AppendUint32(head, frame.Sum(head))
	if err = g.makeRoom(frame.Sector); err == nil {
		_, err = f.WriteAt(head, 0)
	}
	if err == nil {
		err = disk.SyncData(f)
	}
	if err != nil {
		return nil, errors.Join(err, f.Close(), os.Remove(f.Name()))
	}
	if err := errors.Join(f.Close(), os.Rename(path+".new", path), disk.SyncDir(dir)); err != nil {
		return nil, err
	}
	g.file, err = os.OpenFile(path, os.O_RDWR, 0)
	return g, err
}

func openSegment(path string) (*segment, error) {
	f, err := os.OpenFile(path, os.O_RDWR, 0)
	if err != nil {
		return nil, err
	}
	g := &segment{file: f}
	info, err := f.Stat()
	if err == nil {
		g.end, g.room = info.Size(), info.Size()
		err = g.readHead()
	}
	if err != nil {
		return nil, errors.Join(err, f.Close())
	}
	return g, nil
}

func (g *segment) readHead() error {
	b := make([]byte, segmentHead)
	if _, err := g.file.ReadAt(b, 0); err != nil && !errors.Is(err, io.EOF) {
		return err
	}
	head, sum := b[:segmentHead-sumSize], binary.BigEndian.Uint32(b[segmentHead-sumSize:])
	if string(head[:len(segmentMagic)]) != segmentMagic || frame.Sum(head) != sum {
		return &CorruptError{Reason: "the head of " + filepath.Base(g.file.Name())}
	}
	g.number, g.first, g.anew = binary.BigEndian.Uint64(head[8:]), binary.BigEndian.Uint64(head[16:]), head[24] != 0
	return nil
}

// makeRoom writes zeros ahead of the frames, so that a sync writes data alone.
func (g *segment) makeRoom(need int64) error {
	for g.room < need {
		if _, err := g.file.WriteAt(make([]byte, roomStep), g.room); err != nil {
			return err // no byte of a frame is written yet
		}
		g.room += roomStep
	}
	return nil
}

// write appends a frame and syncs it.
func (g *segment) write(b []byte) error {
	if err := g.makeRoom(g.end + int64(len(b))); err != nil {
		return err
	}
	if _, err := g.file.WriteAt(b, g.end); err != nil {
		return fmt.Errorf("raftstore: %v", err) // even without room: some of it may stand there
	}
	return disk.SyncData(g.file)
}

// finish gives back the room of a segment that is full.
func (g *segment) finish() error {
	g.room = g.end
	return g.file.Truncate(g.end)
}

// encode lays out a frame that comes next.
func (g *segment) encode(b []byte, logs []*raft.Log) ([]byte, []place) {
	b = append(b, make([]byte, frameHead)...)
	places := make([]place, len(logs))
	for i, l := range logs {
		at := len(b) + 4
		b = appendEntry(append(b, 0, 0, 0, 0), l)
		binary.BigEndian.PutUint32(b[at-4:], uint32(len(b)-at))
		places[i] = place{at: uint32(g.end) + uint32(at), size: uint32(len(b) - at)}
	}
	b = append(b, frame.EndMark[:]...)
	length := len(b)
	b = append(b, make([]byte, whole(length)-length)...)
	copy(b, frameMagic)
	binary.BigEndian.PutUint32(b[4:], uint32(length))
	binary.BigEndian.PutUint32(b[8:], uint32(len(logs)))
	binary.BigEndian.PutUint32(b[12:], zeroSectors(b[frame.Sector:]))
	binary.BigEndian.PutUint64(b[16:], logs[0].Index)
	binary.BigEndian.PutUint32(b[24:], g.headSum(b, g.end))
	return b, places
}

// frameSize is how many bytes encode gives.
func frameSize(logs []*raft.Log) int64 {
	n := frameHead + len(frame.EndMark)
	for _, l := range logs {
		n += 4 + entryHead + len(l.Extensions) + len(l.Data) + sumSize
	}
	return int64(whole(n))
}

// whole rounds up to sectors.
func whole(n int) int { return (n + frame.Sector - 1) / frame.Sector * frame.Sector }

func zeroSectors(b []byte) (n uint32) {
	for sector := range slices.Chunk(b, frame.Sector) {
		if frame.AllZero(sector) {
			n++
		}
	}
	return n
}

func (g *segment) headSum(head []byte, at int64) uint32 {
	return frame.Sum(be64(g.number), be64(uint64(at)), head[:frameHead-sumSize])
}

// header is the head of a frame.
type header struct {
	length, entries int
	zeros           uint32
	first           uint64
}

// parseHead reads the head of a frame at a place of the segment's bytes.
func (g *segment) parseHead(b []byte, at int64) (h header, ok bool) {
	if at+frameHead > int64(len(b)) {
		return h, false
	}
	b = b[at:]
	h = header{
		length: int(binary.BigEndian.Uint32(b[4:])), entries: int(binary.BigEndian.Uint32(b[8:])),
		zeros: binary.BigEndian.Uint32(b[12:]), first: binary.BigEndian.Uint64(b[16:]),
	}
	return h, string(b[:4]) == frameMagic && binary.BigEndian.Uint32(b[24:]) == g.headSum(b, at) &&
		h.first != 0 && h.entries > 0 && h.length >= frameHead+h.entries*(4+entryHead+sumSize)
}

// parse finds the entries in the segment's bytes, and where they end. A last
// frame that was never written whole is left out; one that was is kept
// whatever became of it, so that reading tells.
func (g *segment) parse(b []byte) (places []place, end int64, err error) {
	for end = frame.Sector; end < int64(len(b)); {
		next := g.first + uint64(len(places))
		h, ok := g.parseHead(b, end)
		if !ok {
			return places, end, g.vacant(b, end, next)
		}
		if h.first != next {
			return nil, 0, &CorruptError{Index: h.first, Reason: fmt.Sprintf("it comes where %d should", next)}
		}
		behind := end + int64(whole(h.length))
		found, intact := locate(b[end:min(behind, int64(len(b)))], h)
		if _, more := g.parseHead(b, behind); !intact && !more && unfinished(b[end:], h) {
			return places, end, nil
		}
		for i := range found {
			found[i].at += uint32(end)
		}
		places, end = append(places, found...), behind
	}
	return places, end, nil
}

// unfinished says whether b, which begins with a frame's head and is no whole
// frame, was never one.
func unfinished(b []byte, h header) bool {
	end := whole(h.length)
	return end > len(b) || frame.AllZero(b[h.length-len(frame.EndMark):h.length]) || zeroSectors(b[frame.Sector:end]) > h.zeros
}

// vacant judges a place without a frame's head. The first sector of a frame
// that was never finished is zeros, or ends inside the head; other frames
// never follow.
func (g *segment) vacant(b []byte, at int64, next uint64) error {
	here := b[at:min(at+frame.Sector, int64(len(b)))]
	damaged := len(here) > frameHead && !frame.AllZero(here[frameHead:])
	for ; at < int64(len(b)) && !damaged; at += frame.Sector {
		_, damaged = g.parseHead(b, at)
	}
	if damaged {
		return &CorruptError{Index: next, Reason: "the head of its frame"}
	}
	return nil
}

// locate finds the entries of a frame, and says whether all are as they were
// written.
func locate(b []byte, h header) (places []place, intact bool) {
	places, intact = make([]place, h.entries), true
	at := frameHead
	for i := range places {
		if at+4 > len(b) {
			return places, false
		}
		size := int64(binary.BigEndian.Uint32(b[at:]))
		if at += 4; size > int64(min(h.length, len(b))-at) {
			return places, false // and where the next begins nobody knows
		}
		places[i] = place{at: uint32(at), size: uint32(size)}
		intact = intact && check(h.first+uint64(i), b[at:at+int(size)]) == nil
		at += int(size)
	}
	return places, intact
}

// recover reads the segment that is written on. What it has is written again
// and synced, for after a sync that failed the pages of a file prove nothing;
// behind it everything is zero.
func (g *segment) recover() error {
	b, err := g.bytes()
	if err != nil {
		return err
	}
	if g.places, g.end, err = g.parse(b); err != nil {
		return err
	}
	if g.end > int64(len(b)) { // it was cut inside the zeros that fill a sector
		b = append(b, make([]byte, g.end-int64(len(b)))...)
	}
	clear(b[g.end:])
	if _, err := g.file.WriteAt(b, 0); err != nil {
		return err
	}
	g.room = int64(len(b))
	return disk.SyncData(g.file)
}

func (g *segment) bytes() ([]byte, error) {
	b := make([]byte, g.room)
	n, err := g.file.ReadAt(b, 0)
	if errors.Is(err, io.EOF) {
		err = nil
	}
	return b[:n], err
}

// read gives the bytes of an entry that the log has.
func (g *segment) read(index uint64) ([]byte, error) {
	places, err := g.located()
	if err != nil {
		return nil, err
	}
	if index-g.first >= uint64(len(places)) {
		return nil, &CorruptError{Index: index, Reason: "it is not there"}
	}
	p := places[index-g.first]
	b := make([]byte, p.size)
	if _, err := g.file.ReadAt(b, int64(p.at)); err != nil && !errors.Is(err, io.EOF) {
		return nil, err
	}
	return b, nil
}

func (g *segment) located() ([]place, error) {
	g.locating.Lock()
	defer g.locating.Unlock()
	if g.places != nil {
		return g.places, nil
	}
	b, err := g.bytes()
	if err == nil {
		g.places, _, err = g.parse(b)
	}
	return g.places, err
}
