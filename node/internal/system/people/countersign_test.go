package people_test

import (
	"context"
	"errors"
	"testing"

	"github.com/fengqiao/fengqiao/node/api"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/policy"
	"github.com/fengqiao/fengqiao/node/internal/lib/errs"
	"github.com/fengqiao/fengqiao/node/internal/system/people"
	"github.com/fengqiao/fengqiao/node/internal/testkit/apptest"
)

// TestCountersign: a security administrator other than the caller, by their
// own password; nobody else, and it stands in the audit.
func TestCountersign(t *testing.T) {
	t.Parallel()
	b := apptest.New(t)
	ctx := context.Background()
	person := func(name, role string) (policy.Caller, api.Credentials) {
		r, password, err := b.CreateAccount(
			ctx,
			b.Technician(),
			policy.NewAccount{Username: name, Name: name, Grants: []domain.Grant{{Role: role, Organisation: b.Organisation()}}},
		)
		if err != nil {
			t.Fatal(err)
		}
		return policy.Caller{Subject: domain.Subject{User: r.ID}}, api.Credentials{Username: name, Password: password}
	}
	system, own := person("system02", domain.RoleSystemAdmin)
	security, second := person("security02", domain.RoleSecurityAdmin)
	sign := func(c policy.Caller, in api.Credentials) error {
		return b.System.People.Countersign(ctx, c, in, people.Origin{Address: "10.0.0.1"}, "county_remove", "abc")
	}
	for name, err := range map[string]error{
		"of no security administrator": sign(system, own),
		"of the caller":                sign(security, second),
		"with a wrong password":        sign(system, api.Credentials{Username: second.Username, Password: "wrong-2026"}),
	} {
		if !errors.Is(err, errs.ErrCountersign) {
			t.Errorf("%s: %v", name, err)
		}
	}
	if err := sign(system, second); err != nil {
		t.Fatal(err)
	}
	page, err := b.AuditPage(system, "county_remove", "", 0, 0, "")
	if err != nil || len(page.Items) != 1 || page.Items[0].Actor != security.User.String() || page.Items[0].ResultTitle != "第二人同意" {
		t.Errorf("%+v %v", page, err)
	}
}
