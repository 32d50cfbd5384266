// Package history keeps every entry of the county's log that changed something, for ever. Its segments contain no
// verdicts, padding or local times, and are byte-identical on every box. A position therefore means the same
// everywhere, and replaces Raft's snapshots. Key frames can be erased, so they are in separate files, and erasing needs
// no agreement.
//
// The store saves the position in the transaction that applies the records, after Append has synced them. Anything
// before it that is missing or does not match the hash is damage, and is never truncated. Whole records after it are
// agreed too, and are applied. Only a torn tail is truncated, and comes again from the log. Key frames are synced
// first, so a whole record has all of its frames; at a torn tail, frames without a record are truncated too.
//
// It is exported for the other folders of this module, and promises nothing to other programs.
package history

import (
	"encoding/binary"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"sync"
	"syscall"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/cluster/envelope/disk"
	"github.com/fengqiao/fengqiao/cluster/envelope/frame"
)

// Record is an entry of the county log that changed something, so that a
// store can be made again from records alone. It may have key frames alone:
// those of operations that were in before.
type Record struct {
	_         struct{} `cbor:",toarray"`
	Index     envelope.Index
	Term      uint64               // of the engine
	Level     uint16               // of the command
	Kind      envelope.CommandKind // range, decision, control or Configuration; 0 for key frames alone
	Signature []byte               // of the range's head, the decision or the control
	Items     [][]byte             // bytes of the operations, the decision or the control
	KeyFrames [][]byte             // an erased one is zeros of its length
}

// Live are the key frames that are not erased.
func (r *Record) Live() (live [][]byte) {
	for _, f := range r.KeyFrames {
		if !frame.AllZero(f) {
			live = append(live, f)
		}
	}
	return live
}

// Configuration is the kind of a record that changes the engine's members:
// no command, but without it no store could go on with the log.
const Configuration envelope.CommandKind = 255

// Position is how far a history goes. It is the same on every box that
// applied the same entries, and belongs into the transaction that applies
// them.
type Position struct {
	_     struct{} `cbor:",toarray"`
	Index uint64   // of the last record
	First uint64   // names the segment that is written
	Size  int64    // of it
	Keys  int64    // size of its key frames' file
	Hash  envelope.Hash
}

// Row gives the position as a row.
func (p Position) Row() (envelope.Row, error) {
	b, err := envelope.Marshal(p)
	return envelope.Row{Key: []byte(envelope.HistoryRow), Value: b}, err
}

// ParsePosition reads the value of such a row; the zero position for none.
func ParsePosition(value []byte) (p Position, err error) {
	if len(value) == 0 {
		return p, nil
	}
	if err := envelope.Unmarshal(value, &p); err != nil {
		return p, fmt.Errorf("history: position: %w", err)
	}
	return p, nil
}

// ErrFailed is given after a write or sync failed once.
var ErrFailed = errors.New("history: an earlier write failed")

const (
	// SegmentSize is where a segment ends: with the first record that brings
	// it to this size. It decides over bytes that all boxes have in common.
	SegmentSize = 16 << 20

	// MaxBatch bounds one Append, in bytes.
	MaxBatch = 16 << 20
)

// Options open a history.
type Options struct {
	Dir     string // of this history alone
	Cluster [16]byte
	At      Position // as the store has it

	size int64 // tests make smaller segments
}

// History appends records and reads them back. One goroutine appends;
// reading and erasing may happen beside it.
type History struct {
	o       Options
	erasing sync.RWMutex // nobody reads key frames while they are erased
	mu      sync.Mutex
	at      Position
	segment *os.File // nil before the first record
	keys    *os.File
	failed  error
}

