package people_test

import (
	"errors"
	"slices"
	"testing"
	"time"

	"github.com/fengqiao/fengqiao/node/api"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/audit"
	"github.com/fengqiao/fengqiao/node/internal/core/policy"
	"github.com/fengqiao/fengqiao/node/internal/lib/errs"
	"github.com/fengqiao/fengqiao/node/internal/system/people"
	"github.com/fengqiao/fengqiao/node/internal/testkit/apptest"
	"github.com/fengqiao/fengqiao/node/internal/testkit/fixture"
)

func hireSoleAdmin(t *testing.T, b *apptest.Box) policy.Caller {
	t.Helper()
	b.Time.Add(time.Minute)
	return fixture.Hire(t, b, policy.NewAccount{Username: "clerk", Name: "文书", Grants: domain.SoleAdminGrants(b.Organisation(), true)})
}

func TestLeadersSeeWhatASoleAdministratorChanges(t *testing.T) {
	t.Parallel()
	b := apptest.New(t)
	ctx, accounts := t.Context(), b.System.People
	list := func() people.AccountChanges {
		return apptest.Call[people.AccountChanges](b, "leader", "listAccountChanges", "", nil)
	}
	notSeparated := func() bool {
		return slices.ContainsFunc(b.Readiness("zh"), func(c api.Check) bool { return c.Name == "duties" && c.Notice })
	}
	if got := list(); len(got.Items) != 0 || notSeparated() {
		t.Fatalf("with three administrators: %+v", got)
	}
	sole := hireSoleAdmin(t, b)
	if !notSeparated() {
		t.Error("the health page does not say that duties are not separated")
	}
	must := func(_ any, err error) {
		t.Helper()
		fixture.Must(t, err)
		b.Time.Add(time.Minute)
	}
	must(nil, nil)
	r, _, err := accounts.CreateAccount(ctx, sole, fixture.Account("puppet", "新同事", domain.RoleDutyOfficer, b.Organisation()))
	must(nil, err)
	must(nil, accounts.SetPassword(ctx, r.ID, fixture.Password, false)) // as its owner does
	must(accounts.SetGrants(ctx, sole, r.ID, []domain.Grant{{Role: domain.RoleLeader, Organisation: b.Organisation()}}))
	must(accounts.ResetPassword(ctx, sole, r.ID))
	shown := len(list().Items)
	must(nil, accounts.ResetSecondFactor(ctx, sole, r.ID))
	apptest.Call[any](b, "leader", "readAccountChanges", "", people.AccountChangesRead{Count: shown})
	if got := list(); got.Unread != 1 {
		t.Errorf("%d unread after a change that the leader was not shown", got.Unread)
	}

	// Separating the duties ends the list, and hides nothing of it.
	desk := []domain.Grant{{Role: domain.RoleDutyOfficer, Organisation: b.Organisation()}}
	must(accounts.SetGrants(ctx, b.Admin(domain.RoleSecurityAdmin), sole.User, desk))
	must(accounts.ResetPassword(ctx, b.Admin(domain.RoleSecurityAdmin), r.ID))
	var got []string
	for _, change := range list().Items {
		got = append(got, change.Username+" "+change.Text)
	}
	want := []string{"clerk 更改角色", "puppet 重置两步验证", "puppet 发给新的初始密码", "puppet 更改角色", "puppet 添加人员", "clerk 添加人员"}
	if !slices.Equal(got, want) || notSeparated() {
		t.Errorf("got %q, want %q", got, want)
	}
	if made := list().Items[4]; made.Roles != "值班员 · 枫桥镇" {
		t.Errorf("the roles at the time read %q", made.Roles)
	}
}

