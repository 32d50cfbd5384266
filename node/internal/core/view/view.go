// Package view shows records as one person may see them, in their language.
package view

import (
	"sync"
	"sync/atomic"

	"github.com/fengqiao/fengqiao/node/api"
	"github.com/fengqiao/fengqiao/node/internal/core/countywide"
	"github.com/fengqiao/fengqiao/node/internal/core/facts"
	"github.com/fengqiao/fengqiao/node/internal/core/health"
	"github.com/fengqiao/fengqiao/node/internal/core/jobs"
	"github.com/fengqiao/fengqiao/node/internal/core/lookup"
	"github.com/fengqiao/fengqiao/node/internal/core/matter"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/core/route"
	"github.com/fengqiao/fengqiao/node/internal/core/sessions"
	"github.com/fengqiao/fengqiao/node/internal/core/tally"
)

// Views are what the box shows.
type Views struct {
	*matter.Matters

	WordsOf   func(text string) []string                  // as the index has them; nil without one
	Gauges    func(tenant string) ([]api.WallMark, error) // what sensors of water and rain said last
	HeardOf   atomic.Pointer[HeardOf]
	Listeners sessions.Listeners
	Sessions  sessions.Store
	ViewHooks Hooks
	Annotate  []func(*Viewer, lookup.Found, *api.Record) error // what abilities add to the page of a matter
	Tally     *tally.Tally
	Shared    *countywide.Settings // what a county may set for its townships

	shown    Badges
	pulse    Pulse // of beat alone
	presence Presence
	Routes   []route.Route // that abilities bring

	readings
	asides     *facts.Set
	shortlists shortlists

	confirming sync.Mutex // orders the changes of the Confirmation
}

// New stands on the layer below, and adds its work there.
func New(below *matter.Matters) *Views {
	b := &Views{Matters: below, Tally: tally.New(below), Shared: countywide.New(below.Ledger)}
	b.ViewHooks.Kinds = map[string]KindRules{}
	b.ViewHooks.Slots = map[any]any{}
	b.prepare()
	return b
}

func (b *Views) prepare() {
	b.ViewHooks.Catalogue = append(b.ViewHooks.Catalogue, plannedAsks)
	b.Added.Shows = b.shown.take
	b.Added.Health = append(b.Added.Health, b.CalendarCheck, func() []health.Check { return []health.Check{b.CountyCheck()} })
	b.Added.Carried = append(b.Added.Carried, b.shortlists.noteCommit)
	b.Sessions.KV = &b.KV
	b.StepHooks.Steps = append(b.StepHooks.Steps, matter.StepHook{Take: b.takeDismissal, Rewrite: b.quoteUnapplied})
	b.receipts = facts.New(b.Ledger, "receipts", &facts.Legacy{Bucket: bucketShown, Life: shownLife, Tenant: b.receiptTenant})
	b.sightings = facts.New(b.Ledger, "sightings", nil)
	b.asides = facts.New(b.Ledger, "asides", &facts.Legacy{Bucket: records.BucketBox, Prefix: records.AsidePrefix,
		Tenant: func(string) (string, error) { return b.Organisation(), nil }})
	b.StepHooks.Arrived = append(b.StepHooks.Arrived, b.ringPressed)
	b.Annotate = append(b.Annotate, annotateProtection, annotateExposure, annotateExcerpts, annotateLostErasure)
	b.Added.Jobs.Add(jobs.Job{Name: "events.heartbeat", InTrial: true, Every: pulseEvery, Run: b.beat})
}
