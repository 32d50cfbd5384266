package people_test

import (
	"context"
	"errors"
	"testing"

	"github.com/fengqiao/fengqiao/node/api"
	"github.com/fengqiao/fengqiao/node/internal/core/countylink"
	"github.com/fengqiao/fengqiao/node/internal/lib/errs"
	"github.com/fengqiao/fengqiao/node/internal/system/people"
	"github.com/fengqiao/fengqiao/node/internal/testkit/apptest"
)

// TestLock: a PIN opens a locked session alone, three wrong ones leave it to
// the password, and so does a PIN that anybody would guess.
func TestLock(t *testing.T) {
	t.Parallel()
	b := apptest.New(t)
	ctx := context.Background()
	password := b.NewPassword("duty01")
	s, err := b.SignIn(ctx, "duty01", password, people.Origin{Address: "10.0.0.1"})
	if err != nil {
		t.Fatal(err)
	}
	set := func(in api.LockInput, want error) {
		t.Helper()
		if err := b.System.People.SetLock(ctx, s, in); !errors.Is(err, want) {
			t.Fatalf("%+v: %v, not %v", in, err, want)
		}
		if kept, _, err := b.Session(s.Token); err != nil || kept.Locked != (in.Locked || want != nil) {
			t.Fatalf("after %+v: %+v %v", in, kept, err)
		}
	}
	locked := api.LockInput{Locked: true}
	set(locked, nil)
	set(api.LockInput{PIN: "2580"}, errs.ErrPINSpent) // there is none
	set(api.LockInput{Password: "wrong"}, errs.ErrCredentials)
	set(api.LockInput{Password: password, NewPIN: "2580"}, nil)
	set(locked, nil)
	set(api.LockInput{PIN: "0000"}, errs.ErrPIN)
	set(api.LockInput{PIN: "2580"}, nil)
	set(locked, nil)
	for range people.PinTries {
		set(api.LockInput{PIN: "0000"}, errs.ErrPIN)
	}
	set(locked, nil) // once more gives no more tries
	set(api.LockInput{PIN: "2580"}, errs.ErrPINSpent)
	set(api.LockInput{Password: password}, nil)
	for pin, good := range map[string]bool{"1234": false, "4321": false, "1111": false, "123": false, "12a4": false, "1234567": false,
		"2580": true, "1357": true, "112233": true} {
		if people.GoodPIN(pin) != good {
			t.Errorf("%s: %v", pin, !good)
		}
	}
}

// A replaced box gets its accounts from the county's history, and must not call a password wrong before it has them.
func TestABoxThatCatchesUpDoesNotCallAPasswordWrong(t *testing.T) {
	t.Parallel()
	b := apptest.New(t)
	password := b.NewPassword("duty01")
	for _, c := range []struct {
		lacks          uint64
		name, password string
		want           error
	}{
		{5000, "duty01", password, nil},
		{5000, "duty01", "a newer password", errs.ErrCatchingUp},
		{5000, "newcomer", password, errs.ErrCatchingUp},
		{countylink.InFlight, "newcomer", password, errs.ErrCredentials},
	} {
		b.Files.ConnectCounty(func() (countylink.CountyLink, bool) { return countylink.CountyLink{In: c.lacks}, true })
		_, err := b.SignIn(t.Context(), c.name, c.password, people.Origin{Address: "10.0.0.1"})
		if !errors.Is(err, c.want) || errors.Is(err, errs.ErrCatchingUp) != (c.want != nil && c.lacks > countylink.InFlight) {
			t.Errorf("%s at a box that lacks %d entries: %v, want %v", c.name, c.lacks, err, c.want)
		}
	}
}
