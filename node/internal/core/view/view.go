// Package view shows records as one person may see them, in their language.
package view

import (
	"sync"
	"sync/atomic"

	"github.com/fengqiao/fengqiao/node/internal/core/countywide"
	"github.com/fengqiao/fengqiao/node/internal/core/custody"
	"github.com/fengqiao/fengqiao/node/internal/core/facts"
	"github.com/fengqiao/fengqiao/node/internal/core/files"
	"github.com/fengqiao/fengqiao/node/internal/core/health"
	"github.com/fengqiao/fengqiao/node/internal/core/jobs"
	"github.com/fengqiao/fengqiao/node/internal/core/ledger"
	"github.com/fengqiao/fengqiao/node/internal/core/lookup"
	"github.com/fengqiao/fengqiao/node/internal/core/matter"
	"github.com/fengqiao/fengqiao/node/internal/core/protection"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/core/route"
	"github.com/fengqiao/fengqiao/node/internal/core/sessions"
	"github.com/fengqiao/fengqiao/node/internal/core/tally"
)

// Views are what the box shows.
type Views struct {
	Ledger     *ledger.Ledger
	Lookup     *lookup.Lookup
	Custody    *custody.Custody
	Files      *files.Files
	Protection *protection.Rules
	Matters    *matter.Matters

	HeardOf   atomic.Pointer[HeardOf]
	Listeners sessions.Listeners
	Sessions  sessions.Store
	ViewHooks Hooks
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

// New registers the hooks and jobs of the views.
func New(l *ledger.Ledger, find *lookup.Lookup, keys *custody.Custody, attachments *files.Files, m *matter.Matters) *Views {
	b := &Views{Ledger: l, Lookup: find, Custody: keys, Files: attachments, Protection: attachments.Protection, Matters: m,
		Tally: tally.New(m), Shared: countywide.New(l)}
	b.ViewHooks.Kinds = map[string]KindRules{}
	b.ViewHooks.Slots = map[any]any{}
	b.prepare()
	return b
}

func (b *Views) prepare() {
	b.ViewHooks.Catalogue = append(b.ViewHooks.Catalogue, plannedAsks)
	b.Ledger.Added.Shows = b.shown.take
	b.Ledger.Added.Health = append(b.Ledger.Added.Health, b.calendarCheck, func() []health.Check { return []health.Check{b.CountyCheck()} })
	b.Ledger.Added.Carried = append(b.Ledger.Added.Carried, b.shortlists.noteCommit)
	b.Sessions.KV = &b.Ledger.KV
	b.Matters.StepHooks.Steps = append(b.Matters.StepHooks.Steps, matter.StepHook{Take: b.takeDismissal, Rewrite: b.quoteUnapplied})
	b.receipts = facts.New(b.Ledger, "receipts", &facts.Legacy{Bucket: bucketShown, Tenant: b.receiptTenant})
	b.sightings = facts.New(b.Ledger, "sightings", nil)
	b.asides = facts.New(b.Ledger, "asides", &facts.Legacy{Bucket: records.BucketBox, Prefix: records.AsidePrefix,
		Tenant: func(string) (string, error) { return b.Ledger.Organisation(), nil }})
	b.Matters.StepHooks.Arrived = append(b.Matters.StepHooks.Arrived, b.ringPressed)
	b.ViewHooks.Pages = append(b.ViewHooks.Pages, annotateProtection, annotateSources, annotateExposure, annotateExcerpts, annotateLostErasure)
	b.Ledger.Added.Jobs.Add(jobs.Job{Name: "events.heartbeat", InTrial: true, Every: pulseEvery, Run: b.beat})
}