// Open finds the end of a history. What the store has must be there, or it
// is an *envelope.DamageError and nothing is changed. What lies beyond is
// agreed as well: the store lacks it, was lost or is older; At tells how far
// it goes, and After gives it. An end that a crash tore was never applied; it
// is cut and comes again from the log.
func Open(o Options) (*History, error) {
	if err := disk.MkdirAll(o.Dir); err != nil {
		return nil, err
	}
	h := newHistory(o)
	if err := h.prove(o.At); err != nil {
		return nil, err
	}
	var err error
	if h.at, err = h.end(); err != nil {
		return nil, err
	}
	if err := h.resume(); err != nil {
		return nil, errors.Join(err, h.Close())
	}
	return h, nil
}

func newHistory(o Options) *History {
	if o.size == 0 {
		o.size = SegmentSize
	}
	return &History{o: o, at: o.At}
}

// prove makes sure that the files hold what a position says.
func (h *History) prove(at Position) (err error) {
	if at.Index == 0 {
		return nil
	}
	p, err := h.whole(at.First)
	if err != nil {
		return err
	}
	w, err := h.walk(at.First)
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, w.close()) }()
	for w.offset < min(at.Size, p.size) {
		if _, err := w.next(); err != nil {
			return err
		}
	}
	if w.offset != at.Size || w.hash != at.Hash {
		return errors.Join(errElsewhere, w.damage("the records are not those that the store has applied"))
	}
	if p.keys < at.Keys {
		return &envelope.DamageError{Segment: keysName(at.First), Offset: p.keys, Reason: endsEarly}
	}
	return nil
}

const endsEarly = "the file ends before what the store has applied"

// end is the position behind the last record that is whole, or the store's.
func (h *History) end() (Position, error) {
	all, err := list(h.o.Dir)
	if err != nil {
		return Position{}, err
	}
	for _, first := range slices.Backward(all) {
		if first < h.o.At.First {
			break
		}
		last, err := h.lastIn(first)
		if err != nil || last.Index > h.o.At.Index {
			return last, err
		}
	}
	return h.o.At, nil
}

// lastIn is the position behind the last whole record of a segment. Key
// frames alone do not count: their record may be what a crash tore off.
func (h *History) lastIn(first uint64) (last Position, err error) {
	p, err := h.whole(first)
	if err == nil {
		_, err = h.each(p, func(r Record, at Position, _ int) error {
			if r.Kind != 0 {
				last = at
			}
			return nil
		})
	}
	if torn := new(envelope.DamageError); errors.As(err, &torn) && !errors.Is(err, errElsewhere) {
		err = nil
	}
	return last, err
}

// Cut takes away what lies beyond a position: it is damaged, or the county
// went on without it.
func (h *History) Cut(at Position) error {
	h.mu.Lock()
	defer h.mu.Unlock()
	if err := errors.Join(h.prove(at), h.release()); err != nil {
		return err
	}
	h.at = at
	return h.resume()
}

// resume cuts what lies beyond the position and opens the segment that is
// written.
func (h *History) resume() error {
	all, err := list(h.o.Dir)
	if err != nil {
		return err
	}
	for _, first := range slices.Backward(all) { // so that a crash leaves no gap
		if first <= h.at.First {
			continue
		}
		for _, name := range []string{keysName(first), segmentName(first)} {
			if err := os.Remove(h.path(name)); err != nil && !errors.Is(err, fs.ErrNotExist) {
				return err
			}
		}
	}
	if err := disk.SyncDir(h.o.Dir); err != nil || h.at.Index == 0 {
		return err
	}
	if h.segment, err = reopen(h.path(segmentName(h.at.First)), h.at.Size); err != nil {
		return err
	}
	h.keys, err = reopen(h.path(keysName(h.at.First)), h.at.Keys)
	return err
}

// reopen opens a file for writing behind size.
func reopen(path string, size int64) (*os.File, error) {
	f, err := os.OpenFile(path, os.O_RDWR, 0o600)
	if err != nil {
		return nil, &envelope.DamageError{Segment: filepath.Base(path), Reason: err.Error()}
	}
	info, err := f.Stat()
	if err == nil && info.Size() < size {
		err = &envelope.DamageError{Segment: filepath.Base(path), Offset: info.Size(), Reason: endsEarly}
	}
	if err == nil && info.Size() > size {
		err = errors.Join(f.Truncate(size), f.Sync())
	}
	if err != nil {
		return nil, errors.Join(err, f.Close())
	}
	return f, nil
}

