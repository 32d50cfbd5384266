// Package registers is what a township knows and matters choose from: experts,
// teams, shelters. Each register is a kind of family register.
package registers

import (
	"context"
	"embed"
	"slices"
	"sync"
	"time"

	"github.com/fengqiao/fengqiao/node/catalog"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/jobs"
	"github.com/fengqiao/fengqiao/node/internal/ledger"
	"github.com/fengqiao/fengqiao/node/internal/matter"
	"github.com/fengqiao/fengqiao/node/internal/records"
	"github.com/fengqiao/fengqiao/node/internal/view"
)

//go:embed kinds
var kinds embed.FS

func init() { catalog.Bring(kinds) }

// Registers of a box.
type Registers struct {
	*view.Views
	mu    sync.Mutex
	pools map[string]*pool // by tenant and kind
}

// New stands on the layer below, and adds its work there.
func New(below *view.Views) *Registers {
	b := &Registers{Views: below, pools: map[string]*pool{}}
	b.Routes = append(b.Routes, b.routes()...)
	b.Added.Lists = append(b.Added.Lists, ledger.Lists{Part: "registers", Version: 2, Of: uses, Feeds: wantedErased})
	b.Abilities = append(b.Abilities, matter.Ability{Guard: b.guardTwice, Beside: b.handOver})
	b.Added.Erasing = append(b.Added.Erasing, b.strike)
	b.Added.Jobs.Add(jobs.Job{Name: "registers.cache", Every: time.Minute, Run: b.readAhead})
	return b
}

// readAhead reads after a start or an import what the first keystroke would wait for.
func (b *Registers) readAhead(ctx context.Context) error {
	p := b.Policy.Load()
	for _, tenant := range p.SeatsOf(b.ID.Origin(), b.Organisation()) {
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
	return slices.ContainsFunc(r.Appended, func(e domain.Entry) bool { return records.SaysOfErasing(&e) != "" })
}
