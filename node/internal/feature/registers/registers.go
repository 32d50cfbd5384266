// Package registers is what a township knows and matters choose from: experts,
// teams, shelters. Each register is a kind of family register.
package registers

import (
	"context"
	"embed"
	"slices"
	"sync"
	"time"

	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/app"
	"github.com/fengqiao/fengqiao/node/internal/core/catalog"
	"github.com/fengqiao/fengqiao/node/internal/core/facts"
	"github.com/fengqiao/fengqiao/node/internal/core/jobs"
	"github.com/fengqiao/fengqiao/node/internal/core/ledger"
	"github.com/fengqiao/fengqiao/node/internal/core/marks"
	"github.com/fengqiao/fengqiao/node/internal/core/view"
	"github.com/fengqiao/fengqiao/node/internal/model/precedent"
)

//go:embed kinds
var kinds embed.FS

func init() { catalog.Bring(kinds) }

// Registers of a box.
type Registers struct {
	app    *app.App
	past   *precedent.Precedents
	mu     sync.Mutex
	pools  map[string]*pool // by tenant and kind
	likely view.Memo[likely]
	// dutiesOff has the topics whose row of the shipped list a tenant has turned off.
	dutiesOff *facts.Set
}

// New registers the feature.
func New(a *app.App, reg *app.Registry, past *precedent.Precedents) *Registers {
	b := &Registers{app: a, past: past, pools: map[string]*pool{}, dutiesOff: reg.Facts("duties_off", nil)}
	reg.Routes(b.routes()...)
	b.joinInbox(reg)
	reg.Index(ledger.Lists{Part: "registers", Version: 2, Of: uses, Feeds: wantedErased})
	reg.StepHook(app.StepHook{Validate: b.guardTwice, Companions: b.handOver})
	reg.OnErase(b.strike)
	reg.Consumer(b.sharing())
	reg.Job(jobs.Job{Name: "registers.cache", InTrial: true, Every: time.Minute, Run: b.readAhead})
	return b
}

// readAhead reads after a start or an import what the first keystroke would wait for.
func (b *Registers) readAhead(ctx context.Context) error {
	p := b.app.Node.Policy()
	for _, tenant := range p.SeatsOf(b.app.Node.Origin(), b.app.Node.Organisation()) {
		for _, id := range p.Registers() {
			def, _, _ := p.Kind(id)
			pool := b.pool(tenant, id)
			pool.mu.Lock()
			err := b.refresh(pool, def, tenant, false)
			if pool.mu.Unlock(); err != nil || ctx.Err() != nil {
				return err
			}
		}
	}
	return nil
}

// wantedErased are the records of which version 1 left entries off the list of what is to be erased.
func wantedErased(r *domain.Record) bool {
	return slices.ContainsFunc(r.Appended, func(e domain.Entry) bool { return marks.SaysOfErasing(&e) != "" })
}
