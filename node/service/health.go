package service

import (
	"cmp"
	"context"
	"slices"
	"strconv"
	"strings"

	"github.com/fengqiao/fengqiao/node/api"
	"github.com/fengqiao/fengqiao/node/audit"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/health"
	"github.com/fengqiao/fengqiao/node/internal/ledger"
	"github.com/fengqiao/fengqiao/node/internal/policy"
	"github.com/fengqiao/fengqiao/node/internal/records"
	"github.com/fengqiao/fengqiao/node/internal/timesource"
)

// Readiness lists what local work needs, and what else people should know, in
// the order of the table that has the titles.
func (b *Box) Readiness(lang string) []api.Check {
	f := b.Figures()
	lines := append([]health.Check{
		{Name: "journal", OK: !b.Stopping(), Text: health.Say("%d 项操作", "%d operations", f.Operations)},
		{
			Name: "store",
			OK:   f.Lag <= ledger.MaxLagOps+ledger.MaxGroupOps,
			Text: health.Say("%d 件记录，%d 项操作待入库", "%d records, %d operations behind", f.Records, f.Lag),
		},
		b.DiskCheck(),
		b.Clock.Check(b.Clock.Now()),
	}, b.MirrorCheck()...)
	for _, of := range b.Added.Health {
		lines = append(lines, of()...)
	}
	titles, _ := b.Kinds.Embedded.Table("health_check")
	place := func(l health.Check) int {
		return slices.IndexFunc(titles.Codes, func(c domain.Code) bool { return c.Code == l.Name })
	}
	slices.SortStableFunc(lines, func(a, b health.Check) int { return cmp.Compare(place(a), place(b)) })
	out := make([]api.Check, len(lines))
	for i, l := range lines {
		title := cmp.Or(l.Title, b.Kinds.Embedded.Label("health_check", l.Name))
		out[i] = api.Check{Name: l.Name, Title: title.In(lang), OK: l.OK, Text: l.Text.In(lang)}
	}
	return out
}

// Health says how the box is.
func (b *Box) Health(lang string) (api.Health, error) {
	now, quality := b.Clock.Now()
	f := b.Figures()
	head, err := b.Store.Head()
	h := api.Health{
		StartedAt:  b.Lifecycle.Started.UnixMilli(),
		ServerTime: now,
		Checks:     b.Readiness(lang),
		Clock:      timesource.ClockText(quality).In(lang),
		Operations: f.Operations,
		Lag:        f.Lag,
		Records:    f.Records,
		Head:       head,
		Walls:      b.WallList(),
	}
	if err == nil {
		h.LastBackup, err = b.LastBackup()
	}
	if b.Finder != nil {
		s := b.Finder.Status()
		h.IndexedTo, h.Rebuilding, h.RebuildPercent = s.IndexedTo, s.Rebuilding || s.Renewing, s.Percent
	}
	return h, err
}

// reasonsOf is the table that the reasons of an audited action belong to.
func reasonsOf(action string) string {
	if strings.HasPrefix(action, "erase_") {
		return "erase_reason"
	}
	return "reveal_reason"
}

// AuditPage lists the audit, newest first, for the audit administrator.
func (b *Box) AuditPage(c policy.Caller, action, object string, from, to int64, cursor string) (api.AuditPage, error) {
	const pageSize = 100
	v := b.Viewer(c)
	before, _ := strconv.ParseUint(cursor, 10, 64)
	entries, err := b.Storage.Audit.Read(audit.Filter{Action: action, Object: object, From: from, To: to, Before: before, Limit: pageSize})
	out := api.AuditPage{Items: []api.AuditEntry{}}
	for _, e := range entries {
		item := api.AuditEntry{
			Seq:              e.Seq,
			At:               e.At,
			Actor:            e.Actor,
			Role:             v.Label("role", e.Role),
			OrganisationName: v.Policy.Name(e.Organisation),
			Action:           e.Action,
			ActionTitle:      v.Label("audit_action", e.Action),
			ObjectKind:       e.ObjectKind,
			KindTitle:        v.KindTitle(e.ObjectKind),
			Object:           e.Object,
			Reason:           v.Label(reasonsOf(e.Action), e.Reason),
			Result:           e.Result,
			ResultTitle:      v.Label("audit_result", e.Result),
			Address:          e.Address,
			Details:          e.Details,
		}
		if e.Address == records.Terminal {
			item.Address = v.Say("现场终端", "the box's terminal")
		}
		if e.Actor != "" {
			item.ActorName = v.AccountName(e.Actor)
		}
		name, err := v.ObjectName(e.Object)
		if err != nil {
			return out, err
		}
		item.ObjectName = name
		out.Items = append(out.Items, item)
	}
	if len(entries) == pageSize {
		out.Next = strconv.FormatUint(entries[pageSize-1].Seq, 10)
	}
	return out, err
}

// housekeep removes what has expired and moves whole segments to history.
func (b *Box) housekeep(context.Context) error {
	if _, err := b.Local.Sweep(); err != nil {
		return err
	}
	position, err := b.Store.Position()
	if err != nil {
		return err
	}
	b.Storage.Segments.Lock()
	defer b.Storage.Segments.Unlock()
	_, err = b.Storage.Journal.Archive(position.Seq)
	return err
}
