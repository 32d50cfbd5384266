package app

import (
	"context"
	"time"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/internal/core/catalog"
	"github.com/fengqiao/fengqiao/node/internal/core/countylink"
	"github.com/fengqiao/fengqiao/node/internal/core/ledger"
	"github.com/fengqiao/fengqiao/node/internal/core/policy"
	"github.com/fengqiao/fengqiao/node/internal/core/view"
	"github.com/fengqiao/fengqiao/node/internal/lib/errs"
	"github.com/fengqiao/fengqiao/node/internal/lib/seal"
	"github.com/fengqiao/fengqiao/node/internal/lib/wire"
)

// Node describes the box itself.
type Node struct {
	nodeFromLedger
	nodeFromViews
	core *view.Views
}

type nodeFromLedger interface {
	// Organisation returns the code of the township or county that owns the box.
	Organisation() string
	// HoldsSeat reports whether this box writes for a tenant.
	HoldsSeat(tenant string) bool
	// LinkStatus returns the state of the link to the county. A box that works alone has not joined.
	LinkStatus() (link countylink.CountyLink, joined bool)
	// InCounty reports whether the box has joined a county.
	InCounty() bool
	// CatchUp waits until the box has everything that its county agreed on. It returns false for a box that works alone.
	CatchUp(ctx context.Context) (caughtUp bool, err error)
	// LastWrite returns the incarnation of the box, which a restore raises, and the number of its newest operation.
	LastWrite() (incarnation uint32, seq uint64)
	// Yield waits briefly while people keep the box busy.
	Yield(ctx context.Context)
	// IsTrial reports whether the box is a trial copy.
	IsTrial() bool
}

type nodeFromViews interface {
	// AccessUnconfirmed reports whether the box was restored, and does not know yet what was revoked after its backup.
	AccessUnconfirmed() bool
}

// Policy returns the organisations, accounts and record types in force. The result never changes.
func (n Node) Policy() *policy.Policy { return n.core.Ledger.Policy.Load() }

// Origin returns the identity of the box in its county.
func (n Node) Origin() envelope.Hash { return n.core.Ledger.ID.Origin() }

// Now returns the time in Unix milliseconds, and how far the box trusts its clock.
func (n Node) Now() (int64, envelope.TimeQuality) { return n.core.Ledger.Clock.Now() }

// Catalog returns the record types, code tables and paper templates that ship with the release.
func (n Node) Catalog() *catalog.Catalogue { return n.core.Ledger.Kinds.Embedded }

// Dir returns the data directory.
func (n Node) Dir() string { return n.core.Ledger.Opts.Dir }

// CheckSpace returns an error if the disk has no room for that many bytes.
func (n Node) CheckSpace(bytes int64) error { return n.core.Ledger.Storage.Space.Take(bytes) }

// DeriveKey returns a secret key of this box for one purpose.
func (n Node) DeriveKey(purpose string) seal.Key {
	return seal.Derive(n.core.Ledger.ID.BoxKey(), purpose)
}

// Pseudonym returns a keyed hash of a text, which may stand in a URL where the text may not.
func (n Node) Pseudonym(text string) []byte {
	return seal.MAC(n.core.Ledger.Keys.Requests, []byte(text))
}

// PortalKeys returns the keys with which a tenant signs in at its public portal. They survive key rotation.
func (n Node) PortalKeys(tenant string) (wire.Keys, error) {
	held, ok := n.core.Ledger.ID.Keys(tenant)
	if !ok {
		return wire.Keys{}, errs.ErrNotFound
	}
	return wire.KeysOf(held.Match)
}

// Setting returns a value from box.json.
func (n Node) Setting(name string) string { return n.core.Ledger.ID.Extra(name) }

// SaveSettings writes values to box.json. An empty value deletes its name.
func (n Node) SaveSettings(values map[string]string) error { return n.core.Ledger.ID.SetExtra(values) }

// Publish tells open pages about a change that no record shows.
func (n Node) Publish(events []ledger.Event) { n.core.Ledger.Flow.Hub.Publish(events) }

// Go runs a function under Guard, in a goroutine that closing the box waits for. The job that calls Go starts the work again.
func (n Node) Go(name string, run func()) { n.core.Ledger.Added.Jobs.Go(name, run) }

// Guard calls f, and returns a panic in it as a *jobs.Panic, which is logged and named in the box's health. It is for
// goroutines that the scheduler did not start, and for one message among many.
func (n Node) Guard(name string, f func() error) error {
	return n.core.Ledger.Added.Jobs.Guard(name, f)
}

// JobTime returns the time by which jobs are scheduled.
func (n Node) JobTime() time.Time { return n.core.Ledger.Added.Jobs.Now() }
