// Package store keeps the folded view of a box in one bbolt file: records,
// what lists and figures derive from them, verdicts, keys, and the order of
// changes. Batches of journal groups are staged, which puts them before
// reads, and carried into the file behind them by one committer. It can be
// rebuilt from history and journal.
package store

import (
	"bytes"
	"encoding/binary"
	"errors"
	"fmt"
	"hash/crc32"
	"io/fs"
	"os"
	"path/filepath"
	"runtime/debug"
	"slices"
	"sync"
	"sync/atomic"
	"syscall"
	"time"

	"go.etcd.io/bbolt"
	bolterrors "go.etcd.io/bbolt/errors"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/cluster/envelope/disk"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/lib/boltfile"
)

// Buckets. Every value carries a CRC32C of its key and itself in front, but
// for index and change, which a check compares with the rest.
var (
	bucketMeta    = []byte("meta")
	bucketView    = []byte("view")    // record id → record
	bucketDerived = []byte("derived") // record id → what it feeds
	bucketIndex   = []byte("idx")     // key → record id
	bucketCount   = []byte("count")   // key → int64
	bucketVerdict = []byte("verdict") // origin, incarnation, seq → verdict
	bucketKeys    = []byte("keys")    // record id, key id → content key under the box's key
	bucketChanges = []byte("changes") // n → record id
	bucketChange  = []byte("change")  // record id → n
	bucketRequest = []byte("request") // idempotency key → claim
	bucketSeries  = []byte("series")  // name → last number
	bucketErasing = []byte("erasing") // record id → what is still to be destroyed
	bucketErased  = []byte("erased")  // record id → when it was destroyed
	bucketShadow  = []byte("shadow")  // record id → base and pending operations
	bucketOrder   = []byte("order")   // rows that the county's order keeps here

	allBuckets = [][]byte{bucketMeta, bucketView, bucketDerived, bucketIndex, bucketCount, bucketVerdict,
		bucketKeys, bucketChanges, bucketChange, bucketRequest, bucketSeries, bucketErasing, bucketErased, bucketShadow, bucketOrder}
)

var (
	metaPosition   = []byte("position")
	metaApplied    = []byte("applied")
	metaGeneration = []byte("generation")
	metaFormat     = []byte("format")
	metaRecords    = []byte("records")
	metaDigest     = []byte("digest")
)

// format 2 put keys under the checksums, format 3 has content keys beside
// one another by record, format 4 has shadows and the hashes of operations
// that the county ordered, format 5 lists disputes for the monthly report,
// format 6 also events about them, format 7 alarms by level. A store of an
// earlier format is set aside and made again from history and journal.
const format = 7

var errOlder = errors.New("store: an earlier format")

// ErrFull means that the disk has no room.
var ErrFull = errors.New("store: the disk is full")

// ErrInUse means that another process has the data directory.
var ErrInUse = errors.New("store: another process uses this data directory")

// DamageError is a value whose checksum does not fit.
type DamageError struct {
	Bucket string
	Key    []byte
	Reason string
}

func (e *DamageError) Error() string {
	return fmt.Sprintf("store: damaged value in %s at %x: %s", e.Bucket, e.Key, e.Reason)
}

// Count is a contribution to a counter.
type Count struct {
	_   struct{} `cbor:",toarray"`
	Key []byte
	N   int64
}

// Derived is what a record feeds: index keys and counters, each sorted and
// unique.
type Derived struct {
	_        struct{} `cbor:",toarray"`
	Index    [][]byte
	Counters []Count
}

// Row is the final state of a record in a batch.
type Row struct {
	Record  *domain.Record
	Derived Derived
}

// VerdictRow is what became of an operation.
type VerdictRow struct {
	ID      envelope.OpID
	Index   envelope.Index
	Verdict envelope.Verdict
	Record  envelope.RecordID
	Hash    envelope.Hash // of an operation that the county ordered, else zero
}

// KeyRow is a content key under the box's own key.
type KeyRow struct {
	_            struct{} `cbor:",toarray"`
	Key          envelope.KeyID
	Record       envelope.RecordID
	Organisation string
	Part         uint8
	Sealed       []byte
}

// RequestRow binds an idempotency key to what it did.
type RequestRow struct {
	_      struct{} `cbor:",toarray"`
	Key    string
	MAC    []byte
	Record envelope.RecordID
	Op     envelope.OpID
	N, M   uint16
	At     int64
}

