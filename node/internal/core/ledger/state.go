package ledger

import (
	"context"
	"crypto"
	"errors"
	"fmt"
	"path/filepath"
	"slices"
	"time"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/audit"
	"github.com/fengqiao/fengqiao/node/internal/core/diskspace"
	"github.com/fengqiao/fengqiao/node/internal/core/policy"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/core/store"
	"github.com/fengqiao/fengqiao/node/internal/lib/seal"
	"github.com/fengqiao/fengqiao/node/unstable/identity"
)

// SeedClock gives the clock the time of the newest step in the store. The journal's replay adds the later ones.
func (b *Ledger) SeedClock() error {
	c := b.Clock
	head, err := b.Store.Head()
	if err != nil || head == 0 {
		return err
	}
	changes, err := b.Store.Changes(head-1, 1)
	if err != nil || len(changes) == 0 {
		return err
	}
	r, err := b.StoredRecord(changes[0].Record)
	if err == nil {
		c.NotBefore(r.ChangedAt)
	}
	return err
}

// SetupNeeded reports whether the box was not founded to the end. The
// break-glass account is written together with the administrators, last of
// all.
func (b *Ledger) SetupNeeded() bool {
	return !b.InCounty() && b.Policy.Load().Usernames[records.BreakGlassUser].IsZero()
}

// Figures are what monitoring asks for.
type Figures struct {
	Operations uint64
	Lag        uint64
	Records    int64
}

// Metrics reads the box's own counters; a figure that cannot be read is 0.
func (b *Ledger) Metrics() Figures {
	f := Figures{Operations: b.Flow.Overlay.Answered()}
	f.Lag, _ = b.Flow.Overlay.Lag()
	if n, err := b.Store.Records(); err == nil {
		f.Records = n
	}
	return f
}

// Stopping reports whether the box has begun to shut down.
func (b *Ledger) Stopping() bool {
	select {
	case <-b.Lifecycle.Closing:
		return true
	default:
		return false
	}
}

// HoldsSeat reports whether the box writes for a custodian.
func (b *Ledger) HoldsSeat(custodian string) bool {
	return b.Policy.Load().Seat(custodian).Origin == b.ID.Origin()
}

// EachBetween visits the records of a list by time, from and to in Unix ms.
func (b *Ledger) EachBetween(prefix []byte, from, to int64, visit func(*domain.Record) error) error {
	for h, err := range b.Store.Walk(prefix, records.At(prefix, from, envelope.RecordID{}), false) {
		if err != nil || DueOfKey(h.Key) >= to {
			return err
		}
		r, err := b.Record(h.ID)
		if err != nil {
			return err
		}
		if err := visit(r); err != nil {
			return err
		}
	}
	return nil
}

// Disk gives the space of the disk that the box works on, in bytes.
func (b *Ledger) Disk() (free, total uint64, err error) { return b.Storage.Space.Space() }

// StallTimer starts the time limit of one write. The caller stops the timer.
func (b *Ledger) StallTimer(what string) *diskspace.Ceiling {
	limit := b.Opts.Stall
	if limit == 0 {
		limit = diskspace.StallLimit
	}
	c := &diskspace.Ceiling{Left: diskspace.Moments}
	c.Mu.Lock()
	defer c.Mu.Unlock()
	c.Timer = time.AfterFunc(limit/diskspace.Moments, func() {
		if c.Passed(limit / diskspace.Moments) {
			b.fatal(fmt.Errorf("%s: the disk has not answered for %s", what, limit))
		}
	})
	return c
}

// LastWrite is the box's present incarnation and the last sequence that it
// answered in it.
func (b *Ledger) LastWrite() (incarnation uint32, last uint64) {
	b.Flow.Overlay.mu.RLock()
	defer b.Flow.Overlay.mu.RUnlock()
	return b.ID.Incarnation(), b.Flow.Overlay.last
}

// errAllRead ends a walk through the journal.
var errAllRead = errors.New("service: all that was asked for was read")

// EachCommittedUpTo visits the groups of the box's journal up to an operation that it
// answered. Behind that one may be half written, which looks like damage.
func (b *Ledger) EachCommittedUpTo(incarnation uint32, last uint64, visit func(envelope.Replayed) error) error {
	err := b.Opts.Journals.Range(b.JournalFiles(), func(g envelope.Replayed) error {
		if err := visit(g); err != nil {
			return err
		}
		if g.Head.Incarnation == incarnation && g.Head.Seq >= last {
			return errAllRead
		}
		return nil
	})
	if errors.Is(err, errAllRead) {
		return nil
	}
	return err
}

