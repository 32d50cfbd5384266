package ledger

import (
	"context"
	"math"
	"strconv"
	"sync"
	"time"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/internal/core/audit"
	"github.com/fengqiao/fengqiao/node/internal/core/localdb"
)

// The box knows when each person last used it. What it does not know, as after a restore or on a replacement, counts as
// absence: the desk then telephones a unit once too often, and no work lies unseen.

const (
	// AbsentAfter is how long somebody counts as using the box.
	AbsentAfter     = 30 * 24 * time.Hour
	attendanceNoted = time.Hour // after which a further request is written down
	keyFromAudit    = "from_audit"
)

// BucketAttendance holds Unix milliseconds by account id.
var BucketAttendance = localdb.Kept("attendance")

type attendance struct {
	mu   sync.RWMutex
	last map[envelope.RecordID]time.Time
}

func (b *Ledger) lastAttended(user envelope.RecordID) time.Time {
	b.attendance.mu.RLock()
	defer b.attendance.mu.RUnlock()
	return b.attendance.last[user]
}

func (b *Ledger) attended(user envelope.RecordID) bool {
	return time.Since(b.lastAttended(user)) < AbsentAfter
}

// NoteAttendance records that somebody uses the box now. A full disk keeps nobody out, so a failure is only logged.
func (b *Ledger) NoteAttendance(user envelope.RecordID) {
	if time.Since(b.lastAttended(user)).Abs() < attendanceNoted {
		return
	}
	if err := b.keepAttendance(user, time.Now()); err != nil {
		b.Log.Warn("the time of a sign-in was not saved", "error", err)
	}
}

func (b *Ledger) keepAttendance(user envelope.RecordID, at time.Time) error {
	b.attendance.mu.Lock()
	b.attendance.last[user] = at
	b.attendance.mu.Unlock()
	return b.KV.Put(BucketAttendance, []byte(user.String()), strconv.AppendInt(nil, at.UnixMilli(), 10), at.Add(AbsentAfter))
}

func (b *Ledger) loadAttendance() error {
	b.attendance.last = map[envelope.RecordID]time.Time{}
	rows, err := b.KV.Scan(BucketAttendance, nil, math.MaxInt)
	if err != nil {
		return err
	}
	begun := false
	for _, row := range rows {
		if string(row.Key) == keyFromAudit {
			begun = true
			continue
		}
		user, err := envelope.ParseRecordID(string(row.Key))
		if err != nil {
			return err
		}
		millis, err := strconv.ParseInt(string(row.Value), 10, 64)
		if err != nil {
			return err
		}
		b.attendance.last[user] = time.UnixMilli(millis)
	}
	if begun {
		return nil
	}
	if err := b.attendanceFromAudit(); err != nil { // The next start tries again.
		b.Log.Warn("earlier sign-ins were not taken from the audit log", "error", err)
	}
	return nil
}

// attendanceFromAudit reads the sign-ins from before the box kept this list.
func (b *Ledger) attendanceFromAudit() error {
	last := map[envelope.RecordID]time.Time{}
	recent := audit.Filter{Action: "sign_in", From: time.Now().Add(-AbsentAfter).UnixMilli()}
	err := b.Storage.Audit.Each(context.Background(), recent, func(e audit.Entry) error {
		if user, err := envelope.ParseRecordID(e.Actor); err == nil && e.Result == "ok" { // A failed one has no actor.
			last[user] = time.UnixMilli(e.At)
		}
		return nil
	})
	for user, at := range last {
		if err == nil && at.After(b.lastAttended(user)) {
			err = b.keepAttendance(user, at)
		}
	}
	if err != nil {
		return err
	}
	return b.KV.Put(BucketAttendance, []byte(keyFromAudit), []byte{1}, time.Time{})
}
