package scans

import (
	"cmp"
	"encoding/json"
	"math"
	"slices"
	"sync"
	"time"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/internal/core/diskspace"
	"github.com/fengqiao/fengqiao/node/internal/core/localdb"
	"github.com/fengqiao/fengqiao/node/internal/lib/ocr"
	"github.com/fengqiao/fengqiao/node/internal/lib/scan"
)

// bucketScans has a row for each scan, under its hash. The rows are derived from the records and from texts/.
var bucketScans = localdb.Cache("readings")

// The effort of a file is guessed from its media type, and raised when a picture turns up.
const (
	onlyText = iota
	mayNeedOCR
	needsOCR
)

// scanRow is how far one scan is. It holds no text.
type scanRow struct {
	Record   string `json:"record"`
	Attached int64  `json:"attached"`
	Backlog  bool   `json:"backlog,omitempty"` // It came with an import, or long before it was noticed.
	Foreign  bool   `json:"foreign,omitempty"` // Another box owns the matter and reads it.
	Pages    int    `json:"pages,omitempty"`   // that have been looked at
	Done     bool   `json:"done,omitempty"`
	Trouble  bool   `json:"trouble,omitempty"` // Something of it could not be read.
	Effort   int    `json:"effort,omitempty"`
	Text     int    `json:"text,omitempty"`    // bytes
	Cut      bool   `json:"cut,omitempty"`     // Earlier files of its record have used up view.MaxAttached.
	Version  int    `json:"version,omitempty"` // of the reader
	NoOCR    bool   `json:"no_ocr,omitempty"`  // It was read without the weights.

	file  envelope.Hash
	tries int       // that brought nothing, since the box started
	due   time.Time // of the next try
}

// before orders waiting scans. What a person has just attached goes first, and a long file
// takes turns with the short ones. The backlog is read file by file, the newest first. In both, text goes before OCR.
func (a scanRow) before(b scanRow) int {
	if a.Backlog == b.Backlog && a.Effort != b.Effort {
		return cmp.Compare(a.Effort, b.Effort)
	}
	rank := func(r scanRow) int {
		if r.Backlog {
			return math.MaxInt - r.Pages
		}
		return r.Pages
	}
	return cmp.Or(cmp.Compare(rank(a), rank(b)), cmp.Compare(a.tries, b.tries), cmp.Compare(b.Attached, a.Attached),
		slices.Compare(a.file[:], b.file[:]))
}

// scanQueue keeps the rows in local.db and in memory.
type scanQueue struct {
	local  *localdb.DB
	isRead func(envelope.Hash) bool

	writing sync.Mutex // held while a row is changed, so that counting need not wait for the disk
	mu      sync.Mutex
	rows    map[envelope.Hash]scanRow // nil until they are loaded
	open    map[envelope.Hash]bool    // the files that cannot be searched in full
}

// load reads the rows once. One whose text is gone or outdated waits again.
func (q *scanQueue) load() error {
	q.mu.Lock()
	defer q.mu.Unlock()
	if q.rows != nil {
		return nil
	}
	stored, err := q.local.Scan(bucketScans, nil, math.MaxInt)
	if err != nil {
		return err
	}
	rows := make(map[envelope.Hash]scanRow, len(stored))
	q.open = map[envelope.Hash]bool{}
	for _, s := range stored {
		row := scanRow{file: envelope.Hash(s.Key)}
		if err := json.Unmarshal(s.Value, &row); err != nil {
			return err
		}
		if row.Done && (row.Version < scan.Version || row.Trouble && row.NoOCR && ocr.Available() || !q.isRead(row.file)) {
			row.Done, row.Trouble, row.Pages = false, false, 0
		}
		rows[row.file] = row
		q.track(row)
	}
	q.rows = rows
	return nil
}

// change lets edit alter the row of a scan, which is empty if there is none. A row without a record is removed.
func (q *scanQueue) change(file envelope.Hash, edit func(*scanRow)) (changed bool, err error) {
	if err := q.load(); err != nil {
		return false, err
	}
	q.writing.Lock()
	defer q.writing.Unlock()
	q.mu.Lock()
	old := q.rows[file]
	q.mu.Unlock()
	row := old
	edit(&row)
	row.file = file
	was, is := old, row
	was.file, was.tries, was.due = is.file, is.tries, is.due
	if changed = was != is && (old.Record != "" || row.Record != ""); changed {
		if err := q.store(row); err != nil {
			return false, diskspace.AsFull(err)
		}
	}
	q.mu.Lock()
	defer q.mu.Unlock()
	if q.rows[file] = row; row.Record == "" {
		delete(q.rows, file)
	}
	q.track(row)
	return changed, nil
}

func (q *scanQueue) store(row scanRow) error {
	if row.Record == "" {
		return q.local.Delete(bucketScans, row.file[:])
	}
	raw, err := json.Marshal(row)
	if err != nil {
		return err
	}
	return q.local.Put(bucketScans, row.file[:], raw, time.Time{})
}

// each visits all rows. visit must be quick and must not use the queue.
func (q *scanQueue) each(visit func(scanRow)) error {
	if err := q.load(); err != nil {
		return err
	}
	q.mu.Lock()
	defer q.mu.Unlock()
	for _, row := range q.rows {
		visit(row)
	}
	return nil
}

func (q *scanQueue) track(row scanRow) {
	if row.Record != "" && (!row.Done || row.Trouble || row.Cut) {
		q.open[row.file] = true
	} else {
		delete(q.open, row.file)
	}
}

// eachOpen is like each, for the files that wait or cannot be searched in full.
func (q *scanQueue) eachOpen(visit func(scanRow)) error {
	if err := q.load(); err != nil {
		return err
	}
	q.mu.Lock()
	defer q.mu.Unlock()
	for file := range q.open {
		visit(q.rows[file])
	}
	return nil
}

// row returns the row of a file, which is empty if there is none.
func (q *scanQueue) row(file envelope.Hash) (scanRow, error) {
	err := q.load()
	q.mu.Lock()
	defer q.mu.Unlock()
	return q.rows[file], err
}

// next returns the first n of the own or the foreign scans that are due.
func (q *scanQueue) next(foreign bool, now time.Time, n int) (first []scanRow, err error) {
	err = q.eachOpen(func(row scanRow) {
		if row.Done || row.Foreign != foreign || row.due.After(now) {
			return
		}
		if at, _ := slices.BinarySearchFunc(first, row, scanRow.before); at < n {
			first = slices.Insert(first[:min(len(first), n-1)], at, row)
		}
	})
	return first, err
}

// putOff has a scan tried again later, each time after twice as long.
func (q *scanQueue) putOff(file envelope.Hash, now time.Time) error {
	const first, doublings = 5 * time.Second, 7 // at most about ten minutes
	_, err := q.change(file, func(row *scanRow) { row.tries, row.due = row.tries+1, now.Add(first<<min(row.tries, doublings)) })
	return err
}