// NextWrite returns a channel that is closed once the box has committed another write.
func (b *Ledger) NextWrite() <-chan struct{} {
	b.Flow.Overlay.mu.RLock()
	defer b.Flow.Overlay.mu.RUnlock()
	return b.Flow.Overlay.answered
}

// FirstCountyIncarnation is the first incarnation that speaks to a county, 0 for none.
func (b *Ledger) FirstCountyIncarnation() uint32 { return b.ID.Federated() }

// Forks lists what the box said and lost its places with.
func (b *Ledger) Forks() []identity.Fork { return b.ID.Forks() }

// Signer returns the key that signs this box's operations.
func (b *Ledger) Signer() crypto.Signer { return b.ID.Signer() }

// CountyKey seals what the box keeps of its county.
func (b *Ledger) CountyKey() [32]byte { return [32]byte(seal.Derive(b.ID.BoxKey(), "county")) }

// Fail stops the box because its disk or its log has failed.
func (b *Ledger) Fail(err error) { b.fatal(err) }

// StopForRestart stops the box on purpose, so that the process starts again.
func (b *Ledger) StopForRestart(why error) {
	b.Log.Info("stopping to begin anew", "why", why)
	b.end(why)
}

// Pending counts the records with operations that wait for their place in
// the county's order.
func (b *Ledger) Pending(ctx context.Context) (n int, err error) {
	if err := b.Sync(ctx); err != nil {
		return 0, err
	}
	err = b.Store.Shadows(func(_ envelope.RecordID, s *store.Shadow) error {
		if len(s.Pending)+len(s.Foreign) > 0 || s.Old {
			n++
		}
		return nil
	})
	return n, err
}

// OriginHash names the box in its operations.
func (b *Ledger) OriginHash() envelope.Hash { return b.ID.Origin() }

// DropStore throws away what a box that is not running made of its journal
// and of the county's order; its next start makes it anew.
func DropStore(dir string) error { return store.Drop(filepath.Join(dir, "store.db")) }

// AuditSystem writes to the audit log; an entry that cannot be written fails what
// it was to witness. An entry without a time gets the present one.
func (b *Ledger) AuditSystem(e audit.Entry) error {
	if e.At == 0 {
		e.At, _ = b.Clock.Now()
	}
	e, err := b.sealTyped(e)
	if err != nil {
		return err
	}
	defer b.StallTimer("audit").Stop()
	_, err = b.Storage.Audit.Append(e)
	return diskspace.AsFull(err)
}

// AuditCaller names who did it, and the role that allowed it. Without a user it was the technician at the box's own terminal.
func (b *Ledger) AuditCaller(c policy.Caller, e audit.Entry) error {
	return b.AuditSystem(b.withActor(c, e))
}

// AuditUser is AuditCaller for what needs no particular role, such as signing in. It names the account's first.
func (b *Ledger) AuditUser(user envelope.RecordID, e audit.Entry) error {
	return b.AuditCaller(policy.Caller{Subject: domain.Subject{User: user}}, e)
}

// AuditRead is AuditCaller for openings and searches, whose pages do not wait for the disk.
func (b *Ledger) AuditRead(c policy.Caller, e audit.Entry) error {
	e.At, _ = b.Clock.Now()
	defer b.StallTimer("audit").Stop()
	return diskspace.AsFull(b.Storage.Audit.AppendUnsynced(b.withActor(c, e)))
}

func (b *Ledger) withActor(c policy.Caller, e audit.Entry) audit.Entry {
	if c.User.IsZero() {
		e.Role, e.Organisation, e.Address = domain.RoleTechnician, b.Organisation(), records.Terminal
		return e
	}
	e.Actor = c.User.String()
	if at := slices.IndexFunc(c.Grants, func(g domain.Grant) bool { return slices.Contains(c.Allowed, g.Role) }); at >= 0 {
		e.Role, e.Organisation = c.Grants[at].Role, c.Grants[at].Organisation
	} else if acc := b.Policy.Load().Accounts[c.User]; acc != nil && len(acc.Grants) > 0 {
		e.Role, e.Organisation = acc.Grants[0].Role, acc.Grants[0].Organisation
	}
	return e
}

// Origin names the box.
func (b *Ledger) Origin() string { o := b.ID.Origin(); return o.String() }
