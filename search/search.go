// Package search is the full-text index of a box on bleve: derived from the
// store, rebuilt by itself whenever it is missing, damaged or of another
// format. It knows nothing of rights but filters of terms, which its asker
// gives it with every query. DESIGN.md says why it is as it is.
//
// It is exported for the other folders of this module, and promises nothing to other programs.
package search

import (
	"encoding/json"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"runtime/debug"
	"strings"
	"sync"
	"sync/atomic"

	"github.com/blevesearch/bleve/v2"
	"github.com/blevesearch/bleve/v2/index/scorch"
	"github.com/blevesearch/bleve/v2/mapping"
)

// format changes whenever analysis or mapping do, or an index may hold words that it must not: an older index is rebuilt.
const format = "fengqiao-search-16"

// Class is a class of sensitivity. Texts of different classes are indexed
// apart, since an asker may read one and not the other.
type Class int

const (
	Summary  Class = iota // codes and numbers
	Text                  // case text
	Identity              // who a person is
	classes
)

var classFields = [classes]string{"summary", "text", "identity"}

// Status says how current the index is.
type Status struct {
	Documents  uint64
	IndexedTo  uint64 // change of the source
	Rebuilding bool   // what is found is not all there is
	Renewing   bool   // another index is made beside this one, which is whole
	Percent    int    // of the rebuild
	LastError  string
}

// Index is an open index.
type Index struct {
	dir     string
	mu      sync.RWMutex // held for reading while the bleve index is used
	index   bleve.Index
	scorch  *scorch.Scorch // the same
	columns columnCache
	place   place
	total   int64
	err     string
	next    *Index        // made beside this one
	alone   bool          // nobody waits for the machine
	moved   chan struct{} // closed whenever place changes
	awaited chan struct{} // somebody waits for a change
	damaged atomic.Bool   // must begin again
	suspect atomic.Bool   // failed once; the segments must be checked
	rebuild atomic.Bool
}

// place is how far the index has followed its source. It is written in the
// same batch as the documents, so that both survive or neither.
type place struct {
	Generation string
	N          uint64 // change
	Done       int64  // changes read since the index began
	Whole      bool   // has been at the end of the source once
	Purge      bool   // terms of erased records are still on disk
}

const (
	formatKey = "format"
	placeKey  = "place"
)

// asyncErrors is the name under which scorch finds the callback of an
// index; bleve keeps names, not functions, in an index.
const asyncErrors = "fengqiao"

var openIndexes sync.Map // directory of scorch → *Index

func init() {
	scorch.RegistryAsyncErrorCallbacks[asyncErrors] = func(err error, path string) {
		if x, ok := openIndexes.Load(path); ok {
			x.(*Index).suspect.Store(true)
			if strings.Contains(err.Error(), string(scorch.ErrAsyncPanic)) {
				x.(*Index).damaged.Store(true) // its goroutine is gone
			}
		}
	}
}

// emptyMapping: documents come as terms already, see indexed.
func emptyMapping() mapping.IndexMapping {
	m := bleve.NewIndexMapping()
	m.DefaultMapping = bleve.NewDocumentDisabledMapping()
	return m
}

// Open opens the index, or begins a new one when it is missing or damaged.
// Where the disk has no room for that, nothing is found until Follow could
// begin: a box works without its search.
func Open(dir string) (*Index, error) {
	x := newIndex(dir)
	index, err := openGuarded(dir)
	if err == nil {
		return x, errors.Join(x.use(index), os.RemoveAll(x.nextDir()))
	}
	if err := guarded(x.begin); err != nil {
		return x, x.without(err)
	}
	return x, nil
}

func newIndex(dir string) *Index {
	return &Index{dir: dir, moved: make(chan struct{}), awaited: make(chan struct{}, 1)}
}

// without stands an empty index in memory where none can be on disk.
func (x *Index) without(cause error) error {
	index, err := bleve.NewUsing("", emptyMapping(), scorch.Name, scorch.Name, nil)
	if err != nil {
		return err
	}
	if err := x.use(index); err != nil {
		return err
	}
	x.err = cause.Error()
	x.damaged.Store(true) // Follow begins again
	return nil
}

