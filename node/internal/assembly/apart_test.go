package assembly

import (
	"context"
	"errors"
	"testing"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/api"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/policy"
	"github.com/fengqiao/fengqiao/node/internal/lib/errs"
	"github.com/fengqiao/fengqiao/node/internal/system/people"
)

// TestAccountsKeptApart: while another box had the seat, a township's own ended
// an account and made one whose name somebody else got there. The first stays
// out and the second is not lost, until the security administrator decides.
func TestAccountsKeptApart(t *testing.T) {
	t.Parallel()
	c, countyBox, a, _ := federation(t)
	ctx, from := context.Background(), people.Origin{Address: "10.0.0.1"}
	grants := []domain.Grant{{Role: domain.RoleDutyOfficer, Organisation: township}}
	name := func(b *testBox, username, person string) *domain.Record {
		t.Helper()
		r, _, err := b.System.People.CreateAccount(
			ctx,
			a.people["security"],
			policy.NewAccount{Username: username, Name: person, Password: "correct-horse-" + username, Grants: grants},
		)
		if err != nil {
			t.Fatal(err)
		}
		return r
	}
	signs := func(b *testBox, username, password string) error {
		_, err := b.System.People.SignIn(ctx, username, password, from)
		return err
	}
	ended, kept := name(a, "ended", "离任的人"), name(a, "kept", "留任的人")
	c.heal()
	c.hosts(countyBox, a, 2)
	for _, r := range []*domain.Record{ended, kept} {
		if _, err := a.System.People.Disable(ctx, a.people["security"], r.ID, false); err != nil {
			t.Fatal(err)
		}
	}
	name(a, "wang", "旧机的王")
	name(countyBox, "wang", "代办时的王")
	c.live(countyBox)
	c.live(a)
	c.everywhere()
	c.seat(township, a, 3)
	c.heal()
	for _, b := range []*testBox{a, countyBox} {
		if err := signs(b, "ended", "correct-horse-ended"); !errors.Is(err, errs.ErrDisabled) {
			t.Errorf("whom one box shut out signs in: %v", err)
		}
	}
	if err := signs(a, "wang", "correct-horse-wang"); err != nil {
		t.Errorf("whose account counts cannot sign in: %v", err)
	}

	apart := func() map[string]api.AccountApart {
		t.Helper()
		list, err := a.System.People.Accounts(a.people["security"])
		if err != nil {
			t.Fatal(err)
		}
		out := map[string]api.AccountApart{}
		for _, x := range list.Apart {
			out[x.Username] = x
		}
		return out
	}
	tasks := apart()
	if len(tasks) != 3 || tasks["ended"].Disable == "" || tasks["wang"].Name != "旧机的王" {
		t.Fatalf("%+v", tasks)
	}
	a.close()
	a.open()
	if _, err := a.System.People.Disable(ctx, a.people["security"], ended.ID, false); err != nil {
		t.Fatal(err)
	}
	if _, err := a.System.People.Enable(ctx, a.people["security"], kept.ID); err != nil {
		t.Fatal(err)
	}
	other, err := envelope.ParseRecordID(tasks["wang"].ID)
	if err == nil {
		_, err = a.System.People.Enable(ctx, a.people["security"], other)
	}
	if err != nil {
		t.Fatal(err)
	}
	if tasks := apart(); len(tasks) > 0 {
		t.Errorf("decided on, and still asked: %+v", tasks)
	}
	if err := signs(a, "ended", "correct-horse-ended"); !errors.Is(err, errs.ErrDisabled) {
		t.Errorf("%v", err)
	}
	if err := errors.Join(signs(a, "kept", "correct-horse-kept"), signs(a, "wang", "correct-horse-wang"),
		signs(a, "wang-2", "correct-horse-wang")); err != nil {
		t.Error(err)
	}
	c.heal()
	c.converged()
}

// TestLastAdministratorOfAHouse: those of other tenants do not take their place.
func TestLastAdministratorOfAHouse(t *testing.T) {
	t.Parallel()
	_, _, a, _ := federation(t)
	auditor, _ := a.System.People.AccountByName(domain.RoleAuditAdmin)
	var wrong *errs.InputError
	if _, err := a.System.People.Disable(context.Background(), a.people["security"], auditor, false); !errors.As(err, &wrong) ||
		wrong.Fields[0].Code != "last_admin" {
		t.Errorf("a township is left without an audit administrator: %v", err)
	}
}