func (h *History) path(name string) string { return filepath.Join(h.o.Dir, name) }

// At is the position after the last Append.
func (h *History) At() Position {
	h.mu.Lock()
	defer h.mu.Unlock()
	return h.at
}

// Append makes records durable that follow the position, and gives the one
// behind each of them. envelope.ErrFull leaves the history as it was; after any
// other failure nothing more is taken, the store has not moved, and the next
// Open finds what was written.
func (h *History) Append(records []Record) ([]Position, error) {
	h.mu.Lock()
	defer h.mu.Unlock()
	if h.failed != nil {
		return nil, errors.Join(ErrFailed, h.failed)
	}
	if err := h.follow(records); err != nil {
		return nil, err
	}
	before, behind := h.at, make([]Position, 0, len(records))
	for len(records) > 0 {
		written, err := h.append(records)
		if err != nil {
			return nil, h.fail(err, before)
		}
		behind, records = append(behind, written...), records[len(written):]
	}
	return behind, nil
}

// fail goes back to where an Append began that found no room.
func (h *History) fail(err error, before Position) error {
	if errors.Is(err, syscall.ENOSPC) || errors.Is(err, syscall.EDQUOT) {
		failed := h.release()
		h.at = before
		if failed = errors.Join(failed, h.resume()); failed == nil {
			return fmt.Errorf("%w: %w", envelope.ErrFull, err)
		}
		err = errors.Join(err, failed)
	}
	h.failed = err
	return err
}

// follow checks everything before a byte is written.
func (h *History) follow(records []Record) error {
	last, size := h.at.Index, int64(0)
	for _, r := range records {
		if r.Index.N <= last || r.Index.Cluster != h.o.Cluster {
			return fmt.Errorf("history: record %d does not follow %d", r.Index.N, last)
		}
		if err := r.check(); err != nil {
			return err
		}
		last = r.Index.N
		size += int64(recordSize(r) + keysSize(r))
	}
	if size > MaxBatch {
		return fmt.Errorf("history: %d bytes in one batch exceed %d", size, MaxBatch)
	}
	return nil
}

func (r *Record) check() error {
	if (r.Kind == 0) != (len(r.Items) == 0) || r.Kind == 0 && len(r.KeyFrames) == 0 || len(r.Items) > envelope.MaxRangeOps {
		return fmt.Errorf("history: record %d of kind %d with %d items", r.Index.N, r.Kind, len(r.Items))
	}
	if n, keys := recordSize(*r), keysSize(*r); n > maxRecord || keys > maxGroup {
		return fmt.Errorf("history: record %d of %d bytes with key frames of %d", r.Index.N, n, keys)
	}
	for _, f := range r.KeyFrames {
		if len(f) == 0 || len(f) > envelope.MaxKeyFrameBytes || envelope.Writable(f) != nil && !frame.AllZero(f) {
			return fmt.Errorf("history: a key frame of record %d cannot be kept and erased", r.Index.N)
		}
	}
	return nil
}

// append writes as many records as the segment takes.
func (h *History) append(records []Record) ([]Position, error) {
	if h.segment == nil || h.at.Size >= h.o.size {
		if err := h.begin(records[0].Index.N); err != nil {
			return nil, err
		}
	}
	return h.write(records)
}

// begin makes the next segment the one that is written.
func (h *History) begin(first uint64) error {
	if err := h.release(); err != nil {
		return err
	}
	var err error
	if h.segment, err = create(h.path(segmentName(first)), segmentHeader(h.o.Cluster, first, h.at.Hash)); err != nil {
		return err
	}
	if h.keys, err = create(h.path(keysName(first)), keysHeader(first)); err != nil {
		return err
	}
	h.at = h.at.beginning(first)
	return disk.SyncDir(h.o.Dir)
}

