package integration

import (
	"context"
	"net/http"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/app"
	"github.com/fengqiao/fengqiao/node/internal/core/audit"
	"github.com/fengqiao/fengqiao/node/internal/core/jobs"
	"github.com/fengqiao/fengqiao/node/internal/core/policy"
	"github.com/fengqiao/fengqiao/node/internal/core/route"
	"github.com/fengqiao/fengqiao/node/internal/core/view"
	"github.com/fengqiao/fengqiao/node/internal/lib/errs"
)

// A restored box may have forgotten that a key was revoked, or that a leader took an approval back. Until its access is
// confirmed, it takes in what the systems of its backup bring, and hands nothing out to them.

var errUnconfirmed = &route.TurnedAway{Status: http.StatusServiceUnavailable, Code: "key_unconfirmed", Retry: 60,
	ZH: "本机从备份恢复，还不知道这把密钥是否仍然有效，暂不向它送出数据。请系统管理员在“运行状态”页确认，确认后补送",
	EN: "This box was restored from a backup, and hands nothing out to this key until it knows that the key still holds. " +
		"The system administrator confirms that on the page Health. What waits goes out then."}

var errNewerKey = &route.TurnedAway{Status: http.StatusServiceUnavailable, Code: errUnconfirmed.Code, Retry: 60,
	ZH: "本机从备份恢复，备份里没有这把密钥。请稍后重发，并告知系统管理员",
	EN: "This box was restored from a backup that lacks this key. Send it again later, and tell the system administrator."}

// unknownKey is the refusal of a key that the box does not know. One that may be newer than the backup is told to try again,
// since senders drop what was refused for good.
func (b *Service) unknownKey(unconfirmed bool) error {
	if unconfirmed && !b.app.Node.IsTrial() {
		return errNewerKey
	}
	return errKey
}

func (b *Service) registerRestore(reg *app.Registry) {
	reg.Revivable(view.Revivable{ID: "keys", List: b.keysBefore, Revoke: b.revokeRevived})
	reg.Job(jobs.Job{Name: "restore.confirm", Every: gateEvery, Run: func(ctx context.Context) error {
		return b.app.Node.ConfirmAccessFromCounty(func() bool { return b.caughtUp(ctx) })
	}})
}

// HandsOut returns a refusal if nothing may be handed out to a system yet. Whatever reads by key or delivers asks it.
func (b *Service) HandsOut(s *System) error {
	switch {
	case !s.unconfirmed:
		return nil
	case b.app.Node.IsTrial():
		return errs.ErrTrial
	}
	return errUnconfirmed
}

// keyedSinceRestore reports whether the present incarnation of the box gave a system its key, the first or a new one.
func (b *Service) keyedSinceRestore(r *domain.Record) bool {
	incarnation, _ := b.app.Node.LastWrite()
	for i, e := range r.Steps {
		if (i == 0 || e.Step == "renew") && e.Op.Origin == b.app.Node.Origin() && e.Op.Incarnation == incarnation {
			return true
		}
	}
	return false
}

// keysBefore lists the box's own systems that were connected before a time and whose keys work.
func (b *Service) keysBefore(before int64) (all []view.Access, err error) {
	systems, err := b.Working(func(s *System) bool { return s.Tenant == b.app.Node.Organisation() && s.Since < before && !s.newKey })
	for _, s := range systems {
		all = append(all, view.Access{ID: s.ID.String(), Name: s.Name})
	}
	return all, err
}

func (b *Service) revokeRevived(ctx context.Context, by policy.Caller, name string) error {
	id, err := envelope.ParseRecordID(name)
	if err != nil {
		return err
	}
	s, err := b.System(id)
	if err != nil {
		return err
	}
	if err := b.Revoke(ctx, s); err != nil {
		return err
	}
	return b.app.Audit.AuditCaller(by, audit.Entry{Action: "system_revoke", ObjectKind: KindSystem, Object: name, Result: "ok"})
}
