package upkeep

import (
	"cmp"
	"context"
	"errors"
	"io"
	"os"
	"path/filepath"
	"slices"
	"sync/atomic"
	"time"

	"github.com/fengqiao/fengqiao/node/api"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/audit"
	"github.com/fengqiao/fengqiao/node/internal/core/custody"
	"github.com/fengqiao/fengqiao/node/internal/core/health"
	"github.com/fengqiao/fengqiao/node/internal/core/jobs"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/core/route"
	"github.com/fengqiao/fengqiao/node/internal/lib/errs"
)

// Copier is an Archivist that also brings a township's archives to the county's box, and keeps those of townships there.
type Copier interface {
	// SendCopy returns nil once the county has the whole file. It goes on where an earlier call stopped.
	SendCopy(ctx context.Context, path string) error
	// Copies lists what this box keeps for townships. An ID is the file's name.
	Copies() ([]api.StoredBackup, error)
	OpenCopy(id string) (io.ReadCloser, error)
	// ExpireCopies removes those that were made before a time.
	ExpireCopies(before time.Time) error
}

const (
	copyEvery = 5 * time.Minute // Asking again also tells a new county box what it lacks.
	copyLate  = 50 * time.Hour  // two nights
)

// countyCopy is the part of backup.json that concerns the county. Times say when an archive was made.
type countyCopy struct {
	Sending   string `json:"sending,omitempty"` // is finished before a newer one begins, or a thin line would finish none
	From      string `json:"from,omitempty"`    // where it lies
	SendingAt int64  `json:"sending_at,omitempty"`
	Arrived   int64  `json:"arrived,omitempty"`
}

// copying is how the last attempt went.
type copying struct {
	wake    chan struct{}
	problem atomic.Pointer[error]
}

func (b *Upkeep) joinCountyCopy() {
	b.copying.wake = make(chan struct{}, 1)
	b.Ledger.Added.Health = append(b.Ledger.Added.Health, b.copyLine)
	b.Ledger.Added.Jobs.Add(
		jobs.Job{Name: "backup.copy", Every: copyEvery, Wake: b.copying.wake, Run: b.sendCopy},
		jobs.Job{Name: "backup.expire", Every: time.Hour, Run: b.expireCopies})
	b.Views.Routes = append(b.Views.Routes,
		route.New(route.Route{Right: route.System, Method: route.Get, Path: "/backup/copies", ID: "listBackupCopies",
			Summary: "The sealed archives that this box keeps for townships"}, b.listCopies),
		route.New(route.Route{Right: route.System, Method: route.Get, Path: "/backup/copies/:id", ID: "getBackupCopy",
			Answers: "application/octet-stream", Summary: "One of them, which only the township's emergency sheet opens"}, b.getCopy))
}

// copier is nil on a box that runs without a node.
func (b *Upkeep) copier() Copier {
	a := b.Night.archivist.Load()
	if a == nil {
		return nil
	}
	c, _ := (*a).(Copier)
	return c
}

// hasCountyElsewhere reports whether the box has a county whose seat is on another box.
func (b *Upkeep) hasCountyElsewhere() bool {
	policy := b.Ledger.Policy.Load()
	return b.Ledger.InCounty() && policy.Members != nil && !b.Ledger.HoldsSeat(policy.CountyOf(b.Ledger.Organisation()))
}

func (b *Upkeep) owesCopy(p nightlyPlan) bool { return p.Name != "" && b.hasCountyElsewhere() }

