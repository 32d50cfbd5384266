package upkeep

import (
	"context"
	"errors"
	"net/http"
	"slices"
	"strings"

	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/audit"
	"github.com/fengqiao/fengqiao/node/internal/core/health"
	"github.com/fengqiao/fengqiao/node/internal/core/jobs"
	"github.com/fengqiao/fengqiao/node/internal/core/matter"
	"github.com/fengqiao/fengqiao/node/internal/core/policy"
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
	CaughtUp bool            `json:"caught_up"` // the box has learnt from its county what was revoked, so the question needs no answer
	Revived  []RevivedAccess `json:"revived"`
}

// RevivedAccess lists the accounts, keys or displays that may have come back.
type RevivedAccess struct {
	ID    string   `json:"id"`
	Names []string `json:"names"`
	// IDs stand in the order of Names. Only the kinds that the system administrator is asked about have them.
	IDs []string `json:"ids,omitempty"`
}

// RestoreAnswer names the keys, displays and codes that no longer hold. All others do.
type RestoreAnswer struct {
	Revoke []string `json:"revoke" required:"true" maxItems:"1000"`
}

var reviewers = route.Right{Permission: "restore_review", Who: []string{domain.RoleSystemAdmin, domain.RoleSecurityAdmin}}

func (b *Upkeep) joinRestored() {
	b.Views.ViewHooks.Revivable = append([]view.Revivable{{ID: "accounts", List: b.accountsBefore}}, b.Views.ViewHooks.Revivable...)
	b.Ledger.Added.Health = append(b.Ledger.Added.Health, b.restoredLine)
	b.Ledger.Added.Jobs.Add(jobs.Job{Name: "restore.alarm", Every: nightlyLook, Run: b.raiseRestored})
	b.Views.Routes = append(b.Views.Routes,
		route.New(route.Route{Right: reviewers, Method: route.Get, Path: "/restore-review", ID: "getRestoreReview",
			Summary: "What is missing since a restore, and what may have come back"},
			func(c *route.Call, _ route.None) (RestoreReview, error) { return b.ReviewRestore(c.Caller.Lang) }),
		route.New(route.Route{Right: route.System, Method: route.Post, Path: "/restore-review/answer", ID: "answerRestoreReview",
			Status: http.StatusNoContent, Repeat: route.Answer, Summary: "Revoke the named keys, displays and codes, and confirm the others"},
			func(c *route.Call, in RestoreAnswer) (route.None, error) {
				return route.None{}, b.AnswerRestore(c.Context, c.Caller, c.Address(), in)
			}),
		route.New(route.Route{Right: route.System, Method: route.Delete, Path: "/restore-review", ID: "finishRestoreReview",
			Status: http.StatusNoContent, Repeat: route.Harmless, Summary: "End the notice, and confirm all access that still works"},
			b.finishReview))
}

func (b *Upkeep) raiseRestored(ctx context.Context) error {
	r, open := b.Ledger.Unreviewed()
	if !open || b.Ledger.InCounty() { // There the inbox raises it.
		return nil
	}
	alarm := b.Views.RestoredAlarm(r)
	if _, err := b.Ledger.Record(alarm.ID()); !errors.Is(err, errs.ErrNotFound) {
		return err
	}
	return b.Matters.RaiseAlarm(ctx, alarm)
}

func (b *Upkeep) restoredLine() []health.Check {
	r, open := b.Ledger.Unreviewed()
	if !open {
		return nil
	}
	line := health.Check{Name: "restored", Text: b.Views.RestoredText(r)}
	line.Add(health.Say("。请系统管理员在“运行状态”页逐项核对", " The system administrator goes through the list on the page Health."))
	return []health.Check{line}
}

