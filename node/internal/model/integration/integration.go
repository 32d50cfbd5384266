// Package integration is shared by the features that deal with other systems. It knows who those systems are, checks
// their keys and rate limits, and keeps the log of what they did. Each system is a record with its key's SHA-256, so
// the key works on whichever box holds the seat.
//
// Input is idempotent, because ids are derived from its content, and unreadable input raises an alarm. A leader
// approves every export for one version of its settings, so an administrator alone cannot make a key read casework.
// Restricted matters and accusations are never exported. After a restore, a key reads nothing until it is confirmed.
// The outbox holds no content: a message is built when it is sent, and retried until a person gives up on it.
package integration

import (
	"cmp"
	"context"
	"embed"
	"slices"
	"sync"
	"sync/atomic"
	"time"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/app"
	"github.com/fengqiao/fengqiao/node/internal/core/catalog"
	"github.com/fengqiao/fengqiao/node/internal/core/facts"
	"github.com/fengqiao/fengqiao/node/internal/core/jobs"
	"github.com/fengqiao/fengqiao/node/internal/core/ledger"
	"github.com/fengqiao/fengqiao/node/internal/core/policy"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/core/store"
	"github.com/fengqiao/fengqiao/node/internal/lib/ratelimit"
)

//go:embed kinds
var kinds embed.FS

func init() { catalog.Bring(kinds) }

// KindSystem holds one other system.
const KindSystem = "system"

// Service knows the other systems of one box.
type Service struct {
	// OtherSystems is declared by the outbox, which knows what was sent.
	OtherSystems app.Destination

	app      *app.App
	paces    ratelimit.Keyed[envelope.RecordID]
	uses     uses
	troubles sync.Map // what keeps a part of a system from working, by part
	samples  samples
	asked    []func(*System) (domain.Text, error) // for troubles; set before the box opens
	watching []chan struct{}                      // set before the box opens

	mu      sync.Mutex
	systems []*System
	listed  *policy.Policy // under which they were read
	doubted bool           // whether access was unconfirmed then
	stale   atomic.Bool

	gate      gate
	endedKeys *facts.Set // see EndKey
}

// New registers the health check, the usage log of API keys and the send gate.
func New(a *app.App, reg *app.Registry) *Service {
	b := &Service{app: a, endedKeys: reg.Facts("ended_keys", nil)}
	reg.OnCommit(b.carried)
	reg.Health(b.check)
	reg.Receivers(b.receivers)
	reg.Job(jobs.Job{Name: "integrations.log", InTrial: true, Every: 5 * time.Second, Run: b.keepUses})
	b.registerGate(reg)
	b.registerRestore(reg)
	return b
}

// Watch gives a channel that wakes a loop when systems have changed.
func (b *Service) Watch() chan struct{} {
	b.watching = append(b.watching, make(chan struct{}, 1))
	return b.watching[len(b.watching)-1]
}

func (b *Service) carried(rows []store.Row) {
	for _, row := range rows {
		if row.Record.Definition.ID == KindSystem {
			b.Changed()
			return
		}
	}
}

// Changed has the systems read again.
func (b *Service) Changed() {
	b.stale.Store(true)
	for _, c := range b.watching {
		ledger.Signal(c)
	}
}

// Systems are those of the tenants whose seat the box has, revoked ones too. Nobody
// changes them.
func (b *Service) Systems() ([]*System, error) {
	b.mu.Lock()
	defer b.mu.Unlock()
	doubted := b.app.Node.AccessUnconfirmed() // before the records, so that none from before the catch-up counts as confirmed
	if p := b.app.Node.Policy(); b.stale.Swap(false) || b.listed != p || b.doubted != doubted {
		all, err := b.readSystems(p, doubted)
		if b.listed = nil; err != nil {
			return nil, err
		}
		b.systems, b.listed, b.doubted = all, p, doubted
	}
	return b.systems, nil
}

func (b *Service) readSystems(p *policy.Policy, doubted bool) (all []*System, err error) {
	for _, tenant := range p.SeatsOf(b.app.Node.Origin(), b.app.Node.Organisation()) {
		err := b.Each(context.Background(), tenant, KindSystem, func(r *domain.Record) (bool, error) {
			s, err := b.systemOf(r, doubted)
			if s != nil {
				all = append(all, s)
			}
			return true, err
		})
		if err != nil {
			return nil, err
		}
	}
	slices.SortFunc(all, func(x, y *System) int { return cmp.Compare(x.Since, y.Since) })
	return all, nil
}

// Working are the systems that are in use now, and pass a test.
func (b *Service) Working(wanted func(*System) bool) ([]*System, error) {
	all, err := b.Systems()
	now := b.Now()
	return slices.DeleteFunc(slices.Clone(all), func(s *System) bool { return s.Revoked || s.Over(now) || !wanted(s) }), err
}

// Each visits a tenant's records of a kind, what changed last first, while visit wants more.
func (b *Service) Each(ctx context.Context, tenant, kind string, visit func(*domain.Record) (bool, error)) error {
	if err := b.app.Records.Refresh(); err != nil {
		return err
	}
	rows := b.app.Records.MergeIndexes(false, records.KeyOf("c", tenant, kind))
	for {
		hit, more, err := rows.Next()
		if err = cmp.Or(err, ctx.Err()); err != nil || !more {
			return err
		}
		r, err := b.app.Records.Record(hit.ID)
		if err == nil {
			more, err = visit(r)
		}
		if err != nil || !more {
			return err
		}
	}
}

// Now is the time of the box.
func (b *Service) Now() time.Time {
	now, _ := b.app.Node.Now()
	return time.UnixMilli(now).In(records.Local)
}
