// Package precedent learns from a tenant's closed matters which type and unit a new report is likely to get. It feeds
// package classify with 100 to 10,000 matters of a kind, none of them restricted, accusing or erased.
//
// Models hold fragments of people's text, so they live in memory only. They are learned again after a start or an
// import, each night, and when one of their matters may no longer be used.
package precedent

import (
	"context"
	"errors"
	"maps"
	"slices"
	"sync/atomic"
	"time"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/internal/app"
	"github.com/fengqiao/fengqiao/node/internal/core/jobs"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/lib/classify"
	"github.com/fengqiao/fengqiao/node/internal/lib/errs"
)

const (
	// learningHour is the local hour at which every model is learned again.
	learningHour = 2
	feedPage     = 500
)

// Precedents holds the models of a box.
type Precedents struct {
	app     *app.App
	lessons atomic.Pointer[map[subject]*lesson] // replaced as a whole, by the job alone
	version atomic.Uint64
	seen    uint64 // the last entry of the change feed that the job has looked at
}

// subject is what one model is about.
type subject struct{ tenant, kind string }

// lesson is the result of learning once.
type lesson struct {
	model   *classify.Model // nil with too little history
	matters []envelope.RecordID
	has     map[envelope.RecordID]bool
	recent  recentAnswers
	night   string // after which it was learned, or "" if it is due again; only the job uses it
}

// New registers the job that learns.
func New(a *app.App, reg *app.Registry) *Precedents {
	b := &Precedents{app: a}
	b.lessons.Store(&map[subject]*lesson{})
	reg.Job(jobs.Job{Name: "proposals.learn", InTrial: true, Every: time.Minute, Run: b.keepUp})
	return b
}

// keepUp learns what is missing, is from before the last night, or rests on a matter that must be forgotten.
func (b *Precedents) keepUp(ctx context.Context) error {
	if err := b.dropOutdated(ctx); err != nil {
		return err
	}
	p := b.app.Node.Policy()
	now, _ := b.app.Node.Now()
	night := records.DayOf(now - learningHour*time.Hour.Milliseconds())
	var failed error
	for _, tenant := range p.SeatsOf(b.app.Node.Origin(), b.app.Node.Organisation()) {
		for _, kind := range p.Casework() {
			s := subject{tenant, kind}
			if old := (*b.lessons.Load())[s]; old != nil && old.night == night {
				continue
			}
			learned, err := b.learn(ctx, s)
			if failed = errors.Join(failed, err); err == nil {
				learned.night = night
				b.change(func(all map[subject]*lesson) { all[s] = learned })
			}
		}
	}
	return failed
}

func (b *Precedents) change(edit func(map[subject]*lesson)) {
	all := maps.Clone(*b.lessons.Load())
	edit(all)
	b.lessons.Store(&all)
	b.version.Add(1)
}

// Version changes whenever a model is learned or dropped.
func (b *Precedents) Version() uint64 { return b.version.Load() }

// dropOutdated reads what changed since the last run, which includes what changed while that run was learning.
// A model goes as soon as one of its matters may not be learned from any more. So does the note that there was too little history,
// once there is more.
func (b *Precedents) dropOutdated(ctx context.Context) error {
	if err := b.app.Records.Sync(ctx); err != nil {
		return err
	}
	head, err := b.app.Records.Head()
	if err != nil {
		return err
	}
	p := b.app.Node.Policy()
	seats := p.SeatsOf(b.app.Node.Origin(), b.app.Node.Organisation())
	drop := func(outdated func(subject, *lesson) bool) {
		b.change(func(all map[subject]*lesson) { maps.DeleteFunc(all, outdated) })
	}
	drop(func(s subject, _ *lesson) bool { return !slices.Contains(seats, s.tenant) })
	for b.seen < head && len(*b.lessons.Load()) > 0 {
		changes, err := b.app.Records.Changes(b.seen, feedPage)
		if err = errors.Join(err, ctx.Err()); err != nil {
			return err
		}
		if len(changes) == 0 {
			break
		}
		for _, change := range changes {
			outdated, err := b.outdatedBy(change.Record)
			if err != nil {
				return err
			}
			if len(outdated) > 0 {
				drop(func(s subject, _ *lesson) bool { return slices.Contains(outdated, s) })
			}
			b.seen = change.N
		}
	}
	b.seen = max(b.seen, head)
	return nil
}

// outdatedBy lists the subjects whose lesson must go because a record changed. After an import, lessons stay but are due again.
func (b *Precedents) outdatedBy(id envelope.RecordID) (outdated []subject, err error) {
	r, err := b.app.Records.Record(id)
	if err != nil && !errors.Is(err, errs.ErrNotFound) {
		return nil, err
	}
	// The rows of an import come into effect, or leave it, without changing themselves.
	imported := r != nil && r.Definition.ID == records.KindImport && (r.State == records.ImportDone || r.State == records.ImportUndone)
	for s, l := range *b.lessons.Load() {
		if imported && s.tenant == r.Custodian {
			l.night = ""
		}
		ours := r != nil && s == subject{r.Custodian, r.Definition.ID}
		if !l.has[id] && (l.model != nil || !ours) {
			continue
		}
		usable := false
		if ours {
			if _, usable, err = b.usable(r); err != nil {
				return nil, err
			}
		}
		if usable != l.has[id] {
			outdated = append(outdated, s)
		}
	}
	return outdated, nil
}