// Batch is one transaction.
type Batch struct {
	Position envelope.Position // how far the journal was carried in; zero: no further
	Applied  envelope.Index
	Rows     []Row
	Verdicts []VerdictRow
	Keys     []KeyRow
	Requests []RequestRow
	Series   map[string]int64
	Shadows  map[envelope.RecordID]*Shadow // nil: nothing is pending any more
	County   *County                       // nil when the county ordered nothing
	// Rederive marks rows whose record is unchanged: only what they feed is.
	Rederive bool
	// Relist lists such rows as changed even where they feed the same: what
	// is said of them has changed.
	Relist bool
}

// Hit is one entry of an index scan.
type Hit struct {
	Key []byte
	ID  envelope.RecordID
}

// Change is one entry of the order of changes.
type Change struct {
	N      uint64
	Record envelope.RecordID
}

// Options configure a store.
type Options struct {
	// MmapSize is reserved address space, not memory; growing beyond it
	// waits for readers. 0: more than a box ever has.
	MmapSize int
}

// Store is an open store.
type Store struct {
	db      *boltfile.File
	writing sync.Mutex // a transaction that writes
	mu      sync.Mutex // layers are replaced
	layers  atomic.Pointer[[]*layer]
	decoded *decodedRecords
	recent  *recentRecords
}

// Open opens or creates the file. *DamageError means that it cannot be
// read; moved away, it is made again from history and journal.
func Open(path string, o Options) (*Store, error) {
	if err := disk.MkdirAll(filepath.Dir(path)); err != nil {
		return nil, err
	}
	if _, err := os.Stat(path); errors.Is(err, fs.ErrNotExist) {
		if err := create(path, o); err != nil {
			return nil, err
		}
	}
	s, err := openFile(path, o)
	if err != nil {
		return nil, err
	}
	if err = s.view(checkFormat); err == nil {
		return s, nil
	}
	if err = errors.Join(err, s.Close()); !errors.Is(err, errOlder) {
		return nil, err
	}
	if err := os.Rename(path, path+older); err != nil {
		return nil, err
	}
	return Open(path, o)
}

// older names a store of an earlier format beside the one made in its place.
const older = ".old"

// DropOlder removes what Open set aside, once its successor is whole.
func DropOlder(path string) error {
	if err := os.Remove(path + older); err != nil && !errors.Is(err, fs.ErrNotExist) {
		return err
	}
	return nil
}

// Drop removes a store that nobody has open; what it was made from makes the
// next one.
func Drop(path string) error {
	if err := os.Remove(path); err != nil && !errors.Is(err, fs.ErrNotExist) {
		return err
	}
	return errors.Join(DropOlder(path), disk.SyncDir(filepath.Dir(path)))
}

func openFile(path string, o Options) (s *Store, err error) {
	if o.MmapSize == 0 {
		o.MmapSize = 64 << 30
	}
	err = guarded(func() error {
		db, err := boltfile.Open(
			path,
			&bbolt.Options{Timeout: 2 * time.Second, FreelistType: bbolt.FreelistMapType, InitialMmapSize: o.MmapSize},
		)
		s = &Store{db: db, decoded: newDecodedRecords(), recent: new(recentRecords)}
		s.layers.Store(&[]*layer{})
		return err
	})
	if errors.Is(err, bolterrors.ErrTimeout) {
		return nil, ErrInUse
	}
	// An emulator, or a limit on the address space, refuses so large a reservation.
	if errors.Is(err, syscall.ENOMEM) && o.MmapSize > 1<<30 {
		o.MmapSize /= 4
		return openFile(path, o)
	}
	if err != nil {
		return nil, fmt.Errorf("store: open: %w", err)
	}
	return s, nil
}

// create makes an empty store under another name first, so that a crash
// leaves none or a whole one.
func create(path string, o Options) error {
	s, err := openFile(path+".new", o)
	if err != nil && !errors.Is(err, ErrInUse) { // an earlier creation was cut off
		if err := os.Remove(path + ".new"); err != nil {
			return err
		}
		s, err = openFile(path+".new", o)
	}
	if err != nil {
		return err
	}
	if err := errors.Join(s.db.Update(prepare), s.Close()); err != nil {
		return err
	}
	return errors.Join(os.Rename(path+".new", path), disk.SyncDir(filepath.Dir(path)))
}

