package diskspace

import (
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"sync"
	"syscall"
	"time"

	"golang.org/x/sys/unix"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/cluster/envelope/disk"
	"github.com/fengqiao/fengqiao/node/internal/core/audit"
	"github.com/fengqiao/fengqiao/node/internal/core/store"
	"github.com/fengqiao/fengqiao/node/internal/lib/errs"
)

// Marks are bytes of free space. Below refuse the box takes no new work but
// goes on reading, until resume is free again: the gap keeps it from
// wavering. Below spend it gives up the ballast, a file that holds room for
// what was answered and is not yet in the store, for the audit of reads,
// and for the next start.
type Marks struct {
	Refuse, Resume, Spend, Ballast int64
}

var UsualMarks = Marks{Refuse: 256 << 20, Resume: 320 << 20, Spend: 32 << 20, Ballast: 64 << 20}

// LowFree is warned of in box health.
const LowFree = 2 << 30

// Watch looks after the free space of the data directory.
type Watch struct {
	Dir   string
	Marks Marks
	mu    sync.Mutex
	full  bool
}

func (r *Watch) Free() (int64, error) {
	free, _, err := r.Space()
	return int64(free), err
}

func (r *Watch) Space() (free, total uint64, err error) {
	var s unix.Statfs_t
	if err := unix.Statfs(r.Dir, &s); err != nil {
		return 0, 0, err
	}
	return s.Bavail * uint64(s.Bsize), s.Blocks * uint64(s.Bsize), nil
}

// Take refuses work that will write about n bytes while the disk is nearly
// full.
func (r *Watch) Take(n int64) error {
	free, err := r.Free()
	if err != nil {
		return err
	}
	r.mu.Lock()
	defer r.mu.Unlock()
	switch {
	case free < r.Marks.Refuse:
		r.full = true
	case free >= r.Marks.Resume:
		r.full = false
	}
	if r.full || free-n < r.Marks.Refuse {
		return errs.ErrFull
	}
	return nil
}

const (
	// spareRoom is how many times the room that the box's own work needs is left
	// free when attachments come from elsewhere.
	spareTimes = 4
	// smallPart is which part of what is free a small one may take all the same:
	// however many come, own work keeps its room.
	smallPart = 100
)

// Spare is the size of the largest attachment of others that is kept here now,
// -1 for none.
func (r *Watch) Spare() int64 {
	free, err := r.Free()
	if err != nil || r.Take(0) != nil {
		return -1
	}
	if most := max(free-spareTimes*r.Marks.Resume, (free-r.Marks.Resume)/smallPart); most > 0 {
		return most
	}
	return -1
}

func (r *Watch) Spares(size int64) bool { return size <= r.Spare() }

// Lends reports whether an attachment may lie here while somebody reads it:
// only what the box needs to go on is left free.
func (r *Watch) Lends(size int64) bool {
	free, err := r.Free()
	return err == nil && free-size >= r.Marks.Spend+r.Marks.Ballast
}

func (r *Watch) path() string { return filepath.Join(r.Dir, "ballast") }

// Spend gives the ballast up when little is left.
func (r *Watch) Spend() error {
	free, err := r.Free()
	if err != nil || free >= r.Marks.Spend {
		return err
	}
	err = os.Remove(r.path())
	if errors.Is(err, fs.ErrNotExist) {
		return nil
	}
	return errors.Join(err, disk.SyncDir(r.Dir))
}

// Tend gives the ballast up when little is left, and lays it in again when
// there is plenty.
func (r *Watch) Tend() error {
	if err := r.Spend(); err != nil {
		return err
	}
	if info, err := os.Stat(r.path()); err == nil && info.Size() == r.Marks.Ballast {
		return nil
	}
	free, err := r.Free()
	if err != nil || free < r.Marks.Resume+r.Marks.Ballast {
		return err
	}
	return r.lay()
}

func (r *Watch) lay() error {
	f, err := os.Create(r.path())
	if err != nil {
		return err
	}
	err = allocate(f, r.Marks.Ballast)
	if err = errors.Join(err, f.Sync(), f.Close()); err != nil {
		return errors.Join(err, os.Remove(r.path()))
	}
	return disk.SyncDir(r.Dir)
}

func fill(f *os.File, n int64) error {
	zeros := make([]byte, 1<<20)
	for ; n > 0; n -= int64(len(zeros)) {
		if _, err := f.Write(zeros[:min(n, int64(len(zeros)))]); err != nil {
			return err
		}
	}
	return nil
}

// AsFull names what the packages below say of a full disk.
func AsFull(err error) error {
	for _, full := range []error{envelope.ErrFull, store.ErrFull, audit.ErrFull, syscall.ENOSPC, syscall.EDQUOT} {
		if errors.Is(err, full) {
			return fmt.Errorf("%w: %w", errs.ErrFull, err)
		}
	}
	return err
}

// StallLimit is how long a disk may take for one group. Beyond it the box
// stops with nothing answered: the supervisor starts it again, and people
// see a failure instead of waiting for ever.
const StallLimit = 30 * time.Second

// Moments is into how many a ceiling is divided.
const Moments = 30

// Ceiling ends the box when one write lasts too long. It counts moments in
// which the box itself ran: after a pause of the whole process, as a busy
// host makes them, the disk has had no time to answer.
type Ceiling struct {
	Mu    sync.Mutex
	Left  int // moments; 0 when it is over
	Timer *time.Timer
}

// Passed counts a moment; true at the last.
func (c *Ceiling) Passed(moment time.Duration) bool {
	c.Mu.Lock()
	defer c.Mu.Unlock()
	if c.Left == 0 {
		return false
	}
	if c.Left--; c.Left == 0 {
		return true
	}
	c.Timer.Reset(moment)
	return false
}

// Stop ends it: the disk has answered.
func (c *Ceiling) Stop() {
	c.Mu.Lock()
	defer c.Mu.Unlock()
	c.Left = 0
	c.Timer.Stop()
}