// ReviewRestore lists what may have come back. Once the question is answered, it leaves out what that was about.
func (b *Upkeep) ReviewRestore(lang string) (RestoreReview, error) {
	out := RestoreReview{Revived: []RevivedAccess{}}
	r, open := b.Ledger.Unreviewed()
	if !open {
		return out, nil
	}
	out.Open, out.Text, out.BackupAt, out.Gap = true, b.Views.RestoredText(r).In(lang), r.Backup, r.Gap()
	confirmed := b.Views.Confirmation()
	out.OldSheet, out.CaughtUp = b.Ledger.ID.Recipient() == r.Recipient, confirmed.CaughtUp
	for _, kind := range b.Views.ViewHooks.Revivable {
		asked := kind.Revoke != nil
		if asked && confirmed.Answered {
			continue
		}
		all, err := kind.List(r.Backup + 1000) // An archive knows its time to the second.
		if err != nil {
			return out, err
		}
		revived := RevivedAccess{ID: kind.ID, Names: []string{}}
		for _, access := range all {
			if revived.Names = append(revived.Names, access.Name); asked {
				revived.IDs = append(revived.IDs, access.ID)
			}
		}
		out.Revived = append(out.Revived, revived)
	}
	return out, nil
}

// AnswerRestore revokes what no longer holds, and only then confirms the rest. A wrong id changes nothing.
func (b *Upkeep) AnswerRestore(ctx context.Context, by policy.Caller, address string, in RestoreAnswer) error {
	review, err := b.ReviewRestore(by.Lang)
	if err != nil {
		return err
	}
	if !review.Open || b.Views.Confirmation().Answered {
		return errs.Wrong("revoke", "answered", "现在没有要确认的内容。要吊销密钥或移除大屏，请到各自的页面办理",
			"There is nothing to confirm now. Revoke a key or remove a display on its own page.")
	}
	kindOf := map[string]string{}
	for _, revived := range review.Revived {
		for _, id := range revived.IDs {
			kindOf[id] = revived.ID
		}
	}
	revoked := slices.Compact(slices.Sorted(slices.Values(in.Revoke)))
	for _, id := range revoked {
		if kindOf[id] == "" {
			return errs.Wrong("revoke", "unknown", "清单上没有 "+id+"，请重新查看清单", id+" is not on the list. Read the list again.")
		}
	}
	for _, id := range revoked {
		at := slices.IndexFunc(b.Views.ViewHooks.Revivable, func(kind view.Revivable) bool { return kind.ID == kindOf[id] })
		if err := b.Views.ViewHooks.Revivable[at].Revoke(ctx, by, id); err != nil {
			return err
		}
	}
	entry := audit.Entry{Action: "restore_reviewed", Result: "ok", Address: address}
	if len(revoked) > 0 {
		entry.Details = map[string]string{"revoked": strings.Join(revoked, " ")}
	}
	if err := b.Ledger.AuditCaller(by, entry); err != nil {
		return err
	}
	return b.Views.Confirm(func(c *view.Confirmation) { c.Answered = true })
}

func (b *Upkeep) accountsBefore(before int64) (all []view.Access, err error) {
	p := b.Ledger.Policy.Load()
	for _, id := range p.People(b.Ledger.Organisation()) {
		account := p.Accounts[id]
		if !account.Active() || account.Username == records.BreakGlassUser {
			continue
		}
		r, err := b.Ledger.Record(id)
		if err != nil {
			return nil, err
		}
		if r.CreatedAt < before {
			all = append(all, b.Views.AccessOf(account))
		}
	}
	return all, nil
}

func (b *Upkeep) finishReview(c *route.Call, _ route.None) (route.None, error) {
	r, open := b.Ledger.Unreviewed()
	if !open {
		return route.None{}, nil
	}
	entry := audit.Entry{Action: "restore_reviewed", Result: "ok", Address: c.Address()}
	ended := b.Matters.EndAlarm(c.Context, b.Views.RestoredAlarm(r).ID(), matter.CauseHandled, "")
	if err := errors.Join(ended, b.Ledger.AuditCaller(c.Caller, entry)); err != nil {
		return route.None{}, err
	}
	if err := b.Ledger.MarkReviewed(); err != nil {
		return route.None{}, err
	}
	// The newest archive still has what was revoked just now. A box that can make none says so on the page Health.
	if err := b.HurryNightly(); !errors.Is(err, errs.ErrState) {
		return route.None{}, err
	}
	return route.None{}, nil
}
