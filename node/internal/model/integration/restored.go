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

// connectedSinceRestore reports whether the present incarnation of the box connected a system, and so knows all about it.
func (b *Service) connectedSinceRestore(r *domain.Record) bool {
	incarnation, _ := b.app.Node.LastWrite()
	return len(r.Steps) > 0 && r.Steps[0].Op.Origin == b.app.Node.Origin() && r.Steps[0].Op.Incarnation == incarnation
}

// keysBefore lists the box's own systems that were connected before a time and whose keys work.
func (b *Service) keysBefore(before int64) (all []view.Access, err error) {
	systems, err := b.Working(func(s *System) bool { return s.Tenant == b.app.Node.Organisation() && s.Since < before })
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
	return b.app.Audit.Log(by.User, audit.Entry{Action: "system_revoke", ObjectKind: KindSystem, Object: name, Result: "ok"})
}
