package people

import (
	"context"
	"errors"

	"github.com/fengqiao/fengqiao/node/api"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/audit"
	"github.com/fengqiao/fengqiao/node/internal/core/policy"
	"github.com/fengqiao/fengqiao/node/internal/lib/errs"
)

// Countersign has a second person stand for what nobody does alone: a security
// administrator beside the caller, by name, password and second factor. What they agree to
// stands in the audit under their name. Beside a sole administrator, a leader may be that person.
func (b *People) Countersign(ctx context.Context, c policy.Caller, in api.Credentials, from Origin, action, object string) error {
	acc, err := b.identify(ctx, in.Username, in.Password, from)
	if errors.Is(err, errs.ErrCredentials) {
		return errors.Join(errs.ErrCountersign, err)
	}
	if err != nil {
		return err
	}
	leads := domain.IsSoleAdmin(c.Grants) && acc.Holds(domain.Grant{Role: domain.RoleLeader, Organisation: c.Grants[0].Organisation})
	if acc.ID == c.User || !leads && !policy.HasRole(acc.Grants, domain.RoleSecurityAdmin) {
		return errs.ErrCountersign
	}
	if err := b.secondPersonsCode(ctx, acc, in.Code, from); err != nil {
		return err
	}
	return b.Ledger.AuditUser(acc.ID, audit.Entry{Action: action, Object: object, Result: "agreed", Address: from.Address})
}

// secondPersonsCode asks of a second person what signing in would ask.
func (b *People) secondPersonsCode(ctx context.Context, acc *policy.Account, code string, from Origin) error {
	by, err := b.secondStep(ctx, acc, code, from)
	if err != nil || by != "" {
		return err
	}
	rules, err := b.rulesOf(acc.Tenant)
	if err == nil && rules.asksFactorOf(acc) {
		return refusedCode(errFactorRequired.Code, "第二人须先登录一次，设置好两步验证",
			"The second person must first sign in and set up two-step verification.")
	}
	return err
}