func create(path string, header []byte) (*os.File, error) {
	f, err := os.OpenFile(path, os.O_CREATE|os.O_TRUNC|os.O_RDWR, 0o600)
	if err != nil {
		return nil, err
	}
	if _, err := f.Write(header); err != nil {
		return nil, errors.Join(err, f.Close())
	}
	return f, nil
}

// write puts records behind the last one until the segment is full, and
// syncs them: key frames first, so that a whole record has all of its own.
func (h *History) write(records []Record) ([]Position, error) {
	var bodyBytes, keyBytes int
	for _, r := range records {
		bodyBytes, keyBytes = bodyBytes+recordSize(r), keyBytes+keysSize(r)
	}
	body, keys := make([]byte, 0, bodyBytes), make([]byte, 0, keyBytes)
	var behind []Position
	at := h.at
	for _, r := range records {
		if at.Size >= h.o.size {
			break
		}
		body, keys, at = lay(body, keys, at, r)
		behind = append(behind, at)
	}
	if len(keys) > 0 || h.at.Keys == keysHead {
		if _, err := h.keys.WriteAt(keys, h.at.Keys); err != nil {
			return nil, err
		}
		if err := h.keys.Sync(); err != nil {
			return nil, err
		}
	}
	if _, err := h.segment.WriteAt(body, h.at.Size); err != nil {
		return nil, err
	}
	if err := h.segment.Sync(); err != nil {
		return nil, err
	}
	h.at = at
	return behind, nil
}

// lay puts a record behind others and gives the position behind it.
func lay(body, keys []byte, at Position, r Record) (_, _ []byte, behind Position) {
	if r.Kind != 0 {
		start := len(body)
		body = appendRecord(body, r)
		at.Hash = chain(at.Hash, body[start:])
		at.Size += int64(len(body) - start)
	}
	start := len(keys)
	keys = appendKeys(keys, r)
	at.Keys += int64(len(keys) - start)
	at.Index = r.Index.N
	return body, keys, at
}

// beginning is the position in a new segment before its first record.
func (p Position) beginning(first uint64) Position {
	p.First, p.Size, p.Keys = first, segmentHead, keysHead
	return p
}

// Next is the position that appending records would come to.
func (h *History) Next(records []Record) Position {
	at := h.At()
	var body, keys []byte
	for _, r := range records {
		if at.Index == 0 || at.Size >= h.o.size {
			at = at.beginning(r.Index.N)
		}
		body, keys, at = lay(body[:0], keys[:0], at, r)
	}
	return at
}

// chain hashes a record behind all before it.
func chain(before envelope.Hash, record []byte) envelope.Hash { return envelope.Sum(before[:], record) }

func (h *History) release() error {
	var err error
	for _, f := range []*os.File{h.segment, h.keys} {
		if f != nil {
			err = errors.Join(err, f.Close())
		}
	}
	h.segment, h.keys = nil, nil
	return err
}

// Close closes the files. What was appended is durable already.
func (h *History) Close() error {
	h.mu.Lock()
	defer h.mu.Unlock()
	h.failed = ErrFailed
	return h.release()
}

