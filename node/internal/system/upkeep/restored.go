package upkeep

import (
	"context"
	"errors"
	"fmt"
	"net/http"

	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/audit"
	"github.com/fengqiao/fengqiao/node/internal/core/health"
	"github.com/fengqiao/fengqiao/node/internal/core/jobs"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/core/route"
	"github.com/fengqiao/fengqiao/node/internal/core/view"
	"github.com/fengqiao/fengqiao/node/internal/lib/errs"
)

// RestoreReview is what administrators look at after a restore. The box cannot know what was withdrawn after its
// backup, so it lists everything that worked then and still does.
type RestoreReview struct {
	Open     bool            `json:"open"` // false if the box was never restored, or the review is finished
	Text     string          `json:"text"`
	BackupAt int64           `json:"backup_at"`
	Gap      int64           `json:"gap"`       // how many numbers each series skips
	OldSheet bool            `json:"old_sheet"` // emergency codes that were used after the backup work again
	Revived  []RevivedAccess `json:"revived"`
}

// RevivedAccess lists the accounts, keys or displays that may have come back.
type RevivedAccess struct {
	ID    string   `json:"id"`
	Names []string `json:"names"`
}

var reviewers = route.Right{Permission: "restore_review", Who: []string{domain.RoleSystemAdmin, domain.RoleSecurityAdmin}}

func (b *Upkeep) joinRestored() {
	b.ViewHooks.Revivable = append([]view.Revivable{{ID: "accounts", Names: b.accountsBefore}}, b.ViewHooks.Revivable...)
	b.Added.Health = append(b.Added.Health, b.restoredLine)
	b.Added.Jobs.Add(jobs.Job{Name: "restore.alarm", Every: nightlyLook, Run: b.raiseRestored})
	b.Routes = append(b.Routes,
		route.New(route.Route{Right: reviewers, Method: route.Get, Path: "/restore-review", ID: "getRestoreReview",
			Summary: "What is missing since a restore, and what may have come back"}, b.review),
		route.New(route.Route{Right: route.System, Method: route.Delete, Path: "/restore-review", ID: "finishRestoreReview",
			Status: http.StatusNoContent, Repeat: route.Harmless, Summary: "Say that all of it was looked at, which ends the notice"},
			b.finishReview))
}

func (b *Upkeep) raiseRestored(ctx context.Context) error {
	r, open := b.Unreviewed()
	if !open || b.InCounty() { // There the inbox raises it.
		return nil
	}
	alarm := b.RestoredAlarm(r)
	if _, err := b.Record(alarm.ID()); !errors.Is(err, errs.ErrNotFound) {
		return err
	}
	return b.Raise(ctx, alarm)
}

func (b *Upkeep) restoredLine() []health.Check {
	r, open := b.Unreviewed()
	if !open {
		return nil
	}
	line := health.Check{Name: "restored", Text: b.RestoredText(r)}
	line.Add(health.Say("。请系统管理员在“运行状态”页逐项核对", " The system administrator goes through the list on the page Health."))
	return []health.Check{line}
}

func (b *Upkeep) review(c *route.Call, _ route.None) (RestoreReview, error) {
	out := RestoreReview{Revived: []RevivedAccess{}}
	r, open := b.Unreviewed()
	if !open {
		return out, nil
	}
	out.Open, out.Text, out.BackupAt, out.Gap = true, b.RestoredText(r).In(c.Caller.Lang), r.Backup, r.Gap()
	out.OldSheet = b.ID.Recipient() == r.Recipient
	for _, kind := range b.ViewHooks.Revivable {
		names, err := kind.Names(r.Backup + 1000) // An archive knows its time to the second.
		if err != nil {
			return out, err
		}
		out.Revived = append(out.Revived, RevivedAccess{ID: kind.ID, Names: append([]string{}, names...)})
	}
	return out, nil
}

func (b *Upkeep) accountsBefore(before int64) (names []string, err error) {
	p := b.Policy.Load()
	for _, id := range p.People(b.Organisation()) {
		account := p.Accounts[id]
		if !account.Active() || account.Username == records.BreakGlassUser {
			continue
		}
		r, err := b.Record(id)
		if err != nil {
			return nil, err
		}
		if r.CreatedAt < before {
			names = append(names, fmt.Sprintf("%s (%s)", b.StaffName(id), account.Username))
		}
	}
	return names, nil
}

func (b *Upkeep) finishReview(c *route.Call, _ route.None) (route.None, error) {
	r, open := b.Unreviewed()
	if !open {
		return route.None{}, nil
	}
	entry := audit.Entry{Action: "restore_reviewed", Result: "ok", Address: c.Address()}
	if err := errors.Join(b.clearAlarm(c.Context, b.RestoredAlarm(r)), b.NoteFor(c.Caller.User, entry)); err != nil {
		return route.None{}, err
	}
	return route.None{}, b.MarkReviewed()
}
