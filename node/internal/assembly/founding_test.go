package assembly

import (
	"context"
	"errors"
	"strings"
	"testing"

	"filippo.io/age"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/api"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/matter"
	"github.com/fengqiao/fengqiao/node/internal/core/policy"
	"github.com/fengqiao/fengqiao/node/internal/lib/errs"
	"github.com/fengqiao/fengqiao/node/internal/system/lists"
	"github.com/fengqiao/fengqiao/node/internal/system/people"
	"github.com/fengqiao/fengqiao/node/internal/testkit/fixture"
)

func unfounded(t *testing.T) *testBox {
	t.Helper()
	return unfoundedIn(t, t.TempDir())
}

func wizard(b *testBox, organisation string) api.SetupInput {
	in := api.SetupInput{Code: b.SetupCode(), Organisation: organisation, Name: "枫桥镇", TimeChecked: true, TimeSource: "own"}
	for _, role := range []string{domain.RoleSystemAdmin, domain.RoleSecurityAdmin, domain.RoleAuditAdmin} {
		in.Admins = append(in.Admins, api.SetupAdmin{Role: role, Username: role, Name: "管理员", Password: "correct-horse-9"})
	}
	return in
}

func TestFoundingWithASoleAdministrator(t *testing.T) {
	t.Parallel()
	b := unfounded(t)
	in := wizard(b, township)
	if err := b.CheckSetup(api.SetupCheck{Code: "WRONG"}); !errors.Is(err, errs.ErrSetupCode) {
		t.Errorf("a wrong code: %v", err)
	}
	short := api.SetupCheck{Code: in.Code, Organisation: "3306811", Name: in.Name}
	if err := b.CheckSetup(short); !fixture.RefusedAs(err, "organisation: bad_code") {
		t.Errorf("a short division code: %v", err)
	}
	fixture.Must(t, b.CheckSetup(api.SetupCheck{Code: in.Code, Organisation: township, Name: in.Name, TimeSource: "own"}))
	in.Admins = in.Admins[:1]
	if _, err := b.FoundFrom(t.Context(), in); !fixture.RefusedAs(err, "admins: three_admins") {
		t.Fatalf("only a system administrator: %v", err)
	}
	in.Admins[0].Role, in.Director = "sole_admin", "admin"
	if _, err := b.FoundFrom(t.Context(), in); !fixture.RefusedAs(err, "director: no_casework") {
		t.Fatalf("a director who only administers: %v", err)
	}
	in.Admins[0].Desk, in.OlderCounty = true, true
	_, err := b.FoundFrom(t.Context(), in)
	fixture.Must(t, err)
	b.close()
	b.open()
	c, active := b.System.People.CallerByName(in.Admins[0].Username)
	if !active || b.Ledger.SetupNeeded() || !domain.IsSoleAdmin(c.Grants) || !domain.DoesCasework(c.Grants) {
		t.Errorf("after a restart the administrator has %v", c.Grants)
	}
	if got := b.Ledger.Policy.Load().Directs(c.User); got != township {
		t.Errorf("the administrator directs %q", got)
	}
}

// TestFoundingCutOff: a crash between the keys and the administrators
// leaves a wizard that goes on for the same organisation, and a sheet that
// fits.
func TestFoundingCutOff(t *testing.T) {
	t.Parallel()
	b := unfounded(t)
	ctx := context.Background()
	f := policy.Founding{Organisation: township, Name: "枫桥镇", Recipient: "age1lost"}
	if err := errors.Join(b.foundOrganisations(ctx, f), b.takeSeat(f)); err != nil {
		t.Fatal(err)
	}
	b.close()
	b.open()
	if s := b.SetupState("zh"); !s.Needed || len(s.Organisations) != 1 || s.Organisations[0].Code != township {
		t.Fatalf("%+v", s)
	}
	if _, err := b.FoundFrom(ctx, wizard(b, other)); !fixture.RefusedAs(err, "organisation: begun") {
		t.Fatalf("it went on for another township: %v", err)
	}
	sheet, err := b.FoundFrom(ctx, wizard(b, township))
	if err != nil || b.System.Upkeep.Recipient() != sheet.Recipient || b.Ledger.SetupNeeded() {
		t.Fatalf("%+v %v", sheet, err)
	}
	if _, err := b.System.People.SignIn(ctx, domain.RoleSystemAdmin, "correct-horse-9", people.Origin{Address: "10.0.0.1"}); err != nil {
		t.Fatal(err)
	}
	if _, err := b.FoundFrom(ctx, wizard(b, township)); !errors.Is(err, errs.ErrState) {
		t.Fatalf("founded twice: %v", err)
	}
	b.check()
}

