package assembly

import (
	"cmp"
	"context"
	"slices"

	"github.com/fengqiao/fengqiao/node/api"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/audit"
	"github.com/fengqiao/fengqiao/node/internal/core/health"
	"github.com/fengqiao/fengqiao/node/internal/core/ledger"
	"github.com/fengqiao/fengqiao/node/internal/core/policy"
	"github.com/fengqiao/fengqiao/node/internal/core/timesource"
	"github.com/fengqiao/fengqiao/node/internal/system/upkeep"
)

// Readiness lists what local work needs, and what else people should know, in
// the order of the table that has the titles.
func (b *Box) Readiness(lang string) []api.Check {
	lines := b.healthLines()
	out := make([]api.Check, len(lines))
	for i, l := range lines {
		out[i] = api.Check{Name: l.Name, Title: l.Title.In(lang), OK: l.OK, Notice: l.Notice, Text: l.Text.In(lang)}
	}
	return out
}

// healthLines are those of Readiness in both languages, each with its title.
func (b *Box) healthLines() []health.Check {
	f := b.Ledger.Metrics()
	lines := append([]health.Check{
		{Name: "journal", OK: !b.Ledger.Stopping(), Text: health.Say("%d 项操作", "%d operations", f.Operations)},
		{
			Name: "store",
			OK:   f.Lag <= ledger.MaxLagOps+ledger.MaxGroupOps,
			Text: health.Say("%d 件记录，%d 项操作待入库", "%d records, %d operations behind", f.Records, f.Lag),
		},
		b.System.Upkeep.DiskCheck(),
		b.Ledger.Clock.Check(b.Ledger.Clock.Now()),
	}, b.System.Upkeep.MirrorCheck()...)
	for _, of := range b.Ledger.Added.Health {
		lines = append(lines, of()...)
	}
	titles, _ := b.Ledger.Kinds.Embedded.Table("health_check")
	place := func(l health.Check) int {
		return slices.IndexFunc(titles.Codes, func(c domain.Code) bool { return c.Code == l.Name })
	}
	slices.SortStableFunc(lines, func(a, b health.Check) int { return cmp.Compare(place(a), place(b)) })
	for i, l := range lines {
		lines[i].Title = cmp.Or(l.Title, b.Ledger.Kinds.Embedded.Label("health_check", l.Name))
	}
	return lines
}

// Health says how the box is.
func (b *Box) Health(lang string) (api.Health, error) {
	now, quality := b.Ledger.Clock.Now()
	f := b.Ledger.Metrics()
	head, err := b.Ledger.Store.Head()
	h := api.Health{
		StartedAt:  b.Ledger.Lifecycle.Started.UnixMilli(),
		ServerTime: now,
		Checks:     b.Readiness(lang),
		Clock:      timesource.ClockText(quality).In(lang),
		Operations: f.Operations,
		Lag:        f.Lag,
		Records:    f.Records,
		Head:       head,
		Walls:      b.Features.Wall.WallList(),
	}
	if err == nil {
		h.LastBackup, err = b.Custody.LastBackup()
	}
	if b.System.Search.Finder != nil {
		s := b.System.Search.Finder.Status()
		h.IndexedTo, h.Rebuilding, h.RebuildPercent = s.IndexedTo, s.Rebuilding || s.Renewing, s.Percent
	}
	return h, err
}

// AuditPage lists the audit, newest first, for the audit administrator.
func (b *Box) AuditPage(c policy.Caller, action, object string, from, to int64, cursor string) (api.AuditPage, error) {
	return upkeep.ReadAudit(b.Views.For(c), audit.Filter{Action: action, Object: object, From: from, To: to}, cursor, upkeep.AuditWindow)
}

// housekeep removes what has expired and moves whole segments to history.
func (b *Box) housekeep(context.Context) error {
	if _, err := b.Ledger.Local.Sweep(); err != nil {
		return err
	}
	position, err := b.Ledger.Store.Position()
	if err != nil {
		return err
	}
	b.Ledger.Storage.Segments.Lock()
	defer b.Ledger.Storage.Segments.Unlock()
	_, err = b.Ledger.Storage.Journal.Archive(position.Seq)
	return err
}