func (b *Upkeep) sendCopy(ctx context.Context) error {
	for {
		p, c := b.nightlyPlan(), b.copier()
		if c == nil || !b.owesCopy(p) || b.Damaged() { // A damaged archive must not replace the county's good one.
			return nil
		}
		next := p.Copy
		if _, err := os.Stat(filepath.Join(b.folderOf(next.From), next.Sending)); next.Sending == "" || err != nil {
			next.Sending, next.From, next.SendingAt = p.Name, cmp.Or(p.Where, p.Dir), p.Made
		}
		if next.Arrived != next.SendingAt {
			if err := b.keepCopy(next); err != nil {
				return err
			}
		}
		failed := c.SendCopy(ctx, filepath.Join(b.folderOf(next.From), next.Sending))
		b.copying.problem.Store(&failed)
		if errors.As(failed, new(*TargetError)) {
			return b.keepCopy(countyCopy{Arrived: next.Arrived}) // It was refused, so the newest is offered next time.
		}
		if failed != nil { // A cut line is no fault of the job. Health says when it lasts.
			b.Ledger.Log.Debug("the archive has not reached the county yet", "err", failed)
			return nil
		}
		err := b.keepCopy(countyCopy{Arrived: next.SendingAt})
		if next.From == LocalBackups {
			err = errors.Join(err, b.Custody.RecordRemoteCopy(next.SendingAt))
		}
		if err != nil || next.Sending == p.Name {
			return err
		}
	}
}

func (b *Upkeep) keepCopy(state countyCopy) error {
	if b.nightlyPlan().Copy == state {
		return nil
	}
	return b.changeNightly(func(p *nightlyPlan) { p.Copy = state })
}

func (b *Upkeep) copyLine() []health.Check {
	p := b.nightlyPlan()
	if !b.owesCopy(p) {
		return nil
	}
	now, _ := b.Ledger.Clock.Now()
	line := health.Check{Name: "backup_copy", OK: now-max(p.Copy.Arrived, p.Chosen, p.Since) < copyLate.Milliseconds(),
		Text: health.Say("还没有送到县里", "none has reached the county yet")}
	if p.Copy.Arrived != 0 {
		line.Text = health.Say("已把 %s 的备份送到县里", "the backup of %s has reached the county",
			time.UnixMilli(p.Copy.Arrived).In(records.Local).Format("2006-01-02 15:04"))
	}
	var failed error
	if last := b.copying.problem.Load(); last != nil {
		failed = *last
	}
	var refusal *TargetError
	switch {
	case errors.As(failed, &refusal):
		line.OK = false
		line.Add(domain.Text{ZH: "；" + refusal.Text.ZH, EN: "; " + refusal.Text.EN})
	case !line.OK:
		line.Add(health.Say("；已超过两天，请检查到县里的线路和每夜备份", "; that is over two days, so check the line to the county and the nightly backup"))
	}
	return []health.Check{line}
}

// expireCopies ends even a township's only copy after the life of an archive, since it may hold what was erased.
func (b *Upkeep) expireCopies(context.Context) error {
	now, quality := b.Ledger.Clock.Now()
	if c := b.copier(); c != nil && !records.Unsure(quality) {
		return c.ExpireCopies(time.UnixMilli(now).Add(-custody.ArchiveLife))
	}
	return nil
}

func (b *Upkeep) listCopies(*route.Call, route.None) (StoredBackups, error) {
	out, c := StoredBackups{Items: []api.StoredBackup{}}, b.copier()
	if c == nil {
		return out, nil
	}
	copies, err := c.Copies()
	for _, one := range copies {
		one.OrganisationName = b.Lookup.NameOf(one.Organisation)
		out.Items = append(out.Items, one)
	}
	return out, err
}

func (b *Upkeep) getCopy(c *route.Call, _ route.None) (route.Stream, error) {
	id := c.Param("id")
	all, err := b.listCopies(c, route.None{})
	if err != nil {
		return route.Stream{}, err
	}
	if !slices.ContainsFunc(all.Items, func(one api.StoredBackup) bool { return one.ID == id }) {
		return route.Stream{}, errs.ErrNotFound
	}
	write := func(w io.Writer) error {
		in, err := b.copier().OpenCopy(id)
		if err != nil {
			return err
		}
		_, err = io.Copy(w, in)
		return errors.Join(err, in.Close())
	}
	entry := audit.Entry{Action: "backup_copy", Object: id, Result: "ok", Address: c.Address()}
	return route.Stream{Name: id, Write: write}, b.Ledger.AuditCaller(c.Caller, entry)
}