func prepare(tx *bbolt.Tx) error {
	for _, name := range allBuckets {
		if _, err := tx.CreateBucketIfNotExists(name); err != nil {
			return err
		}
	}
	meta := tx.Bucket(bucketMeta)
	return errors.Join(
		meta.Put(metaFormat, wrap(metaFormat, []byte{format})),
		meta.Put(metaGeneration, wrap(metaGeneration, []byte(newGeneration()))),
	)
}

func checkFormat(tx *bbolt.Tx) error {
	missing := func(name []byte) bool { return tx.Bucket(name) == nil }
	if missing(bucketMeta) {
		return &DamageError{Bucket: string(bucketMeta), Reason: "the bucket is missing"}
	}
	raw := tx.Bucket(bucketMeta).Get(metaFormat)
	if bytes.Equal(raw, wrap(nil, []byte{1})) {
		return errOlder
	}
	v, err := unwrap(bucketMeta, metaFormat, raw)
	switch {
	case err != nil:
		return err
	case len(v) == 1 && v[0] < format:
		return errOlder
	case len(v) != 1 || v[0] != format:
		return fmt.Errorf("store: format %v is not of this release", v)
	}
	if i := slices.IndexFunc(allBuckets, missing); i >= 0 {
		return &DamageError{Bucket: string(allBuckets[i]), Reason: "the bucket is missing"}
	}
	return nil
}

// view runs a read transaction.
func (s *Store) view(f func(*bbolt.Tx) error) error {
	return guarded(func() error { return s.db.View(f) })
}

// guarded turns what bbolt does on damaged pages, panics and faults in its
// map, into a *DamageError.
func guarded(f func() error) (err error) {
	defer debug.SetPanicOnFault(debug.SetPanicOnFault(true))
	defer func() {
		if r := recover(); r != nil {
			err = &DamageError{Bucket: "pages", Reason: fmt.Sprint(r)}
		}
	}()
	return f()
}

// Close closes the file.
func (s *Store) Close() error {
	s.recent.forget()
	return s.db.Close()
}

var castagnoli = crc32.MakeTable(crc32.Castagnoli)

// sum covers the key too: a value under a changed key is damage.
func sum(key, v []byte) uint32 {
	return crc32.Update(crc32.Checksum(key, castagnoli), castagnoli, v)
}

func wrap(key, v []byte) []byte {
	out := binary.BigEndian.AppendUint32(make([]byte, 0, len(v)+4), sum(key, v))
	return append(out, v...)
}

func unwrap(bucket, key, v []byte) ([]byte, error) {
	if len(v) < 4 || binary.BigEndian.Uint32(v) != sum(key, v[4:]) {
		return nil, &DamageError{Bucket: string(bucket), Key: bytes.Clone(key), Reason: "checksum"}
	}
	return v[4:], nil
}

// full marks the error of a write that found no room as ErrFull.
func full(err error) error {
	if boltfile.NoRoom(err) {
		return fmt.Errorf("%w: %w", ErrFull, err)
	}
	return err
}

func readInt(b *bbolt.Bucket, key []byte) (int64, error) {
	v := b.Get(key)
	if v == nil {
		return 0, nil
	}
	raw, err := unwrap(bucketMeta, key, v)
	if err != nil || len(raw) != 8 {
		return 0, errors.Join(err, errLength(len(raw), 8))
	}
	return int64(binary.BigEndian.Uint64(raw)), nil
}

func errLength(have, want int) error {
	if have == want {
		return nil
	}
	return fmt.Errorf("store: %d bytes instead of %d", have, want)
}

func intBytes(n int64) []byte { return binary.BigEndian.AppendUint64(nil, uint64(n)) }

// growing opens a bucket whose new keys follow its old ones: what a page
// leaves free is for values that grow, not for keys between.
func growing(tx *bbolt.Tx, name []byte) *bbolt.Bucket {
	b := tx.Bucket(name)
	b.FillPercent = 0.8
	return b
}

// keyOfRow is where a content key lies; those of a record lie together.
func keyOfRow(record envelope.RecordID, key envelope.KeyID) []byte {
	return slices.Concat(record[:], key[:])
}

type verdictValue struct {
	_       struct{} `cbor:",toarray"`
	Index   envelope.Index
	Verdict envelope.Verdict
	Record  envelope.RecordID
	Hash    envelope.Hash
}

func opKey(id envelope.OpID) []byte {
	b := append(make([]byte, 0, len(id.Origin)+4+8), id.Origin[:]...)
	b = binary.BigEndian.AppendUint32(b, id.Incarnation)
	return binary.BigEndian.AppendUint64(b, id.Seq)
}
