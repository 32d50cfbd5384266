package conversation

import (
	"bytes"
	"errors"
	"math"
	"slices"
	"strconv"
	"strings"
	"sync"
	"time"

	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/diskspace"
	"github.com/fengqiao/fengqiao/node/internal/core/ledger"
	"github.com/fengqiao/fengqiao/node/internal/core/localdb"
	"github.com/fengqiao/fengqiao/node/internal/core/lookup"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/core/store"
	"github.com/fengqiao/fengqiao/node/internal/core/view"
	"github.com/fengqiao/fengqiao/node/internal/lib/errs"
)

// bucketMarks holds, for each account and matter, the operations that the person has read, separated by spaces.
// A time would not do, because a message from behind a cut line arrives after newer ones.
var bucketMarks = localdb.Kept("news_read")

// keyBegan holds when this box began to keep marks. Older news counts as read, so an upgrade or a new box marks nothing.
const keyBegan = "began"

// beginMarks reads or stores when the marks began. A time in the future came from a wrong clock, and is replaced.
func (b *conversations) beginMarks() error {
	now, _ := b.app.Node.Now()
	value, _, err := b.app.KV.Get(bucketMarks, []byte(keyBegan))
	if err != nil {
		return err
	}
	if began, err := strconv.ParseInt(string(value), 10, 64); err == nil && began <= now {
		b.began.Store(began)
		return nil
	}
	b.began.Store(now)
	return unlessFull(b.app.KV.Put(bucketMarks, []byte(keyBegan), []byte(records.Itoa(now)), time.Time{}))
}

// unlessFull lets a box with a full disk open and show its matters. Their news stays unread.
func unlessFull(err error) error {
	if errors.Is(diskspace.AsFull(err), errs.ErrFull) {
		return nil
	}
	return err
}

// oldestNews returns the time before which all news counts as read.
func (b *conversations) oldestNews(now int64) int64 {
	if b.began.Load() > now { // The clock was set back.
		b.began.Store(now - records.HourMilli)
	}
	return max(b.began.Load(), now-newsWaits.Milliseconds())
}

func markKey(v *view.Viewer, r *domain.Record) []byte {
	return slices.Concat(v.Caller.User[:], r.ID[:])
}

// readMarks returns what bucketMarks holds for one person and a matter.
type readMarks func(*domain.Record) ([]byte, error)

func (b *conversations) oneMark(v *view.Viewer) readMarks {
	return func(r *domain.Record) ([]byte, error) {
		mark, _, err := b.app.KV.Get(bucketMarks, markKey(v, r))
		return mark, err
	}
}

// allMarks is oneMark for many matters. It reads the viewer's marks in one transaction when the first is needed.
func (b *conversations) allMarks(v *view.Viewer) readMarks {
	scan := sync.OnceValues(func() ([]store.LocalRow, error) { return b.app.KV.Scan(bucketMarks, v.Caller.User[:], math.MaxInt) })
	return func(r *domain.Record) ([]byte, error) {
		rows, err := scan()
		at, found := slices.BinarySearchFunc(rows, r.ID[:], func(row store.LocalRow, id []byte) int {
			return bytes.Compare(row.Key[len(v.Caller.User):], id)
		})
		if !found {
			return nil, err
		}
		return rows[at].Value, err
	}
}

// unreadNews returns the part of a matter's news that the viewer has not read.
func (b *conversations) unreadNews(v *view.Viewer, r *domain.Record, all []news, marks readMarks) ([]news, error) {
	oldest := b.oldestNews(v.Now)
	recent := slices.DeleteFunc(slices.Clone(all), func(n news) bool { return n.At < oldest || n.isOvertaken(v, r) })
	if len(recent) == 0 {
		return nil, nil
	}
	mark, err := marks(r)
	if len(mark) == 0 {
		return recent, err
	}
	read := strings.Fields(string(mark))
	return slices.DeleteFunc(recent, func(n news) bool { return slices.Contains(read, domain.OpText(n.Op)) }), err
}

// markNewsRead notes that the viewer has the matter's history before them.
func (b *conversations) markNewsRead(v *view.Viewer, f lookup.Found) error {
	all := newsFor(v, f)
	unread, err := b.unreadNews(v, f.Record, all, b.oneMark(v))
	if err != nil || len(unread) == 0 {
		return err
	}
	read := make([]string, len(all))
	for i, n := range all {
		read[i] = domain.OpText(n.Op)
	}
	if err := b.app.KV.Put(bucketMarks, markKey(v, f.Record), []byte(strings.Join(read, " ")), time.Now().Add(2*newsWaits)); err != nil {
		return unlessFull(err)
	}
	b.app.Node.Publish([]ledger.Event{{Record: f.Record.ID, Kind: f.Def.ID, Badge: true}})
	return nil
}
