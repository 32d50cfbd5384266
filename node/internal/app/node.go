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
type Node struct{ core *view.Views }

// Policy returns the organisations, accounts and record types in force. The result never changes.
func (n Node) Policy() *policy.Policy { return n.core.Policy.Load() }

// Organisation returns the code of the township or county that owns the box.
func (n Node) Organisation() string { return n.core.Organisation() }

// Origin returns the identity of the box in its county.
func (n Node) Origin() envelope.Hash { return n.core.ID.Origin() }

// HoldsSeat reports whether this box writes for a tenant.
func (n Node) HoldsSeat(tenant string) bool { return n.core.Sits(tenant) }

// Now returns the time in Unix milliseconds, and how far the box trusts its clock.
func (n Node) Now() (int64, envelope.TimeQuality) { return n.core.Clock.Now() }

// CountyLink returns the state of the link to the county. A box that works alone has not joined.
func (n Node) CountyLink() (link countylink.CountyLink, joined bool) { return n.core.AskCounty() }

// InCounty reports whether the box has joined a county.
func (n Node) InCounty() bool { return n.core.InCounty() }

// CatchUp waits until the box has everything that its county agreed on. It returns false for a box that works alone.
func (n Node) CatchUp(ctx context.Context) (caughtUp bool, err error) {
	return n.core.CatchUp(ctx)
}

// LastWrite returns the incarnation of the box, which a restore raises, and the number of its newest operation.
func (n Node) LastWrite() (incarnation uint32, seq uint64) { return n.core.Said() }

// Catalog returns the record types, code tables and paper templates that ship with the release.
func (n Node) Catalog() *catalog.Catalogue { return n.core.Kinds.Embedded }

// Dir returns the data directory.
func (n Node) Dir() string { return n.core.Opts.Dir }

// CheckSpace returns an error if the disk has no room for that many bytes.
func (n Node) CheckSpace(bytes int64) error { return n.core.Storage.Space.Take(bytes) }

// DeriveKey returns a secret key of this box for one purpose.
func (n Node) DeriveKey(purpose string) seal.Key { return seal.Derive(n.core.ID.BoxKey(), purpose) }

// Pseudonym returns a keyed hash of a text, which may stand in a URL where the text may not.
func (n Node) Pseudonym(text string) []byte { return seal.MAC(n.core.Keys.Requests, []byte(text)) }

// PortalKeys returns the keys with which a tenant signs in at its public portal. They survive key rotation.
func (n Node) PortalKeys(tenant string) (wire.Keys, error) {
	held, ok := n.core.ID.Keys(tenant)
	if !ok {
		return wire.Keys{}, errs.ErrNotFound
	}
	return wire.KeysOf(held.Match)
}

// Setting returns a value from box.json.
func (n Node) Setting(name string) string { return n.core.ID.Extra(name) }

// SaveSettings writes values to box.json. An empty value deletes its name.
func (n Node) SaveSettings(values map[string]string) error { return n.core.ID.SetExtra(values) }

// Publish tells open pages about a change that no record shows.
func (n Node) Publish(events []ledger.Event) { n.core.Flow.Hub.Publish(events) }

// Go runs a function under Guard, in a goroutine that closing the box waits for. The job that calls Go starts the work again.
func (n Node) Go(name string, run func()) { n.core.Added.Jobs.Go(name, run) }

// Guard calls f, and returns a panic in it as a *jobs.Panic, which is logged and named in the box's health. It is for
// goroutines that the scheduler did not start, and for one message among many.
func (n Node) Guard(name string, f func() error) error { return n.core.Added.Jobs.Guard(name, f) }

// JobTime returns the time by which jobs are scheduled.
func (n Node) JobTime() time.Time { return n.core.Added.Jobs.Now() }

// Yield waits briefly while people keep the box busy.
func (n Node) Yield(ctx context.Context) { n.core.Quiet(ctx) }