func openGuarded(dir string) (index bleve.Index, err error) {
	err = guarded(func() (err error) {
		left, err := breakSeal(dir)
		if err != nil {
			return err
		}
		if err := survives(dir, func() (err error) { index, err = bleve.OpenUsing(dir, settings()); return err }); err != nil {
			return err
		}
		f, err := index.GetInternal([]byte(formatKey))
		if err != nil || string(f) != format {
			return errors.Join(errors.New("search: index of another format"), err, index.Close())
		}
		if at, err := index.GetInternal([]byte(placeKey)); err != nil || left != "" && string(at) != left {
			return errors.Join(fmt.Errorf("%w: opened in an older state", errDamaged), err, index.Close())
		}
		return nil
	})
	return index, err
}

// errDamaged: the index must be rebuilt.
var errDamaged = errors.New("search: damaged index")

// guarded turns panics, and reads beyond the end of a file that was cut,
// into errors: bleve and bbolt answer damaged files with them.
func guarded(f func() error) (err error) {
	defer debug.SetPanicOnFault(debug.SetPanicOnFault(true))
	defer func() {
		if r := recover(); r != nil {
			err = fmt.Errorf("%w: %v", errDamaged, r)
		}
	}()
	return f()
}

// begin throws away what there is and makes an empty index. The caller
// holds the lock or is alone.
func (x *Index) begin() error {
	if err := errors.Join(os.RemoveAll(x.dir), os.MkdirAll(filepath.Dir(x.dir), 0o700)); err != nil {
		return err
	}
	index, err := bleve.NewUsing(x.dir, emptyMapping(), scorch.Name, scorch.Name, settings())
	if err != nil {
		return err
	}
	if err := index.SetInternal([]byte(formatKey), []byte(format)); err != nil {
		return errors.Join(err, index.Close())
	}
	return x.use(index)
}

// settings configure an index on disk. DESIGN.md explains the merge plan.
func settings() map[string]any {
	return map[string]any{"asyncErrorCallbackName": asyncErrors, "numSnapshotsToKeep": 1,
		"scorchMergePlanOptions": map[string]any{"FloorSegmentSize": 500, "TierGrowth": 20}}
}

func (x *Index) use(index bleve.Index) error {
	advanced, err := index.Advanced()
	if err != nil {
		return err
	}
	s, ok := advanced.(*scorch.Scorch)
	if !ok {
		return errors.New("search: the index is not scorch")
	}
	x.index, x.scorch, x.place, x.err = index, s, place{}, ""
	x.columns.clear()
	x.damaged.Store(false)
	openIndexes.Store(x.store(), x)
	raw, err := index.GetInternal([]byte(placeKey))
	if err == nil && raw != nil {
		err = json.Unmarshal(raw, &x.place)
	}
	return err
}

// store is the directory of the segments.
func (x *Index) store() string { return filepath.Join(x.dir, "store") }

// Close closes the index.
func (x *Index) Close() error {
	x.mu.Lock()
	defer x.mu.Unlock()
	return x.close()
}

func (x *Index) close() error {
	if x.next != nil {
		if err := x.next.Close(); err != nil {
			return err
		}
	}
	openIndexes.Delete(x.store())
	at, err := x.index.GetInternal([]byte(placeKey))
	if err = errors.Join(err, x.index.Close()); err != nil {
		return err
	}
	return writeSeal(x.dir, at)
}

// Status says how current the index is. A document counter that cannot be
// read is 0.
func (x *Index) Status() Status {
	x.mu.RLock()
	defer x.mu.RUnlock()
	s := Status{IndexedTo: x.place.N, Rebuilding: !x.place.Whole, LastError: x.err, Percent: 100}
	if s.Rebuilding {
		s.Percent = int(min(x.place.Done*100/max(x.total, 1), 99))
	} else if x.next != nil {
		s.Renewing, s.Percent = true, x.next.Status().Percent
	}
	s.Documents, _ = x.index.DocCount()
	return s
}

// Rebuild has Follow make a new index beside this one, which answers until
// then.
func (x *Index) Rebuild() { x.rebuild.Store(true) }
