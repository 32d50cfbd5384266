// Package localdb is the way to local.db, the file for state that belongs to one box.
//
// A bucket can be used only through its declaration, which says whether its rows are in the backup.
// Declare it in a package variable of its owner. The name is stored and must never change.
package localdb

import (
	"time"

	"github.com/fengqiao/fengqiao/node/internal/core/store"
	"github.com/fengqiao/fengqiao/node/internal/lib/seal"
)

// Bucket is a declared bucket. Nothing can be stored in the zero value.
type Bucket struct{ name string }

// Name returns the name under which the bucket is stored.
func (b Bucket) Name() string { return b.name }

// Filter returns the value that a backup holds of a row, or false to leave the row out.
// derive returns the box's key for a purpose, for rows that are sealed.
type Filter func(row store.LocalRow, derive func(purpose string) seal.Key) (value []byte, kept bool)

// These are written only while packages are initialised.
var (
	declared = map[string]Filter{} // A cache has no filter.
	folders  []string
)

// Cache declares a bucket that a restored box begins without. Its rows can be derived again, or must not come back:
// sessions, cursors and queues.
func Cache(name string) Bucket { return Filtered(name, nil) }

// Kept declares a bucket that is in every backup. A restore brings its rows back as they were then, so an outdated row
// must grant nothing and send nothing.
func Kept(name string) Bucket { return PartlyKept(name, func(string) bool { return true }) }

// KeptWithFiles is Kept for rows that point to the files in one folder of the data directory. A file must be written
// before its row, and never be changed in place. After a restore there may be files without a row.
func KeptWithFiles(name, folder string) Bucket {
	folders = append(folders, folder)
	return Kept(name)
}

// PartlyKept declares a bucket in which a released format mixes both. Rows whose key is not kept are a cache.
func PartlyKept(name string, kept func(key string) bool) Bucket {
	return Filtered(name, func(row store.LocalRow, _ func(string) seal.Key) ([]byte, bool) {
		return row.Value, kept(string(row.Key))
	})
}

// Filtered declares a kept bucket whose rows hold something that must not come back, such as an approval.
func Filtered(name string, filter Filter) Bucket {
	if _, twice := declared[name]; twice {
		panic("localdb: the bucket " + name + " is declared twice")
	}
	declared[name] = filter
	return Bucket{name}
}

// DB reads and writes declared buckets.
type DB struct{ file *store.Local }

// New returns the buckets of an open file.
func New(file *store.Local) DB { return DB{file} }

// Get returns a value.
func (db DB) Get(b Bucket, key []byte) (value []byte, found bool, err error) {
	return db.file.Get(b.name, key)
}

// Put stores a value until a time of the system's clock. The zero time keeps it for good.
func (db DB) Put(b Bucket, key, value []byte, until time.Time) error {
	return db.file.Put(b.name, key, value, until)
}

// Delete removes a value.
func (db DB) Delete(b Bucket, key []byte) error { return db.file.Delete(b.name, key) }

// DeleteAll removes several values in one write.
func (db DB) DeleteAll(b Bucket, keys [][]byte) error { return db.file.DeleteAll(b.name, keys) }

// Scan returns up to limit values below a prefix.
func (db DB) Scan(b Bucket, prefix []byte, limit int) ([]store.LocalRow, error) {
	return db.file.Scan(b.name, prefix, limit)
}

// Scrub removes the traces of deleted rows from the disk.
func (db DB) Scrub() error { return db.file.Scrub() }