func TestFoundingNeedsClockAndCode(t *testing.T) {
	t.Parallel()
	b := unfounded(t)
	ctx := context.Background()
	in := wizard(b, township)
	in.TimeChecked = false
	var wrong *errs.InputError
	if _, err := b.FoundFrom(ctx, in); !errors.As(err, &wrong) || wrong.Fields[0].Path != "time_checked" {
		t.Fatalf("an unchecked clock: %v", err)
	}
	b.clock.quality.Store(uint32(envelope.TimeUnknown))
	if _, err := b.FoundFrom(ctx, wizard(b, township)); !errors.As(err, &wrong) || wrong.Fields[0].Code != "clock_unset" {
		t.Fatalf("a dead clock: %v", err)
	}
	b.clock.quality.Store(uint32(envelope.TimeSet))
	in = wizard(b, township)
	good := in.Code
	in.Code = "WRONG"
	for range matter.SetupCodeTries {
		if _, err := b.FoundFrom(ctx, in); !errors.Is(err, errs.ErrSetupCode) {
			t.Fatalf("a wrong code: %v", err)
		}
	}
	in.Code = good
	if _, err := b.FoundFrom(ctx, in); !errors.Is(err, errs.ErrSetupCode) {
		t.Fatalf("guessing goes on: %v", err)
	}
	if !b.Ledger.SetupNeeded() || b.Ledger.Organisation() != "" {
		t.Fatal("something was founded")
	}
}

// TestNewSheet: the new codes work, the old ones do not, and the key opens
// what is sealed from now on.
func TestNewSheet(t *testing.T) {
	t.Parallel()
	b := unfounded(t)
	ctx := context.Background()
	if _, err := b.NewSheet(ctx); !errors.Is(err, errs.ErrNotSetUp) {
		t.Fatalf("a sheet for no box: %v", err)
	}
	if _, err := b.System.Lists.BeginImport(b.Matters.Technician(), lists.ListPeople, "p.csv", []byte("甲,乙\n1,2\n")); !errors.Is(err,
		errs.ErrNotSetUp) {
		t.Fatalf("people before the set-up: %v", err)
	}
	for _, id := range b.System.Lists.Exports() {
		b.exported(id)
	}
	first, err := b.FoundFrom(ctx, wizard(b, township))
	if err != nil {
		t.Fatal(err)
	}
	second, err := b.NewSheet(ctx)
	if err != nil || second.Recipient == first.Recipient {
		t.Fatalf("%v", err)
	}
	key, err := age.ParseX25519Identity(strings.Join(second.Secret, ""))
	if err != nil || key.Recipient().String() != b.System.Upkeep.Recipient() {
		t.Fatalf("the key does not fit: %v", err)
	}
	if _, err := b.System.People.BreakGlass(ctx, first.Codes[0], "张值班", people.Origin{Address: "10.0.0.1"}); !errors.Is(err,
		errs.ErrCredentials) {
		t.Fatalf("an old code: %v", err)
	}
	if _, err := b.System.People.BreakGlass(ctx, second.Codes[0], "张值班", people.Origin{Address: "10.0.0.1"}); err != nil {
		t.Fatal(err)
	}
}

func TestFoundingRequiresASecondFactorOnlyWhenAsked(t *testing.T) {
	t.Parallel()
	for _, c := range []struct {
		asked, older bool
		due          string
	}{{false, false, ""}, {true, false, "enrol"}, {true, true, "enrol"}} {
		b := unfounded(t)
		in := wizard(b, township)
		in.SecondFactor, in.OlderCounty = c.asked, c.older
		if _, err := b.FoundFrom(t.Context(), in); err != nil {
			t.Fatal(err)
		}
		for range 2 { // before and after the job that moves the choice into the journal
			for _, admin := range in.Admins {
				if s, err := b.System.People.SignIn(t.Context(), admin.Username, admin.Password, people.Origin{}); err != nil || s.FactorDue != c.due {
					t.Errorf("%+v: %+v, %v", c, s, err)
				}
			}
			b.runNow("sign_in.rules")
		}
		if b.Ledger.ID.Extra("sign_in_rules") != "" {
			t.Errorf("%+v: the choice stays in box.json", c)
		}
	}
}
