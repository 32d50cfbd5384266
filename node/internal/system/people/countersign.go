package people

import (
	"context"
	"errors"

	"github.com/fengqiao/fengqiao/node/api"
	"github.com/fengqiao/fengqiao/node/audit"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/errs"
	"github.com/fengqiao/fengqiao/node/internal/policy"
)

// Countersign has a second person stand for what nobody does alone: a security
// administrator beside the caller, by name and password. What they agree to
// stands in the audit under their name.
func (b *People) Countersign(ctx context.Context, c policy.Caller, in api.Credentials, from Origin, action, object string) error {
	acc, err := b.identify(ctx, in.Username, in.Password, from)
	if errors.Is(err, errs.ErrCredentials) {
		return errors.Join(errs.ErrCountersign, err)
	}
	if err != nil {
		return err
	}
	if acc.ID == c.User || !policy.HasRole(acc.Grants, domain.RoleSecurityAdmin) {
		return errs.ErrCountersign
	}
	return b.NoteFor(acc.ID, audit.Entry{Action: action, Object: object, Result: "agreed", Address: from.Address})
}