// The format is fixed for ever. history/county holds pairs of files, <index of the first record>.seg and .keys.
// Integers are big-endian, sizes are in bytes, and checksums are CRC32C.
//
//	.seg    "FQHIST1\n" | cluster (16) | first index (8) | hash of everything before (33) | zeros | at 76: checksum (4)
//	record  "FQHR" | kind (1) | zero (1) | level (2) | items (4) | total length (4) | generation (4) | index (8) |
//	        term (8) | checksum (4) | signature, then items, each as length (4) and bytes | checksum of all (4)
//	.keys   "FQHKEY1\n" | first index (8) | checksum (4)
//	group   "FQHK" | generation (4) | index (8) | term (8) | length of the frames (4) | checksum (4) |
//	        key frames as in the journal, each as length (4), own checksum (4) and bytes
//
// Kind and level are the command's; kind 255 is a Raft configuration. The items are a range's operations, with the
// signature of its head, or a decision, or a control. hash(n) = SHA-256(hash(n-1), record n). A segment ends with the
// record that brings it to 16 MiB. A group without a record has frames of operations that were ordered earlier.
const (
	segmentMagic = "FQHIST1\n"
	keysMagic    = "FQHKEY1\n"
	recordMagic  = "FQHR"
	groupMagic   = "FQHK"
	segmentHead  = 80
	keysHead     = 20
	recordHead   = 40
	groupHead    = 32
	segmentFile  = ".seg"
	keysFile     = ".keys"

	// maxRecord is what a command can bring at most, with its lengths.
	maxRecord = envelope.MaxCommandBytes + 8*envelope.MaxRangeOps + recordHead + 128
	maxGroup  = envelope.MaxCommandBytes + frame.KeyHead*envelope.MaxRangeFrames + groupHead
)

func segmentName(first uint64) string { return fmt.Sprintf("%020d%s", first, segmentFile) }

func keysName(first uint64) string { return fmt.Sprintf("%020d%s", first, keysFile) }

func sealed(b []byte) []byte { return binary.BigEndian.AppendUint32(b, frame.Sum(b)) }

func segmentHeader(cluster [16]byte, first uint64, before envelope.Hash) []byte {
	b := make([]byte, 0, segmentHead)
	b = append(b, segmentMagic...)
	b = append(b, cluster[:]...)
	b = binary.BigEndian.AppendUint64(b, first)
	b = append(b, before[:]...)
	b = append(b, make([]byte, segmentHead-4-len(b))...)
	return sealed(b)
}

func keysHeader(first uint64) []byte {
	return sealed(binary.BigEndian.AppendUint64([]byte(keysMagic), first))
}

func recordSize(r Record) int {
	n := recordHead + 4 + len(r.Signature) + 4
	for _, b := range r.Items {
		n += 4 + len(b)
	}
	return n
}

func keysSize(r Record) int {
	n := groupHead
	for _, f := range r.KeyFrames {
		n += frame.KeyHead + len(f)
	}
	return n
}

// appendRecord lays a record out: a head with its own checksum, signature
// and items with their lengths, a checksum over all of it.
func appendRecord(b []byte, r Record) []byte {
	start := len(b)
	b = append(b, recordMagic...)
	b = append(b, byte(r.Kind), 0)
	b = binary.BigEndian.AppendUint16(b, r.Level)
	b = binary.BigEndian.AppendUint32(b, uint32(len(r.Items)))
	b = binary.BigEndian.AppendUint32(b, uint32(recordSize(r)))
	b = binary.BigEndian.AppendUint32(b, r.Index.Generation)
	b = binary.BigEndian.AppendUint64(b, r.Index.N)
	b = binary.BigEndian.AppendUint64(b, r.Term)
	b = binary.BigEndian.AppendUint32(b, frame.Sum(b[start:]))
	for _, item := range append([][]byte{r.Signature}, r.Items...) {
		b = binary.BigEndian.AppendUint32(b, uint32(len(item)))
		b = append(b, item...)
	}
	return binary.BigEndian.AppendUint32(b, frame.Sum(b[start:]))
}

// appendKeys lays a record's key frames out, nothing when it has none.
func appendKeys(b []byte, r Record) []byte {
	if len(r.KeyFrames) == 0 {
		return b
	}
	start := len(b)
	b = append(b, groupMagic...)
	b = binary.BigEndian.AppendUint32(b, r.Index.Generation)
	b = binary.BigEndian.AppendUint64(b, r.Index.N)
	b = binary.BigEndian.AppendUint64(b, r.Term)
	b = binary.BigEndian.AppendUint32(b, uint32(keysSize(r)-groupHead))
	b = binary.BigEndian.AppendUint32(b, frame.Sum(b[start:]))
	for _, f := range r.KeyFrames {
		b = frame.AppendKey(b, f)
	}
	return b
}