func TestTheAuditNamesTheRoleThatAllowedAnAction(t *testing.T) {
	t.Parallel()
	b := apptest.New(t)
	sole := hireSoleAdmin(t, b)
	b.People["sole"] = sole
	before := b.Ledger.Storage.Audit.Head().Seq
	_, _, err := b.CreateAccount(t.Context(), sole, fixture.Account("colleague", "新同事", domain.RoleDutyOfficer, b.Organisation()))
	fixture.Must(t, err)
	apptest.Call[any](b, "sole", "putSignInRules", "", apptest.Call[any](b, "sole", "getSignInRules", "", nil))
	apptest.Call[any](b, "sole", "exportAudit", "", nil)
	apptest.Call[any](b, "sole", "getOutageSheet", "", nil)
	for _, list := range [][2]string{{"people", "姓名,角色,单位\n张伟,网格员,枫源村\n"}, {"event", fixture.OldEvents}} {
		_, err := b.BeginImport(sole, list[0], "表.csv", []byte(list[1]))
		fixture.Must(t, err)
	}
	var got []string
	own := audit.Filter{After: before, Actor: sole.User.String()}
	fixture.Must(t, b.Ledger.Storage.Audit.Each(t.Context(), own, func(e audit.Entry) error {
		got = append(got, e.Action+" "+e.Role)
		return nil
	}))
	want := []string{"create_account security_admin", "sign_in_rules security_admin", "export audit_admin", "print duty_officer",
		"import_upload security_admin", "import_upload duty_officer"}
	if !slices.Equal(got, want) {
		t.Errorf("%q", got)
	}
}

func TestASoleAdministratorIsOnePerson(t *testing.T) {
	t.Parallel()
	b := apptest.New(t)
	ctx, accounts, own := t.Context(), b.System.People, b.Organisation()
	sole := hireSoleAdmin(t, b)
	all := policy.NewAccount{Username: "second", Name: "接任的文书", Grants: domain.SoleAdminGrants(own, false)}
	if _, _, err := accounts.CreateAccount(ctx, b.Admin(domain.RoleSecurityAdmin), all); !fixture.RefusedAs(err, "grants: roles_exclude") {
		t.Errorf("a separate security administrator joined the duties: %v", err)
	}
	leading := all
	leading.Grants = append(slices.Clone(all.Grants), domain.Grant{Role: domain.RoleLeader, Organisation: own})
	if _, _, err := accounts.CreateAccount(ctx, sole, leading); !fixture.RefusedAs(err, "grants: roles_exclude") {
		t.Errorf("a sole administrator who also approves: %v", err)
	}
	_, password, err := accounts.CreateAccount(ctx, sole, all)
	fixture.Must(t, err)
	from := people.Origin{Address: "10.0.0.1"}
	if s, err := accounts.SignIn(ctx, all.Username, password, from); err != nil || s.FactorDue == "" {
		t.Errorf("a sole administrator signs in without a second factor being due: %v", err)
	}

	_, password, err = accounts.CreateAccount(ctx, sole, fixture.Account("director", "主任", domain.RoleLeader, own))
	fixture.Must(t, err)
	leader := api.Credentials{Username: "director", Password: password}
	fixture.Must(t, accounts.Countersign(ctx, sole, leader, from, "county_code", ""))
	err = accounts.Countersign(ctx, b.Admin(domain.RoleSystemAdmin), leader, from, "county_code", "")
	if !errors.Is(err, errs.ErrCountersign) {
		t.Errorf("a leader in place of the security administrator of three: %v", err)
	}
}

func TestASoleAdministratorWaitsForTheRulesLevel(t *testing.T) {
	t.Parallel()
	c, _, town, _ := apptest.NewCounty(t)
	all := policy.NewAccount{Username: "clerk", Name: "文书", Grants: domain.SoleAdminGrants(town.Organisation(), true)}
	town.Ledger.ConnectLevel(func() uint16 { return domain.LevelSoleAdmin - 1 })
	if _, _, err := town.CreateAccount(t.Context(), town.Technician(), all); !fixture.RefusedAs(err, "newer_rules") {
		t.Fatalf("before its level: %v", err)
	}
	c.RaiseLevel()
	hireSoleAdmin(t, town)
	c.Verify()
}
